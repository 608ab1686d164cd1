import { type AgenticServiceArgs, NodeArchitecture, NodeCapacity, type NodePool } from "../../components";
import { nodePoolDefaults, nodePoolProblems, poolPlacement } from "../../components/foundation/node-pools";
import { quantity } from "../../components/kubernetes/quantity";
import { containerResources } from "../../components/service/size";
import { placed } from "../../components/shared/arguments";
import { repositoryOf } from "../../stack-file/image-names";
import { isAwaited } from "../../stack-file/images";
import { buildDefaults } from "../../stack-file/short-forms";
import type { ConfigurationError } from "../configuration/configuration-error";
import { isDedicated } from "../configuration/isolation";
import { isJob } from "../configuration/job-sections";
import type { StackSettings } from "../configuration/platform-config";
import { isProduction } from "../protection";
import { ClusterSource, type PlatformSections, type Workload } from "../schema";

const poolOf = ({ nodePool }: Workload, { cluster }: Pick<PlatformSections, "cluster">): NodePool | undefined =>
  cluster.nodePools?.find(({ name }) => name === nodePool);

/** Undefined for a workload on the cluster's usual nodes. */
export function placementInPool(workload: Workload, config: StackSettings): AgenticServiceArgs["placement"] {
  const pool = poolOf(workload, config);
  if (pool === undefined) return undefined;
  const isInProduction = isProduction(config) || config.relatedStacks.joined?.platform.needsDigests === true;
  // A pool on EKS starts empty, and all replicas would fit on its first node. Another cluster's pool may have only one zone.
  const minZones = isInProduction && config.cluster.source === ClusterSource.Eks ? 2 : undefined;
  return { ...poolPlacement(pool, capacityOf(workload, pool, isInProduction)), minZones };
}

/** Undefined: half of each. */
function capacityOf(workload: Workload, pool: NodePool, isInProduction: boolean): NodeCapacity | undefined {
  if (pool.capacity !== NodeCapacity.Spot) return NodeCapacity.OnDemand;
  const { volumes = [], sharedVolumes = [] } = workload;
  const hasDisk = volumes.length + sharedVolumes.length > 0;
  const { allOnSpot = !isInProduction && !isJob(workload) && !hasDisk } = workload;
  if (allOnSpot) return NodeCapacity.Spot;
  return workload.replicas.min < 2 ? NodeCapacity.OnDemand : undefined;
}

/** Rules of the pools, also together with the services and their images. */
export function nodePoolErrors(sections: PlatformSections): ConfigurationError[] {
  const { cluster, services } = sections;
  return [
    ...placed("cluster", nodePoolProblems(cluster.nodePools ?? [])),
    ...services.flatMap((workload, index) =>
      // A tier's pool has the nodes of its service.
      workload.pool === undefined ? placed(`services[${index}]`, choiceErrors(workload, sections)) : [],
    ),
  ];
}

function choiceErrors(workload: Workload, sections: PlatformSections): ConfigurationError[] {
  const { name, nodePool, allOnSpot } = workload;
  const pool = poolOf(workload, sections);
  const path = "nodePool";
  if (nodePool !== undefined && pool === undefined) {
    return [{ path, reason: `"${nodePool}" must be the name of an entry in cluster.nodePools` }];
  }
  const errors = imageErrors(workload, sections);
  if (allOnSpot === true && pool?.capacity !== NodeCapacity.Spot) {
    errors.push({ path: "allOnSpot", reason: "needs a nodePool whose capacity is spot" });
  }
  const limit = pool?.cpuLimit ?? nodePoolDefaults.cpuLimit;
  const cpu = workload.replicas.min * (quantity(workload.resources?.cpu ?? containerResources(workload.size).cpu) ?? 0);
  if (pool !== undefined && typeof limit === "number" && cpu > limit) {
    errors.push({ path, reason: `has a cpuLimit of ${limit}, and replicas.min requests ${cpu}: raise the limit` });
  }
  if (pool !== undefined && isDedicated(workload)) {
    errors.push({ path, reason: "must be left out: with isolation dedicated it has nodes of its own" });
  }
  if (pool !== undefined && sections.chaos?.targets.some(({ service }) => service === name)) {
    errors.push({
      path,
      reason: "must be left out while it is in chaos.targets: Chaos Mesh doesn't run on a pool's nodes",
    });
  }
  return errors;
}

/** An image that is built for another processor would stop with "exec format error". */
function imageErrors(workload: Workload, sections: PlatformSections): ConfigurationError[] {
  const { cluster, services } = sections;
  const pool = poolOf(workload, sections);
  const usual =
    cluster.source === ClusterSource.Eks && cluster.nodePools !== undefined ? NodeArchitecture.Amd64 : undefined;
  const architecture = pool?.architecture ?? usual;
  const isSame = ({ name, image }: Workload): boolean =>
    isAwaited(image)
      ? [workload.name, workload.like].includes(name)
      : repositoryOf(image) === repositoryOf(workload.image);
  const source = services.find((each) => each.build !== undefined && isSame(each));
  if (architecture === undefined || source?.build === undefined) return [];
  const [platform = ""] = typeof source.build === "string" ? buildDefaults.platforms : source.build.platforms;
  if (platform.split("/")[1] === architecture) return [];
  const fix = `set build.platforms of "${source.name}" to [linux/${architecture}], or choose a nodePool that fits`;
  return [
    { path: "nodePool", reason: `its nodes are ${architecture}, and its image is built for ${platform}: ${fix}` },
  ];
}
