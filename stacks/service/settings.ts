import * as kubernetes from "@pulumi/kubernetes";
import { ExternalProtocol, type StoreConnection } from "../../components";
import { type ServiceContract } from "../../components/service/contract";
import { callersOf } from "../../components/service/contract-graph";
import { type Callee, libraryConnection } from "../../components/wiring/library";
import type { PlatformConfig } from "../configuration/platform-config";
import { calledNamespace, type RegionNamespaces } from "../namespaces";
import { foreignCallers } from "../teams/calls";
import { telemetryUrl } from "../teams/contracts";
import { storageConnections, storageFiles } from "../tenancy/storage";
import type { Workload } from "../schema";

const tenantsName = "tenants";

/** Settings that `omega-platform/runtime` reads in a service's container. */
export function settingsOf(service: Workload, contract: ServiceContract, config: PlatformConfig): StoreConnection[] {
  const connection = libraryConnection({
    ...service,
    contract,
    callers: [...callersOf(service.name, config.services), ...foreignCallers(service, config)],
    routes: routesTo(service, config),
    calleeOf: (name) => calleeOf(name, config),
    // A tier's pool has the entities of its service.
    entities: config.entities.filter(({ owner }) => owner === (service.pool?.of ?? service.name)),
    platformSettings: { ...flagsOf(service, config), ...telemetryOf(config) },
    tenantsConfigMap: hasTenants(service, config) ? tenantsName : undefined,
  });
  return [connection, ...storageConnections(service, config)];
}

/** The tenants are in a file of their own. Running pods see its changes, so nothing restarts for a new tenant. */
export function buildTenantFiles(config: PlatformConfig, { shared, of }: RegionNamespaces): void {
  const ids = config.tenants.filter(({ offboarding }) => !offboarding?.deleteData).map(({ id }) => id);
  const readers = config.services.filter((service) => hasTenants(service, config));
  for (const [parent, reader] of new Map(readers.map(({ name }) => [of(name), name]))) {
    const here = readers.filter(({ name }) => of(name) === parent);
    new kubernetes.core.v1.ConfigMap(
      parent === shared ? tenantsName : `${reader}-${tenantsName}`,
      {
        metadata: { name: tenantsName, namespace: parent.namespaceName },
        data: { "tenants.json": JSON.stringify(ids), ...storageFiles(here, config) },
      },
      { parent },
    );
  }
}

const hasTenants = ({ database: use }: Workload, { database }: PlatformConfig): boolean =>
  database?.keyspaces.some(({ name, tenantIsolation }) => name === use?.keyspace && tenantIsolation !== undefined) ===
  true;

function telemetryOf({ observability, relatedStacks }: PlatformConfig) {
  const { telemetryUrl: url, traceSamplingPercent: percent } =
    observability === undefined
      ? (relatedStacks.joined?.platform ?? {})
      : { telemetryUrl: telemetryUrl(), traceSamplingPercent: observability.traceSamplingPercent };
  return {
    ...(url === undefined ? {} : { telemetryUrl: url }),
    ...(percent === undefined ? {} : { traceSamplingPercent: percent }),
  };
}

/** Routes that lead to the service, or to the one whose pool it is. */
const routesTo = ({ name, pool }: Workload, { services }: PlatformConfig): Workload["routes"] =>
  services.flatMap((each) =>
    each.routes.filter(({ backends = [{ service: each.name }] }) =>
      backends.some((to) => [name, pool?.of].includes(to.service)),
    ),
  );

function calleeOf(name: string, config: PlatformConfig): Callee | undefined {
  const found = [...config.services, ...config.foreign].find((each) => each.name === name);
  return found && { ...found, namespace: calledNamespace(name, config) };
}

/** Address for flags, if the service may reach that host. */
function flagsOf({ externalHosts }: Workload, { edge, relatedStacks }: PlatformConfig): { flagsUrl?: string } {
  const flagsHost = edge?.flagsHost ?? relatedStacks.joined?.platform.flagsHost;
  const external = externalHosts.find(({ host }) => host === flagsHost);
  if (external === undefined) return {};
  return { flagsUrl: `${external.protocol === ExternalProtocol.Tls ? "https" : "http"}://${external.host}` };
}
