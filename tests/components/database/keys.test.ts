import { tablesInFiles } from "../../../components/builder/history/tables";
import { DatabaseEngine } from "../../../components/database/capabilities";
import { mySqlSteps, postgreSqlSteps } from "../../../components/database/content/steps";
import { keyProblems } from "../../../components/database/key-problems";
import { stepFiles } from "../../../components/database/migration";
import { ColumnType, type TableDefinition } from "../../../components/database/tables";
import { TenantIsolation } from "../../../components/database/tenancy";
import { vitessContent } from "../../../components/database/vitess/content";
import { belongsIn, keyspaceIdOf } from "../../../components/database/vitess/programs/tables/keyspace-id";
import { duringChange, lookupsIn } from "../../../components/database/vitess/programs/tables/vschema";

const { Vitess, Postgres } = DatabaseEngine;

const table = (name: string, unique: string, type = ColumnType.Text): TableDefinition => ({
  name,
  columns: [
    { name: "key", type: ColumnType.Identifier },
    { name: "team", type: ColumnType.Identifier },
    { name: unique, type, isNullable: true },
  ],
  primaryKey: ["key", "team"],
  indexes: [{ columns: [unique], isUnique: true }],
});
const users = table("users", "email");
const byTime = { ...table("visits", "at", ColumnType.Timestamp), primaryKey: ["at"] };
const alike = [table("order", "item_code"), table("order_item", "code")];

test.each<[DatabaseEngine, string, TableDefinition[]]>([
  [Vitess, "several spellings", [byTime]],
  [Vitess, "3072 bytes", [table("users", "data", ColumnType.Json)]],
  [Vitess, "over 64 characters", [table("t".repeat(30), "c".repeat(30))]],
  [Vitess, "order_item_code_lookup is taken", alike],
  [Postgres, "only one would exist", alike],
])("%s can't keep a key: %s", (engine, reason, tables) => {
  const problems = keyProblems({ engine, keyspaces: [{ name: "shop", tables }] });
  expect(problems).toEqual([{ path: "keyspaces[0].tables", reason: expect.stringContaining(reason) }]);
});

test("a timestamp may be a key where Vitess shards by the tenant", () => {
  const keyspace = { name: "shop", tables: [byTime], tenantIsolation: TenantIsolation.SharedDatabase };
  expect(keyProblems({ engine: Vitess, keyspaces: [keyspace] })).toEqual([]);
});

test.each(Object.values(ColumnType))("a table with a %s is read back from a migration's files", (type) => {
  const tables = [table("users", "value", type)];
  const content = {
    keyspaces: [{ name: "shop", tables, tenantIsolation: TenantIsolation.SchemaPerTenant }],
    tenants: ["acme"],
    users: [],
  };
  const found = [mySqlSteps(content), postgreSqlSteps(content, false)].map(stepFiles).flatMap(tablesInFiles);
  expect(found.map(({ place }) => place)).toEqual(["shop", "shop.acme"]);
  for (const each of found) {
    expect(each).toMatchObject({ name: "users", primaryKey: "key, team", uniqueKeys: ["value"] });
    expect([...each.columns.values()].map(({ isNullable }) => isNullable)).toEqual([false, false, true]);
  }
});

test.each<[string, TableDefinition, number]>([
  ["stays with the same bytes", table("users", "email", ColumnType.Identifier), 1],
  ["goes with other bytes", table("users", "email", ColumnType.Integer), 0],
  ["goes with another sharding column", { ...users, shardingColumn: "team" }, 0],
  ["goes with its column, and a new one isn't used yet", table("users", "phone"), 0],
])("while a table changes, its lookup %s", (_, edited, count) => {
  const vschemaOf = (each: TableDefinition) => vitessContent([{ name: "shop", tables: [each] }], [])[0]!.vschema;
  const interim = duringChange(vschemaOf(users), vschemaOf(edited));
  expect(lookupsIn(interim)).toHaveLength(count);
  expect(interim.tables.users?.column_vindexes).toHaveLength(1 + count);
});

// From vtgate 24: SELECT hex_keyspace_id FROM xxhash WHERE id = ?
test.each([
  [0, "99e9d85137db46ef", "80-c0"],
  [1, "5b6e8ca9f1c44ed2", "40-80"],
  [4, "cc925dd2b02703de", "c0-"],
  [7, "2d8202290e946018", "-40"],
  [8, "b734465b7751d33a", "80-c0"],
  [31, "d155f9a0a94dd5fd", "c0-"],
  [32, "9ba160f3c4dfb732", "80-c0"],
  [45, "3ce5d9b21d707dc5", "-40"],
  [100, "f12723ceaf1eccc4", "c0-"],
])("a value of %i bytes has Vitess' keyspace id", (length, id, shard) => {
  const value = Buffer.alloc(length, "abcdefghij").toString("hex");
  expect(keyspaceIdOf(value)).toBe(id);
  expect(["-40", "40-80", "80-c0", "c0-"].filter((each) => belongsIn(value, each))).toEqual([shard]);
});
