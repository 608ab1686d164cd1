import { zoneSpread } from "../../shared/helm";
import { type OperatorDefinition, resources, type ValuesArgs } from "./definition";

export const cloudNativePg: OperatorDefinition = {
  title: "CloudNativePG",
  help: "Installs CloudNativePG, which database.engine postgres needs on other clusters than EKS. false: the cluster already has it",
  isUsual: false,
  chart: "cloudnative-pg",
  version: "0.29.2",
  repository: "https://cloudnative-pg.github.io/charts",
  namespace: "cnpg-system",
  podSecurity: "restricted",
  images: { "image.repository": "ghcr.io/cloudnative-pg/cloudnative-pg" },
  after: ["prometheus"],
  values: cloudNativePgValues,
};

/** Of all namespaces. No database fails over while it is down. The chart restricts its containers, and keeps its CRDs. */
export function cloudNativePgValues({ highlyAvailable, isMonitored, priorityClassName }: ValuesArgs) {
  return {
    replicaCount: highlyAvailable ? 2 : 1,
    priorityClassName,
    topologySpreadConstraints: zoneSpread({ "app.kubernetes.io/name": "cloudnative-pg" }),
    monitoring: { podMonitorEnabled: isMonitored },
    resources: resources("50m", 128),
  };
}

// The operator finds only plug-ins of its own namespace.
export const barmanCloud: OperatorDefinition = {
  title: "CloudNativePG's Barman Cloud plug-in",
  help: "Installs CloudNativePG's Barman Cloud plug-in, which database.postgres.backups needs. false: the cluster already has it",
  isUsual: false,
  chart: "plugin-barman-cloud",
  version: "0.8.1",
  repository: "https://cloudnative-pg.github.io/charts",
  namespace: "cnpg-system",
  images: { "image.registry": "ghcr.io", "sidecarImage.registry": "ghcr.io" },
  after: ["certManager", "cloudNativePg"],
  values: barmanCloudValues,
};

/** One replica, because only the leader ever gets ready. cert-manager makes its certificates. */
export function barmanCloudValues({ priorityClassName }: ValuesArgs) {
  return { priorityClassName, resources: resources("10m", 64) };
}
