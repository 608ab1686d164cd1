import * as pulumi from "@pulumi/pulumi";
import { DataNamespace } from "../data/data-namespace";
import type { AwsPlacement } from "../data/placement";
import { DatabaseEngine } from "../database/capabilities";
import { longestWatchedDelayMilliseconds } from "../events/alert-rules";
import type { ArchivedTopic } from "../events/engine";
import { EventAlerts } from "../events/event-alerts";
import { EventBus, type EventBusArgs, EventBusEngine } from "../events/event-bus";
import { EventClient } from "../events/event-client";
import { EventMirror } from "../events/event-mirror";
import { type EventPlan, eventPlan } from "../events/event-plan";
import { EventTopic } from "../events/event-topic";
import { exporterPort } from "../events/msk/exporter";
import { operatorName } from "../events/operator-rights";
import { EventOperator } from "../events/operator/event-operator";
import { strimziMetricsPort } from "../events/strimzi/network";
import type { RemoteStorage } from "../events/strimzi/remote-storage";
import type { Subscription } from "../events/subscriptions";
import { type TopicDeclaration, TopicKind } from "../events/topics";
import { podRole, type RegionCloud } from "../foundation/region-cloud";
import { type ConsumerLag, scalesToZero } from "../service/autoscaling";
import { listedClients } from "../service/network-policy";
import type { StoreConnection } from "../shared/store-connection";
import { eventsLimit } from "./connection-limits";
import {
  type EventsModel,
  existingNames,
  namespacesElsewhere,
  type RegionModel,
  type StoreClient,
  storeClients,
} from "./model";
import { cloudAt, inCluster } from "./placement";
import type { StoreSite } from "./site";

/** Where the events of event stores are kept for good. */
export interface RegionArchive {
  /** Setting for the bus. */
  remoteStorage?: RemoteStorage;
  isArchived: boolean;
  /** Resources that must exist before brokers start. */
  dependsOn: pulumi.Resource[];
  /** Starts the archiving. The bus must exist, with all its topics except those for retries and dead letters. */
  deliver(bus: EventBus, topics: ArchivedTopic[]): void;
}

export interface RegionEvents {
  namespace: DataNamespace;
  bus: EventBus;
  topics: (TopicDeclaration & { resource: EventTopic })[];
  /** Undefined for a service without events. */
  connectionOf(service: Pick<StoreClient, "name" | "replicas">): StoreConnection | undefined;
  /** Its account and the topics that it uses. Empty for a service without events. */
  requiredBy(service: string): pulumi.Resource[];
  /** Undefined for a service that consumes nothing. */
  lagOf(service: string): ConsumerLag | undefined;
}

/** What the parts of a bus have in common. */
interface Bus {
  events: EventsModel;
  site: StoreSite;
  plan: EventPlan;
  /** Those of services that scale to zero say so. */
  subscriptions: Subscription[];
  prefix: string;
  /** For resources in the cluster, after its namespace and the operators. */
  options: pulumi.ComponentResourceOptions;
}

/** Creates an event bus in a namespace of its own, with the topics, accounts and alerts that the contracts need. */
export function buildEvents(events: EventsModel, site: StoreSite, archive?: RegionArchive): RegionEvents {
  const { model, placement, operators, namespaces, authority } = site;
  const place = placement.of("events");
  const { prefix = "" } = place;
  const cloud = cloudAt(placement, place);
  const plan = eventPlan(events.topics, events.contracts);
  const namespace = createNamespace(events, site, archive);
  const { strimzi, certManager, keda } = operators;
  const before = [
    namespace,
    namespaces.resources,
    authority ?? [],
    strimzi,
    certManager,
    keda,
    archive?.dependsOn ?? [],
  ];
  const options = inCluster(placement, place, before.flat());
  // AWS' resources outlive the cluster, so Pulumi must not treat them as deleted with it.
  const busOptions = events.settings.engine === EventBusEngine.Msk ? (cloud?.options ?? options) : options;
  const common = { events, site, plan, subscriptions: subscriptionsOf(plan, model), prefix, options };
  const bus = new EventBus(events.name, busArgs(common, archive), busOptions);
  const topics = plan.topics.map(({ subscriptions, ...topic }) => {
    const args = { bus, topic, subscriptions, protectData: model.protectData };
    return { ...topic, resource: new EventTopic(`${prefix}${topic.name}`, args, busOptions) };
  });
  const accounts = createAccounts(bus, common);
  const operator = createOperator(bus, common);
  createAlerts(bus, common);
  if (cloud !== undefined) createRoles(bus, operator, common, cloud);
  archive?.deliver(bus, topics);
  if (events.mirror !== undefined) new EventMirror(`${prefix}mirror`, { ...events.mirror, bus }, busOptions);

  const topicsByName = new Map(topics.map((topic) => [topic.name, topic.resource]));
  const clients = new Map(plan.clients.map((client) => [client.service, client]));
  return {
    namespace,
    bus,
    topics,
    connectionOf: ({ name, replicas }) => {
      const client = clients.get(name);
      if (client === undefined) return undefined;
      const connection = bus.connectionOf(client);
      return { ...connection, connectionsPerReplica: eventsLimit(events, replicas, connection.connectionsPerReplica) };
    },
    requiredBy: (service) => {
      const account = accounts.get(service);
      // A topic's component also has its retry and dead-letter topics.
      const used = clients.get(service)?.topics.flatMap(({ topic }) => topicsByName.get(topic) ?? []) ?? [];
      return account === undefined ? [] : [account, account.user ?? [], used].flat();
    },
    lagOf: (service) => {
      const client = clients.get(service);
      return client && bus.lagOf(client);
    },
  };
}

function subscriptionsOf(plan: EventPlan, model: RegionModel): Subscription[] {
  const sleeping = storeClients(model).filter(({ replicas }) => scalesToZero(replicas));
  const names = new Set(sleeping.map(({ name }) => name));
  return plan.clients
    .flatMap(({ subscriptions }) => subscriptions)
    .map((each) => (names.has(each.consumer) ? { ...each, scalesToZero: true } : each));
}

function createNamespace(
  { settings }: EventsModel,
  { model: { protectData, labels }, placement, namespaces }: StoreSite,
  archive: RegionArchive | undefined,
): DataNamespace {
  const hasBrokers = settings.engine === EventBusEngine.Strimzi;
  const args = {
    name: settings.namespace,
    labels,
    protectData,
    metricsPorts: [hasBrokers ? strimziMetricsPort : exporterPort],
    reachesOutside: archive?.remoteStorage !== undefined,
    retainOnDelete: protectData && hasBrokers,
  };
  return new DataNamespace(args.name, args, inCluster(placement, placement.of("events"), namespaces.resources));
}

function busArgs({ events, site, plan, subscriptions }: Bus, archive: RegionArchive | undefined): EventBusArgs {
  const { model, placement, authority } = site;
  const { settings, furtherClients = [] } = events;
  const { cloud } = placement.cluster;
  const accounts = plan.clients.map(({ service }) => service);
  const clients = [...listedClients(accounts, existingNames(model)), ...furtherClients];
  if (subscriptions.length > 0) clients.push(operatorName);
  return {
    ...settings,
    clients,
    clientsNamespace: model.namespace,
    clientNamespaces: namespacesElsewhere(storeClients(model), model.namespace),
    issuer: authority?.reference,
    protectData: model.protectData,
    hasEventStores: plan.topics.some(({ kind }) => kind === TopicKind.EventStore),
    isArchived: archive?.isArchived ?? false,
    remoteStorage: archive?.remoteStorage,
    placement: cloud && placementIn(cloud),
    alarmTopicArn: settings.alarmTopicArn ?? cloud?.alarmTopicArn,
    logs: cloud?.logs,
  };
}

function placementIn({ region, cidrBlock, vpcId, dataSubnetIds, clusterName }: RegionCloud): AwsPlacement {
  return { region, cidrBlock, vpcId, subnetIds: dataSubnetIds, clusterName };
}

function createAccounts(bus: EventBus, { site, plan, prefix, options }: Bus): Map<string, EventClient> {
  const lagging = storeClients(site.model).filter(({ consumerLag }) => consumerLag !== undefined);
  const measured = new Set(lagging.map(({ name }) => name));
  const accounts = new Map<string, EventClient>();
  for (const client of plan.clients) {
    const args = { bus, client, isMeasured: measured.has(client.service) };
    accounts.set(client.service, new EventClient(`${prefix}${client.service}`, args, options));
  }
  return accounts;
}

/** The account and the job for dead letters. Undefined if no service consumes events. */
function createOperator(
  bus: EventBus,
  { events, site, subscriptions, prefix, options }: Bus,
): EventOperator | undefined {
  if (subscriptions.length === 0) return undefined;
  const args = {
    bus,
    namespace: site.model.namespace,
    subscriptions,
    image: events.redriveImage,
    inMesh: site.model.inMesh,
  };
  return new EventOperator(`${prefix}${operatorName}`, args, options);
}

/** For the clients that aren't workloads or guests. Those get theirs with all their stores, because a ServiceAccount can have only one. */
function createRoles(
  bus: EventBus,
  operator: EventOperator | undefined,
  { site, plan }: Bus,
  cloud: RegionCloud,
): void {
  const { namespace } = site.model;
  const services = new Set(storeClients(site.model).map(({ name }) => name));
  for (const client of plan.clients.filter(({ service }) => !services.has(service))) {
    podRole(client.service, namespace, [bus.connectionOf(client)], cloud);
  }
  if (operator !== undefined) podRole(operatorName, namespace, [operator.connection], cloud);
}

function createAlerts(bus: EventBus, { events, site: { model, operators }, subscriptions, options }: Bus): void {
  // Vitess and Aurora always have alerts, and the policies then ask for those of consumers too.
  const hasRules = model.databases.some(({ settings }) => alwaysAlerting.includes(settings.engine));
  if (!operators.isMonitored && !(hasRules && subscriptions.length > 0)) return;
  const groups = subscriptions.filter((each) => each.scalesToZero !== true).map(({ group }) => group);
  const sleepingGroups = subscriptions
    .filter((each) => each.scalesToZero === true)
    .map(({ group, topic, retryTopics }) => ({ group, topics: [topic, ...retryTopics.map((each) => each.topic)] }));
  const mirroredRegions = events.mirror?.sources.map(({ region }) => region) ?? [];
  const delayedTopics = subscriptions
    .flatMap(({ retryTopics }) => retryTopics)
    .filter(({ delayMilliseconds }) => delayMilliseconds > longestWatchedDelayMilliseconds)
    .map(({ topic }) => topic);
  const args = { bus, groups, sleepingGroups, delayedTopics, mirroredRegions, runbooksUrl: model.runbooksUrl };
  new EventAlerts(events.name, args, pulumi.mergeOptions(options, { dependsOn: operators.prometheus }));
}

const alwaysAlerting = [DatabaseEngine.Vitess, DatabaseEngine.Aurora];
