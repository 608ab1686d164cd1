import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { type ConsumerLag, ExternalStore, InternalAuthority, type StoreConnection } from "../components";
import { buildCaches, type RegionCaches } from "./cache";
import type { RegionCluster } from "./foundation/cluster";
import type { PlatformConfig } from "./configuration/platform-config";
import { buildDatabases, type RegionDatabase } from "./database/database";
import { entityTables, eventDeclarations } from "./entities";
import { buildEventArchive } from "./events/archive";
import { buildEvents, type Events } from "./events/events";
import { namespaceOf, teamNamespace } from "./configuration/isolation";
import type { RegionNamespaces } from "./namespaces";
import type { LayoutOutput } from "./configuration/previous";
import { hasAlerts } from "./configuration/operator-needs";
import type { RegionOperators } from "./operators/operators";
import { deletionArgs, protectsData } from "./protection";
import { type RegionSection, Scope, type Workload } from "./schema";
import { podRole } from "./foundation/pod-role";
import { clientsOf } from "./configuration/team-clients";

/** All stores of a region, and how its services use them. */
export interface RegionStores {
  connectionsOf(service: Workload): StoreConnection[];
  /** Its database with the tables, the topics, and its account on the event bus. It starts without its cache. */
  requiredBy(service: Workload): pulumi.Resource[];
  /** Undefined for a service that consumes nothing. */
  lagOf(service: string, messagesPerReplica: number): ConsumerLag | undefined;
  caches?: RegionCaches;
  events?: Events;
  database?: RegionDatabase;
  /** How data is divided, without tenants, for the next update. */
  layout: LayoutOutput;
}

export const noStores: RegionStores = {
  connectionsOf: () => [],
  requiredBy: () => [],
  lagOf: () => undefined,
  layout: { partitions: {}, shards: {} },
};

export function buildStores(
  config: PlatformConfig,
  region: RegionSection,
  { options, withCloudObjects, cloud, providers }: RegionCluster,
  namespaces: RegionNamespaces,
  operators: RegionOperators,
): RegionStores {
  const { cache, database, events } = config;
  if (cache === undefined && database === undefined && events === undefined) return noStores;
  const inCluster = { ...options, dependsOn: namespaces.resources };
  // Issuers belong to the cluster, so two stacks on it need different names.
  const authorityName = config.scope === Scope.Services ? `${config.namespace}-stores` : "stores";
  const beforeAuthority = [
    ...operators.certManager,
    ...(config.preview === true ? [authoritySecret(authorityName, providers.kubernetes)] : []),
  ];
  const authority = new InternalAuthority(authorityName, {}, { ...options, dependsOn: beforeAuthority });
  authority.trustIn(config.namespace, namespaces.shared.namespaceName);
  for (const [service, { namespaceName }] of namespaces.dedicated) {
    authority.trustIn(namespaceOf(service, config), namespaceName);
  }
  for (const [team, { namespaceName }] of namespaces.teams) {
    if (clientsOf(config).some(({ ofTeam }) => ofTeam === team)) {
      authority.trustIn(teamNamespace(config.namespace, team), namespaceName);
    }
  }
  const context = { authority, inCluster: options, cloud };
  const { certManager, prometheus, cloudNativePg, barmanCloud } = operators;
  const caches =
    cache &&
    buildCaches(cache, config, region, {
      ...context,
      withCloudObjects,
      dependsOn: [namespaces.shared, ...operators.dragonfly, ...certManager, ...prometheus],
    });
  const stored =
    database &&
    buildDatabases(
      database,
      config,
      region,
      {
        ...context,
        dependsOn: [...namespaces.resources, ...certManager, ...prometheus, ...cloudNativePg, ...barmanCloud],
      },
      entityTables(config),
    );
  const archive =
    events &&
    config.eventArchive &&
    buildEventArchive(
      config.eventArchive,
      { ...events, topics: eventDeclarations(config).topics },
      cloud,
      deletionArgs(config),
    );
  const bus =
    events &&
    buildEvents(events, config, region, {
      inCluster,
      issuer: authority.reference,
      protectData: protectsData(config),
      operators: [authority, ...operators.strimzi, ...certManager, ...operators.keda],
      prometheus: hasAlerts(config) ? prometheus : undefined,
      cloud,
      archive,
    });
  const byService = new Map(
    config.services.map((service) => {
      const all = [stored?.connectionOf(service), caches?.connectionOf(service), bus?.connectionOf(service.name)];
      return [service.name, all.filter((connection) => connection !== undefined)];
    }),
  );
  const connectionsOf = ({ name }: Workload): StoreConnection[] => byService.get(name) ?? [];
  reachExternal(namespaces, connectionsOf, inCluster, ["database"]);
  // The roles of this stack's own services are created with the services.
  if (cloud !== undefined) {
    for (const client of clientsOf(config)) {
      podRole(client.name, namespaceOf(client.name, config), connectionsOf(client), cloud);
    }
  }
  return {
    connectionsOf,
    requiredBy: (service) => {
      const used = stored?.databaseOf(service);
      return [...(used === undefined ? [] : [used]), ...(bus?.requiredBy(service.name) ?? [])];
    },
    lagOf: (service, messagesPerReplica) => bus?.lagOf(service, messagesPerReplica),
    caches,
    events: bus,
    database: stored,
    layout: { partitions: bus?.partitions ?? {}, shards: {}, ...stored?.layout },
  };
}

/** cert-manager fills it. One that it creates itself would stay in its namespace when the stack is deleted. */
function authoritySecret(authority: string, provider: kubernetes.Provider): pulumi.Resource {
  const metadata = { name: `${authority}-authority`, namespace: "cert-manager" };
  return new kubernetes.core.v1.Secret(metadata.name, { metadata }, { provider });
}

/**
 * Registers each host outside the cluster with the mesh, once in every namespace.
 *
 * @param known stores that have already registered themselves
 */
export function reachExternal(
  { homes }: RegionNamespaces,
  connectionsOf: RegionStores["connectionsOf"],
  options: pulumi.ComponentResourceOptions,
  known: readonly string[] = [],
): void {
  for (const { namespaceName: namespace, services, prefix } of homes) {
    const stores = services.flatMap(connectionsOf).filter(({ name }) => !known.includes(name));
    for (const { name, endpoints } of new Map(stores.map((store) => [store.name, store])).values()) {
      endpoints.forEach((endpoint, index) => {
        if (endpoint.pods !== undefined) return;
        new ExternalStore(`${prefix}${name}-${index}`, { namespace, endpoint }, options);
      });
    }
  }
}
