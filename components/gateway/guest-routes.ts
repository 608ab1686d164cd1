import * as pulumi from "@pulumi/pulumi";
import { assertNoProblems } from "../shared/arguments";
import { KubernetesHttpRoute } from "./gateway-api";
import { type GatewayReference, httpRoute } from "./http-route";
import { defaultGatewayName } from "./proxy";
import { routeProblems } from "./route-problems";
import type { GatewayRoute } from "./routes";

export interface GuestRoutesArgs {
  /** Name of the services' mesh namespace, which must be one of the gateway's `guests`. */
  namespace: pulumi.Input<string>;
  gateway: Omit<GatewayReference, "gatewayName"> & { gatewayName?: string };
  /** Without `hedgeMilliseconds`. Only the gateway's own limits of sizes and streams apply to them. */
  routes: GatewayRoute[];
}

/**
 * Routes of another stack at this gateway, within the limits of its `guests`.
 *
 * @example
 * import { GuestRoutes } from "omega-platform";
 *
 * new GuestRoutes("routes", {
 *   namespace: "shop-ordering",
 *   gateway: { namespace: "gateway", hosts: ["api.example.com"] },
 *   routes: [{ name: "orders", path: "/orders", backends: [{ service: "order" }] }],
 * });
 */
export class GuestRoutes extends pulumi.ComponentResource {
  constructor(name: string, args: GuestRoutesArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:GuestRoutes", name, {}, options);
    const { namespace, routes } = args;
    const gateway = { gatewayName: defaultGatewayName, ...args.gateway };
    const reason = "needs a setting of the gateway itself: leave it out, or move the route to the gateway's routes";
    const hedged = routes.flatMap(({ hedgeMilliseconds }, index) =>
      hedgeMilliseconds === undefined ? [] : [{ path: `routes[${index}].hedgeMilliseconds`, reason }],
    );
    assertNoProblems(`GuestRoutes "${name}"`, [...routeProblems(routes, gateway.hosts), ...hedged]);
    for (const route of routes) {
      const parts = httpRoute(route, namespace, gateway);
      new KubernetesHttpRoute(`${name}-${route.name}`, parts, { parent: this });
    }
    this.registerOutputs({});
  }
}
