import type { SqlConnection } from "../events";
import { scopeOf } from "./database";
import { withScope } from "./scope";

interface RowLock {
  /** The end of the last change that was asked for. */
  released?: Promise<void>;
  /** Changes that the running change has started, and that haven't ended. */
  awaited: Set<{ lock: RowLock }>;
  /** How often the transaction has written the row. */
  writes: number;
}

/** By transaction and row. */
const locks = new WeakMap<SqlConnection, Map<string, RowLock>>();

function lockOf(connection: SqlConnection, row: string): RowLock {
  const rows = locks.get(connection) ?? new Map<string, RowLock>();
  const lock = rows.get(row) ?? { awaited: new Set(), writes: 0 };
  locks.set(connection, rows.set(row, lock));
  return lock;
}

function waitsFor(first: RowLock, held: RowLock): boolean {
  const reached = new Set([first]);
  for (const { awaited } of reached) for (const { lock } of awaited) reached.add(lock);
  return reached.has(held);
}

/**
 * Runs one transaction's changes of a row one after the other, e.g. those of a `Promise.all`. The database's lock keeps out only
 * other transactions. A change within a change of the same row doesn't wait: `claimRow` guards those.
 *
 * @throws if changes would wait for each other
 */
export async function withRowLock<Result>(
  connection: SqlConnection,
  table: string,
  id: string,
  change: () => Promise<Result>,
): Promise<Result> {
  const scope = scopeOf("An entity");
  const { lockedRows = [] } = scope;
  const row = `${table}/${id}`;
  if (lockedRows.includes(row)) return change();
  const lock = lockOf(connection, row);
  const outerRow = lockedRows.at(-1);
  const outer = outerRow === undefined ? undefined : lockOf(connection, outerRow);
  if (outer !== undefined && waitsFor(lock, outer)) {
    throw new Error(
      `Deadlock within one transaction: the changes of ${outerRow} and ${row} wait for each other. Await one before you start the other.`,
    );
  }
  const request = { lock };
  outer?.awaited.add(request);
  const run = (): Promise<Result> => withScope({ ...scope, lockedRows: [...lockedRows, row] }, change);
  const result = lock.released?.then(run) ?? run();
  const release = (): void => {
    outer?.awaited.delete(request);
    lock.awaited.clear();
  };
  lock.released = result.then(release, release);
  return result;
}

/**
 * Call it just before reading a row, and its result just before writing the row. That throws if the transaction has written the row
 * in between, e.g. from a callback or a hook.
 */
export function claimRow(connection: SqlConnection, table: string, id: string): () => void {
  const lock = lockOf(connection, `${table}/${id}`);
  const { writes } = lock;
  return () => {
    if (lock.writes !== writes) {
      throw new Error(
        `${table}/${id} was changed while its own callback or before hook ran, and that change would be lost. Make one change after the other, or use an after hook.`,
      );
    }
    lock.writes += 1;
  };
}
