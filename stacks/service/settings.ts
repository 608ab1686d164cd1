import * as kubernetes from "@pulumi/kubernetes";
import { ExternalProtocol } from "../../components";
import type { LibrarySettings } from "../../components/builder/model";
import type { RegionNamespaces } from "../../components/builder/namespaces";
import { telemetrySettings } from "../../components/builder/observability";
import { ownsCluster } from "../configuration/dated-sections";
import type { StackSettings } from "../configuration/platform-config";
import type { Workload } from "../schema";
import { isSuspended } from "../tenancy/lifecycle";
import { storageConnections, storageFiles } from "../tenancy/storage";

const tenantsName = "tenants";

/** Settings that `omega-platform/runtime` reads in a service's container. */
export const librarySettings = (service: Workload, config: StackSettings): LibrarySettings => ({
  platformSettings: {
    ...flagsOf(service, config),
    ...telemetrySettings({
      observability: config.observability,
      joined: config.relatedStacks.joined,
      namespace: config.namespace,
      operators: { hasPriorities: ownsCluster(config) },
    }),
  },
  tenantsConfigMap: hasTenants(service, config) ? tenantsName : undefined,
  hasTenants: servedTenants(config).length > 0,
  coordinatesSaga: config.sagas.some((saga) => saga.service === service.name),
  connections: storageConnections(service, config),
});

/** The tenants are in a file of their own. Running pods see its changes, so nothing restarts for a new tenant. */
export function buildTenantFiles(config: StackSettings, { shared, of }: RegionNamespaces): void {
  const ids = servedTenants(config);
  const readers = config.services.filter((service) => hasTenants(service, config));
  for (const [parent, reader] of new Map(readers.map(({ name }) => [of(name), name]))) {
    const here = readers.filter(({ name }) => of(name) === parent);
    new kubernetes.core.v1.ConfigMap(
      parent === shared ? tenantsName : `${reader}-${tenantsName}`,
      {
        metadata: { name: tenantsName, namespace: parent.namespaceName },
        data: { "tenants.json": JSON.stringify(ids), ...createSuspensionFile(config), ...storageFiles(here, config) },
      },
      { parent },
    );
  }
}

const servedTenants = ({ tenants }: StackSettings): string[] =>
  tenants.filter(({ offboarding }) => !offboarding?.deleteData).map(({ id }) => id);

/** Returns the file with the suspended tenants, if there are any. It is a second file, because older libraries read only ids from the first. */
function createSuspensionFile({ tenants }: StackSettings): Record<string, string> {
  const ids = tenants.filter(isSuspended).map(({ id }) => id);
  return ids.length === 0 ? {} : { "suspended-tenants.json": JSON.stringify(ids) };
}

const hasTenants = ({ database: use }: Workload, { database }: StackSettings): boolean =>
  database?.keyspaces.some(({ name, tenantIsolation }) => name === use?.keyspace && tenantIsolation !== undefined) ===
  true;

/** Address for flags, if the service may reach that host. */
function flagsOf({ externalHosts }: Workload, { edge, relatedStacks }: StackSettings): { flagsUrl?: string } {
  const flagsHost = edge?.flagsHost ?? relatedStacks.joined?.platform.flagsHost;
  const external = externalHosts.find(({ host }) => host === flagsHost);
  if (external === undefined) return {};
  return { flagsUrl: `${external.protocol === ExternalProtocol.Tls ? "https" : "http"}://${external.host}` };
}
