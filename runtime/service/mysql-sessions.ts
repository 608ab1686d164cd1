import type { SqlConnection } from "../events";
import { silenceMilliseconds } from "../events/database";

/** A connection as `mysql2/promise` lends it. Only the inner one is the same each time. */
export interface MySqlConnection extends SqlConnection {
  connection: object;
  release(): void;
  destroy(): void;
}

interface Session {
  isVitess: boolean;
  /** Vitess' `transaction_timeout`. 0 leaves it to the tablet. */
  milliseconds: number;
  lentAt: number;
}

const sessions = new WeakMap<object, Session>();

/**
 * Lends a connection whose transaction ends by itself if this process freezes. MySQL closes a silent connection. Vitess ignores
 * that setting, and can only limit a transaction's whole time.
 *
 * @param milliseconds that limit, or 0 if the work has none
 */
export async function lendLimited(
  lend: () => Promise<MySqlConnection>,
  milliseconds: number,
): Promise<MySqlConnection> {
  const connection = await lend();
  const known = sessions.get(connection.connection);
  // The server may be closing it just now.
  if (known?.isVitess === false && performance.now() - known.lentAt > silenceMilliseconds - 5_000) {
    connection.destroy();
    return lendLimited(lend, milliseconds);
  }
  try {
    const session = known ?? (await begin(connection));
    if (session.isVitess && session.milliseconds !== milliseconds) {
      await connection.query(`SET transaction_timeout = ${milliseconds}`);
    }
    sessions.set(connection.connection, { isVitess: session.isVitess, milliseconds, lentAt: performance.now() });
    return connection;
  } catch (error) {
    connection.destroy();
    throw error;
  }
}

async function begin(connection: SqlConnection): Promise<Omit<Session, "lentAt">> {
  const [rows] = (await connection.query("SELECT @@version AS version")) as [{ version: string }[]];
  const isVitess = rows[0]?.version.includes("Vitess") === true;
  if (!isVitess) await connection.query(`SET wait_timeout = ${silenceMilliseconds / 1_000}`);
  return { isVitess, milliseconds: 0 };
}
