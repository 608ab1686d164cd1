import { type EventClientPlan, type TopicGrant, TopicRight } from "./event-plan";
import type { Subscription } from "./subscriptions";

/** Name of its user in Kafka, its ServiceAccount and its jobs. */
export const operatorName = "event-operator";

/**
 * Rights of the person on call: read and delete dead letters, send them to the first retry topic of the consumer that failed, and
 * read and delete consumer groups. It can't read event topics, or send anything to another consumer.
 */
export function operatorPlan(subscriptions: readonly Subscription[]): EventClientPlan {
  return {
    service: operatorName,
    topics: subscriptions.flatMap(({ deadLetterTopic, retryTopics: [first] }): TopicGrant[] => [
      { topic: deadLetterTopic, rights: [TopicRight.Consume, TopicRight.Delete] },
      ...(first === undefined ? [] : [{ topic: first.topic, rights: [TopicRight.Publish] }]),
    ]),
    groups: subscriptions.map(operatorGroup),
    managedGroups: subscriptions.map(({ group }) => group),
    publishes: {},
    subscriptions: [...subscriptions],
  };
}

/**
 * Consumer group with which it reads a subscription's dead letters. Each subscription has its own, so that several jobs don't
 * share their work.
 */
export const operatorGroup = ({ group }: Pick<Subscription, "group">): string => `${operatorName}.${group}`;

/**
 * The same rights as patterns. All policies of a role have 10,240 characters together, which some twenty subscriptions would
 * fill: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_iam-quotas.html The patterns don't match event topics, whose
 * names must end otherwise.
 */
export function operatorPatterns(plan: EventClientPlan): Pick<EventClientPlan, "topics" | "groups" | "managedGroups"> {
  const { topics, subscriptions } = plan;
  const byPattern = new Map(topics.map(({ topic, rights }) => [`*.${topic.split(".").at(-1) ?? ""}`, rights] as const));
  const read = [...new Set(subscriptions.map(({ topic }) => topic))];
  return {
    topics: [...byPattern].map(([topic, rights]) => ({ topic, rights })),
    groups: [`${operatorName}.*`],
    managedGroups: read.map((topic) => `*.${topic}`),
  };
}
