import type { RowDataPacket } from "mysql2/promise";
import { images } from "../../../components/shared/images";
import { isObject } from "../../../examples/shop/run/objects";
import { databaseIn } from "../../harness/vitess-declared";
import { succeeded } from "../support";
import { SteadyWriter } from "./resharding/steady-writer";
import { containersIn, keyspace, Updates } from "./resharding/updates";

// Two shards with replicas go from the Vitess of the older defaults to today's, under writes. The test restarts vtctld, vttablet and
// vtgate in place of the operator. MySQL and vtctldclient keep one version. The second test goes on from the first.

jest.setTimeout(1_800_000);

const shard = `${keyspace}/-80`;
const seeded = Array.from({ length: 2000 }, (_, index) => `seeded-${index}`);

let updates: Updates;
let writer: SteadyWriter<string> | undefined;
let formerBackup: string;

beforeAll(async () => {
  updates = await Updates.start({}, { image: images.formerVitess }, (vitess) => {
    vitess.isFormerVersion = true;
    return vitess.startReplicated(3);
  });
});

afterAll(async () => {
  await writer?.stop();
  await updates?.remove();
});

async function query(sql: string, values: unknown[] = []): Promise<RowDataPacket[]> {
  const connection = await updates.vitess.connect(keyspace, keyspace);
  const [rows] = await connection.query<RowDataPacket[]>(sql, values).finally(() => connection.destroy());
  return rows;
}

const order = (ids: string[]) => query("INSERT INTO orders (id, code) VALUES ?", [ids.map((id) => [id, id])]);

/** Asks the gateway and each tablet. */
async function expectVersionOf(image: string): Promise<void> {
  const version = image.split(":v")[1];
  const [gateway] = await query("SELECT @@version_comment AS comment");
  expect(gateway?.comment).toContain(`Version: ${version} `);
  const tablets = JSON.parse(await updates.vitess.vtctld("GetTablets", "--format=json"));
  expect(tablets).toHaveLength(6);
  for (const { port_map: ports } of tablets) {
    const response = await fetch(`http://127.0.0.1:${ports.vt}/debug/vars`);
    expect(await response.json()).toHaveProperty("BuildVersion", version);
  }
}

test("the update keeps each acknowledged row and its lookup, and its Jobs succeed", async () => {
  const { vitess } = updates;
  writer = new SteadyWriter((id) => order([id]).then(() => id));
  await writer.recovered();
  await order(seeded);
  await expectVersionOf(images.formerVitess);
  await vitess.awaitReplica(shard);
  await vitess.vtctld("BackupShard", "--upgrade-safe", shard);
  formerBackup = (await vitess.vtctld("GetBackups", shard)).trim();

  const resources = await updates.plan({}, { image: images.vitess });
  vitess.isFormerVersion = false;
  await vitess.rollOut(databaseIn(resources.map(({ props }) => props).filter(isObject)));
  for (const job of ["database-rollout-job", "database-migration-job"]) {
    await succeeded(updates.run(containersIn(resources, job)));
  }
  await writer.recovered();
  await writer.stop();

  await expectVersionOf(images.vitess);
  const codes = [...seeded, ...writer.acknowledged];
  const found = await query("SELECT id FROM orders WHERE code IN (?)", [codes]);
  expect(new Set(found.map(({ id }) => id))).toEqual(new Set(codes));
  await expect(query("INSERT INTO orders (id, code) VALUES ('other', 'seeded-1')")).rejects.toThrow("Duplicate entry");
  process.stderr.write(`=== ${writer.acknowledged.length} acknowledged writes, ${writer.errors.length} failed\n`);
});

test("a new tablet restores the former version's backup, and catches up", async () => {
  const { vitess } = updates;
  const { alias, server } = await vitess.addReplica(shard);
  const timestamp = formerBackup.split(".").slice(0, 2).join(".");
  expect(await vitess.vtctld("RestoreFromBackup", `--backup-timestamp=${timestamp}`, alias)).toContain(formerBackup);
  await vitess.awaitReplica(shard);
  const all = `SELECT * FROM ${keyspace}.orders ORDER BY id`;
  expect(await server.query(all)).toEqual(await vitess.servers.get(shard)!.query(all));
});
