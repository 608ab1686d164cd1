import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { type Keyspace, ReshardStep, type ShardedTable } from "../../../components";
import { shardRanges } from "../../../components/database/shards";
import type { MySqlServer } from "../../harness/mysql";
import { Django, flyway, gitea, knex, serveGitea } from "./own-migrations/applications";
import { Deployment } from "./own-migrations/deployment";
import { DrillPod } from "./resharding/drill-pod";
import { printed, type RunningJob, type RunOptions } from "./resharding/updates";

// Applications migrate their own keyspaces on real Vitess, and one of Django's tables is sharded under its writes. Each test goes on
// from the one before it.

jest.setTimeout(1_800_000);

const { Copy, Switch, Complete, Cancel } = ReshardStep;
const seededRows = 100_000;
const pageRows = 5000;
const users = 10;

let deployment: Deployment;
let django: Django;
/** One MySQL without Vitess, with the same rows. */
let plain: MySqlServer;
let stopWriting: (() => Promise<void>) | undefined;

beforeAll(async () => {
  deployment = await Deployment.start();
  const port = await freePort();
  plain = await deployment.vitess.stores.start("plain", port);
  for (const sql of ["CREATE DATABASE app", "CREATE USER app", "GRANT ALL ON app.* TO app"]) await plain.query(sql);
  django = await Django.create(deployment, `mysql://app@127.0.0.1:${port}/app`);
});

afterAll(async () => {
  try {
    await stopWriting?.();
  } finally {
    await deployment.remove();
  }
});

const inApp = (...statements: string[]) => deployment.query("app", ...statements);
const onShard = (path: string, sql: string) => deployment.vitess.servers.get(path)!.query(sql);

const notes = { name: "notes_note", shardingColumn: "id" };
const withTables = (...shardedTables: ShardedTable[]): Partial<Keyspace> => ({ shards: 2, shardedTables });
const moving = (moveStep: ReshardStep): Partial<Keyspace> => withTables({ ...notes, moveStep });
const resharding = (reshardStep: ReshardStep): Partial<Keyspace> => ({
  ...withTables(notes),
  reshardTo: 4,
  reshardStep,
});
const onFour = (...shardedTables: ShardedTable[]): Partial<Keyspace> => ({ shards: 4, shardedTables });

async function passes(app: Partial<Keyspace>, options?: RunOptions): Promise<string> {
  const outcome = await deployment.update(app, options);
  expect(outcome).toMatchObject({ code: 0 });
  return outcome.output;
}

async function refusal(app: Partial<Keyspace>, options?: RunOptions): Promise<string> {
  const outcome = await deployment.update(app, options);
  expect(outcome.code).not.toBe(0);
  return outcome.output;
}

/** Waits until a switch has denied the unsharded table. */
async function writesStopped(job: RunningJob, table: string): Promise<void> {
  await printed(job, "running switchtraffic");
  let shard = "";
  while (!job.hasEnded && !shard.includes(table)) shard = await deployment.vitess.vtctld("GetShard", "app/-");
}

async function expectWorkingAdmin(): Promise<void> {
  expect(JSON.parse(await django.manage("use_admin"))).toEqual({
    login: 302,
    add: 302,
    change: 302,
    list: true,
    search: true,
    filter: true,
    history: 200,
    delete: 302,
    savepoint: 20,
    cascade: 0,
    introspection: true,
  });
}

async function expectRowsOnEachShard(shards: number): Promise<void> {
  for (const shard of shardRanges(shards)) {
    const [row] = await onShard(`app_sharded/${shard}`, "SELECT COUNT(*) AS count FROM app_sharded.notes_note");
    expect(row?.count).toBeGreaterThan((0.9 * seededRows) / shards);
  }
}

describe("an application's own migrations", () => {
  test("Django migrates, and keeps its foreign keys", async () => {
    for (const target of [["admin"], ["sessions"], ["notes", "0001"]]) await django.manage("migrate", ...target);
    await django.manage("migrate", "--database=plain", "notes", "0002");
    const orphan = "INSERT INTO notes_note (owner_id, slug, text, stars) VALUES (99, 'a', 'a', 0)";
    await expect(inApp(orphan)).rejects.toThrow("foreign key constraint fails");
  });

  test("its admin works on 100,000 rows", async () => {
    async function inBoth(table: string, values: string[]): Promise<void> {
      await inApp(`INSERT INTO ${table} VALUES ${values.join()}`);
      await plain.query(`INSERT INTO app.${table} VALUES ${values.join()}`);
    }
    const userColumns =
      "username, password, is_superuser, first_name, last_name, email, is_staff, is_active, date_joined";
    const accounts = Array.from({ length: users }, (_, index) => `('user-${index}', '', 0, '', '', '', 0, 1, NOW())`);
    await inBoth(`auth_user (${userColumns})`, accounts);
    for (let first = 1; first <= seededRows; first += pageRows) {
      const ids = Array.from({ length: pageRows }, (_, index) => first + index);
      const rows = ids.map((id) => `(${id}, ${1 + (id % users)}, 'seeded-${id}', 'text ${id}', ${id % 7})`);
      await inBoth("notes_note (id, owner_id, slug, text, stars)", rows);
    }
    await expectWorkingAdmin();
  });

  test("Gitea migrates, and makes an account", async () => {
    await gitea(deployment, "migrate");
    await gitea(
      deployment,
      "admin",
      "user",
      "create",
      "--username=ada",
      "--email=ada@example.com",
      "--random-password",
    );
    expect(await gitea(deployment, "admin", "user", "list")).toContain("ada@example.com");
  });

  test("Gitea serves a repository with issues, and deletes it", async () => {
    const { call, stop } = await serveGitea(deployment, "ada");
    const repository = "/repos/ada/engine";
    await call("POST", "/user/repos", { name: "engine", auto_init: true });
    for (const title of ["first", "second"]) await call("POST", `${repository}/issues`, { title });
    await call("POST", `${repository}/issues/2/comments`, { body: "Seen 🙂" });
    await call("PATCH", `${repository}/issues/1`, { state: "closed" });
    expect(await call("GET", `${repository}/issues`)).toMatchObject([{ number: 2, title: "second", comments: 1 }]);
    expect(await call("GET", `${repository}/branches`)).toMatchObject([{ name: "main" }]);
    expect(await call("GET", "/repos/search?q=eng")).toMatchObject({ data: [{ open_issues_count: 1 }] });
    await call("DELETE", repository);
    expect(await deployment.query("forge", "SELECT id FROM issue")).toEqual([]);
    await stop();
  });

  test("Flyway migrates, with the JDBC form of the URL", async () => {
    expect(await flyway(deployment)).toContain("applied 2");
    expect(await deployment.query("tools", "SELECT * FROM customers")).toEqual([{ id: 1, name: "Ada", email: null }]);
  });

  test("Knex migrates, and rolls back", async () => {
    expect(await knex(deployment, "migrate:latest")).toContain("run: 2 migrations");
    const books = "SELECT full_name FROM books JOIN authors ON authors.id = author_id";
    expect(await deployment.query("tools", books)).toEqual([{ full_name: "Ada" }]);
    expect(await knex(deployment, "migrate:rollback")).toContain("rolled back: 2 migrations");
  });

  test("a declared table is made beside the application's", async () => {
    expect(await inApp("INSERT INTO ledger VALUES (1)", "SELECT * FROM ledger")).toEqual([{ id: 1 }]);
  });

  test.each([
    ["app", "SELECT * FROM tools.customers"],
    ["app", "DELETE FROM tools.customers"],
    ["app", "DROP TABLE tools.customers"],
    ["app", "CREATE TABLE tools.other (id INT)"],
    ["app", "SELECT * FROM accounts.ledger"],
    ["app", "SELECT * FROM mysql.user"],
    ["app", "USE `app:-`;SELECT * FROM _vt.vreplication"],
    ["accounts", "SELECT * FROM app.auth_user"],
    ["accounts", "ALTER TABLE ledger ADD COLUMN other INT"],
    ["accounts", "CREATE TABLE other (id INT)"],
  ])("%s is refused: %s", async (service, sql) => {
    await expect(deployment.query(service, ...sql.split(";"))).rejects.toThrow(/command denied|belong to the server/);
  });

  // If a release of Vitess closes these, take them out of the manual.
  test("the stated limits of the access rules: VSTREAM and SHOW reach other keyspaces", async () => {
    expect(await inApp("SET workload = olap", "VSTREAM * FROM tools.customers LIMIT 1")).toMatchObject([
      { name: "Ada" },
    ]);
    expect(await inApp("SHOW TABLES FROM accounts")).toHaveLength(1);
  });
});

describe("a table is sharded", () => {
  test("not with a foreign key or a unique index, and not without a step", async () => {
    const output = await refusal(moving(Copy), { recordAs: "moves-hindrances" });
    expect(output).toContain("the unique index slug would hold only within each shard");
    expect(output).toMatch(/the foreign key \w+ of notes_note/);
    expect(await refusal(withTables(notes))).toContain("isn't sharded. Set moveStep: copy");
    expect(await refusal(moving(Switch))).toContain("Set moveStep: copy first");
    await django.manage("migrate", "notes", "0002");
  });

  test("the copy goes on after its Job is killed", async () => {
    stopWriting = django.keepWriting();
    await django.report("unsharded");
    const hasRows = async () =>
      (await onShard("app_sharded/-80", "SELECT 1 FROM app_sharded.notes_note LIMIT 1")).length > 0;
    await refusal(moving(Copy), {
      async meanwhile(job) {
        await waitFor("copied rows", () => hasRows().catch(() => false), 300);
        job.kill();
      },
    });
    expect(await passes(moving(Copy))).toMatch(/equal in 10\d{4} rows/);
    await expectRowsOnEachShard(2);
    await django.report("copy");
  });

  test("the shards take the traffic", async () => {
    await passes(moving(Switch), { recordAs: "moves-switch" });
    await django.report("switch");
    expect(await refusal(moving(Cancel))).toContain("the sharded rows stay");
  });

  test("the move is taken back", async () => {
    const output = await passes(moving(Copy), { recordAs: "moves-reversal" });
    expect(output).toContain("the unsharded table serves again");
    await django.report("way back");
    expect(await refusal(moving(Complete))).toContain("the unsharded rows stay");
  });

  test("a switch goes on after its Job is killed", async () => {
    await refusal(moving(Switch), {
      async meanwhile(job) {
        await writesStopped(job, "notes_note");
        job.kill();
      },
    });
    await passes(moving(Switch));
    await django.report("killed switch");
  });

  test("the unsharded rows go only when the shards have backups", async () => {
    expect(await refusal(moving(Complete))).toContain("no complete backup");
    await deployment.backUp("app_sharded", 2);
    await passes(moving(Complete), { recordAs: "moves-complete" });
    expect(await onShard("app/-", "SELECT 1 FROM app.notes_note")).toEqual([]);
    await django.report("complete");
  });

  test("a later migration and the admin work", async () => {
    await django.manage("migrate", "notes", "0003");
    await expectWorkingAdmin();
    await django.report("migration");
  });

  test("it can't lose its entry or change its column", async () => {
    expect(await refusal(withTables())).toContain("shardedTables lacks tables that are on the shards: notes_note");
    expect(await refusal(withTables({ ...notes, shardingColumn: "owner_id" }))).toContain("is sharded by id");
  });

  test("two shards become four", async () => {
    await passes(resharding(Copy));
    await django.report("copy to four shards, with a restart of the only gateway");
    await inApp("ALTER TABLE notes_note ADD INDEX meanwhile (text)");
    expect(await refusal(resharding(Switch))).toContain("a migration has changed notes_note during the move");
    await inApp("ALTER TABLE notes_note DROP INDEX meanwhile");
    await passes(resharding(Switch));
    await django.report("switch to four shards");
    await stopWriting?.();
    await deployment.backUp("app_sharded", 4);
    await passes(resharding(Complete));
    await expectRowsOnEachShard(4);
  });

  test("no acknowledged row is lost, and no id repeats", async () => {
    const ids = django.writes.filter(({ write }) => write === "create").map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
    const [highest] = await plain.query("SELECT MAX(id) AS id FROM app.notes_note");
    expect(highest?.id).toBeGreaterThan(seededRows);
    let rows = 0;
    for (let after = 0; ;) {
      const page = `SELECT id, owner_id, slug, text, stars FROM app.notes_note WHERE id > ${after} ORDER BY id LIMIT ${pageRows}`;
      const expected = await plain.query(page);
      expect(JSON.stringify(await inApp(page))).toBe(JSON.stringify(expected));
      if (expected.length === 0) break;
      rows += expected.length;
      after = expected.at(-1)?.id;
    }
    process.stderr.write(`=== ${django.writes.length} acknowledged writes, ${rows} equal rows\n`);
  });

  test("Django's queries give what one MySQL gives", async () => {
    const expected = JSON.parse(await django.manage("answer", "plain"));
    expect(JSON.parse(await django.manage("answer", "default"))).toEqual(expected);
  });

  test("another migration and the admin work on four shards", async () => {
    await django.manage("migrate");
    for (const shard of shardRanges(4)) {
      const [table] = await onShard(`app_sharded/${shard}`, "SHOW CREATE TABLE app_sharded.notes_note");
      expect(table?.["Create Table"]).toContain("`comment` varchar(20)");
      expect(table?.["Create Table"]).not.toContain("(`stars`)");
    }
    await expectWorkingAdmin();
  });

  test.each([
    "UPDATE notes_note SET id = 1 WHERE id = 1",
    "REPLACE INTO notes_note (id, owner_id, slug, text, stars) VALUES (1, 1, '', '', 0)",
    "SELECT ROW_NUMBER() OVER (ORDER BY id) FROM notes_note",
    "SELECT (SELECT COUNT(*) FROM notes_note WHERE owner_id = auth_user.id) FROM auth_user",
    "SELECT id FROM auth_user WHERE NOT EXISTS (SELECT 1 FROM notes_note WHERE owner_id = auth_user.id)",
    "SELECT stars FROM notes_note GROUP BY stars WITH ROLLUP",
    "SELECT COUNT(DISTINCT stars), COUNT(DISTINCT slug) FROM notes_note",
    "SELECT STDDEV(stars) FROM notes_note",
    "SELECT JSON_ARRAYAGG(id) FROM notes_note",
    "CREATE VIEW all_notes AS SELECT * FROM notes_note",
    "RENAME TABLE notes_note TO other",
    "ALTER TABLE notes_note RENAME TO other",
    "CREATE TABLE other (note BIGINT, FOREIGN KEY (note) REFERENCES notes_note (id))",
    "ALTER TABLE notes_note ADD FOREIGN KEY (owner_id) REFERENCES auth_user (id)",
  ])("as the manual says, this fails: %s", async (sql) => {
    await expect(inApp(sql)).rejects.toThrow(/VT12001|can't be renamed|referenced table/);
  });

  test("as the manual says, a join with an unsharded table reads all rows before its LIMIT", async () => {
    const join = "SELECT slug, username FROM notes_note JOIN auth_user ON auth_user.id = owner_id";
    const queries = await inApp(`VEXPLAIN QUERIES ${join} WHERE notes_note.id <= 200 ORDER BY notes_note.id LIMIT 10`);
    const userQueries = queries.filter(({ query }) => String(query).includes("from auth_user"));
    expect(userQueries.length).toBeGreaterThan(100);
  });

  test("as the manual says, these give wrong results", async () => {
    const [joined] = await inApp("SELECT GROUP_CONCAT(id ORDER BY id) AS ids FROM notes_note WHERE id <= 9");
    expect(joined?.ids).not.toBe("1,2,3,4,5,6,7,8,9");
    expect(await inApp("CREATE TABLE copied AS SELECT id FROM notes_note", "SELECT * FROM copied")).toEqual([]);
  });

  const tags = (moveStep: ReshardStep) => onFour({ name: "Tags", shardingColumn: "name", moveStep }, notes);

  test("a second table is sharded by a text, although vtctld is lost during its switch", async () => {
    await inApp("CREATE TABLE Tags (name VARCHAR(20) PRIMARY KEY)", "INSERT INTO Tags VALUES ('a'), ('b')");
    await passes(tags(Copy));
    await passes(tags(Switch), {
      async meanwhile(job) {
        await writesStopped(job, "Tags");
        await deployment.vitess.loseControl();
      },
    });
    const found = await inApp("INSERT INTO Tags VALUES ('c')", "SELECT * FROM Tags WHERE name = 'A'");
    expect(found).toEqual([{ name: "a" }]);
  });

  test("after its way back, a migration stops the next switch, and the move is cancelled", async () => {
    await passes(tags(Copy));
    await inApp("ALTER TABLE Tags ADD COLUMN colour INT");
    expect(await refusal(tags(Switch))).toContain("a migration has changed Tags during the move");
    await passes(tags(Cancel), { recordAs: "moves-cancel" });
    await passes(onFour(notes));
    expect(await inApp("INSERT INTO Tags VALUES ('d', 1)", "SELECT * FROM Tags")).toHaveLength(4);
  });

  test("the Job brings back what a restore lacks: routing rules, VSchema and the newest ids", async () => {
    const { vitess } = deployment;
    await vitess.vtctld("ApplyRoutingRules", "--rules", '{"rules": []}');
    for (const keyspace of ["app", "app_sharded"]) await vitess.vtctld("ApplyVSchema", "--vschema", "{}", keyspace);
    await onShard("app/-", "UPDATE app.notes_note_vt_seq SET next_id = 1");
    const [highest] = await plain.query("SELECT MAX(id) AS id FROM app.notes_note");

    await passes(onFour(notes), { recordAs: "moves-after-restore" });
    const isFound = async () => (await inApp("SELECT 1 FROM notes_note WHERE id = 1")).length > 0;
    await waitFor("the routing rules", () => isFound().catch(() => false), 60);
    expect(await inApp("SELECT id FROM notes_note WHERE id IN (1, 2, 3, 4)")).toHaveLength(4);
    const [sequence] = await onShard("app/-", "SELECT next_id FROM app.notes_note_vt_seq");
    expect(sequence?.next_id).toBeGreaterThan(highest?.id);
  });

  test("the restore drill counts the application's tables", async () => {
    const pod = new DrillPod(deployment.updates, deployment.containersOf("database-restore-drill-app-sharded"));
    try {
      await pod.startSidecars();
      const output = expect.stringMatching(/notes_note: 2\d{4} rows restored/);
      expect(await pod.judge()).toEqual({ code: 0, output });
    } finally {
      await pod.remove();
    }
  });

  test("a dropped table leaves the list", async () => {
    await inApp("DROP TABLE notes_note");
    await passes(onFour());
    expect(await inApp("SHOW TABLES LIKE 'notes_note%'")).toEqual([]);
  });
});
