/** Reads who owns what in a cluster. A preview's role may read none of it, so no failure here stops an update. */

import { ownerAnnotation } from "../../kubernetes/names";
import type { ClusterAccess } from "../../updates/cluster-access";
import type { Found } from "./claims";
import { type InstallationKey, installations } from "./installations";

/** Undefined if they can't be read. */
export async function readObjects(
  cluster: ClusterAccess,
  keys: readonly InstallationKey[],
): Promise<Found["objects"] | undefined> {
  const references = keys.flatMap((key) => installations[key].objects.concat(installations[key].sign ?? []));
  if (references.length === 0) return new Map();
  const found = await cluster.get(undefined, ...references).catch(() => undefined);
  if (found === undefined) return undefined;
  const owners = new Map<string, string>();
  for (const { kind, metadata } of found) {
    owners.set(`${kind}/${metadata?.name}`, metadata?.annotations?.[ownerAnnotation] ?? "");
  }
  return owners;
}

/** Helm keeps a Secret for each revision. Only their namespaces and labels are printed. */
export async function readReleases(cluster: ClusterAccess): Promise<Found["releases"]> {
  const columns = "--output=jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.labels.name} {end}";
  const argv = ["get", "secrets", "--all-namespaces", "--selector=owner=helm,status!=superseded", columns];
  const printed = await cluster.kubectl(undefined, ...argv).catch(() => "");
  return printed.split(" ").filter((release) => release !== "");
}
