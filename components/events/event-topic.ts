import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, checked, placed } from "../shared/arguments";
import { dataOptions, type ProtectionArgs } from "../shared/protection";
import type { WithLiterals } from "../shared/literals";
import type { EventBus } from "./event-bus";
import { createIfMissing, EventSubscription } from "./event-subscription";
import type { Subscription } from "./subscriptions";
import { type TopicDeclaration, topicProblems, topicSettings } from "./topics";

export interface EventTopicArgs extends ProtectionArgs {
  bus: EventBus;
  /** One of your own, or of `eventPlan`, which has its subscriptions. With `hasExactPartitions` its `partitions` aren't rounded up. */
  topic: TopicDeclaration & { subscriptions?: Subscription[]; hasExactPartitions?: boolean };
  /** Subscriptions of its consumers, as `eventPlan` returns them. @default those of the topic */
  subscriptions?: Subscription[];
}

/**
 * A topic of the event bus, with the retry and dead-letter topics of its consumers.
 *
 * @see `EventStream`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { EventTopic } from "omega-platform";
 *
 * new EventTopic("orders", { bus, topic: { name: "orders", events: ["order.*"] } });
 */
export class EventTopic extends pulumi.ComponentResource {
  /** Number of partitions in Kafka, which can't remove any. */
  readonly partitions: number;
  /** A KafkaTopic, or an `aws.msk.Topic`. */
  readonly topic: pulumi.CustomResource;

  constructor(name: string, args: WithLiterals<EventTopicArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: EventTopicArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:EventTopic", name, {}, checked(`EventTopic "${name}"`, args, argumentProblems, options));
    const { bus, topic, subscriptions } = args;

    const settings = topicSettings(topic, bus.isTiered);
    this.topic = bus.createTopic(`${name}-topic`, settings, { parent: this, ...dataOptions(args) });
    for (const subscription of subscriptions ?? topic.subscriptions ?? []) {
      const child = `${name}-${subscription.consumer}`;
      const own = { bus, subscription, maxMessageBytes: topic.maxMessageBytes, topicPartitions: settings.partitions };
      if (subscriptions === undefined) createIfMissing(child, own, this);
      else new EventSubscription(child, own, { parent: this });
    }
    this.partitions = settings.partitions;
    this.registerOutputs({ partitions: this.partitions });
  }
}

function argumentProblems({ topic, subscriptions = [] }: EventTopicArgs): ArgumentProblem[] {
  const problems = placed("topic", topicProblems(topic));
  subscriptions.forEach((subscription, index) => {
    if (subscription.topic === topic.name) return;
    problems.push({
      path: `subscriptions[${index}].topic`,
      reason: `is "${subscription.topic}", must be "${topic.name}"`,
    });
  });
  return problems;
}
