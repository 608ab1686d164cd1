import type { Kafka } from "kafkajs";
import { BatchHandler } from "./batch";
import type { EventHandler } from "./delivery";
import { GroupMember } from "./group-member";
import { kafkaClient, type Log, toStandardOutput } from "./kafka";
import { covers } from "./patterns";
import { RecordStore } from "./record-store";
import { failureHeaders } from "./retry";
import { type EventSchemas, EventValidator } from "./schemas";
import type { EventSettings, Subscription } from "./settings";

export interface EventConsumerOptions extends EventSettings {
  /** Name of the service. */
  service: string;
  schemas: EventSchemas;
  /** Handlers by event type, or `<subject>.*`. Each subscription needs at least one. Events without a handler are skipped. */
  handlers: Readonly<Record<string, EventHandler>>;
  /** Partitions of a subscription that are handled at the same time. Default 10, as many as calls of the standard bulkhead. */
  concurrency?: number;
  /**
   * Longest time that a handler takes. When replicas come or go, the group waits so long for it before another replica gets its
   * events. Default 60,000.
   */
  handlerMilliseconds?: number;
  /** Called when a subscription has stopped for good, e.g. because the brokers refuse access. The process should end. */
  onFailure: (error: Error) => void;
  /** Default: standard output. */
  log?: Log;
}

/** A change of the group stops all its members until the last one has heard of it, with a heartbeat. */
const heartbeatMilliseconds = 1_000;
/** Time to store a failed event, and to join again. */
const joinMilliseconds = 60_000;

/**
 * How long a broker may wait for messages. A partition that resumes is fetched only after that. An idle replica sends each broker one
 * request in this time for each subscription, which is most of what it costs.
 */
const fetchWaitMilliseconds = 1_000;

/**
 * Gives each event of the service's subscriptions to its handler. A failed event goes through the subscription's retry topics,
 * and in the end to its dead-letter topic, while the events behind it go on. An event counts as read once it is handled or stored
 * elsewhere.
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
  private readonly kafka: Kafka;
  private readonly records: RecordStore;
  private readonly validator: EventValidator;
  private readonly log: Log;
  private readonly members: GroupMember[] = [];
  private readonly batches: BatchHandler[] = [];

  /** @throws if a subscription has no handler */
  constructor(private readonly options: EventConsumerOptions) {
    const { service, connection, routes, handlers, schemas, log = toStandardOutput } = options;
    const types = routes.subscriptions.flatMap((subscription) => subscription.types);
    const handled = Object.keys(handlers);
    const unhandled = types.filter((type) => !handled.some((key) => covers(type, key) || covers(key, type)));
    if (unhandled.length > 0) throw new Error(`${service} subscribes to ${unhandled.join(", ")} and has no handler.`);
    this.log = log;
    this.kafka = kafkaClient(service, connection, log);
    this.records = new RecordStore(this.kafka);
    this.validator = new EventValidator(schemas);
  }

  /** @throws if the brokers can't be reached, or refuse access */
  async start(): Promise<void> {
    const members = this.options.routes.subscriptions.map((subscription) => this.member(subscription));
    this.members.push(...members);
    await this.records.connect();
    await Promise.all(members.map((member) => member.start()));
  }

  /** Returns when the running handlers have ended. */
  async stop(): Promise<void> {
    await Promise.all(this.members.map((member) => member.stop()));
    for (const batches of this.batches) batches.stop();
    await this.records.disconnect();
  }

  private member(subscription: Subscription): GroupMember {
    const { concurrency = 10, handlerMilliseconds = 60_000, onFailure } = this.options;
    const { group, topic, retryTopics } = subscription;
    const batches = this.batchHandler(subscription);
    this.batches.push(batches);
    return new GroupMember(this.kafka, {
      consumer: {
        groupId: group,
        heartbeatInterval: heartbeatMilliseconds,
        rebalanceTimeout: handlerMilliseconds + joinMilliseconds,
        maxWaitTimeInMs: fetchWaitMilliseconds,
      },
      topics: [topic, ...retryTopics.map((retry) => retry.topic)],
      run: {
        // Commits resolved records about once a second, and after each batch.
        autoCommitInterval: 1_000,
        eachBatchAutoResolve: false,
        partitionsConsumedConcurrently: concurrency,
        eachBatch: (payload) => batches.handle(payload),
      },
      onCrash: (error, restarts) => {
        if (!restarts) onFailure(error);
      },
    });
  }

  private batchHandler(subscription: Subscription): BatchHandler {
    const { handlers } = this.options;
    const receiver = { subscription, handlers, validator: this.validator };
    return new BatchHandler(receiver, async ({ key, value }, { topic, ...forward }) => {
      const { [failureHeaders.origin]: origin, [failureHeaders.error]: error } = forward.headers;
      this.log({ level: "warning", message: "event failed", origin: String(origin), error, forwardedTo: topic });
      await this.records.store(topic, { key, value, ...forward });
    });
  }
}
