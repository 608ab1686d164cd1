import type * as pulumi from "@pulumi/pulumi";
import * as omega from "../../../components";
import { orderNeighbours as neighbours, orderSaga as saga } from "../events/order-saga";
import { alarmTopicArn, logs, placement } from "./aws";
import { Because, type Mark, ofDeletion, sample } from "./sample";
import { store } from "./services";

type Options = pulumi.ComponentResourceOptions;

const image = "registry.example.com/tool:1";
const runbooksUrl = "https://example.com/runbooks";
const recovery = { pointSeconds: 300, timeSeconds: 3600 };
const issuer = { kind: omega.IssuerKind.ClusterIssuer, name: "stores" };
const clientNamespaces = { api: "team" };

const topics = [{ name: "orders", events: ["order.*"] }];
const contracts = [
  { name: "api", publishes: ["order.*"], consumes: [] },
  { name: "mailer", publishes: [], consumes: ["order.placed"] },
];
const plan = omega.eventPlan(topics, contracts);
const [client, consumer] = plan.clients as [omega.EventClientPlan, omega.EventClientPlan];
const { subscriptions } = plan.topics[0]!;
const subscription = subscriptions[0]!;
const strimzi = {
  engine: omega.EventBusEngine.Strimzi,
  namespace: "kafka",
  clientsNamespace: "shop",
  clients: ["api"],
  issuer,
};
const msk = (mark: Mark) => ({ engine: omega.EventBusEngine.Msk, placement: placement(mark) });
const bus = () => new omega.EventBus("events", strimzi);
const clusterArn = "arn:aws:kafka:eu-west-1:111122223333:cluster/events/1";
const mskBus = () => new omega.EventBus("msk", { ...strimzi, ...msk((value) => value) });

// Arguments of stores also reach what is made from them later.

const userOf = (name: string, connection: omega.StoreConnection, parent: pulumi.Resource) =>
  new omega.AgenticService(name, { namespace: "shop", image, stores: [connection] }, { parent });

class UsedBus extends omega.EventBus {
  constructor(name: string, args: omega.EventBusArgs, options?: Options) {
    super(name, args, options);
    new omega.EventTopic(name, { bus: this, topic: topics[0]! }, { parent: this });
    new omega.EventClient(name, { bus: this, client, isMeasured: true }, { parent: this });
    new omega.EventAlerts(name, { bus: this, groups: [], mirroredRegions: [] }, { parent: this });
    userOf(name, this.connectionOf(client), this);
  }
}

class UsedCache extends omega.RegionalCache {
  constructor(name: string, args: omega.RegionalCacheArgs, options?: Options) {
    super(name, args, options);
    userOf(name, this.connectionOf({ profile: omega.CacheProfile.Shared, connectionsPerReplica: 5 }), this);
  }
}

class UsedDatabase extends omega.ShardedDatabase {
  constructor(name: string, args: omega.ShardedDatabaseArgs, options?: Options) {
    super(name, args, options);
    userOf(name, this.connectionOf(args.clients[0]!.service), this);
  }
}

class TrustedAuthority extends omega.InternalAuthority {
  constructor(name: string, args: omega.InternalAuthorityArgs, options?: Options) {
    super(name, args, options);
    this.trustIn("shop", "shop");
  }
}

const databaseClient = { service: "api", keyspace: "orders", replicas: 2, bulkhead: omega.Bulkhead.Standard };
const external = (mark: Mark) => ({
  ...{ product: omega.ExternalProduct.Other, dialect: omega.Dialect.PostgreSql, connectionBudget: 100 },
  ...{ writerHost: mark("db.example.com"), port: mark(6432), username: mark("shop") },
  readers: [{ region: "us-east", host: mark("replica.example.com") }],
  password: { name: mark("database"), key: "password" },
  authoritySecretName: mark("authority"),
  adminSecretName: mark("admin"),
});
const ofConnections = new Because("it decides which variables a connection has, and their names are plain");
const ofOneEngine = new Because("it selects an engine's parts. Its fields that come from other resources are Inputs");
const ofPlan = new Because("it is a part of `eventPlan`, which needs plain values");

const schemas = [
  {
    type: "order.placed",
    version: 1,
    schema: { type: omega.DataType.Object, properties: { id: { type: omega.DataType.String } }, required: ["id"] },
  },
];

export const storeSamples = [
  sample(
    omega.DataNamespace,
    () => ({
      name: "data",
      labels: { owner: "shop" },
      podSecurity: omega.PodSecurity.Baseline,
      reachesOutside: true,
      metricsPorts: [9187],
      protectData: false,
    }),
    {
      retainOnDelete: true,
    },
  ),
  sample(TrustedAuthority, () => ({ namespace: "certificates" }), {}),
  sample(
    UsedCache,
    (mark) => ({
      ...{
        engine: omega.CacheEngine.Dragonfly,
        namespace: "cache",
        clientsNamespace: "shop",
        clients: [mark("api"), mark("legacy")],
        unlistedClients: [mark("legacy")],
        issuer,
        recovery,
      },
      ...{
        gibibytes: 4,
        replicas: 1,
        evictionPolicy: omega.EvictionPolicy.LeastUsed,
        snapshots: {},
        monitoring: { runbooksUrl },
      },
      tiers: { regionalSeconds: mark(600) },
    }),
    {
      engine: omega.CacheEngine.Dragonfly,
      clientNamespaces,
      protectData: true,
      inMesh: false,
      hasUrl: ofConnections,
    },
    (mark) => ({
      engine: omega.CacheEngine.ElastiCache,
      placement: { ...placement(mark), identifier: mark("cache"), ecpuPerSecond: mark(5000), alarmTopicArn },
    }),
  ),
  sample(
    UsedDatabase,
    (mark) => ({
      ...{
        engine: omega.DatabaseEngine.External,
        namespace: "data",
        clientsNamespace: "shop",
        region: "us-east",
        regions: ["us-east"],
      },
      ...{
        keyspaces: [{ name: "orders", tables: [] }],
        clients: [databaseClient],
        size: omega.Size.Medium,
        gibibytes: 30,
      },
      ...{ storageClassName: "fast", drillDays: 10, issuer, recovery, runbooksUrl, image, external: external(mark) },
    }),
    {
      ...{
        engine: omega.DatabaseEngine.Postgres,
        clientNamespaces,
        region: "eu-west",
        isMonitored: false,
        inMesh: false,
        unlistedClients: new Because("it names services of `clients`, whose names are plain"),
        protectData: false,
      },
      keyspaces: [
        { name: "orders", tables: [] },
        { name: "carts", tables: [] },
      ],
      clients: [{ ...databaseClient, service: "mailer" }],
      external: { ...external((value) => value), readers: [] },
      postgres: {},
      ...{ regions: ofConnections, tiers: ofConnections, tenants: ofConnections, tenantIsolations: ofConnections },
      ...{ vitess: ofOneEngine, aurora: ofOneEngine, rds: ofOneEngine },
    },
    (mark) => ({
      engine: omega.DatabaseEngine.Vitess,
      vitess: {
        zones: ["a", "b", "c"],
        backups: { bucket: mark("backups"), region: "us-east-1", intervalHours: 6, retentionDays: 14 },
      },
    }),
    (mark) => ({
      engine: omega.DatabaseEngine.Postgres,
      isMonitored: true,
      priorityClassName: mark("critical"),
      postgres: {
        backups: { bucket: mark("backups"), folder: "first", accessKeyId: mark("id"), secretAccessKey: mark("key") },
      },
    }),
    (mark) => ({
      engine: omega.DatabaseEngine.Postgres,
      rds: new omega.RdsPostgres("rds", { identifier: mark("shop"), placement: placement(mark) }).connection,
    }),
    (mark) => ({
      engine: omega.DatabaseEngine.Aurora,
      instanceClass: "db.r8g.4xlarge",
      aurora: new omega.AuroraCluster("aurora", {
        clusterName: mark("shop"),
        placement: placement(mark),
        isPrimary: true,
        recovery,
        connectionBudget: 500,
      }).connection,
    }),
  ),
  sample(
    UsedBus,
    (mark) => ({
      ...{ ...strimzi, kafkaVersion: "4.3.0", quotas: { producerBytesPerSecond: mark(4096) }, recovery },
      regions: { domain: mark("kafka.example.com"), sources: [mark("10.1.0.0/16")] },
      remoteStorage: { image, bucket: mark("archive"), region: "us-east-1" },
    }),
    {
      engine: omega.EventBusEngine.Strimzi,
      clientNamespaces,
      usersWithBrokers: true,
      brokers: { replicas: 6 },
      isShared: true,
      isArchived: true,
      protectData: false,
    },
    (mark) => ({
      ...msk(mark),
      remoteStorage: undefined,
      kafkaVersion: "3.9.x",
      alarmTopicArn,
      logs: logs(mark),
      hasEventStores: true,
    }),
  ),
  sample(omega.EventTopic, () => ({ bus: bus(), topic: topics[0]! }), {
    topic: { name: "carts", events: ["cart.*"] },
    subscriptions,
    protectData: false,
  }),
  sample(omega.EventClient, () => ({ bus: bus(), client }), { client: consumer, isMeasured: true }),
  sample(omega.EventSubscription, () => ({ bus: bus(), subscription, maxMessageBytes: 4096 }), {
    subscription: { ...subscription, retryTopics: [] },
    topicPartitions: new Because("it follows from its topic's declaration, which is plain"),
  }),
  sample(omega.EventAlerts, () => ({ bus: bus(), groups: ["mailer"], mirroredRegions: ["eu-west"], runbooksUrl }), {}),
  sample(omega.EventOperator, () => ({ bus: bus(), namespace: "kafka", subscriptions, image }), {
    subscriptions: ofPlan,
    inMesh: false,
  }),
  sample(omega.RegistryTopics, () => ({ bus: bus(), namespace: "kafka" }), { protectData: false }),
  sample(omega.EventArchive, () => ({ expiryDays: 10, recovery }), {
    lockDays: 0,
    isLockedByPolicy: true,
    protectData: false,
    forceDestroy: ofDeletion,
  }),
  sample(omega.ArchiveDelivery, () => ({ bus: mskBus(), archive: new omega.EventArchive("archive"), topics }), {
    topics: [{ name: "carts" }],
  }),
  sample(
    omega.EventMirror,
    (mark) => ({
      bus: bus(),
      region: "us-east",
      plan,
      sources: [{ region: "eu-west", domain: mark("kafka.example.com"), cidrBlock: mark("10.1.0.0/16") }],
    }),
    { region: "us-west", sources: [{ region: "eu-north", clusterArn }] },
    (mark) => ({
      bus: mskBus(),
      sources: [
        {
          region: "eu-west",
          clusterArn: mark(clusterArn),
          subnetIds: placement(mark).subnetIds,
          securityGroupIds: mark(["sg-1"]),
        },
      ],
    }),
  ),
  sample(omega.Saga, () => ({ namespace: "shop", saga, neighbours, runbooksUrl }), {
    saga: { ...saga, name: "other" },
    isWatched: false,
  }),
  sample(
    omega.SchemaRegistry,
    (mark) => ({ namespace: "shop", schemas, storage: store(mark), image, curlImage: image }),
    {
      schemas: [],
      storage: { ...store((value) => value), endpoints: [] },
      readers: [{ service: "api" }],
      replicas: { min: 1, max: 1 },
    },
  ),
];
