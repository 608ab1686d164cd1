import { setTimeout as sleep } from "node:timers/promises";
import { createConnection, type RowDataPacket } from "mysql2/promise";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { Bulkhead, ColumnType, type VitessClusterArgs } from "../../../components";
import { isObject } from "../../../examples/shop/run/objects";
import { build, vitess } from "../../components/database/fixture";
import { databaseIn } from "../../harness/vitess-declared";
import { EtcdService } from "./vitess-zones/etcd-service";
import { etcdAddress, Zone } from "./vitess-zones/zone";

// One shard in three zones, each with real etcd, MySQL, vttablet, VTOrc and vtgate. The second test goes on from the first.

jest.setTimeout(900_000);

const name = "shop";
const orders = { name: "orders", columns: [{ name: "id", type: ColumnType.Integer }], primaryKey: ["id"] };

let zones: Zone[] = [];
let service: EtcdService;
let password: string;
let lost: Zone;

beforeAll(async () => {
  const { resources } = await build({
    ...vitess,
    tenants: [],
    keyspaces: [{ name, tables: [orders] }],
    clients: [{ service: name, keyspace: name, replicas: 2, bulkhead: Bulkhead.Standard }],
    vitess: { ...vitess.vitess!, etcdAcrossZones: true },
  });
  const objects = resources.map(({ props }) => props).filter(isObject);
  const declared = databaseIn(objects);
  const keyspace = declared.keyspaces[0]!;
  const spec = objects.find(({ kind }) => kind === "VitessCluster")?.spec as VitessClusterArgs["spec"];
  const serviceName = spec.globalLockserver.cellInfoAddress?.split(".")[0];
  const planned = objects.find(({ kind, metadata }) => kind === "Service" && metadata.name === serviceName);
  service = new EtcdService((planned?.spec as { trafficDistribution?: string } | undefined)?.trafficDistribution);
  password = JSON.parse(declared.users)[name][0].Password;

  const cells = spec.cells.map((cell) => cell.name);
  zones = cells.map((cell) => new Zone(cell, declared));
  const first = zones[0]!;
  const peers = new Map<string, string>();
  for (const cell of cells) peers.set(cell, `http://127.0.0.1:${await freePort()}`);
  await Promise.all(zones.map((zone) => zone.startEtcd(peers, service)));
  for (const cell of cells) {
    await first.control(
      "AddCellInfo",
      `--root=/vitess/database/local/${cell}`,
      `--server-address=${etcdAddress}`,
      cell,
    );
  }
  await first.control("AddCellsAlias", `--cells=${cells.join(",")}`, "all");
  await first.control("CreateKeyspace", `--durability-policy=${spec.keyspaces[0]?.durabilityPolicy}`, name);
  await Promise.all(zones.map((zone, index) => zone.startTablet(keyspace, index + 1)));
  await Promise.all(zones.map((zone) => zone.startOrchestrator(keyspace)));
  await waitFor("the first primary", async () => (await primariesSeenFrom(first)).length > 0, 300);
  await Promise.all(zones.map((zone) => zone.startGateway(cells)));
  await first.control("ApplySchema", "--sql=CREATE TABLE orders (id BIGINT PRIMARY KEY)", name);
});

afterAll(async () => {
  await Promise.all(zones.map((zone) => zone.remove()));
  service.close();
});

async function primariesSeenFrom(zone: Zone): Promise<Zone[]> {
  const tablets = await zone.control("GetTablets", `--keyspace=${name}`);
  return zones.filter(({ cell }) => new RegExp(`^${cell}-\\d+ ${name} - primary `, "m").test(tablets));
}

async function query(zone: Zone, sql: string, database = name): Promise<RowDataPacket[]> {
  const connection = await createConnection({
    host: "127.0.0.1",
    port: zone.gatewayPort,
    user: name,
    password,
    database,
  });
  try {
    const [rows] = await connection.query<RowDataPacket[]>({ sql, timeout: 3000 });
    return rows;
  } finally {
    connection.destroy();
  }
}

const acknowledged: { id: number; time: number }[] = [];
let lastId = 0;

async function write(zone: Zone, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    lastId += 1;
    const id = lastId;
    try {
      await query(zone, `INSERT INTO orders (id) VALUES (${id})`);
      acknowledged.push({ id, time: performance.now() });
    } catch {
      // Such a row may be stored or not.
    }
    await sleep(50);
  }
}

async function whileWriting(through: Zone[], work: () => Promise<void>): Promise<void> {
  const end = new AbortController();
  const writers = through.map((zone) => write(zone, end.signal));
  try {
    await work();
  } finally {
    end.abort();
    await Promise.all(writers);
  }
}

async function furtherWrites(): Promise<void> {
  const wanted = acknowledged.length + 500;
  await waitFor("acknowledged writes", async () => acknowledged.length >= wanted, 240);
}

async function missingRows(zone: Zone, database?: string): Promise<number[]> {
  const rows = await query(zone, "SELECT id FROM orders", database);
  const stored = new Set(rows.map(({ id }) => Number(id)));
  return acknowledged.map(({ id }) => id).filter((id) => !stored.has(id));
}

test("when the primary's zone falls silent, writes go on in another, and no acknowledged row is lost", async () => {
  lost = (await primariesSeenFrom(zones[0]!))[0]!;
  const survivors = zones.filter((zone) => zone !== lost);
  await whileWriting(survivors, async () => {
    await furtherWrites();
    lost.signal("SIGSTOP");
    service.members.delete(lost.cell);
    await furtherWrites();
  });

  const pauses = acknowledged.map(({ time }, index) => time - (acknowledged[index - 1]?.time ?? time));
  const seconds = Math.max(...pauses) / 1000;
  process.stderr.write(`Writes paused for ${seconds.toFixed(1)} s. ${acknowledged.length} rows were acknowledged.\n`);
  for (const zone of survivors) {
    expect(await missingRows(zone)).toEqual([]);
    await waitFor("all rows on a replica", async () => (await missingRows(zone, `${name}@replica`)).length === 0, 60);
  }
});

test("when the zone comes back, the new primary stays, and has each row that any gateway acknowledges", async () => {
  await whileWriting(zones, async () => {
    lost.signal("SIGCONT");
    await furtherWrites();
  });

  const survivor = zones.find((zone) => zone !== lost)!;
  const primaries = await primariesSeenFrom(survivor);
  expect(primaries.map((zone) => zone === lost)).toEqual([false]);
  expect(await missingRows(survivor)).toEqual([]);
});
