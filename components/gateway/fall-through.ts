/**
 * Access is decided by host and path. But no public route may take a request for a public path: a guest routes only a part of its grant,
 * or a route is for one version. The request then falls through to another route, which must still get its token.
 */

import { beforeRouter } from "../mesh/envoy-filters";
import type { AuthorizationOperation, AuthorizationRule, EnvoyPatch } from "../mesh/istio";
import { hostsOf, isHostOf, isPublic, isWithin, operationsOf } from "./authentication";
import { firstFilter } from "./first-filter";
import type { GatewayGuest } from "./gateway-args";
import { addHeaders } from "./requests";
import { type GatewayRoute, namedHosts, type RouteAccess } from "./routes";

/** The protected routes, and the guests with protected paths, that such requests can reach. */
export interface Exposed {
  routes: GatewayRoute[];
  guests: GatewayGuest[];
  /** The hosts that the public paths name. */
  hosts: string[];
}

/** Public routes for one version, without a route for the other versions. */
function forOneVersion(routes: readonly GatewayRoute[]): GatewayRoute[] {
  const placeOf = ({ path, hosts }: GatewayRoute): string => JSON.stringify([path, hosts]);
  const forAllVersions = new Set(routes.filter(({ version }) => version === undefined).map(placeOf));
  return routes.filter((route) => isPublic(route) && !forAllVersions.has(placeOf(route)));
}

/** A host without any route falls through to its wildcard, where a longer path may match too. */
function fallsTo(open: RouteAccess, route: RouteAccess): boolean {
  if (isPublic(route)) return false;
  const namesHosts = open.hosts !== undefined || route.hosts !== undefined;
  return isWithin(open.path, route.path) || (namesHosts && isWithin(route.path, open.path));
}

/** @returns undefined if no request can fall through to a protected route */
export function exposedOf(routes: readonly GatewayRoute[], guests: readonly GatewayGuest[] = []): Exposed | undefined {
  const open = [...forOneVersion(routes), ...guests.flatMap((guest) => guest.routes).filter(isPublic)];
  const isExposed = (route: RouteAccess): boolean => open.some((each) => fallsTo(each, route));
  const exposed = { routes: routes.filter(isExposed), guests: guests.filter((guest) => guest.routes.some(isExposed)) };
  return exposed.routes.length + exposed.guests.length === 0 ? undefined : { ...exposed, hosts: namedHosts(open) };
}

/** Begins with the chosen route's name, and ends with its service's host. An AuthorizationPolicy can see them only in a header. */
const routeHeader = "x-omega-route";

const mutation = (name: string, request_mutations: object[]): Record<string, unknown> => ({
  name: `envoy.filters.http.header_mutation.${name}`,
  typed_config: {
    "@type": "type.googleapis.com/envoy.extensions.filters.http.header_mutation.v3.HeaderMutation",
    mutations: { request_mutations },
  },
});

/** Sets that header while access is decided. Apply them before all other patches, whose filters then run earlier. */
export function chosenRoutePatches(): EnvoyPatch[] {
  const [append] = addHeaders({ [routeHeader]: "%ROUTE_NAME%.%UPSTREAM_CLUSTER_RAW%" }, "OVERWRITE_IF_EXISTS_OR_ADD");
  return [
    firstFilter(mutation("set_route", [{ append }])),
    beforeRouter("GATEWAY", mutation("remove_route", [{ remove: routeHeader }])),
  ];
}

/** In a policy a wildcard matches no host with a port. So this adds the known hosts that the operation's wildcard covers. */
function withPorts({ hosts = [], ...operation }: AuthorizationOperation, known: string[]): AuthorizationOperation {
  const covered = known.filter((host) => hosts.some((pattern) => isHostOf(host, pattern)));
  return { ...operation, hosts: [...new Set([...hosts, ...covered.flatMap(hostsOf)])] };
}

/** Rules of a DENY policy. The names of a guest's routes aren't known, so its own grants say where its services need a token. */
export function fallThroughRules(exposed: Exposed, hosts: string[], routesNamespace: string): AuthorizationRule[] {
  const from = [{ source: { notRequestPrincipals: ["*"] } }];
  const key = `request.headers[${routeHeader}]`;
  const leadsTo = (namespace: string): { key: string; values: string[] } => ({
    key,
    values: [`*.${namespace}.svc.cluster.local`],
  });
  const ofGuests = exposed.guests.map(({ namespace, routes }) => {
    const operations = operationsOf(routes, hosts, (route) => !isPublic(route));
    const to = operations.map((operation) => ({ operation: withPorts(operation, [...hosts, ...exposed.hosts]) }));
    return { from, to, when: [leadsTo(namespace)] };
  });
  if (exposed.routes.length === 0) return ofGuests;
  const isNamed = { key, values: exposed.routes.map(({ name }) => `${name}.*`) };
  // Without hosts, the policy pack would take the rule to protect all routes.
  const to = [{ operation: { hosts: ["*"] } }];
  return [{ from, to, when: [isNamed, leadsTo(routesNamespace)] }, ...ofGuests];
}
