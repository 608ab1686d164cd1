import type * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { Caller } from "../mesh/routing";
import { checked } from "../shared/arguments";
import { createAccessPolicies, createDenialPolicy, createTokenCheck } from "./access-policies";
import type { GatewayArgs } from "./gateway-args";
import { gatewayProblems } from "./gateway-problems";
import {
  createCertificate,
  createClientAuthority,
  createListeners,
  createRequestFilters,
  createRoutes,
  createServiceFilters,
  gatewayObjects,
} from "./objects";
import type { PlainAt } from "../shared/results";
import type { WithLiterals } from "../shared/literals";
import { isOpen } from "./internet";
import { defaultGatewayName } from "./proxy";
import { makeWorkload } from "./workload";

/** The gateway as one of a service's `callers`. Without it a service refuses the gateway, like anybody else. */
export function gatewayCaller(namespace: string, gatewayName?: string): PlainAt<Caller, "namespace">;
export function gatewayCaller(namespace: pulumi.Input<string>, gatewayName?: string): Caller;
export function gatewayCaller(namespace: pulumi.Input<string>, gatewayName = defaultGatewayName): Caller {
  return { service: gatewayName, namespace, streamsUploads: true };
}

/**
 * Where a region's requests come in, only from the edge: TLS, tokens, limits, and routes to the services by host, path and
 * version. Requests without a route are refused.
 *
 * @see `ApiGateway`, which most programs want. It creates this part and connects it.
 *
 * @example
 * import { Gateway } from "omega-platform";
 *
 * new Gateway("gateway", {
 *   namespace: "gateway",
 *   hosts: ["api.example.com"],
 *   sources: ["internet"],
 *   certificateSecretName: "api-certificate",
 *   routesNamespace: "shop",
 *   priorityClassName: "", // or create `PriorityClasses`
 *   routes: [{ name: "products", path: "/products", isPublic: true, backends: [{ service: "catalog" }] }],
 * });
 */
export class Gateway extends pulumi.ComponentResource {
  /** DNS name or IP address of the load balancer, for the edge. Empty with node ports. */
  readonly address: pulumi.Output<string>;
  readonly deployment: kubernetes.apps.v1.Deployment;
  /** The load balancer. */
  readonly service: kubernetes.core.v1.Service;
  /** The Gateway API's object. */
  readonly gateway: kubernetes.apiextensions.CustomResource;
  /** HTTPRoutes, by the names of the routes. */
  readonly routes: Record<string, kubernetes.apiextensions.CustomResource>;

  constructor(name: string, args: WithLiterals<GatewayArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, args: GatewayArgs, options?: pulumi.ComponentResourceOptions) {
    const problemsOf = (given: GatewayArgs) => gatewayProblems(given, isOpen(args.sources));
    super("omega:index:Gateway", name, {}, checked(`Gateway "${name}"`, args, problemsOf, options));
    const gateway = gatewayObjects(name, args, this);
    const { deployment, service } = makeWorkload(name, gateway, gateway.child);
    const { secretName, certificate } = createCertificate(gateway);
    const authority = createClientAuthority(gateway);
    const tokenCheck = createTokenCheck(gateway);
    const filters = createRequestFilters(gateway, tokenCheck);
    const policies = [...createAccessPolicies(gateway, filters), createDenialPolicy(gateway, filters)];
    const guards = [...tokenCheck, ...filters, ...policies, ...createServiceFilters(gateway)];
    const dependsOn = [...certificate, ...guards];
    this.gateway = createListeners(gateway, { service, secretName, authority, dependsOn });
    this.routes = createRoutes(gateway, this.gateway);
    this.deployment = deployment;
    this.service = service;
    this.address = service.status.apply((status) => addressOf(status?.loadBalancer?.ingress ?? []));
    this.registerOutputs({ address: this.address });
  }
}

function addressOf(ingress: { hostname?: string; ip?: string }[]): string {
  return ingress[0]?.hostname ?? ingress[0]?.ip ?? "";
}
