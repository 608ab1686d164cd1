import type * as pulumi from "@pulumi/pulumi";
import { type DeepInput, derived, type InputSpec } from "../shared/inputs";
import { accessRules, type Neighbours } from "./access-rules";
import { type HttpRouteRule, type KubernetesHttpRouteArgs, mostRules } from "./gateway-api";
import { filtersForIstio } from "./prefixes";
import { type GatewayRoute, httpRouteRules, isStream, type RouteHosts } from "./routes";
import { streamAnnotation } from "./streams";

/** Name of the gateway's listener for HTTPS. */
export const listenerName = "https";

/** A gateway, as its routes refer to it. */
export interface GatewayReference {
  gatewayName: string;
  namespace: pulumi.Input<string>;
  /** All hosts of the gateway. */
  hosts: DeepInput<string[]>;
}

/** What all routes of a stack have in common. */
export interface RouteTable extends Neighbours {
  gateway: GatewayReference;
  /** @default the listener for HTTPS */
  sectionName?: string;
  /** Namespace of the routes' services. */
  services: pulumi.Input<string>;
  /** Whether that namespace is one of the gateway's `guests`. @default false */
  isGuest?: boolean;
  routeHosts: RouteHosts;
}

function createRules(route: GatewayRoute, neighbours: Neighbours, guest?: string): HttpRouteRule[] {
  const serving = httpRouteRules({ ...route, filters: filtersForIstio(route) });
  const all = [...serving, ...accessRules(route, neighbours, guest)];
  // Pools for 15 tiers leave no room. The gateway then judges the route by its grant.
  return all.length > mostRules ? serving : all;
}

export function httpRoute(route: GatewayRoute, table: RouteTable): InputSpec<KubernetesHttpRouteArgs> {
  const { services, routeHosts, isGuest = false, sectionName = listenerName } = table;
  const { gatewayName, namespace, hosts } = table.gateway;
  return {
    metadata: {
      name: `${gatewayName}-${route.name}`,
      namespace: services,
      annotations: isStream(route) ? streamAnnotation : undefined,
    },
    spec: {
      parentRefs: [{ name: gatewayName, namespace, sectionName }],
      hostnames: derived(hosts, (all) => routeHosts(route, all)),
      rules: derived(isGuest ? services : undefined, (guest) => createRules(route, table, guest)),
    },
  };
}
