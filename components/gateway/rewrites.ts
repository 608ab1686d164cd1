/** A rewrite lets one route reach the handlers of another route that leads to the same service. */

import { defaultPort } from "../service/ports";
import type { ArgumentProblem } from "../shared/arguments";
import { redirects, rewriteOf, servedPath } from "./filters";
import { isHostOf, isWithin } from "./places";
import { allBackends, type GatewayRoute } from "./routes";

/** Returns a path as `lenient` in `lua/routes.lua` reads it. A rewrite's target may have characters that a route's path can't. */
function normalizePath(path: string): string {
  const decodedPath = path.replace(/%([0-9a-f]{2})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
  const plainPath = decodedPath.replace(/;[^/]*/g, "").replace(/\/+/g, "/");
  return plainPath.replace(/[^\w.~/-]/g, "!").toLowerCase();
}

const normalizeServedPath = (route: GatewayRoute): string => normalizePath(servedPath(route));

export const rewritesPath = (route: GatewayRoute): boolean => rewriteOf(route)?.path !== undefined;

/** Returns whether the route passes on all paths below its own. A redirect passes on none, and `ReplaceFullPath` only one. */
const servesSubtree = (route: GatewayRoute): boolean =>
  !redirects(route) && rewriteOf(route)?.path?.replaceFullPath === undefined;

const listAddresses = (route: GatewayRoute): string[] =>
  allBackends(route).map(({ service, port = defaultPort }) => `${service}:${port}`);

export const sharesBackend = (one: GatewayRoute, other: GatewayRoute): boolean =>
  listAddresses(one).some((address) => listAddresses(other).includes(address));

/** Lists the protected routes of the route's services, if a rewrite separates their paths at the gateway from those at the service. */
function listRewritePeers(route: GatewayRoute, routes: readonly GatewayRoute[]): GatewayRoute[] {
  if (!servesSubtree(route)) return [];
  return routes
    .filter((other) => rewritesPath(route) || rewritesPath(other))
    .filter((other) => other.isPublic !== true && servesSubtree(other) && sharesBackend(route, other));
}

/**
 * Lists the protected routes whose handlers are below the route's own, each with the path by which the route reaches it. If `/api`
 * rewrites to `/`, the route `/admin` has the alias `/api/admin`.
 */
export function listAliases(route: GatewayRoute, routes: readonly GatewayRoute[]): GatewayRoute[] {
  const ownPath = normalizeServedPath(route);
  return listRewritePeers(route, routes).flatMap((other) => {
    const otherPath = normalizeServedPath(other);
    if (otherPath === ownPath || !isWithin(otherPath, ownPath)) return [];
    const remainder = ownPath === "/" ? otherPath : otherPath.slice(ownPath.length);
    const path = route.path === "/" ? remainder : route.path + remainder;
    return path.toLowerCase() === other.path.toLowerCase() ? [] : { ...other, path };
  });
}

function sharesHost({ hosts }: GatewayRoute, { hosts: otherHosts }: GatewayRoute): boolean {
  if (hosts === undefined || otherHosts === undefined) return true;
  return hosts.some((host) => otherHosts.some((other) => isHostOf(host, other) || isHostOf(other, host)));
}

const asksForLess = (route: GatewayRoute, other: GatewayRoute): boolean =>
  route.isPublic === true
    ? other.isPublic !== true
    : route.authorization === undefined && other.authorization !== undefined;

/** Returns whether both routes lead to one application. A service can tell them apart by a rewritten host. */
const sharesApplication = (route: GatewayRoute, other: GatewayRoute): boolean =>
  sharesBackend(route, other) && sharesHost(route, other) && rewriteOf(other)?.hostname === rewriteOf(route)?.hostname;

/** Finds the route with stricter access to which all of this route's handlers belong. */
function findBypassedRoute(route: GatewayRoute, routes: readonly GatewayRoute[]): GatewayRoute | undefined {
  const ownPath = normalizeServedPath(route);
  // A route without a rewrite declares the access of its own path. Only one with the very same handlers can contradict it.
  const encloses = (path: string): boolean => (rewritesPath(route) ? isWithin(ownPath, path) : ownPath === path);
  const enclosingRoutes = routes
    .filter((other) => (rewritesPath(other) ? asksForLess(route, other) : rewritesPath(route)))
    .filter((other) => servesSubtree(other) && sharesApplication(route, other) && encloses(normalizeServedPath(other)));
  const [nearest] = enclosingRoutes.sort((one, other) => servedPath(other).length - servedPath(one).length);
  if (nearest === undefined || !asksForLess(route, nearest)) return undefined;
  // A token for `/` is a default, to which a public route below is the usual exception.
  const isDefault = servedPath(nearest) === "/" && nearest.authorization === undefined && ownPath !== "/";
  return isDefault ? undefined : nearest;
}

/**
 * Finds the routes that lead only to handlers of a route with stricter access. The gateway can't protect these handlers without
 * closing the whole route.
 */
export function findRewriteBypasses(routes: readonly GatewayRoute[]): ArgumentProblem[] {
  return routes.flatMap((route, index) => {
    const bypassed = redirects(route) ? undefined : findBypassedRoute(route, routes);
    if (bypassed === undefined) return [];
    const target = servedPath(route);
    const protection = bypassed.authorization === undefined ? "token" : "authorization";
    const isBelow = normalizeServedPath(route) !== normalizeServedPath(bypassed);
    const alternative = isBelow
      ? `declare ${target} as a route with this one's access`
      : "rewrite them to different paths";
    const reason =
      `bypasses the ${protection} of the route ${bypassed.path}, because the service gets ${route.path} as ${target}: ` +
      `give both routes the same access, or ${alternative}`;
    return { path: `routes[${index}].path`, reason };
  });
}
