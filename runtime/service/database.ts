import { AsyncResource } from "node:async_hooks";
import { readFileSync } from "node:fs";
import { isIP } from "node:net";
import { bulkhead, type IPolicy } from "cockatiel";
import type { EventDatabase, SqlConnection, SqlPool } from "../events";
import { Database, idleLimitOf, type Row, type Selection } from "../events/database";
import { borrowing } from "../events/open-transaction";
import { isDisconnection, isReadOnly } from "../events/database-errors";
import { CallerTimeouts, send, timeouts } from "../events/watchdog";
import { awsPassword } from "./aws-password";
import { type Closable, Connections } from "./connections";
import { ReadingRegionError, ServiceError } from "./errors";
import { unlessAborted } from "./escalation";
import { InvalidationTable } from "./invalidation-table";
import { missing } from "./missing";
import { lendLimited } from "./mysql-sessions";
import { asOutage, withStatus } from "./outages";
import { currentScope, type InnerScope, noteWrite, withTransactionScope } from "./scope";
import type { DatabaseSettings } from "./settings";

/** Time for a handler's transaction to begin and to commit. */
const commitMilliseconds = 10_000;

/** The service's database: its connections, the tenant of each row, and the open transaction. */
export class ServiceDatabase {
  /** Whether each row belongs to a tenant. */
  readonly hasTenants: boolean;
  readonly isPostgreSql: boolean;
  /** Undefined unless one region at a time takes writes. */
  readonly failover: { region: string; regions: readonly string[] } | undefined;
  /** For the outbox and the inbox. */
  readonly events: EventDatabase;
  private readonly writers: Connections;
  private readonly readers: Connections;
  private readonly database: Database<SqlPool>;
  private readonly replica: Database<SqlPool>;
  private readonly classes: ReadonlyMap<string, IPolicy>;
  private hasReaderAnswered = false;

  constructor(
    private readonly settings: DatabaseSettings,
    private readonly tenants: () => readonly string[],
    private readonly idleTransactionMilliseconds?: number,
    private readonly suspendedTenants: () => readonly string[] = () => [],
  ) {
    this.hasTenants = settings.DATABASE_TENANT_ISOLATION !== undefined;
    this.isPostgreSql = settings.DATABASE_DIALECT === "postgresql";
    const { DATABASE_REGION: region, DATABASE_FAILOVER_REGIONS: regions } = settings;
    this.failover = region === undefined || regions === undefined ? undefined : { region, regions };
    const writer = [settings.DATABASE_WRITER_HOST, settings.DATABASE_WRITER_PORT, settings.DATABASE_NAME] as const;
    const reader = [
      settings.DATABASE_READER_HOST,
      settings.DATABASE_READER_PORT,
      settings.DATABASE_READER_NAME,
    ] as const;
    const isSame = reader.every((part, index) => part === writer[index]);
    this.writers = new Connections(this.isPostgreSql, () => this.open(...writer));
    this.readers = isSame ? this.writers : new Connections(this.isPostgreSql, () => this.open(...reader));
    this.events = {
      pool: this.limited(this.writers, 0),
      tenants: this.hasTenants ? async () => tenants() : undefined,
      region,
      idleTransactionMilliseconds,
    };
    this.database = new Database(this.events);
    this.replica = new Database({ pool: this.limited(this.readers, 0) });
    const shares = Object.entries(settings.DATABASE_POOL_BY_BULKHEAD);
    this.classes = new Map(shares.map(([name, connections]) => [name, bulkhead(connections, Infinity)]));
  }

  /** Commits all changes of the work together, in the open transaction or in one of its own. */
  async transaction<Result>(work: (connection: SqlConnection) => Promise<Result>): Promise<Result> {
    const scope = scopeOf("A transaction");
    if (scope.connection !== undefined) return work(scope.connection);
    const tenant = this.tenantOf(scope);
    const committed: NonNullable<InnerScope["committed"]> = [];
    const limits = new CallerTimeouts(scope);
    const inScope = (connection: SqlConnection) =>
      withTransactionScope({ ...scope, connection, committed }, () => work(connection));
    const transact = async (lent: SqlConnection) => {
      let ended: { result: Result } | { error: unknown } | undefined;
      const attempt = async (): Promise<boolean> => {
        try {
          ended = { result: await unlessAborted(scope.signal, borrowing(lent, inScope, scope.signal)) };
          noteWrite(scope);
          return true;
        } catch (error) {
          // The connection is closed: work may still be running on it, or it leads to a server that isn't the writer any more.
          if (scope.signal.aborted || isReadOnly(error)) throw error;
          ended = { error };
          return false;
        }
      };
      await this.database.transaction(lent, tenant, attempt, [], limits);
      return ended;
    };
    const outcome = await this.inClass(scope, () => this.database.connected(transact, limits));
    if (outcome === undefined || "error" in outcome) throw withStatus(outcome?.error, scope);
    for (const after of committed) await after();
    return outcome.result;
  }

  /**
   * Runs a transaction that changes the tenant's data. The gateway checks a suspension only when a request begins, so this checks it
   * for each write, and again before the commit.
   *
   * @throws ServiceError with status 403 if the tenant is suspended
   */
  write<Result>(work: (connection: SqlConnection) => Promise<Result>): Promise<Result> {
    return this.transaction((connection) => {
      const scope = scopeOf("A transaction");
      this.assertNotSuspended(scope);
      scope.committing?.push(async () => this.assertNotSuspended(scope));
      return work(connection);
    });
  }

  /** Reads in the open transaction, from the writer if the caller asks for that, or else from the replicas that the stack allows. */
  async read(sql: string, values: unknown[]): Promise<Row[]> {
    const scope = scopeOf("An entity");
    if (scope.connection !== undefined) return (await this.run(scope.connection, sql, values)).rows;
    const tenant = this.tenantOf(scope);
    const needsWriter = this.failover !== undefined && scope.consistency === "strong";
    const source = needsWriter ? this.database : this.replica;
    const [result] = await this.inClass(scope, () =>
      source.runAll(tenant, [[sql, values]], [], new CallerTimeouts(scope)),
    );
    return result?.rows ?? [];
  }

  /** Reads the rows of many tenants from the writer. */
  selectForAll(tenants: readonly string[], selection: Selection): Promise<Row[]> {
    return this.database.selectForAll(tenants, selection);
  }

  invalidationTable(service: string): InvalidationTable {
    return new InvalidationTable(service, this.database, this.replica);
  }

  /** For an inbox whose handlers take at most so many milliseconds. */
  eventsWithin(milliseconds: number): EventDatabase {
    return { ...this.events, pool: this.limited(this.writers, milliseconds + commitMilliseconds) };
  }

  /** Runs one statement. `?` stands for a value. */
  run(connection: SqlConnection, sql: string, values: unknown[]): ReturnType<Database<SqlPool>["run"]> {
    return this.database.run(connection, sql, values);
  }

  /** @throws ServiceError with status 403 if rows have tenants, but the scope has no valid one */
  tenantOf({ tenant }: InnerScope): string | undefined {
    if (!this.hasTenants) return undefined;
    if (tenant === undefined)
      throw new ServiceError(403, "No tenant is named, by the request's token or by the event.");
    if (this.tenants().includes(tenant)) return tenant;
    throw new ServiceError(403, `There is no tenant "${tenant}".`);
  }

  /**
   * False in a region that only reads. Where all regions take writes, it doesn't ask the database.
   *
   * @throws if the database can't be reached
   */
  async isWriter(): Promise<boolean> {
    if (this.failover === undefined) return true;
    return this.acceptsWrites().catch((error: unknown) => {
      if (isReadOnly(error)) return false;
      throw error;
    });
  }

  /**
   * Like `isWriter`, but also false if only the host for writes fails. A reading region must start whatever that host does.
   *
   * @throws if the host for reads fails too
   */
  async canWrite(): Promise<boolean> {
    try {
      return await this.isWriter();
    } catch (error) {
      if (this.readers === this.writers) throw error;
      await this.checkReader();
      return false;
    }
  }

  /** @throws if a database can't be reached, or the one for writes only reads although it should write */
  async check(): Promise<void> {
    if (this.readers !== this.writers) await this.checkReader();
    if (this.failover !== undefined) {
      // In a reading region the host for writes has no server.
      await this.isWriter();
    } else if (!(await this.acceptsWrites())) {
      throw new Error(`${this.settings.DATABASE_WRITER_HOST} accepts no writes`);
    }
  }

  /** New connections read the files and the password again. A reader that has passed its check keeps its connections. */
  reconnect(): void {
    this.writers.renew();
    if (!this.hasReaderAnswered) this.readers.renew();
  }

  async stop(): Promise<void> {
    await Promise.all([this.writers.stop(), this.readers.stop()]);
  }

  /** Lets event handlers pass: they finish work that was accepted before, and their events would become dead letters. */
  private assertNotSuspended({ tenant, isForEvent }: InnerScope): void {
    if (tenant === undefined || isForEvent === true || !this.suspendedTenants().includes(tenant)) return;
    throw new ServiceError(403, "This tenant is suspended.");
  }

  private async checkReader(): Promise<void> {
    this.hasReaderAnswered = false;
    await this.replica.connected((connection) => send(connection, "SELECT 1"));
    this.hasReaderAnswered = true;
  }

  private async acceptsWrites(): Promise<boolean> {
    const sql = this.isPostgreSql ? readOnly.postgreSql : readOnly.mySql;
    const refusal = new Error("The server accepts no writes.");
    try {
      await this.database.connected(async (connection) => {
        const { rows } = await this.database.run(connection, sql, [], timeouts.short);
        // That closes the connection. The next one may lead to a new writer.
        if (rows.length > 0) throw refusal;
      });
      return true;
    } catch (error) {
      if (error === refusal) return false;
      throw error;
    }
  }

  private limited({ pool }: Connections, totalMilliseconds: number): SqlPool {
    if (!("getConnection" in pool)) return pool;
    const limits = { totalMilliseconds, idleMilliseconds: idleLimitOf(this.idleTransactionMilliseconds) };
    return { getConnection: () => lendLimited(pool, limits) } as SqlPool;
  }

  /**
   * Each class of work has its own share of the connections.
   *
   * @throws ServiceError with status 503 if the work needs the writer, and that is in another region
   */
  private async inClass<Result>(scope: InnerScope, work: () => Promise<Result>): Promise<Result> {
    const share = this.classes.get(scope.bulkhead);
    try {
      return await (share === undefined ? work() : share.execute(AsyncResource.bind(work)));
    } catch (error) {
      if (isDisconnection(error)) throw withStatus(asOutage(error), scope);
      if (this.failover === undefined || !isReadOnly(error)) throw withStatus(error, scope);
      throw withStatus(new ReadingRegionError(this.failover.region), scope);
    }
  }

  private async open(host: string, port: number, database: string): Promise<Closable> {
    const { DATABASE_USERNAME: user, DATABASE_POOL_SIZE: size, DATABASE_CA_FILE: authority } = this.settings;
    const tls = authority === undefined ? {} : { ca: readFileSync(authority, "utf8") };
    // By default `mysql2` accepts the certificate of any host. An IP address it would compare with the name `localhost`.
    const ssl = this.settings.DATABASE_TLS ? { ...tls, verifyIdentity: isIP(host) === 0 } : undefined;
    const login = { host, port, user, database };
    const { DATABASE_PASSWORD: given } = this.settings;
    if (this.isPostgreSql) {
      const { Pool } = await import("pg").catch(missing("pg"));
      const password = given ?? (await awsPassword(host, port, user));
      return new Pool({ ...login, password, max: size, ssl: ssl ?? false, connectionTimeoutMillis: 5_000 });
    }
    const { createPool } = await import("mysql2/promise").catch(missing("mysql2"));
    // Without `supportBigNumbers` a BIGINT above 2^53 is rounded. With it, it is a string.
    return createPool({
      ...login,
      password: given,
      connectionLimit: size,
      timezone: "Z",
      supportBigNumbers: true,
      ssl,
    });
  }
}

/** Statements that find a row if the server accepts no writes. In Aurora's reading regions it does, because it forwards them. */
const readOnly = {
  postgreSql: "SELECT 1 WHERE current_setting('transaction_read_only') = 'on'",
  mySql: "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('read_only', 'innodb_read_only') AND Value = 'ON'",
};

export function scopeOf(what: string): InnerScope {
  const scope = currentScope();
  if (scope !== undefined) return scope;
  throw new Error(`${what} needs a request or an event; elsewhere, use service.within({ tenant }, …).`);
}
