import * as pulumi from "@pulumi/pulumi";
import { AuthorizationPolicy } from "../mesh/istio";
import { disposable } from "../shared/protection";
import { operationsOf } from "./authentication";
import { KubernetesHttpRoute } from "./gateway-api";
import { issuerHeader } from "./headers";
import { type GatewayReference, httpRoute } from "./http-route";
import { createServiceFilters } from "./objects";
import { previewListenerName } from "./previews";
import type { GatewayRoute } from "./routes";

export interface PreviewRoutesArgs {
  /** Name of the preview's mesh namespace, which has the label `previewLabel`. */
  namespace: pulumi.Input<string>;
  /** With the preview's hosts. */
  gateway: GatewayReference & { namespace: string; hosts: string[] };
  routes: GatewayRoute[];
}

/**
 * A preview's routes at a gateway with `previews`. All objects are in the preview's namespace. The gateway verifies tokens, but
 * doesn't know which routes need one: the services' proxies refuse requests that came without.
 */
export class PreviewRoutes extends pulumi.ComponentResource {
  constructor(
    name: string,
    { namespace, gateway, routes }: PreviewRoutesArgs,
    options?: pulumi.ComponentResourceOptions,
  ) {
    super("omega:index:PreviewRoutes", name, {}, options);
    const child = { parent: this };
    const named = (suffix: string) => ({ name: `${gateway.gatewayName}-${suffix}`, namespace });
    const guards = createServiceFilters({
      name,
      routes,
      routesNamespace: namespace,
      guestNamespaces: [],
      named,
      child,
    });
    const operations = operationsOf(routes, gateway.hosts, ({ isPublic }) => isPublic !== true);
    if (operations.length > 0) {
      const rule = {
        from: [{ source: { namespaces: [gateway.namespace] } }],
        to: operations.map((operation) => ({ operation })),
        when: [{ key: `request.headers[${issuerHeader}]`, notValues: ["*"] }],
      };
      const policy = { metadata: named("tokens"), spec: { action: "DENY" as const, rules: [rule] } };
      guards.push(new AuthorizationPolicy(`${name}-tokens`, policy, { ...child, ...disposable }));
    }
    for (const route of routes) {
      const args = httpRoute(route, routes, namespace, gateway, previewListenerName);
      new KubernetesHttpRoute(`${name}-route-${route.name}`, args, { ...child, ...disposable, dependsOn: guards });
    }
    this.registerOutputs({});
  }
}
