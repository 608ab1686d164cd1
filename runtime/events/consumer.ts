import { Brokers } from "./brokers";
import type { EventHandler } from "./delivery";
import type { EventEnvelope } from "./envelope";
import { Fetcher } from "./fetcher";
import { Group } from "./group";
import { type Log, toStandardOutput } from "./kafka";
import { metricText } from "./metrics";
import type { FetchPosition, Reset } from "./offsets";
import { type Handling, PartitionQueue } from "./partition-queue";
import { covers } from "./patterns";
import { RecordStore } from "./record-store";
import { failureHeaders } from "./retry";
import { type EventSchemas, EventValidator } from "./schemas";
import type { EventSettings, Subscription } from "./settings";
import { Slots } from "./slots";
import { stallMilliseconds, Stalls } from "./stalls";

export interface EventConsumerOptions extends EventSettings {
  /** Name of the service. */
  service: string;
  schemas: EventSchemas;
  /** Handlers by event type, or `<subject>.*`. Each subscription needs at least one. Events without a handler are skipped. */
  handlers: Readonly<Record<string, EventHandler>>;
  /** Partitions of a subscription that are handled at the same time. Default: the stack's `consumer.concurrency`, or 10. */
  concurrency?: number;
  /**
   * Longest time that a handler takes. When replicas come or go, the group waits so long for it before another replica gets its
   * events. Default: the stack's `consumer.timeoutSeconds`, or 60,000.
   */
  handlerMilliseconds?: number;
  /**
   * Whether a failover may have lost the transaction that wrote an event, which the brokers got at `storedAt`. Such an event
   * becomes a dead letter. `createService` sets it. Default: none is lost.
   */
  isLost?: (event: EventEnvelope, storedAt: number) => Promise<boolean>;
  /** Called when a subscription has stopped for good, e.g. because the brokers refuse access. The process should end. */
  onFailure: (error: Error) => void;
  /** Default: standard output. */
  log?: Log;
}

/** Time to store a failed event, and to join again. */
const joinMilliseconds = 60_000;

const resetMessages: Record<Reset["reason"], string> = {
  retention: "events expired unread",
  truncation: "partition lost its last events",
  unknown: "partition is read from its beginning",
};

/**
 * Gives each event of the service's subscriptions to its handler. A failed event goes through the subscription's retry topics,
 * and in the end to its dead-letter topic, while the events behind it go on. After an `OutageError` its partition waits instead. An
 * event counts as read once it is handled or stored elsewhere.
 *
 * @example
 * const consumer = new EventConsumer({
 *   service: "shipping",
 *   schemas: readEventSchemas("event-schemas"),
 *   ...eventSettings(process.env),
 *   handlers: { "order.created": async ({ data }) => console.log(data) },
 *   onFailure: (error) => {
 *     throw error;
 *   },
 * });
 * await consumer.start();
 */
export class EventConsumer {
  private readonly records: RecordStore;
  private readonly validator: EventValidator;
  private readonly log: Log;
  private readonly stalls: Stalls;
  private readonly handlerMilliseconds: number;
  private expired = 0;
  private groups: Group[] = [];
  private stopped: Promise<void> | undefined;

  /** @throws if a subscription has no handler */
  constructor(private readonly options: EventConsumerOptions) {
    const { service, connection, routes, handlers, schemas, log = toStandardOutput } = options;
    const types = routes.subscriptions.flatMap((subscription) => subscription.types);
    const handled = Object.keys(handlers);
    const unhandled = types.filter((type) => !handled.some((key) => covers(type, key) || covers(key, type)));
    if (unhandled.length > 0) throw new Error(`${service} subscribes to ${unhandled.join(", ")} and has no handler.`);
    this.log = log;
    this.handlerMilliseconds = options.handlerMilliseconds ?? routes.handlerMilliseconds ?? 60_000;
    const waits = () => this.groups.flatMap((group) => group.waits);
    this.stalls = new Stalls("consumer", waits, log, this.handlerMilliseconds + stallMilliseconds);
    this.records = new RecordStore(new Brokers(service, connection, log));
    this.validator = new EventValidator(schemas);
  }

  /** @throws if the brokers can't be reached, or refuse access */
  async start(): Promise<void> {
    this.stopped = undefined;
    // A call after a failed one starts only what isn't running.
    if (this.groups.length === 0) this.groups = this.options.routes.subscriptions.map((each) => this.groupOf(each));
    const { groups } = this;
    await this.records.connect();
    this.stalls.start();
    await Promise.all(groups.map((group) => group.start()));
  }

  /** Returns when the running handlers have ended, or a minute after `handlerMilliseconds`. */
  stop(): Promise<void> {
    const { groups } = this;
    this.groups = [];
    this.stalls.stop();
    this.stopped ??= Promise.all(groups.map((group) => group.stop())).then(() => this.records.disconnect());
    return this.stopped;
  }

  /** For a health check. @throws while a partition makes no progress */
  check(): void {
    this.stalls.check();
  }

  /** In Prometheus' format. */
  get metrics(): string {
    const help = "Offsets that retention deleted before they were read.";
    return this.stalls.metrics + metricText("omega_consumer_expired_events_total", help, [["", this.expired]]);
  }

  private reportReset({ topic, partition, fetchOffset }: FetchPosition, { reason, offset }: Reset): void {
    const count = Math.abs(offset - Number(fetchOffset));
    if (reason === "retention") this.expired += count;
    this.log({ level: "error", message: resetMessages[reason], topic, partition, count, nextOffset: offset });
  }

  private groupOf(subscription: Subscription): Group {
    const { service, connection, routes, handlers, isLost, onFailure } = this.options;
    const concurrency = this.options.concurrency ?? routes.concurrency ?? 10;
    const { log, handlerMilliseconds } = this;
    // Of its own, because a fetch occupies its connection while it waits.
    const brokers = new Brokers(service, connection, log);
    const handling: Handling = {
      receiver: { subscription, handlers, validator: this.validator, isLost },
      slots: new Slots(concurrency),
      isMember: () => group.isMember,
      log,
      store: async ({ key, value }, { topic, ...forward }) => {
        const { [failureHeaders.origin]: origin, [failureHeaders.error]: error } = forward.headers;
        log({ level: "warning", message: "event failed", origin: String(origin), error, forwardedTo: topic });
        await this.records.store(topic, { key, value, ...forward });
      },
    };
    const group: Group = new Group(brokers, {
      groupId: subscription.group,
      topics: [subscription.topic, ...subscription.retryTopics.map((retry) => retry.topic)],
      rebalanceMilliseconds: handlerMilliseconds + joinMilliseconds,
      onFailure,
      log,
      read: (positions, fail) =>
        new Fetcher(brokers, positions, {
          queueOf: (position, listeners) => new PartitionQueue(position, handling, listeners),
          onFailure: fail,
          onReset: (position, reset) => this.reportReset(position, reset),
        }),
    });
    return group;
  }
}
