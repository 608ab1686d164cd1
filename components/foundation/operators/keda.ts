import type * as pulumi from "@pulumi/pulumi";
import { zoneSpread } from "../../shared/helm";
import { type OperatorDefinition, type ValuesArgs } from "./definition";

export const keda: OperatorDefinition<{ kedaRoleArn?: pulumi.Input<string> }> = {
  title: "KEDA",
  help: "Installs KEDA, which scales services by consumerLag and targetConcurrency. false: the cluster already has it, or does without it",
  isUsual: true,
  chart: "keda",
  version: "2.21.1",
  repository: "https://kedacore.github.io/charts",
  namespace: "keda",
  podSecurity: "restricted",
  images: { "global.image.registry": "ghcr.io" },
  after: ["prometheus"],
  values: (common, own) => kedaValues(common, own.kedaRoleArn),
};

/** CRDs outlive the release: with them would go every object of their kinds. */
const kept = { "helm.sh/resource-policy": "keep" };

/**
 * Without the chart's NetworkPolicies: they admit only pods, and a managed API server, which calls KEDA, isn't one.
 *
 * @param roleArn in AWS: pods that are older than their role never get it, so that another one must start others
 */
export function kedaValues(
  { highlyAvailable, isMonitored, priorityClassName }: ValuesArgs,
  roleArn?: pulumi.Input<string>,
) {
  const replicaCount = highlyAvailable ? 2 : 1;
  const budget = highlyAvailable ? { maxUnavailable: 1 } : {};
  const monitored = { enabled: isMonitored, podMonitor: { enabled: isMonitored } };
  return {
    crds: { install: true, additionalAnnotations: kept },
    operator: { replicaCount },
    priorityClassName,
    ...(roleArn === undefined ? {} : { podAnnotations: { keda: { "omega-platform/role": roleArn } } }),
    metricsServer: { replicaCount },
    webhooks: { replicaCount },
    topologySpreadConstraints: {
      operator: zoneSpread({ app: "keda-operator" }),
      metricsServer: zoneSpread({ app: "keda-operator-metrics-apiserver" }),
      webhooks: zoneSpread({ app: "keda-admission-webhooks" }),
    },
    podDisruptionBudget: { operator: budget, metricServer: budget, webhooks: budget },
    prometheus: { operator: monitored, metricServer: monitored },
    image: { pullPolicy: "IfNotPresent" },
  };
}
