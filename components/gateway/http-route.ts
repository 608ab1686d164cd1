import type * as pulumi from "@pulumi/pulumi";
import type { KubernetesHttpRouteArgs } from "./gateway-api";
import { type GatewayRoute, httpRouteRules, isStream, routeHosts } from "./routes";
import { streamAnnotation } from "./streams";

/** Name of the gateway's listener for HTTPS. */
export const listenerName = "https";

/** A gateway, as its routes refer to it. */
export interface GatewayReference {
  gatewayName: string;
  namespace: pulumi.Input<string>;
  /** All hosts of the gateway. */
  hosts: string[];
}

/** @param services namespace of the route's services */
export function httpRoute(
  route: GatewayRoute,
  services: pulumi.Input<string>,
  { gatewayName, namespace, hosts }: GatewayReference,
  sectionName = listenerName,
): KubernetesHttpRouteArgs {
  return {
    metadata: {
      name: `${gatewayName}-${route.name}`,
      namespace: services,
      annotations: isStream(route) ? streamAnnotation : undefined,
    },
    spec: {
      parentRefs: [{ name: gatewayName, namespace, sectionName }],
      hostnames: routeHosts(route, hosts),
      rules: httpRouteRules(route),
    },
  };
}
