/** Regions that replicate each other's topics. */

import type { RegionalBus } from "../events/engine";
import { EventBusEngine } from "../events/event-bus";
import { type EventPlan, eventPlan } from "../events/event-plan";
import type { EventsModel } from "./model";

/** A region's Kafka, as the other regions reach it. */
export interface ReplicatedRegion extends RegionalBus {
  /** Strimzi: annotations of the load balancers at which other regions reach its brokers. @default none */
  annotations?: Record<string, string>;
}

export interface Replication {
  /** With this one, if it takes part. */
  regions: readonly ReplicatedRegion[];
  /** Names of the topics that stay in their region. */
  localTopics: readonly string[];
}

/** Whether this region's topics are replicated to another one. */
export const isReplicated = (regions: readonly Pick<RegionalBus, "region">[], region: string): boolean =>
  regions.length > 1 && regions.some((each) => each.region === region);

/** The event bus of this region, with what lets others read its topics, and with its copies of theirs. */
export function withReplication(
  events: EventsModel,
  region: string,
  { regions, localTopics }: Replication,
): EventsModel {
  const { settings, topics, contracts } = events;
  const regionNames = regions.map((each) => each.region);
  if (!isReplicated(regions, region)) return { ...events, regionNames, settings: { ...settings, isShared: false } };
  const { domain, annotations } = regions.find((each) => each.region === region) ?? {};
  const sources = regions.filter((each) => each.region !== region).map(({ annotations: _, ...source }) => source);
  const cidrBlocks = sources.flatMap(({ cidrBlock }) => cidrBlock ?? []);
  // On Strimzi copies lag by at most this before MirrorBehind fires, and consumers must then be switched to them. MSK
  // guarantees nothing for its Replicator, and a stopped one may report no latency.
  const recovery = settings.engine === EventBusEngine.Strimzi ? { pointSeconds: 60, timeSeconds: 900 } : undefined;
  return {
    ...events,
    regionNames,
    settings: {
      ...settings,
      isShared: true,
      recovery: settings.recovery ?? recovery,
      regions: domain === undefined ? undefined : { domain, sources: cidrBlocks, annotations },
    },
    mirror: { region, sources, plan: replicatedPlan(eventPlan(topics, contracts), new Set(localTopics)) },
  };
}

/** Topics that other regions replicate, with their subscriptions. */
function replicatedPlan(plan: EventPlan, local: ReadonlySet<string>): EventPlan {
  return {
    topics: plan.topics.filter(({ name }) => !local.has(name)),
    clients: plan.clients.map((client) => ({
      ...client,
      groups: client.subscriptions.filter(({ topic }) => !local.has(topic)).map(({ group }) => group),
      publishes: Object.fromEntries(Object.entries(client.publishes).filter(([, topic]) => !local.has(topic))),
    })),
  };
}
