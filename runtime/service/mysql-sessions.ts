import type { SqlConnection, SqlPool } from "../events";
import { keepaliveMilliseconds } from "../events/database";
import { isRefusedStatement } from "../events/database-errors";
import { discard, keyOf, type PooledConnection, takeFrom } from "../events/drivers";
import { sessionOf } from "../events/sessions";
import { send } from "../events/watchdog";

export interface SessionLimits {
  /** For a transaction's whole time. 0 leaves it to Vitess' tablet. */
  totalMilliseconds: number;
  /** For its silence. 0 leaves both limits to the server. */
  idleMilliseconds: number;
}

interface LastLoan {
  totalMilliseconds: number;
  /** By `performance.now()`. After it the server may be closing the connection. */
  usableUntil: number;
}

const loans = new WeakMap<object, LastLoan>();

/**
 * Lends a connection whose transaction ends by itself if this process freezes. MySQL closes a silent connection. Vitess ignores
 * that setting, and can only limit a transaction's whole time.
 */
export async function lendLimited(pool: SqlPool, limits: SessionLimits): Promise<PooledConnection> {
  const { totalMilliseconds, idleMilliseconds } = limits;
  const connection = await takeFrom(pool);
  if (idleMilliseconds === 0) return connection;
  const last = loans.get(keyOf(connection));
  if (last !== undefined && performance.now() > last.usableUntil) {
    discard(connection);
    return lendLimited(pool, limits);
  }
  try {
    const session = await sessionOf(connection, pool);
    const isVitess = session.product === "vitess";
    if (isVitess && (last?.totalMilliseconds ?? 0) !== totalMilliseconds) {
      await setIfKnown(connection, `transaction_timeout = ${totalMilliseconds}`);
    }
    if (last === undefined && idleMilliseconds < (session.idleMilliseconds ?? 0)) {
      await setIfKnown(connection, `wait_timeout = ${Math.ceil(idleMilliseconds / 1_000)}`);
    }
    const usableUntil = isVitess ? Infinity : performance.now() + idleMilliseconds - keepaliveMilliseconds;
    loans.set(keyOf(connection), { totalMilliseconds, usableUntil });
    return connection;
  } catch (error) {
    discard(connection);
    throw error;
  }
}

/** Older versions of Vitess lack `transaction_timeout`: https://github.com/vitessio/vitess/pull/18560 */
async function setIfKnown(connection: SqlConnection, setting: string): Promise<void> {
  await send(connection, `SET ${setting}`).catch((error: unknown) => {
    if (!isRefusedStatement(error)) throw error;
  });
}
