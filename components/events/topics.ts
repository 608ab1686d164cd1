import { applyDefaults, type ArgumentProblem, boundsProblems } from "../shared/arguments";
import { eventStoreSettings } from "./event-store";
import { isEventPattern } from "./event-types";
import { topicNameProblem } from "./topic-names";

export enum TopicKind {
  /** Keeps all events for the topic's retention. */
  Stream = "stream",
  /** Keeps the last message of each key forever. Kafka deletes older ones. */
  State = "state",
  /** Keeps all events forever: the event store of its aggregates. */
  EventStore = "event-store",
}

export enum Compression {
  /** The compression that its producers use. Services on Node stop at Snappy, LZ4 and Zstandard, which kafkajs can't read. */
  Producer = "producer",
  /** Every client can read it. Brokers compress what comes otherwise. */
  Gzip = "gzip",
}

/** Highest throughput of a topic, from which the number of partitions follows. */
export interface PeakThroughput {
  /** Messages per second from all producers together. From 1 to 1,000,000. @default 100 */
  messagesPerSecond?: number;
  /** Average size of a message in bytes. From 1 to 4,194,304. @default 1024 */
  messageBytes?: number;
  /**
   * Messages per second that the slowest consumer handles from one partition. Measure it: a write to a database for each message takes about 10 ms.
   * From 1 to 100,000.
   * @default 100
   */
  consumerMessagesPerSecond?: number;
}

/** A topic as it is declared. */
export interface TopicDeclaration {
  /** Name of the topic, e.g. orders or billing.invoices.v1. Changing it replaces the data: the new topic is empty. */
  name: string;
  /** Event types in this topic, e.g. order.*. Each type belongs to one topic only. */
  events: string[];
  /**
   * What the topic keeps. stream: all messages for retentionHours. state: the last message of each key. event-store: all messages for ever.
   * @default stream
   */
  kind?: TopicKind;
  /** Highest load that you expect. The number of partitions follows from it. */
  peak?: PeakThroughput;
  /**
   * Number of partitions, unless peak needs more. Before defaultsVersion 0.6.0 it is rounded up to a multiple of 6. Kafka can't remove partitions.
   * From 1 to 600.
   */
  partitions?: number;
  /** stream: hours after which messages are deleted. From 1 to 8760. @default 168 */
  retentionHours?: number;
  /** Largest message in bytes, after compression. From 1024 to 8,388,608. @default 1,048,576 */
  maxMessageBytes?: number;
  /** How brokers store messages. producer: as they come, but services on Node can't read Snappy, LZ4 and Zstandard. @default gzip */
  compression?: Compression;
  /** Further settings of the topic by Kafka's names, e.g. retention.bytes. Those that have a key of their own are refused. @default none */
  config?: Record<string, string | number | boolean>;
}

/** A topic with the builder's decision about its partitions. */
export interface SizedTopic extends TopicDeclaration {
  /** Whether `partitions` isn't rounded up. @default false */
  hasExactPartitions?: boolean;
}

/** Settings of a topic in Kafka. */
export interface TopicSettings {
  name: string;
  partitions: number;
  /** Configuration with Kafka's own names. */
  configuration: Record<string, string | number>;
  /** Reason why it keeps everything, for topics that do. The policy bounded-stores requires one. */
  keptForEver?: string;
}

export const hours = (count: number): number => count * 3_600_000;

const maxPartitions = 600;

export const peakDefaults = { messagesPerSecond: 100, messageBytes: 1024, consumerMessagesPerSecond: 100 };
export const peakBounds = {
  messagesPerSecond: [1, 1_000_000],
  messageBytes: [1, 4_194_304],
  consumerMessagesPerSecond: [1, 100_000],
} as const;
export const topicDefaults = {
  kind: TopicKind.Stream,
  retentionHours: 168,
  maxMessageBytes: 1_048_576,
  compression: Compression.Gzip,
};
export const topicBounds = {
  partitions: [1, maxPartitions],
  retentionHours: [1, 8760],
  maxMessageBytes: [1024, 8_388_608],
} as const;

/** Partitions for a peak come in steps of 6. So leaders are spread evenly over 3 or 6 brokers, and a slightly higher peak moves no keys. */
const partitionStep = 6;
/**
 * Throughput of one partition: max(t/p, t/c) after
 * https://www.confluent.io/blog/how-choose-number-topics-partitions-kafka-cluster
 */
const partitionBytesPerSecond = 10 * 1_048_576;

/** Enough for the consumers and the brokers, and at least the configured number. */
export function partitionsFor(topic: Pick<SizedTopic, "peak" | "partitions" | "hasExactPartitions">): number {
  const { peak = {}, partitions = 1 } = topic;
  const { messagesPerSecond, messageBytes, consumerMessagesPerSecond } = applyDefaults(peakDefaults, peak);
  const needed = Math.max(
    partitions,
    messagesPerSecond / consumerMessagesPerSecond,
    (messagesPerSecond * messageBytes) / partitionBytesPerSecond,
  );
  if (topic.hasExactPartitions === true && needed === topic.partitions) return needed;
  return Math.ceil(needed / partitionStep) * partitionStep;
}

/** @param isTiered whether brokers can move old segments to an object store */
export function topicSettings(topic: SizedTopic, isTiered = false): TopicSettings {
  const { name, kind, maxMessageBytes, compression, config = {} } = applyDefaults(topicDefaults, topic);
  const further = Object.entries(config).map(([key, value]) => [key, String(value)] as const);
  return {
    name,
    partitions: partitionsFor(topic),
    keptForEver: kind === TopicKind.EventStore ? "the event store of its aggregates" : undefined,
    configuration: {
      ...retentionSettings(topic, isTiered),
      "max.message.bytes": maxMessageBytes,
      "compression.type": compression,
      ...Object.fromEntries(further),
    },
  };
}

function retentionSettings(topic: TopicDeclaration, isTiered: boolean): Record<string, string | number> {
  const { kind, retentionHours } = applyDefaults(topicDefaults, topic);
  switch (kind) {
    case TopicKind.Stream:
      return { "cleanup.policy": "delete", "retention.ms": hours(retentionHours) };
    case TopicKind.State:
      // Deleted and replaced messages are gone after a day, whatever the traffic.
      return { "cleanup.policy": "compact", "max.compaction.lag.ms": hours(24), "delete.retention.ms": hours(24) };
    case TopicKind.EventStore:
      return eventStoreSettings(isTiered);
  }
}

export function topicProblems(topic: TopicDeclaration): ArgumentProblem[] {
  const { name, events, kind, peak = {}, retentionHours } = topic;
  const problems: ArgumentProblem[] = [];
  const nameProblem = topicNameProblem(name);
  if (nameProblem !== undefined) problems.push({ path: "name", reason: nameProblem });
  if (events.length === 0) problems.push({ path: "events", reason: "must have at least one event type" });
  events.forEach((type, index) => {
    if (isEventPattern(type)) return;
    problems.push({ path: `events[${index}]`, reason: `"${type}" must be an event type such as "order.*"` });
  });
  problems.push(...boundsProblems("peak.", peak, peakBounds), ...boundsProblems("", topic, topicBounds));
  const needed = partitionsFor(topic);
  if (problems.length === 0 && needed > maxPartitions) {
    const reason = `needs ${needed} partitions, but a topic has at most ${maxPartitions}: make its consumers faster, or split the topic`;
    problems.push({ path: "peak", reason });
  }
  if (kind !== undefined && kind !== TopicKind.Stream && retentionHours !== undefined) {
    problems.push({ path: "retentionHours", reason: `is for streams: ${kind} is kept for ever` });
  }
  return [...problems, ...configProblems(topic)];
}

/** Guards, alerts, retry topics and the archive follow these keys, so `config` must not contradict them. */
const ownKeys = new Map([
  ["cleanup.policy", "kind"],
  ["retention.ms", "retentionHours"],
  ["max.message.bytes", "maxMessageBytes"],
  ["compression.type", "compression"],
  ["min.insync.replicas", "brokers.minInSyncReplicas"],
]);

function configProblems({ config = {}, kind }: TopicDeclaration): ArgumentProblem[] {
  return Object.keys(config).flatMap((setting) => {
    const path = `config.${setting}`;
    if (!/^[a-z]+(\.[a-z0-9]+)*$/.test(setting))
      return { path, reason: "must be a name of Kafka's, such as retention.bytes" };
    if (ownKeys.has(setting)) return { path, reason: `has a key of its own: set ${ownKeys.get(setting)} instead` };
    if (kind === TopicKind.EventStore && /^(retention|remote)\./.test(setting)) {
      return { path, reason: "could delete events, and an event store keeps all: remove it, or use the kind stream" };
    }
    return [];
  });
}
