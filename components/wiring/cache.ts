import * as pulumi from "@pulumi/pulumi";
import { adminPort } from "../cache/dragonfly/image";
import type { CachePlacement } from "../cache/elasticache/engine";
import { CacheEngine, EvictionPolicy } from "../cache/engine";
import { type CacheUse, RegionalCache } from "../cache/regional-cache";
import type { RegionalCacheArgs } from "../cache/settings";
import { CacheProfile } from "../cache/tiers";
import { DataNamespace } from "../data/data-namespace";
import type { InternalAuthority } from "../data/internal-authority";
import { limiterName, type RedisAddress, redisConnections, redisPort } from "../gateway/rate-limiter-pod";
import { ExternalStore } from "../mesh/external-store";
import type { MeshNamespace } from "../mesh/mesh-namespace";
import { TcpBoundary } from "../mesh/tcp-boundary";
import type { Replicas } from "../service/autoscaling";
import type { ArgumentProblem } from "../shared/arguments";

export const cacheUseDefaults: CacheUse = { profile: CacheProfile.Private, connectionsPerReplica: 10 };

/** Dragonfly's limit, with room for the operator, Prometheus and people. ElastiCache Serverless allows more. */
const maxConnections = 60_000;

/** The cache must accept the connections of all services at their most replicas. */
export function connectionProblems(
  path: string,
  services: readonly { replicas: Replicas; cache?: CacheUse }[],
): ArgumentProblem[] {
  const connections = services.reduce(
    (sum, { replicas, cache }) => sum + replicas.max * (cache?.connectionsPerReplica ?? 0),
    0,
  );
  const reason = `accepts ${maxConnections} connections, but all replicas together may open ${connections}`;
  return connections > maxConnections
    ? [{ path, reason: `${reason}: lower connectionsPerReplica or replicas.max of services` }]
    : [];
}

export interface CacheWiring {
  args: Omit<RegionalCacheArgs, "clients"> & { namespace: string; clients: string[]; protectData: boolean };
  /** Name of the store for a gateway's rate limits. */
  countersName: string;
  authority: InternalAuthority;
  /** Labels of its namespace. */
  labels?: Record<string, string>;
  /** Resources that must exist before: the services' namespace, and operators. */
  dependsOn: pulumi.Resource[];
  /** Where ElastiCache runs the store of this name. */
  placementOf?: (name: string) => CachePlacement | undefined;
}

/** Namespace of a gateway's rate limiter. */
export interface LimiterPlace {
  /** The namespace's own name. */
  name: string;
  namespace: MeshNamespace;
  options: pulumi.ComponentResourceOptions;
}

export interface WiredCache {
  /** Undefined on ElastiCache. */
  namespace: DataNamespace | undefined;
  /** Undefined if no service uses it. */
  cache: RegionalCache | undefined;
  /**
   * Creates a store for a gateway's rate limits. It isn't the services' cache, which evicts keys when it is full, and whose users
   * could reset the counters.
   */
  rateLimitAddress: (place: LimiterPlace) => RedisAddress;
}

/** Creates the services' cache in a namespace of its own. */
export function wireCache(name: string, wiring: CacheWiring, options: pulumi.ComponentResourceOptions): WiredCache {
  const { args, countersName, authority, labels } = wiring;
  const { engine, replicas, protectData, tiers, monitoring } = args;
  const isInCluster = engine === CacheEngine.Dragonfly;
  const namespaceArgs = {
    name: args.namespace,
    labels,
    metricsPorts: [adminPort],
    protectData,
    retainOnDelete: protectData,
  };
  const namespace = isInCluster ? new DataNamespace(args.namespace, namespaceArgs, options) : undefined;
  const createStore = (store: string, own: RegionalCacheArgs, after: pulumi.Resource[]): RegionalCache => {
    const located: RegionalCacheArgs = isInCluster
      ? { ...own, namespace: args.namespace, issuer: authority.reference }
      : { ...own, namespace: undefined, placement: wiring.placementOf?.(store) };
    const dependsOn = [...(namespace === undefined ? [] : [namespace, authority]), ...wiring.dependsOn, ...after];
    return new RegionalCache(store, located, pulumi.mergeOptions(options, { dependsOn }));
  };
  const rateLimitAddress = (place: LimiterPlace): RedisAddress => {
    const counters: RegionalCacheArgs = {
      engine,
      replicas,
      protectData,
      tiers,
      monitoring,
      clientsNamespace: place.name,
      clients: [limiterName],
      // Enough for millions of counters, which live for a minute.
      gibibytes: 1,
      evictionPolicy: isInCluster ? EvictionPolicy.Never : undefined,
    };
    const address = createStore(countersName, counters, [place.namespace]).rateLimitAddress();
    reachCounters(address, place, wiring);
    return address;
  };
  const cache = args.clients.length === 0 ? undefined : createStore(name, args, []);
  return { namespace, cache, rateLimitAddress };
}

/** The rate limiter's end of its connection. */
function reachCounters(
  address: RedisAddress,
  place: LimiterPlace,
  { args, authority, countersName }: CacheWiring,
): void {
  const namespace = place.namespace.namespaceName;
  if (args.engine === CacheEngine.Dragonfly) {
    authority.trustIn(place.name, namespace);
  } else {
    const endpoint = { host: address.host, port: redisPort(address), startsWithTls: true };
    new ExternalStore(countersName, { namespace, endpoint }, place.options);
  }
  new TcpBoundary(
    countersName,
    {
      namespace,
      host: address.host,
      clients: { "app.kubernetes.io/name": limiterName },
      // Twice the limiter's connections, for the time in which it renews them. They have no maximum age, because each one that
      // the proxy closes may fail a call. After a failover Dragonfly's operator closes those to the former primary.
      connectionsPerProxy: 2 * redisConnections,
    },
    place.options,
  );
}
