/** The CA of a region's stores. It exists only where the region needs cert-manager, whoever installs that. */

import type * as pulumi from "@pulumi/pulumi";
import { InternalAuthority } from "../data/internal-authority";
import type { StoredState } from "../shared/stored-state";
import { hiddenChildren } from "../updates/resource-tree";
import { type OperatorsModel, type RegionModel, storeClients } from "./model";
import { needs } from "./operator-needs";
import { isStored } from "./owners/installations";
import { inCluster, type Placement } from "./placement";
import type { Site } from "./site";

export interface AuthorityExtension {
  /** Resources that the certificate authority of this name needs. */
  beforeAuthority?: (name: string) => pulumi.Resource[];
}

function hasStores({ databases, cache, events }: RegionModel): boolean {
  return databases.length > 0 || cache !== undefined || events !== undefined;
}

function needsCertManager(model: RegionModel, { cluster }: Placement): boolean {
  return needs("certManager", model, cluster.cloud !== undefined);
}

/**
 * Adds cert-manager to the region's needs if only a deployed CA needs it, because users' certificates may come from that CA.
 * The region keeps its own cert-manager, and installs none beside somebody else's.
 */
export function keepDeployedAuthority(model: RegionModel, placement: Placement, state: StoredState): RegionModel {
  if (!hasStores(model) || needsCertManager(model, placement)) return model;
  // An update that failed for lack of cert-manager has left the component, but not its certificate.
  const certificate = state.outputsOf("Certificate", `${placement.of("authority").name}-authority`);
  if (certificate === undefined) return model;
  const { operators } = model;
  const ownsCertManager = isStored("certManager", state, placement);
  const mayInstall: OperatorsModel["mayInstall"] = (name) =>
    operators.mayInstall(name) && (name !== "certManager" || ownsCertManager);
  return { ...model, operators: { ...operators, further: [...operators.further, "certManager"], mayInstall } };
}

/**
 * Creates the stores' CA, which each namespace with a workload or a guest trusts. Returns undefined without stores, and in a region
 * without cert-manager: its only store is then RDS, whose certificate comes from AWS.
 */
export function buildAuthority(
  { model, placement, operators, namespaces }: Site,
  { beforeAuthority }: AuthorityExtension,
): InternalAuthority | undefined {
  if (!hasStores(model) || !needsCertManager(model, placement)) return undefined;
  const place = placement.of("authority");
  const dependsOn = [...operators.certManager, ...(beforeAuthority?.(place.name) ?? [])];
  const authority = new InternalAuthority(place.name, {}, inCluster(placement, place, dependsOn));
  const inhabited = new Set([model.namespace, ...storeClients(model).map(({ namespace }) => namespace)]);
  for (const [name, namespace] of namespaces.all) {
    if (!inhabited.has(name)) continue;
    const trust = (): string => authority.trustIn(name, namespace.namespaceName);
    const isOfTeam = namespaces.homes.every((home) => home.namespace !== namespace);
    // A team may depend on the mesh, which is the authority's parent.
    if (isOfTeam) hiddenChildren(authority, trust);
    else trust();
  }
  return authority;
}
