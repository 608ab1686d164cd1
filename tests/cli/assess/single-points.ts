import { type Entry, object } from "./fixture";

/** A design with one single point of failure, and the same with it repaired. */
export interface Pair {
  what: string;
  /** As the assessment names what can be lost. */
  id: string;
  planted: Entry[];
  repaired: Entry[];
}

const deployment = (replicas: number, pod = {}): Entry => [
  "web",
  "kubernetes:apps/v1:Deployment",
  object("apps/v1", "web", {
    replicas,
    selector: { matchLabels: { app: "web" } },
    template: { metadata: { labels: { app: "web" } }, spec: { containers: [{ name: "web", image: "web:1" }], ...pod } },
  }),
];
const scaler = (minReplicas: number): Entry => [
  "scaler",
  "kubernetes:autoscaling/v2:HorizontalPodAutoscaler",
  object("autoscaling/v2", "web", { minReplicas, maxReplicas: 9, scaleTargetRef: { kind: "Deployment", name: "web" } }),
];
const inZone = { nodeSelector: { "topology.kubernetes.io/zone": "us-east-1a" } };

const strimzi = { "strimzi.io/cluster": "bus" };
const pool = (name: string, role: string, replicas: number): Entry => [
  name,
  "kubernetes:kafka.strimzi.io/v1:KafkaNodePool",
  object("kafka.strimzi.io/v1", name, { labels: strimzi, spec: { replicas, roles: [role] } }),
];
const bus = (brokers: number, controllers: number, copies = 3, inSync = 2): Entry[] => [
  ["bus", "kubernetes:kafka.strimzi.io/v1:Kafka", object("kafka.strimzi.io/v1", "bus", { kafka: {} })],
  pool("brokers", "broker", brokers),
  pool("controllers", "controller", controllers),
  [
    "orders",
    "kubernetes:kafka.strimzi.io/v1:KafkaTopic",
    object("kafka.strimzi.io/v1", "orders", {
      labels: strimzi,
      spec: { replicas: copies, config: { "min.insync.replicas": inSync } },
    }),
  ],
];

const vitess = (...cells: string[]): Entry[] => {
  const tabletPools = cells.map((cell) => ({ cell, type: "replica", replicas: 2 }));
  const keyspaces = [{ name: "shop", partitionings: [{ equal: { parts: 1, shardTemplate: { tabletPools } } }] }];
  const spec = { keyspaces, cells: [{ name: "a", gateway: { replicas: 2 } }] };
  return [["data", "kubernetes:planetscale.com/v2:VitessCluster", object("planetscale.com/v2", "data", { spec })]];
};

const aurora = (...zones: string[]): Entry[] => [
  ["data", "aws:rds/cluster:Cluster", { engine: "aurora-mysql", clusterIdentifier: "data" }],
  ...zones.map((availabilityZone, index): Entry => {
    const inputs = { clusterIdentifier: "data", instanceClass: "db.r6g.large", availabilityZone };
    return [`data-${index}`, "aws:rds/clusterInstance:ClusterInstance", inputs];
  }),
];

const servers = (...zones: string[]): Entry[] =>
  zones.flatMap((availabilityZone, index): Entry[] => [
    [`web-${index}`, "aws:ec2/instance:Instance", { instanceType: "t3.micro", availabilityZone }],
    [
      `target-${index}`,
      "aws:lb/targetGroupAttachment:TargetGroupAttachment",
      { targetGroupArn: "arn:aws:elasticloadbalancing:us-east-1:1:targetgroup/web", targetId: `web-${index}` },
    ],
  ]);

const ways = (gateways: number): Entry[] => [
  ...["a", "b"].map((zone): Entry => [
    `subnet-${zone}`,
    "aws:ec2/subnet:Subnet",
    { availabilityZone: `us-east-1${zone}` },
  ]),
  ...Array.from({ length: gateways }, (_, index): Entry => [`exit-${index}`, "aws:ec2/natGateway:NatGateway", {}]),
];

const one = (name: string, type: string, inputs: Record<string, unknown>): Entry[] => [[name, type, inputs]];
const operated = (kind: string, field: string, copies: number): Entry[] =>
  one("data", `kubernetes:${kind}`, object(kind.replace(/:.*/, ""), "data", { [field]: copies }));
const group = "aws:elasticache/replicationGroup:ReplicationGroup";
const search = "aws:opensearch/domain:Domain";

export const pairs: Pair[] = [
  { what: "a Deployment with one pod", id: "service web", planted: [deployment(1)], repaired: [deployment(2)] },
  {
    what: "an autoscaler that goes down to one pod",
    id: "service web",
    planted: [deployment(3), scaler(1)],
    repaired: [deployment(1), scaler(2)],
  },
  {
    what: "pods that must be in one zone",
    id: "service web",
    planted: [deployment(3, inZone)],
    repaired: [deployment(3)],
  },
  {
    what: "a StatefulSet with one pod",
    id: "store queue",
    planted: one(
      "queue",
      "kubernetes:apps/v1:StatefulSet",
      object("apps/v1", "queue", { replicas: 1, volumeClaimTemplates: [{}] }),
    ),
    repaired: one(
      "queue",
      "kubernetes:apps/v1:StatefulSet",
      object("apps/v1", "queue", { replicas: 3, volumeClaimTemplates: [{}] }),
    ),
  },
  { what: "one broker", id: "store bus", planted: bus(1, 3), repaired: bus(3, 3) },
  { what: "two controllers", id: "store bus", planted: bus(3, 2), repaired: bus(3, 3) },
  { what: "a topic with one copy", id: "store bus", planted: bus(3, 3, 1, 1), repaired: bus(3, 3, 3, 2) },
  { what: "a topic that needs all copies", id: "store bus", planted: bus(3, 3, 3, 3), repaired: bus(3, 3, 3, 2) },
  {
    what: "Dragonfly without a replica",
    id: "store data",
    planted: operated("dragonflydb.io/v1alpha1:Dragonfly", "replicas", 1),
    repaired: operated("dragonflydb.io/v1alpha1:Dragonfly", "replicas", 2),
  },
  {
    what: "PostgreSQL without a standby",
    id: "store data",
    planted: operated("postgresql.cnpg.io/v1:Cluster", "instances", 1),
    repaired: operated("postgresql.cnpg.io/v1:Cluster", "instances", 3),
  },
  { what: "all tablets in one cell", id: "store data", planted: vitess("a"), repaired: vitess("a", "b") },
  {
    what: "a database without a standby",
    id: "store data",
    planted: one("data", "aws:rds/instance:Instance", { engine: "mysql", multiAz: false }),
    repaired: one("data", "aws:rds/instance:Instance", { engine: "mysql", multiAz: true }),
  },
  {
    what: "Aurora with one instance",
    id: "store data",
    planted: aurora("us-east-1a"),
    repaired: aurora("us-east-1a", "us-east-1b"),
  },
  {
    what: "Aurora in one zone",
    id: "store data",
    planted: aurora("us-east-1a", "us-east-1a"),
    repaired: aurora("us-east-1a", "us-east-1b"),
  },
  {
    what: "a cache that doesn't fail over",
    id: "store cache",
    planted: one("cache", group, { numCacheClusters: 2, automaticFailoverEnabled: false }),
    repaired: one("cache", group, { numCacheClusters: 2, automaticFailoverEnabled: true }),
  },
  {
    what: "a cache with one node",
    id: "store cache",
    planted: one("cache", "aws:elasticache/cluster:Cluster", { engine: "memcached", numCacheNodes: 1 }),
    repaired: one("cache", "aws:elasticache/cluster:Cluster", { engine: "memcached", numCacheNodes: 2 }),
  },
  {
    what: "one server",
    id: "service web-0",
    planted: servers("us-east-1a"),
    repaired: servers("us-east-1a", "us-east-1b"),
  },
  {
    what: "servers in one zone",
    id: "service web-0",
    planted: servers("us-east-1a", "us-east-1a"),
    repaired: servers("us-east-1a", "us-east-1b"),
  },
  {
    what: "a group of servers in one subnet",
    id: "service web",
    planted: one("web", "aws:autoscaling/group:Group", { minSize: 2, maxSize: 4, vpcZoneIdentifiers: ["a"] }),
    repaired: one("web", "aws:autoscaling/group:Group", { minSize: 2, maxSize: 4, vpcZoneIdentifiers: ["a", "b"] }),
  },
  {
    what: "one task",
    id: "service web",
    planted: one("web", "aws:ecs/service:Service", { desiredCount: 1 }),
    repaired: one("web", "aws:ecs/service:Service", { desiredCount: 2 }),
  },
  { what: "one way out of two zones", id: "service exit-0", planted: ways(1), repaired: ways(2) },
  {
    what: "one message broker",
    id: "store jobs",
    planted: one("jobs", "aws:mq/broker:Broker", { deploymentMode: "SINGLE_INSTANCE" }),
    repaired: one("jobs", "aws:mq/broker:Broker", { deploymentMode: "ACTIVE_STANDBY_MULTI_AZ" }),
  },
  {
    what: "a search engine with one node",
    id: "store search",
    planted: one("search", search, { clusterConfig: { instanceCount: 1 } }),
    repaired: one("search", search, { clusterConfig: { instanceCount: 2, zoneAwarenessEnabled: true } }),
  },
  {
    what: "files in one zone",
    id: "store files",
    planted: one("files", "aws:efs/fileSystem:FileSystem", { availabilityZoneName: "us-east-1a" }),
    repaired: one("files", "aws:efs/fileSystem:FileSystem", {}),
  },
];
