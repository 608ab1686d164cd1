import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, checked, ifKnown } from "../shared/arguments";
import type { WithLiterals } from "../shared/literals";
import { disposable } from "../shared/protection";
import { KubernetesHttpRoute } from "./gateway-api";
import { type GatewayReference, httpRoute } from "./http-route";
import { defaultGatewayName } from "./proxy";
import { routeProblems } from "./route-problems";
import { type GatewayRoute, hostsAmong } from "./routes";

export interface GuestRoutesArgs {
  /** Name of the services' mesh namespace, which must be one of the gateway's `guests`. */
  namespace: pulumi.Input<string>;
  gateway: Omit<GatewayReference, "gatewayName"> & { gatewayName?: string };
  /** Without `hedgeMilliseconds`. Only the gateway's own limits of sizes and streams apply to them. A gateway before 0.6.1 ignores `authorization`. */
  routes: GatewayRoute[];
}

/**
 * Routes of another stack at this gateway, within the limits of its `guests`.
 *
 * @see `omega:teams`, for which a stack file creates this part and connects it.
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
  /** HTTPRoutes, by the names of the routes. */
  readonly routes: Record<string, KubernetesHttpRoute>;

  constructor(name: string, args: WithLiterals<GuestRoutesArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: GuestRoutesArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:GuestRoutes", name, {}, checked(`GuestRoutes "${name}"`, args, guestProblems, options));
    const { namespace, routes } = args;
    const gateway = { gatewayName: defaultGatewayName, ...args.gateway };
    const table = { gateway, services: namespace, isGuest: true, routeHosts: hostsAmong(routes), routes };
    const routeOf = (route: GatewayRoute) =>
      new KubernetesHttpRoute(`${name}-${route.name}`, httpRoute(route, table), {
        parent: this,
        ...disposable,
      });
    this.routes = Object.fromEntries(routes.map((route) => [route.name, routeOf(route)]));
    this.registerOutputs({});
  }
}

function guestProblems({ routes, gateway }: GuestRoutesArgs): ArgumentProblem[] {
  const reason = "needs a setting of the gateway itself: leave it out, or move the route to the gateway's routes";
  const unsupported = routes.flatMap((route, index) =>
    (["hedgeMilliseconds", "readRetries"] as const)
      .filter((key) => route[key] !== undefined)
      .map((key) => ({ path: `routes[${index}].${key}`, reason })),
  );
  return [...ifKnown(gateway.hosts, (hosts) => routeProblems(routes, hosts)), ...unsupported];
}
