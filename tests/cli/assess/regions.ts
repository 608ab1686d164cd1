import { type Assessment, assess } from "../../../cli/assess/assessment";
import { merge } from "../../../cli/assess/design";
import { readStatement } from "../../../cli/assess/load";
import { publicPrices } from "../../../cli/assess/prices";
import { surroundingsOf } from "../../../cli/assess/stack";
import { readState } from "../../../cli/assess/state";
import { defaultAutoscaling, scaledObjectSpec } from "../../../components/service/autoscaling";
import { type Entry, object, stateOf } from "./fixture";

export const regions = [
  { name: "us-east", aws: "us-east-1", location: { latitude: 38.9, longitude: -77.4 } },
  { name: "ap-south", aws: "ap-south-1", location: { latitude: 19.1, longitude: 72.9 } },
];

export interface Setup {
  writeForwarding: boolean;
  writerRegion?: string;
  /** Variables of the service order, beside those of its database and its events. */
  variables?: Record<string, string>;
  /** By the region's name. Default db.r8g.2xlarge. */
  classes?: Record<string, string>;
  /** Names of the regions whose resources are assessed. Default all. */
  assessed?: string[];
  /** Of the topic orders. */
  peak?: object;
  partitions?: number;
  /** Of the service order. */
  targetConcurrency?: number;
}

const pool = { http: { http1MaxPendingRequests: 100 }, tcp: { maxConnections: 20 } };

function workload(
  name: string,
  pods: [least: number, most: number],
  variables: Record<string, string>,
  labels = {},
): Entry[] {
  const env = Object.entries(variables).map(([variable, value]) => ({ name: variable, value }));
  const container = { env, ports: [{ containerPort: 8080 }], resources: { requests: { cpu: "1" } } };
  const template = { metadata: { labels: { app: name, ...labels } }, spec: { containers: [container] } };
  const [minReplicas, maxReplicas] = pods;
  const scaling = { scaleTargetRef: { kind: "Deployment", name }, minReplicas, maxReplicas };
  const rule = { host: `${name}.shop.svc.cluster.local`, trafficPolicy: { connectionPool: pool } };
  const sidecar = { workloadSelector: { labels: { app: name } }, inboundConnectionPool: pool };
  const istio = "networking.istio.io/v1";
  return [
    [name, "kubernetes:apps/v1:Deployment", object("apps/v1", name, { template })],
    [`${name}-scaler`, "kubernetes:autoscaling/v2:HorizontalPodAutoscaler", object("autoscaling/v2", name, scaling)],
    [`${name}-rule`, `kubernetes:${istio}:DestinationRule`, object(istio, name, rule)],
    [`${name}-sidecar`, `kubernetes:${istio}:Sidecar`, object(istio, name, sidecar)],
  ];
}

/** The service order with KEDA in place of its autoscaler. */
function scaledByRequests(entries: Entry[], requestsPerReplica: number | undefined): Entry[] {
  if (requestsPerReplica === undefined) return entries;
  const concurrency = { namespace: "shop", requestsPerReplica };
  const spec = scaledObjectSpec({
    name: "order",
    replicas: { min: 6, max: 60 },
    autoscaling: defaultAutoscaling,
    concurrency,
  });
  const scaler: Entry = [
    "order-scaler",
    "kubernetes:keda.sh/v1alpha1:ScaledObject",
    object("keda.sh/v1alpha1", "order", { ...spec }),
  ];
  return entries.map((entry) => (entry[0] === scaler[0] ? scaler : entry));
}

/** A gateway, and the service catalog, which reads replicas. The service order calls it, and handles its own events. */
function entriesOf({ name }: (typeof regions)[number], setup: Setup): Entry[] {
  const cluster = `shop-${name}`;
  const instanceClass = setup.classes?.[name] ?? "db.r8g.2xlarge";
  const database = { DATABASE_WRITER_HOST: cluster, DATABASE_POOL_SIZE: "5" };
  const catalog = { ...database, DATABASE_READ_PREFERENCE: "nearest", DATABASE_CONSISTENCY: "eventual" };
  const order = {
    ...database,
    DATABASE_READ_PREFERENCE: "primary",
    DATABASE_CONSISTENCY: "strong",
    DATABASE_POOL_BY_BULKHEAD: JSON.stringify({ critical: 2, standard: 2, background: 1 }),
    OMEGA_SERVICE: JSON.stringify({
      bulkhead: "critical",
      calls: [{ service: "catalog", inFlight: 10, urls: ["http://catalog"] }],
    }),
    OMEGA_EVENTS: JSON.stringify({
      publishes: { "order.*": "orders" },
      subscriptions: [{ topic: "orders", types: ["order.created"] }],
    }),
    ...setup.variables,
  };
  const gateways = "gateway.networking.k8s.io/v1";
  const routes = { rules: [{ backendRefs: [{ name: "catalog" }, { name: "order" }] }] };
  const other = regions.find((region) => region.name !== name)?.aws ?? "";
  const replicationInfoList = {
    sourceKafkaClusterArn: `arn:aws:kafka:${other}:1:cluster/events/1`,
    topicReplications: [{ topicsToReplicates: ["orders"] }],
  };
  const brokers = { numberOfBrokerNodes: 3, brokerNodeGroupInfo: { instanceType: "express.m7g.xlarge" } };
  return [
    ["database", "aws:rds/cluster:Cluster", { clusterIdentifier: cluster, globalClusterIdentifier: "shop" }],
    ...[0, 1, 2].map((index): Entry => [
      `instance-${index}`,
      "aws:rds/clusterInstance:ClusterInstance",
      { clusterIdentifier: cluster, instanceClass },
    ]),
    ["events", "aws:msk/cluster:Cluster", brokers],
    ["orders", "aws:msk/topic:Topic", { name: "orders", partitionCount: setup.partitions ?? 24 }],
    ["retries", "aws:msk/topic:Topic", { name: "orders.order.retry-1", partitionCount: 6 }],
    ["mirror", "aws:msk/replicator:Replicator", { replicationInfoList }],
    ["door", `kubernetes:${gateways}:Gateway`, object(gateways, "door", {})],
    ["routes", `kubernetes:${gateways}:HTTPRoute`, object(gateways, "routes", routes)],
    ...workload("gateway", [3, 100], {}, { "gateway.networking.k8s.io/gateway-name": "door" }),
    ...workload("catalog", [6, 100], catalog),
    ...scaledByRequests(workload("order", [6, 200], order), setup.targetConcurrency),
  ];
}

const edge: Entry[] = regions.map(({ name }) => [name, "cloudflare:index/loadBalancerPool:LoadBalancerPool", {}]);

/** Two regions with a Global Database. Without a stated load there are 1,000 requests a second, of which a tenth write, and no events. */
export function assessRegions(setup: Setup, load: Record<string, unknown> = {}): Assessment {
  const { writeForwarding, writerRegion, assessed = regions.map(({ name }) => name), peak } = setup;
  const aurora = { primaryRegion: "us-east", writerRegion, writeForwarding, failoverOrder: ["ap-south"] };
  const sections = {
    scope: "global",
    regions,
    database: { engine: "aurora", keyspaces: [{ name: "shop" }], aurora },
    events: { topics: [{ name: "orders", peak }] },
  };
  const designs = regions
    .filter(({ name }) => assessed.includes(name))
    .map((region) => readState(stateOf(entriesOf(region, setup), region.aws), "state.json"));
  const design = merge("shop", [readState(stateOf(edge), "state.json"), ...designs]);
  const usual = { requestsPerSecond: 1000, peakFactor: 1, cacheHitPercent: 0, eventsPerSecond: 0 };
  const statement = readStatement({ load: { ...usual, ...load } }, "load.yaml");
  return assess({ design, statement, prices: publicPrices(), ...surroundingsOf(sections) });
}
