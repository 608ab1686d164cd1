import { isDnsLabel } from "../kubernetes/names";
import type { ArgumentProblem } from "../shared/arguments";
import { externalIdHint, externalIdProblems } from "../shared/external-ids";
import { isTierName } from "./rate-limits";
import { isHost } from "./route-problems";

/** A tenant that tokens may name. */
export interface GatewayTenant {
  /** Unique DNS label, which services get in x-omega-tenant. */
  id: string;
  /** The identity provider's id of its organisation. Tokens then name the tenant only by this. @default its id */
  externalId?: string;
  /** Chooses its rate limit and its pools, whatever tier a token names. */
  tier: string;
  /** true: all of its requests get 403. @default false */
  suspended?: boolean;
  /** Its own hosts, at which other tenants' tokens get 403. @default none */
  customDomains?: string[];
}

/** For `lua/identity.lua`. As a Lua table, ten thousand tenants would come near the size limit of a Kubernetes object. */
export function tenantList(tenants: readonly GatewayTenant[]): string {
  const entries = tenants.map(({ id, externalId = "", tier, suspended = false, customDomains = [] }) =>
    [id, externalId, tier, suspended ? "off" : "on", ...customDomains].join(" "),
  );
  return entries.sort().join("\n");
}

export function gatewayTenantProblems(tenants: readonly GatewayTenant[] = []): ArgumentProblem[] {
  const problems: ArgumentProblem[] = [];
  const ids = new Set<string>();
  tenants.forEach(({ id, tier, customDomains = [] }, index) => {
    const add = (key: string, reason: string): number => problems.push({ path: `tenants[${index}].${key}`, reason });
    if (!isDnsLabel(id)) add("id", `"${id}" must be a DNS label such as "acme". ${externalIdHint}`);
    if (ids.has(id)) add("id", `"${id}" is another tenant's too`);
    ids.add(id);
    if (!isTierName(tier)) add("tier", `"${tier}" must be a tier such as "pro"`);
    customDomains.forEach((host, position) => {
      if (!isHost(host)) add(`customDomains[${position}]`, `"${host}" must be a host such as "shop.acme.net"`);
    });
  });
  return [...problems, ...externalIdProblems(tenants)];
}
