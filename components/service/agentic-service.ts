import * as pulumi from "@pulumi/pulumi";
import { assertNoProblems } from "../shared/arguments";
import type { AgenticServiceArgs } from "./agentic-service-args";
import { argumentProblems } from "./argument-problems";
import { isStopped } from "./autoscaling";
import {
  createAddress,
  createAutoscaler,
  createDeployment,
  createDisruptionBudget,
  createNetworkPolicy,
  createRollout,
  createTraffic,
  serviceObjects,
} from "./objects";
import { withConnections } from "./outside";
import { workloadParts } from "./workload";

/**
 * "Agentic" means that the service looks after itself; no language model is involved. It publishes its contract, restarts when
 * its probes fail, scales between bounds, and survives the loss of a zone. Only services whose contracts name it may call it,
 * through a circuit breaker and a bulkhead.
 *
 * @example
 * import { AgenticService, Bulkhead } from "omega-platform";
 *
 * new AgenticService("catalog", {
 *   namespace: "shop",
 *   image: "registry.example.com/shop/catalog:1.0.0",
 *   contract: {
 *     name: "catalog",
 *     version: "1.0.0",
 *     capabilities: ["search-products"],
 *     owns: ["products"],
 *     publishes: [],
 *     consumes: [],
 *     dependencies: [{ service: "inventory", bulkhead: Bulkhead.Standard }],
 *   },
 * });
 */
export class AgenticService extends pulumi.ComponentResource {
  /** Fully qualified name in the cluster's DNS. */
  readonly host: pulumi.Output<string>;

  constructor(name: string, args: AgenticServiceArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:AgenticService", name, {}, options);
    assertNoProblems(`AgenticService "${name}"`, argumentProblems(args));
    const service = serviceObjects(name, withConnections(args), this);
    const address = createAddress(service);
    const parts = workloadParts(name, service, service.metadata, service.child);
    // A Deployment with 0 replicas would never start again under an autoscaler, which leaves 0 alone.
    if (!isStopped(service.replicas)) {
      const deployment = createDeployment(service, parts, address);
      createRollout(service, deployment);
      createAutoscaler(service, deployment);
      createDisruptionBudget(service);
    }
    if (service.inMesh) {
      createNetworkPolicy(service);
      createTraffic(service);
    }
    this.host = pulumi.interpolate`${args.contract.name}.${args.namespace}.svc.cluster.local`;
    this.registerOutputs({ host: this.host });
  }
}
