import { consumerDefaults, type ConsumerSettings } from "./consumer-settings";
import { Compression, hours, topicDefaults, type TopicDeclaration, type TopicSettings } from "./topics";

/**
 * A consumer's subscription to a topic. It has its own group, retry topics and dead-letter topic, so other consumers never see
 * its failures again.
 */
export interface Subscription {
  /** Name of the service. */
  consumer: string;
  topic: string;
  /** Event types that it handles. It skips the others. */
  types: string[];
  /** Consumer group. */
  group: string;
  /** In the order in which a failed message passes through them. */
  retryTopics: RetryTopic[];
  deadLetterTopic: string;
  /** Hours after which dead letters are deleted. @default 336 */
  deadLetterRetentionHours?: number;
  /** Whether the consumer has no pods until events wait. Dead letters may then be resent while it has none. @default false */
  scalesToZero?: boolean;
}

export interface RetryTopic {
  topic: string;
  /** Delay between the failed attempt and the next one. */
  delayMilliseconds: number;
}

/** @param retry counts from 1 */
export const retryTopicOf = (consumer: string, topic: string, retry: number): string =>
  `${topic}.${consumer}.retry-${retry}`;

export function subscriptionOf(
  consumer: string,
  topic: string,
  types: string[],
  settings: ConsumerSettings = {},
): Subscription {
  const { retryDelaysSeconds = consumerDefaults.retryDelaysSeconds, deadLetterRetentionHours } = settings;
  return {
    consumer,
    topic,
    types,
    group: `${consumer}.${topic}`,
    retryTopics: retryDelaysSeconds.map((seconds, index) => ({
      topic: retryTopicOf(consumer, topic, index + 1),
      delayMilliseconds: seconds * 1000,
    })),
    deadLetterTopic: `${topic}.${consumer}.dead-letter`,
    ...(deadLetterRetentionHours === undefined ? {} : { deadLetterRetentionHours }),
  };
}

/** A consumer may be down for a weekend. This is the retention of retries only: new messages stay in the topic itself. */
const retryRetention = hours(72);
/** Room for the headers of a failed message: the time of the next attempt, the number of attempts, and the error. */
const headerBytes = 65_536;
/** Failures are rare, and the delay matters more than throughput. */
const mostPartitions = 6;

/**
 * The retry and dead-letter topics of a subscription.
 *
 * @param topicPartitions of the topic that it reads
 */
export function subscriptionTopics(
  subscription: Pick<Subscription, "retryTopics" | "deadLetterTopic" | "deadLetterRetentionHours">,
  { maxMessageBytes = topicDefaults.maxMessageBytes }: Pick<TopicDeclaration, "maxMessageBytes">,
  topicPartitions: number = mostPartitions,
): TopicSettings[] {
  const {
    retryTopics,
    deadLetterTopic,
    deadLetterRetentionHours = consumerDefaults.deadLetterRetentionHours,
  } = subscription;
  const settings = (name: string, retention: number): TopicSettings => ({
    name,
    partitions: Math.min(mostPartitions, topicPartitions),
    configuration: {
      "cleanup.policy": "delete",
      "retention.ms": retention,
      "max.message.bytes": maxMessageBytes + headerBytes,
      "compression.type": Compression.Gzip,
    },
  });
  return [
    ...retryTopics.map(({ topic }) => settings(topic, retryRetention)),
    settings(deadLetterTopic, hours(deadLetterRetentionHours)),
  ];
}
