// What the server behind a connection is and can do. Other products speak the protocols of PostgreSQL and MySQL too.
import { isRefusedStatement } from "./database-errors";
import {
  announcedIdOf,
  discard,
  keyOf,
  mySqlResult,
  postgreSqlResult,
  type Row,
  socketOf,
  type SqlPool,
} from "./drivers";
import type { SqlConnection } from "./open-transaction";
import { acquire, type RemoteSession, send, type Timeouts, timeouts, watchdogOf } from "./watchdog";

export interface Session {
  /** `compatible` speaks PostgreSQL's protocol with another planner, as CockroachDB and YugabyteDB do. */
  product: "postgresql" | "compatible" | "mysql" | "vitess";
  /** The server's own limit for an idle transaction. Infinity if it has none, undefined if it lacks the setting. */
  idleMilliseconds: number | undefined;
}

/** Statements about a session, for another connection. */
interface Inquiry {
  /** Finds no row on another server. The column `activity` is `busy`, `idle`, `gone` or `unknown`. */
  activity: string;
  termination: string;
}

type Ask = (sql: string) => Promise<Row | undefined>;
type Description = Session & { inquiry?: Inquiry };

/** The answer of a session that has been idle for less may still be on its way. */
const idleSeconds = 2;
const inquiryTimeouts: Timeouts = { quietSeconds: 2, totalSeconds: 5 };

const sessions = new WeakMap<object, Session>();

export const knownSession = (connection: SqlConnection): Session | undefined => sessions.get(keyOf(connection));

/** Asks once for each connection. It must have no open transaction. */
export async function sessionOf(connection: SqlConnection, pool: SqlPool): Promise<Session> {
  const known = knownSession(connection);
  if (known !== undefined) return known;
  // A user's wrapper may be a new object for each loan, so the first one answers for its pool.
  const isWrapper = announcedIdOf(connection) === undefined;
  const session = (isWrapper ? sessions.get(pool) : undefined) ?? (await examine(connection, pool));
  if (isWrapper) sessions.set(pool, session);
  sessions.set(keyOf(connection), session);
  return session;
}

async function examine(connection: SqlConnection, pool: SqlPool): Promise<Session> {
  // The kernel then notices a lost host, also during a user's own statement.
  socketOf(connection)?.setKeepAlive?.(true, 1_000 * timeouts.short.quietSeconds);
  const describe = "getConnection" in pool ? describeMySql : describePostgreSql;
  const { inquiry, ...session } = await describe(asking(connection, pool, timeouts.short), announcedIdOf(connection));
  if (inquiry !== undefined) watchdogOf(connection).remote = remoteSession(pool, inquiry);
  return session;
}

/** Its function returns the first row of the last statement, or undefined if the server refuses. */
function asking(connection: SqlConnection, pool: SqlPool, limits: Timeouts): Ask {
  return async (sql) => {
    try {
      const answer = await send(connection, sql, limits);
      return ("getConnection" in pool ? mySqlResult(answer) : postgreSqlResult([answer].flat().at(-1))).rows[0];
    } catch (error) {
      if (isRefusedStatement(error)) return undefined;
      throw error;
    }
  };
}

async function describePostgreSql(ask: Ask, id: number | undefined): Promise<Description> {
  const limit = "SELECT setting FROM pg_settings WHERE name = 'idle_in_transaction_session_timeout'";
  const server = await ask(`SELECT version() AS version, (${limit}) AS idle`);
  const idleMilliseconds = typeof server?.idle === "string" ? Number.parseInt(server.idle) || Infinity : undefined;
  if (!/^PostgreSQL (?!\S*-YB-)/.test(String(server?.version))) return { product: "compatible", idleMilliseconds };
  const started = microseconds("pg_postmaster_start_time()");
  const own = await ask(`SELECT pg_backend_pid() AS id, ${started} AS started, ${microseconds("now()")} AS now`);
  if (own === undefined || Number(own.id) !== id) return { product: "postgresql", idleMilliseconds };
  // Only the login itself may see its sessions. A later session may have the same id.
  const select = "SET LOCAL ROLE NONE; SELECT";
  const from = `FROM pg_stat_activity WHERE pid = ${id} AND coalesce(${microseconds("backend_start")}, 0) <= ${Number(own.now)}`;
  const state = `CASE WHEN wait_event = 'ClientWrite' THEN 'unknown' WHEN state = 'active' THEN 'busy'
    WHEN state LIKE 'idle%' AND state_change < now() - interval '${idleSeconds} s' THEN 'idle' ELSE 'unknown' END`;
  const inquiry = {
    activity: `${select} coalesce((SELECT ${state} ${from}), 'gone') AS activity WHERE ${started} = ${Number(own.started)}`,
    termination: `${select} pg_terminate_backend(pid) ${from}`,
  };
  return { product: "postgresql", idleMilliseconds, inquiry };
}

const microseconds = (time: string): string => `CAST(extract(epoch FROM ${time}) * 1000000 AS BIGINT)`;

async function describeMySql(ask: Ask, id: number | undefined): Promise<Description> {
  const version = String((await ask("SELECT @@version AS version"))?.version);
  if (/Vitess|PlanetScale/i.test(version)) return { product: "vitess", idleMilliseconds: undefined };
  const limit = await ask("SELECT @@wait_timeout AS seconds");
  const idleMilliseconds = limit === undefined ? undefined : 1_000 * Number(limit.seconds);
  const server = "CRC32(CONCAT(@@hostname, ':', @@port))";
  const list = "information_schema.processlist";
  const own = await ask(
    `SELECT id AS id, CRC32(host) AS client, ${server} AS server FROM ${list} WHERE id = CONNECTION_ID()`,
  );
  if (own === undefined || Number(own.id) !== id) return { product: "mysql", idleMilliseconds };
  // After a restart another session may have the same id.
  const from = `FROM ${list} WHERE id = ${id} AND CRC32(host) = ${Number(own.client)}`;
  const state = `CASE WHEN command <> 'Sleep' THEN 'busy' WHEN time >= ${idleSeconds} THEN 'idle' ELSE 'unknown' END`;
  const inquiry = {
    activity: `SELECT COALESCE((SELECT ${state} ${from}), 'gone') AS activity FROM DUAL WHERE ${server} = ${Number(own.server)}`,
    termination: `KILL ${id}`,
  };
  return { product: "mysql", idleMilliseconds, inquiry };
}

function remoteSession(pool: SqlPool, inquiry: Inquiry): RemoteSession {
  const elsewhere = async (
    limits: Timeouts,
    work: (ask: Ask) => Promise<Row | undefined>,
  ): Promise<Row | undefined> => {
    const connection = await acquire(pool, limits).catch(() => undefined);
    if (connection === undefined) return undefined;
    try {
      const row = await work(asking(connection, pool, limits));
      connection.release();
      return row;
    } catch {
      discard(connection);
      return undefined;
    }
  };
  return {
    activity: async () => {
      const activity = (await elsewhere(inquiryTimeouts, (ask) => ask(inquiry.activity)))?.activity;
      if (activity === "idle" || activity === "gone") return "idle";
      return activity === "busy" ? "busy" : "unknown";
    },
    terminate: async () => {
      await elsewhere(timeouts.short, async (ask) => {
        const found = await ask(inquiry.activity);
        return found === undefined || found.activity === "gone" ? undefined : ask(inquiry.termination);
      });
    },
  };
}
