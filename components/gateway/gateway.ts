import * as pulumi from "@pulumi/pulumi";
import type { Caller } from "../mesh/routing";
import { assertNoProblems } from "../shared/arguments";
import type { GatewayArgs } from "./gateway-args";
import { gatewayProblems } from "./gateway-problems";
import {
  createAccess,
  createCertificate,
  createClientAuthority,
  createListeners,
  createRequestFilters,
  createRoutes,
  createServiceFilters,
  gatewayObjects,
} from "./objects";
import { defaultGatewayName } from "./proxy";
import { makeWorkload } from "./workload";

/** The gateway as one of a service's `callers`. Without it a service refuses the gateway, like anybody else. */
export function gatewayCaller(namespace: string, gatewayName = defaultGatewayName): Caller {
  return { service: gatewayName, namespace };
}

/**
 * Where a region's requests come in, only from the edge: TLS, tokens, limits, and routes to the services by host, path and
 * version. Requests without a route are refused.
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
 *   routes: [{ name: "products", path: "/products", isPublic: true, backends: [{ service: "catalog" }] }],
 * });
 */
export class Gateway extends pulumi.ComponentResource {
  /** DNS name or IP address of the load balancer, for the edge. */
  readonly address: pulumi.Output<string>;

  constructor(name: string, args: GatewayArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:Gateway", name, {}, options);
    assertNoProblems(`Gateway "${name}"`, gatewayProblems(args));
    const gateway = gatewayObjects(name, args, this);
    const service = makeWorkload(name, gateway, gateway.child);
    const { secretName, certificate } = createCertificate(gateway);
    const authority = createClientAuthority(gateway);
    const guards = [...createAccess(gateway), ...createRequestFilters(gateway), ...createServiceFilters(gateway)];
    const dependsOn = [...certificate, ...guards];
    createRoutes(gateway, createListeners(gateway, { service, secretName, authority, dependsOn }));
    this.address = service.status.apply((status) => addressOf(status?.loadBalancer?.ingress ?? []));
    this.registerOutputs({ address: this.address });
  }
}

function addressOf(ingress: { hostname?: string; ip?: string }[]): string {
  return ingress[0]?.hostname ?? ingress[0]?.ip ?? "";
}
