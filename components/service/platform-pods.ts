import * as kubernetes from "@pulumi/kubernetes";
import type { CustomResourceOptions, Input } from "@pulumi/pulumi";
import { Sidecar } from "../mesh/istio";
import { disposable } from "../shared/protection";
import { disruptionBudgetSpec } from "./availability";

/** What pods that the platform itself runs have in common. Its services have more: `workload.ts`. */

interface Metadata {
  name: Input<string>;
  namespace: Input<string>;
  labels: Record<string, string>;
}

/** For pods that don't call Kubernetes' API. */
export const podAccount = (
  name: string,
  metadata: Metadata,
  options: CustomResourceOptions,
): kubernetes.core.v1.ServiceAccount =>
  new kubernetes.core.v1.ServiceAccount(`${name}-account`, { metadata, automountServiceAccountToken: false }, options);

export function limitDisruption(name: string, metadata: Metadata, options: CustomResourceOptions): void {
  const spec = disruptionBudgetSpec(metadata.labels);
  new kubernetes.policy.v1.PodDisruptionBudget(
    `${name}-disruption-budget`,
    { metadata, spec },
    { ...options, ...disposable },
  );
}

/** Lets the pods accept and open these connections, and no others. */
export function limitConnections(
  name: string,
  metadata: Metadata,
  rules: Pick<kubernetes.types.input.networking.v1.NetworkPolicySpec, "ingress" | "egress">,
  options: CustomResourceOptions,
): void {
  const spec = { podSelector: { matchLabels: metadata.labels }, policyTypes: ["Ingress", "Egress"], ...rules };
  new kubernetes.networking.v1.NetworkPolicy(
    `${name}-network-policy`,
    { metadata, spec },
    { ...options, ...disposable },
  );
}

/** Lets the pods' proxies reach these hosts and the platform, and nothing else. */
export const onlyReaching = (
  name: string,
  metadata: Metadata,
  hosts: Input<string>[],
  options: CustomResourceOptions,
): Sidecar =>
  new Sidecar(
    `${name}-sidecar`,
    {
      metadata,
      spec: {
        workloadSelector: { labels: metadata.labels },
        egress: [{ hosts: [...hosts, "istio-system/*", "monitoring/*"] }],
        outboundTrafficPolicy: { mode: "REGISTRY_ONLY" },
      },
    },
    { ...options, ...disposable },
  );
