import type * as pulumi from "@pulumi/pulumi";
import { type DeepInput, derived, type InputSpec } from "../shared/inputs";
import type { KubernetesHttpRouteArgs } from "./gateway-api";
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

/**
 * @param routeHosts among all routes of its stack
 * @param services namespace of the route's services
 */
export function httpRoute(
  route: GatewayRoute,
  routeHosts: RouteHosts,
  services: pulumi.Input<string>,
  { gatewayName, namespace, hosts }: GatewayReference,
  sectionName = listenerName,
): InputSpec<KubernetesHttpRouteArgs> {
  return {
    metadata: {
      name: `${gatewayName}-${route.name}`,
      namespace: services,
      annotations: isStream(route) ? streamAnnotation : undefined,
    },
    spec: {
      parentRefs: [{ name: gatewayName, namespace, sectionName }],
      hostnames: derived(hosts, (all) => routeHosts(route, all)),
      rules: httpRouteRules({ ...route, filters: filtersForIstio(route) }),
    },
  };
}
