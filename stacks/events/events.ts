import { type EventBusArgs, EventBusEngine, type EventPlan, IssuerKind, registryContract } from "../../components";
import type { EventsModel } from "../../components/builder/model";
import { eventBusProblems } from "../../components/events/event-bus";
import { eventPlan, eventProblems } from "../../components/events/event-plan";
import { connectionWarning } from "../../components/events/msk/connections";
import { operatorName } from "../../components/events/operator-rights";
import { listPlaces, placed } from "../../components/shared/arguments";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { StackSettings } from "../configuration/platform-config";
import { eventDeclarations } from "../entities";
import { ClusterSource, type EventsSection, type PlatformSections, type RegionSection } from "../schema";
import { keptElsewhereErrors, regionErrors, replicationOf } from "./regions";
import { strimziErrors } from "./strimzi";
import { withReplication } from "../../components/builder/replication";

/** Rules of topics, also together with services and regions. */
export function eventsErrors(sections: PlatformSections): ConfigurationError[] {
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
  services.forEach(({ name, consumerLag, ofTeam }, index) => {
    if (consumerLag !== undefined && contracts[index]?.consumes.length === 0) {
      report(`services[${index}].consumerLag`, `"${name}" consumes nothing that it could fall behind on`);
    }
    if (name === operatorName && ofTeam !== undefined) {
      report(`services[${index}].name`, `"${name}" is reserved for the job that handles dead letters`);
    }
    if (events.regions.length > 0 && ["mirror", "mirror-reader"].includes(name)) {
      report(`services[${index}].name`, `"${name}" is reserved for the replication of topics between regions`);
    }
  });
  return [...errors, ...strimziErrors(sections), ...regionErrors(events, sections)];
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

export function eventsModel(section: EventsSection, config: StackSettings, region: RegionSection): EventsModel {
  const { engine, namespace, kafkaVersion, brokers, quotas, usersWithBrokers, alarmTopics } = section;
  const { topics, contracts } = eventDeclarations(config);
  const events = {
    name: "events",
    settings: {
      engine,
      namespace,
      kafkaVersion,
      brokers,
      quotas,
      usersWithBrokers,
      alarmTopicArn: alarmTopics[region.name],
    },
    topics,
    contracts,
    furtherClients: registryClients(config),
    redriveImage: section.redrive?.image,
  };
  return withReplication(events, region.name, replicationOf(section, config));
}

/** The registry keeps its schemas in the bus, unless it has a database. */
const registryClients = ({ schemaRegistry }: StackSettings): string[] =>
  schemaRegistry === undefined || schemaRegistry.database !== undefined ? [] : [registryContract.name];
