import type * as pulumi from "@pulumi/pulumi";
import {
  type AwsPlacement,
  type ConsumerLag,
  DataNamespace,
  EventAlerts,
  EventBus,
  type EventBusArgs,
  EventBusEngine,
  EventClient,
  type EventClientPlan,
  EventMirror,
  type EventPlan,
  EventTopic,
  IssuerKind,
  type IssuerReference,
  registryContract,
  type StoreConnection,
  TopicKind,
} from "../../components";
import { eventBusProblems } from "../../components/events/event-bus";
import { eventPlan, eventProblems } from "../../components/events/event-plan";
import { connectionWarning } from "../../components/events/msk/connections";
import { exporterPort } from "../../components/events/msk/exporter";
import { operatorName } from "../../components/events/operator-rights";
import { strimziMetricsPort } from "../../components/events/strimzi/network";
import { partitionsFor } from "../../components/events/topics";
import { scalesToZero } from "../../components/service/autoscaling";
import { listPlaces, placed } from "../../components/shared/arguments";
import type { RegionCloud } from "../foundation/cluster";
import type { PlatformConfig } from "../configuration/platform-config";
import type { ConfigurationError } from "../configuration/configuration-error";
import { eventDeclarations } from "../entities";
import type { RegionArchive } from "./archive";
import { buildEventOperator, operatorClients } from "./operator";
import { namespaceOf, regionLabels } from "../configuration/isolation";
import { clientNamespaces } from "../namespaces";
import { podRole } from "../foundation/pod-role";
import { copiedPlan, isCopied, keptElsewhereErrors, regionalAccess, regionErrors, sourcesOf } from "./regions";
import { strimziErrors } from "./strimzi";
import type { DataLayout } from "../configuration/previous";
import { ClusterSource, type EventsSection, type PlatformSections, type RegionSection } from "../schema";

/** Rules of topics, also together with services, regions and the last update. */
export function eventsErrors(sections: PlatformSections, previous: DataLayout): ConfigurationError[] {
  const { events, services, namespace, cluster } = sections;
  if (events === undefined) {
    return services.flatMap(({ consumerLag }, index) =>
      consumerLag === undefined
        ? []
        : [
            {
              path: `services[${index}].consumerLag`,
              reason: "needs the section events, which is missing",
            },
          ],
    );
  }
  const standIn = { issuer: { kind: IssuerKind.Issuer, name: "" }, placement: noPlacement };
  const { topics, contracts } = eventDeclarations(sections);
  const places = {
    // Topics and contracts that aren't declared come from entities.
    "": { at: "entities", only: [] },
    ...listPlaces(
      "topics",
      events.topics.map((_, index) => `events.topics[${index}]`),
    ),
    ...listPlaces(
      "services",
      services.map((_, index) => `services[${index}]`),
    ),
  };
  const errors = [
    ...placed("events", eventBusProblems({ ...busArgs(events, eventPlan(topics, contracts), namespace), ...standIn })),
    ...placed(places, eventProblems(topics, contracts)),
  ];
  const report = (path: string, reason: string) => errors.push({ path, reason });
  if (events.engine === EventBusEngine.Msk && cluster.source !== ClusterSource.Eks) {
    report("events.engine", "is msk, which needs cluster.source eks: its brokers are in the VPC of the cluster");
  }
  errors.push(...keptElsewhereErrors(events, sections));
  services.forEach(({ name, consumerLag }, index) => {
    if (consumerLag !== undefined && contracts[index]?.consumes.length === 0) {
      report(`services[${index}].consumerLag`, `"${name}" consumes nothing that it could fall behind on`);
    }
    if (name === operatorName) {
      report(`services[${index}].name`, `"${name}" is reserved for the job that handles dead letters`);
    }
    if (events.regions.length > 0 && ["mirror", "mirror-reader"].includes(name)) {
      report(`services[${index}].name`, `"${name}" is reserved for the replication of topics between regions`);
    }
  });
  topics.forEach((topic, index) => {
    const partitions = partitionsFor(topic);
    const before = previous.partitions[topic.name] ?? 0;
    if (partitions >= before) return;
    const reason = `gives "${topic.name}" ${partitions} partitions, but it already has ${before}, and Kafka can't remove any`;
    errors.push(
      ...placed(places, [
        { path: `topics[${index}].partitions`, reason: `${reason}: set partitions to at least ${before}` },
      ]),
    );
  });
  return [...errors, ...strimziErrors(sections, previous.volumes?.brokers), ...regionErrors(events, sections)];
}

/** Valid settings that may not be enough at the peak. */
export function eventsWarnings(sections: PlatformSections): string[] {
  const { events, services } = sections;
  if (events?.engine !== EventBusEngine.Msk) return [];
  const { topics, contracts } = eventDeclarations(sections);
  const uses = eventPlan(topics, contracts).clients.map((client) => ({
    client,
    replicas: services.find(({ name }) => name === client.service)?.replicas.max ?? 0,
  }));
  const reason = connectionWarning(uses);
  return reason === undefined ? [] : [`events: ${reason}`];
}

/** Name of the component, and prefix of its resources' names. */
export const busName = "events";

const noPlacement = { region: "", cidrBlock: "", vpcId: "", subnetIds: [], clusterName: "" };

type BusArgs = Pick<
  EventBusArgs,
  "engine" | "namespace" | "clientsNamespace" | "clients" | "kafkaVersion" | "brokers" | "quotas"
>;

function busArgs(events: EventsSection, { clients }: EventPlan, clientsNamespace: string): BusArgs {
  const { engine, namespace, kafkaVersion, brokers, quotas } = events;
  return {
    engine,
    namespace,
    clientsNamespace,
    brokers,
    quotas,
    clients: clients.map(({ service }) => service),
    kafkaVersion,
  };
}

/** Settings that can differ between regions. */
function regionArgs(
  events: EventsSection,
  region: string,
  cloud: RegionCloud | undefined,
): Pick<EventBusArgs, "isShared" | "recovery" | "alarmTopicArn" | "logs"> {
  const isShared = isCopied(events, region);
  const alarmTopicArn = events.alarmTopics[region] ?? cloud?.alarmTopicArn;
  return {
    isShared,
    // On Strimzi copies lag by at most this before MirrorBehind fires, and consumers must then be switched to them. MSK
    // guarantees nothing for its Replicator, and a stopped one may report no latency.
    recovery: isShared && events.engine === EventBusEngine.Strimzi ? { pointSeconds: 60, timeSeconds: 900 } : undefined,
    alarmTopicArn,
    logs: cloud?.logs,
  };
}

export interface EventsOptions {
  /** For resources in the cluster, after the services' namespace. */
  inCluster: pulumi.ComponentResourceOptions & { dependsOn: pulumi.Resource[] };
  /** Where MSK runs. */
  cloud?: RegionCloud;
  /** Issuer of the region's `InternalAuthority`. */
  issuer: IssuerReference;
  /** Whether resources with messages are protected from deletion. */
  protectData: boolean;
  /** Operators that must exist before: Strimzi, cert-manager and KEDA. */
  operators: pulumi.Resource[];
  /** Resources that monitors and alerts need. Default: there is no Prometheus. */
  prometheus?: pulumi.Resource[];
  /** Archive for event stores. Default: none. */
  archive?: RegionArchive;
}

export interface Events {
  bus: EventBus;
  plan: EventPlan;
  /** Undefined for a service without events. */
  connectionOf(service: string): StoreConnection | undefined;
  /** Its account and the topics that it uses. Empty for a service without events. */
  requiredBy(service: string): pulumi.Resource[];
  /** Undefined for a service that consumes nothing. */
  lagOf(service: string, messagesPerReplica: number): ConsumerLag | undefined;
  /** Partitions by topic, for the stack's layout. */
  partitions: Record<string, number>;
}

/** Creates a region's event bus, with the topics and clients that the services' contracts need. */
export function buildEvents(
  section: EventsSection,
  config: PlatformConfig,
  region: RegionSection,
  options: EventsOptions,
): Events {
  const { inCluster, cloud, issuer, protectData, operators, prometheus, archive } = options;
  const { topics: declared, contracts } = eventDeclarations(config);
  const plan = eventPlan(declared, contracts);
  const remoteStorage = archive?.remoteStorage;
  const namespace = new DataNamespace(
    section.namespace,
    {
      name: section.namespace,
      labels: regionLabels(config.environment, region.name),
      protectData,
      metricsPorts: [section.engine === EventBusEngine.Strimzi ? strimziMetricsPort : exporterPort],
      reachesOutside: remoteStorage !== undefined,
      retainOnDelete: protectData && section.engine === EventBusEngine.Strimzi,
    },
    inCluster,
  );
  const needed = [namespace, ...inCluster.dependsOn, ...operators, ...(archive?.dependsOn ?? [])];
  const withOperators = { ...inCluster, dependsOn: needed };
  // AWS' resources outlive the cluster, so Pulumi must not treat them as deleted with it.
  const withBus = section.engine === EventBusEngine.Msk && cloud !== undefined ? cloud.options : withOperators;
  const bus = new EventBus(
    busName,
    {
      ...busArgs(section, plan, config.namespace),
      ...regionArgs(section, region.name, cloud),
      ...clientNamespaces(config),
      // The registry keeps its schemas in the bus, unless it has a database.
      clients: [...plan.clients.map(({ service }) => service), ...registryClients(config), ...operatorClients(plan)],
      issuer,
      protectData,
      isArchived: archive?.isArchived ?? false,
      hasEventStores: declared.some(({ kind }) => kind === TopicKind.EventStore),
      remoteStorage,
      placement: cloud && placementIn(cloud),
      ...regionalAccess(section, config, region),
    },
    withBus,
  );
  const topics = plan.topics.map(({ subscriptions, ...topic }) => {
    const args = { bus, topic, subscriptions, protectData };
    return { ...topic, resource: new EventTopic(topic.name, args, withBus) };
  });
  const topicsByName = new Map(topics.map(({ name, resource }) => [name, resource]));
  const accounts = new Map<string, EventClient>();
  for (const client of plan.clients) {
    const isMeasured = config.services.some(
      ({ name, consumerLag }) => name === client.service && consumerLag !== undefined,
    );
    accounts.set(client.service, new EventClient(client.service, { bus, client, isMeasured }, withOperators));
    // The services' own roles are created with the services, because a ServiceAccount can have only one.
    if (cloud !== undefined && config.services.every(({ name }) => name !== client.service)) {
      podRole(client.service, namespaceOf(client.service, config), [bus.connectionOf(client)], cloud);
    }
  }
  const sleeping = config.services.filter(({ replicas }) => scalesToZero(replicas)).map(({ name }) => name);
  buildEventOperator(bus, plan, section, { namespace: config.namespace, options: withOperators, cloud, sleeping });
  archive?.deliver(bus, topics);
  const sources = sourcesOf(section, config, region);
  if (sources.length > 0) {
    new EventMirror("mirror", { bus, region: region.name, sources, plan: copiedPlan(section, plan) }, withBus);
  }
  if (prometheus !== undefined) {
    const { runbooksUrl } = config.observability ?? {};
    const after = { ...withOperators, dependsOn: [...withOperators.dependsOn, ...prometheus] };
    const watched = {
      groups: plan.clients.flatMap(({ service, groups }) => (sleeping.includes(service) ? [] : groups)),
      sleepingGroups: plan.clients
        .flatMap(({ service, subscriptions }) => (sleeping.includes(service) ? subscriptions : []))
        .map(({ group, topic, retryTopics }) => ({ group, topics: [topic, ...retryTopics.map((each) => each.topic)] })),
      mirroredRegions: sources.map((source) => source.region),
    };
    new EventAlerts("events", { bus, ...watched, runbooksUrl }, after);
  }
  const clientOf = (service: string): EventClientPlan | undefined =>
    plan.clients.find((client) => client.service === service);
  return {
    bus,
    plan,
    connectionOf: (service) => {
      const client = clientOf(service);
      return client && bus.connectionOf(client);
    },
    requiredBy: (service) => {
      const account = accounts.get(service);
      // A topic's component also has its retry and dead-letter topics.
      const used = clientOf(service)?.topics.flatMap(({ topic }) => topicsByName.get(topic) ?? []) ?? [];
      return account === undefined ? [] : [account, ...used];
    },
    lagOf: (service, messagesPerReplica) => {
      const client = clientOf(service);
      return client && bus.lagOf(client, messagesPerReplica);
    },
    partitions: Object.fromEntries(topics.map(({ name, resource }) => [name, resource.partitions])),
  };
}

const registryClients = ({ schemaRegistry }: PlatformConfig): string[] =>
  schemaRegistry === undefined || schemaRegistry.database !== undefined ? [] : [registryContract.name];

function placementIn({ region, cidrBlock, vpcId, dataSubnetIds, clusterName }: RegionCloud): AwsPlacement {
  return { region, cidrBlock, vpcId, subnetIds: dataSubnetIds, clusterName };
}
