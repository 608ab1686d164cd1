import type { RouteAuthorization } from "../../gateway/authorization";
import type { ModuleDatabase } from "./module-types";

/** The Worker's bindings, by the names under which the program declares them. */
export interface Bindings {
  /** `part:<number>` gives a TenantPart, `cache-generation` a number, and the key in `liveKey` LiveSettings. */
  TENANTS: KeyValueStore;
  /** `flags` gives a FlagSet. */
  FLAGS: KeyValueStore;
  ASSETS: ObjectStore;
  RETRIES: MessageQueue;
  DEAD_LETTERS: MessageQueue;
  /** Only with `owners`. */
  PURGE_ZONE_ID?: string;
  PURGE_TOKEN?: string;
  DATABASE?: ModuleDatabase;
  [replica: ReplicaBinding]: ModuleDatabase | undefined;
}

type ReplicaBinding = `DATABASE_${string}`;

/** Binding of a region's own replica. */
export const replicaBinding = (region: string): ReplicaBinding =>
  `DATABASE_${region.toUpperCase().replaceAll("-", "_")}`;

/** Name of a user's module beside the bundle. */
export const moduleName = (index: number): string => `module-${index}.js`;

/** Module `settings.js` beside the bundle, without secrets. A variable would be limited to 5 KB. */
export interface EdgeSettings {
  /** Version of this deployment. It is part of all cache keys, so a new one starts with an empty cache. */
  version: string;
  /** The platform's own host names. */
  hosts: readonly string[];
  /** Host at which services evaluate flags with OFREP. @default none */
  flagsHost?: string;
  /** SHA-256 of the bearer tokens with which services evaluate flags, in lower-case hexadecimal digits. */
  flagTokens: readonly string[];
  /** In the order that holds for visitors of unknown location. */
  regions: readonly EdgeRegion[];
  /** Names of regions that get no requests. @default none */
  drained?: readonly string[];
  /** Key in the tenants' store whose value replaces `drained` and `flagTokens`. @default these hold as they are here */
  liveKey?: string;
  /** Set if only one region takes writes. Only the live settings name it, so that a failover needs no new version. */
  soleWriter?: { readYourWritesSeconds: number };
  /** POST requests to these paths, and below them, only read. @default none */
  readOnlyPaths?: readonly string[];
  /** The longest matching path counts. */
  routes: readonly EdgeRoute[];
  /** Requests with one of these cookies skip the cache. @default none */
  bypassCookies?: readonly string[];
  /** Whether a read is repeated if its anonymous answer doesn't fit the visitor. @default false */
  keepsSessions?: boolean;
  /** Whether that includes an answer that sets a new cookie and turns the visitor away. @default false */
  findsSignIns?: boolean;
  /** Whether a tenant claim may be a list or an object. @default false: such a claim names no tenant here */
  readsTenantLists?: boolean;
  /** The users' own code. @default none */
  modules?: readonly ModuleSettings[];
  /** Path of the bucket's files, with a slash at both ends. */
  assetsPath: string;
  files?: FileSettings;
  purgeOnDeploy?: boolean;
  /** The longest matching path counts. @default services can't purge */
  owners?: readonly PathOwner[];
  timeouts: { regionMilliseconds: number; deadlineMilliseconds: number };
  breaker: BreakerSettings;
  cache: EdgeCacheSettings;
  limits: {
    urlBytes: number;
    headerBytes: number;
    bodyBytes: number;
    extraMethods?: readonly string[];
    rawPaths?: readonly string[];
  };
  /** Settings of the region's gateway, which checks tokens again. @default the edge checks none */
  authentication?: TokenSettings;
  /**
   * Requests that reached a region, and failures, are all logged; of cache hits, assets, flags and refusals of
   * each kind one in so many.
   */
  hitLogSampling: number;
}

/** Settings that must hold for every deployed version at once, also for the stable one of a canary. */
export interface LiveSettings extends Required<Pick<EdgeSettings, "drained" | "flagTokens">> {
  /** The only region that takes writes. @default each region does */
  writerRegion?: string;
}

/** A folder that was uploaded to the bucket. */
export interface FileSettings {
  /** Path at which it is served, with a slash at both ends. Routes with longer paths come first. */
  path: string;
  /** Hosts that serve the folder. Other hosts get nothing from the bucket. @default all hosts, also those of tenants */
  hosts?: readonly string[];
  /** File for page requests that match no file, e.g. `index.html` of a single-page application. @default none */
  fallback?: string;
  /** Days for which a file is still served after it has left the folder. From 1 to 365. */
  keepDays: number;
}

export interface EdgeRegion {
  name: string;
  /** Without a path, e.g. `https://us-east.origin.shop.example`. */
  origin: string;
  /** Degrees. */
  latitude: number;
  longitude: number;
  /** Where Durable Objects of its tenants are created. */
  locationHint?: string;
}

/** A CORS filter of the Gateway API. */
export interface EdgeCors {
  allowOrigins: readonly string[];
  allowMethods: readonly string[];
  allowHeaders?: readonly string[];
  exposeHeaders?: readonly string[];
  allowCredentials?: boolean;
  /** In seconds. */
  maxAge: number;
}

export interface EdgeRoute {
  /** The only host with this route. It wins over a route with the same path and no host. @default all hosts */
  host?: string;
  /** For the edge's own answers. The first one that allows the caller's origin counts. @default they have no CORS headers */
  cors?: readonly EdgeCors[];
  /** Prefix of whole path segments, e.g. `/products`. */
  path: string;
  /**
   * Whether answers to requests without a token may be cached. The service then gets none of the visitor's headers, such as Cookie
   * or Accept-Language, except `cacheKeyHeaders`.
   */
  cached: boolean;
  /** Request headers that the service gets on a cached route. Each combination of values has its own copy. @default none */
  cacheKeyHeaders?: readonly string[];
  /** Longest lifetime of its cached answers in seconds, from 1 to 31,536,000. @default the edge's own */
  edgeSeconds?: number;
  /** The team whose stack has its services. @default the region's own stack */
  team?: string;
  /** Whether a tenant's reads go to the region nearest to the reader, instead of the tenant's own. */
  readsNearest: boolean;
  /** With a `writerRegion`: whether reads go there. Other regions answer only while it doesn't. @default false */
  readsWriter?: boolean;
  /**
   * Whether a write may go to the next region after a failure. Set it only if all regions have the same rows and state for this route.
   * @default false
   */
  failsOverWrites?: boolean;
  /** Whether a write that no region accepted is queued and sent again. */
  queuesWrites: boolean;
  /**
   * Milliseconds until the answer must begin, from 50 to 3,600,000. Until then no other region gets the request because this one is slow.
   * @default the edge's own timeouts
   */
  waitMilliseconds?: number;
  /** Largest request body in bytes, up to 500 MiB. Cloudflare's plans have limits too. @default the edge's own limit */
  bodyBytes?: number;
  /** Path of the module that answers it, for a route below that path. @default the module with the route's path, or the regions */
  module?: string;
}

/** Who answers a path, and so may purge its answers. */
export interface PathOwner {
  /** The only host at which they do. It wins over an entry with the same path and no host. @default all hosts */
  host?: string;
  /** Prefix of whole path segments, e.g. `/products`. */
  path: string;
  /** Their names. Several can share a path by version or weight. */
  services: readonly string[];
}

export interface ModuleSettings {
  path: string;
  /** Its source, for logs. */
  file: string;
  /** For `moduleName`. */
  index: number;
  isPublic: boolean;
  timeoutMilliseconds: number;
  configuration: Readonly<Record<string, string>>;
}

export interface BreakerSettings {
  /** Failures in a row after which a region is tried last. */
  consecutiveFailures: number;
  /** Seconds until one request tries it again. */
  openSeconds: number;
}

export interface EdgeCacheSettings {
  /** Lifetime of public answers without one of their own. */
  apiSeconds: number;
  /** Longest lifetime. */
  edgeSeconds: number;
  /** Seconds after expiry in which a copy is still used while one request fetches a new one. */
  staleSeconds: number;
  /** Seconds after expiry in which a copy is still used while all regions fail. */
  staleIfErrorSeconds: number;
  /** Seconds in an isolate's memory, which purges don't reach. */
  memorySeconds: number;
  memoryBytes: number;
}

export interface TokenSettings {
  issuer: string;
  audiences: readonly string[];
  /** Claim that stands in for aud in a token without one. @default aud */
  audienceClaim?: string;
  /** Either this or `jwks`. */
  jwksUri?: string;
  jwks?: string;
  tenantClaim: string;
  /** At these paths and below, credentials that aren't the issuer's go on unverified, as those of nobody. @default none */
  publicPaths?: readonly string[];
  /** The gateways' routes. The edge neither queues nor caches a request without a token for a protected one. @default none */
  routes?: readonly PathAccess[];
}

/** Who may call a route of the gateways. */
export interface PathAccess {
  /** Prefix of whole path segments, e.g. `/orders`. */
  path: string;
  /** Hosts with this route. @default all hosts */
  hosts?: readonly string[];
  /** The route takes only requests with this `x-api-version`. @default any */
  version?: string;
  /** true: requests need no token. @default false */
  isPublic?: boolean;
  /** Scopes and claims that the token must have. @default none */
  authorization?: RouteAuthorization;
}

export interface KeyValueStore {
  /** Only the program writes values, so their form is known. */
  get<Value>(key: string, type: "json" | { type: "json"; cacheTtl: number }): Promise<Value | null>;
}

export interface SweptStores {
  TENANTS: KeyValueStore & { put(key: string, value: string): Promise<void> };
  ASSETS: {
    list(options: { cursor?: string; include: ["customMetadata"] }): Promise<{
      objects: ({ key: string; uploaded: Date } & Pick<StoredObject, "customMetadata">)[];
      truncated: boolean;
      cursor?: string;
    }>;
    delete(keys: string[]): Promise<void>;
  };
}

export interface StoredObject {
  /** In quotes. */
  httpEtag: string;
  size: number;
  customMetadata?: Record<string, string>;
  /** Missing in the result of `head`. */
  body?: ReadableStream<Uint8Array>;
  writeHttpMetadata(headers: Headers): void;
}

export interface ObjectStore {
  head(key: string): Promise<StoredObject | null>;
  get(key: string, options?: { range: { offset: number; length: number } }): Promise<StoredObject | null>;
}

export interface MessageQueue {
  send(message: unknown, options?: { delaySeconds?: number }): Promise<unknown>;
}

export interface Limiter {
  lease(tokens: number, requestsPerMinute: number, unused?: UnusedTokens): Promise<Grant>;
}

export interface Grant {
  granted: number;
  /** 0 if there were tokens. */
  retrySeconds: number;
  /** Milliseconds since 1970. During a canary the counter may be of a version that doesn't say it. */
  grantedAt?: number;
}

/** What is left of an expired lease. */
export interface UnusedTokens {
  tokens: number;
  grantedAt: number;
}

/** A route at which a service lists its invalidations. */
export interface Feed {
  owner: string;
  host: string;
  path: string;
}

export interface Purger {
  purge(owner: string, tags: readonly string[]): Promise<void>;
  watch(feed: Feed): Promise<void>;
}

/** Of a Durable Object. */
export interface DurableStorage {
  get<Value>(key: string): Promise<Value | undefined>;
  /** In the order of the keys. */
  list<Value>(options: { prefix: string; end?: string; limit?: number }): Promise<Map<string, Value>>;
  put(key: string, value: unknown): Promise<void>;
  delete(key: string): Promise<boolean>;
  deleteAll(): Promise<void>;
  /** Milliseconds since 1970. */
  getAlarm(): Promise<number | null>;
  setAlarm(time: number): Promise<void>;
}

export interface LimiterNamespace<Stub = Limiter> {
  idFromName(name: string): unknown;
  /** A Durable Object stays where it was first called. */
  get(id: unknown, options: { locationHint?: string }): Stub;
}

/** Context of one invocation. */
export interface Invocation {
  limiters: LimiterNamespace<Limiter & Purger>;
  waitUntil(promise: Promise<unknown>): void;
}
