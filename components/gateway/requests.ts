import { connectionManagerPatch } from "../mesh/envoy-filters";
import type { EnvoyPatch } from "../mesh/istio";
import { savedEdgeHeaders } from "./edge-patches";
import { firstFilter } from "./first-filter";
import { platformPrefix, proxyHeaders } from "./headers";
import { luaFilter } from "./lua";
import { encodedSlash, neverInPaths, parameters, pathRefusal, rawPrefix, traversal } from "./paths";
import { type GatewayRoute, routePatches } from "./routes";

/** Services see the path that decided on access. An Istio before 1.31 ignores the same settings in `proxyConfiguration`. */
const normalizationPatch = (hasRawPaths: boolean): EnvoyPatch =>
  connectionManagerPatch("GATEWAY", {
    normalize_path: true,
    merge_slashes: true,
    // Envoy redirects before it has chosen a route.
    path_with_escaped_slashes_action: hasRawPaths ? "KEEP_UNCHANGED" : "UNESCAPE_AND_REDIRECT",
    common_http_protocol_options: { headers_with_underscores_action: "DROP_HEADER" },
  });

/** Routes before all others, which answer 400 to ambiguous paths. */
function pathPatches(rawPaths: readonly string[]): EnvoyPatch[] {
  if (rawPaths.length === 0) return [refusedPaths("ambiguous-path", [parameters, neverInPaths])];
  return [
    refusedPaths("ambiguous-path", [traversal, neverInPaths]),
    refusedPaths("ambiguous-path.outside-raw", [parameters, encodedSlash], rawPaths),
  ];
}

function refusedPaths(name: string, patterns: string[], exceptBelow?: readonly string[]): EnvoyPatch {
  const headers = exceptBelow?.map((path) => ({
    name: ":path",
    string_match: { prefix: rawPrefix(path) },
    invert_match: true,
  }));
  const value = {
    name,
    match: { safe_regex: { regex: `.*(${patterns.join("|")}).*` }, headers },
    direct_response: { status: 400, body: { inline_string: pathRefusal } },
  };
  return { applyTo: "HTTP_ROUTE", match: { context: "GATEWAY" }, patch: { operation: "INSERT_FIRST", value } };
}

const scriptFilter = "envoy.filters.http.lua";

/** Gives `lua/entry.lua` the settings of each route. A route's own hedge policy would send writes twice too. */
export function readPatches(routes: readonly GatewayRoute[]): EnvoyPatch[] {
  return routes.flatMap((route) => {
    const { hedgeMilliseconds, readRetries } = route;
    if (hedgeMilliseconds === undefined && readRetries === undefined) return [];
    const settings = { hedge_milliseconds: hedgeMilliseconds?.toString(), read_retries: readRetries?.toString() };
    const filter_metadata = { [scriptFilter]: settings };
    return routePatches(route, { metadata: { filter_metadata } });
  });
}

/** Headers that only proxies may set. They are removed if visitors reach the gateway directly. */
const saidByProxies = [...proxyHeaders, "x-real-ip", "cf-connecting-ip"];

/**
 * Default headers of all responses. They work with applications that weren't written for them: pages can frame each other within
 * a site, and only the request's own host is bound to HTTPS.
 */
const securityHeaders: Readonly<Record<string, string>> = {
  "strict-transport-security": "max-age=31536000",
  "x-content-type-options": "nosniff",
  "x-frame-options": "SAMEORIGIN",
};

/**
 * Headers of the gateway's own refusals, which need no scripts and no links. On a service's page they would block styles and
 * scripts, and forms would be sent with `Origin: null`. The same is true for the request after a redirect.
 */
export const refusalHeaders = addHeaders(
  { "content-security-policy": "default-src 'none'; frame-ancestors 'none'", "referrer-policy": "no-referrer" },
  "OVERWRITE_IF_EXISTS_OR_ADD",
);

/** Envoy uses the first mapper that matches a response, so this one comes after those for single kinds of refusal. */
export function refusalPatch(): EnvoyPatch {
  const isRefusal = { op: "GE", value: { default_value: 400, runtime_key: "omega.refusals.least_status" } };
  const mapper = { filter: { status_code_filter: { comparison: isRefusal } }, headers_to_add: refusalHeaders };
  return connectionManagerPatch("GATEWAY", { local_reply_config: { mappers: [mapper] } });
}

/** Matches the gateway's own answers with this status. */
export const hasStatus = (status: number): object => ({
  status_code_filter: {
    comparison: { op: "EQ", value: { default_value: status, runtime_key: `omega.refusals.status_${status}` } },
  },
});

export function addHeaders(headers: Readonly<Record<string, string>>, append_action: string) {
  return Object.entries(headers).map(([key, value]) => ({ header: { key, value }, append_action }));
}

/** The rule of `lua/entry.lua` for the names of headers. A script would have to buffer the body to see trailers. */
const forbiddenTrailers = [
  { prefix: platformPrefix, ignore_case: true },
  { safe_regex: { regex: ".*[^a-zA-Z0-9-].*" } },
];

/** Headers that show attackers which software answers. */
const revealingHeaders = ["server", "x-powered-by", "x-aspnet-version"];

/** Answers 200 while the proxy accepts requests, and 503 while it drains. Everybody may read it. */
export const healthPath = "/healthz";

/**
 * Normalizes paths and headers. A client's headers with the platform's names are removed before the token's claims are added, and
 * every response gets the security headers.
 *
 * @param trustsEdge whether all callers are an edge that may name the tenant of a host
 * @param isBehindProxy whether callers are proxies, not the visitors themselves
 */
export function requestPatches(
  trustsEdge: boolean,
  isBehindProxy: boolean,
  rawPaths: readonly string[] = [],
): EnvoyPatch[] {
  const entrySettings = {
    platform_prefix: platformPrefix,
    proxy_headers: isBehindProxy ? [] : saidByProxies,
    edge_headers: savedEdgeHeaders,
    trusts_edge: trustsEdge,
  };
  return [
    ...pathPatches(rawPaths),
    normalizationPatch(rawPaths.length > 0),
    firstFilter({ ...luaFilter("entry", entrySettings), name: scriptFilter }),
    firstFilter({
      name: "envoy.filters.http.header_mutation",
      typed_config: {
        "@type": "type.googleapis.com/envoy.extensions.filters.http.header_mutation.v3.HeaderMutation",
        mutations: {
          request_trailers_mutations: forbiddenTrailers.map((key_matcher) => ({ remove_on_match: { key_matcher } })),
          response_mutations: [
            ...revealingHeaders.map((remove) => ({ remove })),
            ...addHeaders(securityHeaders, "ADD_IF_ABSENT").map((append) => ({ append })),
          ],
        },
      },
    }),
  ];
}

/** @param skipsVisitors whether only the edge's health checks get the answer. Unlike its Worker, they name no visitor's host */
export function healthPatch(skipsVisitors: boolean): EnvoyPatch {
  const isHealthPath = { name: ":path", string_match: { exact: healthPath } };
  const isNoVisitor = { name: "x-forwarded-host", present_match: false };
  return firstFilter({
    name: "envoy.filters.http.health_check",
    typed_config: {
      "@type": "type.googleapis.com/envoy.extensions.filters.http.health_check.v3.HealthCheck",
      pass_through_mode: false,
      headers: skipsVisitors ? [isHealthPath, isNoVisitor] : [isHealthPath],
    },
  });
}
