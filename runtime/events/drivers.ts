// What differs between `pg` and `mysql2/promise`.
import type { EventEmitter } from "node:events";
import type { Socket } from "node:net";
import type { SqlConnection } from "./open-transaction";

interface MySqlPool {
  getConnection(): Promise<SqlConnection & { release(): void; destroy(): void }>;
}

interface PostgreSqlPool {
  connect(): Promise<SqlConnection & { release(destroy?: boolean): void; destroy?: never }>;
}

/** A pool of `mysql2/promise`, or of `pg`. */
export type SqlPool = MySqlPool | PostgreSqlPool;

export interface PooledConnection extends SqlConnection {
  release(isBroken?: boolean): void;
  destroy?(): void;
}

export type Row = Record<string, unknown>;

/** The rows found, and the number of changed rows. */
export interface Result {
  rows: Row[];
  changed: number;
}

/** A user's wrapper of a driver may have none of these. */
interface Internals extends Partial<Pick<EventEmitter, "on" | "listeners">> {
  connection?: { stream?: Partial<Socket> };
  processID?: number;
  threadId?: number;
}

/** An object that lives as long as the connection. `mysql2` wraps a connection anew each time that it lends it. */
export const keyOf = (connection: object): object => (connection as Internals).connection ?? connection;

export const socketOf = (connection: object): Partial<Socket> | undefined =>
  (connection as Internals).connection?.stream;

/** The session's id by the handshake. Behind a pooler it isn't the server's. */
export const announcedIdOf = (connection: object): number | undefined =>
  (connection as Internals).processID ?? (connection as Internals).threadId;

export const takeFrom = (pool: SqlPool): Promise<PooledConnection> =>
  "getConnection" in pool ? pool.getConnection() : pool.connect();

/** Closes a connection instead of returning it to its pool. */
export function discard(connection: PooledConnection): void {
  if (connection.destroy === undefined) connection.release(true);
  else connection.destroy();
  destroySocket(connection);
}

/** Its statements fail. The drivers themselves would wait for the server to close its side. */
export function destroySocket(connection: object): void {
  listen(connection);
  socketOf(connection)?.destroy?.();
}

export function postgreSqlResult(answer: unknown): Result {
  const { rows, rowCount } = answer as { rows: Row[]; rowCount: number | null };
  return { rows, changed: rowCount ?? 0 };
}

export function mySqlResult(answer: unknown): Result {
  const [result] = answer as [Row[] | { affectedRows: number }];
  return Array.isArray(result) ? { rows: result, changed: 0 } : { rows: [], changed: result.affectedRows };
}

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

function listen(connection: Internals): void {
  if (connection.listeners?.("error").includes(ignore) === false) connection.on?.("error", ignore);
}
