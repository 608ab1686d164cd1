import type * as pulumi from "@pulumi/pulumi";
import type { IssuerReference } from "../certificates/certificates";
import { podRole } from "../foundation/region-cloud";
import { ExternalStore } from "../mesh/external-store";
import { append } from "../shared/grouping";
import type { StoreConnection, StoreLogin } from "../shared/store-connection";
import { hideFromParent } from "../updates/resource-tree";
import { type AuthorityExtension, buildAuthority } from "./authority";
import { buildCache, type RegionCache, withCacheValues } from "./cache";
import { cacheLimit } from "./connection-limits";
import { buildDatabase, type RegionDatabase } from "./database";
import { buildEvents, type RegionArchive, type RegionEvents } from "./events";
import { type StoreClient, storeClients, type Workload } from "./model";
import { inCluster } from "./placement";
import type { Site } from "./site";

/** All stores of a region, and how its services use them. */
export interface RegionStores {
  databases: RegionDatabase[];
  cache?: RegionCache;
  events?: RegionEvents;
  /** Database, cache and event bus, in this order whatever order the service names them in. */
  connectionsOf(client: string): StoreConnection[];
  /** Its database with the tables, its topics, its account on the event bus, and hosts outside the cluster. It can start without its cache. */
  requiredBy(client: string): pulumi.Resource[];
  /** Its connections with the values of their secrets. Its stores must run in the cluster. */
  loginsOf(client: string): ClientLogin[];
  /** The issuer of the stores' certificates. Undefined without a CA. */
  issuer?: IssuerReference;
}

export interface ClientLogin {
  connection: StoreConnection;
  login: StoreLogin;
  /** What must exist before the login works. */
  dependsOn: pulumi.Resource[];
}

/** What only a stack file gives its stores. */
export interface StoreExtensions extends AuthorityExtension {
  archive?: RegionArchive;
}

export function buildStores(site: Site, extensions: StoreExtensions): RegionStores {
  const { model, placement } = site;
  const { databases, cache, events, issuer } = buildEach(site, extensions);
  const databaseOf = new Map(databases.flatMap((each) => each.model.users.map(({ name }) => [name, each] as const)));
  const connectionsOf = (client: StoreClient): Partial<Record<"database" | "cache" | "events", StoreConnection>> => ({
    database: databaseOf.get(client.name)?.connectionOf(client.name),
    cache: client.cache && cache?.connectionOf({ ...client.cache, connectionsPerReplica: cacheLimit(client) }),
    events: events?.connectionOf(client),
  });
  const byStore = new Map(storeClients(model).map((client) => [client.name, connectionsOf(client)]));
  const own = new Map(
    [...byStore].map(([name, all]) => [name, Object.values(all).filter((each) => each !== undefined)]),
  );
  const loginsOf = (client: string): ClientLogin[] => {
    const connections = byStore.get(client) ?? {};
    const database = databaseOf.get(client)?.component;
    const logins = [
      { connection: connections.database, login: database?.loginOf(client), dependsOn: [database ?? []].flat() },
      { connection: connections.cache, login: cache?.store?.login(), dependsOn: [cache?.store ?? []].flat() },
      {
        connection: connections.events,
        login: events?.bus.loginOf(client),
        dependsOn: events?.requiredBy(client) ?? [],
      },
    ];
    return logins.flatMap(({ connection, login = {}, dependsOn }) =>
      connection ? { connection, login, dependsOn } : [],
    );
  };
  const foreign = new Map(model.workloads.map(({ name, foreignStores = [] }) => [name, foreignStores]));
  // The region's own databases register their hosts themselves.
  const unregistered = ({ name, foreignStores = [] }: Workload): StoreConnection[] => [
    ...(own.get(name) ?? []).filter((store) => store.name !== "database"),
    ...foreignStores,
  ];
  const hosts = model.inMesh ? registerHosts(site, unregistered) : undefined;
  const { cloud } = placement.cluster;
  // The workloads' roles are created with the workloads.
  for (const { name, namespace } of model.guests ?? []) {
    if (cloud !== undefined) podRole(name, namespace, own.get(name) ?? [], cloud);
  }
  return {
    databases,
    cache,
    events,
    issuer,
    loginsOf,
    connectionsOf: (client) => {
      const all = [...(own.get(client) ?? []), ...(foreign.get(client) ?? [])];
      const runsHere = foreign.has(client);
      return runsHere ? all.map((store) => withCacheValues(store, model)) : all;
    },
    requiredBy: (client) =>
      [databaseOf.get(client)?.component ?? [], events?.requiredBy(client) ?? [], hosts?.get(client) ?? []].flat(),
  };
}

function buildEach(
  site: Site,
  extensions: StoreExtensions,
): Pick<RegionStores, "databases" | "cache" | "events" | "issuer"> {
  const { databases, cache, events } = site.model;
  const forStores = { ...site, authority: buildAuthority(site, extensions) };
  return {
    issuer: forStores.authority?.reference,
    cache: cache && buildCache(cache, forStores),
    databases: databases.map((database) => buildDatabase(database, forStores)),
    events: events && buildEvents(events, forStores, extensions.archive),
  };
}

/** Registers each host outside the cluster with the mesh, once in every namespace. Returns those of each workload. */
function registerHosts(
  { placement, namespaces }: Site,
  storesOf: (workload: Workload) => StoreConnection[],
): Map<string, pulumi.Resource[]> {
  const options = inCluster(placement, placement.of("namespace"), namespaces.resources);
  const byWorkload = new Map<string, pulumi.Resource[]>();
  for (const { namespace: home, workloads, prefix } of namespaces.homes) {
    const stores = new Map(workloads.flatMap(storesOf).map((store) => [store.name, store]));
    const byStore = new Map<string, pulumi.Resource[]>();
    for (const { name, endpoints } of stores.values()) {
      endpoints.forEach((endpoint, index) => {
        if (endpoint.pods !== undefined) return;
        const isOfHost = (other: typeof endpoint) => other.host === endpoint.host;
        if (endpoints.findIndex(isOfHost) < index) return;
        const others = endpoints.filter((other) => isOfHost(other) && other.port !== endpoint.port);
        const furtherPorts = others.length === 0 ? undefined : others.map(({ port }) => port);
        const host = new ExternalStore(
          `${prefix}${name}-${index}`,
          { namespace: home.namespaceName, endpoint, furtherPorts },
          options,
        );
        // The host waits for its store, which may depend on the mesh.
        hideFromParent(host, options.parent);
        append(byStore, name, host);
      });
    }
    for (const workload of workloads) {
      byWorkload.set(
        workload.name,
        storesOf(workload).flatMap(({ name }) => byStore.get(name) ?? []),
      );
    }
  }
  return byWorkload;
}
