import { setTimeout as sleep } from "node:timers/promises";
import { createConnection, type RowDataPacket } from "mysql2/promise";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { mySqlSteps } from "../../../components/database/content/steps";
import { type ColumnDefinition, ColumnType, type TableDefinition } from "../../../components/database/tables";
import { Vitess } from "../../harness/vitess";
import { databaseWith, jobOf } from "./table-edits/database";
import { Twins } from "./table-edits/twins";

// The stack's Job edits one table on real Vitess with two shards, under writes. Each test begins with the table that the last one left.

jest.setTimeout(900_000);

let users: TableDefinition = {
  name: "users",
  columns: [
    { name: "id", type: ColumnType.Identifier },
    { name: "team", type: ColumnType.Identifier },
    { name: "email", type: ColumnType.Text, length: 100, isNullable: true },
    { name: "badge", type: ColumnType.Integer },
    { name: "phone", type: ColumnType.Text },
    { name: "note", type: ColumnType.Text, isNullable: true },
  ],
  primaryKey: ["id"],
};

let vitess: Vitess;
let twins: Twins;

const unique = (...columns: string[]) => columns.map((column) => ({ columns: [column], isUnique: true }));
const columnsWith = (changes: Record<string, Partial<ColumnDefinition>>): ColumnDefinition[] =>
  users.columns.map((column) => ({ ...column, ...changes[column.name] }));
const liveVSchema = (): Promise<string> => vitess.vtctld("GetVSchema", "shop");
const awaitFill = () =>
  waitFor("a fill", async () => (await sleep(5000).then(liveVSchema)).includes("write_only"), 400);

async function check(variables: Record<string, string> = {}): Promise<string> {
  const job = jobOf(await databaseWith(users), "check");
  Object.assign(job.variables, variables);
  return vitess.migrate(job);
}

async function awaitDenial(): Promise<void> {
  const metrics = async () => (await fetch(`http://127.0.0.1:${vitess.metricsPorts.get("shop/-80")}/metrics`)).text();
  await waitFor("a denial", async () => /acl_?denied.*"members"/i.test(await sleep(3000).then(metrics)), 120);
}

/** As the Job of an external MySQL. */
async function migratePlain(): Promise<void> {
  const steps = mySqlSteps({ keyspaces: [{ name: "shop", tables: [users] }], tenants: [], users: [] });
  for (const { statement, unless } of steps) {
    const [found] = unless === undefined ? [[]] : await twins.plain.query<RowDataPacket[]>(unless);
    if (found.length === 0) await twins.plain.query(statement);
  }
}

/** @throws if the Job fails */
async function edit(change: Partial<TableDefinition>, recordAs?: string): Promise<string> {
  const database = await databaseWith({ ...users, ...change });
  vitess.remount(database.keyspaces[0]!);
  const output = await vitess.migrate(jobOf(database, "migration", recordAs));
  users = { ...users, ...change };
  await migratePlain();
  return output;
}

/** 0.5.0 applied the declared VSchema at once. */
async function routeAsReleased(change: Partial<TableDefinition>): Promise<void> {
  users = { ...users, ...change };
  const { migration } = await databaseWith(users);
  await vitess.vtctld("ApplyVSchema", "--vschema", migration.files["shop.vschema.json"]!, "shop");
}

/** Two rows with one phone, in different shards, where MySQL's own index doesn't see the duplicate. */
const doubles = ["a", "abcd"].map((id) => ({ id, phone: "double" }));

beforeAll(async () => {
  const database = await databaseWith(users);
  vitess = new Vitess(database);
  await vitess.start();
  await vitess.startControl();
  await vitess.migrate(jobOf(database, "migration", "migration-first"));
  const server = await vitess.stores.start("plain");
  await server.query("CREATE DATABASE shop");
  const plain = await createConnection({ socketPath: server.socket, user: "vt_dba", database: "shop" });
  twins = new Twins(await vitess.connect("shop", "shop"), plain);
  await migratePlain();
  for (let count = 0; count < 60; count += 1) await twins.insert();
});

afterAll(async () => {
  await Promise.allSettled([twins?.sharded.end(), twins?.plain.end()]);
  await vitess?.remove();
});

test("during a resharding the Job runs, but refuses an edit", async () => {
  const reshard = ["Reshard", "--target-keyspace=shop", "--workflow=merge"];
  const flags = ["--source-shards=-80,80-", "--target-shards=-", "--skip-schema-copy", "--auto-start=false"];
  await vitess.setShards("shop", ["-80", "80-", "-"]);
  try {
    // A new primary opens its replication engine a moment later.
    const listWorkflows = () => vitess.vtctld("GetWorkflows", "--show-all", "shop");
    await waitFor("the new shard", () => listWorkflows().then(Boolean, () => false), 120);
    await vitess.vtctld(...reshard, "create", ...flags);
    expect(await edit({}, "migration-during-resharding")).toBe("shop: the tables are as declared\n");
    await expect(edit({ indexes: unique("email") }, "migration-refused")).rejects.toThrow("during a resharding: users");
    await vitess.vtctld(...reshard, "cancel");
  } finally {
    await vitess.setShards("shop", ["-80", "80-"]);
  }
});

test("new unique indexes find every row, and refuse duplicates", async () => {
  await twins.writeDuring(edit({ indexes: unique("email", "badge") }));
  await twins.expectSame(["id", "email", "badge"]);
  expect(await liveVSchema()).not.toContain("write_only");
  expect(await vitess.vtctld("GetWorkflows", "--show-all", "shop")).not.toContain("CreateLookupIndex");
});

test("Vitess loses a unique value that changes only in its capitals: the check finds that, and two steps avoid it", async () => {
  const setEmail = (email: string) => twins.run("UPDATE users SET email = ? WHERE id = 'ann'", email);
  await twins.insert(twins.newRow({ id: "ann", email: "Ann@example.com" }));
  await setEmail("ann@example.com");
  await expect(check()).rejects.toThrow("the lookup of users.email misses 1 of its values");
  await setEmail("changing-ann");
  await setEmail("ann@example.com");
  await twins.expectSame(["email"]);
});

test("duplicates within a shard stop the update", async () => {
  const editing = edit({ indexes: unique("email", "badge", "team") });
  await expect(twins.writeDuring(editing)).rejects.toThrow("because a new key has duplicates");
  await twins.expectSame(["email", "badge"]);
});

test("duplicates in different shards stop the update", async () => {
  for (const row of doubles) await twins.insert(twins.newRow(row));
  const editing = edit({ indexes: unique("email", "badge", "phone") }, "migration-with-duplicates");
  const message = await editing.catch(String);
  expect(message).toContain("users.phone has duplicates: several rows share 1 of its values");
  const [, advised = ""] = /List them with (.+?)\. /.exec(message) ?? [];
  expect(await twins.run(advised)).toEqual(['{"phone":"double"}']);
  await twins.expectSame(["email", "badge"]);
  await twins.run("DELETE FROM users WHERE id = 'abcd'");
});

test("a duplicate from a transaction that began before the fill stops the update", async () => {
  const late = await vitess.connect("shop", "shop");
  const row = twins.newRow(doubles[1]);
  await late.beginTransaction();
  await twins.insert(row, late);
  const editing = edit({ indexes: unique("email", "badge", "phone") }).catch(String);
  await awaitFill();
  await sleep(5000);
  await late.commit();
  await late.end();
  await twins.insert(row, twins.plain);
  expect(await editing).toContain("users.phone has duplicates");
  await twins.expectSame(["email", "badge"]);
});

test("without the duplicate, the next update replaces the unfinished fill", async () => {
  await twins.run("DELETE FROM users WHERE id = 'a'");
  await twins.writeDuring(edit({ indexes: unique("email", "badge", "phone") }, "migration-with-fill"));
  await twins.expectSame(["email", "badge", "phone"]);
});

test("types widen, the primary key grows, and a column and a unique index go", async () => {
  const widened = columnsWith({
    id: { type: ColumnType.Text },
    email: { length: 200 },
    badge: { type: ColumnType.Identifier },
  });
  const columns = widened.filter(({ name }) => name !== "note");
  const indexes = [...unique("email", "badge"), { columns: ["team"] }];
  await twins.writeDuring(edit({ columns, indexes, primaryKey: ["id", "team"] }));
  await twins.plain.query(
    "ALTER TABLE users MODIFY id VARCHAR(255), MODIFY email VARCHAR(200), MODIFY badge VARCHAR(64) NOT NULL, " +
      "DROP note, DROP KEY users_phone_unique, DROP PRIMARY KEY, ADD PRIMARY KEY (id, team)",
  );
  await twins.expectSame(["email", "badge"]);
});

test("another sharding column, or another type of it, is refused before anything changes", async () => {
  const state = async () => [
    await liveVSchema(),
    await vitess.servers.get("shop/-80")?.query("SELECT id FROM _vt.schema_migrations"),
  ];
  const before = await state();
  const columns = columnsWith({ id: { type: ColumnType.Integer } });
  for (const change of [{ shardingColumn: "team" }, { primaryKey: ["team", "id"] }, { columns }]) {
    await expect(edit(change)).rejects.toThrow("the sharding column of users or its type can't change");
  }
  expect(await state()).toEqual(before);
});

test("a value that doesn't fit a shorter column stops the update", async () => {
  await expect(edit({ columns: columnsWith({ email: { length: 40 } }) })).rejects.toThrow("users failed on shard");
  await twins.expectSame(["email", "badge"]);
});

describe("after an edit with 0.5.0", () => {
  test("the check finds an unfilled lookup, and removing and adding its index repairs it", async () => {
    await routeAsReleased({ indexes: unique("email", "badge", "phone") });
    await expect(check()).rejects.toThrow(/Error: shop: the lookup of users.phone misses \d+ of its values\nSee/);
    await twins.writeDuring(edit({ indexes: unique("email", "badge") }));
    await twins.writeDuring(edit({ indexes: unique("email", "badge", "phone") }));
    await twins.expectSame(["email", "badge", "phone"]);
    expect(await twins.writeDuring(check({ PAGE_ROWS: "30" }))).toBe("shop: every row is found by its keys\n");
  });

  test("the check finds rows in the wrong shard, and a copy to a new table repairs them", async () => {
    await routeAsReleased({ shardingColumn: "team", indexes: [] });
    await expect(check()).rejects.toThrow("users has rows in the wrong shard");

    // The new table's access rules arrive only after the Job has begun.
    const database = await databaseWith({ ...users, name: "members" }, users);
    const rules = awaitDenial().then(() => vitess.remount(database.keyspaces[0]!));
    const [output] = await Promise.all([vitess.migrate(database.migration), rules]);
    expect(output).toContain("access rules don't have a new table yet: members");

    await twins.plain.query("CREATE TABLE members LIKE users");
    await twins.run("INSERT INTO members SELECT * FROM users");
    for (const team of [0, 1, 2, 3, 4]) await twins.run("SELECT * FROM members WHERE team = ?", `team-${team}`);
    await twins.expectSame([]);
  });
});
