import { setTimeout as sleep } from "node:timers/promises";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { Workplace } from "../../harness/workplace";
import {
  EventInbox,
  EventOutbox,
  type EventPublisher,
  type NewEvent,
  OutageError,
  type SqlConnection,
} from "../../../runtime/events";
import { Database } from "../../../runtime/events/database";
import { envelopeOf } from "../../../runtime/events/envelope";
import { ServiceDatabase } from "../../../runtime/service/database";
import { boundedListener } from "../../../runtime/service/requests";
import { withScope } from "../../../runtime/service/scope";
import { type Loss, SilentProxy } from "../../harness/silent-proxy";
import { patientLimits, scopeOf, Servers } from "../../runtime/service/fixture";
import { documentedTables, type Server, serviceTables, startMySql, startPostgreSql } from "../kafka/databases";
import { orderCreated } from "../kafka/services";
import { poolOf } from "../kafka/store";
import { databaseSettings } from "./database-settings";

// The cases mostly wait, so they run together. Each has its own proxy and pool.

jest.setTimeout(120_000);

describe.each([
  ["PostgreSQL", startPostgreSql],
  ["MySQL", startMySql],
])("on %s", (_, start) => {
  const place = new Workplace();
  const endings: (() => unknown)[] = [];
  let server: Server;

  beforeAll(async () => {
    server = await start(place, [...documentedTables(), ...serviceTables]);
  });
  afterAll(async () => {
    await Promise.allSettled(endings.map(async (end) => end()));
    await place.remove();
  });

  /** Without a limit for idle transactions, only the library can free a silent connection's locks. */
  async function proxied() {
    const proxy = await new SilentProxy(server.connection.port).start();
    const store = { ...server, connection: { ...server.connection, port: proxy.port } };
    const pool = poolOf(store);
    endings.push(() => proxy.stop());
    endings.push(() => pool.end());
    const options = { pool, idleTransactionMilliseconds: 0 };
    return {
      proxy,
      store,
      options,
      database: new Database(options),
      inbox: new EventInbox({ service: "payment", database: options }),
    };
  }

  const newEvent = () => envelopeOf(orderCreated("o-1"), "order");
  const sleeping = (seconds: number) => `SELECT ${server.dialect === "mysql" ? "SLEEP" : "pg_sleep"}(${seconds})`;

  test.concurrent("slow statements of a handler and of the library outlast the timeout", async () => {
    const { inbox, database } = await proxied();
    const handler = inbox.once(async (_event, connection) => void (await connection.query(sleeping(13))));
    const [, results] = await Promise.all([handler(newEvent()), database.runAll(undefined, [[sleeping(13)]])]);
    expect(results[0]?.rows).toHaveLength(1);
  });

  test.concurrent("a server that is cut off is an outage, for open connections and for new ones", async () => {
    const { proxy, inbox } = await proxied();
    const handler = inbox.once(async () => undefined);
    await handler(newEvent());
    proxy.isCutOff = true;
    await Promise.all([newEvent(), newEvent()].map((event) => expect(handler(event)).rejects.toThrow(OutageError)));
    proxy.isCutOff = false;
    await handler(newEvent());
  });

  test.concurrent.each<[Loss, string]>([
    ["answer", "INTO effects"],
    ["answer", "INTO omega_inbox"],
    ["request", "COMMIT"],
    ["answer", "COMMIT"],
  ])("a lost %s of %s is an outage, and the event has one effect", async (loss, text) => {
    const { proxy, inbox, database } = await proxied();
    const handler = inbox.once(async ({ id }, connection) => {
      await connection.query(`INSERT INTO effects (id, event_id) VALUES ('${crypto.randomUUID()}', '${id}')`);
    });
    await handler(newEvent());
    void proxy.silence((request) => request.includes(text), loss);
    const event = newEvent();
    await expect(handler(event)).rejects.toThrow(OutageError);
    await handler(event);
    const [effects] = await database.runAll(undefined, [["SELECT id FROM effects WHERE event_id = ?", [event.id]]]);
    expect(effects?.rows).toHaveLength(1);
  });

  test.concurrent("a relay whose deletion gets no answer says so, and goes on", async () => {
    const { proxy, options, database } = await proxied();
    const send = jest.fn();
    const log = jest.fn();
    const publisher = { service: "order", envelope: (event: NewEvent) => envelopeOf(event, "order"), send };
    const outbox = new EventOutbox({ publisher: publisher as unknown as EventPublisher, database: options, log });
    const add = (id: string) => database.connected((connection) => outbox.add(connection, orderCreated(id)));
    const silenced = proxy.silence((request) => request.includes("DELETE"), "answer");
    outbox.start();
    await add("first");
    await silenced;
    await add("second");
    await waitFor("the second event", async () => send.mock.calls.length === 2, 60).finally(() => outbox.stop());
    expect(log).toHaveBeenCalledWith(expect.objectContaining({ message: "outbox is not published" }));
  });

  test.concurrent("a service's transaction without a caller ends too, and frees its row", async () => {
    const { proxy, store } = await proxied();
    const database = new ServiceDatabase(databaseSettings(store), () => ["acme"], 0);
    const insert = (connection: SqlConnection) =>
      database.run(connection, "INSERT INTO aggregates VALUES ('a', 1)", []);
    const write = () => withScope(scopeOf(), () => database.transaction(insert));
    void proxy.silence((request) => request.includes("INSERT"), "answer");
    await expect(write()).rejects.toThrow(OutageError);
    expect(await write()).toMatchObject({ changed: 1 });
    await database.stop();
  });

  /** A service whose requests run the given work. */
  async function served() {
    const { proxy, store } = await proxied();
    const database = new ServiceDatabase(databaseSettings(store), () => ["acme"], 0);
    const servers = new Servers();
    endings.push(() => Promise.all([servers.stop(), database.stop()]));
    const settings = { name: "order", bulkhead: "standard", accepts: { standard: patientLimits } };
    const options = { settings, userOf: undefined, log: () => undefined };
    const statusOf = async (work: () => Promise<unknown>): Promise<number> => {
      const url = await servers.start(
        boundedListener((_request, response) => work().then(() => response.end()), options),
      );
      return (await fetch(url, { headers: { "x-omega-tenant": "acme" } })).status;
    };
    const insert = (connection: SqlConnection) =>
      database.run(connection, "INSERT INTO aggregates VALUES (?, 1)", [crypto.randomUUID()]);
    return { proxy, database, statusOf, write: () => database.transaction(insert) };
  }

  test.concurrent("a request gets 503 if the database is lost before a commit, or is down", async () => {
    const { proxy, database, statusOf, write } = await served();
    void proxy.silence((request) => request.includes("INSERT"), "answer").then(() => proxy.stop());
    expect(await statusOf(write)).toBe(503);
    expect(await statusOf(write)).toBe(503);
    expect(await statusOf(() => database.read("SELECT 1", []))).toBe(503);
    // Frameworks answer errors themselves, by this field.
    await expect(withScope(scopeOf(), write)).rejects.toMatchObject({ status: 503, code: "ECONNREFUSED" });
  });

  test.concurrent("a request gets 503 if the database is lost during a read", async () => {
    const { proxy, database, statusOf } = await served();
    void proxy.silence((request) => request.includes("SELECT 42"), "answer").then(() => proxy.stop());
    expect(await statusOf(() => database.read("SELECT 42", []))).toBe(503);
  });

  test.concurrent("a request gets 500 if its commit has no answer, so that nobody repeats it", async () => {
    const { proxy, statusOf, write } = await served();
    void proxy.silence((request) => request.includes("COMMIT"), "answer").then(() => proxy.stop());
    expect(await statusOf(write)).toBe(500);
  });

  test.concurrent("a request gets 500 for its own mistakes, and for an outage after its first commit", async () => {
    const { proxy, database, statusOf, write } = await served();
    const wrong = () => database.read("SELECT nothing FROM nowhere", []);
    expect([await statusOf(wrong), await statusOf(() => database.transaction(wrong))]).toEqual([500, 500]);
    const twice = async (): Promise<void> => {
      await write();
      proxy.stop();
      await write();
    };
    expect(await statusOf(twice)).toBe(500);
  });

  test.each([
    [undefined, "30"],
    [45_000, "45"],
    [0, "0|28800"],
  ])("idleTransactionMilliseconds of %s sets the session's limit", async (milliseconds, seconds) => {
    const database = new ServiceDatabase(databaseSettings(server), () => ["acme"], milliseconds);
    const setting = database.isPostgreSql ? "current_setting('idle_in_transaction_session_timeout')" : "@@wait_timeout";
    const read = () => database.read(`SELECT ${setting} AS idle`, []);
    const [row] = await withScope(scopeOf(), () => database.transaction(read)).finally(() => database.stop());
    expect(String(row?.idle)).toMatch(new RegExp(`^(${seconds})s?$`));
  });

  if (start === startPostgreSql) {
    test("a stricter limit of the database stays", async () => {
      const connection = { ...server.connection, options: "-c idle_in_transaction_session_timeout=100" };
      const pool = poolOf({ ...server, connection });
      endings.push(() => pool.end());
      const handler = new EventInbox({ service: "payment", database: { pool } }).once(() => sleep(2_000));
      await expect(handler(newEvent())).rejects.toThrow(OutageError);
    });
  }
});
