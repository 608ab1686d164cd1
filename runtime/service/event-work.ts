import { SpanKind } from "@opentelemetry/api";
import {
  EventConsumer,
  type EventEnvelope,
  type EventHandler,
  EventInbox,
  EventOutbox,
  EventPublisher,
  type EventSchemas,
  eventSettings,
  type Log,
  type NewEvent,
  type Saga,
  sagaHandlers,
  sagaMetrics,
  sagaSettings,
  SagaTable,
  type SqlConnection,
} from "../events";
import { Database } from "../events/database";
import { borrowing } from "../events/open-transaction";
import { InterruptionError } from "../events/outage";
import { entryFor } from "../events/patterns";
import { orTimeout } from "../events/pause";
import { Takeover } from "../events/takeover";
import { type ServiceDatabase, scopeOf } from "./database";
import { newestVersion } from "./entities";
import { ServiceError } from "./errors";
import { within } from "./escalation";
import { inSpan, type InnerScope, neverAborted, traceparentOf, withTransactionScope, noteWrite } from "./scope";
import type { ServiceSettings } from "./settings";
import { WriterWork } from "./writer-work";

/** An event to publish. Its tenant, cause and trace come from the current request or event. */
export interface ServiceEvent<Data extends object = object> extends Pick<
  NewEvent<Data>,
  "type" | "aggregateId" | "data"
> {
  /** Version of the schema. Default: the newest. */
  version?: number;
}

export interface EventWorkOptions {
  settings: Pick<ServiceSettings, "name" | "bulkhead" | "accepts">;
  environment: NodeJS.ProcessEnv;
  schemas: EventSchemas;
  database: ServiceDatabase | undefined;
  handlers: Readonly<Record<string, EventHandler>>;
  log: Log;
  deliveryTimeoutMilliseconds?: number | undefined;
  outboxRetentionSeconds?: number | undefined;
  onFailure: (error: Error) => void;
}

/** Longer than a healthy consumer lags. After a failover all events of this time are published again, so more would slow that. */
const outboxRetentionSeconds = 600;

/** Publishes and handles a service's events. With a database it does both in the transactions that change rows. */
export class EventWork {
  private readonly publisher: EventPublisher;
  private readonly consumer: EventConsumer | undefined;
  private readonly outbox: EventOutbox | undefined;
  private readonly sagas: Saga[];
  private readonly openSagas: SagaTable | undefined;
  /** Undefined unless one region at a time takes writes. */
  private readonly inWriterRegion: WriterWork | undefined;
  /** By the event that is being handled, what its handler publishes without an outbox. */
  private readonly publishing = new WeakMap<EventEnvelope, Set<Promise<unknown>>>();
  /** A handler has as much time as a request, unless the stack says otherwise. */
  private readonly milliseconds: number;
  private isStopping = false;

  constructor(private readonly options: EventWorkOptions) {
    const { settings, environment, schemas, database, log, onFailure } = options;
    const events = eventSettings(environment);
    const ofRequests = settings.accepts[settings.bulkhead]?.timeoutMilliseconds ?? 0;
    this.milliseconds = events.routes.handlerMilliseconds ?? ofRequests;
    const common = { service: settings.name, schemas, log, ...events };
    this.publisher = new EventPublisher({
      ...common,
      deliveryTimeoutMilliseconds: options.deliveryTimeoutMilliseconds,
    });
    this.sagas = sagaSettings(environment);
    if (this.sagas.length > 0 && database === undefined) {
      throw new Error(`${settings.name} leads a saga, and needs a database for those that are open.`);
    }
    const takeover = takeoverOf(options);
    if (database !== undefined) {
      const keepsPublished = takeover !== undefined;
      this.outbox = new EventOutbox({ publisher: this.publisher, database: database.events, keepsPublished, log });
      this.openSagas = new SagaTable(database.events);
      this.inWriterRegion = takeover && this.followingWriter(database, takeover);
    }
    const { subscriptions } = events.routes;
    if (subscriptions.length === 0) return;
    const types = subscriptions.flatMap((subscription) => subscription.types);
    const inbox =
      database && new EventInbox({ service: settings.name, database: database.eventsWithin(this.milliseconds) });
    const handlers = Object.fromEntries(
      types.flatMap((type) => {
        const handle = this.handlerOf(type, events.routes.publishes);
        return handle === undefined ? [] : [[type, this.inScope(handle, inbox)]];
      }),
    );
    const isLost = takeover && inbox && lossCheckOf(takeover, inbox);
    const handlerMilliseconds = this.milliseconds;
    this.consumer = new EventConsumer({ ...common, handlers, handlerMilliseconds, isLost, onFailure });
  }

  async start(): Promise<void> {
    await this.publisher.start();
    await (this.inWriterRegion === undefined ? this.startFlow() : this.inWriterRegion.start());
  }

  async stop(): Promise<void> {
    this.isStopping = true;
    await (this.inWriterRegion === undefined ? this.stopFlow() : this.inWriterRegion.stop());
    await this.publisher.stop();
  }

  async publish<Data extends object>(event: ServiceEvent<Data>): Promise<EventEnvelope<Data>> {
    const { database, schemas } = this.options;
    const { tenant, user, withholdsUser, cause, correlationId, span, request } = scopeOf("An event");
    const traceparent = traceparentOf(span);
    const complete = {
      version: newestVersion(schemas, event.type),
      ...event,
      ...(cause === undefined ? { correlationId } : { cause }),
      metadata: {
        ...cause?.metadata,
        ...(tenant === undefined ? {} : { tenantId: tenant }),
        ...(user === undefined || withholdsUser === true ? {} : { userId: user }),
        ...(traceparent === undefined ? {} : { traceparent }),
      },
    };
    const { outbox } = this;
    if (outbox !== undefined && database !== undefined) {
      return database.write((connection) => outbox.add(connection, complete));
    }
    noteWrite({ request });
    const published = this.publisher.publish(complete);
    const own = cause && this.publishing.get(cause);
    own?.add(published);
    return published.finally(() => own?.delete(published));
  }

  /** Whether a broker refused the last sign-in. A consumer ends by itself then. */
  get isRefused(): boolean {
    return this.publisher.isRefused;
  }

  /** @throws while the sign-in is refused, or events make no progress */
  check(): void {
    for (const part of [...this.activeParts, this.inWriterRegion]) part?.check();
  }

  /** In Prometheus' format. */
  async metrics(): Promise<string> {
    const own = this.activeParts.map((part) => part?.metrics ?? "").join("");
    if (this.isOnStandby || this.openSagas === undefined || this.sagas.length === 0) return own;
    return own + (await sagaMetrics(this.sagas, this.openSagas, new Date()));
  }

  private get isOnStandby(): boolean {
    return this.inWriterRegion?.isRunning === false;
  }

  private get activeParts(): (EventPublisher | EventOutbox | EventConsumer | undefined)[] {
    return this.isOnStandby ? [this.publisher] : [this.publisher, this.outbox, this.consumer];
  }

  private async startFlow(): Promise<void> {
    this.outbox?.start();
    await this.consumer?.start();
  }

  private async stopFlow(): Promise<void> {
    await this.consumer?.stop();
    await this.outbox?.stop();
  }

  /** Handlers write to the database, so events flow only in the writer's region. */
  private followingWriter(database: ServiceDatabase, takeover: Takeover): WriterWork {
    const { log } = this.options;
    return new WriterWork({
      isWriter: () => database.isWriter(),
      begin: async () => {
        const count = await takeover.run();
        if (count > 0) log({ level: "info", message: "events of another region are published again", count });
        await this.startFlow();
      },
      maintain: () => takeover.removeExpired(),
      end: () => this.stopFlow(),
      log,
    });
  }

  /** Handlers of a type: the service's own, the saga's answer, and the audit. */
  private handlerOf(type: string, publishes: Readonly<Record<string, string>>): EventHandler | undefined {
    const audit = `${type.split(".")[0]}-audit.recorded`;
    const all = [
      entryFor(this.options.handlers, type),
      this.sagas.some(({ answers }) => Object.hasOwn(answers, type)) ? this.answerSaga.bind(this) : undefined,
      Object.hasOwn(publishes, audit) ? (event: EventEnvelope) => this.record(audit, event) : undefined,
    ].filter((handler) => handler !== undefined);
    if (all.length === 0) return undefined;
    return async (event) => {
      for (const handle of all) await handle(event);
    };
  }

  /** Runs a handler with the event's tenant and trace, once, and with a time limit. */
  private inScope(handle: EventHandler, inbox: EventInbox | undefined): EventHandler {
    const { milliseconds } = this;
    const { settings, database } = this.options;
    return async (event) => {
      const { tenantId, userId, traceparent } = event.metadata;
      const committed: (() => Promise<void>)[] = [];
      const scope: InnerScope = {
        tenant: tenantId,
        user: userId,
        isForEvent: true,
        ...{ bulkhead: settings.bulkhead, correlationId: event.correlationId, cause: event, committed },
        consistency: database?.failover === undefined ? undefined : "strong",
        signal: neverAborted,
      };
      // Fails before anything is written that could never be published.
      database?.tenantOf(scope);
      const bounded = (inner: InnerScope, lent?: SqlConnection) =>
        within(milliseconds, event.type, (signal) => {
          const run = (connection?: SqlConnection) =>
            withTransactionScope({ ...inner, signal, connection }, () => handle(event));
          return lent === undefined ? run() : borrowing(lent, run, signal);
        });
      const work = (inner: InnerScope) =>
        inbox === undefined
          ? this.waitingForBrokers(event, () => bounded(inner))
          : inbox.once((_, lent) => bounded(inner, lent))(event);
      await inSpan(`${event.type} ${settings.name}`, SpanKind.CONSUMER, scope, work, traceparent);
      for (const after of committed) await after();
    };
  }

  /** A handler whose time is over while it waits for the brokers hasn't failed. It runs again when they are back. */
  private async waitingForBrokers(event: EventEnvelope, handle: () => Promise<void>): Promise<void> {
    const publishing = new Set<Promise<unknown>>();
    this.publishing.set(event, publishing);
    try {
      await handle();
    } catch (error) {
      if (publishing.size === 0 || !(error instanceof ServiceError && error.status === 504)) throw error;
      const published = Promise.all(publishing);
      while ((await orTimeout(1_000, published)) === undefined) if (this.isStopping) break;
      throw new InterruptionError("The brokers were unavailable.", { cause: error });
    }
  }

  private async answerSaga(event: EventEnvelope): Promise<void> {
    const { connection } = scopeOf("A saga");
    const { openSagas, outbox } = this;
    if (connection === undefined || openSagas === undefined || outbox === undefined) return;
    const open = openSagas.within(connection, event);
    const publish = (answer: NewEvent) => outbox.add(connection, answer);
    await sagaHandlers({ sagas: this.sagas, publish, open })[event.type]?.(event);
  }

  private async record(type: string, { id, type: eventType, timestamp, data }: EventEnvelope): Promise<void> {
    const { id: entityId, version } = data as { id: string; version?: number };
    const changed = { eventId: id, eventType, entityId, version: version ?? 1, at: timestamp };
    await this.publish({ type, aggregateId: entityId, data: changed });
  }
}

/** @throws if the retention is no positive number */
function takeoverOf({ settings, database, ...options }: EventWorkOptions): Takeover | undefined {
  const { outboxRetentionSeconds: retentionSeconds = outboxRetentionSeconds } = options;
  if (!(Number.isInteger(retentionSeconds) && retentionSeconds >= 1)) {
    throw new Error(`outboxRetentionSeconds is ${retentionSeconds}, must be an integer from 1.`);
  }
  if (database?.failover === undefined) return undefined;
  return new Takeover(new Database(database.events), {
    ...database.failover,
    service: settings.name,
    retentionSeconds,
  });
}

/** The next writer has published all events whose transactions it had. So one that the service never got has no transaction. */
const lossCheckOf =
  (takeover: Takeover, inbox: EventInbox) =>
  async (event: EventEnvelope, storedAt: number): Promise<boolean> =>
    takeover.isInDoubt(storedAt) && !(await inbox.has(event));
