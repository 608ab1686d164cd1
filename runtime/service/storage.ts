import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import type { Log } from "../events";
import { metricText } from "../events/metrics";
import { orTimeout } from "../events/pause";
import { Rotation } from "../events/rotation";
import { scopeOf, type ServiceDatabase } from "./database";
import { messageOf, StorageQuotaError } from "./errors";
import { neverAborted, withScope } from "./scope";
import { type Entry, type Growth, ledgerRows, pause, StorageLedger } from "./storage-ledger";
import type { StorageSettings } from "./storage-settings";

export interface TenantStorageOptions {
  database: ServiceDatabase;
  /** Undefined while nothing is counted. */
  settings: () => Promise<StorageSettings | undefined>;
  /** Quotas by tier. */
  gibibytes: Readonly<Record<string, number>>;
  log: Log;
}

/** Milliseconds from one round to the next. */
const roundMilliseconds = 15_000;
/** Idle tenants of one round on MySQL. */
const roundTenants = 15;
/** Writes within so many milliseconds count as one. */
const growthMilliseconds = 1_000;
/** Milliseconds to wait for the totals of other stores. */
const totalsMilliseconds = 5_000;
/** Milliseconds after which a replica that stops shares no further tenant's writes. */
const stopMilliseconds = 2_000;

const totals = z.object({
  data: z.object({
    result: z.array(
      z.object({
        metric: z.object({ tenant: z.string().default(""), store: z.string().optional() }),
        value: z.tuple([z.number(), z.string()]),
      }),
    ),
  }),
});

/**
 * How much each tenant has stored, and whether it may store more. Requests only compare numbers in memory. In the background each
 * round shares this replica's writes, reads the sizes of this keyspace and of other stores, and scans the tables that are due. What
 * can't be had counts as nothing, so a failure refuses no write.
 */
export class TenantStorage {
  private settings: StorageSettings | undefined;
  /** Bytes by tenant, in this keyspace. */
  private readonly here = new Map<string, number>();
  /** Bytes by tenant, in all other stores. */
  private elsewhere = new Map<string, number>();
  /** Committed writes that the ledger doesn't have yet, by tenant and table. */
  private readonly unshared = new Map<string, Map<string, Growth[]>>();
  /** Bytes that open transactions have added, by the list of their work after the commit. */
  private readonly uncommitted = new WeakMap<object, number>();
  private readonly failing = { count: false, totals: false };
  private readonly stopping = new AbortController();
  private running: Promise<void> = Promise.resolve();

  private readonly rotation: Rotation<string>;

  constructor(private readonly options: TenantStorageOptions) {
    this.rotation = new Rotation(options.database.isPostgreSql ? Infinity : roundTenants);
  }

  start(): void {
    const { signal } = this.stopping;
    this.running = (async () => {
      while (!signal.aborted) await Promise.all([this.round(), sleep(roundMilliseconds, 0, { signal }).catch(() => 0)]);
    })();
  }

  /** Shares the last writes. Otherwise a tenant that has deleted data could be refused until the next scan. */
  async stop(): Promise<void> {
    this.stopping.abort();
    await orTimeout(stopMilliseconds, Promise.resolve(this.running));
    const end = Date.now() + stopMilliseconds;
    for (const tenant of this.unshared.keys()) {
      if (Date.now() < end) await orTimeout(stopMilliseconds, this.share(tenant)).catch(() => undefined);
    }
  }

  /**
   * Handlers of events are never refused: they finish work that was accepted before, and their events would become dead letters.
   *
   * @throws StorageQuotaError if so many more bytes would take the current tenant past its quota
   */
  assertRoom(bytes: number): void {
    const { tenant, cause, committed = [] } = scopeOf("A tenant's storage");
    if (tenant !== undefined && this.settings?.tiers[tenant] !== undefined) this.rotation.include(tenant);
    if (this.settings?.isEnforced !== true || tenant === undefined || cause !== undefined || !(bytes > 0)) return;
    const gibibytes = this.options.gibibytes[this.settings.tiers[tenant] ?? ""];
    if (gibibytes === undefined) return;
    const own = this.unsharedBytes(tenant) + (this.uncommitted.get(committed) ?? 0);
    const used = own + (this.here.get(tenant) ?? 0) + (this.elsewhere.get(tenant) ?? 0);
    if (used + bytes > gibibytes * 2 ** 30) throw new StorageQuotaError(tenant, used, gibibytes * 2 ** 30);
  }

  /**
   * In the transaction of a write that changes a table's size by so many bytes.
   *
   * @throws StorageQuotaError
   */
  grow(table: string, bytes: number): void {
    this.assertRoom(bytes);
    const { tenant, committed } = scopeOf("A tenant's storage");
    if (tenant === undefined || committed === undefined || this.settings?.tiers[tenant] === undefined) return;
    this.uncommitted.set(committed, (this.uncommitted.get(committed) ?? 0) + bytes);
    committed.push(async () => {
      const tables = this.unshared.get(tenant) ?? new Map<string, Growth[]>();
      const writes = tables.get(table) ?? [];
      const last = writes.at(-1);
      if (last !== undefined && Date.now() - last.since < growthMilliseconds) last.bytes += bytes;
      else writes.push({ bytes, since: Date.now() });
      this.unshared.set(tenant, tables.set(table, writes));
    });
  }

  /** In Prometheus' format. All replicas of a keyspace's services report the same sizes. */
  get metrics(): string {
    const store = this.settings?.keyspace;
    if (store === undefined && !this.failing.count) return "";
    const sizes = [...this.here].map(([tenant, bytes]) => [`tenant="${tenant}",store="${store}"`, bytes] as const);
    const steps = Object.entries(this.failing).map(([step, fails]) => [`step="${step}"`, Number(fails)] as const);
    return (
      metricText("omega_tenant_storage_bytes", "Size of the tenant's data in this store.", sizes) +
      metricText("omega_tenant_storage_failing", "Whether this step of counting tenants' storage fails.", steps)
    );
  }

  /** Never throws. @param milliseconds after which scans stop, to continue in the next round */
  async round(milliseconds: number = roundMilliseconds): Promise<void> {
    const errors: unknown[] = [];
    const failed = (error: unknown): undefined => void errors.push(error);
    const settings = await this.options.settings().catch(failed);
    for (const known of [this.here, this.unshared]) {
      for (const tenant of known.keys()) if (settings?.tiers[tenant] === undefined) known.delete(tenant);
    }
    this.settings = settings;
    await Promise.all([this.readTotals(), settings && this.count(settings, milliseconds, failed)]);
    this.report("count", errors[0]);
  }

  private async count(
    { tiers, tables }: StorageSettings,
    milliseconds: number,
    failed: (error: unknown) => undefined,
  ): Promise<void> {
    const { signal } = this.stopping;
    const names = tables.map(({ name }) => name);
    const all = Object.keys(tiers);
    for (const tenant of all) if (!this.here.has(tenant)) this.rotation.include(tenant);
    const tenants = this.rotation.choose(all);
    for (const tenant of Array.from(this.unshared.keys())) {
      if (signal.aborted) return;
      await this.share(tenant).catch(failed);
    }
    const rows = await ledgerRows(this.options.database, tenants).catch(failed);
    if (rows === undefined) return this.here.clear();
    const due: (Entry & { tenant: string })[] = [];
    for (const tenant of tenants) {
      if (signal.aborted) return;
      const entries = await this.withLedger(tenant, (ledger) => ledger.entries(names, rows.get(tenant) ?? [])).catch(
        failed,
      );
      if (entries === undefined) this.here.delete(tenant);
      else this.here.set(tenant, sumOf(entries));
      for (const entry of entries ?? []) {
        if (entry.dueAt <= Date.now()) due.push({ ...entry, tenant });
        if (entry.countedAt < Date.now() - 2 * pause.most) failed(`no scan of ${entry.table} has ended for two days`);
      }
    }
    // So that the whole keyspace has about one scan in each round, however many tenants it has.
    const leastPause = all.length * tables.length * roundMilliseconds;
    // To continue their scans, or to read the results.
    for (const { tenant } of due) this.rotation.include(tenant);
    const end = Date.now() + milliseconds;
    const goesOn = (): boolean => !signal.aborted && Date.now() < end;
    for (const { tenant, table: name } of due.sort((one, other) => one.dueAt - other.dueAt)) {
      const table = tables.find((each) => each.name === name);
      if (table !== undefined)
        await this.withLedger(tenant, (ledger) => ledger.count(table, goesOn, leastPause)).catch(failed);
      if (!goesOn()) return;
    }
  }

  /** Adds this replica's writes to the ledger. If that fails they are lost, until the next scan finds them. */
  private share(tenant: string): Promise<void> {
    const unshared = this.unshared.get(tenant) ?? new Map<string, Growth[]>();
    const meanwhile = (this.here.get(tenant) ?? 0) + this.unsharedBytes(tenant);
    this.unshared.delete(tenant);
    if (this.here.has(tenant)) this.here.set(tenant, Math.max(0, meanwhile));
    return this.withLedger(tenant, async (ledger) => {
      for (const [table, writes] of unshared) await ledger.add(table, writes);
    });
  }

  private unsharedBytes(tenant: string): number {
    return sumOf([...(this.unshared.get(tenant)?.values() ?? [])].flat());
  }

  private withLedger<Result>(tenant: string, work: (ledger: StorageLedger) => Promise<Result>): Promise<Result> {
    const scope = { tenant, bulkhead: "background", correlationId: "storage", signal: neverAborted };
    return withScope(scope, () => work(new StorageLedger(this.options.database, tenant)));
  }

  private async readTotals(): Promise<void> {
    const { totalsUrl, keyspace } = this.settings ?? {};
    const found = new Map<string, number>();
    try {
      for (const { metric, value } of totalsUrl === undefined ? [] : await fetchTotals(totalsUrl)) {
        const bytes = Number(value[1]);
        if (metric.store === keyspace || !(Number.isFinite(bytes) && bytes > 0)) continue;
        found.set(metric.tenant, (found.get(metric.tenant) ?? 0) + bytes);
      }
      this.report("totals", undefined);
    } catch (error) {
      this.report("totals", error);
    }
    this.elsewhere = found;
  }

  private report(step: "count" | "totals", error: unknown): void {
    const fails = error !== undefined;
    if (fails === this.failing[step]) return;
    this.failing[step] = fails;
    if (fails) this.options.log({ level: "warning", message: "storage is not counted", step, error: messageOf(error) });
    else this.options.log({ level: "info", message: "storage is counted again", step });
  }
}

async function fetchTotals(url: string): Promise<z.infer<typeof totals>["data"]["result"]> {
  const answer = await fetch(url, { signal: AbortSignal.timeout(totalsMilliseconds) });
  const body = await answer.text();
  if (!answer.ok) throw new Error(`${url} answers with ${answer.status}`);
  return totals.parse(JSON.parse(body)).data.result;
}

const sumOf = (parts: readonly { bytes: number }[]): number => parts.reduce((sum, { bytes }) => sum + bytes, 0);
