import { isRecord } from "../shared/records";
import { regionsOf } from "../plan/regions";
import { stackIn } from "../plan/stack-file";
import { readKubeconfig } from "./cluster/control-plane/kubeconfig";
import { rehearsalPlaces, stackKubeconfig } from "./shared/paths";

/** Clusters of a stack's regions in the rehearsal. A context has the name of the AWS region in which EKS creates the cluster. */
export function rehearsedClusters(directory: string, stack: string): string[] {
  const own = stackIn(directory, stack);
  // A preview runs where its parent does.
  const { sections } = own.parent ?? own;
  const { scope, platform, cluster } = sections;
  if (scope === "global") return [];
  if (typeof platform === "string") {
    if (platform.includes("/")) return clusterElsewhere(platform);
    return platform === stack ? [] : rehearsedClusters(directory, platform);
  }
  const nameKey = isRecord(cluster) && cluster.source === "eks" ? "aws" : "name";
  return regionsOf(sections)
    .filter(({ name }) => sections.region === undefined || name === sections.region)
    .map((region) => region[nameKey])
    .filter((name) => typeof name === "string");
}

/** Of a region whose file is in another project's folder: where its last run here has left its objects. */
function clusterElsewhere(stack: string): string[] {
  const context = readKubeconfig(stackKubeconfig(rehearsalPlaces(), stack))?.["current-context"];
  return context === undefined ? [] : [context];
}
