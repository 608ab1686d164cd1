import type * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, boundsProblems } from "../../shared/arguments";
import { daemonSetUpdate } from "../../shared/helm";
import { unwrappedFields } from "../../shared/inputs";
import { argoRollouts } from "./argo-rollouts";
import { chaosMesh } from "./chaos-mesh";
import { type OperatorDefinition, resources, type ValuesArgs } from "./definition";
import { keda } from "./keda";

/** How long metrics are kept, and what each replica of Prometheus gets for them. */
export interface MetricsStorage {
  /** Days after which metrics are deleted. From 1 to 365. @default 15 */
  retentionDays?: number;
  /** Size of each Prometheus replica's volume in GiB. The oldest metrics are deleted when it is 85 % full. From 2 to 16,384. @default 50 */
  gibibytes?: number;
  /**
   * GiB of memory that each Prometheus replica reserves and may use. It needs more with more pods. From 1 to 1024.
   * @default it reserves 1 and may use 4
   */
  memoryGibibytes?: number;
  /** StorageClass of the volumes. @default the cluster's default */
  storageClassName?: pulumi.Input<string>;
}

export const metricsDefaults = { retentionDays: 15, gibibytes: 50 };

export const metricsBounds = {
  retentionDays: [1, 365],
  gibibytes: [2, 16_384],
  memoryGibibytes: [1, 1024],
} as const;

export const metricsProblems = (metrics: MetricsStorage): ArgumentProblem[] =>
  boundsProblems("metrics.", metrics, metricsBounds);

export interface PrometheusArgs {
  metrics?: pulumi.Input<MetricsStorage>;
  argoRollouts: boolean;
  hasArgoRollouts?: pulumi.Input<boolean>;
}

export const prometheus: OperatorDefinition<PrometheusArgs> = {
  title: "Prometheus",
  help: "Installs Prometheus with its operator, Alertmanager and Grafana. false: the cluster does without it, or already has it with the settings in docs/operations/operations.md",
  isUsual: true,
  chart: "kube-prometheus-stack",
  version: "88.5.3",
  repository: "https://prometheus-community.github.io/helm-charts",
  namespace: "monitoring",
  // Its node exporter reads the host.
  podSecurity: "privileged",
  images: {
    "alertmanager.alertmanagerSpec.image.registry": "quay.io",
    "crds.upgradeJob.image.busybox.registry": "docker.io/library",
    "crds.upgradeJob.image.kubectl.registry": "registry.k8s.io",
    "grafana.image.registry": "docker.io",
    "grafana.sidecar.image.registry": "quay.io",
    "kube-state-metrics.image.registry": "registry.k8s.io",
    "prometheus-node-exporter.image.registry": "quay.io",
    "prometheus.prometheusSpec.image.registry": "quay.io",
    "prometheusOperator.admissionWebhooks.patch.image.registry": "ghcr.io",
    "prometheusOperator.image.registry": "quay.io",
    "prometheusOperator.prometheusConfigReloader.image.registry": "quay.io",
    "prometheusOperator.thanosImage.registry": "quay.io",
  },
  after: [],
  values: (common, own) =>
    unwrappedFields({ storage: own.metrics ?? {}, hasArgoRollouts: own.hasArgoRollouts ?? own.argoRollouts }, (known) =>
      prometheusValues(common, known.storage, known.hasArgoRollouts ? [argoRollouts.namespace] : []),
    ),
};

/** A change of the values that leaves the version of Prometheus to its chart. */
export const unpinnedPrometheus = { prometheus: { prometheusSpec: { image: { tag: null } } } };

/** Where Prometheus is, and what reports to it. */
export const monitoringNamespace = prometheus.namespace;
const namespace = monitoringNamespace;

export { prometheusService, prometheusUrl } from "../../shared/prometheus-address";

/** Namespaces whose pods ask Prometheus: Grafana, the limits of experiments, scalers. */
const clients = [namespace, chaosMesh.namespace, keda.namespace];

const named = (name: string) => ({ podSelector: { matchLabels: { "app.kubernetes.io/name": name } } });
const ports = (protocol: string, ...numbers: number[]) => numbers.map((port) => ({ protocol, port }));

/** @param further namespaces whose pods ask Prometheus */
export function prometheusValues(
  { highlyAvailable, priorityClassName }: Omit<ValuesArgs, "isMonitored">,
  metrics: MetricsStorage,
  further: string[] = [],
) {
  const { retentionDays = metricsDefaults.retentionDays, gibibytes = metricsDefaults.gibibytes } = metrics;
  const { memoryGibibytes, storageClassName } = metrics;
  const [reserved, most] = memoryGibibytes === undefined ? [1, 4] : [memoryGibibytes, memoryGibibytes];
  const replicated = {
    priorityClassName,
    replicas: highlyAvailable ? 2 : 1,
    podAntiAffinity: "soft",
    podAntiAffinityTopologyKey: "topology.kubernetes.io/zone",
  };
  const podDisruptionBudget = { enabled: highlyAvailable, minAvailable: 1 };
  const volume = (size: number) => ({
    volumeClaimTemplate: {
      spec: {
        storageClassName,
        accessModes: ["ReadWriteOnce"],
        resources: { requests: { storage: `${size}Gi` } },
      },
    },
  });
  return {
    // Helm never upgrades CRDs of its own accord.
    // renovate: datasource=docker depName=busybox
    crds: { enabled: true, upgradeJob: { enabled: true, image: { busybox: { tag: "1.38.0" } } } },
    // On nodes that are added when pods need them these would always fire (kubernetes-mixin, issues 842 and 984).
    defaultRules: {
      disabled: {
        KubeCPUOvercommit: true,
        KubeMemoryOvercommit: true,
        KubeCPUQuotaOvercommit: true,
        KubeMemoryQuotaOvercommit: true,
      },
    },
    prometheus: {
      podDisruptionBudget,
      networkPolicy: {
        enabled: true,
        egress: [{}],
        ingress: [{ from: inNamespaces([...clients, ...further]), ports: ports("TCP", 9090, 8080) }],
      },
      prometheusSpec: {
        ...replicated,
        // The chart's own Prometheus gets no more fixes.
        // renovate: datasource=docker depName=quay.io/prometheus/prometheus
        image: { tag: "v3.16.0-distroless" },
        // Monitors and rules of every namespace, whatever their labels.
        podMonitorSelectorNilUsesHelmValues: false,
        probeSelectorNilUsesHelmValues: false,
        ruleSelectorNilUsesHelmValues: false,
        scrapeConfigSelectorNilUsesHelmValues: false,
        serviceMonitorSelectorNilUsesHelmValues: false,
        retention: `${retentionDays}d`,
        retentionSize: `${Math.floor(gibibytes * 0.85)}GB`,
        storageSpec: volume(gibibytes),
        resources: { requests: { cpu: "200m", memory: `${reserved}Gi` }, limits: { memory: `${most}Gi` } },
      },
    },
    alertmanager: {
      podDisruptionBudget,
      networkPolicy: {
        enabled: true,
        additionalIngress: [
          // Replicas share which alerts they have sent.
          { from: [named("alertmanager")], ports: [...ports("TCP", 9094), ...ports("UDP", 9094)] },
          { from: [named("grafana")], ports: ports("TCP", 9093) },
        ],
      },
      alertmanagerSpec: {
        ...replicated,
        // An AlertmanagerConfig receives the alerts of all namespaces, not only of its own.
        alertmanagerConfigMatcherStrategy: { type: "None" },
        storage: volume(1),
        resources: resources("10m", 128),
      },
    },
    prometheusOperator: {
      networkPolicy: { enabled: true },
      resources: resources("50m", 256),
      prometheusConfigReloader: { resources: resources("10m", 64) },
      admissionWebhooks: { patch: { resources: resources("10m", 64) } },
    },
    // The chart generates the administrator's password, which is only in the cluster.
    grafana: {
      networkPolicy: {
        enabled: true,
        allowExternal: false,
        explicitNamespacesSelector: { matchLabels: { "kubernetes.io/metadata.name": namespace } },
      },
      // Dashboards are ConfigMaps of its own namespace. By default it may read the Secrets of all namespaces.
      rbac: { namespaced: true },
      sidecar: {
        // The chart's default is all namespaces. The sidecar exits when its Role refuses that.
        dashboards: { label: "grafana_dashboard", labelValue: "1", resource: "configmap", searchNamespace: namespace },
        datasources: { resource: "configmap" },
        resources: resources("10m", 128),
      },
      resources: resources("50m", 512),
      testFramework: { enabled: false },
    },
    "kube-state-metrics": { networkPolicy: { enabled: true, egress: [{}] }, resources: resources("20m", 256) },
    "prometheus-node-exporter": { ...daemonSetUpdate, resources: resources("20m", 64) },
    // A managed control plane shows nobody these, and their alerts would always fire.
    kubeControllerManager: { enabled: false },
    kubeEtcd: { enabled: false },
    kubeProxy: { enabled: false },
    kubeScheduler: { enabled: false },
  };
}

function inNamespaces(values: string[]) {
  return [
    { namespaceSelector: { matchExpressions: [{ key: "kubernetes.io/metadata.name", operator: "In", values }] } },
  ];
}
