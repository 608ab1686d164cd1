import { kindOf, nameOf, providerUrn } from "../../shared/urn";
import type { StoredResource } from "../../plan/stored-state";

export interface NamedResource {
  type: string;
  name: string;
}

export interface Staying {
  /** Protected resources. */
  protected: NamedResource[];
  /** Resources that these need, which stay too. */
  needed: NamedResource[];
}

/** Resources that remain after `destroy`. */
export function whatStays(resources: StoredResource[]): Staying {
  const byUrn = new Map(resources.map((resource) => [resource.urn, resource]));
  const own = resources.filter(({ protect }) => protect === true);
  const staying = new Set<StoredResource>();
  const visit = (resource: StoredResource | undefined): void => {
    if (resource === undefined || staying.has(resource)) return;
    staying.add(resource);
    const { parent, provider, dependencies = [], deletedWith } = resource;
    const urns = [parent, provider && providerUrn(provider), deletedWith, ...dependencies];
    for (const urn of urns) if (urn !== undefined) visit(byUrn.get(urn));
  };
  own.forEach(visit);
  const needed = [...staying].filter(({ custom, protect, type }) => custom && !protect && !type.startsWith("pulumi:"));
  return { protected: own.filter(({ custom }) => custom).map(named), needed: needed.map(named) };
}

const named = ({ type, urn }: StoredResource): NamedResource => ({ type: kindOf(type), name: nameOf(urn) });
