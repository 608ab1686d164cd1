/** The table of mistakes. Each row is tried as a stack file and as a program. Unsafe edits are in unsafe-edits.ts. */

import type { ServiceSketch, Sketch } from "../front-ends";

/** The paths are those in a stack file, and in a program. The reason is a part of the message. */
export type Row = [title: string, sketch: Sketch, paths: [string, string], reason: string | RegExp];

export const plain: Sketch = { namespace: "shop", services: [{ name: "web" }] };
export const home = { name: "home", aws: "eu-west-1", cidrBlock: "10.0.0.0/16" };
export const far = { name: "far", aws: "us-east-1", cidrBlock: "10.1.0.0/16" };
const orders = { name: "orders", events: ["order.*"] };

const services = (...all: ServiceSketch[]): Sketch => ({ ...plain, services: all });
const web = (further: object): Sketch => services({ name: "web", further });
const job = (runs: string, further = {}): Sketch => services({ name: "web" }, { name: "seed", runs, further });
export const onAws = (sketch: Sketch, regions = [home]): Sketch => ({ ...sketch, regions });

export const database = (settings: object, user: Partial<ServiceSketch> = {}): Sketch => ({
  ...services({ name: "web", keyspace: "app", ...user }),
  database: { engine: "postgres", keyspaces: [{ name: "app" }], ...settings },
});
export const cache = (settings: object, user: Partial<ServiceSketch> = {}): Sketch => ({
  ...services({ name: "web", cache: true, ...user }),
  cache: settings,
});
export const events = (settings: object, user: Partial<ServiceSketch> = {}): Sketch => ({
  ...services({ name: "web", publishes: ["order.*"], further: { health: { path: "/" } }, ...user }),
  events: { topics: [orders], ...settings },
});
export const gateway = (settings: object, backend: Partial<ServiceSketch> = {}): Sketch => ({
  ...services({ name: "web", paths: ["/"], ...backend }),
  gateway: settings,
});

const places =
  (section: string, title: string) =>
  (key: string, argument = key): [string, string] => [
    [section, key].filter(Boolean).join("."),
    [title, argument].filter(Boolean).join(": "),
  ];
const inMesh = places("", 'Mesh "mesh"');
const inWeb = places("services[0]", 'Service "web"');
const inApi = places("services[1]", 'Service "api"');
const inJob = places("jobs[0]", 'Job "seed"');
const inDatabase = places("database", 'Database "database"');
const inCache = places("cache", 'TieredCache "cache"');
const inEvents = places("events", 'EventStream "events"');
const inGateway = places("gateway", 'ApiGateway "gateway"');
const nameOf = (name: string): [string, string] => places("services[0]", `Service "${name}"`)("name");

const routeToWeb: [string, string] = ["services[0].routes[0]", 'ApiGateway "gateway": routes[0].service'];
const volumes = [{ path: "/data", gibibytes: 1, claimName: "data" }];
const both = (further: object): Sketch => services({ name: "web", further }, { name: "api", further });
const called = (ofWeb: object, ofApi = {}): Sketch =>
  services({ name: "web", further: ofWeb }, { name: "api", calls: ["web"], further: ofApi });
const acme = { email: "admin@shop.example" };

export const refused: Row[] = [
  ["a cache in the services' namespace", cache({ namespace: "shop" }), inCache("namespace"), "belongs to the services"],
  ["a service named default", services({ name: "default" }), nameOf("default"), "is reserved"],
  ["a service named gateway", gateway({}, { name: "gateway" }), nameOf("gateway"), "is reserved"],
  [
    "a job with a service's name",
    services({ name: "seed" }, { name: "seed", runs: "once" }),
    inJob("name"),
    "is also the name of",
  ],
  ["replicas.max below min", web({ replicas: { min: 5, max: 3 } }), inWeb("replicas.max"), "at least replicas.min"],
  ["no pods and no events", web({ replicas: { min: 0, max: 3 } }), inWeb("replicas.min"), "only events wake"],
  ["no pods and a caller", called({ replicas: { min: 0, max: 3 } }), inWeb("replicas.min"), 'is called by "api"'],
  ["a volume for two replicas", web({ volumes }), inWeb("volumes"), "need exactly one replica"],
  ["a port out of range", web({ port: 70_000 }), inWeb("port"), "65535"],
  ["the user root", web({ runAsUser: 0 }), inWeb("runAsUser"), /at least 1|from 1/],
  [
    "HTTP/2 without a port for probes",
    web({ protocol: "http2", health: { path: "/" } }),
    inWeb("health.port"),
    "is missing",
  ],
  [
    "a URL as an external host",
    web({ externalHosts: [{ host: "https://a.example" }] }),
    inWeb("externalHosts[0].host"),
    "must be a host",
  ],
  ["a canary without metrics", web({ release: {} }), inWeb("release"), "which measures errors"],
  [
    "IAM policies without AWS",
    web({ awsPolicies: ["arn:aws:iam::aws:policy/Read"] }),
    inWeb("awsPolicies"),
    "need a cluster on AWS",
  ],
  ["a call to a worker", called({ port: 0 }), inApi("dependencies[0].service", "uses[0]"), "has no port"],
  [
    "a critical caller of a standard service",
    called({}, { bulkhead: "critical" }),
    inApi("dependencies[0].service", "uses[0]"),
    "can't wait for it",
  ],
  ["a wait for nothing", web({ dependsOn: ["db"] }), inWeb("dependsOn[0]"), "must be one of its stores"],
  ["a wait without a call", called({ dependsOn: ["api"] }), inWeb("dependsOn[0]"), "can't be reached in the mesh"],
  ["a job at no time", job("sometimes"), inJob("runs"), "must be before-update"],
  ["a job at hour 25", job("0 25 * * *"), inJob("runs"), "25"],
  [
    "an unknown keyspace",
    database({}, { keyspace: "ap" }),
    inWeb("database.keyspace", "uses[0].keyspace"),
    "is no keyspace",
  ],
  [
    "shards on PostgreSQL",
    database({ keyspaces: [{ name: "app", shards: 2 }] }),
    inDatabase("keyspaces[0].shards"),
    "shard",
  ],
  [
    "more replicas than connections",
    database({}, { further: { replicas: 500 } }),
    inDatabase("size", "budget"),
    "connections",
  ],
  [
    "a URL as a bucket",
    database({ postgres: { backups: { bucket: "s3://backups" } } }),
    inDatabase("postgres.backups.bucket"),
    "must be",
  ],
  ["Aurora without AWS", database({ engine: "aurora" }), inDatabase("engine"), "runs only on AWS"],
  [
    "Aurora without a writer",
    onAws(database({ engine: "aurora" }), [home, far]),
    inDatabase("aurora.primaryRegion"),
    "is missing",
  ],
  ["too small a disk for RDS", onAws(database({ gibibytes: 10 })), inDatabase("gibibytes"), "from 20"],
  ["ElastiCache without AWS", cache({ engine: "elasticache" }), inCache("engine"), "runs only on AWS"],
  [
    "TTLs in the wrong order",
    cache({ tiers: { originSeconds: 7200 } }),
    inCache("tiers.originSeconds"),
    "at most regionalSeconds",
  ],
  [
    "too long a name for ElastiCache",
    onAws(cache({ engine: "elasticache", countersName: "counters-of-the-rate-limiter" })),
    ["regions[0].name", 'TieredCache "cache": countersName'],
    "is too long",
  ],
  ["MSK without AWS", events({ engine: "msk" }), inEvents("engine"), "runs only on AWS"],
  [
    "an event without a topic",
    events({}, { consumes: ["ordre.paid"] }),
    inWeb("consumes[0]", "uses[0].consumes[0]"),
    "carried by no topic",
  ],
  [
    "two topics with one name",
    events({ topics: [orders, { ...orders, events: ["cart.*"] }] }),
    inEvents("topics[1].name"),
    "orders",
  ],
  [
    "more copies than brokers",
    events({ brokers: { replicas: 3, replicationFactor: 4 } }),
    inEvents("brokers.replicationFactor"),
    "4",
  ],
  ["a route to a worker", gateway({}, { further: { port: 0 } }), routeToWeb, "has no port"],
  ["a route to TCP", gateway({}, { further: { protocol: "tcp" } }), routeToWeb, "can't have routes"],
  ["a network that is the internet", gateway({ sources: ["0.0.0.0/0"] }), inGateway("sources[0]"), "not the internet"],
  [
    "a wildcard without a token for DNS",
    gateway({ acme, hosts: ["*.shop.example"] }),
    inGateway("acme.cloudflareToken"),
    "wildcard",
  ],
];

/** Released programs were accepted with these. So a stack file is refused, and a program gets a warning. */
export const toleratedInPrograms: Row[] = [
  ...["size", "egress", "podSecurity", "protocol", "bulkhead"].map((key): Row => [
    `an unknown ${key}`,
    web({ [key]: "huge" }),
    inWeb(key),
    "must be one of",
  ]),
  ["a job's wait for nothing", job("once", { dependsOn: ["db"] }), inJob("dependsOn[0]"), "must be one of its stores"],
  ...["default", "kube-system", "istio-system", "cert-manager"].map((namespace): Row => [
    `the namespace ${namespace}`,
    { ...plain, namespace },
    inMesh("namespace"),
    "would cut off its other pods",
  ]),
  [
    "two regions with one block",
    onAws(plain, [home, { ...far, cidrBlock: home.cidrBlock }]),
    inMesh("regions[1].cidrBlock", "aws.regions[1].cidrBlock"),
    "overlaps",
  ],
  [
    "two regions with one name",
    onAws(plain, [home, { ...far, name: "home" }]),
    inMesh("regions[1].name", "aws.regions[1].name"),
    "is also the name",
  ],
  [
    "two services with one claim",
    both({ volumes, replicas: 1 }),
    inApi("volumes[0]"),
    "would share the claim shop/data",
  ],
  ["two owners of the same data", both({ owns: ["orders"] }), inApi("owns[0]"), "one service writes it"],
  ["an image in upper case", web({ image: "acme/Web:1" }), inWeb("image"), "must be an image"],
  ["a URL as an image", web({ image: "https://acme.example/web:1" }), inWeb("image"), "must be an image"],
  [
    "a space in a variable's name",
    web({ configuration: { "A B=": "" } }),
    inWeb("configuration.A B="),
    "environment variable",
  ],
  [
    "a Secret in upper case",
    web({ secrets: [{ variable: "KEY", secretName: "Keys", key: "key" }] }),
    inWeb("secrets[0].secretName"),
    "lower-case",
  ],
  [
    "half of the backups' key",
    database({ postgres: { backups: { bucket: "backups", accessKeyId: "EXAMPLE" } } }),
    ["databaseBackupKey", 'Database "database": postgres.backups.secretAccessKey'],
    "is missing",
  ],
  [
    "counters with the cache's name",
    cache({ countersName: "cache" }),
    inCache("countersName"),
    "belongs to the services' cache",
  ],
  ["a Kafka that Strimzi can't run", events({ kafkaVersion: "3.9.0" }), inEvents("kafkaVersion"), "doesn't run"],
  ["no address for ACME", gateway({ acme: { email: "admin" } }), inGateway("acme.email"), "email address"],
];

const restoring = { backups: { bucket: "backups" }, restore: { folder: "old" } };

export const warned: Row[] = [
  [
    "a restore on RDS",
    onAws(database({ postgres: restoring })),
    inDatabase("postgres.restore"),
    "not used by postgres on RDS",
  ],
  [
    "a bucket on RDS",
    onAws(database({ postgres: restoring })),
    inDatabase("postgres.backups"),
    "not used by postgres on RDS",
  ],
  [
    "a disk on Aurora",
    onAws(database({ engine: "aurora", gibibytes: 50 })),
    inDatabase("gibibytes"),
    "not used by aurora",
  ],
  [
    "a limit of ElastiCache on Dragonfly",
    cache({ ecpuPerSecond: 5000 }),
    inCache("ecpuPerSecond"),
    "not used by dragonfly",
  ],
  [
    "a disk on MSK",
    onAws(events({ engine: "msk", brokers: { gibibytes: 50 } })),
    inEvents("brokers.gibibytes"),
    "not used by msk",
  ],
  ["a cache without users", cache({}, { cache: undefined }), inCache(""), "no cache is created"],
  ["a database without users", database({}, { keyspace: undefined }), inDatabase(""), "admits nobody"],
  ["Kafka without users", events({}, { publishes: undefined }), inEvents(""), "admits nobody"],
  [
    "pools that a rollout exceeds",
    onAws(database({}, { further: { replicas: 7 } })),
    inDatabase("size", "budget"),
    "in a rollout",
  ],
  [
    "an extension that RDS must preload",
    onAws(database({ keyspaces: [{ name: "app", extensions: ["pgaudit"] }] })),
    inDatabase("keyspaces[0].extensions"),
    "fails on RDS",
  ],
  [
    "an address without a call",
    called({ configuration: { API: "http://api:8080" } }),
    inWeb("configuration.API"),
    "are refused",
  ],
  ["four brokers in three zones", events({ brokers: { replicas: 4 } }), inEvents("brokers.replicas"), "use 6"],
];
