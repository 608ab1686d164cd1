import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { ReshardStep } from "../../../components";
import { Deployment } from "./own-migrations/deployment";
import { SteadyWriter } from "./resharding/steady-writer";
import { succeeded } from "../support";
import { nextSecond, prepareRestores } from "./vitess-restore/manual";

// An application's own tables on real Vitess, with semi-synchronous replicas. The test orders each failover, in place of VTOrc.
// Each test goes on from the one before it.

jest.setTimeout(1_800_000);

const unsharded = "app/-";
const sharded = ["app_sharded/-80", "app_sharded/80-"];

let deployment: Deployment;
let writer: SteadyWriter<Record<string, unknown>>;

const inApp = (...statements: string[]) => deployment.query("app", ...statements);
const rowsOf = (table: string) => inApp(`SELECT id, text FROM ${table} ORDER BY id`);

beforeAll(async () => {
  deployment = await Deployment.startReplicated({ shards: 2 });
  for (const table of ["notes", "tags"]) {
    await inApp(`CREATE TABLE ${table} (id BIGINT AUTO_INCREMENT PRIMARY KEY, text VARCHAR(40) NOT NULL)`);
  }
  writer = new SteadyWriter(async (text) => {
    const [inserted] = await inApp(`INSERT INTO notes (text) VALUES ('${text}')`, "SELECT LAST_INSERT_ID() AS id");
    return { id: inserted?.id, text };
  });
  await writer.recovered();
});

afterAll(async () => {
  await writer?.stop();
  await deployment?.remove();
});

function move(moveStep: ReshardStep): Promise<string> {
  const shardedTables = [{ name: "notes", shardingColumn: "id", moveStep }];
  return succeeded(deployment.update({ shards: 2, shardedTables }));
}

async function losePrimary(shard: string): Promise<void> {
  await deployment.vitess.killPrimary(shard);
  await deployment.vitess.failOver(shard);
}

async function backUp(shards: string[]): Promise<void> {
  for (const shard of shards) {
    await deployment.vitess.awaitReplica(shard);
    await deployment.vitess.vtctld("BackupShard", "--upgrade-safe", shard);
  }
}

async function expectAllWrites(): Promise<void> {
  await writer.recovered();
  const acknowledged = [...writer.acknowledged];
  expect(await rowsOf("notes")).toEqual(expect.arrayContaining(acknowledged));
  // A repeated id would reach the shard that has it.
  expect(writer.errors.filter((error) => error.includes("Duplicate entry"))).toEqual([]);
}

test("a table is sharded, although its primary is lost between the copy and the switch", async () => {
  await move(ReshardStep.Copy);
  await losePrimary(unsharded);
  await expectAllWrites();
  await move(ReshardStep.Switch);
  await backUp(sharded);
  await move(ReshardStep.Complete);
  await expectAllWrites();
});

test.each([
  ["the sequence", unsharded],
  ["a shard", "app_sharded/80-"],
])("no row is lost and no id repeats after the loss of the primary of %s", async (_, shard) => {
  await losePrimary(shard);
  await expectAllWrites();
});

test("a migration reaches the new primaries", async () => {
  await writer.stop();
  for (const table of ["notes", "tags"]) {
    await inApp(`ALTER TABLE ${table} ADD COLUMN stars INT NOT NULL DEFAULT 3`);
    await inApp(`INSERT INTO ${table} (text) VALUES ('migrated')`);
  }
  expect(await inApp("SELECT DISTINCT stars FROM tags")).toEqual([{ stars: 3 }]);
  // As the manual says, vtgate learns of a sharded table's columns late.
  const stars = () => inApp("SELECT DISTINCT stars FROM notes");
  await waitFor("the new column", () => stars().then(Boolean, () => false), 30);
  expect(await stars()).toEqual([{ stars: 3 }]);
});

test("deleted rows of a sharded and an unsharded table come back by the manual's commands", async () => {
  const all = [unsharded, ...sharded];
  const follow = await prepareRestores(deployment.updates, deployment.place, "app", all);
  await backUp(all);
  const values = Array.from({ length: 30 }, () => "('in no backup')");
  for (const table of ["notes", "tags"]) await inApp(`INSERT INTO ${table} (text) VALUES ${values.join()}`);
  const notes = await rowsOf("notes");
  const tags = await rowsOf("tags");
  const before = await nextSecond();
  await inApp("DELETE FROM notes", "DELETE FROM tags");

  for (const path of all) {
    const [keyspace = "", shard = ""] = path.split("/");
    const table = path === unsharded ? "tags" : "notes";
    await deployment.vitess.awaitReplica(path);
    await follow("Get back deleted rows", { keyspace, shard, before, table, where: "true" });
  }

  expect(await rowsOf("notes")).toEqual(notes);
  expect(await rowsOf("tags")).toEqual(tags);
});
