/** Paths that need a token at some hosts, and that the same service answers without one at others. */

import { redirects, servedPath } from "../../gateway/filters";
import { isHostOf, isWithin } from "../../gateway/places";
import { type GatewayRoute, namedHosts } from "../../gateway/routes";
import { type ArgumentProblem, ifKnown } from "../../shared/arguments";
import type { Subject } from "./rule";

export function openPathWarnings({ model }: Subject): ArgumentProblem[] {
  const { routes } = model;
  const gateway = model.gateway?.settings ?? model.joined?.platform.gateway;
  if (gateway === undefined) return [];
  const ofTenants = model.routeHosts === undefined ? gateway.edgeHost : undefined;
  return ifKnown([model.routeHosts ?? gateway.hosts, ofTenants] as const, ([ownHosts, edgeHost]) => {
    const hosts = [...new Set([...ownHosts, ...namedHosts(routes), ...(edgeHost === undefined ? [] : [edgeHost])])];
    return routes.flatMap((route, index) => {
      if (route.isPublic === true || route.hosts === undefined) return [];
      const open = hosts.filter((host) => isOpenAt(host, route, routes));
      if (open.length === 0) return [];
      const places = open.map((host) => (host === edgeHost ? "the edge's host for tenants" : host)).join(", ");
      const reason =
        `leaves ${route.path} open at ${places}, where a public route above it leads to the same service: ` +
        `remove hosts, or add a route for ${route.path} without hosts`;
      return { path: `routes[${index}].hosts`, reason };
    });
  });
}

function isOpenAt(host: string, guarded: GatewayRoute, routes: readonly GatewayRoute[]): boolean {
  const matching = routes.filter(
    (route) =>
      isWithin(guarded.path, route.path) &&
      answersAt(host, route) &&
      (route.version === undefined || route.version === guarded.version),
  );
  const [chosen] = matching.sort(byPrecedence);
  // A public route of the very same path is no oversight.
  if (chosen?.isPublic !== true || chosen.path === guarded.path || redirects(chosen)) return false;
  const sharesService = chosen.backends.some(({ service }) => guarded.backends.some((own) => own.service === service));
  return sharesService && isWithin(servedPath(guarded), servedPath(chosen));
}

const answersAt = (host: string, { hosts }: GatewayRoute): boolean =>
  hosts === undefined || hosts.some((own) => isHostOf(host, own));

/** The longest path comes first, and then a route that names its hosts. */
const byPrecedence = (one: GatewayRoute, other: GatewayRoute): number =>
  other.path.length - one.path.length || Number(one.hosts === undefined) - Number(other.hosts === undefined);
