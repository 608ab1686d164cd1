/** Calls in flight and connections in use. By Little's law they are the rate times the latency. */

import { assumptions, type Situation } from "../cost/charge";
import { copiesFor } from "../cost/pods";
import { metadata, ofKind } from "../design";
import { entriesIn, isGlobalDatabase, readNeedsWriter, type Requests, usersBehind } from "../flow";
import type { Part } from "../parts";
import { counted } from "../parts/part";
import { scalingOf } from "../replicas";
import { at, listAt, numberAt, sum, textAt } from "../values";
import { jsonVariableOf, readsStrongly, variableOf } from "../variables";
import { roundTripFrom } from "../writing";
import { peakEvents, peakRequests, type Room, together, whole } from "./room";

export function callRooms(workload: Part, situation: Situation): Room[] {
  return [
    ...(workload.isOnEveryPath === true ? gatewayRooms(workload, situation) : outboundRooms(workload, situation)),
    ...inboundRooms(workload, situation),
    ...poolRooms(workload, situation),
  ];
}

/** Milliseconds that each forwarded statement waits. A request that is sent on whole waits at the edge, and holds nothing here. */
function farMilliseconds({ region }: Part, { routing: { writing } }: Situation): number {
  return writing?.isForwarded === true ? roundTripFrom(region, writing) : 0;
}

/** Requests that reach a service, from outside and from others. */
function requestsTo(service: Part, { routing: { traffic }, flow }: Situation): Requests {
  const entries = entriesIn(service.region, traffic).filter((entry) => traffic.reached(entry).includes(service));
  return together(entries.map(flow.into));
}

function inFlight({ reads, writes }: Requests, callee: Part, situation: Situation): number {
  const { load, routing } = situation;
  const far = farMilliseconds(callee, situation);
  const writesFar = usersBehind(callee, isGlobalDatabase, routing.traffic).length > 0;
  const read = load.readMilliseconds + (readNeedsWriter(callee, routing) ? far : 0);
  const write = load.writeMilliseconds + (writesFar ? load.statementsPerWrite * far : 0);
  return (peakRequests(situation) * (reads * read + writes * write)) / 1000;
}

/** Pods that `targetConcurrency` asks for in the busiest minute. */
function podsForRequests(service: Part, situation: Situation): number {
  const { scaler } = scalingOf(service.resource, situation.design);
  const trigger = listAt(scaler?.props, "spec.triggers").find(
    (each) => textAt(each, "metadata.query")?.includes("envoy_cluster_upstream_rq_") === true,
  );
  const target = numberAt(trigger, "metadata.threshold");
  return target === undefined ? 0 : inFlight(requestsTo(service, situation), service, situation) / target;
}

/**
 * Room of which each pod has the same amount. Waiting takes no CPU, so the autoscaler helps only if one of its targets is reached first.
 *
 * @param otherwise a second way to get more, after a comma
 */
function roomOfPods(
  workload: Part,
  what: string,
  each: number,
  needed: number,
  situation: Situation,
  otherwise = "",
): Room {
  const { busy, most = Infinity } = copiesFor(workload.resource, situation);
  const least = Math.max(1, scalingOf(workload.resource, situation.design).least);
  const wanted = Math.max(busy * situation.load.peakFactor, podsForRequests(workload, situation));
  const isScaledInTime = needed / each <= wanted;
  const pods = isScaledInTime ? most : least;
  return {
    what: `${workload.name}: ${what} ${pods === 1 ? "in its only pod" : `in each of ${pods} pods`}`,
    capacity: pods * each,
    needed,
    change: (all) => `${isScaledInTime ? "allow" : "at least"} ${whole(all / each)} pods${otherwise}`,
  };
}

/** Calls that one proxy may have in flight to a service, by the mesh's rule for it. */
function limitTo({ resource, region }: Part, { design }: Situation): number | undefined {
  const { name, namespace } = metadata(resource);
  const rule = ofKind(design, "kubernetes:DestinationRule").find(
    (each) => each.region === region && textAt(each.props, "spec.host") === `${name}.${namespace}.svc.cluster.local`,
  );
  return limitOfPool(at(rule?.props, "spec.trafficPolicy.connectionPool"));
}

/** With HTTP each connection has one call. */
const limitOfPool = (pool: unknown): number | undefined =>
  at(pool, "http") === undefined ? undefined : numberAt(pool, "tcp.maxConnections");

function gatewayRooms(gateway: Part, situation: Situation): Room[] {
  return entriesIn(gateway.region, situation.routing.traffic).flatMap((entry) => {
    const each = limitTo(entry, situation);
    if (each === undefined) return [];
    const needed = inFlight(situation.flow.into(entry), entry, situation);
    return roomOfPods(gateway, `${counted(each, "call")} in flight to ${entry.name}`, each, needed, situation);
  });
}

function outboundRooms(caller: Part, situation: Situation): Room[] {
  const calls = listAt(jsonVariableOf(caller.resource, "OMEGA_SERVICE"), "calls");
  const callees = situation.traffic.needs(caller).filter(({ kind }) => kind === "service");
  return callees.flatMap((callee) => {
    const ofService = limitTo(callee, situation);
    if (ofService === undefined) return [];
    // Of several classes, requests are taken to use the most urgent.
    const ofClasses = calls.filter((call) => textAt(call, "service") === callee.name);
    const each = Math.max(0, ...ofClasses.map((call) => numberAt(call, "inFlight") ?? 0)) || ofService;
    const needed = inFlight(requestsTo(caller, situation), callee, situation);
    const what = `${counted(each, "call")} in flight to ${callee.name}`;
    return roomOfPods(caller, what, each, needed, situation, ", or a higher maxConcurrentCalls");
  });
}

function inboundRooms(service: Part, situation: Situation): Room[] {
  const sidecar = service.attached.find(({ kind }) => kind === "kubernetes:Sidecar");
  const each = limitOfPool(at(sidecar?.props, "spec.inboundConnectionPool"));
  if (each === undefined) return [];
  const needed = inFlight(requestsTo(service, situation), service, situation);
  const otherwise = ", or a higher containerConcurrency";
  return [roomOfPods(service, `${counted(each, "request")} in flight`, each, needed, situation, otherwise)];
}

/** The part of a pod's pool that the service's own class of work may use. */
function connectionsOf({ resource }: Part): number | undefined {
  const bulkhead = textAt(jsonVariableOf(resource, "OMEGA_SERVICE"), "bulkhead");
  const ofClass =
    bulkhead === undefined ? undefined : at(jsonVariableOf(resource, "DATABASE_POOL_BY_BULKHEAD"), bulkhead);
  const connections = Number(ofClass ?? variableOf(resource, "DATABASE_POOL_SIZE"));
  return connections > 0 ? connections : undefined;
}

function poolRooms(service: Part, situation: Situation): Room[] {
  const { load, traffic, flow, eventWorkOf } = situation;
  const each = connectionsOf(service);
  if (each === undefined) return [];
  const far = traffic.needs(service).some(isGlobalDatabase) ? farMilliseconds(service, situation) : 0;
  const read = assumptions.statementMilliseconds + (readsStrongly(service.resource) ? far : 0);
  const write = load.statementsPerWrite * (assumptions.statementMilliseconds + far);
  const { reads, writes } = requestsTo(service, situation);
  const { handled } = eventWorkOf(service);
  const milliseconds = sum([
    peakRequests(situation) * reads * read,
    peakRequests(situation) * writes * write,
    peakEvents(situation) * flow.events * handled * write,
  ]);
  const otherwise = far > 0 ? ", or database.aurora.writeForwarding: false" : ", or a higher connectionsPerReplica";
  const what = `${counted(each, "connection")} to its database`;
  return [roomOfPods(service, what, each, milliseconds / 1000, situation, otherwise)];
}
