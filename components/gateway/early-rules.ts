/**
 * An HTTPRoute changes only after its services have rolled out, so new code would run behind the previous access rules. Early rules
 * stand in an HTTPRoute of their own, and outrank the access rules of one deployed route. They ask for what the new routes ask for,
 * and leave all other requests to the deployed rules. So they change nothing once the route has its new rules.
 */

import {
  type Access,
  type AccessRule,
  accessTimeouts,
  createAccessMatch,
  listAccessRules,
  splitPlaces,
} from "./access-rules";
import { type HttpRouteRule, mostRules } from "./gateway-api";
import { isWithin } from "./places";
import { rewritesPath, sharesBackend } from "./rewrites";
import { type GatewayRoute, hostsAmong } from "./routes";

/** A route as the last update left it. */
export interface DeployedRoute extends GatewayRoute {
  hosts: string[];
  /** Value of the header for the owner in its access rules. */
  owner: string;
  /** In their order. The last one has the route's own access. */
  accessRules: Pick<AccessRule, "access" | "patterns">[];
}

/** A stack's routes before and after an update. */
export interface RouteChange {
  deployedRoutes: readonly DeployedRoute[];
  wantedRoutes: readonly GatewayRoute[];
}

type Match = HttpRouteRule["matches"][number];

/** `lua/lookup.lua` sets it to the name of the route that would serve the request. */
const routeHeader = "x-omega-access-route";
/** `lua/lookup.lua` sets it for a request without a verified user. */
const anonymousHeader = { type: "Exact", name: "x-omega-access-anonymous", value: "true" } as const;

/** The Gateway API's limit for the matches of one rule. */
const mostMatches = 64;

/** Returns the early rules for a deployed route at one of its hosts. There are none if its own rules are strict enough. */
export function createEarlyRules(deployed: DeployedRoute, host: string, change: RouteChange): HttpRouteRule[] {
  const { wantedRoutes } = change;
  const routeHosts = hostsAmong(wantedRoutes);
  const routesAtHost = wantedRoutes.filter((route) => routeHosts(route, [host]).includes(host));
  const demands = listDemands(deployed, routesAtHost, wantedRoutes);
  if (demands.every((demand) => isEnforced(demand, deployed))) return [];

  const entries = demands.flatMap((demand) => createDemandEntries(demand, deployed));
  const newRoutes = listNewRoutesBelow(deployed, routesAtHost, listDeployedAt(host, change));
  const exceptions = newRoutes.flatMap((route) => createExceptionEntries(route, deployed, wantedRoutes));
  const rules = groupEntries(deployed.name, [...entries, ...exceptions]);
  const fits = rules.length <= mostRules && entries.length + exceptions.length <= mostMatches;
  return fits ? rules : groupEntries(deployed.name, entries);
}

const listDeployedAt = (host: string, { deployedRoutes }: RouteChange): DeployedRoute[] =>
  deployedRoutes.filter(({ hosts }) => hosts.includes(host));

/** Lists the rules that the wanted routes have for the requests that the deployed route still serves, except the public one. */
function listDemands(
  deployed: DeployedRoute,
  routesAtHost: readonly GatewayRoute[],
  wantedRoutes: readonly GatewayRoute[],
): AccessRule[] {
  const successor = findSuccessor(deployed, routesAtHost);
  const route = {
    ...deployed,
    hosts: successor?.path === deployed.path ? successor.hosts : undefined,
    isPublic: successor === undefined || successor.isPublic,
    authorization: successor?.authorization,
  };
  // The route reaches no code of other services.
  const routes = wantedRoutes.filter((other) => sharesBackend(deployed, other));
  return listAccessRules(route, { routes }).filter(({ access }) => access !== "public");
}

/** Finds the route that decides on the deployed route's path. A public route of another version opens nothing. */
function findSuccessor(deployed: DeployedRoute, routesAtHost: readonly GatewayRoute[]): GatewayRoute | undefined {
  const candidates = routesAtHost
    .filter(({ path }) => isWithin(deployed.path, path))
    .filter(({ isPublic, version }) => isPublic !== true || version === undefined || version === deployed.version);
  return candidates.sort((one, other) => other.path.length - one.path.length)[0];
}

const asksOnlyForToken = ({ access, matchesClaims }: AccessRule): boolean => access === "token" && !matchesClaims;

const isDeployedPublic = ({ accessRules }: DeployedRoute): boolean => accessRules.at(-1)?.access === "public";

/** Returns whether the deployed rules already reject all that a demand rejects. */
function isEnforced(demand: AccessRule, deployed: DeployedRoute): boolean {
  if (asksOnlyForToken(demand) && !isDeployedPublic(deployed)) return true;
  const enforcedPlaces = deployed.accessRules
    .filter(({ access }) => access === demand.access || (asksOnlyForToken(demand) && access === "forbidden"))
    .flatMap(({ patterns }) => patterns.flatMap(splitPlaces));
  return demand.patterns.flatMap(splitPlaces).every((place) => enforcedPlaces.includes(place));
}

/** A match, and the access that it gives. */
interface Entry {
  access: Access;
  match: Match;
}

/** Returns a match that applies only while the gateway has chosen the deployed route. */
function createEarlyMatch(place: GatewayRoute, pattern: string, { name, owner }: DeployedRoute): Required<Match> {
  const { path, headers } = createAccessMatch(place, pattern, owner);
  return { path, headers: [...headers, { type: "Exact", name: routeHeader, value: name }] };
}

/** A demand for a token matches only requests without one, so that the deployed rules still check the others' claims. */
function createDemandEntries(demand: AccessRule, deployed: DeployedRoute): Entry[] {
  return demand.patterns.map((pattern) => {
    const { path, headers } = createEarlyMatch(deployed, pattern, deployed);
    const match = { path, headers: asksOnlyForToken(demand) ? [...headers, anonymousHeader] : headers };
    return { access: demand.access, match };
  });
}

/**
 * Lists the new routes whose callers the deployed route serves until they exist. The demands would reject some of these callers,
 * so the new routes get rules of their own. That isn't safe if a rewrite leads the two routes to different handlers.
 */
function listNewRoutesBelow(
  deployed: DeployedRoute,
  routesAtHost: readonly GatewayRoute[],
  deployedAtHost: readonly DeployedRoute[],
): GatewayRoute[] {
  if (rewritesPath(deployed)) return [];
  const isNew = (route: GatewayRoute): boolean => !deployedAtHost.some(({ path }) => path === route.path);
  return routesAtHost.filter((route) => isWithin(route.path, deployed.path) && isNew(route) && !rewritesPath(route));
}

/** Returns a new route's rules. One without an authorization keeps the deployed route's access while the previous code runs. */
function createExceptionEntries(
  route: GatewayRoute,
  deployed: DeployedRoute,
  routes: readonly GatewayRoute[],
): Entry[] {
  const wantedRules = listAccessRules(route, { routes });
  const keepsAccess = route.authorization === undefined && !isDeployedPublic(deployed);
  const rejections = wantedRules.filter(({ access }) => access === "forbidden");
  const rules = keepsAccess ? [...rejections, ...listOwnRules(deployed)] : wantedRules;
  return rules.flatMap(({ access, patterns }) =>
    patterns.map((pattern) => ({ access, match: createEarlyMatch(route, pattern, deployed) })),
  );
}

/** Lists the rules for the deployed route's own access. An authorization has two: for its holders, and for all others. */
function listOwnRules({ accessRules }: DeployedRoute): DeployedRoute["accessRules"] {
  const hasAuthorization = accessRules.at(-1)?.access === "forbidden";
  return accessRules.slice(hasAuthorization ? -2 : -1);
}

/** Makes one rule of each run of entries with the same access, so that they keep their order. */
function groupEntries(routeName: string, entries: readonly Entry[]): HttpRouteRule[] {
  const rules: HttpRouteRule[] = [];
  entries.forEach(({ access, match }, index) => {
    if (access === entries[index - 1]?.access) {
      rules.at(-1)?.matches.push(match);
      return;
    }
    const name = `${routeName}.access.${access}-early-${rules.length}`;
    rules.push({ name, matches: [match], backendRefs: [], timeouts: accessTimeouts });
  });
  return rules;
}
