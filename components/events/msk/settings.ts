import type { TopicSettings } from "../topics";

/**
 * Settings that Express brokers accept:
 * https://docs.aws.amazon.com/msk/latest/developerguide/msk-configuration-express-read-write.html
 */
const brokerSettings = {
  // A year, as on Strimzi. A group that was inactive for longer starts its event stores from the beginning.
  "offsets.retention.minutes": "525600",
  // Kafka's own default. Express brokers have a day, so they would refuse copies of older events from other regions.
  "log.message.timestamp.before.max.ms": "9223372036854775807",
};

export const serverProperties = Object.entries(brokerSettings)
  .map(([key, value]) => `${key}=${value}\n`)
  .join("");

/** Milliseconds. Express brokers accept nothing below a week, by the same page. */
const minCompactionLag = 7 * 86_400_000;

/** A topic's settings, without those that Express brokers refuse. */
export function topicConfiguration({ configuration }: Pick<TopicSettings, "configuration">): Record<string, string> {
  const entries = Object.entries(configuration).map(([key, value]) => {
    return [key, String(key === "max.compaction.lag.ms" ? Math.max(Number(value), minCompactionLag) : value)];
  });
  return Object.fromEntries(entries);
}
