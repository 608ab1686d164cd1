import { setTimeout as sleep } from "node:timers/promises";
import { createConnection, type RowDataPacket } from "mysql2/promise";
import { ColumnType, type Keyspace, ReshardStep, TenantIsolation } from "../../../components";
import { shardRanges } from "../../../components/database/shards";
import { refusalCode } from "../../../components/database/programs/errors";
import { get } from "../../../examples/shop/run/http";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import type { MySqlServer } from "../../harness/mysql";
import { releasedScript } from "./resharding/released-script";
import { keyspace, printed, type RunningJob, type RunOptions, Updates } from "./resharding/updates";
import { Writers } from "./resharding/writers";

// Two shards become four on real Vitess and MySQL, by the command of the stack's Job. Shards have only their primary,
// until they need a replica for a backup.

jest.setTimeout(1_800_000);

const { Copy, Switch, Complete, Cancel } = ReshardStep;
const [oldShards, newShards] = [shardRanges(2), shardRanges(4)];

let updates: Updates;
let writers: Writers;

function underWrites(settings: Partial<Keyspace>, tenants?: string[]): void {
  beforeAll(async () => {
    updates = await Updates.start(settings);
    writers = new Writers(updates.vitess, tenants);
    await writers.start();
    await report("before");
  });
  afterAll(async () => {
    await writers?.end();
    await updates?.remove();
  });
}

const report = async (period: string) => void process.stderr.write(`=== ${period}: ${await writers.report()}\n`);

function serverOf(shard: string): MySqlServer {
  const server = updates.vitess.servers.get(`${keyspace}/${shard}`);
  if (server === undefined) throw new Error(`there is no shard ${shard}`);
  return server;
}

/** From MySQL itself, so that a row on two shards counts twice. */
async function values(shards: string[], column: string, table: string): Promise<string[]> {
  const query = `SELECT ${column} AS value FROM ${keyspace}.${table}`;
  const found = await Promise.all(shards.map((shard) => serverOf(shard).query(query)));
  return found.flat().map(({ value }) => String(value));
}

/** The first few that are lost, doubled or unknown. */
function differences(found: string[], confirmed: string[]) {
  const counts = new Map<string, number>();
  for (const id of found) counts.set(id, (counts.get(id) ?? 0) + 1);
  const known = new Set(confirmed);
  return {
    lost: confirmed.filter((id) => !counts.has(id)).slice(0, 5),
    doubled: found.filter((id) => counts.get(id) !== 1).slice(0, 5),
    unknown: found.filter((id) => !known.has(id)).slice(0, 5),
  };
}
const none = { lost: [], doubled: [], unknown: [] };

/** The gateway routes to these shards, and they have each order that was confirmed so far. */
async function expectServing(shards: string[]): Promise<void> {
  const connection = await updates.vitess.connect(keyspace, keyspace);
  const [routes] = await connection.query<RowDataPacket[]>("SHOW vitess_shards").finally(() => connection.end());
  expect(routes.map((row) => row.Shards as string)).toEqual(shards.map((shard) => `${keyspace}/${shard}`));
  const confirmed = [...writers.orders];
  expect(differences(await values(shards, "id", "orders"), confirmed)).toMatchObject({ lost: [], doubled: [] });
}

async function succeeds(step: ReshardStep, period: string, options?: RunOptions): Promise<string> {
  const { code, output } = await updates.take(step, options);
  expect({ code, output }).toMatchObject({ code: 0 });
  await report(period);
  return output;
}

async function isRefused(step: ReshardStep, reason: RegExp, recordAs?: string): Promise<void> {
  expect(await updates.take(step, { recordAs })).toEqual({ code: refusalCode, output: expect.stringMatching(reason) });
}

/** Runs the command with which `complete` refuses, as kubectl would in vtctld's pod. */
async function backUpAsAdvised(shards: string[], recordAs?: string): Promise<void> {
  const { code, output } = await updates.take(Complete, { recordAs });
  const [, command = ""] = /^kubectl -n database exec service\/database-control -- (.+)$/m.exec(output) ?? [];
  expect({ code, command }).toEqual({
    code: refusalCode,
    command: expect.stringContaining(` in ${shards.map((shard) => `${keyspace}/${shard}`).join(" ")};`),
  });
  expect(updates.vitess.servers.size).toBe(6);
  const script = command.replace("localhost:15999", updates.control.CONTROL);
  expect(await updates.run([{ command: ["/bin/sh", "-c", script], env: [] }])).toMatchObject({ code: 0 });
}

const addReplicas = () => Promise.all(newShards.map((shard) => updates.vitess.addReplica(`${keyspace}/${shard}`)));

async function expectEverythingOnce(): Promise<void> {
  expect([...updates.vitess.servers.keys()].sort()).toEqual(newShards.map((shard) => `${keyspace}/${shard}`));
  await writers.stopWriting();
  await waitFor("an empty outbox", async () => (await values(newShards, "id", "omega_outbox")).length === 0, 120);
  const { orders, handled, published } = writers;
  expect(differences(await values(newShards, "id", "orders"), orders)).toEqual(none);
  expect(differences(await values(newShards, "event_id", "omega_inbox"), handled)).toEqual(none);
  for (const shard of newShards) expect((await values([shard], "id", "orders")).length).toBeGreaterThan(0);

  // Each event changed its aggregate once, and its answer was first published in the order of the changes.
  const counted = await values(newShards, "CONCAT(id, ' ', changes)", "aggregates");
  const changes = counted.map((row) => row.split(" ")).map(([id, count]) => ({ id, count: Number(count) }));
  expect(changes.reduce((sum, { count }) => sum + count, 0)).toBe(handled.length);
  for (const { id, count } of changes) {
    const firsts = new Set(published.filter(({ aggregateId }) => aggregateId === id).map(({ change }) => change));
    expect([...firsts]).toEqual(Array.from({ length: count }, (_, index) => index + 1));
  }

  // The gateway finds a row only if it is on the right shard, by its code only if the lookup table is right too.
  const connection = await updates.vitess.connect(keyspace, keyspace);
  for (const id of orders.filter((_, index) => index % 100 === 0)) {
    const tenant = writers.tenantOf(id);
    const where = tenant === undefined ? `code = 'code-${id}'` : `tenant_id = '${tenant}' AND id = '${id}'`;
    expect((await connection.query(`SELECT id FROM orders WHERE ${where}`))[0]).toEqual([{ id }]);
  }
  await connection.end();
  const repeated = published.length - handled.length;
  process.stderr.write(`=== ${orders.length} orders, ${handled.length} events, ${repeated} published twice\n`);
}

describe("with an update from 0.3.0", () => {
  const migrated = { code: 0, output: "shop: the tables are as declared\n" };
  underWrites({});

  test("0.3.0 copies the rows", async () => {
    await succeeds(Copy, "copy by 0.3.0", { script: releasedScript() });
  });

  test("after an update from 0.3.0 the copy goes on, is compared, and the old shards still serve", async () => {
    expect(await updates.migrate({})).toEqual(migrated);
    const output = await succeeds(Copy, "copy", { recordAs: "resharding-copy-again" });
    expect(output).toMatch(/continuing the copy[^]*old and new shards are equal in \d{5}/);
    await expectServing(oldShards);
  });

  test("a table can't change meanwhile", async () => {
    const tables = [{ name: "orders", columns: [{ name: "id", type: ColumnType.Identifier }], primaryKey: ["id"] }];
    const outcome = await updates.migrate({ tables });
    expect(outcome).toEqual({ code: refusalCode, output: expect.stringContaining("during a resharding: orders.") });
  });

  test("the old shards can't be removed before the switch", () =>
    isRefused(Complete, /the old shards stay/, "resharding-complete-too-early"));

  test("the new shards keep the traffic that 0.3.0 has switched", async () => {
    await succeeds(Switch, "switch by 0.3.0", { script: releasedScript() });
    expect(await updates.migrate({})).toEqual(migrated);
    await succeeds(Switch, "switch", { recordAs: "resharding-switch-again" });
    await expectServing(newShards);
  });

  test("the new shards can't be removed after it", () =>
    isRefused(Cancel, /the new shards stay/, "resharding-cancel-too-late"));

  test("the switch is reversed, with the rows that were written since", async () => {
    expect(await succeeds(Copy, "reversal", { recordAs: "resharding-reversal" })).toContain(
      "the old shards serve again",
    );
    await expectServing(oldShards);
  });

  test("a new shard's replica that lags doesn't stop another switch", async () => {
    const replica = (await addReplicas()).at(-1)?.server;
    const lagBy = async (seconds: number) => {
      await replica?.query("STOP REPLICA SQL_THREAD");
      await replica?.query(`CHANGE REPLICATION SOURCE TO SOURCE_DELAY = ${seconds}`);
      await replica?.query("START REPLICA SQL_THREAD");
    };
    // Too early for `complete`.
    await updates.vitess.vtctld("BackupShard", `${keyspace}/-40`);
    await lagBy(10);
    const output = await succeeds(Switch, "second switch", { recordAs: "resharding-switch" }).finally(() => lagBy(0));
    expect(output).toMatch(/comparing again on the primaries.*orders/);
    await expectServing(newShards);
  });

  test("the old shards stay, until each new one has a complete backup from after the switch", async () => {
    const { vitess, bucket } = updates;
    await succeeds(Switch, "repeated switch");
    for (const shard of ["40-80", "80-c0"]) await vitess.vtctld("BackupShard", `${keyspace}/${shard}`);
    const unfinished = (await vitess.vtctld("GetBackups", `${keyspace}/80-c0`)).trim();
    await bucket.s3("rm", bucket.url(`${keyspace}/80-c0/${unfinished}/MANIFEST`));
    await backUpAsAdvised(["-40", "80-c0", "c0-"], "resharding-complete-without-backups");
  });

  test("then the old shards are removed", async () => {
    await succeeds(Complete, "complete", { recordAs: "resharding-complete" });
    await succeeds(Complete, "repeated complete", { recordAs: "resharding-complete-again" });
    await expectServing(newShards);
  });

  test("no row is lost or doubled", expectEverythingOnce);
});

async function isKilled(step: ReshardStep, moment: (job: RunningJob) => Promise<void>): Promise<void> {
  async function meanwhile(job: RunningJob): Promise<void> {
    await moment(job);
    job.kill();
  }
  const outcome = await updates.take(step, { meanwhile });
  expect(outcome).toMatchObject({ code: 137 });
}

/** Interrupts a switch at the point where writes are stopped: a lock keeps one of the receiving shards from catching up. */
async function whileWritesAreStopped(from: string, to: string, job: RunningJob, interrupt: () => unknown) {
  const connection = await createConnection({ socketPath: serverOf(to).socket, user: "vt_dba" });
  try {
    await printed(job, ": running ");
    await connection.query("BEGIN");
    await connection.query(`SELECT COUNT(*) FROM ${keyspace}.orders FOR UPDATE`);
    const port = updates.vitess.metricsPorts.get(`${keyspace}/${from}`) ?? 0;
    const isStopped = async () =>
      /^vttablet_tablet_server_state.*NOT_SERVING/m.test((await get(port, "/metrics")).body);
    await waitFor("writes to stop", isStopped, 60);
    await interrupt();
  } finally {
    await connection.end();
  }
}

describe("with interruptions, where tenants share the tables", () => {
  underWrites(
    { tenantIsolation: TenantIsolation.SharedDatabase },
    Array.from({ length: 16 }, (_, index) => `tenant-${index}`),
  );

  test("traffic isn't switched without a copy", () => isRefused(Switch, /Set reshardStep: copy first/));

  test("a new shard's table isn't dropped while it has a row", async () => {
    const server = serverOf("-40");
    await server.query(`CREATE TABLE ${keyspace}.leftover (id INT PRIMARY KEY)`);
    await server.query(`INSERT INTO ${keyspace}.leftover VALUES (1)`);
    await isRefused(Copy, /already has rows in leftover/, "resharding-copy-onto-rows");
    await server.query(`DELETE FROM ${keyspace}.leftover`);
  });

  test("a comparison that differs stops the switch with the reason, and the resharding can be cancelled", async () => {
    await succeeds(Copy, "first copy", { recordAs: "resharding-copy" });
    await serverOf("-40").query(`UPDATE ${keyspace}.orders SET code = 'wrong' WHERE id LIKE 'seeded-%' LIMIT 1`);
    await serverOf("c0-").query(`DELETE FROM ${keyspace}.orders WHERE id LIKE 'seeded-%' LIMIT 2`);
    await isRefused(
      Switch,
      /may lag: orders\n[^]*shards differ.*Rows of orders: 1 different, 2 missing, 0 extra/,
      "resharding-switch-with-differences",
    );
    await expectServing(oldShards);
    await succeeds(Cancel, "cancel", { recordAs: "resharding-cancel" });
    expect(updates.vitess.servers.size).toBe(2);
  });

  test("the copy continues after its job was killed: at the start, among the rows, and in the comparison", async () => {
    const tables = async () => (await serverOf("-40").query(`SHOW TABLES FROM ${keyspace}`)).length;
    await isKilled(Copy, () => waitFor("a table", async () => (await tables()) > 0, 200));
    const hasRows = async () => (await values(newShards, "COUNT(*)", "orders").catch(() => [])).some(Number);
    await isKilled(Copy, () => waitFor("rows", hasRows, 200));
    await isKilled(Copy, (job) => printed(job, "comparing").then(() => sleep(1000)));
    expect(await succeeds(Copy, "killed copies")).toContain("continuing the copy");
    await expectServing(oldShards);
  });

  test("the switch continues after its job was killed while writes were stopped", async () => {
    await isKilled(Switch, (job) => whileWritesAreStopped("-80", "-40", job, job.kill));
    await succeeds(Switch, "killed switch");
    await expectServing(newShards);
  });

  test("writes come back on their own after vtctld was killed while they were stopped", async () => {
    await succeeds(Copy, "reversal");
    const lose = () => updates.vitess.loseControl();
    const { code, output } = await updates.take(Switch, {
      meanwhile: (job) => whileWritesAreStopped("-80", "-40", job, lose),
      recordAs: "resharding-switch-without-vtctld",
    });
    expect(code).toBe(0);
    await report("lost vtctld");
    expect(output).toMatch(/removed the lock of a switch whose vtctld was lost[^]*the old shards take writes again/);
    await expectServing(newShards);
  });

  test("in the end no row is lost or doubled", async () => {
    await addReplicas();
    await backUpAsAdvised(newShards);
    await succeeds(Complete, "complete");
    await expectEverythingOnce();
  });
});
