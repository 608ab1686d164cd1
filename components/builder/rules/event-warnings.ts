/** What Strimzi, MSK and the library can't do with valid settings. */

import type * as pulumi from "@pulumi/pulumi";
import { brokerSettings } from "../../events/brokers";
import { EventBusEngine } from "../../events/event-bus";
import { eventPlan } from "../../events/event-plan";
import { connectionWarning } from "../../events/msk/connections";
import { ownPartitions, partitionWarning, replicatedPartitions } from "../../events/msk/partitions";
import { clusterName } from "../../events/strimzi/cluster";
import { watchedNamespaceVariable } from "../../foundation/operators/strimzi";
import { Protocol } from "../../mesh/bulkheads";
import { probes } from "../../service/health";
import type { ArgumentProblem } from "../../shared/arguments";
import { unwrapped } from "../../shared/inputs";
import { textAt, valueAt } from "../../shared/stored-state";
import type { JudgedEdits } from "../guards/guards";
import { type EventsModel, type RegionModel, storeClients } from "../model";
import type { Subject } from "./rule";

const zones = 3;

export function eventWarnings({ model }: Subject): ArgumentProblem[] {
  const { events } = model;
  if (events === undefined) return [];
  const isStrimzi = events.settings.engine === EventBusEngine.Strimzi;
  return [...probeWarnings(events, model), ...(isStrimzi ? brokerWarnings(events) : connectionWarnings(events, model))];
}

/** The library listens before it signs in, and says only in its answers that Kafka refuses it. */
function probeWarnings({ contracts }: EventsModel, { workloads }: RegionModel): ArgumentProblem[] {
  const clients = contracts.filter(({ publishes, consumes }) => publishes.length + consumes.length > 0);
  return workloads.flatMap(({ name, contract, port, protocol, job, poolOf }, index) => {
    // A port with the protocol tcp isn't the library's. A tier's pool has the settings of its service.
    if (job !== undefined || poolOf !== undefined || protocol === Protocol.Tcp) return [];
    if (!clients.some((client) => client.name === name)) return [];
    if (valueAt(probes({ contract, port, portName: protocol }), "readinessProbe", "tcpSocket") === undefined) return [];
    const reason =
      `only opens a TCP connection, so ${name} counts as ready while Kafka refuses it: ` +
      "set health.tcp to false if it uses the library, or name its own check in health.path or health.command";
    return { path: `workloads[${index}].health`, reason };
  });
}

/** Each zone has one replica of a partition, and Cruise Control moves a replica only within its zone. */
function brokerWarnings({ settings }: EventsModel): ArgumentProblem[] {
  const { replicas, replicationFactor } = brokerSettings(settings.brokers ?? {});
  if (replicationFactor > zones) {
    const reason =
      `is ${replicationFactor}. With fewer zones than that, Cruise Control moves no partition to a new broker or from one ` +
      `that is removed: use ${zones}, unless the cluster has ${replicationFactor} zones`;
    return [{ path: "events.brokers.replicationFactor", reason }];
  }
  if (replicationFactor < zones || replicas % zones === 0) return [];
  const reason =
    `is ${replicas}. Each of three zones keeps a full copy, so brokers in a zone with fewer of them stay as full as before: ` +
    `use ${zones * Math.ceil(replicas / zones)}`;
  return [{ path: "events.brokers.replicas", reason }];
}

/** Strimzi's users may move to the brokers' namespace, and never back. */
export function userMoves({ model: { events }, history }: Subject): JudgedEdits {
  const none = { refused: [], risks: [] };
  if (events?.settings.engine !== EventBusEngine.Strimzi) return none;
  const { name, settings } = events;
  const state = history.of("events");
  const kafka = state.outputsOf("Kafka", `${name}-kafka`);
  if (textAt(kafka, "metadata", "namespace") !== settings.namespace) return none;
  const watched = textAt(kafka, "spec", "entityOperator", "userOperator", "watchedNamespace");
  const path = "events.usersWithBrokers";
  // An update that was interrupted may have moved only the users.
  const hasMoved = state
    .ofKind("KafkaUser")
    .some(({ outputs }) => textAt(outputs, "metadata", "namespace") === settings.namespace);
  if (hasMoved && settings.usersWithBrokers !== true) {
    const reason =
      "was true. Moving the users back would give them new passwords under the running pods: set it to true";
    return { ...none, refused: [{ path, reason }] };
  }
  if (watched === undefined || settings.usersWithBrokers !== true) return none;
  const leftovers = `role/${clusterName}-entity-operator rolebinding/${clusterName}-entity-user-operator-role`;
  const reason =
    `moves the KafkaUsers to "${settings.namespace}" with their passwords, and restarts their services. A Strimzi that this stack ` +
    `installs loses ${watchedNamespaceVariable}, so other stacks that use it must set this key first. Strimzi may leave its right ` +
    `to the services' Secrets behind. After the update, run: kubectl -n ${watched} delete --ignore-not-found ${leftovers}`;
  return { ...none, risks: [{ path, reason }] };
}

/** MSK's brokers hold the region's own topics, and those that are replicated from other regions. */
export function partitionWarnings({ model: { events } }: Subject): pulumi.Input<ArgumentProblem[]> {
  if (events?.settings.engine !== EventBusEngine.Msk) return [];
  const { settings, topics, contracts, mirror } = events;
  const own = ownPartitions(eventPlan(topics, contracts));
  const warningsWith = (replicated: number): ArgumentProblem[] => {
    const reason = partitionWarning(brokerSettings(settings.brokers ?? {}), own, replicated);
    return reason === undefined ? [] : [{ path: "events.brokers", reason }];
  };
  if (mirror === undefined) return warningsWith(0);
  return unwrapped(mirror.plan, (plan) => warningsWith(replicatedPartitions(plan, mirror.sources.length)));
}

function connectionWarnings({ topics, contracts }: EventsModel, model: RegionModel): ArgumentProblem[] {
  const replicas = new Map(storeClients(model).map((client) => [client.name, client.replicas.max]));
  const uses = eventPlan(topics, contracts).clients.map((client) => ({
    client,
    replicas: replicas.get(client.service) ?? 0,
  }));
  const reason = connectionWarning(uses);
  return reason === undefined ? [] : [{ path: "events", reason }];
}
