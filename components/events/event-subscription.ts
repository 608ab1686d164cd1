import * as pulumi from "@pulumi/pulumi";
import { derived, picked } from "../shared/inputs";
import type { EventBus } from "./event-bus";
import { type Subscription, subscriptionTopics } from "./subscriptions";

export interface EventSubscriptionArgs {
  bus: EventBus;
  subscription: Subscription;
  /** Largest message of the topic that it reads. Default 1,048,576 bytes. */
  maxMessageBytes?: pulumi.Input<number>;
}

/**
 * Topics for the retries and dead letters of one consumer of one topic. They are deleted when it no longer consumes.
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
    super("omega:index:EventSubscription", name, {}, options);
    const { bus, subscription } = args;
    const sized = derived(picked(args, "maxMessageBytes"), (size) => subscriptionTopics(subscription, size));
    this.topics = subscriptionTopics(subscription, {}).map((topic, index) => {
      const configuration = derived(sized, (all) => (all[index] ?? topic).configuration);
      return bus.createTopic(
        `${name}-${topic.name.split(".").at(-1) ?? ""}`,
        { ...topic, configuration },
        { parent: this },
      );
    });
    this.registerOutputs({});
  }
}
