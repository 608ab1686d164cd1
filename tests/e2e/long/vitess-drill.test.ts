import { DrillPod } from "./resharding/drill-pod";
import { keyspace, Updates } from "./resharding/updates";

// The restore drill on real Vitess, MySQL and an S3 server. Each test goes on from the one before it.

jest.setTimeout(1_800_000);

const shard = `${keyspace}/-`;
let updates: Updates;
let pod: DrillPod;

beforeAll(async () => {
  updates = await Updates.start({ shards: 1 });
  await updates.vitess.addReplica(shard);
});
afterAll(() => updates.remove());

beforeEach(async () => {
  const { settings } = updates.bucket;
  // By its name: with an IP address, S3's client puts the bucket into the path anyway.
  const backups = { ...settings, endpoint: settings.endpoint?.replace("127.0.0.1", "localhost") };
  const vitess = { zones: ["a", "b", "c"], backups };
  pod = new DrillPod(updates, await updates.containersOf(`database-restore-drill-${keyspace}`, { vitess }));
});
afterEach(() => pod.remove());

const onPrimary = (sql: string) => updates.vitess.servers.get(shard)!.query(sql);

async function backUp(): Promise<void> {
  await updates.vitess.awaitReplica(shard);
  await updates.vitess.vtctld("BackupShard", shard);
}

async function addOrders(prefix: string, count: number): Promise<void> {
  const rows = Array.from({ length: count }, (_, index) => `('${prefix}${index}', '${prefix}${index}')`);
  await onPrimary(`INSERT INTO ${keyspace}.orders (id, code) VALUES ${rows.join(", ")}`);
  await updates.vitess.awaitReplica(shard);
}

test("fails on a backup without the tables, though the primary's log has them and all their rows", async () => {
  const rows = await onPrimary(`SHOW TABLES FROM ${keyspace}`);
  const tables = rows.flatMap((row) => Object.values<string>(row));
  await onPrimary("CREATE DATABASE elsewhere");
  for (const table of tables) await onPrimary(`RENAME TABLE ${keyspace}.${table} TO elsewhere.${table}`);
  await backUp();
  for (const table of tables) await onPrimary(`RENAME TABLE elsewhere.${table} TO ${keyspace}.${table}`);
  await addOrders("first", 200);

  await pod.startSidecars();
  expect(await pod.judge()).toEqual({ code: 1, output: expect.stringMatching(/^\w+ is missing/m) });
});

test("passes on a recent backup, and counts the backup's rows", async () => {
  await backUp();
  await addOrders("second", 5);

  await pod.startSidecars();
  expect(await pod.judge()).toEqual({
    code: 0,
    output: expect.stringContaining("orders: 200 rows restored, 205 in use"),
  });
  expect(await updates.vitess.vtctld("GetTablets")).not.toMatch(/ (spare|restore) /);
});
