import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { referenceOf } from "../../../components/foundation/operators/charts";
import { defaultVitessSource, vitess as operator } from "../../../components/foundation/operators/vitess";
import { TenantIsolation } from "../../../components/database/tenancy";
import type { BackupArgs, Keyspace, ShardedDatabaseArgs, VitessClusterArgs, VitessSettings } from "../../../components";
import { databaseProblems } from "../../../components/database/problems";
import { vitessDefaults } from "../../../components/database/vitess/settings";
import { Bulkhead, podPriority } from "../../../components/mesh/bulkheads";
import { projectRoot } from "../../../cli/shared/paths";
import { propsByName } from "../props";
import { build, productsTable, vitess } from "./fixture";

const usual = vitess.vitess as VitessSettings;
const small = { ...vitess, keyspaces: [{ name: "catalog", tables: [productsTable] }], clients: [] };
const withSettings = (settings: Partial<VitessSettings>): ShardedDatabaseArgs => ({
  ...small,
  vitess: { ...usual, ...settings },
});
const withBackups = (backups: Partial<BackupArgs>) => withSettings({ backups: { ...usual.backups, ...backups } });

async function planned(args: ShardedDatabaseArgs) {
  const { resources } = await build(args);
  const props = propsByName(resources);
  const cluster = props["VitessCluster/database-cluster"] as unknown as VitessClusterArgs;
  const pools = cluster.spec.keyspaces[0]?.partitionings[0]?.equal.shardTemplate.tabletPools ?? [];
  return { names: resources.map(({ name }) => name), props, cluster, spec: cluster.spec, pools };
}

test("the operator looks back one interval for missed backups, so it doesn't give up on a shard that is added later", async () => {
  const { spec } = await planned(withBackups({ intervalHours: 2 }));
  expect(spec.backup.schedules).toMatchObject([{ schedule: "0 */2 * * *", startingDeadlineSeconds: 7200 }]);
});

test("Karpenter evicts neither a tablet that may be the primary, nor vtctld", async () => {
  const { spec, pools } = await planned(small);
  const kept = { "karpenter.sh/do-not-disrupt": "true" };
  expect(pools.map(({ annotations }) => annotations)).toEqual([kept, kept, kept, undefined]);
  expect(spec.vitessDashboard.annotations).toEqual(kept);
});

test("etcd's members prefer zones of their own, and need them only on request", async () => {
  const zones = {
    topologyKey: "topology.kubernetes.io/zone",
    labelSelector: { matchLabels: { "planetscale.com/cluster": "database", "planetscale.com/component": "etcd" } },
  };
  const affinity = async (args: ShardedDatabaseArgs) => (await planned(args)).spec.globalLockserver.etcd.affinity;
  expect(await affinity(small)).toEqual({
    podAntiAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: expect.arrayContaining([{ weight: 50, podAffinityTerm: zones }]),
    },
  });
  expect(await affinity(withSettings({ etcdAcrossZones: true }))).toEqual({
    podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [zones] },
  });
});

test("with a member of etcd in each zone, all processes use the nearest one, and an update waits for their restart", async () => {
  const before = await planned(small);
  const { spec, props, pools } = await planned(withSettings({ etcdAcrossZones: true }));
  expect(before.spec.globalLockserver.cellInfoAddress).toBeUndefined();
  expect(spec.globalLockserver.cellInfoAddress).toBe("database-nearest-etcd.database.svc.cluster.local:2379");
  expect(props["Service/database-database-nearest-etcd"]).toMatchObject({
    metadata: { name: "database-nearest-etcd" },
    spec: { trafficDistribution: "PreferClose", selector: { "planetscale.com/component": "etcd" } },
  });
  expect(pools[0]?.vttablet.extraFlags["init-tags"]).not.toBe(before.pools[0]?.vttablet.extraFlags["init-tags"]);
});

test.each([
  [undefined, false],
  ["http://s3.bucket.svc.cluster.local:8333", true],
])("with the endpoint %s, the drill addresses the bucket as the tablets do", async (endpoint, isByPath) => {
  const { spec, props } = await planned(withBackups({ endpoint }));
  const drill = JSON.stringify(props["CronJob/database-restore-drill-catalog"]);
  expect(spec.backup.locations[0]?.s3.forcePathStyle === true).toBe(isByPath);
  expect(drill.includes("--s3-backup-force-path-style=true")).toBe(isByPath);
});

test.each([
  ["vitess.etcdAcrossZones", withSettings({ etcdAcrossZones: true, zones: ["a", "b"] })],
  ["vitess.backups.folder", withBackups({ folder: "a b" })],
  ["vitess.backups.folder", withBackups({ folder: "" })],
])("a wrong %s is refused", (path, args) => {
  expect(databaseProblems(args as Parameters<typeof databaseProblems>[0]).map((each) => each.path)).toContain(path);
});

test("backups stay where they are, and none is deleted, unless that is asked for", async () => {
  const { spec, names } = await planned(small);
  expect(spec.backup.locations).toEqual([{ s3: { bucket: "backups", region: "us-east-1" } }]);
  expect(names).not.toContain("database-prune-backups");
});

test("the operator, the drill and the pruning use the same folder", async () => {
  const { spec, props } = await planned(withBackups({ folder: "staging", deleteExpired: true }));
  expect(spec.backup.locations).toMatchObject([{ s3: { keyPrefix: "staging" } }]);
  expect(JSON.stringify(props["CronJob/database-restore-drill-catalog"])).toContain('root=staging/database"');
  expect(JSON.stringify(props["CronJob/database-prune-backups"])).toContain('"ROOT","value":"staging/database"');
});

test("an update waits for the number of tablets, and for their restart with a new image, size or bucket", async () => {
  const awaited = async (args: ShardedDatabaseArgs) => {
    const { props, pools } = await planned(args);
    const [, revision] = /"REVISIONS","value":"(\w+)"/.exec(JSON.stringify(props["Job/database-rollout-job"])) ?? [];
    for (const { vttablet } of pools) expect(vttablet.extraFlags["init-tags"]).toBe(`omega_revision:${revision}`);
    return revision;
  };
  const changed = [
    { ...small, image: "vitess/lite:v24.0.0" },
    withBackups({ bucket: "other" }),
    withBackups({ folder: "other" }),
  ];
  const revisions = [];
  for (const args of [small, ...changed, { ...small, size: "large" } as ShardedDatabaseArgs])
    revisions.push(await awaited(args));
  expect(new Set(revisions).size).toBe(5);

  const more = withSettings({ batchReplicas: 3 });
  expect(await awaited(more)).toBe(revisions[0]);
  expect(JSON.stringify((await planned(more)).cluster.metadata)).toContain("catalog.readyTablets}=6");
});

describe("the tablets' revision", () => {
  const catalog = { name: "catalog", tables: [productsTable] };
  const shared = { name: "shop", tables: [productsTable], tenantIsolation: TenantIsolation.SharedDatabase };

  /** Returns the revision in each keyspace's flags, and checks that the rollout Job waits for these. */
  async function planRevisions(keyspaces: Keyspace[]): Promise<(string | undefined)[]> {
    const { spec, props } = await planned({ ...small, tenants: ["acme", "globex"], keyspaces });
    const pools = spec.keyspaces.map(({ partitionings }) => partitionings[0]?.equal.shardTemplate.tabletPools[0]);
    const revisions = pools.map((pool) => pool?.vttablet.extraFlags["init-tags"]?.split(":")[1]);
    expect(JSON.stringify(props["Job/database-rollout-job"])).toContain(`"REVISIONS","value":"${revisions.join(" ")}"`);
    return revisions;
  }

  test("stays the same with a new shared table, and with new keyspaces beside it", async () => {
    const [before] = await planRevisions([shared]);
    const tables = [productsTable, { ...productsTable, name: "offers" }];
    const perTenant = { ...catalog, tenantIsolation: TenantIsolation.DatabasePerTenant };
    const after = await planRevisions([perTenant, { ...shared, tables }]);
    expect(after).toEqual([expect.any(String), expect.any(String), before]);
  });

  test("changes only for the keyspace whose rules change", async () => {
    const before = await planRevisions([catalog, { ...shared, tenantIsolation: undefined }]);
    const after = await planRevisions([catalog, shared]);
    expect(after[0]).toBe(before[0]);
    expect(after[1]).not.toBe(before[1]);
  });
});

test("the operator's installation has one version, the namespace that stacks admit, and outranks all services", () => {
  const text = readFileSync(join(projectRoot, "components/database/vitess/operator/kustomization.yaml"), "utf8");
  const { namespace, resources, images } = parse(text) as {
    namespace: string;
    resources: string[];
    images: { newTag: string }[];
  };
  expect(namespace).toBe(vitessDefaults.operatorNamespace);
  expect(text).toContain(`/subjects/0/namespace, value: ${namespace} `);
  expect(namespace).toBe(operator.namespace);
  const release = `${defaultVitessSource}/v${operator.version}/deploy/`;
  expect(resources.filter((file) => !file.startsWith(release))).toEqual(["namespace.yaml"]);
  expect(images[0]?.newTag).toBe(`v${operator.version}`);
  const chart = readFileSync(join(referenceOf(operator), "Chart.yaml"), "utf8");
  expect(parse(chart)).toMatchObject({ version: operator.version });
  expect(Number(/path: \/value, value: (\d+)/.exec(text)?.[1])).toBeGreaterThan(podPriority(Bulkhead.Critical));
});
