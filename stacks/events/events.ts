import type * as pulumi from "@pulumi/pulumi";
import {
  type AwsPlacement,
  type EventBusArgs,
  EventBusEngine,
  EventMirror,
  type EventPlan,
  IssuerKind,
  type IssuerReference,
  registryContract,
} from "../../components";
import { eventBusProblems } from "../../components/events/event-bus";
import { eventPlan, eventProblems } from "../../components/events/event-plan";
import { connectionWarning } from "../../components/events/msk/connections";
import { operatorName } from "../../components/events/operator-rights";
import { partitionsFor } from "../../components/events/topics";
import { listPlaces, placed } from "../../components/shared/arguments";
import { type EventsWiring, type WiredEvents, wireEvents } from "../../components/wiring/events";
import type { RegionCloud } from "../foundation/cluster";
import type { PlatformConfig } from "../configuration/platform-config";
import type { ConfigurationError } from "../configuration/configuration-error";
import { eventDeclarations } from "../entities";
import type { RegionArchive } from "./archive";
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

export interface Events extends WiredEvents {
  plan: EventPlan;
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
  const sources = sourcesOf(section, config, region);
  const wiring: EventsWiring = {
    args: {
      ...busArgs(section, plan, config.namespace),
      ...regionArgs(section, region.name, cloud),
      ...clientNamespaces(config),
      namespace: section.namespace,
      issuer,
      protectData,
      isArchived: archive?.isArchived ?? false,
      remoteStorage: archive?.remoteStorage,
      placement: cloud && placementIn(cloud),
      ...regionalAccess(section, config, region),
    },
    prefix: "",
    plan,
    services: config.services,
    // The registry keeps its schemas in the bus, unless it has a database.
    furtherClients: registryClients(config),
    labels: regionLabels(config.environment, region.name),
    redriveImage: section.redrive?.image,
    dependsOn: [...inCluster.dependsOn, ...operators, ...(archive?.dependsOn ?? [])],
    // AWS' resources outlive the cluster, so Pulumi must not treat them as deleted with it.
    busOptions: section.engine === EventBusEngine.Msk ? cloud?.options : undefined,
    alerts: prometheus && {
      dependsOn: prometheus,
      runbooksUrl: config.observability?.runbooksUrl,
      mirroredRegions: sources.map((source) => source.region),
    },
  };
  const wired = wireEvents(busName, wiring, inCluster);
  const { bus, topics, operator } = wired;
  if (cloud !== undefined) {
    // The services' own roles are created with the services, because a ServiceAccount can have only one.
    const services = new Set(config.services.map(({ name }) => name));
    for (const client of plan.clients.filter(({ service }) => !services.has(service))) {
      podRole(client.service, namespaceOf(client.service, config), [bus.connectionOf(client)], cloud);
    }
    if (operator !== undefined) podRole(operatorName, config.namespace, [operator.connection], cloud);
  }
  archive?.deliver(bus, topics);
  if (sources.length > 0) {
    new EventMirror("mirror", { bus, region: region.name, sources, plan: copiedPlan(section, plan) }, wired.busOptions);
  }
  const partitions = Object.fromEntries(topics.map(({ name, resource }) => [name, resource.partitions]));
  return { ...wired, plan, partitions };
}

const registryClients = ({ schemaRegistry }: PlatformConfig): string[] =>
  schemaRegistry === undefined || schemaRegistry.database !== undefined ? [] : [registryContract.name];

function placementIn({ region, cidrBlock, vpcId, dataSubnetIds, clusterName }: RegionCloud): AwsPlacement {
  return { region, cidrBlock, vpcId, subnetIds: dataSubnetIds, clusterName };
}
