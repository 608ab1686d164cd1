import * as pulumi from "@pulumi/pulumi";
import { adminPort } from "../cache/dragonfly/image";
import type { CachePlacement } from "../cache/elasticache/engine";
import { CacheEngine, EvictionPolicy } from "../cache/engine";
import { type CacheUse, type DeclaredCacheUse, RegionalCache } from "../cache/regional-cache";
import type { RegionalCacheArgs } from "../cache/settings";
import { CacheProfile, defaultTiers } from "../cache/tiers";
import { DataNamespace } from "../data/data-namespace";
import type { RegionCloud } from "../foundation/region-cloud";
import { limiterName, type RedisAddress, redisConnections, redisPort } from "../gateway/rate-limiter-pod";
import { ExternalStore } from "../mesh/external-store";
import type { MeshNamespace } from "../mesh/mesh-namespace";
import { TcpBoundary } from "../mesh/tcp-boundary";
import { textDigest } from "../service/configuration-digest";
import { derived } from "../shared/inputs";
import type { StoreConnection } from "../shared/store-connection";
import { hiddenChildren, hideFromParent } from "../updates/resource-tree";
import { type CacheModel, namespacesElsewhere, type RegionModel, storeClients } from "./model";
import { inCluster, type Place, type Placement } from "./placement";
import type { StoreSite } from "./site";
import { ResourcesPreset, smallPreset } from "./presets";

export const cacheUseDefaults: DeclaredCacheUse = { profile: CacheProfile.Private };

/** Namespace of a gateway's rate limiter. */
export interface LimiterPlace {
  /** The namespace's own name. */
  name: string;
  namespace: MeshNamespace;
  options: pulumi.ComponentResourceOptions;
}

export interface RegionCache {
  /** Undefined on ElastiCache. */
  namespace: DataNamespace | undefined;
  /** Undefined if no service uses it. */
  store: RegionalCache | undefined;
  connectionOf(use: CacheUse): StoreConnection | undefined;
  /**
   * Creates a store for a gateway's rate limits. It isn't the services' cache, which evicts keys when it is full, and whose users
   * could reset the counters.
   */
  rateLimitAddress: (place: LimiterPlace) => RedisAddress;
}

/** Creates the services' cache in a namespace of its own. */
export function buildCache(cache: CacheModel, site: StoreSite): RegionCache {
  const { model, placement, operators, namespaces, authority } = site;
  const { settings, countersName, isMonitored = operators.isMonitored } = cache;
  const { engine, replicas, protectData, tiers } = settings;
  const isInCluster = engine === CacheEngine.Dragonfly;
  const place = placement.of("cache");
  const options = isInCluster ? inCluster(placement, place) : outsideCluster(placement, place);
  const namespaceArgs = {
    name: settings.namespace,
    labels: model.labels,
    metricsPorts: [adminPort],
    protectData,
    retainOnDelete: protectData,
  };
  const namespace = isInCluster ? new DataNamespace(settings.namespace, namespaceArgs, options) : undefined;
  const monitoring = isMonitored ? { runbooksUrl: model.runbooksUrl } : undefined;
  const before = [
    ...(namespace === undefined ? [] : [namespace, authority ?? []].flat()),
    namespaces.shared,
    ...operators.dragonfly,
    ...operators.certManager,
    ...operators.prometheus,
  ];
  const createStore = (name: string, own: RegionalCacheArgs, after: pulumi.Resource[]): RegionalCache => {
    const located: RegionalCacheArgs = isInCluster
      ? { ...own, monitoring, namespace: settings.namespace, issuer: authority?.reference }
      : { ...own, monitoring, namespace: undefined, placement: placementOf(name, cache, placement.cluster.cloud) };
    return new RegionalCache(name, located, pulumi.mergeOptions(options, { dependsOn: [...before, ...after] }));
  };
  const rateLimitAddress = (limiter: LimiterPlace): RedisAddress => {
    const counters: RegionalCacheArgs = {
      engine,
      replicas,
      protectData,
      tiers,
      clientsNamespace: limiter.name,
      clients: [limiterName],
      // Enough for millions of counters, which live for a minute.
      gibibytes: isInCluster && model.resourcesPreset === ResourcesPreset.Small ? smallPreset.dragonfly.gibibytes : 1,
      evictionPolicy: isInCluster ? EvictionPolicy.Never : undefined,
    };
    // These wait for the gateway's namespace, and the gateway may depend on their parents: the mesh and the cache.
    const trust =
      isInCluster && authority !== undefined
        ? hiddenChildren(authority, () => authority.trustIn(limiter.name, limiter.namespace.namespaceName))
        : [];
    const ofCounters = createStore(countersName, counters, [limiter.namespace, ...trust]);
    hideFromParent(ofCounters, options.parent);
    const address = ofCounters.rateLimitAddress();
    reachCounters(address, limiter, cache);
    return address;
  };
  const users = storeClients(model).filter((client) => client.cache !== undefined);
  const clients = [...users.map(({ name }) => name), ...(cache.formerClients ?? [])];
  const args = {
    ...settings,
    inMesh: model.inMesh,
    hasUrl: model.defaults.cacheUrl,
    clientsNamespace: model.namespace,
    clients,
    clientNamespaces: namespacesElsewhere(users, model.namespace),
  };
  const store = clients.length === 0 ? undefined : createStore(cache.name, args, []);
  const staleIfError = String(tiers?.staleIfErrorSeconds ?? defaultTiers.staleIfErrorSeconds);
  const connectionOf = (use: CacheUse): StoreConnection | undefined => {
    const connection = store?.connectionOf(use);
    if (connection === undefined || !model.defaults.cacheStaleIfError) return connection;
    return { ...connection, environment: { ...connection.environment, CACHE_STALE_IF_ERROR_SECONDS: staleIfError } };
  };
  return { namespace, store, connectionOf, rateLimitAddress };
}

/** The form of cached values concerns a service's code. So the stack that runs the service decides, whoever owns the cache. */
export function withCacheValues(store: StoreConnection, model: RegionModel): StoreConnection {
  const { defaults } = model;
  if (!defaults.cacheJsonValues || !("CACHE_HOST" in store.environment)) return store;
  const ofAge: Record<string, string> = defaults.cacheCountsAge ? { CACHE_COUNTS_AGE: "true" } : {};
  const ofChanges = defaults.cacheInvalidation ? invalidationVariables(model) : {};
  return { ...store, environment: { ...store.environment, CACHE_JSON_VALUES: "true", ...ofAge, ...ofChanges } };
}

/** Only an edge keeps visitors from asking for the feed. */
function invalidationVariables({ gateway, joined }: RegionModel): Record<string, string> {
  const edgeHost = gateway?.settings.edgeHost ?? joined?.platform.gateway?.edgeHost;
  return { CACHE_INVALIDATION: "true", ...(edgeHost === undefined ? {} : { CACHE_INVALIDATION_FEED: "true" }) };
}

/** A contract's version may stay the same from one image to the next, and an image that is an Output names none. */
export function withCacheRelease(
  store: StoreConnection,
  image: pulumi.Input<string>,
  { defaults }: RegionModel,
): StoreConnection {
  if (!defaults.cacheByRelease || !("CACHE_HOST" in store.environment)) return store;
  return { ...store, environment: { ...store.environment, CACHE_RELEASE: derived(image, textDigest) } };
}

/** AWS' resources outlive the cluster, but the Secrets for them are deleted with it. */
function outsideCluster({ cluster }: Placement, place: Place): pulumi.ComponentResourceOptions {
  const { deletedWith, transformations = [] } = cluster.options;
  const withCluster: pulumi.ResourceTransformation = ({ type, props, opts }) =>
    type.startsWith("kubernetes:") ? { props, opts: { ...opts, deletedWith } } : undefined;
  const own = deletedWith === undefined ? {} : { transformations: [...transformations, withCluster] };
  return pulumi.mergeOptions(cluster.withCloudObjects, { ...cluster.cloud?.options, ...place.options, ...own });
}

/** Where ElastiCache runs the store of this name. */
function placementOf(
  name: string,
  { elastiCache }: CacheModel,
  cloud: RegionCloud | undefined,
): CachePlacement | undefined {
  if (elastiCache === undefined || cloud === undefined) return undefined;
  const { prefix, ecpuPerSecond } = elastiCache;
  const { vpcId, cidrBlock, dataSubnetIds: subnetIds, alarmTopicArn } = cloud;
  return { identifier: `${prefix}${name}`, vpcId, cidrBlock, subnetIds, ecpuPerSecond, alarmTopicArn };
}

/** The rate limiter's end of its connection. */
function reachCounters(address: RedisAddress, place: LimiterPlace, { settings, countersName }: CacheModel): void {
  const namespace = place.namespace.namespaceName;
  if (settings.engine !== CacheEngine.Dragonfly) {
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
