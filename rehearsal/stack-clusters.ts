import { isRecord } from "../plan/shared/records";
import { readStackFile, regionsOf, withInherited } from "../plan/stack-file";
import { readKubeconfig } from "./cluster/control-plane/kubeconfig";
import { rehearsalPlaces, stackKubeconfig } from "./shared/paths";

/** Clusters of a stack's regions in the rehearsal. A context has the name of the AWS region in which EKS creates the cluster. */
export function rehearsedClusters(directory: string, stack: string): string[] {
  const merged = withInherited(directory, readStackFile(directory, stack).config);
  if (merged["omega:scope"] === "global") return [];
  const platform = merged["omega:platform"];
  if (typeof platform === "string") {
    if (platform.includes("/")) return clusterElsewhere(platform);
    return platform === stack ? [] : rehearsedClusters(directory, platform);
  }
  const cluster = merged["omega:cluster"];
  const nameKey = isRecord(cluster) && cluster.source === "eks" ? "aws" : "name";
  const own = merged["omega:region"];
  return regionsOf(merged)
    .filter(({ name }) => own === undefined || name === own)
    .map((region) => region[nameKey])
    .filter((name) => typeof name === "string");
}

/** Of a region whose file is in another project's folder: where its last run here has left its objects. */
function clusterElsewhere(stack: string): string[] {
  const context = readKubeconfig(stackKubeconfig(rehearsalPlaces(), stack))?.["current-context"];
  return context === undefined ? [] : [context];
}
