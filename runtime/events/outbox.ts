import { createHash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
  Database,
  type EventDatabase,
  marksFor,
  ownedBy,
  type Row,
  type SqlConnection,
  type SqlPool,
} from "./database";
import type { EventEnvelope, NewEvent } from "./envelope";
import { type Log, toStandardOutput } from "./kafka";
import type { EventPublisher } from "./publisher";

export interface EventOutboxOptions<Pool extends SqlPool> {
  /** Starts before the outbox, and stops after it. */
  publisher: EventPublisher;
  database: EventDatabase<Pool>;
  /** Default: standard output. */
  log?: Log;
}

/** Milliseconds between two reads while this replica writes events. */
const pauseMilliseconds = 100;
/** Milliseconds between two reads at other times, for what replicas have written that were killed. Also after an error. */
const idleMilliseconds = 1_000;
/** Milliseconds from an event's writing for which its transaction is expected to commit. */
const expectedMilliseconds = 5_000;
/**
 * Most milliseconds from an event's writing to its commit. If a transaction takes longer, later events of its aggregate may be
 * published first.
 */
export const transactionMilliseconds = 660_000;
/** Milliseconds between two searches for the first event. */
const searchMilliseconds = 60_000;
/** Events that are read at a time. */
const batchSize = 100;
/** Milliseconds for which stopping waits for the brokers. Unpublished events wait for the next start. */
const stopMilliseconds = 5_000;

/**
 * Events that a service writes in its own transaction. They are published only if it commits. One replica at a time publishes
 * them, at least once, and in order for each aggregate.
 *
 * @example
 * const outbox = new EventOutbox({ publisher, database: { pool } });
 * outbox.start();
 * await connection.query("BEGIN");
 * await connection.query("UPDATE orders SET state = 'cancelled' WHERE id = 'o-1'");
 * const data = { orderId: "o-1", reason: "late" };
 * await outbox.add(connection, { type: "order.cancelled", version: 1, aggregateId: "o-1", data });
 * await connection.query("COMMIT");
 */
export class EventOutbox<Pool extends SqlPool = SqlPool> {
  private readonly database: Database<Pool>;
  private readonly log: Log;
  private isStopping = false;
  private isStopped = false;
  /** Ends the pause between two reads. */
  private wake: () => void = () => undefined;
  private relaying: Promise<void> = Promise.resolve();
  private lastWrite = 0;
  /** Aggregates whose next event was refused, and the time of the next try. */
  private held = new Map<string, number>();
  /** By tenant, the time from which on there may be unpublished events, and the time of the next search for it. */
  private readonly firsts = new Map<string | undefined, { microseconds: number; until: number }>();
  /** Whose events it publishes, as in the column `service`. */
  private readonly owners: readonly string[];

  constructor(private readonly options: EventOutboxOptions<Pool>) {
    const { publisher, database } = options;
    // The first are events of a version that didn't note the region.
    this.owners = [
      publisher.service,
      ...(database.region === undefined ? [] : [ownerOf(publisher.service, database.region)]),
    ];
    this.database = new Database(options.database);
    this.log = options.log ?? toStandardOutput;
  }

  /**
   * Writes an event in the open transaction of the connection. Change the aggregate's own row first: its lock keeps the
   * aggregate's events in order.
   *
   * @throws InvalidEventError
   */
  async add<Data extends object>(connection: SqlConnection, event: NewEvent<Data>): Promise<EventEnvelope<Data>> {
    const envelope = this.options.publisher.envelope(event);
    if (!this.isExpecting) this.wake();
    this.lastWrite = Date.now();
    const { column, mark, values } = ownedBy(this.database.tenantOf(envelope));
    await this.database.run(
      connection,
      `INSERT INTO omega_outbox (${column}id, aggregate_id, service, written_at, event) VALUES (${mark}?, ?, ?, ${this.now}, ?)`,
      [...values, envelope.id, event.aggregateId, this.owners.at(-1), JSON.stringify(envelope)],
    );
    return envelope;
  }

  /** Publishes all written events, also future ones. */
  start(): void {
    this.relaying = this.relay();
  }

  /** First publishes what is written, because this may be the service's last replica. */
  async stop(): Promise<void> {
    this.isStopping = true;
    this.wake();
    await Promise.race([this.relaying, sleep(stopMilliseconds, undefined, { ref: false })]);
    this.isStopped = true;
  }

  /** Microseconds by the database's clock, which is the same for all replicas. */
  private get now(): string {
    return this.database.isPostgreSql
      ? "CAST(extract(epoch FROM clock_timestamp()) * 1000000 AS BIGINT)"
      : "TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6))";
  }

  /** Whether an event may be written whose transaction hasn't committed yet. */
  private get isExpecting(): boolean {
    return Date.now() - this.lastWrite < expectedMilliseconds;
  }

  private async pause(milliseconds: number): Promise<void> {
    const waking = new AbortController();
    this.wake = () => waking.abort();
    if (this.isStopping) return;
    await sleep(milliseconds, undefined, { signal: waking.signal }).catch(() => undefined);
  }

  /** Between two reads the connection is the service's again, which may have only one. */
  private async relay(): Promise<void> {
    while (!this.isStopped) {
      // Only a read that began after the last write shows that nothing is left.
      const mayBeLast = this.isStopping;
      try {
        const published = await this.database.connected((connection) => this.publishAll(connection));
        if (published === 0 && mayBeLast) return;
        if (published === 0) await this.pause(this.isExpecting ? pauseMilliseconds : idleMilliseconds);
      } catch (error) {
        this.log({ level: "error", message: "outbox is not published", error: String(error) });
        if (mayBeLast) return;
        await this.pause(idleMilliseconds);
      }
    }
  }

  /** @returns the number of published events */
  private async publishAll(connection: SqlConnection): Promise<number> {
    let published = 0;
    for (const tenant of await this.database.tenants()) {
      // Only now, because Vitess reserves another connection for each lock.
      const { length } = await this.database.transaction(connection, tenant, () => this.read(connection, tenant));
      if (length > 0) published += await this.publishNext(connection, tenant);
    }
    return published;
  }

  /** @returns the number of published and deleted events */
  private async publishNext(connection: SqlConnection, tenant: string | undefined): Promise<number> {
    const inTransaction = <Result>(work: () => Promise<Result>) => this.database.transaction(connection, tenant, work);
    if (this.database.isPostgreSql && this.options.database.region !== undefined) {
      return inTransaction(async () => {
        const stored = await this.publish(await this.read(connection, tenant, " FOR UPDATE NOWAIT"));
        return this.remove(connection, tenant, stored);
      }).catch(async (error: unknown) => {
        if ((error as { code?: string }).code !== lockedByOthers) throw error;
        await connection.query("ROLLBACK");
        return 0;
      });
    }
    return this.alone(connection, async () => {
      const stored = await this.publish(await inTransaction(() => this.read(connection, tenant)));
      return stored.length === 0 ? 0 : inTransaction(() => this.remove(connection, tenant, stored));
    });
  }

  /**
   * Works unless another replica does. The lock ends with its connection. Without a lock two replicas would publish everything
   * twice, but still in order for each aggregate.
   */
  private async alone(connection: SqlConnection, work: () => Promise<number>): Promise<number> {
    const [take, release, name] = await this.lock(connection);
    const { rows } = await this.database.run(connection, `SELECT ${take}`, [name]);
    // By position, because Vitess doesn't name a lock's column.
    if (!Object.values(rows[0] ?? {})[0]) return 0;
    const result = await work();
    await this.database.run(connection, `SELECT ${release}`, [name]);
    return result;
  }

  /** Locks have a number in each PostgreSQL database, and a name on a whole MySQL server. */
  private async lock(connection: SqlConnection): Promise<[take: string, release: string, name: string | number]> {
    const owner = this.owners.at(-1);
    const hashOf = (text: string) => createHash("sha256").update(`omega-outbox ${text}`).digest();
    if (this.database.isPostgreSql) {
      return ["pg_try_advisory_lock(?)", "pg_advisory_unlock(?)", hashOf(`${owner}`).readInt32BE()];
    }
    const { rows } = await this.database.run(connection, "SELECT DATABASE() AS name");
    return ["GET_LOCK(?, 0)", "RELEASE_LOCK(?)", hashOf(`${String(rows[0]?.name)} ${owner}`).toString("base64url")];
  }

  /** In a transaction, reads the next events to publish. */
  private async read(connection: SqlConnection, tenant: string | undefined, lock = ""): Promise<Row[]> {
    const first = await this.first(connection, tenant);
    this.held = new Map([...this.held].filter(([, until]) => until > Date.now()));
    const held = [...this.held.keys()];
    const others = held.length === 0 ? "" : `AND aggregate_id NOT IN (${marksFor(held)}) `;
    const condition = `AND written_at >= ? ${others}ORDER BY written_at, id LIMIT ${batchSize}${lock}`;
    for (const owner of this.owners) {
      const rows = await this.select(connection, tenant, "id, aggregate_id, event", owner, condition, [first, ...held]);
      if (rows.length > 0) return rows;
    }
    return [];
  }

  /**
   * Microseconds of the first event that may be unpublished. Searching it takes long while another transaction is open: databases
   * then keep all events that were published since, and pass them one by one. So it isn't done each time.
   */
  private async first(connection: SqlConnection, tenant: string | undefined): Promise<number> {
    const known = this.firsts.get(tenant);
    if (known !== undefined && Date.now() < known.until) return known.microseconds;
    // A slower transaction may still add one before the present ones.
    const times = [1_000 * (Date.now() - transactionMilliseconds)];
    for (const owner of this.owners) {
      const found = await this.select(connection, tenant, "written_at", owner, "ORDER BY written_at LIMIT 1");
      times.push(...found.map((row) => Number(row.written_at)));
    }
    const microseconds = Math.min(...times);
    this.firsts.set(tenant, { microseconds, until: Date.now() + searchMilliseconds });
    return microseconds;
  }

  private async select(
    connection: SqlConnection,
    tenant: string | undefined,
    columns: string,
    owner: string,
    rest: string,
    values: unknown[] = [],
  ): Promise<Row[]> {
    const { condition, values: own } = ownedBy(tenant);
    // Lets Vitess read all shards of this keyspace even if tenants share another one. Other databases treat it as a comment.
    const sql = `SELECT /*vt+ ALLOW_SCATTER */ ${columns} FROM omega_outbox WHERE ${condition}service = ? ${rest}`;
    return (await this.database.run(connection, sql, [...own, owner, ...values])).rows;
  }

  private async remove(connection: SqlConnection, tenant: string | undefined, ids: readonly string[]): Promise<number> {
    if (ids.length === 0) return 0;
    const { condition, values } = ownedBy(tenant);
    // Without the hint MySQL scans a table that has few other rows. It then locks all of them, and deadlocks with writers.
    const sql = `DELETE /*+ INDEX(omega_outbox PRIMARY) */ FROM omega_outbox WHERE ${condition}id IN (${marksFor(ids)})`;
    await this.database.run(connection, sql, [...values, ...ids]);
    return ids.length;
  }

  /** @returns the ids of stored events */
  private async publish(rows: readonly Row[]): Promise<string[]> {
    const byAggregate = new Map<string, EventEnvelope[]>();
    for (const { aggregate_id: aggregateId, event } of rows) {
      const events = byAggregate.get(String(aggregateId)) ?? [];
      byAggregate.set(String(aggregateId), [...events, JSON.parse(String(event)) as EventEnvelope]);
    }
    return (await Promise.all([...byAggregate].map((each) => this.publishInOrder(...each)))).flat();
  }

  /** @returns the ids of stored events. If brokers refuse one, the later events of its aggregate wait. */
  private async publishInOrder(aggregateId: string, events: readonly EventEnvelope[]): Promise<string[]> {
    const stored: string[] = [];
    for (const event of events) {
      try {
        await this.options.publisher.send(event, aggregateId);
        stored.push(event.id);
      } catch (error) {
        const { id, type } = event;
        this.log({ level: "error", message: "event is not published", id, type, aggregateId, error: String(error) });
        this.held.set(aggregateId, Date.now() + idleMilliseconds);
        break;
      }
    }
    return stored;
  }
}

/** PostgreSQL's SQLSTATE `lock_not_available`. */
const lockedByOthers = "55P03";

/** The column takes 64 characters. */
const ownerOf = (service: string, region: string): string => {
  const name = `${service}@${region}`;
  return name.length <= 64 ? name : createHash("sha256").update(name).digest("hex");
};
