import { waitFor } from "../../../rehearsal/cluster/api/wait";
import { Workplace } from "../../../rehearsal/operators/vitess/workplace";
import { EventOutbox, EventPublisher, type SqlPool } from "../../../runtime/events";
import { Database } from "../../../runtime/events/database";
import { documentedTables, startPostgreSql } from "../kafka/databases";
import { orderCreated, schemas } from "../kafka/services";
import { poolOf } from "../kafka/store";

jest.setTimeout(300_000);

const place = new Workplace();
let pool: ReturnType<typeof poolOf>;

beforeAll(async () => {
  pool = poolOf(await startPostgreSql(place, documentedTables()));
});
afterAll(async () => {
  await pool.end();
  await place.remove();
});

const run = async (sql: string, values: unknown[] = []) => {
  const database = new Database({ pool });
  return (await database.connected((connection) => database.run(connection, sql, values))).rows;
};

/** Brokers have tests of their own. */
function replica(region: string | undefined, seen: string[], own: SqlPool = pool): EventOutbox {
  const connection = { brokers: ["127.0.0.1:1"], authentication: { username: "order", password: "" } };
  const routes = { publishes: { "order.*": "orders" }, subscriptions: [] };
  const publisher = new EventPublisher({ service: "order", connection, routes, schemas });
  jest.spyOn(publisher, "send").mockImplementation(async ({ id }) => void seen.push(`${region}: ${id}`));
  return new EventOutbox({ publisher, database: { pool: own, ...(region === undefined ? {} : { region }) } });
}

async function add(outbox: EventOutbox): Promise<string> {
  const database = new Database({ pool });
  return database.connected((connection) =>
    database.transaction(connection, undefined, async () => (await outbox.add(connection, orderCreated("o-1"))).id),
  );
}

const isEmpty = async () => (await run("SELECT id FROM omega_outbox")).length === 0;

/** As on several readers of Aurora, whose advisory locks know nothing of each other. */
const withoutAdvisoryLocks = (): SqlPool => ({
  connect: async () => {
    if (!("connect" in pool)) throw new Error("This is no pool of PostgreSQL.");
    const lent = await pool.connect();
    const query = async (sql: string, values?: unknown[]) =>
      sql.includes("advisory") ? { rows: [{ taken: true }], rowCount: 1 } : lent.query(sql, values);
    return { query, release: (isBroken?: boolean) => lent.release(isBroken) };
  },
});

test("each region publishes what it wrote, once and in order, although its replicas use different servers", async () => {
  const seen: string[] = [];
  const regions = ["us-east", "eu-west"];
  const replicas = regions.flatMap((region) => [1, 2, 3].map(() => replica(region, seen, withoutAdvisoryLocks())));
  const old = await add(replica(undefined, []));
  const written: string[] = [];
  for (let index = 0; index < 40; index += 1) {
    const region = regions[index % 2];
    written.push(`${region}: ${await add(replicas[3 * (index % 2)] ?? replica(region, seen))}`);
  }
  for (const each of replicas) each.start();
  await waitFor("the outbox to be empty", isEmpty, 60);
  await Promise.all(replicas.map((each) => each.stop()));
  // Of a version that noted no region: published by one of them.
  expect(seen.filter((each) => each.endsWith(old))).toHaveLength(1);
  for (const region of regions) {
    const of = (all: string[]) => all.filter((each) => each.startsWith(region) && !each.endsWith(old));
    expect(of(seen)).toEqual(of(written));
  }
});

test("a look doesn't pass all events that were published while another transaction was open", async () => {
  const seen: string[] = [];
  const looks: [string, unknown[]][] = [];
  const watched: SqlPool = {
    connect: async () => {
      if (!("connect" in pool)) throw new Error("This is no pool of PostgreSQL.");
      const lent = await pool.connect();
      const query = (sql: string, values: unknown[] = []) => {
        if (sql.includes("aggregate_id, event FROM omega_outbox")) looks.push([sql, values]);
        return lent.query(sql, values);
      };
      return { query, release: (isBroken?: boolean) => lent.release(isBroken) };
    },
  };
  const database = new Database({ pool });
  await database.connected(async (other) => {
    await other.query("BEGIN ISOLATION LEVEL REPEATABLE READ");
    await other.query("SELECT count(*) FROM omega_outbox");
    // Published during the last three hours.
    await run(`INSERT INTO omega_outbox SELECT 'old-' || n, 'o-1', 'order',
      CAST(extract(epoch FROM clock_timestamp()) * 1000000 AS BIGINT) - CAST(1000000 AS BIGINT) * (3 * 3600 - n / 2), '{}' FROM generate_series(1, 20000) n`);
    await run("DELETE FROM omega_outbox");
    const outbox = replica(undefined, seen, watched);
    await add(outbox);
    outbox.start();
    await waitFor("the event", async () => seen.length > 0, 60);
    await outbox.stop();
    const [sql, values] = looks.at(-1) ?? ["", []];
    const plan = await run(`EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) ${sql}`, values);
    const [{ Plan: root }] = plan[0]?.["QUERY PLAN"] as [{ Plan: Record<string, number> }];
    const pages = Number(root?.["Shared Hit Blocks"]) + Number(root?.["Shared Read Blocks"]);
    // One page of the index has hundreds of events, and each event is in a page of the table.
    expect(pages).toBeLessThan(100);
    await other.query("ROLLBACK");
  });
});
