import type * as pulumi from "@pulumi/pulumi";
import { daemonSetUpdate, zoneSpread } from "../../shared/helm";
import { charts, resources, type ValuesArgs } from "./charts";

/** CRDs outlive the release: with them would go every object of their kinds. */
const kept = { "helm.sh/resource-policy": "keep" };

/** @param isGatewayApiInstalled lets issuers answer ACME challenges by an HTTPRoute. */
export function certManagerValues(
  { highlyAvailable, isMonitored, priorityClassName }: ValuesArgs,
  isGatewayApiInstalled: boolean,
) {
  const component = (name: string, replicas: number, memoryMebibytes: number) => ({
    replicaCount: highlyAvailable ? replicas : 1,
    topologySpreadConstraints: zoneSpread({ "app.kubernetes.io/name": name }),
    podDisruptionBudget: highlyAvailable ? { enabled: true, maxUnavailable: 1 } : { enabled: false },
    networkPolicy: { enabled: true },
    resources: resources("20m", memoryMebibytes),
  });
  return {
    ...component("cert-manager", 2, 256),
    global: priorityClassName === undefined ? undefined : { priorityClassName },
    crds: { enabled: true, keep: true },
    config: {
      apiVersion: "controller.config.cert-manager.io/v1alpha1",
      kind: "ControllerConfiguration",
      gatewayAPI: { enabled: isGatewayApiInstalled },
    },
    // While its webhook is down no certificate can be made or changed: it gets one replica more.
    webhook: component("webhook", 3, 64),
    cainjector: component("cainjector", 2, 256),
    startupapicheck: { resources: resources("10m", 64) },
    // The namespace in a metric is its certificate's; without honorLabels it would be that of cert-manager.
    prometheus: { enabled: true, podmonitor: { enabled: isMonitored, honorLabels: true } },
  };
}

/**
 * It signs itself: at each renewal the API server knows the new certificate a minute before the pods show it, and autoscalers get no
 * numbers. So it lasts ten years.
 */
const certified = { type: "cert-manager", certManager: { duration: "87600h" } };

/** @param isCertified cert-manager makes its certificate, so that the API server can verify it. */
export function metricsServerValues({ highlyAvailable, isMonitored }: ValuesArgs, isCertified: boolean) {
  return {
    replicas: highlyAvailable ? 2 : 1,
    podDisruptionBudget: highlyAvailable ? { enabled: true, maxUnavailable: 1 } : { enabled: false },
    topologySpreadConstraints: zoneSpread({ "app.kubernetes.io/name": "metrics-server" }),
    // It needs 2 MB a node.
    resources: resources("100m", 200),
    metrics: { enabled: isMonitored },
    serviceMonitor: { enabled: isMonitored },
    ...(isCertified ? { tls: certified, apiService: { insecureSkipTLSVerify: false } } : {}),
  };
}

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

/**
 * Experiments only in namespaces that opted in. No dashboard, whose users would need no review, no DNS server, which no
 * experiment of ours needs, and no profiler.
 */
export function chaosMeshValues({ highlyAvailable }: ValuesArgs) {
  return {
    enableProfiling: false,
    controllerManager: {
      enableFilterNamespace: true,
      replicaCount: highlyAvailable ? 2 : 1,
      leaderElection: { enabled: true },
      securityContext: { runAsNonRoot: true, runAsUser: 65532, seccompProfile: { type: "RuntimeDefault" } },
      resources: resources("25m", 256),
    },
    chaosDaemon: {
      runtime: "containerd",
      socketPath: "/run/containerd/containerd.sock",
      mtls: { enabled: true },
      ...daemonSetUpdate,
      resources: resources("25m", 256),
    },
    // Security mode is the dashboard's setting, but the controller obeys it: who makes an experiment needs the right to.
    dashboard: { create: false, securityMode: true },
    dnsServer: { create: false },
  };
}

/** It asks Prometheus itself, and needs no dashboard, whose users would need no review. */
export function argoRolloutsValues({ highlyAvailable, isMonitored, priorityClassName }: ValuesArgs) {
  return {
    installCRDs: true,
    keepCRDs: true,
    controller: {
      priorityClassName,
      replicas: highlyAvailable ? 2 : 1,
      pdb: highlyAvailable ? { enabled: true, maxUnavailable: 1 } : { enabled: false },
      topologySpreadConstraints: zoneSpread({ "app.kubernetes.io/name": "argo-rollouts" }),
      metrics: { enabled: isMonitored, serviceMonitor: { enabled: isMonitored } },
      resources: resources("20m", 128),
    },
  };
}

/** Of all namespaces. Its containers are restricted by the chart itself. */
export function strimziValues({ highlyAvailable, isMonitored, priorityClassName }: ValuesArgs) {
  return {
    replicas: highlyAvailable ? 2 : 1,
    leaderElection: { enable: true },
    watchAnyNamespace: true,
    priorityClassName,
    // A bus's users are where its clients are, whose Secrets their passwords are; off, there would be no users at all.
    extraEnvs: [{ name: "STRIMZI_ENTITY_OPERATOR_WATCHED_NAMESPACE_ENABLED", value: "true" }],
    podDisruptionBudget: highlyAvailable ? { enabled: true, minAvailable: 1 } : { enabled: false },
    // Where it reaches depends on the clusters that it runs.
    operatorNetworkPolicy: { enabled: true },
    topologySpreadConstraints: zoneSpread({ name: "strimzi-cluster-operator" }),
    // Grafana reads those of its own namespace only.
    dashboards: { enabled: isMonitored, namespace: charts.prometheus.namespace },
    resources: resources("200m", 512),
  };
}

/**
 * It refuses to evict Kafka's pods, and has Strimzi move them: one by one, and none while its partitions would lose a copy too many.
 * An eviction knows nothing of copies. cert-manager makes its certificate.
 */
export function drainCleanerValues({ highlyAvailable }: Pick<ValuesArgs, "highlyAvailable">) {
  return {
    replicaCount: highlyAvailable ? 2 : 1,
    podDisruptionBudget: { create: highlyAvailable, minAvailable: 1 },
    namespace: { create: false, name: charts.drainCleaner.namespace },
    topologySpreadConstraints: zoneSpread({ app: "strimzi-drain-cleaner" }),
    // Its namespace admits only restricted pods. The image's user is 1001.
    podSecurityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
    resources: resources("20m", 128),
  };
}

/** Its own metrics are behind a proxy that asks the cluster whether Prometheus may read them. */
export function dragonflyValues({ highlyAvailable, isMonitored, priorityClassName }: ValuesArgs) {
  const { chart, namespace } = charts.prometheus;
  return {
    crds: { install: true, keep: true },
    replicaCount: highlyAvailable ? 2 : 1,
    podSecurityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
    serviceMonitor: {
      enabled: isMonitored,
      rbacProxyMetricsReader: {
        create: isMonitored,
        serviceAccountName: `${chart}-prometheus`,
        serviceAccountNamespace: namespace,
      },
    },
    rbacProxy: { resources: resources("10m", 64) },
    manager: {
      priorityClassName,
      topologySpreadConstraints: zoneSpread({ "app.kubernetes.io/name": "dragonfly-operator" }),
      resources: resources("20m", 256),
    },
  };
}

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

/** One replica, because only the leader ever gets ready. cert-manager makes its certificates. */
export function barmanCloudValues({ priorityClassName }: ValuesArgs) {
  return { priorityClassName, resources: resources("10m", 64) };
}
