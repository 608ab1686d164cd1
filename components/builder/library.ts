import { poolOfClasses } from "../database/pools";
import { coversPath } from "../edge/worker/requests";
import { unpublishedEvents } from "../entities/entity";
import { entityTable } from "../entities/expansion";
import { servedPath } from "../gateway/filters";
import { defaultRouteTimeoutMilliseconds, type GatewayRoute, isStream } from "../gateway/routes";
import { filledBreaker } from "../mesh/breaker";
import { acceptedLimits, type Bulkhead, callLimits, Protocol } from "../mesh/bulkheads";
import { callPolicy, type CallPolicyArgs } from "../mesh/call-policy";
import { ExternalProtocol } from "../mesh/external-host";
import { reachingBulkheads } from "../mesh/routing";
import { dependencyDeadline, healthPaths, metricsPath } from "../service/contract";
import { noPort } from "../service/ports";
import type { StoreConnection } from "../shared/store-connection";
import type { Calls } from "./calls";
import type { Workload, WorkloadContract } from "./model";
import { derived, text } from "../shared/inputs";

/** Whether its declarations show that it runs on the library. Of other services nobody can tell. */
export const usesLibrary = ({ entities, library }: Workload): boolean =>
  entities.length > 0 || library?.coordinatesSaga === true;

/** Gives the database's whole pool to the classes of requests that the library accepts in this service. */
export function withAcceptedPool(store: StoreConnection, service: Workload, calls: Calls): StoreConnection {
  if (!("DATABASE_POOL_BY_BULKHEAD" in store.environment) || !usesLibrary(service)) return store;
  const accepted = reachingBulkheads(calls.callersOf(service), service.bulkhead);
  return { ...store, environment: { ...store.environment, ...poolOfClasses(store.connectionsPerReplica, accepted) } };
}

/**
 * Settings that `omega-platform/runtime` reads in a service's container: limits, called services, entities, and a file with the
 * tenants. They are in the Deployment itself, like a store's connection, so no service needs a ConfigMap for them.
 */
export function libraryConnection(service: Workload, calls: Calls, drainSeconds: number): StoreConnection {
  const { contract, port, entities } = service;
  const { tenantsConfigMap, platformSettings } = service.library ?? {};
  const unpublished = entities.flatMap(unpublishedEvents);
  const settings = {
    name: contract.name,
    version: contract.version,
    bulkhead: service.bulkhead,
    port: port === noPort ? undefined : (service.settings.targetPort ?? port),
    healthPort: contract.health?.port,
    health: healthPaths(contract),
    metricsPath: metricsPath(contract),
    drainSeconds,
    accepts: acceptedBy(service, calls),
    streamPaths: streamPathsOf(calls.routesTo(service)),
    calls: [...callsOf(contract, calls), ...externalCallsOf(contract, calls)],
    entities: Object.fromEntries(entities.map((entity) => [entity.name, entityTable(entity).name])),
    unpublishedEvents: unpublished.length === 0 ? undefined : unpublished,
    ...platformSettings,
  };
  return {
    name: "service",
    endpoints: [],
    connectionsPerReplica: 1,
    secrets: [],
    environment: {
      OMEGA_SERVICE: derived(settings, (known) => JSON.stringify(known)),
      ...(tenantsConfigMap === undefined ? {} : { OMEGA_TENANTS_FILE: "/etc/omega/service/tenants.json" }),
    },
    configMapName: tenantsConfigMap,
  };
}

/** For each class of requests: its concurrency limit, and the longest timeout of its callers. */
function acceptedBy(service: Workload, calls: Calls): Record<string, object> {
  const { bulkhead } = service;
  const callers = calls.callersOf(service);
  const routes = calls.routesTo(service);
  const concurrency = calls.concurrencyOf(service);
  const routed = routes.map(({ timeoutMilliseconds = defaultRouteTimeoutMilliseconds }) => timeoutMilliseconds);
  const timesOf = (reaching: Bulkhead): number[] => [
    ...callers.flatMap(({ calls: made = [] }) => made.filter((call) => call.bulkhead === reaching).map(timeOf)),
    ...(reaching === bulkhead ? [timeOf({ bulkhead }), ...routed] : []),
  ];
  return Object.fromEntries(
    reachingBulkheads(callers, bulkhead).map((reaching) => [
      reaching,
      { ...acceptedLimits(reaching, bulkhead, concurrency), timeoutMilliseconds: Math.max(...timesOf(reaching)) },
    ]),
  );
}

/** The paths of streams are true, and those of other routes below them false. Undefined without streams. */
function streamPathsOf(routes: readonly GatewayRoute[]): Record<string, boolean> | undefined {
  const streams = routes.filter(isStream).map(servedPath);
  if (streams.length === 0) return undefined;
  const covered = routes.map(servedPath).filter((path) => streams.some((stream) => coversPath(stream, path)));
  return Object.fromEntries(covered.sort().map((path) => [path, streams.includes(path)]));
}

const timeOf = (call: CallPolicyArgs): number => callPolicy(call).timeoutMilliseconds;

/** Each dependency, with its address and those of its fallbacks. */
function callsOf(contract: WorkloadContract, calls: Calls): object[] {
  const urlOf = (name: string): string => {
    const callee = calls.calleeOf(name);
    return `http://${name}.${callee?.namespace}.svc.cluster.local:${callee?.port}`;
  };
  return contract.dependencies.flatMap((dependency) => {
    const { service, bulkhead, fallbacks = [] } = dependency;
    const called = calls.calleeOf(service);
    if (called === undefined || called.protocol === Protocol.Tcp || called.port === noPort) return [];
    return {
      service,
      bulkhead,
      ...callLimits(dependency, calls.concurrencyOf(contract)),
      timeoutMilliseconds: timeOf(dependency),
      deadlineMilliseconds: dependencyDeadline(dependency),
      urls: [service, ...fallbacks].map(urlOf),
      breaker: called.breaker,
    };
  });
}

const externalCallsOf = ({ name, externalHosts = [] }: WorkloadContract, calls: Calls): object[] =>
  externalHosts
    .filter(({ protocol = ExternalProtocol.Http }) => protocol === ExternalProtocol.Http)
    .map((external) => ({
      service: external.host,
      bulkhead: external.bulkhead,
      ...callLimits(external, calls.concurrencyOf({ name })),
      timeoutMilliseconds: timeOf(external),
      deadlineMilliseconds: timeOf(external),
      urls: [text`http://${external.host}`],
      breaker: filledBreaker({}),
      isExternal: true,
    }));
