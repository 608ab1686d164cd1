import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ColumnType, type TableDefinition } from "../../../components/database/tables";
import { entitySchemas, entityTable } from "../../../components/entities/expansion";
import { DataType } from "../../../components/events/data-schema";
import { storageTable } from "../../../components/tenancy/storage";
import type { EventEnvelope } from "../../../runtime/events";
import { Database } from "../../../runtime/events/database";
import { ServiceDatabase } from "../../../runtime/service/database";
import { Entities } from "../../../runtime/service/entities";
import { StorageQuotaError } from "../../../runtime/service/errors";
import { withScope } from "../../../runtime/service/scope";
import type { DatabaseSettings } from "../../../runtime/service/settings";
import { TenantStorage } from "../../../runtime/service/storage";
import { readStorageSettings, type StorageSettings } from "../../../runtime/service/storage-settings";
import { lenient } from "../../../stacks/configuration/lenient";
import { platformSchema } from "../../../stacks/schema";
import { storageFiles } from "../../../stacks/tenancy/storage";
import { scopeOf } from "../../runtime/service/fixture";

const page = {
  name: "page",
  schemas: [{ type: DataType.Object as const, properties: { text: { type: DataType.String as const } } }],
};
export const pageSchemas = {
  envelope: { type: "object" },
  data: Object.fromEntries(entitySchemas(page).map(({ type, version, schema }) => [`${type}/${version}`, schema])),
};

/** Written without the library. Its key has each kind of value that a scan must remember, and a reserved word. */
const readings: TableDefinition = {
  name: "readings",
  columns: [
    { name: "taken_at", type: ColumnType.Timestamp },
    { name: "device", type: ColumnType.Binary },
    { name: "order", type: ColumnType.Integer },
    { name: "remark", type: ColumnType.LongText, isNullable: true },
  ],
  primaryKey: ["taken_at", "device", "order"],
};

/** For a keyspace whose tables tenants share. */
export const storageTables = [entityTable(page), readings, storageTable];

/** A folder with the files that a stack mounts in the service `pages`. @returns the path of the tenants' */
export function mountedFiles(keyspace: string, tenants: string[], change: object = {}): string {
  const sections = lenient(platformSchema).parse({
    tenants: tenants.map((id) => ({ id, tier: "free", dataRegion: "us-east" })),
    tenancy: { storageQuota: "enforce" },
    database: { keyspaces: [{ name: keyspace, tenantIsolation: "shared-database", tables: [readings] }] },
    entities: [{ ...page, owner: "pages", keyspace }],
    services: [{ name: "pages", database: { keyspace } }],
  });
  const folder = mkdtempSync(join(tmpdir(), "omega-storage-"));
  folders.push(folder);
  for (const [name, text] of Object.entries(storageFiles(sections.services, sections))) {
    writeFileSync(join(folder, name), JSON.stringify({ ...JSON.parse(text), ...change }));
  }
  writeFileSync(join(folder, "tenants.json"), JSON.stringify(tenants));
  return join(folder, "tenants.json");
}

export const quotaBytes = 2 ** 20;
const folders: string[] = [];
const databases: ServiceDatabase[] = [];

/** Call it before the servers stop. */
export async function endReplicas(): Promise<void> {
  await Promise.all(databases.splice(0).map((database) => database.stop()));
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
}

/** The parts of one pod, whose rounds a test takes itself. It has a single connection. */
export async function replicaOn(given: DatabaseSettings, tenants: string[], change: Partial<StorageSettings> = {}) {
  const database = new ServiceDatabase({ ...given, DATABASE_POOL_SIZE: 1 }, () => tenants);
  databases.push(database);
  const settings = await readStorageSettings(mountedFiles("here", tenants), "pages");
  const log: object[] = [];
  const storage = new TenantStorage({
    ...{ database, gibibytes: { free: quotaBytes / 2 ** 30 }, log: (line) => log.push(line) },
    settings: async () => settings && { ...settings, ...change },
  });
  const entities = new Entities({
    ...{ service: "pages", tables: { page: "pages" }, database, schemas: pageSchemas, hooks: {}, storage },
    publish: async () => undefined,
  });
  const as = <Result>(work: () => Promise<Result>, tenant = tenants[0]) => withScope(scopeOf({ tenant }), work);
  return {
    ...{ database, storage, entities, log, as },
    write: (id: string, bytes: number) => as(() => entities.create("page", { text: "x".repeat(bytes) }, id)),
    run: (sql: string, values: unknown[], tenant = tenants[0]) =>
      as(() => database.transaction((connection) => database.run(connection, sql, values)), tenant),
    bytesOf: (tenant = tenants[0]) => Number(new RegExp(`tenant="${tenant}".* (\\d+)`).exec(storage.metrics)?.[1]),
  };
}

/** What holds on each engine. @param settingsOf a database with `storageTables` */
export function testStorage(settingsOf: () => DatabaseSettings): void {
  test("rows from before are counted to the byte, once, by replicas that take turns", async () => {
    const tenants = ["old-large", "old-small"];
    const [one, two] = [await replicaOn(settingsOf(), tenants), await replicaOn(settingsOf(), tenants)];
    const order = one.database.isPostgreSql ? '"order"' : "`order`";
    const insert = (tenant: string, count: number) => {
      const rows = Array.from({ length: count }, (_, index) => [
        ...[tenant, new Date(1e12 + (index % 3)), Buffer.from([index % 7, 0xff, 0])],
        ...[String(2n ** 60n + BigInt(index)), index % 2 === 0 ? "größe" : null],
      ]);
      const marks = rows.map(() => "(?, ?, ?, ?, ?)").join(", ");
      const sql = `INSERT INTO readings (tenant_id, taken_at, device, ${order}, remark) VALUES ${marks}`;
      return one.run(sql, rows.flat(), tenant);
    };
    await insert("old-large", 2_500);
    await insert("old-small", 2);
    await one.write("first", 1_000);
    const statements = [one, two].map(({ database }) => jest.spyOn(database, "read"));
    const scans = (table: string) =>
      statements.flatMap(({ mock }) => mock.calls).filter(([sql]) => new RegExp(`FROM .${table}.`).test(sql)).length;
    // Each round reads one batch and leaves the rest to whoever comes next.
    for (let round = 0; round < 8; round += 1) await Promise.all([one.storage.round(0), two.storage.round(0)]);
    const twoReadings = 2 * (8 + 3 + 8) + Buffer.byteLength("größe");
    const firstPage = 24 + 'firstpage{"text": ""}'.length + 1_000;
    for (const { bytesOf, log } of [one, two]) {
      expect(log).toEqual([]);
      expect(tenants.map(bytesOf)).toEqual([1_250 * twoReadings + firstPage, twoReadings]);
    }
    // The large tenant's readings take three batches.
    expect([scans("readings"), scans("pages")]).toEqual([3 + 1, 1 + 1]);

    await one.run("DELETE FROM readings WHERE tenant_id = ?", ["old-large"]);
    await one.run("UPDATE omega_storage SET due_at = 0 WHERE tenant_id = ?", ["old-large"]);
    for (const { storage } of [two, one]) await storage.round();
    expect(one.bytesOf()).toBe(firstPage);
  });

  test("past the quota a tenant can read, shrink and delete, but not grow, on any replica", async () => {
    const tenants = ["full", "neighbour"];
    const [one, two] = [await replicaOn(settingsOf(), tenants), await replicaOn(settingsOf(), tenants)];
    await one.storage.round();
    const failed = one.as(() =>
      one.database.transaction(async () => {
        await one.entities.create("page", { text: "x".repeat(900_000) });
        throw new Error("rolled back");
      }),
    );
    await expect(failed).rejects.toThrow("rolled back");
    const statements = jest.spyOn(one.database, "run");
    for (const id of ["a", "b"]) await one.write(id, 500_000);
    await expect(one.write("c", 100_000)).rejects.toMatchObject({
      ...{ name: "StorageQuotaError", status: 403, tenant: "full", quotaBytes },
      usedBytes: 2 * (24 + 'apage{"text":""}'.length + 500_000),
    });
    expect(statements.mock.calls.filter(([, sql]) => !sql.startsWith("INSERT INTO pages"))).toEqual([]);

    for (const { storage } of [one, two]) await storage.round();
    const { as, entities, write } = two;
    const resize = (bytes: number) => as(() => entities.update("page", "a", () => ({ text: "y".repeat(bytes) })));
    await expect(write("c", 100_000)).rejects.toThrow(StorageQuotaError);
    await expect(resize(600_000)).rejects.toThrow(StorageQuotaError);
    await as(() => entities.create("page", { text: "x".repeat(100_000) }), "neighbour");
    const cause = { id: "event-1" } as EventEnvelope;
    await withScope(scopeOf({ tenant: "full", cause }), () => entities.create("page", { text: "x".repeat(1e5) }, "e"));
    await resize(499_999);
    expect((await as(() => entities.list("page"))).map(({ id }) => id).sort()).toEqual(["a", "b", "e"]);
    expect(await as(() => entities.delete("page", "b"), "neighbour")).toBeUndefined();
    expect(await as(() => entities.delete("page", "b"))).toMatchObject({ id: "b" });
    expect(await as(() => entities.get("page", "b"))).toBeUndefined();
    await write("c", 100_000);
    for (const { storage } of [two, one]) await storage.round();
    await one.write("d", 100_000);
    expect([...one.log, ...two.log]).toEqual([]);
  });

  test("one transaction can't pass the quota, and a write counts although the one before it was scanned", async () => {
    const [one, two] = [await replicaOn(settingsOf(), ["bulk"]), await replicaOn(settingsOf(), ["bulk"])];
    await one.storage.round();
    const bulk = async () => {
      for (const id of ["a", "b", "c"]) await one.entities.create("page", { text: "x".repeat(400_000) }, id);
    };
    await expect(one.as(() => one.database.transaction(bulk))).rejects.toThrow(StorageQuotaError);

    await one.write("scanned", 1_000);
    await sleep(1_100);
    await two.run("UPDATE omega_storage SET due_at = 0 WHERE tenant_id = ?", ["bulk"]);
    await two.storage.round();
    await one.write("later", 900_000);
    await one.storage.round();
    expect(Math.round(one.bytesOf() / 1_000)).toBe(901);
  });

  test("an idle round takes no statement for each tenant, and their scans share one budget", async () => {
    const tenants = Array.from({ length: 40 }, (_, index) => `idle-${index}`);
    const { storage, database, run, log } = await replicaOn(settingsOf(), tenants);
    for (let round = 0; round < 2; round += 1) await storage.round(600_000);
    const asked = [jest.spyOn(database, "run"), jest.spyOn(Database.prototype, "runAll")];
    await storage.round();
    expect([asked.map(({ mock }) => mock.calls.length), log]).toEqual([[0, database.isPostgreSql ? 1 : 15], []]);
    for (const spy of asked) spy.mockRestore();
    const { rows } = await run("SELECT due_at - counted_at AS pause FROM omega_storage WHERE tenant_id = ?", [
      "idle-0",
    ]);
    // One scan of a tenant's table for each round of 15 s.
    expect(Math.min(...rows.map(({ pause }) => Number(pause)))).toBeGreaterThanOrEqual(40 * 2 * 15_000);
  });

  test("writes go on if the quota only warns, or if the count can't be read", async () => {
    const warning = await replicaOn(settingsOf(), ["lucky"], { isEnforced: false });
    await warning.storage.round();
    await warning.write("a", quotaBytes);
    await warning.storage.round();
    expect(warning.bytesOf()).toBeGreaterThan(quotaBytes);

    const { storage, write, run, log } = await replicaOn(settingsOf(), ["lucky"]);
    await storage.round();
    await expect(write("b", 1)).rejects.toThrow(StorageQuotaError);
    await run("UPDATE omega_storage SET progress = ? WHERE tenant_id = ?", ["{", "lucky"]);
    await storage.round();
    await write("b", 1);
    expect(log).toMatchObject([{ level: "warning", message: "storage is not counted", step: "count" }]);
    expect(storage.metrics).toContain('omega_tenant_storage_failing{step="count"} 1');
  });
}
