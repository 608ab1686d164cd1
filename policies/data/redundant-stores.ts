import { stacksSetting, topologyKeySetting } from "../pack/config";
import { definePolicy, type Finding, isInStacks, type Resource } from "../pack/policy";
import { mayShareRegion } from "../resources/aws";
import { checkPostgresClusters } from "../resources/cloudnative-pg";
import { stores } from "../resources/data-stores";
import { entryForKind, isSingleReplica, ofKind } from "../resources/kubernetes";
import { asOne } from "../resources/one-cause";
import { spreadRules, spreadsOver } from "../resources/pods";
import {
  checkRequirements,
  type Expectation,
  isAbsent,
  isAtLeast,
  isFilled,
  isLike,
  isMissingOr,
  isOneOf,
  isSet,
  isSetTo,
  isTrue,
  type Requirements,
  valuesAt,
} from "../resources/requirements";
import { at, count, equal, isMissing, list, numberOf, some, textOf, unknown, type Value } from "../resources/values";

interface RedundancyConfig {
  stacks: string[];
  topologyKey: string;
  minBrokers: number;
  minZones: number;
}

export const redundantStores = definePolicy<RedundancyConfig>({
  name: "redundant-stores",
  family: "data",
  principle: "Ω6",
  severity: "critical",
  description: "Every broker, database and cache has replicas in several zones, which can take over.",
  protects: "an outage or the loss of recent writes when one node or zone fails",
  fix: "add replicas and spread them over zones",
  url: "https://docs.aws.amazon.com/wellarchitected/latest/reliability-pillar/use-fault-isolation-to-protect-your-workload.html",
  settings: {
    stacks: stacksSetting(
      "Stacks in which databases, caches and search domains of AWS, and CloudNativePG, need a second zone",
    ),
    topologyKey: topologyKeySetting,
    minBrokers: {
      type: "integer",
      minimum: 1,
      default: 3,
      description: "Minimum number of Kafka brokers, and of controllers.",
    },
    minZones: { type: "integer", minimum: 1, default: 2, description: "Minimum number of zones with a replica." },
  },
  resource: (resource, config) => [
    ...withCacheAsOne(resource, checkRequirements(resource, requirementsFor(config))),
    ...(isInStacks(resource, config.stacks)
      ? [
          ...checkRequirements(resource, productionRequirements),
          ...checkSingleNode(resource),
          ...checkPostgresClusters([resource], checkPostgresReplicas),
        ]
      : []),
    ...(entryForKind(checks, resource)?.(resource, config) ?? []),
  ],
  stack: (resources, { minZones, stacks }) => [
    ...ofKind(resources, stores.rdsCluster).flatMap((cluster) =>
      checkInstances(cluster, ofKind(resources, stores.rdsClusterInstance), minZones),
    ),
    ...Object.entries(instanceTypes).flatMap(([kind, instances]) =>
      ofKind(resources, kind)
        .filter((cluster) => isInStacks(cluster, stacks))
        .flatMap((cluster) => checkInstances(cluster, ofKind(resources, instances), minZones)),
    ),
  ],
});

/** ElastiCache allows a second zone only with failover, so one change sets both. */
const withCacheAsOne = ({ type }: Resource, findings: Finding[]): Finding[] =>
  type === stores.elasticacheGroup ? asOne("failover", findings) : findings;

/** Clusters with separate resources for their instances, as Aurora has. */
const instanceTypes = { [stores.docdbCluster]: stores.docdbInstance, [stores.neptuneCluster]: stores.neptuneInstance };

const singleNodeReason = "so the failure of one node is an outage";

const singleZoneReason = "so the failure of one zone is an outage";

const requirementsFor = ({ minBrokers, minZones, topologyKey }: RedundancyConfig): Requirements => ({
  [stores.kafka]: [
    ["spec.kafka.rack", isSetTo(`{ topologyKey: ${topologyKey} }`), "so all replicas of a topic may be in one zone"],
  ],
  [stores.kafkaNodePool]: [["spec.replicas", isAtLeast(minBrokers), `must be at least ${minBrokers}`]],
  [stores.vitessCluster]: [
    [
      "spec.keyspaces[].durabilityPolicy",
      isLike("semi_sync", (value) => isSet(value) && value !== "none"),
      "so the newest writes are lost with the primary",
    ],
  ],
  [stores.mskCluster]: [
    ["numberOfBrokerNodes", isAtLeast(minBrokers), `must be at least ${minBrokers}`],
    ["brokerNodeGroupInfo.clientSubnets", isInZones(minZones), singleZoneReason],
  ],
  [stores.elasticacheServerless]: [["subnetIds", isMissingOr(isInZones(minZones)), singleZoneReason]],
  [stores.elasticacheGroup]: [
    ["automaticFailoverEnabled", isTrue, singleNodeReason],
    ["multiAzEnabled", isTrue, singleZoneReason],
  ],
});

const searchRequirements: Requirements[string] = [
  ["clusterConfig.zoneAwarenessEnabled", isTrue, singleZoneReason],
  ["clusterConfig.instanceCount", isAtLeast(2), singleNodeReason],
];

const isActiveStandby = isSetTo(
  "ACTIVE_STANDBY_MULTI_AZ, for RabbitMQ to CLUSTER_MULTI_AZ",
  (value) => isSet(value) && value !== "SINGLE_INSTANCE",
);

/** Required only in production, because a second zone doubles the costs. */
const productionRequirements: Requirements = {
  [stores.opensearchDomain]: searchRequirements,
  [stores.elasticsearchDomain]: searchRequirements,
  [stores.opensearchServerless]: [
    ["standbyReplicas", isLike("ENABLED", (value) => value !== "DISABLED"), singleZoneReason],
  ],
  [stores.efsFileSystem]: [["availabilityZoneName", isAbsent, singleZoneReason]],
  [stores.memorydbCluster]: [["numReplicasPerShard", isMissingOr(isAtLeast(1)), singleNodeReason]],
  [stores.daxCluster]: [["replicationFactor", isAtLeast(2), singleNodeReason]],
  [stores.mqBroker]: [["deploymentMode", isActiveStandby, singleNodeReason]],
};

const memcachedRequirements: Requirements = {
  [stores.elasticacheCluster]: [
    ["numCacheNodes", isAtLeast(2), singleNodeReason],
    ["azMode", isOneOf("cross-az"), singleZoneReason],
  ],
};

function checkSingleNode(resource: Resource): Finding[] {
  const { props } = resource;
  const isMember = isFilled(at(props, "replicationGroupId"));
  const engine = at(props, "engine");
  return [
    // A read replica needs no second zone.
    ...ofKind([resource], stores.rdsInstance)
      .filter(() => isFilled(at(props, "replicateSourceDb")) === false)
      .flatMap((database) =>
        checkRequirements(database, { [stores.rdsInstance]: [["multiAz", isTrue, singleZoneReason]] }),
      ),
    ...ofKind([resource], stores.elasticacheCluster)
      .filter(() => isMember === false && typeof engine === "string")
      .flatMap((cache): Finding[] =>
        engine === "memcached"
          ? checkRequirements(cache, memcachedRequirements)
          : [
              {
                resource: cache,
                path: "engine",
                reason: `is ${textOf(engine)}, for which a Cluster has only one node`,
                fix: "make it a ReplicationGroup with automaticFailoverEnabled and transitEncryptionEnabled",
              },
            ],
      ),
  ];
}

/** Without synchronous replication a failover loses the newest commits. */
function checkPostgresReplicas(cluster: Resource): Finding[] {
  if (isSingleReplica(cluster) !== false) return [];
  const few = checkRequirements(cluster, {
    [stores.postgresCluster]: [["spec.instances", isAtLeast(2), singleNodeReason]],
  });
  if (few.length > 0 || isFilled(at(cluster.props, "spec", "minSyncReplicas")) !== false) return few;
  const quorum = isSetTo("{ method: any, number: 1, failoverQuorum: true }");
  return checkRequirements(cluster, {
    [stores.postgresCluster]: [
      ["spec.postgresql.synchronous", quorum, "so the newest writes are lost with the primary"],
    ],
  });
}

const replicaRequirements: Requirements = { [stores.dragonfly]: [["spec.replicas", isAtLeast(2), singleNodeReason]] };

function isInZones(minimum: number): Expectation {
  return isSetTo(`subnets in at least ${minimum} zones`, (value) => list(value).length >= minimum);
}

const checks: Record<string, (resource: Resource, config: RedundancyConfig) => Finding[]> = {
  [stores.kafkaNodePool]: (resource, { topologyKey }) => {
    const roles = list(at(resource.props, "spec", "roles"));
    const replicas = numberOf(at(resource.props, "spec", "replicas"));
    const isEven = roles.includes("controller") && typeof replicas === "number" && replicas % 2 === 0;
    const isBoth = roles.includes("controller") && roles.includes("broker");
    return [
      ...checkSpread(resource, "spec.template.pod", topologyKey),
      ...(isEven
        ? [
            {
              resource,
              path: "spec.replicas",
              reason: `is ${replicas}, and half of an even number is no majority`,
              fix: "set spec.replicas to an odd number",
            },
          ]
        : []),
      ...(isBoth
        ? [
            {
              resource,
              path: "spec.roles",
              reason: "are controller and broker, so a busy broker slows down the controller",
              fix: "keep one role in spec.roles, and add a KafkaNodePool for the other",
            },
          ]
        : []),
    ];
  },
  [stores.dragonfly]: (resource, { topologyKey }) =>
    isSingleReplica(resource) === false
      ? [...checkRequirements(resource, replicaRequirements), ...checkSpread(resource, "spec", topologyKey)]
      : [],
  [stores.vitessCluster]: checkCells,
};

function checkSpread(resource: Resource, path: string, topologyKey: string): Finding[] {
  const rules = spreadRules(at(resource.props, ...path.split(".")));
  return some(rules.map((rule) => spreadsOver(rule, topologyKey))) === false
    ? [
        {
          resource,
          path: `${path}.topologySpreadConstraints`,
          reason: `has none for ${topologyKey}, ${singleZoneReason}`,
          fix: `add one to ${path}.topologySpreadConstraints, with topologyKey: ${topologyKey} and a labelSelector`,
        },
      ]
    : [];
}

/** A shard's primary is elected among its replicas, so these must be in several zones. */
function checkCells(resource: Resource, { minZones }: RedundancyConfig): Finding[] {
  const cells = at(resource.props, "spec", "cells");
  const partitioning = "spec.keyspaces[].partitionings[]";
  return [
    ...valuesAt(resource.props, `${partitioning}.equal.shardTemplate.tabletPools`),
    ...valuesAt(resource.props, `${partitioning}.custom.shards[].tabletPools`),
  ].flatMap(({ path, value: pools }) => {
    const zones = list(pools).map((pool) => zoneOf(pool, cells));
    const distinct = new Set(zones.filter((zone) => !isMissing(zone)));
    const isFew = Array.isArray(pools) && !zones.includes(unknown) && distinct.size < minZones;
    const reason = `has replicas in ${count(distinct.size, "zone")}, must have them in at least ${minZones}`;
    const fix = `add pools of type replica in cells of other zones to ${path}`;
    return isFew ? [{ resource, path, reason, fix }] : [];
  });
}

/** The zone of a tablet pool, or undefined if no primary can be elected from it. */
function zoneOf(pool: Value, cells: Value): Value {
  const type = at(pool, "type");
  if (type !== "replica" && type !== unknown) return undefined;
  const name = at(pool, "cell");
  if ([type, name, cells].includes(unknown)) return unknown;
  const cell = list(cells).find((each) => at(each, "name") === name);
  return at(cell, "zone") ?? name;
}

/** An Aurora cluster survives the loss of a zone only if it has instances in others. */
function checkInstances(cluster: Resource, all: readonly Resource[], minZones: number): Finding[] {
  const hasOwn = at(cluster.props, "dbClusterInstanceClass");
  const name = at(cluster.props, "clusterIdentifier") ?? unknown;
  const near = all.filter((instance) => mayShareRegion(instance, cluster));
  const instances = near.map((instance) => ({
    zone: at(instance.props, "availabilityZone"),
    answer: equal(at(instance.props, "clusterIdentifier"), name),
  }));
  const own = instances.filter(({ answer }) => answer !== false);
  if (isSet(hasOwn) || own.some(({ answer }) => answer === unknown)) return [];
  const zones = own.map(({ zone }) => zone);
  // Amazon spreads instances without a zone.
  const distinct = zones.every((zone) => typeof zone === "string") ? new Set(zones).size : own.length;
  const reason = `has ${count(own.length, "instance")} in ${count(distinct, "zone")}, must have them in at least ${minZones}`;
  const fix = `add a ClusterInstance with its clusterIdentifier in each of ${minZones} zones`;
  return distinct < minZones ? [{ resource: cluster, path: "clusterIdentifier", reason, fix }] : [];
}
