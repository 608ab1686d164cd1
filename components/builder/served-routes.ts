import { isWithin } from "../gateway/places";
import { type GatewayRoute, hostsAmong } from "../gateway/routes";
import type { RegionModel } from "./model";

/** Returns the routes as the gateway gets them. A team's route names its hosts if its grant does, because these don't include the edge's. */
export function listServedRoutes({ routes, joined, routeHosts: ownHosts }: RegionModel): GatewayRoute[] {
  const regionGateway = joined?.platform.gateway;
  if (joined === undefined || regionGateway === undefined || ownHosts !== undefined) return routes;
  const grantsForAllHosts = joined.platform.teams[joined.team]?.routes.filter(({ hosts }) => hosts === undefined) ?? [];
  const routeHosts = hostsAmong(routes);
  return routes.map((route) =>
    grantsForAllHosts.some(({ path }) => isWithin(route.path, path))
      ? route
      : { ...route, hosts: routeHosts(route, regionGateway.hosts) },
  );
}
