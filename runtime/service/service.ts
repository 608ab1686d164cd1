import { randomUUID } from "node:crypto";
import {
  createServer,
  type IncomingMessage,
  maxHeaderSize,
  type RequestListener,
  type Server,
  type ServerResponse,
} from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { type EventEnvelope, type EventHandler, type EventSchemas, type Log, readEventSchemas } from "../events";
import { isRefusal, isUnsupported, reasonText } from "../events/broker-errors";
import { toStandardOutput } from "../events/kafka";
import { connectStore, ServiceCache } from "./cache";
import { cacheHeaders } from "./cache-headers";
import { keyOf } from "./cache-keys";
import { asIfCached } from "./cache-values";
import { type CallOptions, ServiceCalls } from "./calls";
import { scopeOf, ServiceDatabase } from "./database";
import { Entities, type EntityHooks } from "./entities";
import { messageOf, ServiceError } from "./errors";
import { EventWork, type ServiceEvent } from "./event-work";
import { connectFlags, type FlagValue, type ServiceFlags } from "./flags";
import { type Dependency, HealthMonitor, type ServiceHealth } from "./health";
import { asksForFeed, type InvalidationFeed } from "./invalidation-feed";
import type { InvalidationTable } from "./invalidation-table";
import { type Invalidation, Invalidations } from "./invalidations";
import { RegionInvalidations } from "./region-invalidations";
import { boundedListener, type Listener } from "./requests";
import { currentScope, type InnerScope, neverAborted, type Scope, withScope } from "./scope";
import {
  type CacheSettings,
  createSuspensionReader,
  hasFeed,
  type ServiceSettings,
  serviceSettings,
  tenantsReader,
} from "./settings";
import { TenantStorage } from "./storage";
import { readStorageSettings } from "./storage-settings";
import { startTelemetry } from "./telemetry";

/** As much as the service's proxy accepts. Node's own 16 KiB would refuse requests that the gateway has passed. */
const mostHeaderBytes = 128 * 1024;

/** As long as the gateway lets a stream last. Node's own limit would end an upload after five minutes. */
const streamUploadMilliseconds = 24 * 3_600_000;

export interface ServiceOptions {
  /** Schemas of events and entities, or the folder that has them (docs/components/events.md). Required for both. */
  schemas?: EventSchemas | string;
  /** Handlers by event type, or `<subject>.*`. Each event is handled once, in a transaction. */
  handlers?: Readonly<Record<string, EventHandler>>;
  /** Hooks by entity. */
  hooks?: Readonly<Record<string, EntityHooks>>;
  /** Checks of further dependencies. Each throws while its dependency can't be used. */
  checks?: Readonly<Record<string, () => Promise<void>>>;
  /** The service's own part of healing, e.g. reading its files again. Called while a dependency fails. */
  reload?: () => Promise<void>;
  /** Finds the user of a request for `context`, flags and audits. Calls don't pass it on. Default: only `context` has one, from the gateway. */
  userOf?: (request: IncomingMessage) => string | undefined;
  /** Whether the circuit breakers of calls learn their thresholds, starting from the stack file's. Default false. */
  adaptiveBreakers?: boolean;
  /**
   * The database ends a transaction whose process is frozen, or blocks its event loop, for so long. Default 30,000, at least 10,000.
   * 0 leaves it to the database.
   */
  idleTransactionMilliseconds?: number;
  /** Without a database, `publish` throws `OutageError` after this time. Default: it waits for the brokers until `stop`. */
  deliveryTimeoutMilliseconds?: number;
  /**
   * Where one region at a time takes writes: seconds for which published events stay in the outbox. After a failover the new
   * writer's region publishes them again. Default 600.
   */
  outboxRetentionSeconds?: number;
  /** Default: the process's. */
  environment?: NodeJS.ProcessEnv;
  /** Default: standard output. */
  log?: Log;
}

/**
 * @throws with all errors in the environment
 *
 * @example
 * const service = createService();
 * await service.start((request, response) => {
 *   response.end(`Hello, ${service.context.tenant ?? "everybody"}`);
 * });
 */
export const createService = (options: ServiceOptions = {}): Service => new Service(options);

/**
 * A service of the platform, within the limits of its stack file. Its methods know the tenant and the user of the current request
 * or event.
 */
export class Service {
  private readonly settings: ServiceSettings;
  private readonly environment: NodeJS.ProcessEnv;
  private readonly log: Log;
  private readonly readTenants: () => readonly string[];
  private readonly readSuspendedTenants: () => readonly string[];
  private readonly database: ServiceDatabase | undefined;
  private readonly storage: TenantStorage | undefined;
  private readonly calls: ServiceCalls;
  private readonly events: EventWork | undefined;
  private readonly owned: Entities | undefined;
  private readonly monitor: HealthMonitor;
  private readonly servers: Server[] = [];
  /** Undefined without `CACHE_INVALIDATION`. */
  private readonly invalidations: Invalidations | undefined;
  private readonly invalidationTable: InvalidationTable | undefined;
  private cache: ServiceCache | undefined;
  private inRegion: RegionInvalidations | undefined;
  private flags: ServiceFlags | undefined;
  private endTelemetry: () => Promise<void> = async () => undefined;
  private state: "starting" | "ready" | "stopping" = "starting";
  private stopping: Promise<void> | undefined;

  constructor(private readonly options: ServiceOptions) {
    const { environment = process.env, log = toStandardOutput, schemas } = options;
    this.environment = environment;
    this.log = log;
    this.settings = serviceSettings(environment);
    const { name, database, tenantsFile, hasEvents, entities, unpublishedEvents, health } = this.settings;
    this.calls = new ServiceCalls(name, this.settings.calls, options.adaptiveBreakers);
    this.readTenants = tenantsFile === undefined ? () => [] : tenantsReader(tenantsFile);
    this.readSuspendedTenants = tenantsFile === undefined ? () => [] : createSuspensionReader(tenantsFile);
    if (database !== undefined) {
      this.database = new ServiceDatabase(
        database,
        this.readTenants,
        options.idleTransactionMilliseconds,
        this.readSuspendedTenants,
      );
    }
    if (this.database?.hasTenants === true && tenantsFile !== undefined) {
      this.storage = new TenantStorage({
        ...{ database: this.database, gibibytes: database?.DATABASE_TENANT_GIBIBYTES ?? {}, log },
        // Counting writes to the ledger.
        settings: async () => ((await this.isWriter()) ? readStorageSettings(tenantsFile, name) : undefined),
      });
    }
    if (hasEvents) {
      this.events = new EventWork({
        ...{ settings: this.settings, environment, log, schemas: this.schemas(schemas), database: this.database },
        handlers: options.handlers ?? {},
        deliveryTimeoutMilliseconds: options.deliveryTimeoutMilliseconds,
        outboxRetentionSeconds: options.outboxRetentionSeconds,
        onFailure: (error) => this.fail(error),
      });
    }
    if (this.settings.cache?.CACHE_INVALIDATION === true) {
      // Only a service with events is sure to have an outbox.
      const table = hasEvents ? this.database?.invalidationTable(name) : undefined;
      const apply = async (keys: readonly string[]): Promise<void> => this.inRegion?.apply(keys);
      this.invalidationTable = table;
      this.invalidations = new Invalidations({
        database: this.database,
        table,
        hasFeed: hasFeed(this.settings.cache),
        apply,
      });
    }
    if (this.database !== undefined && Object.keys(entities).length > 0) {
      this.owned = new Entities({
        ...{ service: name, tables: entities, database: this.database, schemas: this.schemas(schemas) },
        hooks: options.hooks ?? {},
        storage: this.storage,
        invalidations: this.invalidations,
        publish: async (event) =>
          unpublishedEvents?.includes(event.type) === true ? undefined : this.events?.publish(event),
      });
    }
    this.monitor = new HealthMonitor(name, health.intervalSeconds, this.dependencies(), log);
  }

  /** Context of the current request or event. */
  get context(): Readonly<Scope> {
    return scopeOf("The context");
  }

  /** Ids of the tenants that share the service's tables, as the stack has them now. Suspended ones are left out, because they can't write. */
  get tenants(): readonly string[] {
    const suspendedTenants = this.readSuspendedTenants();
    const tenants = this.readTenants();
    return suspendedTenants.length === 0 ? tenants : tenants.filter((id) => !suspendedTenants.includes(id));
  }

  /** The entities that the service owns. */
  get entities(): Entities {
    if (this.owned !== undefined) return this.owned;
    throw new Error(`${this.settings.name} owns no entities in its stack, or has no database.`);
  }

  /**
   * Headers for answers that browsers and the edge may cache.
   *
   * @param tags for `invalidate`. The entities and cached values that the request reads need none
   *
   * @example
   * const headers = service.cacheHeaders("product-42");
   */
  cacheHeaders(...tags: string[]): Record<string, string> {
    const { cache, name } = this.settings;
    return cache === undefined ? {} : cacheHeaders(name, cache, tags, this.invalidations?.edgeTagsOf(tags));
  }

  health(): ServiceHealth {
    return this.monitor.health;
  }

  /**
   * Whether this region takes writes now. Ask before you write at the start or by a timer, because the service also runs in regions
   * that only read. The answer is also false while the writer is down, so ask again later.
   *
   * @throws if neither the writer nor the reader can be reached
   *
   * @example
   * if (await service.isWriter()) await service.within({}, () => service.entities.create("product", { name: "Cup" }));
   */
  async isWriter(): Promise<boolean> {
    return (await this.database?.canWrite()) ?? true;
  }

  /**
   * Runs work that belongs to no request and no event, e.g. at the start or by a timer.
   *
   * @example
   * for (const tenant of service.tenants) {
   *   await service.within({ tenant }, () => service.entities.create("product", { name: "Cup" }));
   * }
   */
  async within<Result>(
    scope: Partial<Pick<Scope, "tenant" | "tier" | "user" | "bulkhead" | "correlationId">>,
    work: () => Promise<Result>,
  ): Promise<Result> {
    const own = { bulkhead: this.settings.bulkhead, correlationId: randomUUID(), signal: neverAborted };
    const outerScope = currentScope();
    const { request, loadSources } = outerScope ?? {};
    // Another tenant's event is no reason to write for a suspended one.
    const isForEvent = outerScope?.isForEvent === true && outerScope.tenant === scope.tenant;
    return withScope({ ...own, ...scope, verifiedUser: scope.user, request, loadSources, isForEvent }, work);
  }

  /**
   * Commits changes of entities and published events together, or none of them.
   *
   * @example
   * await service.transaction(async () => {
   *   await service.entities.update("order", "o-1", (order) => ({ ...order, status: "cancelled" }));
   *   await service.publish({ type: "order.cancelled", aggregateId: "o-1", data: { orderId: "o-1", reason: "late" } });
   * });
   */
  async transaction<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.database === undefined) throw new Error(`${this.settings.name} has no database in its stack.`);
    return this.database.transaction(work);
  }

  /**
   * For data that isn't an entity, e.g. before an upload. Entities are checked by themselves.
   *
   * @throws StorageQuotaError if the stack enforces storage quotas, and the current tenant has no room for so many bytes
   */
  assertStorage(bytes: number): void {
    this.storage?.assertRoom(bytes);
  }

  async publish<Data extends object>(event: ServiceEvent<Data>): Promise<EventEnvelope<Data>> {
    if (this.events === undefined) throw new Error(`${this.settings.name} publishes no events in its stack.`);
    return this.events.publish(event);
  }

  /**
   * Calls another service like `fetch`, and its fallbacks if it fails. Status codes from 500 on are failures.
   *
   * @throws AllFallbacksExhaustedError
   *
   * @example
   * const answer = await service.call("cart", "/carts/cart-1");
   * const cart = await answer.json();
   */
  async call(service: string, path: string, options?: CallOptions): Promise<Response> {
    return this.calls.call(scopeOf("A call"), service, path, options);
  }

  /**
   * A value of the current tenant that is slow to load. It is stored as JSON. In a transaction it is always loaded.
   *
   * @param options `name` stands for values of this kind in the metrics, so it must hold no id. `tags` are for `invalidate`. The
   *   entities and cached values that `load` reads need none
   *
   * @example
   * const products = await service.cached("products", () => service.entities.list("product"), { name: "products" });
   */
  async cached<Value>(
    key: string,
    load: () => Promise<Value>,
    options: { name?: string; tags?: readonly string[] } = {},
  ): Promise<Value> {
    const scope = scopeOf("A cached value");
    // Uncommitted values must not be stored.
    if (this.cache === undefined || scope.connection !== undefined) {
      return asIfCached(await this.loadWith(scope, load, options.tags), this.settings.cache);
    }
    // Without `await` each hit would take one more promise, and two more turns of the microtask queue.
    return await this.cache.get(
      keyOf(scope.tenant, key),
      // Loading may outlive this request, because others wait for it too.
      (loadSources) => this.loadWith({ ...scope, signal: neverAborted, loadSources }, load, options.tags),
      options.name,
      scope.loadSources ?? scope.request,
    );
  }

  /**
   * Ends cached values, and the answers that were made from them: in each replica, in each region's store, and at the edge. In a
   * transaction, it is committed with the changes. A change of an entity needs no call.
   *
   * @throws if the outbox can't take it. This region has it then, but the others don't
   *
   * @example
   * await service.invalidate({ keys: ["exchange-rates"], tags: ["prices"] });
   */
  async invalidate(invalidation: Invalidation): Promise<void> {
    const { name, cache } = this.settings;
    if (cache === undefined) return;
    if (this.invalidations === undefined) {
      throw new Error(`${name} can't invalidate: set defaultsVersion of its stack to "0.7.0" or later.`);
    }
    await this.invalidations.invalidate(scopeOf("An invalidation"), invalidation);
  }

  /** Removes a cached value from this region only. In a transaction, after it has been committed. */
  async forget(key: string): Promise<void> {
    const scope = scopeOf("A cached value");
    const forget = async () => {
      // A store that can't be changed now forgets it later.
      await this.cache?.forget(keyOf(scope.tenant, key)).catch(() => undefined);
    };
    if (scope.connection === undefined || scope.committed === undefined) await forget();
    else scope.committed.push(forget);
  }

  /**
   * @returns `otherwise` if there is no such flag, or the edge doesn't answer
   *
   * @example
   * const isNew = await service.flag("one-page-checkout", false);
   */
  async flag<Value extends FlagValue>(key: string, otherwise: Value): Promise<Value> {
    if (this.flags === undefined) return otherwise;
    return (await this.flags.value(key, otherwise, scopeOf("A flag"))) as Value;
  }

  /** For a server of your own: answers health checks and metrics, and passes all other requests to the listener. */
  listener(listener: Listener): RequestListener {
    const { settings, log } = this;
    const bounded = boundedListener(listener, { settings, userOf: this.options.userOf, log });
    const { startupPath, readinessPath, livenessPath } = settings.health;
    const checks = new Set([startupPath, readinessPath, livenessPath, settings.metricsPath]);
    return (request, response) => {
      const { url = "" } = request;
      const query = url.indexOf("?");
      const path = query < 0 ? url : url.slice(0, query);
      const feed = this.inRegion?.feed;
      if (checks.has(path)) this.answerCheck(path, response);
      else if (feed !== undefined && asksForFeed(request)) answerFeed(feed, url.slice(path.length), response);
      else bounded(request, response);
    };
  }

  /**
   * Listens, and connects to everything that the service uses. Ends at SIGTERM.
   *
   * @throws if the brokers are too old. The service has stopped then
   */
  async start(listener: Listener = notFound): Promise<this> {
    const { port, healthPort, cache, flagsUrl, flagsToken } = this.settings;
    process.once("SIGTERM", () => void this.stop());
    this.endTelemetry = await startTelemetry(this.settings, this.log);
    for (const each of [port, healthPort]) if (each !== undefined) await this.listen(each, this.listener(listener));
    if (cache !== undefined) await this.startCache(cache);
    if (flagsUrl !== undefined) this.flags = await connectFlags(flagsUrl, flagsToken);
    if (this.events !== undefined) await this.startEvents(this.events);
    await this.monitor.start();
    this.storage?.start();
    if (this.state === "starting") this.state = "ready";
    return this;
  }

  /** Resolves when all running work is done, or after the stack's time limit. */
  stop(): Promise<void> {
    this.state = "stopping";
    this.stopping ??= this.drain();
    return this.stopping;
  }

  /** TCP port that it listens on. */
  get port(): number | undefined {
    const address = this.servers[0]?.address();
    return typeof address === "object" ? address?.port : undefined;
  }

  private async loadWith<Value>(
    scope: InnerScope,
    load: () => Promise<Value>,
    tags: readonly string[] = [],
  ): Promise<Value> {
    await this.invalidations?.dependOn(scope, tags);
    return withScope(scope, load);
  }

  private async startCache(settings: CacheSettings): Promise<void> {
    const { name, version } = this.settings;
    const { CACHE_RELEASE: release } = settings;
    const prefix = release === undefined ? `${name}:${version}` : `${name}:${version}+${release}`;
    const client = await connectStore(settings);
    this.cache = new ServiceCache(settings, prefix, client, this.log);
    if (this.invalidations === undefined) return;
    const table = this.invalidationTable;
    const outbox = table && { table, isWriter: () => this.isWriter() };
    this.inRegion = new RegionInvalidations({ service: name, settings, cache: this.cache, client, outbox });
    if (this.state === "starting") this.inRegion.start();
  }

  /** It also waits while it is refused, because brokers learn of a new user or password a moment later. */
  private async startEvents(events: EventWork): Promise<void> {
    while (this.state === "starting") {
      try {
        return await events.start();
      } catch (error) {
        if (isUnsupported(error)) {
          await this.stop();
          throw error;
        }
        this.log({
          level: isRefusal(error) ? "error" : "warning",
          message: reasonText(error),
          error: messageOf(error),
        });
        if (events.isRefused) await this.monitor.checkAll();
        await sleep(1_000 * this.settings.health.intervalSeconds);
      }
    }
  }

  private async drain(): Promise<void> {
    this.monitor.stop();
    const timer = setTimeout(() => {
      for (const server of this.servers) server.closeAllConnections();
    }, 1_000 * this.settings.drainSeconds);
    await Promise.all(this.servers.map((server) => new Promise((resolve) => server.close(resolve))));
    clearTimeout(timer);
    await this.events?.stop();
    await this.inRegion?.stop();
    this.cache?.stop();
    await this.storage?.stop();
    await this.database?.stop();
    await this.endTelemetry();
  }

  private async listen(port: number, listener: RequestListener): Promise<void> {
    const server = createServer({ maxHeaderSize: Math.max(mostHeaderBytes, maxHeaderSize) }, listener);
    if (this.settings.streamPaths !== undefined) server.requestTimeout = streamUploadMilliseconds;
    this.servers.push(server);
    await new Promise<void>((resolve, reject) => {
      // Later errors, such as too many open files, fail one connection. Without a listener they would end the process.
      server.on("error", reject);
      server.listen(port, this.environment.HOST, resolve);
    });
  }

  private answerCheck(path: string, response: ServerResponse): void {
    const { startupPath, readinessPath, livenessPath } = this.settings.health;
    if (path === this.settings.metricsPath) {
      void this.metrics().then(
        (text) => response.setHeader("content-type", "text/plain; version=0.0.4").end(text),
        (error: unknown) => response.writeHead(503).end(messageOf(error)),
      );
      return;
    }
    // Only a new process reads a new password.
    const isRefused = this.state === "ready" && this.events?.isRefused === true;
    const isGood = new Map([
      [livenessPath, !isRefused],
      [startupPath, this.state !== "starting"],
      // Any other failing dependency degrades the service, which goes on without it.
      [readinessPath, this.state === "ready" && !isRefused],
    ]).get(path);
    response
      .writeHead(isGood === true ? 200 : 503, { "content-type": "application/json" })
      .end(JSON.stringify(this.health()));
  }

  private async metrics(): Promise<string> {
    const parts = [this.monitor, this.calls, this.cache, this.storage].map((part) => part?.metrics ?? "");
    return `${parts.join("")}${(await this.events?.metrics()) ?? ""}`;
  }

  private dependencies(): Record<string, Dependency> {
    const { database, options, calls, events } = this;
    const reload = async () => options.reload?.();
    const own = Object.entries(options.checks ?? {}).map(([name, check]) => [name, { check, heal: reload }] as const);
    const called = calls.names.map((name) => {
      const check = async () => {
        if (calls.failing.includes(name)) throw new Error("its breaker is open");
      };
      return [name, { check }] as const;
    });
    return {
      ...(database === undefined
        ? {}
        : {
            database: {
              check: () => database.check(),
              heal: async () => {
                database.reconnect();
                await reload();
              },
            },
          }),
      ...(this.settings.cache === undefined
        ? {}
        : {
            // The client reconnects by itself. Meanwhile other replicas may have removed values that this one still has.
            cache: { check: async () => this.cache?.check(), heal: reload, recovered: () => this.cache?.clear() },
          }),
      ...(this.invalidations === undefined ? {} : { invalidation: { check: async () => this.inRegion?.check() } }),
      ...(events === undefined ? {} : { "event-flow": { check: async () => events.check() } }),
      ...Object.fromEntries([...called, ...own]),
    };
  }

  private schemas(given: EventSchemas | string | undefined): EventSchemas {
    if (given === undefined) {
      throw new Error(`${this.settings.name} has events or entities: createService needs their schemas.`);
    }
    return typeof given === "string" ? readEventSchemas(given) : given;
  }

  /** Only a new process can consume again. */
  private fail(error: Error): void {
    const reason = isRefusal(error) ? { reason: reasonText(error) } : {};
    this.log({ level: "error", message: "events are consumed no more", ...reason, error: messageOf(error) });
    process.exitCode = 1;
    void this.stop();
  }
}

function answerFeed(feed: InvalidationFeed, query: string, response: ServerResponse): void {
  response.setHeader("cache-control", "no-store");
  void feed.read(new URLSearchParams(query)).then(
    (page) => response.setHeader("content-type", "application/json").end(JSON.stringify(page)),
    // After a 5xx the mesh would take this replica out, although it answers visitors.
    () => response.writeHead(409).end("The cache's store is down."),
  );
}

const notFound: Listener = () => {
  throw new ServiceError(404, "There is nothing here.");
};
