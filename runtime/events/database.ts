import type { EventEmitter } from "node:events";
import { type OpenTransaction, type SqlConnection, transactions } from "./open-transaction";

export type { SqlConnection };

interface MySqlPool {
  getConnection(): Promise<SqlConnection & { release(): void; destroy(): void }>;
}

interface PostgreSqlPool {
  connect(): Promise<SqlConnection & { release(destroy?: boolean): void; destroy?: never }>;
}

/** A pool of `mysql2/promise`, or of `pg`. */
export type SqlPool = MySqlPool | PostgreSqlPool;

export type ConnectionOf<Pool extends SqlPool> = Pool extends { getConnection(): Promise<infer Connection> }
  ? Connection
  : // The pool of `pg` can also be given a callback.
    Pool extends { connect: { (): Promise<infer Connection>; (callback: infer _Callback): void } }
    ? Connection
    : SqlConnection;

/** The service's own database. */
export interface EventDatabase<Pool extends SqlPool = SqlPool> {
  pool: Pool;
  /**
   * Ids of the tenants, only where they share tables (`DATABASE_TENANT_ISOLATION` is `shared-database`). The metadata `tenantId`
   * says to which one an event belongs.
   */
  tenants?: () => Promise<readonly string[]>;
  /**
   * Name of this region, only where services of several regions write to the same tables (`DATABASE_REGION`). Each region then
   * publishes its own events.
   */
  region?: string;
}

export type Row = Record<string, unknown>;

/**
 * Keeps the process alive when connections are lost. Clients also report that as an event, and Node ends a process in which nobody
 * listens to it. The next query fails, or gets another connection.
 */
export function outliveConnections(pool: SqlPool & Partial<EventEmitter>): void {
  if (pool.listeners === undefined || pool.listeners("acquire").includes(listen)) return;
  pool.on?.("error", ignore);
  // Before the connection is lent: the next bytes from the server may already be an error.
  pool.on?.("acquire", listen);
}

const ignore = (): void => undefined;

const listen = (connection: EventEmitter): void => {
  if (!connection.listeners("error").includes(ignore)) connection.on("error", ignore);
};

/** `?` stands for a value. */
export type Statement = readonly [sql: string, values?: readonly unknown[]];

/** The rows found, and the number of changed rows. */
export interface Result {
  rows: Row[];
  changed: number;
}

/** A query of one table. */
export interface Selection {
  columns: string;
  table: string;
  condition: Statement;
}

/**
 * Most milliseconds from an event's writing to its commit. If a transaction takes longer, later events of its aggregate may be
 * published first.
 */
export const transactionMilliseconds = 660_000;
/** The database ends a transaction that is silent for so long, so that a frozen process or a lost node keeps no locks. */
export const silenceMilliseconds = 30_000;
/** A live process says so much more often, also while its work waits for something else. */
const keepaliveMilliseconds = 5_000;

/** Lets Vitess read all shards of this keyspace even if tenants share another one. Other databases treat it as a comment. */
export const allShards = "/*vt+ ALLOW_SCATTER */";

/** Runs the same statements on MySQL and on PostgreSQL. `?` stands for a value. */
export class Database<Pool extends SqlPool> {
  readonly isPostgreSql: boolean;

  constructor(private readonly database: EventDatabase<Pool>) {
    this.isPostgreSql = !("getConnection" in database.pool);
    outliveConnections(database.pool);
  }

  /** Tenants with separate rows. Undefined stands for a table without tenants. */
  async tenants(): Promise<readonly (string | undefined)[]> {
    return (await this.database.tenants?.()) ?? [undefined];
  }

  /** @throws if tenants share the tables and the event doesn't name one */
  tenantOf({ type, metadata = {} }: { type: string; metadata?: Record<string, string> }): string | undefined {
    if (this.database.tenants === undefined) return undefined;
    const { tenantId } = metadata;
    if (tenantId !== undefined) return tenantId;
    throw new Error(`${type} has no metadata.tenantId, and tenants share the tables.`);
  }

  async run(connection: SqlConnection, sql: string, values: readonly unknown[] = []): Promise<Result> {
    if (this.isPostgreSql) {
      let count = 0;
      const numbered = sql.replaceAll("?", () => `$${(count += 1)}`);
      return resultOf(await connection.query(numbered, [...values]));
    }
    const [result] = (await connection.query(sql, [...values])) as [Row[] | { affectedRows: number }];
    return Array.isArray(result) ? { rows: result, changed: 0 } : { rows: [], changed: result.affectedRows };
  }

  /**
   * Runs statements in order, each in a transaction of its own. On PostgreSQL all take one round trip.
   *
   * @param settings of PostgreSQL, e.g. `jit = off`
   */
  runAll(
    tenant: string | undefined,
    statements: readonly Statement[],
    settings: readonly string[] = [],
  ): Promise<Result[]> {
    return this.connected(async (connection) => {
      if (!this.isPostgreSql) return this.inTurn(connection, statements);
      const begin = beginning(tenant, settings);
      const all = statements.flatMap((statement): Statement[] => [...begin, statement, ["COMMIT"]]);
      const results = await this.inTurn(connection, all);
      return results.filter((_, index) => index % (begin.length + 2) === begin.length);
    });
  }

  /**
   * Runs a query for each of the tenants. Each row has `tenant_id`, unless the table has no tenants. PostgreSQL takes one statement
   * for all. Vitess' tablets refuse a statement that names more than one, so MySQL takes one for each.
   *
   * @param tenants as `tenants()` gives them
   */
  async selectForAll(tenants: readonly (string | undefined)[], selection: Selection): Promise<Row[]> {
    const { columns, table } = selection;
    const [condition, values = []] = selection.condition;
    if (this.isPostgreSql && tenants[0] !== undefined) {
      // Row-level security shows one tenant at a time. OFFSET keeps the planner from reading the rows before it is set.
      const each = `SELECT set_config('omega.tenant_id', id, true) AS tenant_id FROM unnest(ARRAY[${marksFor(tenants)}]) id`;
      const own = `SELECT ${columns} FROM ${table} WHERE tenant_id = tenant.tenant_id AND ${condition} OFFSET 0`;
      const all: Statement = [`SELECT * FROM (${each}) tenant, LATERAL (${own}) own`, [...tenants, ...values]];
      return (await this.runAll(tenants[0], [all], ["jit = off"])).flatMap(({ rows }) => rows);
    }
    const found: Row[][] = [];
    for (const tenant of tenants) {
      const owner = ownedBy(tenant);
      const sql = `SELECT ${allShards} ${columns} FROM ${table} WHERE ${owner.condition}${condition}`;
      const [result] = await this.runAll(tenant, [[sql, [...owner.values, ...values]]]);
      found.push((result?.rows ?? []).map((row) => ({ ...row, tenant_id: tenant })));
    }
    return found.flat();
  }

  /** Lends a connection. After an error it is closed, because its state is unknown. */
  async connected<Value>(work: (connection: ConnectionOf<Pool>) => Promise<Value>): Promise<Value> {
    const { pool } = this.database;
    const connection = await ("getConnection" in pool ? pool.getConnection() : pool.connect());
    let isUsable = false;
    try {
      const result = await work(connection as ConnectionOf<Pool>);
      isUsable = true;
      return result;
    } finally {
      if (isUsable) connection.release();
      else if (connection.destroy) connection.destroy();
      else connection.release(true);
    }
  }

  /**
   * Commits the work's changes, unless it throws or returns false.
   *
   * @param first statements that run before the work, which gets their results. On PostgreSQL they take no round trip
   * @throws if a statement has failed, even if the work caught the error: PostgreSQL then commits nothing
   */
  async transaction<Value>(
    connection: SqlConnection,
    tenant: string | undefined,
    work: (first: Result[]) => Promise<Value>,
    first: readonly Statement[] = [],
  ): Promise<Value> {
    const begin: Statement[] = this.isPostgreSql
      ? beginning(tenant, [`idle_in_transaction_session_timeout = ${silenceMilliseconds}`])
      : [["BEGIN"]];
    const open: OpenTransaction = { committed: [], isBorrowed: false, pending: 0 };
    const results = await this.inTurn(connection, [...begin, ...first]);
    transactions.set(connection, open);
    const keepalive = this.keepAlive(connection);
    let result: Value;
    try {
      result = await work(results.slice(begin.length));
    } finally {
      clearInterval(keepalive);
      transactions.delete(connection);
    }
    const ended = (await connection.query(result === false ? "ROLLBACK" : "COMMIT")) as
      | { command?: string }
      | undefined;
    if (result === false) return result;
    if (ended?.command === "ROLLBACK") {
      throw new Error("Nothing was committed, because a statement of the transaction had failed.");
    }
    for (const callback of open.committed) callback();
    return result;
  }

  /** A transaction that has lasted too long is left to the server's own limits. */
  private keepAlive(connection: SqlConnection): NodeJS.Timeout {
    const until = performance.now() + transactionMilliseconds;
    let isAsking = false;
    const timer = setInterval(() => {
      if (isAsking) return;
      isAsking = true;
      const isLast = performance.now() > until;
      if (isLast) clearInterval(timer);
      const sql = isLast && this.isPostgreSql ? "SET LOCAL idle_in_transaction_session_timeout TO DEFAULT" : "SELECT 1";
      void Promise.allSettled([connection.query(sql)]).then(() => (isAsking = false));
    }, keepaliveMilliseconds);
    return timer.unref();
  }

  private async inTurn(connection: SqlConnection, statements: readonly Statement[]): Promise<Result[]> {
    if (this.isPostgreSql) {
      // PostgreSQL takes several statements at once only without parameters.
      const answer = await connection.query(statements.map(withLiterals).join("; "));
      return (Array.isArray(answer) ? answer : [answer]).map(resultOf);
    }
    const results: Result[] = [];
    for (const [sql, values] of statements) results.push(await this.run(connection, sql, values));
    return results;
  }
}

const beginning = (tenant: string | undefined, settings: readonly string[]): Statement[] => [
  ["BEGIN"],
  ...settings.map((setting): Statement => [`SET LOCAL ${setting}`]),
  ...(tenant === undefined ? [] : [["SET LOCAL omega.tenant_id = ?", [tenant]] as const]),
];

function resultOf(answer: unknown): Result {
  const { rows, rowCount } = answer as { rows: Row[]; rowCount: number | null };
  return { rows, changed: rowCount ?? 0 };
}

function withLiterals([sql, values = []]: Statement): string {
  let index = 0;
  return sql.replaceAll("?", () => literalOf(values[index++]));
}

/** An escape string of PostgreSQL, whatever `standard_conforming_strings` says. Like a parameter, it gets its type from its place. */
function literalOf(value: unknown): string {
  if (value === null || value === undefined) return "NULL";
  if (value instanceof Date) return literalOf(value.toISOString());
  if (Buffer.isBuffer(value)) return literalOf(`\\x${value.toString("hex")}`);
  const text = typeof value === "string" ? value : JSON.stringify(value);
  // The server refuses \000 as invalid data, as it does in a parameter.
  return `E'${text.replace(/['\\]/g, "$&$&").replaceAll("\0", "\\000")}'`;
}

/** Start of a condition, and of a row, where tenants share the table. */
export const ownedBy = (tenant: string | undefined) =>
  tenant === undefined
    ? { condition: "", column: "", mark: "", values: [] }
    : { condition: "tenant_id = ? AND ", column: "tenant_id, ", mark: "?, ", values: [tenant] };

export const marksFor = (values: readonly unknown[]): string => values.map(() => "?").join(", ");
