import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, checked } from "../shared/arguments";
import { derived, picked } from "../shared/inputs";
import { disposable } from "../shared/protection";
import type { EventBus } from "./event-bus";
import { type Subscription, subscriptionTopics } from "./subscriptions";

export interface EventSubscriptionArgs {
  bus: EventBus;
  subscription: Subscription;
  /** Largest message of the topic that it reads. @default 1,048,576 bytes */
  maxMessageBytes?: pulumi.Input<number>;
  /** Partitions of the topic that it reads. Its own topics get as many, but 6 at most. @default 6 */
  topicPartitions?: number;
}

/** Who has created the topics of each subscription, by its bus and its dead-letter topic. */
const creators = new WeakMap<EventBus, Map<string, "program" | "topic">>();

function creatorsOn(bus: EventBus): Map<string, "program" | "topic"> {
  const known = creators.get(bus) ?? new Map<string, "program" | "topic">();
  creators.set(bus, known);
  return known;
}

/**
 * Creates a subscription that came with a planned topic, unless the program creates it too. So it waits until the program's present
 * statements have run.
 */
export function createIfMissing(name: string, args: EventSubscriptionArgs, parent: pulumi.Resource): void {
  void Promise.resolve().then(() => {
    const known = creatorsOn(args.bus);
    const key = args.subscription.deadLetterTopic;
    if (known.has(key)) return;
    new EventSubscription(name, args, { parent });
    known.set(key, "topic");
  });
}

function duplicateProblems({ bus, subscription }: EventSubscriptionArgs): ArgumentProblem[] {
  const reason = `has its topics already: give the EventTopic of "${subscription.topic}" \`subscriptions: []\``;
  return creatorsOn(bus).get(subscription.deadLetterTopic) === "topic" ? [{ path: "subscription", reason }] : [];
}

/**
 * Topics for the retries and dead letters of one consumer of one topic. They are deleted when it no longer consumes. The
 * `EventTopic` of a planned topic creates them by itself.
 *
 * @see `EventStream`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { EventSubscription } from "omega-platform";
 *
 * for (const { subscriptions } of plan.topics) {
 *   for (const subscription of subscriptions) new EventSubscription(subscription.group, { bus, subscription });
 * }
 */
export class EventSubscription extends pulumi.ComponentResource {
  /** Its topics for retries and dead letters. */
  readonly topics: pulumi.CustomResource[];

  constructor(name: string, args: EventSubscriptionArgs, options?: pulumi.ComponentResourceOptions) {
    super(
      "omega:index:EventSubscription",
      name,
      {},
      checked(`EventSubscription "${name}"`, args, duplicateProblems, options),
    );
    const { bus, subscription } = args;
    creatorsOn(bus).set(subscription.deadLetterTopic, "program");
    const sized = derived(picked(args, "maxMessageBytes"), (size) => subscriptionTopics(subscription, size));
    this.topics = subscriptionTopics(subscription, {}, args.topicPartitions).map((topic, index) => {
      const configuration = derived(sized, (all) => (all[index] ?? topic).configuration);
      // Dead letters wait for a person. Retry topics come and go with the consumer's pauses.
      const options = topic.name === subscription.deadLetterTopic ? { parent: this } : { parent: this, ...disposable };
      return bus.createTopic(`${name}-${topic.name.split(".").at(-1) ?? ""}`, { ...topic, configuration }, options);
    });
    this.registerOutputs({});
  }
}
