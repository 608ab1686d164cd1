import { mutant } from "../fixture";
import { testBroken, testSevered, testWeakened } from "../reports";

testWeakened([
  ["redundant-stores", "Kafka/omega", "spec.kafka.rack", undefined],
  ["redundant-stores", "KafkaNodePool/broker", "spec.replicas", 2, undefined],
  ["redundant-stores", "KafkaNodePool/controller", "spec.replicas", 1, 4],
  ["redundant-stores", "KafkaNodePool/broker", "spec.roles", ["broker", "controller"]],
  ["redundant-stores", "KafkaNodePool/broker", "spec.template.pod.topologySpreadConstraints", undefined, []],
  ["redundant-stores", "Cluster/events", "numberOfBrokerNodes", 2],
  ["redundant-stores", "Cluster/events", "brokerNodeGroupInfo.clientSubnets", ["subnet-a"]],
]);

// minimum-replicas reports these too.
testBroken([
  ["redundant-stores", "one instance of PostgreSQL", mutant("Cluster/notes", "spec.instances", 1)],
  ["redundant-stores", "one Dragonfly", mutant("Dragonfly/regional", "spec.replicas", 1)],
  ["redundant-stores", "a Dragonfly without replicas", mutant("Dragonfly/regional", "spec.replicas", undefined)],
]);

testSevered([
  [
    "a constraint on another label",
    "redundant-stores",
    [["KafkaNodePool/broker", "spec.template.pod.topologySpreadConstraints[0].topologyKey", "kubernetes.io/hostname"]],
    ["KafkaNodePool/broker", "spec.template.pod.topologySpreadConstraints"],
  ],
]);

const equalPools = "spec.keyspaces[0].partitionings[0].equal.shardTemplate.tabletPools";
const customPools = "spec.keyspaces[1].partitionings[0].custom.shards[0].tabletPools";

testWeakened([
  ["redundant-stores", "Cluster/notes", "spec.postgresql.synchronous", undefined],
  ["redundant-stores", "VitessCluster/shop", "spec.keyspaces[0].durabilityPolicy", undefined, "none"],
  [
    ...(["redundant-stores", "VitessCluster/shop", equalPools] as const),
    ...[
      [],
      [{ cell: "zone1", type: "replica" }],
      [
        { cell: "zone1", type: "replica" },
        { cell: "zone2", type: "rdonly" },
      ],
    ],
  ],
  ["redundant-stores", "VitessCluster/shop", customPools, [{ cell: "zone3", type: "replica" }]],
  ["redundant-stores", "Dragonfly/regional", "spec.topologySpreadConstraints", undefined],
  ["redundant-stores", "ServerlessCache/regional", "subnetIds", ["subnet-a"]],
  ["redundant-stores", "ReplicationGroup/sessions", "automaticFailoverEnabled", undefined, false],
  ["redundant-stores", "ReplicationGroup/sessions", "multiAzEnabled", undefined, false],
  ["redundant-stores", "Cluster/ledger", "clusterIdentifier", "another"],
]);

testSevered([
  [
    "cells in one zone",
    "redundant-stores",
    ["zone1", "zone2", "zone3"].map(
      (_, index) => ["VitessCluster/shop", `spec.cells[${index}].zone`, "us-east-1a"] as const,
    ),
    ["VitessCluster/shop", equalPools],
    ["VitessCluster/shop", customPools],
  ],
  [
    "instances in one zone",
    "redundant-stores",
    [["ClusterInstance/ledger-b", "availabilityZone", "us-east-1a"]],
    ["Cluster/ledger", "clusterIdentifier"],
  ],
  [
    "no instance",
    "redundant-stores",
    ["a", "b"].map((letter) => [`ClusterInstance/ledger-${letter}`, "clusterIdentifier", "other"] as const),
    ["Cluster/ledger", "clusterIdentifier"],
  ],
]);
