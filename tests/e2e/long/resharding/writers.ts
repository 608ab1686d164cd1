import { setTimeout as sleep } from "node:timers/promises";
import { createPool, type Pool } from "mysql2/promise";
import { waitFor } from "../../../../cli/rehearsal/cluster/api/wait";
import { EventInbox, EventOutbox, EventPublisher } from "../../../../runtime/events";
import type { Vitess } from "../../../harness/vitess";
import { orderCreated, schemas } from "../../kafka/services";
import { keyspace } from "./updates";

const aggregates = Array.from({ length: 16 }, (_, index) => `aggregate-${index}`);
const seededRows = 30_000;

/**
 * A service that never stops writing: four connections insert orders, and a consumer handles events with the library's inbox and
 * outbox. Each repeats a failed write until it is confirmed.
 */
export class Writers {
  /** Ids of confirmed orders. */
  readonly orders: string[] = [];
  /** Ids of handled events. */
  readonly handled: string[] = [];
  /** What the outbox sent. Each event has the number of its aggregate's changes as its order's id. */
  readonly published: { aggregateId: string; change: number }[] = [];
  private period = { writes: 0, longestPauseMilliseconds: 0, failures: new Map<string, number>() };
  private readonly pool: Pool;
  private readonly publisher: EventPublisher;
  private readonly outbox: EventOutbox;
  private readonly inbox: EventInbox<Pool>;
  private running: Promise<void>[] = [];
  private isStopping = false;
  private hasEnded = false;

  /** @param tenants if they share the tables */
  constructor(
    vitess: Vitess,
    private readonly tenants?: string[],
  ) {
    this.pool = createPool({ ...vitess.login(keyspace, keyspace), connectionLimit: 8 });
    const database = { pool: this.pool, ...(tenants === undefined ? {} : { tenants: async () => tenants }) };
    const connection = { brokers: ["127.0.0.1:1"], authentication: { username: keyspace, password: "" } };
    const routes = { publishes: { "order.*": "orders" }, subscriptions: [] };
    this.publisher = new EventPublisher({ service: keyspace, connection, routes, schemas });
    // Brokers have tests of their own.
    jest.spyOn(this.publisher, "send").mockImplementation(async ({ data }, aggregateId) => {
      this.published.push({ aggregateId, change: Number((data as { id: string }).id) });
    });
    this.outbox = new EventOutbox({ publisher: this.publisher, database, log: () => undefined });
    this.inbox = new EventInbox({ service: keyspace, database });
  }

  async start(): Promise<void> {
    await this.pool.query(
      ...this.insert(
        "aggregates",
        "id, changes",
        aggregates.map((id) => [id, 0]),
      ),
    );
    for (let first = 0; first < seededRows; first += 1000) {
      const ids = Array.from({ length: 1000 }, (_, index) => `seeded-${first + index}`);
      await this.pool.query(
        ...this.insert(
          "orders",
          "id, code",
          ids.map((id) => [id, `code-${id}`]),
        ),
      );
      this.orders.push(...ids);
    }
    this.outbox.start();
    this.running = [...[1, 2, 3, 4].map((writer) => this.insertOrders(writer)), this.handleEvents()];
  }

  /** Waits until each writer has got through, and tells what they saw since the last call. */
  async report(): Promise<string> {
    const [orders, handled] = [this.orders.length, this.handled.length];
    await waitFor("writes", async () => this.orders.length > orders + 100 && this.handled.length > handled + 10, 120);
    const { writes, longestPauseMilliseconds, failures } = this.period;
    this.period = { writes: 0, longestPauseMilliseconds: 0, failures: new Map() };
    const failed = [...failures].map(([message, count]) => `\n    ${count} failed: ${message}`).join("");
    return `${writes} writes, the longest took ${Math.round(longestPauseMilliseconds)} ms${failed}`;
  }

  async stopWriting(): Promise<void> {
    this.isStopping = true;
    await Promise.all(this.running);
  }

  async end(): Promise<void> {
    this.isStopping = this.hasEnded = true;
    await this.outbox.stop();
    await this.pool.end();
  }

  /** The same id always has the same tenant. */
  tenantOf(id: string): string | undefined {
    return this.tenants?.[Number(/\d+$/.exec(id)?.[0]) % this.tenants.length];
  }

  private insert(table: string, columns: string, rows: [string, unknown][]): [string, unknown[]] {
    if (this.tenants === undefined) return [`INSERT INTO ${table} (${columns}) VALUES ?`, [rows]];
    return [
      `INSERT INTO ${table} (tenant_id, ${columns}) VALUES ?`,
      [rows.map((row) => [this.tenantOf(row[0]), ...row])],
    ];
  }

  private async insertOrders(writer: number): Promise<void> {
    for (let number = 0; !this.isStopping; number++) {
      const id = `writer-${writer}-${number}`;
      await this.confirmed(async (isRepeated) => {
        try {
          await this.pool.query(...this.insert("orders", "id, code", [[id, `code-${id}`]]));
        } catch (error) {
          // The earlier try was committed, and its answer lost.
          if (!isRepeated || (error as { code?: string }).code !== "ER_DUP_ENTRY") throw error;
        }
      });
      this.orders.push(id);
    }
  }

  private async handleEvents(): Promise<void> {
    const redeliveries: (() => Promise<unknown>)[] = [];
    for (let number = 0; !this.isStopping; number++) {
      const id = aggregates[number % aggregates.length] ?? "";
      const tenantId = this.tenantOf(id);
      const [where, key] = tenantId === undefined ? ["id = ?", [id]] : ["tenant_id = ? AND id = ?", [tenantId, id]];
      const handle = this.inbox.once(async (cause, connection) => {
        await connection.query(`UPDATE aggregates SET changes = changes + 1 WHERE ${where}`, key);
        const [rows] = await connection.query(`SELECT changes FROM aggregates WHERE ${where}`, key);
        const change = String((rows as [{ changes: number }])[0].changes);
        await this.outbox.add(connection, {
          ...orderCreated(change),
          aggregateId: id,
          metadata: cause.metadata,
          cause,
        });
      });
      const event = this.publisher.envelope({ ...orderCreated(id), metadata: { tenantId: tenantId ?? "acme" } });
      await this.confirmed(async () => handle(event));
      this.handled.push(event.id);
      // Brokers deliver some events again, also much later.
      if (number % 50 === 0) redeliveries.push(async () => handle(event));
    }
    for (const redeliver of redeliveries) await this.confirmed(redeliver);
  }

  private async confirmed(write: (isRepeated: boolean) => Promise<unknown>): Promise<void> {
    const began = performance.now();
    for (let isRepeated = false; ; isRepeated = true) {
      try {
        await write(isRepeated);
        break;
      } catch (error) {
        if (this.hasEnded) return;
        const message = String(error)
          .replace(/[0-9a-f]*-[0-9a-f]*\.primary|\d+/g, "…")
          .slice(0, 160);
        this.period.failures.set(message, (this.period.failures.get(message) ?? 0) + 1);
        await sleep(100);
      }
    }
    this.period.writes++;
    this.period.longestPauseMilliseconds = Math.max(this.period.longestPauseMilliseconds, performance.now() - began);
    await sleep(50);
  }
}
