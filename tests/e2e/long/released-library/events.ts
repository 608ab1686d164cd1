/** What docs/events.md has promised since the first release, and docs/outbox.md since the second. */

import * as library from "omega-platform/runtime/events";
import { Pool } from "pg";
import { failureOf, log, printResults, until } from "./results";

const { EventConsumer, EventInbox, EventOutbox, EventPublisher, eventSettings } = library;
const common = { service: "order", schemas: JSON.parse(process.env.SCHEMAS ?? ""), log, ...eventSettings(process.env) };
const publisher = new EventPublisher(common);
const pool = new Pool(JSON.parse(process.env.STORE ?? ""));
const database = { pool, tenants: async () => ["acme"] };
const received: library.EventEnvelope[] = [];

const cancelled = (reason: string) => ({
  type: "order.cancelled",
  version: 1,
  aggregateId: "o-1",
  data: { orderId: "o-1", reason },
  metadata: { tenantId: "acme" },
});
const next = (count: number) => until(() => received.length >= count).then(() => received.splice(0));

async function handle(event: library.EventEnvelope): Promise<void> {
  received.push(event);
  if (JSON.stringify(event.data).includes("fails")) throw new Error("The bank is closed.");
}

const events = {
  async "an event and its answer arrive"() {
    await publisher.start();
    await new EventConsumer({ ...common, handlers: { "order.cancelled": handle }, onFailure: console.error }).start();
    const cause = await publisher.publish({ ...cancelled("late"), correlationId: "request-1" });
    await publisher.publish({ ...cancelled("later"), cause });
    return next(2);
  },
  "a failed event is retried": () => publisher.publish(cancelled("fails")).then(() => next(2)),
  "an invalid event": () => publisher.publish({ ...cancelled(""), data: {} }).catch(failureOf),
  "an event outside the contract": () =>
    publisher.publish({ ...cancelled("late"), type: "payment.failed" }).catch(failureOf),
  "a wrong password"() {
    const connection = { ...common.connection, authentication: { username: "order", password: "wrong" } };
    return new EventPublisher({ ...common, connection }).start().catch(failureOf);
  },
};

const tables = {
  async "the outbox publishes what is committed"() {
    const outbox = new EventOutbox({ publisher, database, log });
    outbox.start();
    const connection = await pool.connect();
    for (const end of ["rollback", "commit"]) {
      await connection.query("BEGIN; SET LOCAL omega.tenant_id = acme");
      await outbox.add(connection, cancelled(end));
      await connection.query(end);
    }
    connection.release();
    return next(1).finally(() => outbox.stop());
  },
  async "the inbox rolls a failure back, and skips a duplicate"() {
    const counts: unknown[] = [];
    const handler = new EventInbox({ service: "payment", database }).once(async ({ id }, connection) => {
      await connection.query("INSERT INTO effects VALUES ('acme', $1, $2)", [counts.length, id]);
      counts.push((await connection.query("SELECT count(*) FROM effects")).rows);
      if (counts.length === 1) throw new RangeError();
    });
    const event = publisher.envelope(cancelled("late"));
    return [await handler(event).catch(failureOf), await handler(event), await handler(event), counts];
  },
  async "the database's stricter idle limit"() {
    const strict = new Pool({ ...JSON.parse(process.env.STORE ?? ""), idle_in_transaction_session_timeout: 20_000 });
    let rows: unknown;
    const handler = new EventInbox({ service: "payment", database: { ...database, pool: strict } }).once(
      async (_, connection) => {
        rows = (await connection.query("SHOW idle_in_transaction_session_timeout")).rows;
      },
    );
    await handler(publisher.envelope(cancelled("late")));
    return rows;
  },
};

void printResults("EventOutbox" in library ? { ...events, ...tables } : events);
