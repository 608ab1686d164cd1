import type { ArgumentProblem } from "./arguments";

interface NamedTenant {
  id: string;
  externalId?: string;
}

/** The only name by which a token can name the tenant. */
export const nameInTokens = ({ id, externalId }: NamedTenant): string => externalId ?? id;

/** For the refusal of a tenant's id. */
export const externalIdHint = "An identity provider's id of the organisation goes into externalId";

/** It is part of a key in the edge's store, which may have 512 bytes. */
const externalIdPattern = /^[!-~]{1,255}$/;

export function externalIdProblems(tenants: readonly NamedTenant[]): ArgumentProblem[] {
  const namedById = tenants.filter(({ externalId }) => externalId === undefined);
  const owners = new Map(namedById.map(({ id }) => [id, id]));
  return tenants.flatMap(({ id, externalId }, index) => {
    if (externalId === undefined) return [];
    const path = `tenants[${index}].externalId`;
    if (!externalIdPattern.test(externalId)) {
      return [{ path, reason: `"${externalId}" must be 1 to 255 printable ASCII characters, without spaces` }];
    }
    const owner = owners.get(externalId);
    if (owner !== undefined) return [{ path, reason: `"${externalId}" already names the tenant "${owner}" in tokens` }];
    owners.set(externalId, id);
    return [];
  });
}
