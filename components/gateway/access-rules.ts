/**
 * An HTTPRoute says itself who may use it, so its access changes at the same moment as the route. It has access rules, which serve nothing
 * and match only while the gateway looks them up. The name of the first one that matches is the answer.
 * docs/adr/0018-access-by-the-chosen-route.md has the reasons.
 */

import { authorizationPattern, isSameAuthorization, longestPattern } from "./authorization";
import type { HttpRouteRule } from "./gateway-api";
import { versionHeader } from "./headers";
import { isWithin } from "./places";
import type { GatewayRoute, RouteAccess } from "./routes";

export type Access = "public" | "token" | "forbidden";

type Guarded = RouteAccess & Pick<GatewayRoute, "authorization">;

/** For a request whose claims aren't known to fit. */
export function accessOf({ isPublic, authorization }: Guarded): Access {
  if (authorization !== undefined) return "forbidden";
  return isPublic === true ? "public" : "token";
}

/** Has the namespace of the guest whose service would get the request, so that no guest answers for another's route. */
const ownerHeader = "x-omega-access-owner";
const noGuest = "-";

/** `lua/lookup.lua` sets it to `,<host>,<visitor's host>,<path> <claims>`. The path is decoded and in lower case. */
const lookupHeader = "x-omega-access";

/** Leaves room for a pattern's start and end. */
const longestAlternatives = longestPattern - 96;

/** Never used, but the policy `request-timeouts` asks every rule for one. */
const timeouts = { request: "1ms" };

const literal = (text: string): string => text.replaceAll(".", String.raw`\.`);
const hostPattern = (host: string): string => `,${literal(host).replace("*", "[^/,]*")},[^/]*`;

/** Patterns for the requests that any of these routes covers. */
function coveredBy(routes: readonly RouteAccess[]): string[] {
  const places = routes.flatMap(({ hosts, path }) =>
    (hosts?.map(hostPattern) ?? [""]).map((host) => host + literal(path.toLowerCase())),
  );
  const groups: string[] = [];
  for (const place of new Set(places.sort())) {
    const last = groups.at(-1);
    if (last === undefined || last.length + place.length > longestAlternatives) groups.push(place);
    else groups[groups.length - 1] = `${last}|${place}`;
  }
  return groups.map((alternatives) => `[^/]*(${alternatives})([/ ].*)?`);
}

/**
 * Envoy gives a route the requests for these routes too, if they have other capitals or another version. A service may still run the
 * handler of the route below.
 */
function routesBelow({ path }: RouteAccess, routes: readonly Guarded[]): Guarded[] {
  const lowerPath = path.toLowerCase();
  return routes.filter((other) => other.path !== path && isWithin(other.path.toLowerCase(), lowerPath));
}

/** A request for the edge's host can take a route without hosts, and still tell the service another host. */
function routesAtNamedHosts({ path, hosts }: RouteAccess, routes: readonly Guarded[]): Guarded[] {
  const ofPath = hosts === undefined ? routes.filter((other) => other.path === path) : [];
  return ofPath.map((other) => ({ ...other, hosts: other.hosts?.filter((host) => !host.startsWith("*")) ?? [] }));
}

/**
 * @param neighbours all routes of its stack, and the paths that the stack grants to guests
 * @param guest namespace of a guest's route
 */
export function accessRules(route: GatewayRoute, neighbours: readonly Guarded[], guest = noGuest): HttpRouteRule[] {
  const { name, path, version, authorization } = route;
  // The router prefers the rule with more headers. All of these have the same number, and more than a rule that serves.
  const match = (pattern: string): HttpRouteRule["matches"][number] => ({
    path: { type: "PathPrefix", value: path },
    headers: [
      ...(version === undefined ? [] : [{ name: versionHeader, value: version }]),
      { type: "Exact", name: ownerHeader, value: guest },
      { type: "RegularExpression", name: lookupHeader, value: pattern },
    ],
  });
  const rule = (access: Access, patterns: string[], suffix = ""): HttpRouteRule[] =>
    patterns.length === 0
      ? []
      : [{ name: `${name}.access.${access}${suffix}`, matches: patterns.map(match), backendRefs: [], timeouts }];
  const own = accessOf(route);
  const lookalikes = [...routesBelow(route, neighbours), ...routesAtNamedHosts(route, neighbours)];
  const withOtherClaims = lookalikes.filter(
    (other) => other.authorization !== undefined && !isSameAuthorization(other.authorization, authorization),
  );
  const withToken = own === "public" ? lookalikes.filter((other) => accessOf(other) === "token") : [];
  return [
    // The rules of an HTTPRoute need different names.
    ...rule("forbidden", coveredBy(withOtherClaims), "-lookalike"),
    ...rule("token", authorization === undefined ? coveredBy(withToken) : [authorizationPattern(authorization)]),
    ...rule(own, [".*"]),
  ];
}
