import type * as pulumi from "@pulumi/pulumi";
import { unreached } from "../mesh/call-policy";
import type { EnvoyPatch } from "../mesh/istio";
import { defaultPort } from "../service/ports";
import type { RouteAuthorization } from "./authorization";
import { redirects, type RouteFilter } from "./filters";
import type { CorsFilter, HttpRouteRule } from "./gateway-api";
import { tierHeader, versionHeader } from "./headers";
import { isHostOf } from "./places";

/** How the gateway carries a route's requests. */
export enum RouteKind {
  /** Short requests. Their bodies and their answers have time limits. */
  Request = "request",
  /**
   * WebSockets, server-sent events, long polls, and large uploads and downloads. Bytes are passed on as they come, for as long as
   * some come. Streams have their own limit on open requests, so they can't block short ones.
   */
  Stream = "stream",
}

/** Requests that a route answers, and who may send them. */
export interface RouteAccess {
  /** Hosts of the gateway that have this route, at most 16. @default all hosts that no other route of this path names */
  hosts?: string[];
  /** Start of the request's path, in whole segments: /products also takes /products/1. */
  path: string;
  /**
   * true: requests need no token. With a shared cache profile the edge then caches the route, and withholds the visitor's headers: see
   * `edge.uncachedPaths`.
   * @default false
   */
  isPublic?: boolean;
  /** Lets scripts of other websites call the route (CORS). @default browsers refuse this */
  cors?: CrossOriginAccess;
}

/** Requests that the gateway accepts, and the services that get them. */
export interface GatewayRoute extends RouteAccess {
  /** Unique DNS label, which names its HTTPRoute. */
  name: string;
  /** Value of the header x-api-version. @default requests that no other route of this path takes */
  version?: string;
  /** Scopes and claims that a token must have, such as a role. A valid token without them gets 403. @default any valid token passes */
  authorization?: RouteAuthorization;
  /** At least one. */
  backends: RouteBackend[];
  /**
   * Services that replace `backends` for tenants of some tiers, each tier once. The tier comes from the verified token, so public routes can't have
   * any.
   * @default none
   */
  tierBackends?: TierBackends[];
  /**
   * request: pages, forms and API calls. stream: WebSockets, server-sent events, long polls and large uploads, without limits on total time and size.
   * @default request
   */
  kind?: RouteKind;
  /** request: milliseconds until the gateway ends a request with 504. From 10 to 600,000. @default 10,000 */
  timeoutMilliseconds?: number;
  /**
   * request: milliseconds without an answer after which a GET or HEAD also goes to another replica. The first answer wins. The breaker counts the
   * slow try as a failure, so stay well above the route's p99. From 10 to 600,000.
   * @default no hedging
   */
  hedgeMilliseconds?: number;
  /** How often a GET or HEAD is retried after a broken connection or 502 to 504. From 0 to 5. @default 2 */
  readRetries?: number;
  /** Filters of the Gateway API that change headers, rewrite the path or redirect. Each type at most once. @default none */
  filters?: RouteFilter[];
  /** stream: seconds without a byte after which the gateway ends it. From 1 to 3600. @default 300 */
  idleSeconds?: number;
  /** request: largest body in bytes. From 1024 to 67,108,864. @default maxBodyBytes in the gateway's limits */
  maxBodyBytes?: number;
}

/** A service in the routes' namespace. Several services share a route's requests by weight. */
export interface RouteBackend {
  /** Name of the service. */
  service: string;
  /** @default 8080 */
  port?: number;
  /** Percentage of the requests. All weights of a route add up to 100. From 0 to 100. @default 100 for a single service */
  weight?: number;
}

export interface TierBackends {
  /** The tier's name in the header. */
  tier: string;
  /** At least one. */
  backends: RouteBackend[];
}

export interface CrossOriginAccess {
  /** Websites whose scripts may call the route, e.g. https://shop.example.com. A single star allows all websites, but only without cookies. */
  origins: string[];
  /** Methods that scripts may use. @default GET, HEAD, POST, PUT, PATCH, DELETE */
  methods?: string[];
  /** Request headers that scripts may send. @default authorization, content-type and x-api-version */
  headers?: string[];
  /** Response headers that scripts may read. @default only those that every script may read */
  exposedHeaders?: string[];
  /** true: browsers send cookies with these requests. @default false */
  allowsCredentials?: boolean;
  /** Seconds for which browsers remember these rules. From 1 to 86,400. @default 600 */
  maxAgeSeconds?: number;
}

export const defaultRouteTimeoutMilliseconds = 10_000;
export const defaultCorsSeconds = 600;
export const bodyBounds = [1024, 67_108_864] as const;
const routeMilliseconds = [10, 600_000] as const;
export const routeBounds = {
  timeoutMilliseconds: routeMilliseconds,
  hedgeMilliseconds: routeMilliseconds,
  maxBodyBytes: bodyBounds,
  readRetries: [0, 5],
  idleSeconds: [1, 3600],
} as const;
export const corsBounds = { maxAgeSeconds: [1, 86_400] } as const;
/** AWS' load balancers drop a silent connection after 350 s without a notice, so the gateway closes it before. */
export const defaultIdleSeconds = 300;
/** Long enough for every use, so that no stream stays forever. */
export const streamHours = 24;
export const longestRouteSeconds = routeBounds.timeoutMilliseconds[1] / 1000;
export const corsMethods = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"];

export const isStream = ({ kind }: Pick<GatewayRoute, "kind">): boolean => kind === RouteKind.Stream;

/** What decides which requests a route gets. */
export type RoutePlace = Pick<GatewayRoute, "hosts" | "path" | "version">;

export const namedHosts = (routes: readonly RoutePlace[]): string[] => [
  ...new Set(routes.flatMap(({ hosts = [] }) => hosts)),
];

/** The hosts at which a route answers, given all hosts of the gateway. */
export type RouteHosts = (route: RoutePlace, hosts: string[]) => string[];

/** A route without hosts has those of the gateway, except where another route names the host for the same path and version. */
export function hostsAmong(routes: readonly RoutePlace[]): RouteHosts {
  const keyOf = ({ path, version = "" }: RoutePlace, host: string): string => `${host} ${path} ${version}`;
  const taken = new Set(routes.flatMap((route) => route.hosts?.map((host) => keyOf(route, host)) ?? []));
  return (route, hosts) => route.hosts ?? hosts.filter((host) => !taken.has(keyOf(route, host)));
}

/** The Gateway API's limit for an HTTPRoute. */
export const mostHosts = 16;

/** The same for Envoy, which gives a host that any route names none of the routes of its wildcard. So routes without hosts name it too. */
export function routedHostsAmong(routes: readonly RoutePlace[]): RouteHosts {
  const routeHosts = hostsAmong(routes);
  const named = namedHosts(routes).sort();
  return (route, hosts) => {
    const own = routeHosts(route, hosts);
    const belowWildcards = named.filter((host) => !hosts.includes(host));
    if (route.hosts !== undefined || belowWildcards.length === 0) return own;
    const taken = namedHosts(routes.filter(({ path }) => path === route.path));
    const further = belowWildcards.filter((host) => !taken.some((pattern) => isHostOf(host, pattern)));
    return [...own, ...further].slice(0, mostHosts);
  };
}

/** Backends for all tenants, and for single tiers. */
export const allBackends = ({ backends, tierBackends = [] }: Pick<GatewayRoute, "backends" | "tierBackends">) => [
  ...backends,
  ...tierBackends.flatMap((tier) => tier.backends),
];
export const backendWeight = ({ weight }: RouteBackend, backends: readonly RouteBackend[]): number | undefined =>
  weight ?? (backends.length === 1 ? 100 : undefined);

/** Name of a rule, by which patches find it. Names of routes contain no dot. */
const ruleName = (route: string, tier?: string): string => (tier === undefined ? route : `${route}.${tier}`);

/** Patches all rules of a route, for each tier. */
export function routePatches({ name, tierBackends = [] }: GatewayRoute, value: pulumi.Inputs): EnvoyPatch[] {
  return [undefined, ...tierBackends.map(({ tier }) => tier)].map((tier) => ({
    applyTo: "HTTP_ROUTE",
    match: { context: "GATEWAY", routeConfiguration: { vhost: { route: { name: ruleName(name, tier) } } } },
    patch: { operation: "MERGE", value },
  }));
}

/**
 * Rules of a route: one for each tier with its own backends, and one for the others. The gateway picks the rule after it has
 * verified the token, so the tier's header is the token's. Both timeouts have the same value: the Gateway API's standard channel
 * has no retry policy, and then Istio uses the timeout of a try for all tries together.
 */
export function httpRouteRules(route: GatewayRoute): HttpRouteRule[] {
  const { name, path, version, backends, tierBackends = [], cors } = route;
  const timeout = isStream(route)
    ? `${streamHours}h`
    : gatewayDuration(route.timeoutMilliseconds ?? defaultRouteTimeoutMilliseconds);
  const filters = [
    ...(cors === undefined ? [] : [{ type: "CORS" as const, cors: corsFilter(cors) }]),
    ...(route.filters ?? []),
  ];
  const rule = (to: RouteBackend[], tier?: string): HttpRouteRule => {
    const headers = [
      ...(version === undefined ? [] : [{ name: versionHeader, value: version }]),
      ...(tier === undefined ? [] : [{ name: tierHeader, value: tier }]),
    ];
    return {
      name: ruleName(name, tier),
      matches: [{ path: { type: "PathPrefix", value: path }, headers: headers.length === 0 ? undefined : headers }],
      filters: filters.length === 0 ? undefined : filters,
      backendRefs: (redirects(route) ? [] : to).map((backend) => ({
        name: backend.service,
        port: backend.port ?? defaultPort,
        weight: backendWeight(backend, to) ?? 0,
      })),
      timeouts: { request: timeout, backendRequest: timeout },
    };
  };
  return [...tierBackends.map((pool) => rule(pool.backends, pool.tier)), rule(backends)];
}

/**
 * Istio repeats a request at most twice, within the service's retry budget. By default it also repeats requests that a service
 * answered with gRPC's `unavailable`, which it may have carried out. Reads are repeated more often: see `lua/entry.lua`.
 */
export function retryPatch(): EnvoyPatch {
  return {
    applyTo: "HTTP_ROUTE",
    match: { context: "GATEWAY", routeConfiguration: { vhost: { route: { action: "ROUTE" } } } },
    patch: { operation: "MERGE", value: { route: { retry_policy: { retry_on: unreached.join(",") } } } },
  };
}

/** The Gateway API allows at most five digits of a unit. */
export function gatewayDuration(milliseconds: number): string {
  const [seconds, rest] = [Math.floor(milliseconds / 1000), milliseconds % 1000];
  return `${seconds > 0 ? `${seconds}s` : ""}${rest > 0 ? `${rest}ms` : ""}`;
}

export function corsFilter(cors: CrossOriginAccess): CorsFilter {
  const { origins, methods = corsMethods, headers = ["authorization", "content-type", versionHeader] } = cors;
  return {
    allowOrigins: origins,
    allowMethods: methods,
    allowHeaders: headers,
    exposeHeaders: cors.exposedHeaders,
    allowCredentials: cors.allowsCredentials === true ? true : undefined,
    maxAge: cors.maxAgeSeconds ?? defaultCorsSeconds,
  };
}
