import type { SqlConnection } from "../events";
import { scopeOf } from "./database";
import { withScope } from "./scope";

/** By transaction and row: the end of the last change that was asked for. */
const lastChanges = new WeakMap<SqlConnection, Map<string, Promise<unknown>>>();

/**
 * Runs one transaction's changes of a row one after the other, e.g. those of a `Promise.all`. The database's lock keeps out only
 * other transactions. A change within a change of the same row doesn't wait.
 */
export function withRowLock<Result>(
  connection: SqlConnection,
  table: string,
  id: string,
  change: () => Promise<Result>,
): Promise<Result> {
  const scope = scopeOf("An entity");
  const { lockedRows = [] } = scope;
  const row = `${table}/${id}`;
  if (lockedRows.includes(row)) return change();
  const rows = lastChanges.get(connection) ?? new Map<string, Promise<unknown>>();
  const run = (): Promise<Result> => withScope({ ...scope, lockedRows: [...lockedRows, row] }, change);
  const result = rows.get(row)?.then(run) ?? run();
  // Without the result, which a large transaction would keep in memory.
  lastChanges.set(
    connection,
    rows.set(
      row,
      Promise.allSettled([result]).then(() => undefined),
    ),
  );
  return result;
}
