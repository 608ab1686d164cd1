import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, checked, ifKnown, wholeNumberProblems } from "../shared/arguments";
import { dedicatedNodesKey } from "../service/isolation";
import { text, unwrapped } from "../shared/inputs";
import type { NodeSettings } from "./cluster";

export interface DedicatedNodesArgs extends NodeSettings {
  /** Name of the service. The nodes take no other pods. NodePool and NodeClass have the same name. */
  service: pulumi.Input<string>;
  /** Most vCPU of all its nodes together, which limits their cost. Default 64, from 2 to 10,000. */
  cpuLimit?: pulumi.Input<number>;
}

/**
 * Nodes for one service, which EKS Auto Mode starts when its pods need them: a NodePool with a taint that no other pod tolerates,
 * and a NodeClass with a security group that stores admit.
 * https://docs.aws.amazon.com/eks/latest/userguide/create-node-pool.html, …/create-node-class.html
 *
 * @example
 * import { DedicatedNodes } from "omega-platform";
 *
 * new DedicatedNodes(
 *   "payment-nodes",
 *   {
 *     service: "payment",
 *     roleName: "shop-nodes",
 *     subnetIds: ["subnet-0123456789abcdef0"],
 *     clusterGroupId: "sg-0123456789abcdef0",
 *     ownGroupId: "sg-0123456789abcdef1",
 *   },
 *   { provider },
 * );
 */
export class DedicatedNodes extends pulumi.ComponentResource {
  readonly nodeClass: kubernetes.apiextensions.CustomResource;
  readonly nodePool: kubernetes.apiextensions.CustomResource;

  constructor(name: string, args: DedicatedNodesArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:DedicatedNodes", name, {}, checked(`DedicatedNodes "${name}"`, args, nodesProblems, options));
    const { service, cpuLimit = 64 } = args;
    const byId = (ids: pulumi.Input<string>[]) => ids.map((id) => ({ id }));
    const nodeClass = new kubernetes.apiextensions.CustomResource(
      `${name}-node-class`,
      {
        apiVersion: "eks.amazonaws.com/v1",
        kind: "NodeClass",
        metadata: { name: service },
        spec: {
          role: args.roleName,
          subnetSelectorTerms: unwrapped(args.subnetIds, byId),
          securityGroupSelectorTerms: byId([args.clusterGroupId, args.ownGroupId]),
        },
      },
      { parent: this },
    );
    this.nodePool = new kubernetes.apiextensions.CustomResource(
      `${name}-node-pool`,
      {
        apiVersion: "karpenter.sh/v1",
        kind: "NodePool",
        metadata: { name: service },
        spec: {
          template: {
            metadata: { labels: { [dedicatedNodesKey]: service } },
            spec: {
              nodeClassRef: { group: "eks.amazonaws.com", kind: "NodeClass", name: nodeClass.metadata.name },
              taints: [{ key: dedicatedNodesKey, value: service, effect: "NoSchedule" }],
              requirements: [
                // AWS can take spot nodes back at two minutes' notice, which is too risky for payments.
                { key: "karpenter.sh/capacity-type", operator: "In", values: ["on-demand"] },
                { key: "kubernetes.io/arch", operator: "In", values: ["amd64"] },
                { key: "eks.amazonaws.com/instance-category", operator: "In", values: ["c", "m", "r"] },
                { key: "eks.amazonaws.com/instance-generation", operator: "Gt", values: ["4"] },
              ],
              // As in Auto Mode's own pools: after two weeks a node is replaced by one with the newest image.
              expireAfter: "336h",
            },
          },
          disruption: {
            consolidationPolicy: "WhenEmptyOrUnderutilized",
            consolidateAfter: "30s",
            budgets: [{ nodes: "10%" }],
          },
          limits: { cpu: text`${cpuLimit}` },
        },
      },
      { parent: this },
    );
    this.nodeClass = nodeClass;
    this.registerOutputs({});
  }
}

function nodesProblems(args: DedicatedNodesArgs): ArgumentProblem[] {
  const builtIn = ifKnown(args.service, (service) =>
    ["general-purpose", "system"].includes(service)
      ? [{ path: "service", reason: `"${service}" names a node pool of EKS Auto Mode's own` }]
      : [],
  );
  return [...builtIn, ...wholeNumberProblems("cpuLimit", args.cpuLimit, 2, 10_000)];
}
