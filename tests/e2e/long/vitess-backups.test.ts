import { type Container, keyspace, printed, Updates } from "./resharding/updates";

// The stack's Jobs for backups on real Vitess, MySQL and an S3 server. Each test goes on from the one before it.
// No operator runs. Hooks stand in for mysqlctld, and renamed backups for old and scheduled ones. The AWS CLI has version 1.

jest.setTimeout(1_800_000);

const shard = `${keyspace}/-`;
let updates: Updates;

beforeAll(async () => {
  updates = await Updates.start({ shards: 1 });
  await updates.vitess.addReplica(shard);
});
afterAll(() => updates.remove());

const backups = () => updates.bucket.backupsOf(shard);
const daysAgo = (days: number, tablet: string) =>
  `${new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 19).replace("T", ".").replaceAll(":", "")}.${tablet}`;
const rename = (from: string, to: string) =>
  updates.bucket.s3("mv", "--recursive", updates.bucket.url(`${shard}/${from}`), updates.bucket.url(`${shard}/${to}`));

async function order(id: string): Promise<void> {
  const connection = await updates.vitess.connect(keyspace, keyspace);
  await connection.query("INSERT INTO orders (id, code) VALUES (?, ?)", [id, id]).finally(() => connection.end());
}

async function succeeds(containers: Container[], variables = {}, recordAs?: string): Promise<string> {
  const outcome = await updates.run(containers, { variables, recordAs });
  expect(outcome).toMatchObject({ code: 0 });
  return outcome.output;
}

describe("an update", () => {
  test("fails if the operator doesn't restart the tablets with a new image", async () => {
    const job = await updates.containersOf("database-rollout-job", { image: "docker.io/vitess/lite:v24.0.99" });
    const outcome = await updates.run(job, { variables: { RESTART_SECONDS: "5" } });
    expect(outcome).toEqual({
      code: 3,
      output: expect.stringMatching(/hasn't restarted.*: cell-0+100 cell-0+200\. See/),
    });
    expect((await updates.vitess.vtctld("GetBackups", shard)).trim()).toBe("");
  });

  test("waits for the last tablet, and takes a backup if the bucket is empty", async () => {
    await order("first");
    const job = await updates.containersOf("database-rollout-job");
    const revision = job.at(-1)?.env.find(({ name }) => name === "REVISIONS")?.value;
    const tag = (value?: string) => updates.vitess.vtctld("ChangeTabletTags", "cell-200", `omega_revision=${value}`);
    await tag("older");
    const outcome = await updates.run(job, {
      recordAs: "rollout-with-backup",
      meanwhile: (running) => printed(running, "new settings: cell-0000000200\n").then(() => tag(revision)),
    });
    expect(outcome).toEqual({ code: 0, output: expect.stringMatching(/Waiting[^]*taking a backup of shard -/) });
    expect(await backups()).toHaveLength(1);
  });

  test("takes none if the operator's schedule has made one lately", async () => {
    const [first = ""] = await backups();
    await rename(first, daysAgo(0.4, "vtbackup-0000000001"));
    expect(await succeeds(await updates.containersOf("database-rollout-job"), {}, "rollout-again")).not.toContain(
      "taking a backup",
    );
  });
});

describe("pruning", () => {
  const prune = async (variables = {}, recordAs?: string) =>
    succeeds(await updates.containersOf("database-prune-backups"), variables, recordAs);
  const alone = daysAgo(40, "vtbackup-0000000001");

  test("keeps the only backup, however old", async () => {
    await rename((await backups())[0] ?? "", alone);
    await prune();
    expect(await backups()).toEqual([alone]);
  });

  test("deletes what has expired, and nothing of other databases", async () => {
    for (const id of ["second", "third", "fourth", "fifth"]) {
      await order(id);
      await updates.vitess.awaitReplica(shard);
      await updates.vitess.vtctld("BackupShard", shard);
    }
    const [, second = "", ...newer] = await backups();
    const valid = daysAgo(29, "vtbackup-0000000002");
    await rename(second, valid);
    const { bucket } = updates;
    const foreign = [0, 1, 2].map((index) =>
      bucket.url(`${keyspace}_other/-/${daysAgo(50 + index, "cell-1")}/MANIFEST`),
    );
    for (const url of foreign) await bucket.s3("cp", bucket.url(`${shard}/${alone}/MANIFEST`), url);

    expect(await prune()).toContain(`deleted staging/database/${shard}/${alone}/`);
    expect(await backups()).toEqual([valid, ...newer]);
    expect((await bucket.s3("ls", "--recursive", bucket.url(`${keyspace}_other/`))).match(/MANIFEST/g)).toHaveLength(3);
  });

  test("keeps the newest two complete ones if all have expired: an unfinished one doesn't count", async () => {
    const [, third, fourth, unfinished] = await backups();
    await updates.bucket.s3("rm", updates.bucket.url(`${shard}/${unfinished}/MANIFEST`));
    await prune({ OMEGA_BACKUP_RETENTION_DAYS: "0" }, "pruning-all-expired");
    expect(await backups()).toEqual([third, fourth, unfinished]);
  });

  test("leaves a backup from which a new tablet starts", async () => {
    const { server, log } = await updates.vitess.addReplica(shard, ["--restore-from-backup"]);
    expect(/found latest backup \S+ (\S+)/.exec(log())?.[1]).toBe((await backups())[1]);
    expect(await server.query(`SELECT id FROM ${keyspace}.orders`)).toHaveLength(5);
  });

  test("fails, and deletes nothing, if it can't list the bucket", async () => {
    const job = await updates.containersOf("database-prune-backups");
    const outcome = await updates.run(job, { variables: { BUCKET: "missing" } });
    expect(outcome).toEqual({ code: 1, output: expect.not.stringContaining("deleted") });
  });
});
