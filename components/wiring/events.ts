import * as pulumi from "@pulumi/pulumi";
import { DataNamespace } from "../data/data-namespace";
import { EventAlerts } from "../events/event-alerts";
import { EventBus, type EventBusArgs, EventBusEngine } from "../events/event-bus";
import { EventClient } from "../events/event-client";
import type { EventPlan } from "../events/event-plan";
import { EventTopic } from "../events/event-topic";
import { exporterPort } from "../events/msk/exporter";
import { EventOperator } from "../events/operator/event-operator";
import { operatorName } from "../events/operator-rights";
import { strimziMetricsPort } from "../events/strimzi/network";
import type { Subscription } from "../events/subscriptions";
import { type TopicDeclaration, TopicKind } from "../events/topics";
import { type ConsumerLag, type Replicas, scalesToZero } from "../service/autoscaling";
import type { StoreConnection } from "../shared/store-connection";

export interface EventsWiring {
  args: Omit<EventBusArgs, "clients"> & { namespace: string; protectData: boolean };
  /** Start of the names that topics and accounts have in the stack. */
  prefix: string;
  plan: EventPlan;
  /** How the plan's clients scale. */
  services: readonly { name: string; replicas: Replicas; consumerLag?: object }[];
  /** Pods that may connect, and whose accounts others create. */
  furtherClients?: string[];
  /** Labels of its namespace. */
  labels?: Record<string, string>;
  /** Image of the job for dead letters. */
  redriveImage?: pulumi.Input<string>;
  /** Resources that must exist before: the services' namespace, the authority, and operators. */
  dependsOn: pulumi.Resource[];
  /** Options of brokers and topics outside the cluster. */
  busOptions?: pulumi.ComponentResourceOptions;
  /** Undefined without Prometheus. */
  alerts?: { dependsOn: pulumi.Resource[]; runbooksUrl?: string; mirroredRegions: string[] };
}

export interface WiredEvents {
  namespace: DataNamespace;
  bus: EventBus;
  topics: (TopicDeclaration & { resource: EventTopic })[];
  accounts: ReadonlyMap<string, EventClient>;
  /** The account and the job for dead letters. Undefined if no service consumes events. */
  operator: EventOperator | undefined;
  /** Options for further resources of the bus. */
  busOptions: pulumi.ComponentResourceOptions;
  /** Undefined for a service without events. */
  connectionOf(service: string): StoreConnection | undefined;
  /** Its account and the topics that it uses. Empty for a service without events. */
  requiredBy(service: string): pulumi.Resource[];
  /** Undefined for a service that consumes nothing. */
  lagOf(service: string, messagesPerReplica?: number): ConsumerLag | undefined;
}

/** Creates an event bus in a namespace of its own, with the topics, accounts and alerts of a plan. */
export function wireEvents(name: string, wiring: EventsWiring, options: pulumi.ComponentResourceOptions): WiredEvents {
  const { args, prefix, plan } = wiring;
  const namespace = createNamespace(wiring, options);
  const inCluster = { ...options, dependsOn: [namespace, ...wiring.dependsOn] };
  const { busOptions = inCluster } = wiring;
  const bus = createBus(name, wiring, busOptions);
  const topics = plan.topics.map(({ subscriptions, ...topic }) => {
    const topicArgs = { bus, topic, subscriptions, protectData: args.protectData };
    return { ...topic, resource: new EventTopic(`${prefix}${topic.name}`, topicArgs, busOptions) };
  });
  const accounts = createAccounts(bus, wiring, inCluster);
  const operator = createOperator(bus, wiring, inCluster);
  createAlerts(name, bus, wiring, inCluster);

  const topicsByName = new Map(topics.map((topic) => [topic.name, topic.resource]));
  const clients = new Map(plan.clients.map((client) => [client.service, client]));
  return {
    namespace,
    bus,
    topics,
    accounts,
    operator,
    busOptions,
    connectionOf: (service) => {
      const client = clients.get(service);
      return client && bus.connectionOf(client);
    },
    requiredBy: (service) => {
      const account = accounts.get(service);
      // A topic's component also has its retry and dead-letter topics.
      const used = clients.get(service)?.topics.flatMap(({ topic }) => topicsByName.get(topic) ?? []) ?? [];
      return account === undefined ? [] : [account, ...used];
    },
    lagOf: (service, messagesPerReplica) => {
      const client = clients.get(service);
      return client && bus.lagOf(client, messagesPerReplica);
    },
  };
}

function createNamespace({ args, labels }: EventsWiring, options: pulumi.ComponentResourceOptions): DataNamespace {
  const { namespace: name, protectData } = args;
  const hasBrokers = args.engine === EventBusEngine.Strimzi;
  return new DataNamespace(
    name,
    {
      name,
      labels,
      protectData,
      metricsPorts: [hasBrokers ? strimziMetricsPort : exporterPort],
      reachesOutside: args.remoteStorage !== undefined,
      retainOnDelete: protectData && hasBrokers,
    },
    options,
  );
}

function createBus(name: string, wiring: EventsWiring, options: pulumi.ComponentResourceOptions): EventBus {
  const { args, plan, furtherClients = [] } = wiring;
  const clients = [...plan.clients.map(({ service }) => service), ...furtherClients];
  if (subscriptionsOf(wiring).length > 0) clients.push(operatorName);
  const hasEventStores = plan.topics.some(({ kind }) => kind === TopicKind.EventStore);
  const complete: EventBusArgs = { ...args, clients, hasEventStores };
  return new EventBus(name, complete, options);
}

function createAccounts(
  bus: EventBus,
  { prefix, plan, services }: EventsWiring,
  options: pulumi.ComponentResourceOptions,
): Map<string, EventClient> {
  const measured = new Set(services.filter(({ consumerLag }) => consumerLag !== undefined).map(({ name }) => name));
  const accounts = new Map<string, EventClient>();
  for (const client of plan.clients) {
    const args = { bus, client, isMeasured: measured.has(client.service) };
    accounts.set(client.service, new EventClient(`${prefix}${client.service}`, args, options));
  }
  return accounts;
}

/** All subscriptions. Those of services that scale to zero say so. */
function subscriptionsOf({ plan, services }: EventsWiring): Subscription[] {
  const sleeping = new Set(services.filter(({ replicas }) => scalesToZero(replicas)).map(({ name }) => name));
  return plan.clients
    .flatMap(({ subscriptions }) => subscriptions)
    .map((each) => (sleeping.has(each.consumer) ? { ...each, scalesToZero: true } : each));
}

function createOperator(
  bus: EventBus,
  wiring: EventsWiring,
  options: pulumi.ComponentResourceOptions,
): EventOperator | undefined {
  const subscriptions = subscriptionsOf(wiring);
  if (subscriptions.length === 0) return undefined;
  const args = { bus, namespace: wiring.args.clientsNamespace, subscriptions, image: wiring.redriveImage };
  return new EventOperator(`${wiring.prefix}${operatorName}`, args, options);
}

function createAlerts(
  name: string,
  bus: EventBus,
  wiring: EventsWiring,
  options: pulumi.ComponentResourceOptions,
): void {
  if (wiring.alerts === undefined) return;
  const { dependsOn, ...args } = wiring.alerts;
  const subscriptions = subscriptionsOf(wiring);
  const groups = subscriptions.filter((each) => each.scalesToZero !== true).map(({ group }) => group);
  const sleepingGroups = subscriptions
    .filter((each) => each.scalesToZero === true)
    .map(({ group, topic, retryTopics }) => ({ group, topics: [topic, ...retryTopics.map((each) => each.topic)] }));
  new EventAlerts(name, { ...args, bus, groups, sleepingGroups }, pulumi.mergeOptions(options, { dependsOn }));
}
