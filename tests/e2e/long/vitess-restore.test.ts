import type { RowDataPacket } from "mysql2/promise";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { ColumnType, type TableDefinition } from "../../../components";
import { Workplace } from "../../harness/workplace";
import { keyspace, Updates } from "./resharding/updates";
import { type Follow, nextSecond, prepareRestores } from "./vitess-restore/manual";

// The commands of docs/operations/vitess-restore.md, on real Vitess, MySQL and an S3 server. A function stands in for kubectl, and hooks
// for mysqlctld. The second test goes on from the first.

jest.setTimeout(1_800_000);

const shards = ["-80", "80-"];
const customers: TableDefinition = {
  name: "customers",
  columns: [
    { name: "id", type: ColumnType.Identifier },
    { name: "email", type: ColumnType.Text },
    { name: "city", type: ColumnType.Text, isNullable: true },
    { name: "avatar", type: ColumnType.Binary },
    { name: "settings", type: ColumnType.Json },
    { name: "joined", type: ColumnType.Timestamp },
  ],
  primaryKey: ["id"],
  indexes: [{ columns: ["email"], isUnique: true }],
};

const place = new Workplace();
let updates: Updates;
let follow: Follow;

beforeAll(async () => {
  updates = await Updates.start({ tables: [customers] });
  const paths = shards.map((shard) => `${keyspace}/${shard}`);
  follow = await prepareRestores(updates, place, keyspace, paths);
});
afterAll(() => Promise.all([updates?.remove(), place.remove()]));

async function query(sql: string, values: unknown[] = [], database = keyspace): Promise<RowDataPacket[]> {
  const connection = await updates.vitess.connect(keyspace, database);
  const [rows] = await connection.query<RowDataPacket[]>(sql, values).finally(() => connection.end());
  return rows;
}

const allCustomers = (database?: string): Promise<RowDataPacket[]> =>
  query("SELECT * FROM customers ORDER BY id", [], database);

async function addCustomers(prefix: string, city: string): Promise<void> {
  const rows = Array.from({ length: 20 }, (_, index) => {
    const id = `${prefix}-${index}`;
    const settings = JSON.stringify({ greeting: "it's \\ 🙂" });
    return [id, `${id}@bjørn.example`, city, Buffer.from([0, 39, 255, index]), settings, "2026-01-31 06:00:00.123"];
  });
  await query("INSERT INTO customers (id, email, city, avatar, settings, joined) VALUES ?", [rows]);
}

async function onEachShard<Result>(work: (path: string) => Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  for (const shard of shards) results.push(await work(`${keyspace}/${shard}`));
  return results;
}

const catchUp = () => onEachShard((path) => updates.vitess.awaitReplica(path));
const backups = () => onEachShard((path) => updates.bucket.backupsOf(path));

async function backUp(): Promise<void> {
  await catchUp();
  await onEachShard((path) => updates.vitess.vtctld("BackupShard", "--upgrade-safe", path));
}

test("deleted rows come back, also those that no backup has, and later writes stay", async () => {
  await addCustomers("backed-up", "Oslo");
  await addCustomers("other", "Bergen");
  await backUp();
  await addCustomers("recent", "Oslo");
  const deleted = (await allCustomers()).filter(({ city }) => city === "Oslo");
  const before = await nextSecond();
  await query("DELETE FROM customers WHERE city = 'Oslo'");
  await addCustomers("later", "Oslo");
  await query("UPDATE customers SET city = 'Tromsø' WHERE id = 'other-1'");
  await backUp();
  const kept = await allCustomers();
  const stored = await backups();
  expect(stored.map((names) => names.length)).toEqual([2, 2]);

  for (const shard of shards) await follow("Get back deleted rows", { shard, before });

  const restored = await allCustomers();
  expect(restored).toEqual(expect.arrayContaining([...deleted, ...kept]));
  expect([deleted.length, restored.length]).toEqual([40, 80]);
  for (const { id, email } of deleted) {
    expect(await query("SELECT id FROM customers WHERE email = ?", [email])).toEqual([{ id }]);
  }
  expect(await backups()).toEqual(stored);
  const serveAll = async () => (await allCustomers(`${keyspace}@rdonly`).catch(() => [])).length === restored.length;
  await waitFor("all rows on the returned tablets", serveAll, 300);
});

test("a dropped column gets its values from the table that the migration has kept", async () => {
  const whole = await allCustomers();
  const withoutCity = { ...customers, columns: customers.columns.filter(({ name }) => name !== "city") };
  expect(await updates.migrate({ tables: [withoutCity] })).toMatchObject({ code: 0 });
  expect(await updates.migrate({})).toMatchObject({ code: 0 });
  await query("UPDATE customers SET city = 'Bodø' WHERE id = 'other-2'");
  expect(await query("SELECT id FROM customers WHERE city IS NOT NULL")).toHaveLength(1);

  await follow("Get back a dropped column");

  expect(await allCustomers()).toEqual(whole.map((row) => (row.id === "other-2" ? { ...row, city: "Bodø" } : row)));
});
