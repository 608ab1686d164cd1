import { type BrokerSettings, BrokerSize } from "../brokers";
import type { EventPlan } from "../event-plan";
import { subscriptionTopics } from "../subscriptions";
import { partitionsFor } from "../topics";

export interface PartitionQuota {
  recommended: number;
  most: number;
}

/**
 * Partition replicas on one Express broker, of leaders and followers:
 * https://docs.aws.amazon.com/msk/latest/developerguide/limits.html#msk-express-quota
 */
export const partitionQuotas: Record<BrokerSize, PartitionQuota> = {
  [BrokerSize.Small]: { recommended: 1000, most: 1500 },
  [BrokerSize.Medium]: { recommended: 1000, most: 2000 },
  [BrokerSize.Large]: { recommended: 6000, most: 8000 },
};

const zones = 3;

const total = (numbers: readonly number[]): number => numbers.reduce((sum, each) => sum + each, 0);

/** Partitions of a plan's topics, with those for retries and dead letters. */
export function ownPartitions({ topics }: EventPlan): number {
  const forFailures = topics.flatMap((topic) =>
    topic.subscriptions.flatMap((each) => subscriptionTopics(each, topic, partitionsFor(topic))),
  );
  return total(topics.map(partitionsFor)) + total(forFailures.map(({ partitions }) => partitions));
}

/** Partitions that come from other regions, which have the same topics. Retries and dead letters aren't replicated. */
export const replicatedPartitions = ({ topics }: EventPlan, regions: number): number =>
  regions * total(topics.map(partitionsFor));

/** Warns if brokers get more partition replicas than AWS recommends. */
export function partitionWarning(
  { replicas: brokers, size, replicationFactor }: Pick<BrokerSettings, "replicas" | "size" | "replicationFactor">,
  own: number,
  replicated: number,
): string | undefined {
  const { recommended, most } = partitionQuotas[size];
  const replicas = replicationFactor * (own + replicated);
  const each = Math.ceil(replicas / brokers);
  if (each <= recommended) return undefined;
  const ofOthers = Math.round((replicationFactor * replicated) / brokers);
  const origin = replicated === 0 ? "" : `, ${ofOthers} of them of other regions' topics`;
  const enough = zones * Math.ceil(replicas / recommended / zones);
  const larger = size === BrokerSize.Large ? "" : ", take the size large";
  return (
    `each broker gets ${each} partition replicas${origin}. AWS recommends ${recommended} for the size ${size}, and allows ${most}: ` +
    `set replicas to ${enough}${larger}, or lower the topics' peaks before they are created`
  );
}
