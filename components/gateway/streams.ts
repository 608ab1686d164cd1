import { connectionManagerPatch } from "../mesh/envoy-filters";
import type { EnvoyPatch } from "../mesh/istio";
import { createLongRequestPoolPatch, longRequestPriority } from "../mesh/uploads";
import { defaultPort } from "../service/ports";
import { servedPath } from "./filters";
import { requestLimits, type RequestLimits } from "./limits";
import {
  allBackends,
  defaultIdleSeconds,
  defaultRouteTimeoutMilliseconds,
  type GatewayRoute,
  isStream,
  longestRouteSeconds,
  routePatches,
  streamHours,
} from "./routes";

/** Open streams from one proxy to one service. They are idle most of the time, so a replica can have many. */
const places = 5000;

/** Tells policies why a stream's route has such a long timeout. */
export const streamAnnotation = { "omega-policies/streams": "a stream ends once it is silent" };

/** When a replica ends, all of its long polls are repeated at once. By default Envoy would repeat only three. */
const placesPatch = (context: "GATEWAY" | "SIDECAR_INBOUND"): EnvoyPatch =>
  createLongRequestPoolPatch(context, places, places);

/**
 * Patches for a gateway with streams. An upload may take hours, so its proxy has no time limit for requests. In its place all
 * requests get one for request and answer together, except streams. A short route must not have a `max_stream_duration` of its
 * own: Envoy would ignore the route's timeout.
 *
 * @param hasGuests whether other stacks have routes, whose timeouts it doesn't know
 */
export function streamPatches(routes: GatewayRoute[], limits: RequestLimits, hasGuests: boolean): EnvoyPatch[] {
  const streams = routes.filter(isStream);
  if (streams.length === 0) return [];
  const answers = routes
    .filter((route) => !isStream(route))
    .map(({ timeoutMilliseconds = defaultRouteTimeoutMilliseconds }) => Math.ceil(timeoutMilliseconds / 1000));
  const longest = requestLimits(limits).requestSeconds + (hasGuests ? longestRouteSeconds : Math.max(0, ...answers));
  return [
    placesPatch("GATEWAY"),
    connectionManagerPatch("GATEWAY", { common_http_protocol_options: { max_stream_duration: `${longest}s` } }),
    ...streams.flatMap((route) =>
      routePatches(route, {
        route: {
          priority: longRequestPriority,
          idle_timeout: `${route.idleSeconds ?? defaultIdleSeconds}s`,
          max_stream_duration: { max_stream_duration: `${streamHours * 3600}s` },
        },
      }),
    ),
  ];
}

/** Gives streams a limit of their own in the services' proxies too. By name of the service. */
export function serviceStreamPatches(routes: GatewayRoute[]): Map<string, EnvoyPatch[]> {
  const patches = new Map<string, EnvoyPatch[]>();
  for (const route of routes.filter(isStream)) {
    for (const { service, port = defaultPort } of allBackends(route)) {
      const others = patches.get(service) ?? [placesPatch("SIDECAR_INBOUND")];
      const patch = inboundPatch(servedPath(route), port);
      const isThere = others.some((other) => JSON.stringify(other) === JSON.stringify(patch));
      patches.set(service, isThere ? others : [...others, patch]);
    }
  }
  return patches;
}

const inboundPatch = (path: string, port: number): EnvoyPatch => ({
  applyTo: "HTTP_ROUTE",
  match: { context: "SIDECAR_INBOUND", routeConfiguration: { vhost: { name: `inbound|http|${port}` } } },
  patch: {
    operation: "INSERT_FIRST",
    value: {
      name: "streams",
      match: path === "/" ? { prefix: path } : { path_separated_prefix: path },
      route: { cluster: `inbound|${port}||`, priority: longRequestPriority, timeout: "0s" },
    },
  },
});
