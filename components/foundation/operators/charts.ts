import { isAbsolute, join, relative } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { sourceFolder } from "../../shared/sources";

/** A Helm chart at the version that was read for its values. */
export interface Chart {
  /** Name, or for an OCI registry the whole reference; also the release's name. */
  chart: string;
  version: string;
  /** Undefined, unless it is in an OCI registry: the chart is in this folder. */
  repository?: string;
  namespace: string;
  /** Pod Security Standard of its namespace; undefined: the namespace is the cluster's own, or another chart's. */
  podSecurity?: "restricted" | "privileged";
}

export const charts = {
  // The Gateway API project publishes no chart (kubernetes-sigs/gateway-api#4809), and Envoy Gateway's is too big for the
  // Secret of a Helm release.
  gatewayApi: {
    chart: "gateway-api-crds",
    // renovate: datasource=go depName=sigs.k8s.io/gateway-api
    version: "1.6.1",
    namespace: "gateway-api",
    podSecurity: "restricted",
  },
  prometheus: {
    chart: "kube-prometheus-stack",
    version: "88.5.3",
    repository: "https://prometheus-community.github.io/helm-charts",
    namespace: "monitoring",
    // Its node exporter reads the host.
    podSecurity: "privileged",
  },
  certManager: {
    chart: "oci://quay.io/jetstack/charts/cert-manager",
    version: "v1.21.2",
    namespace: "cert-manager",
    podSecurity: "restricted",
  },
  metricsServer: {
    chart: "metrics-server",
    version: "3.13.1",
    repository: "https://kubernetes-sigs.github.io/metrics-server",
    namespace: "kube-system",
  },
  keda: {
    chart: "keda",
    version: "2.21.0",
    repository: "https://kedacore.github.io/charts",
    namespace: "keda",
    podSecurity: "restricted",
  },
  chaosMesh: {
    chart: "chaos-mesh",
    version: "2.8.3",
    repository: "https://charts.chaos-mesh.org",
    namespace: "chaos-mesh",
    // Its daemon enters other pods' namespaces.
    podSecurity: "privileged",
  },
  argoRollouts: {
    chart: "argo-rollouts",
    version: "2.43.8",
    repository: "https://argoproj.github.io/argo-helm",
    namespace: "argo-rollouts",
    podSecurity: "restricted",
  },
  strimzi: {
    chart: "oci://quay.io/strimzi-helm/strimzi-kafka-operator",
    version: "1.2.0",
    namespace: "strimzi",
    podSecurity: "restricted",
  },
  drainCleaner: {
    chart: "oci://quay.io/strimzi-helm/strimzi-drain-cleaner",
    version: "1.7.0",
    namespace: "strimzi-drain-cleaner",
    podSecurity: "restricted",
  },
  dragonfly: {
    chart: "oci://ghcr.io/dragonflydb/dragonfly-operator/helm/dragonfly-operator",
    version: "v1.6.1",
    namespace: "dragonfly-operator",
    podSecurity: "restricted",
  },
  cloudNativePg: {
    chart: "cloudnative-pg",
    version: "0.29.1",
    repository: "https://cloudnative-pg.github.io/charts",
    namespace: "cnpg-system",
    podSecurity: "restricted",
  },
  // The operator finds only plug-ins of its own namespace.
  barmanCloud: {
    chart: "plugin-barman-cloud",
    version: "0.8.1",
    repository: "https://cloudnative-pg.github.io/charts",
    namespace: "cnpg-system",
  },
} as const satisfies Record<string, Chart>;

/** Namespaces that hold the charts' own objects and nothing else's. */
export const chartNamespaces: readonly string[] = Object.values(charts).map(({ namespace }) => namespace);

/** What a chart's values depend on. */
export interface ValuesArgs {
  highlyAvailable: boolean;
  /** Prometheus' operator is there, so that monitors can be. */
  isMonitored: boolean;
  priorityClassName?: string;
}

/**
 * Requests for a small cluster. Memory may grow to four times that, for it grows with the cluster's nodes and objects: the
 * limit only stops a leak. CPU gets no limit, for an idle core helps nobody. Helm keeps a chart's own, though: one core for Strimzi's
 * operator, half a core for the proxy of Dragonfly's.
 */
export function resources(cpu: string, memoryMebibytes: number) {
  return { requests: { cpu, memory: `${memoryMebibytes}Mi` }, limits: { memory: `${4 * memoryMebibytes}Mi` } };
}

/** What Helm finds the chart by. */
export function referenceOf({ chart, repository }: Pick<Chart, "chart" | "repository">): string {
  if (repository !== undefined || chart.startsWith("oci://")) return chart;
  const folder = join(sourceFolder, "foundation/operators", chart);
  // The state has the path, which must be the same on each machine. Pulumi's CLI starts providers in the program's folder, but
  // those of an inline program elsewhere. Only the CLI says where the project is.
  return isAbsolute(pulumi.getRootDirectory()) ? `./${relative(process.cwd(), folder)}` : folder;
}
