/**
 * An HTTPRoute says itself who may use it, so its access changes at the same moment as the route. It has access rules, which serve nothing
 * and match only while the gateway looks them up. The name of the first one that matches is the answer.
 * docs/adr/0018-access-by-the-chosen-route.md has the reasons.
 */

import { authorizationPattern, isSameAuthorization, longestPattern } from "./authorization";
import type { HttpRouteRule } from "./gateway-api";
import { versionHeader } from "./headers";
import { isWithin } from "./places";
import { listAliases } from "./rewrites";
import type { GatewayRoute, RouteAccess } from "./routes";

export type Access = "public" | "token" | "forbidden";

type Guarded = RouteAccess & Pick<GatewayRoute, "authorization">;

/** For a request whose claims aren't known to fit. */
export function accessOf({ isPublic, authorization }: Guarded): Access {
  if (authorization !== undefined) return "forbidden";
  return isPublic === true ? "public" : "token";
}

/** Has the namespace of the guest whose service would get the request, so that no guest answers for another's route. */
export const ownerHeader = "x-omega-access-owner";
const noGuest = "-";

/** `lua/lookup.lua` sets it to `,<host>,<visitor's host>,<path> <claims>`. The path is decoded and in lower case. */
export const lookupHeader = "x-omega-access";

/** Leaves room for a pattern's start and end. */
const longestAlternatives = longestPattern - 96;

/** Never used, but the policy `request-timeouts` asks every rule for one. */
export const accessTimeouts = { request: "1ms" };

const literal = (text: string): string => text.replaceAll(".", String.raw`\.`);
const hostPattern = (host: string): string => `,${literal(host).replace("*", "[^/,]*")},[^/]*`;

const placesStart = "[^/]*(";
const placesEnd = ")([/ ].*)?";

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
  return groups.map((alternatives) => `${placesStart}${alternatives}${placesEnd}`);
}

/** Returns the places that a pattern of `coveredBy` lists. Any other pattern is its own only entry. */
export function splitPlaces(pattern: string): string[] {
  const listsPlaces =
    pattern.startsWith(placesStart) && pattern.indexOf(placesEnd) === pattern.length - placesEnd.length;
  return listsPlaces ? pattern.slice(placesStart.length, -placesEnd.length).split("|") : [pattern];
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

/** An access rule, before it has the form of the Gateway API. */
export interface AccessRule {
  access: Access;
  /** Tells it from the route's other rules with this access. */
  suffix: string;
  /** Regular expressions for the lookup's header. The rule applies if any of them matches. */
  patterns: string[];
  /** Whether it admits the tokens that have an authorization's scopes and claims. */
  matchesClaims: boolean;
}

/** The routes beside a route. */
export interface Neighbours {
  /** All routes of its stack. */
  routes: readonly GatewayRoute[];
  /** The paths that the stack grants to guests. @default none */
  grants?: readonly RouteAccess[];
}

/** An HTTPRoute has 16 rules. A route with this many pools has room for the two rules of aliases. */
const mostTiersWithAliases = 11;

/**
 * Returns the patterns for tokens that have an alias's authorization. There are none if the token would need a second authorization:
 * that of the route, or that of an alias above. Such an alias is then closed for all tokens, like a path in other capitals.
 */
function listAliasPatterns(alias: GatewayRoute, route: GatewayRoute, aliases: readonly GatewayRoute[]): string[] {
  const { authorization } = alias;
  if (authorization === undefined || (route.tierBackends ?? []).length > mostTiersWithAliases) return [];
  const enclosingRoutes = [route, ...aliases.filter(({ path }) => isWithin(alias.path, path))];
  if (enclosingRoutes.some((other) => needsOtherClaims(other, alias))) return [];
  const patterns = coveredBy([alias]).map((place) => place + authorizationPattern(authorization));
  return patterns.filter(({ length }) => length <= longestPattern);
}

const needsOtherClaims = (route: Guarded, other: Guarded): boolean =>
  route.authorization !== undefined && !isSameAuthorization(route.authorization, other.authorization);

/** Lists a route's access rules. The first one that matches applies. */
export function listAccessRules(route: GatewayRoute, { routes, grants = [] }: Neighbours): AccessRule[] {
  const { authorization } = route;
  const ownAccess = accessOf(route);
  const others = [...routes, ...grants];
  const aliases = listAliases(route, routes);
  const aliasesWithClaims = aliases.filter((alias) => needsOtherClaims(alias, route));
  const passableAliases = aliasesWithClaims.filter((alias) => listAliasPatterns(alias, route, aliases).length > 0);
  const lookalikes = [
    ...routesBelow(route, others),
    ...routesAtNamedHosts(route, others),
    ...aliases.filter((alias) => !passableAliases.includes(alias)),
  ];
  const withOtherClaims = lookalikes.filter((other) => needsOtherClaims(other, route));
  const withToken = ownAccess === "public" ? lookalikes.filter((other) => accessOf(other) === "token") : [];
  const aliasPatterns = passableAliases.flatMap((alias) => listAliasPatterns(alias, route, aliases));
  const tokenPatterns = authorization === undefined ? coveredBy(withToken) : [authorizationPattern(authorization)];
  const rules: AccessRule[] = [
    { access: "forbidden", suffix: "-lookalike", patterns: coveredBy(withOtherClaims), matchesClaims: false },
    { access: "token", suffix: "-alias", patterns: aliasPatterns, matchesClaims: true },
    { access: "forbidden", suffix: "-alias", patterns: coveredBy(passableAliases), matchesClaims: false },
    { access: "token", suffix: "", patterns: tokenPatterns, matchesClaims: authorization !== undefined },
    { access: ownAccess, suffix: "", patterns: [".*"], matchesClaims: false },
  ];
  return rules.filter(({ patterns }) => patterns.length > 0);
}

/** Returns the match for a pattern. The router prefers more headers, and all of these have more than a rule that serves. */
export function createAccessMatch(
  { path, version }: Pick<GatewayRoute, "path" | "version">,
  pattern: string,
  guest: string,
): Required<HttpRouteRule["matches"][number]> {
  return {
    path: { type: "PathPrefix", value: path },
    headers: [
      ...(version === undefined ? [] : [{ name: versionHeader, value: version }]),
      { type: "Exact", name: ownerHeader, value: guest },
      { type: "RegularExpression", name: lookupHeader, value: pattern },
    ],
  };
}

/**
 * Returns a route's access rules for its HTTPRoute.
 *
 * @param guest namespace of a guest's route
 */
export function accessRules(route: GatewayRoute, neighbours: Neighbours, guest = noGuest): HttpRouteRule[] {
  return listAccessRules(route, neighbours).map(({ access, suffix, patterns }) => ({
    name: `${route.name}.access.${access}${suffix}`,
    matches: patterns.map((pattern) => createAccessMatch(route, pattern, guest)),
    backendRefs: [],
    timeouts: accessTimeouts,
  }));
}
