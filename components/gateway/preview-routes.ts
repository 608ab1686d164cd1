import * as pulumi from "@pulumi/pulumi";
import { AuthorizationPolicy, EnvoyFilter } from "../mesh/istio";
import { disposable } from "../shared/protection";
import { operationsOf } from "./authentication";
import { exposedOf } from "./fall-through";
import { rewriteOf, withRequestHeader } from "./filters";
import { KubernetesHttpRoute } from "./gateway-api";
import { issuerHeader } from "./headers";
import { type GatewayReference, httpRoute } from "./http-route";
import { createServiceFilters } from "./objects";
import { previewListenerName } from "./previews";
import { isDeniedBy, missingTokenPatch } from "./refusals";
import { type GatewayRoute, hostsAmong } from "./routes";

/** After a rewrite or a fall-through, a service's proxy can't tell by host and path that a request needs a token. Its route sets this header instead. */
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
 * A preview's routes at a gateway with `previews`. All objects are in the preview's namespace. The gateway verifies tokens, but
 * doesn't know which routes need one: the services' proxies refuse requests that came without.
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
    const exposed = new Set(exposedOf(routes)?.routes);
    const needsMark = (route: GatewayRoute): boolean =>
      exposed.has(route) || (route.isPublic !== true && rewriteOf(route) !== undefined);
    const operations = operationsOf(routes, gateway.hosts, ({ isPublic }) => isPublic !== true);
    if (operations.length > 0) {
      const rule = {
        from: [{ source: { namespaces: [gateway.namespace] } }],
        to: operations.map((operation) => ({ operation })),
        when: [{ key: `request.headers[${issuerHeader}]`, notValues: ["*"] }],
      };
      const isMarked = { key: `request.headers[${tokenMark.name}]`, values: ["*"] };
      const rules = routes.some(needsMark) ? [rule, { from: rule.from, when: [...rule.when, isMarked] }] : [rule];
      const policy = { metadata: named("tokens"), spec: { action: "DENY" as const, rules } };
      guards.push(new AuthorizationPolicy(`${name}-tokens`, policy, { ...child, ...disposable }));
      if (asksForTokens) {
        const configPatches = [missingTokenPatch("SIDECAR_INBOUND", isDeniedBy(policy.metadata.name))];
        const filter = { metadata: named("missing-token"), spec: { configPatches } };
        guards.push(new EnvoyFilter(`${name}-missing-token`, filter, { ...child, ...disposable }));
      }
    }
    const routeHosts = hostsAmong(routes);
    for (const route of routes) {
      const marked = needsMark(route) ? { ...route, filters: withRequestHeader(route, tokenMark) } : route;
      const args = httpRoute(marked, routeHosts, namespace, gateway, previewListenerName);
      new KubernetesHttpRoute(`${name}-route-${route.name}`, args, { ...child, ...disposable, dependsOn: guards });
    }
    this.registerOutputs({});
  }
}
