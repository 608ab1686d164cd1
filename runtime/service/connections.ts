import type { Socket } from "node:net";
import type { SqlPool } from "../events";
import { outliveConnections, socketOf, takeFrom } from "../events/drivers";
import { orTimeout } from "../events/pause";
import { asOutage } from "./outages";

export type Closable = SqlPool & { end(): Promise<unknown> };

/** A connection as `mysql2` or `pg` lends it. */
interface Lent {
  release(isBroken?: boolean): void;
  /** Of `mysql2`. */
  destroy?(): void;
  /** Of `pg`. */
  end?(): Promise<void>;
}

interface Opened {
  pool: Promise<Closable>;
  lent: Set<Lent>;
  /** Those who have a connection or wait for one. */
  users: number;
  /** Called when the last user has gone. */
  allBack?: () => void;
}

/** How long a replaced or stopped pool waits for its connections. */
const graceMilliseconds = 30_000;

/** Connections that can be replaced while others use them. */
export class Connections {
  readonly pool: SqlPool;
  private current: Opened | undefined;
  private isReplacing = false;
  private readonly sockets = new Set<Partial<Socket>>();

  constructor(
    isPostgreSql: boolean,
    private readonly open: () => Promise<Closable>,
    private readonly grace: number = graceMilliseconds,
  ) {
    const connect = async () => (await this.lend()) as never;
    this.pool = isPostgreSql ? { connect } : { getConnection: connect };
  }

  /**
   * Returns at once. The next user gets a new connection. Old ones are closed when their users return them, or after the grace
   * period. Until then it isn't done again: a slow database must not get ever more connections.
   */
  renew(): void {
    if (this.isReplacing || this.current === undefined) return;
    this.isReplacing = true;
    const old = this.current;
    this.current = undefined;
    void this.retire(old).finally(() => {
      this.isReplacing = false;
    });
  }

  async stop(): Promise<void> {
    const old = this.current;
    this.current = undefined;
    const ended = old?.pool.then((pool) => pool.end()).catch(() => undefined);
    if (ended !== undefined) await orTimeout(this.grace, ended);
    // A silent one never closes, and would keep the process alive.
    for (const socket of this.sockets) socket.unref?.();
  }

  private async lend(): Promise<Lent> {
    const opened = (this.current ??= { pool: this.open(), lent: new Set(), users: 0 });
    const leave = () => {
      opened.users -= 1;
      if (opened.users === 0) opened.allBack?.();
    };
    opened.users += 1;
    const connection = await this.take(opened.pool).catch((error: unknown) => {
      leave();
      throw error;
    });
    opened.lent.add(connection);
    const back =
      <Values extends unknown[]>(end: (...values: Values) => void) =>
      (...values: Values) => {
        end.apply(connection, values);
        if (opened.lent.delete(connection)) leave();
      };
    connection.release = back(connection.release);
    if (connection.destroy !== undefined) connection.destroy = back(connection.destroy);
    return connection;
  }

  private async take(opening: Promise<Closable>): Promise<Lent> {
    const pool = await opening;
    outliveConnections(pool);
    const connection = await takeFrom(pool).catch((error: unknown) => {
      throw asOutage(error);
    });
    const socket = socketOf(connection);
    if (socket !== undefined && !this.sockets.has(socket)) {
      this.sockets.add(socket);
      socket.once?.("close", () => this.sockets.delete(socket));
    }
    return connection;
  }

  private async retire(old: Opened): Promise<void> {
    const pool = await old.pool.catch(() => undefined);
    if (pool === undefined) return;
    await new Promise<void>((resolve) => {
      old.allBack = resolve;
      if (old.users === 0) resolve();
      else setTimeout(resolve, this.grace).unref();
    });
    for (const connection of old.lent) {
      if (connection.destroy === undefined) void connection.end?.();
      else connection.destroy();
    }
    await orTimeout(this.grace, pool.end()).catch(() => undefined);
  }
}
