import { setTimeout as sleep } from "node:timers/promises";
import { addTo } from "../events/lists";
import type { Row } from "../events/database";
import type { ServiceDatabase } from "./database";
import { newScan, type Scan, scanNext } from "./storage-scan";
import type { CountedTable } from "./storage-settings";

/** What a tenant has in one table. Times are milliseconds since 1970. */
export interface Entry {
  table: string;
  bytes: number;
  /** End of the last scan. Before the first, when the entry was made. */
  countedAt: number;
  /** From when on a replica may scan. One that does moves it into the future, so that no other one does too. */
  dueAt: number;
  /** A scan that isn't finished. */
  progress: Progress | undefined;
}

interface Progress {
  scan: Scan;
  /** The entry's bytes when the scan began. */
  bytesBefore: number;
  /** Time in the database so far. */
  milliseconds: number;
}

/** By how much one replica's writes of about a second have changed a table. */
export interface Growth {
  bytes: number;
  /** Time of the first of them. */
  since: number;
}

/** After this time another replica continues the scan of one that was killed. */
const leaseMilliseconds = 120_000;
/** After a statement of a scan, a replica rests so many times as long as it took. */
const restFactor = 4;
/** After a scan, the next waits so many times as long as its statements took, within these bounds. */
export const pause = { factor: 100, least: 5 * 60_000, most: 24 * 3_600_000 };

const columns = "counted_table, size_bytes, counted_at, due_at, progress";
const ofTable = "tenant_id = ? AND counted_table = ?";

/** The rows of all these tenants, by tenant. */
export async function ledgerRows(database: ServiceDatabase, tenants: readonly string[]): Promise<Map<string, Row[]>> {
  const all = new Map<string, Row[]>();
  const selection = { columns, table: "omega_storage", condition: ["TRUE"] as const };
  for (const row of await database.selectForAll(tenants, selection)) addTo(all, String(row.tenant_id), row);
  return all;
}

/**
 * One tenant's rows of `omega_storage`, which all replicas of all services of a keyspace share. A scan replaces a table's size, and
 * between two scans the library's own writes move it. Its methods need the tenant's scope.
 */
export class StorageLedger {
  constructor(
    private readonly database: ServiceDatabase,
    private readonly tenant: string,
  ) {}

  /** The entries of these tables among the tenant's rows. Missing ones are made, and are due at once. */
  async entries(tables: readonly string[], rows: readonly Row[]): Promise<Entry[]> {
    const known = new Map(rows.map(entryOf).map((entry) => [entry.table, entry]));
    const into = `INTO omega_storage (tenant_id, ${columns}) VALUES (?, ?, 0, ?, 0, NULL)`;
    const insert = this.database.isPostgreSql ? `INSERT ${into} ON CONFLICT DO NOTHING` : `INSERT IGNORE ${into}`;
    const entries: Entry[] = [];
    for (const table of tables) {
      const entry = known.get(table) ?? { table, bytes: 0, countedAt: Date.now(), dueAt: 0, progress: undefined };
      if (!known.has(table)) await this.run(insert, [this.tenant, table, entry.countedAt]);
      entries.push(entry);
    }
    return entries;
  }

  /** Leaves out growth from before the end of the last scan, which may have seen the same rows. In doubt the tenant has less. */
  async add(table: string, writes: readonly Growth[]): Promise<void> {
    // `0 * size_bytes` tells PostgreSQL that the value is a BIGINT.
    const terms = writes.map(() => "CASE WHEN counted_at <= ? THEN ? ELSE 0 * size_bytes END").join(" + ");
    const values = writes.flatMap(({ bytes, since }) => [bytes < 0 ? Number.MAX_SAFE_INTEGER : since, bytes]);
    const sql = `UPDATE omega_storage SET size_bytes = GREATEST(0, size_bytes + ${terms}) WHERE ${ofTable}`;
    await this.run(sql, [...values, this.tenant, table]);
  }

  /**
   * Scans a table if it is still due: at least one batch, and further ones while `goesOn`. Any replica can continue.
   *
   * @param leastPause milliseconds until the next scan
   */
  async count(table: CountedTable, goesOn: () => boolean, leastPause: number): Promise<void> {
    const leased = await this.change(table.name, (entry) =>
      entry.dueAt > Date.now() ? undefined : { ...entry, dueAt: Date.now() + leaseMilliseconds },
    );
    if (leased === undefined) return;
    const { bytesBefore = leased.bytes } = leased.progress ?? {};
    let { scan = newScan, milliseconds = 0 } = leased.progress ?? {};
    do {
      const began = performance.now();
      scan = await scanNext(this.database, this.tenant, table, scan);
      const took = performance.now() - began;
      milliseconds += took;
      if (goesOn()) await sleep(Math.min(restFactor * took, 5_000));
    } while (scan.isDone !== true && goesOn());
    await this.change(table.name, (entry) => {
      // Another replica has taken over.
      if (entry.dueAt !== leased.dueAt) return undefined;
      const now = Date.now();
      if (scan.isDone !== true) return { ...entry, dueAt: now, progress: { scan, bytesBefore, milliseconds } };
      // The scan may have seen rows that were deleted while it ran.
      const bytes = Math.max(0, scan.bytes + Math.min(0, entry.bytes - bytesBefore));
      const wait = Math.min(pause.most, Math.max(pause.least, leastPause, Math.round(pause.factor * milliseconds)));
      return { ...entry, bytes, countedAt: now, dueAt: now + wait, progress: undefined };
    });
  }

  /** Replaces an entry under its lock, unless `next` returns undefined. */
  private change(table: string, next: (entry: Entry) => Entry | undefined): Promise<Entry | undefined> {
    return this.database.transaction(async () => {
      const [row] = await this.run(`SELECT ${columns} FROM omega_storage WHERE ${ofTable} FOR UPDATE`, [
        this.tenant,
        table,
      ]);
      const entry = row && next(entryOf(row));
      if (entry === undefined) return undefined;
      const { bytes, countedAt, dueAt, progress } = entry;
      await this.run(
        `UPDATE omega_storage SET size_bytes = ?, counted_at = ?, due_at = ?, progress = ? WHERE ${ofTable}`,
        [bytes, countedAt, dueAt, progress === undefined ? null : JSON.stringify(progress), this.tenant, table],
      );
      return entry;
    });
  }

  private run(sql: string, values: unknown[]): Promise<Row[]> {
    return this.database.transaction(async (connection) => (await this.database.run(connection, sql, values)).rows);
  }
}

const entryOf = (row: Row): Entry => ({
  table: String(row.counted_table),
  bytes: Number(row.size_bytes),
  countedAt: Number(row.counted_at),
  dueAt: Number(row.due_at),
  progress: typeof row.progress === "string" ? (JSON.parse(row.progress) as Progress) : undefined,
});
