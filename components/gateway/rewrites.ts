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
  route.isPublic === true || (route.authorization === undefined && other.authorization !== undefined);

/**
 * Finds the routes that give a service the same paths as a route with stricter access. The gateway can't close those paths without
 * closing the whole route.
 */
export function findRewriteBypasses(routes: readonly GatewayRoute[]): ArgumentProblem[] {
  return routes.flatMap((route, index) => {
    const bypassed = listRewritePeers(route, routes).find(
      (other) =>
        asksForLess(route, other) &&
        sharesHost(route, other) &&
        normalizeServedPath(other) === normalizeServedPath(route) &&
        // The service can tell them apart by the host.
        rewriteOf(other)?.hostname === rewriteOf(route)?.hostname,
    );
    if (bypassed === undefined) return [];
    const protection = bypassed.authorization === undefined ? "token" : "authorization";
    const reason =
      `bypasses the ${protection} of the route ${bypassed.path}, because the service gets both as ${servedPath(route)}: ` +
      "give both routes the same access, or rewrite them to different paths";
    return { path: `routes[${index}].path`, reason };
  });
}
