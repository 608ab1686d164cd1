import type { StoredResources } from "../../components/shared/stored-resources";

/**
 * Whether a release before 0.2.0 made the last update. No release stored its version, and the stacks' outputs didn't change with 0.2.0.
 * Two resources did: the cluster's provider got `enableSecretMutable`, and the edge got its live settings.
 *
 * @param hasEdge whether the stack's files have one. A shared stack without it is only a bucket, which all releases make alike
 */
export function isBefore020(resources: StoredResources, hasEdge: boolean): boolean {
  const find = (end: string) => Object.entries(resources).find(([urn]) => urn.endsWith(end))?.[1];
  const provider = find("::pulumi:providers:kubernetes::kubernetes");
  if (provider !== undefined) return provider.enableSecretMutable === undefined;
  return hasEdge && find(":R2Bucket::assets-bucket") !== undefined && find("::edge-live-settings") === undefined;
}
