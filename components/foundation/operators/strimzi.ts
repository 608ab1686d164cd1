import { zoneSpread } from "../../shared/helm";
import { type ChartDefinition, type OperatorDefinition, resources, type ValuesArgs } from "./definition";
import { prometheus } from "./monitoring";

export interface StrimziArgs {
  strimziWatchedNamespaces?: boolean;
}

/** Without it Strimzi refuses a Kafka whose user operator watches another namespace. It is off by default. */
export const watchedNamespaceVariable = "STRIMZI_ENTITY_OPERATOR_WATCHED_NAMESPACE_ENABLED";

export const strimzi: OperatorDefinition<StrimziArgs> = {
  title: "Strimzi",
  help: "Installs Strimzi, which events.engine strimzi needs. false: the cluster already has it",
  isUsual: false,
  chart: "oci://quay.io/strimzi-helm/strimzi-kafka-operator",
  version: "1.2.0",
  namespace: "strimzi",
  podSecurity: "restricted",
  images: { defaultImageRegistry: "quay.io" },
  after: ["prometheus"],
  values: strimziValues,
};

/** Of all namespaces. Its containers are restricted by the chart itself. */
export function strimziValues(
  { highlyAvailable, isMonitored, priorityClassName }: ValuesArgs,
  { strimziWatchedNamespaces = true }: StrimziArgs = {},
) {
  return {
    replicas: highlyAvailable ? 2 : 1,
    leaderElection: { enable: true },
    watchAnyNamespace: true,
    priorityClassName,
    extraEnvs: strimziWatchedNamespaces ? [{ name: watchedNamespaceVariable, value: "true" }] : [],
    podDisruptionBudget: highlyAvailable ? { enabled: true, minAvailable: 1 } : { enabled: false },
    // The operator's egress depends on its Kafka clusters.
    operatorNetworkPolicy: { enabled: true },
    topologySpreadConstraints: zoneSpread({ name: "strimzi-cluster-operator" }),
    // Grafana reads those of its own namespace only.
    dashboards: { enabled: isMonitored, namespace: prometheus.namespace },
    resources: resources("200m", 512),
  };
}

export const drainCleaner: ChartDefinition = {
  chart: "oci://quay.io/strimzi-helm/strimzi-drain-cleaner",
  version: "1.6.1",
  namespace: "strimzi-drain-cleaner",
  podSecurity: "restricted",
  images: { "image.registry": "quay.io" },
  after: ["certManager", "strimzi"],
  values: drainCleanerValues,
};

/**
 * It refuses to evict Kafka's pods, and has Strimzi move them: one by one, and none while its partitions would lose a copy too many.
 * An eviction knows nothing of copies. cert-manager makes its certificate.
 */
export function drainCleanerValues({ highlyAvailable }: Pick<ValuesArgs, "highlyAvailable">) {
  return {
    replicaCount: highlyAvailable ? 2 : 1,
    podDisruptionBudget: { create: highlyAvailable, minAvailable: 1 },
    namespace: { create: false, name: drainCleaner.namespace },
    topologySpreadConstraints: zoneSpread({ app: "strimzi-drain-cleaner" }),
    // Its namespace admits only restricted pods. The image's user is 1001.
    podSecurityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
    resources: resources("20m", 128),
  };
}
