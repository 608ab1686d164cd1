import { DatabaseEngine, Durability, ExternalProduct } from "../../../components";
import { type PlannedResource, planProgram } from "../../../cli/plan/plan";
import { emptyLayout } from "../../../stacks/configuration/previous";
import { ClusterSource } from "../../../stacks/schema";
import { databaseSchema, serviceDatabaseSchema } from "../../../stacks/schema/database";
import { shardLayout } from "../../../components/database/shard-layout";
import { validate } from "../../../stacks/validation";
import type { VitessClusterArgs } from "../../../components/database/vitess/vitess-cluster";
import { buildDatabase } from "../../../components/builder/database";
import { siteOf } from "../site";

const bucket = { bucket: "backups", region: "us-east-1" };
const backups = { buckets: { "us-east": bucket, "eu-west": bucket } };
const zones = { "us-east": ["a", "b", "c"], "eu-west": ["a", "b", "c"] };
const columns = [{ name: "id", type: "identifier" }];
const keyspace = { name: "orders", tables: [{ name: "orders", columns, primaryKey: ["id"] }] };
const vitess = { engine: "vitess", keyspaces: [keyspace], vitess: { zones, backups } };
const aurora = { engine: "aurora", keyspaces: [keyspace] };
const platform = {
  ...{ scope: "single", environment: "dev", regions: [{ name: "us-east" }], cluster: { source: "existing" } },
};
const eks = {
  ...{ scope: "region", region: "us-east", cluster: { source: "eks" } },
  regions: [
    { name: "us-east", aws: "us-east-1", cidrBlock: "10.0.0.0/16" },
    { name: "eu-west", aws: "eu-west-1", cidrBlock: "10.1.0.0/16" },
  ],
};
const service = (database: object, max = 10) => ({
  ...{ name: "order", version: "1.0.0", capabilities: ["ordering"], replicas: { min: 2, max } },
  image: `registry.example.com/order:1@sha256:${"0".repeat(64)}`,
  database: { keyspace: "orders", ...database },
});

function errorsOf(
  database: object | undefined,
  services: object[] = [service({})],
  change: object = {},
  shards: Record<string, number> = {},
): string[] {
  const input = { ...platform, services, database, ...change };
  return validate(input, [], { ...emptyLayout, shards }).errors.map(({ path, reason }) => `${path}: ${reason}`);
}

test("the architecture's numbers and ours are the defaults", () => {
  const { vitess: settings, ...section } = databaseSchema.parse(vitess);
  expect(section).toMatchObject({ namespace: "database", size: "small", gibibytes: 50, drillDays: 14 });
  expect(settings).toMatchObject({
    ...{ durability: Durability.CrossCell, batchReplicas: 1, gatewayReplicas: 2 },
    backups: { intervalHours: 6, retentionDays: 30 },
  });
  expect(serviceDatabaseSchema.parse({ keyspace: "orders" })).toEqual({
    ...{ keyspace: "orders", consistency: "strong", reads: "primary" },
  });
});

test("what is right has no errors", () => {
  expect(errorsOf(vitess)).toEqual([]);
  // As many replicas as a service has by default.
  expect(errorsOf(vitess, [service({}, 100)])).toEqual([]);
  expect(
    errorsOf({ ...aurora, aurora: { primaryRegion: "us-east", failoverOrder: ["eu-west"] } }, [service({})], eks),
  ).toEqual([]);
});

test.each<[string, string[], string[]]>([
  [
    "a service's database without one",
    errorsOf(undefined),
    ["services[0].database: needs the section database, which is missing"],
  ],
  [
    "an unknown keyspace",
    errorsOf(vitess, [service({ keyspace: "carts" })]),
    ['services[0].database.keyspace: "carts" is no keyspace of this database, which has: orders'],
  ],
  [
    "reads that can't see what they must",
    errorsOf(vitess, [service({ reads: "replica" })]),
    [
      "services[0].database.consistency: is strong, and reads from the replica of vitess are bounded-staleness; no engine does it all",
    ],
  ],
  [
    "pools that exceed the budget",
    errorsOf(vitess, [service({ connectionsPerReplica: 5 }, 100)]),
    [
      "database.size: is 300, and the services' pools add up to 500 (order 100 × 5): take a larger size, or lower " +
        "connectionsPerReplica or replicas.max",
    ],
  ],
  [
    "zones that can't give the durability",
    errorsOf({ ...vitess, vitess: { zones: { "us-east": ["a"] }, backups } }),
    ["database.vitess.durability: is cross_cell, which needs 3 zones at least, and there is 1"],
  ],
  [
    "a region without zones",
    errorsOf({ ...vitess, vitess: { zones: { "eu-west": ["a", "b"] }, backups } }),
    [
      "database.vitess.zones.us-east: must have at least one entry",
      "database.vitess.durability: is cross_cell, which needs 3 zones at least, and there are 0",
      "database.vitess.zones.eu-west: is no region of this stack: list the zones under us-east",
    ],
  ],
  [
    "several regions of an engine that spans none",
    errorsOf(vitess, [], eks),
    [
      "database.keyspaces[0].spansRegions: covers 2 regions, and vitess does not span regions; aurora, external planetscale, " +
        "external cockroachdb, external yugabytedb, external other could. With false, each region has its own rows",
    ],
  ],
  [
    "Aurora without a VPC",
    errorsOf(aurora),
    ["database.engine: is aurora, which runs only on AWS: set cluster.source to eks"],
  ],
  [
    "Aurora of several regions, none of which writes",
    errorsOf(aurora, [], eks),
    ["database.aurora.primaryRegion: is missing: choose the region that writes: us-east, eu-west"],
  ],
  [
    "a writing region that there isn't",
    errorsOf({ ...aurora, aurora: { primaryRegion: "mars" } }, [], eks),
    ["database.aurora.primaryRegion: must be one of the regions: us-east, eu-west"],
  ],
  [
    "more instances than a Global Database of four regions takes",
    errorsOf(
      { ...aurora, aurora: { primaryRegion: "us-east", failoverOrder: ["eu-west", "a", "b"], instances: 14 } },
      [],
      { ...eks, regions: [...eks.regions, ...["a", "b"].map((name) => ({ ...eks.regions[0], name }))] },
    ).filter((error) => error.startsWith("database")),
    ["database.aurora.instances: is 14, must be a whole number from 2 to 13"],
  ],
  [
    "regions that nobody said the order of",
    errorsOf({ ...aurora, aurora: { primaryRegion: "us-east" } }, [], eks),
    ["database.aurora.failoverOrder: must name all other regions once, in the order in which they take over: eu-west"],
  ],
  [
    "shards that change in place",
    errorsOf({ ...vitess, keyspaces: [{ ...keyspace, shards: 8 }] }, [], {}, { orders: 4 }),
    [
      "database.keyspaces[0].shards: was 4 and can't be changed in place, which would drop its rows: keep it, set reshardTo: 8 " +
        "and reshardStep: copy, and go on as docs/components/vitess.md says",
    ],
  ],
])("%s", (_, errors, expected) => {
  expect(errors).toEqual(expected);
});

test("a resharding goes by the layout of the update before", () => {
  const layoutOf = (change: Record<string, unknown>) =>
    shardLayout(databaseSchema.parse({ ...vitess, keyspaces: [{ ...keyspace, ...change }] }).keyspaces);
  const next = (change: Record<string, unknown>, before: Record<string, number>) =>
    errorsOf({ ...vitess, keyspaces: [{ ...keyspace, ...change }] }, [], {}, before);
  expect(next({ shards: 4, reshardTo: 8 }, layoutOf({ shards: 4 }))).toEqual([]);
  expect(next({ shards: 8 }, layoutOf({ shards: 4, reshardTo: 8 }))).toEqual([]);
  expect(next({ shards: 16 }, layoutOf({ shards: 4, reshardTo: 8 }))).toHaveLength(1);
});

test("the error names the engine that could: an external one that takes as much", () => {
  const external = {
    engine: DatabaseEngine.External,
    keyspaces: [keyspace],
    external: {
      ...{ product: ExternalProduct.CockroachDb, dialect: "postgresql", writerHost: "shop.cockroach.example" },
      ...{ username: "shop", password: { name: "shop", key: "password" }, connectionBudget: 40 },
    },
  };
  const nearest = { reads: "nearest", consistency: "bounded-staleness", connectionsPerReplica: 5 };
  expect(errorsOf(external, [service(nearest)], eks)).toEqual([
    expect.stringMatching(/^database\.external\.connectionBudget: is 40, and the services' pools add up to 50/),
  ]);
});

test("errors of form and of rules come together, and the database's namespace is its own", () => {
  const { errors } = validate(
    { ...platform, database: { ...vitess, namespace: "shop", size: "huge", keyspaces: [{ ...keyspace, shards: 3 }] } },
    [],
  );
  expect(errors.map(({ path }) => path).sort()).toEqual([
    "database.keyspaces[0].shards",
    "database.namespace",
    "database.size",
  ]);
});

interface Built {
  resources: PlannedResource[];
  connections: (string | undefined)[];
}

/** A region's database as its stack makes it. */
async function build(input: object): Promise<Built> {
  const { sections, errors } = validate({ ...input }, []);
  if (sections?.database === undefined) throw new Error(JSON.stringify(errors));
  let connections: Built["connections"] = [];
  const { resources } = await planProgram(
    () => {
      const site = siteOf(sections, sections.cluster.source === ClusterSource.Eks);
      const built = site.model.databases.map((database) => buildDatabase(database, site));
      connections = sections.services.map(
        ({ name }) =>
          built.find(({ model }) => model.users.some((user) => user.name === name))?.connectionOf(name).name,
      );
      return Promise.resolve();
    },
    "test",
    { config: {}, secrets: [] },
  );
  return { resources, connections };
}

const single = { ...platform, services: [service({})] };
const production = { ...platform, ...eks, services: [service({})] };
const typesOf = ({ resources }: Built) => new Set(resources.map(({ type }) => type));
const propsOf = ({ resources }: Built, type: string) => resources.find((each) => each.type.endsWith(type))?.props;

test("vitess: in the cluster alone, and deletable where everything is in one stack", async () => {
  const built = await build({ ...single, database: vitess });
  expect(built.connections).toEqual(["database"]);
  expect([...typesOf(built)].filter((type) => type.startsWith("aws:"))).toEqual([]);
  expect(propsOf(built, ":VitessCluster")).toMatchObject({ spec: { keyspaces: [{ turndownPolicy: "Immediate" }] } });
  expect(built.resources.some(({ isProtected }) => isProtected)).toBe(false);
});

test("vitess on EKS: backups have volumes that go with their claims, and who makes and lists them may use the bucket", async () => {
  const keyspaces = [{ ...keyspace, spansRegions: false }];
  const built = await build({ ...production, database: { ...vitess, keyspaces } });
  expect(propsOf(built, ":StorageClass")).toMatchObject({
    ...{ metadata: { name: "database-backups" }, reclaimPolicy: "Delete" },
  });
  const { spec } = propsOf(built, ":VitessCluster") as { spec: VitessClusterArgs["spec"] };
  const pools = spec.keyspaces[0]?.partitionings[0]?.equal.shardTemplate.tabletPools ?? [];
  // The operator makes backups' volumes like those of the first pool.
  expect(
    pools.map(({ replicas, dataVolumeClaimTemplate }) => [replicas, dataVolumeClaimTemplate.storageClassName]),
  ).toEqual([[0, "database-backups"], ...[1, 1, 1, 1].map((one) => [one, undefined])]);
  const accounts = built.resources.flatMap(({ type, props }) =>
    type.endsWith(":PodIdentityAssociation") ? [props.serviceAccount] : [],
  );
  expect(accounts).toEqual(["default", spec.backup.subcontroller?.serviceAccountName]);
});

test("aurora: of several regions one is global and writes, with a role for its jobs; its data is kept", async () => {
  const writing = await build({
    ...production,
    database: { ...aurora, aurora: { primaryRegion: "us-east", failoverOrder: ["eu-west"], engineVersion: "18.2" } },
  });
  const version = { engineVersion: "18.2" };
  expect(propsOf(writing, "globalCluster:GlobalCluster")).toMatchObject({ globalClusterIdentifier: "dev", ...version });
  expect(propsOf(writing, "rds/cluster:Cluster")).toMatchObject(version);
  expect(propsOf(writing, ":ClusterParameterGroup")).toMatchObject({ family: "aurora-postgresql18" });
  expect(typesOf(writing)).toContain("omega:index:PodRole");
  const grants = writing.resources.flatMap(({ type, props }) =>
    type.endsWith(":RolePolicy") && String(props.policy).includes("CreateGrant") ? [String(props.policy)] : [],
  );
  for (const policy of grants) expect(policy).toContain('"kms:GrantIsForAWSResource":"true"');
  expect(
    writing.resources
      .filter(({ isProtected }) => isProtected)
      .map(({ type }) => type)
      .sort(),
  ).toEqual([...["aws:kms/key:Key", "aws:rds/cluster:Cluster", "aws:rds/globalCluster:GlobalCluster"]]);
  const reading = await build({
    ...production,
    database: { ...aurora, aurora: { primaryRegion: "eu-west", failoverOrder: ["us-east"] } },
  });
  expect(propsOf(reading, "rds/cluster:Cluster")).toMatchObject({
    ...{ globalClusterIdentifier: "dev", enableGlobalWriteForwarding: true, sourceRegion: "eu-west-1" },
  });
  expect(propsOf(writing, "rds/cluster:Cluster")).not.toHaveProperty("sourceRegion");
  // What is in the database comes from the region that writes.
  expect([...typesOf(reading)].filter((type) => /PodRole|batch|GlobalCluster/.test(type))).toEqual([]);
});

test("aurora: a region alone has a cluster of its own, whatever the others are", async () => {
  const own = { ...aurora, keyspaces: [{ ...keyspace, spansRegions: false }], aurora: { primaryRegion: "eu-west" } };
  const built = await build({ ...production, database: own });
  expect([...typesOf(built)].filter((type) => type.includes("GlobalCluster"))).toEqual([]);
  expect(propsOf(built, "rds/cluster:Cluster")).toMatchObject({ manageMasterUserPassword: true });
});
