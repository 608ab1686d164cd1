import * as pulumi from "@pulumi/pulumi";
import { AuthorizationPolicy, EnvoyFilter } from "../mesh/istio";
import { disposable } from "../shared/protection";
import { withRequestHeader } from "./filters";
import { KubernetesHttpRoute } from "./gateway-api";
import { issuerHeader } from "./headers";
import { type GatewayReference, httpRoute } from "./http-route";
import { createServiceFilters } from "./objects";
import { previewListenerName } from "./previews";
import { isDeniedBy, missingTokenPatch } from "./refusals";
import { type GatewayRoute, hostsAmong } from "./routes";

/** A protected route sets it, because a service's proxy doesn't know which route a request took. */
const tokenMark = { name: "x-omega-needs-token", value: "true" };

export interface PreviewRoutesArgs {
  /** Name of the preview's mesh namespace, which has the label `previewLabel`. */
  namespace: pulumi.Input<string>;
  /** With the preview's hosts. */
  gateway: GatewayReference & { namespace: string; hosts: string[] };
  routes: GatewayRoute[];
  /** true: a missing token gets 401 instead of 403. @default false */
  asksForTokens?: boolean;
}

/**
 * A preview's routes at a gateway with `previews`. All objects are in the preview's namespace. The gateway decides by their access rules.
 * A gateway before 0.6.1 doesn't, so the services' proxies refuse requests without a token too.
 */
export class PreviewRoutes extends pulumi.ComponentResource {
  constructor(
    name: string,
    { namespace, gateway, routes, asksForTokens = false }: PreviewRoutesArgs,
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
    const needsMark = ({ isPublic }: GatewayRoute): boolean => isPublic !== true;
    if (routes.some(needsMark)) {
      const rule = {
        from: [{ source: { namespaces: [gateway.namespace] } }],
        when: [
          { key: `request.headers[${issuerHeader}]`, notValues: ["*"] },
          { key: `request.headers[${tokenMark.name}]`, values: ["*"] },
        ],
      };
      const policy = { metadata: named("needs-token"), spec: { action: "DENY" as const, rules: [rule] } };
      guards.push(new AuthorizationPolicy(`${name}-needs-token`, policy, { ...child, ...disposable }));
      if (asksForTokens) {
        const configPatches = [missingTokenPatch("SIDECAR_INBOUND", isDeniedBy(policy.metadata.name))];
        const filter = { metadata: named("missing-token"), spec: { configPatches } };
        guards.push(new EnvoyFilter(`${name}-missing-token`, filter, { ...child, ...disposable }));
      }
    }
    const routeHosts = hostsAmong(routes);
    const table = { gateway, sectionName: previewListenerName, services: namespace, routeHosts, routes };
    for (const route of routes) {
      const marked = needsMark(route) ? { ...route, filters: withRequestHeader(route, tokenMark) } : route;
      const args = httpRoute(marked, table);
      new KubernetesHttpRoute(`${name}-route-${route.name}`, args, { ...child, ...disposable, dependsOn: guards });
    }
    this.registerOutputs({});
  }
}
