/**
 * Protects a route before its code runs. The services wait for these HTTPRoutes, and the next update deletes them. They reach the
 * gateway before any new pod's address, because istiod sends both in the order in which it learns of them. Unlike a changed
 * filter, a changed route also applies to connections that are already open.
 */

import * as pulumi from "@pulumi/pulumi";
import { createEarlyRules, type RouteChange } from "../../gateway/early-rules";
import { type HttpRouteRule, KubernetesHttpRoute, type KubernetesHttpRouteArgs } from "../../gateway/gateway-api";
import { disposableByDefault } from "../../shared/protection";
import type { History } from "../history/history";
import { type AttachedRoute, listDeployedRoutes } from "../history/routes";
import type { RegionModel } from "../model";
import { listServedRoutes } from "../served-routes";

interface EarlyRoute {
  name: string;
  spec: KubernetesHttpRouteArgs["spec"];
}

interface EarlyAccessArgs {
  namespace: string;
  routes: EarlyRoute[];
}

class EarlyAccess extends pulumi.ComponentResource {
  constructor(name: string, { namespace, routes }: EarlyAccessArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:EarlyAccess", name, {}, disposableByDefault(options));
    for (const route of routes) {
      const args = { metadata: { name: route.name, namespace }, spec: route.spec };
      new KubernetesHttpRoute(`${name}-${route.name}`, args, { parent: this });
    }
    this.registerOutputs({});
  }
}

/** Returns undefined if the deployed routes already protect all that the model's routes do. */
export function createEarlyAccess(
  name: string,
  model: RegionModel,
  history: History,
  options: pulumi.ComponentResourceOptions,
): pulumi.Resource | undefined {
  const deployedRoutes = listDeployedRoutes(model, history);
  const change = { deployedRoutes, wantedRoutes: listServedRoutes(model) };
  const routes = deployedRoutes.flatMap((deployed) => listEarlyRoutes(deployed, change));
  return routes.length === 0 ? undefined : new EarlyAccess(name, { namespace: model.namespace, routes }, options);
}

/** Returns one HTTPRoute for each group of the route's hosts that get the same rules. A new host would hide a wildcard's routes. */
function listEarlyRoutes(deployed: AttachedRoute, change: RouteChange): EarlyRoute[] {
  const groups = new Map<string, { hostnames: string[]; rules: HttpRouteRule[] }>();
  for (const host of deployed.hosts) {
    const rules = createEarlyRules(deployed, host, change);
    if (rules.length === 0) continue;
    const key = JSON.stringify(rules);
    groups.set(key, { hostnames: [...(groups.get(key)?.hostnames ?? []), host], rules });
  }
  return [...groups.values()].map((group, index) => ({
    name: `${deployed.objectName}.early-${index}`,
    spec: { parentRefs: deployed.parentRefs, ...group },
  }));
}
