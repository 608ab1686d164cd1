import type { Facts, ExistingResources } from "../../../plan/tables/table";
import { endOfSupport, engineVersions } from "./ends-of-support";
import type { Refusal } from "./refusal";

const cluster = "aws:rds/cluster:Cluster";
const globalCluster = "aws:rds/globalCluster:GlobalCluster";
const instance = "aws:rds/clusterInstance:ClusterInstance";

const idOf = ({ inputs }: Facts) => inputs.clusterIdentifier ?? inputs.globalClusterIdentifier;

/** One that is there already keeps its version until AWS upgrades it. */
const endedVersion = (type: string): Refusal => ({
  type,
  source: engineVersions[type]?.source ?? "",
  problem(facts, existing) {
    const end = endOfSupport(type, facts.inputs);
    if (end === undefined || Date.now() < Date.parse(end)) return undefined;
    if (existing(type).some(({ id }) => id === idOf(facts))) return undefined;
    const { engine, engineVersion } = facts.inputs;
    return `InvalidParameterCombination: Cannot find version ${String(engineVersion)} for ${String(engine)}: its support ended on ${end}`;
  },
});

/** The clusters of a Global Database, in all regions. */
const members = (existing: ExistingResources, globalId: unknown) =>
  existing(cluster, "anywhere").filter(({ properties }) => properties.globalClusterIdentifier === globalId);

const otherVersion: Refusal = {
  type: cluster,
  source: "https://github.com/aws/aws-cli/issues/8139",
  problem({ inputs }, existing) {
    if (inputs.globalClusterIdentifier === undefined) return undefined;
    const all = members(existing, inputs.globalClusterIdentifier);
    if (all.some(({ id }) => id === inputs.clusterIdentifier)) return undefined;
    return all.every(({ properties }) => properties.engineVersion === inputs.engineVersion)
      ? undefined
      : `InvalidParameterValue: Value for engineVersion should match setting for global cluster ${String(inputs.globalClusterIdentifier)}`;
  },
};

/** The writing region has one replica fewer for each other region, from 15 on. */
const tooManyInstances: Refusal = {
  type: instance,
  source:
    "https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/aurora-global-database.configuration.requirements.html",
  problem({ inputs }, existing) {
    const own = existing(cluster).find(({ id }) => id === inputs.clusterIdentifier)?.properties;
    if (own?.globalClusterIdentifier === undefined || own.masterUsername === undefined) return undefined;
    const replicas = existing(instance).filter(
      ({ id, properties }) => properties.clusterIdentifier === inputs.clusterIdentifier && id !== inputs.identifier,
    ).length;
    const most = 16 - members(existing, own.globalClusterIdentifier).length;
    return replicas <= most
      ? undefined
      : `InstanceQuotaExceeded: the writing region of this global database can have ${most} replicas`;
  },
};

export const databaseRefusals: readonly Refusal[] = [
  endedVersion(cluster),
  endedVersion(globalCluster),
  otherVersion,
  tooManyInstances,
];
