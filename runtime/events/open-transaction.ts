import { setImmediate as nextTurn } from "node:timers/promises";
import { isConflict, isRolledBack } from "./database-errors";

/** Common methods of connections from `mysql2/promise` and `pg`. */
export interface SqlConnection {
  query(sql: string, values?: unknown[]): Promise<unknown>;
}

export interface OpenTransaction {
  /** The driver's own connection. */
  lent: SqlConnection;
  committed: (() => void)[];
  /** Whether the work can't reach the connection after its end. */
  isBorrowed: boolean;
  /** The borrower's statements that have no answer yet. */
  pending: number;
  /** Changes of which only a part may be written. */
  unfinished: number;
}

/** Those that this library has begun. */
export const transactions = new WeakMap<SqlConnection, OpenTransaction>();

/** @returns false, and never calls it, if the connection's transaction wasn't begun by this library */
export function afterCommit(connection: SqlConnection, callback: () => void): boolean {
  return transactions.get(connection)?.committed.push(callback) !== undefined;
}

export const isBorrowed = (connection: SqlConnection): boolean => transactions.get(connection)?.isBorrowed === true;

export const isBusy = (connection: SqlConnection): boolean => (transactions.get(connection)?.pending ?? 0) > 0;

/** Writes a row and its event. Once the row is written, the borrowed transaction doesn't commit without the event. */
export async function writeBoth(
  connection: SqlConnection,
  row: () => Promise<unknown>,
  event: () => Promise<unknown>,
): Promise<void> {
  const open = transactions.get(connection) ?? { unfinished: 0 };
  open.unfinished += 1;
  try {
    await row();
  } catch (error) {
    open.unfinished -= 1;
    throw error;
  }
  await event();
  open.unfinished -= 1;
}

/**
 * Lends a connection for the time of the work. Calls that weren't awaited must not reach its next user. Statements are sent one at
 * a time, so that none runs after the server has rolled the transaction back.
 *
 * @param signal after which no statement is sent
 * @throws the server's reason for a rollback, even if the work caught it
 */
export async function borrowing<Value>(
  lent: SqlConnection,
  work: (connection: SqlConnection) => Promise<Value>,
  signal?: AbortSignal,
): Promise<Value> {
  const open = transactions.get(lent) ?? { lent, committed: [], pending: 0, unfinished: 0 };
  let isOver = false;
  let aborted: unknown;
  let last: Promise<unknown> = Promise.resolve();
  const ended = (): Error => new Error("The transaction has ended: await everything that belongs to it.");
  const send: SqlConnection["query"] = async (sql, values) => {
    if (isRolledBack(aborted)) throw aborted;
    if (signal?.aborted === true) throw ended();
    try {
      const result = await lent.query(sql, values);
      // PostgreSQL has gone back to a savepoint.
      aborted = undefined;
      return result;
    } catch (error) {
      if (isConflict(error) || isRolledBack(error)) aborted = error;
      throw aborted ?? error;
    }
  };
  const connection: SqlConnection = {
    query: async (sql, values) => {
      if (isOver) throw ended();
      open.pending += 1;
      const result = last.then(() => send(sql, values)).finally(() => (open.pending -= 1));
      last = result.catch(() => undefined);
      return result;
    },
  };
  if (transactions.has(lent)) transactions.set(connection, Object.assign(open, { isBorrowed: true }));
  let result: Value;
  try {
    result = await work(connection);
  } finally {
    isOver = true;
    await last;
  }
  if (aborted !== undefined) throw aborted;
  // The last answer may not have reached its caller yet.
  if (open.unfinished > 0) await nextTurn();
  if (open.unfinished > 0) {
    throw new Error(
      "Nothing was committed, because an entity was changed without its event. Await each change, and let its error pass.",
    );
  }
  return result;
}
