import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse, stringify } from "yaml";
import { definitionsOf } from "../definitions";
import type { PlannedResource } from "../../../plan/plan";
import { replaceLink } from "../../../shared/files";
import { packageRoot } from "../../../shared/paths";
import { chartName } from "../definitions/charts";
import { provideTools } from "../../toolchain";
import { catalog } from "../../toolchain/catalog";
import { type ManifestImages, writeManifestChart } from "./manifest-chart";
import { operatorImage, pluginImage, sidecarImage } from "./postgres-images";

/** The chart's folder, or where no package registry has one, its project's manifest. */
type ChartSource = { folder(): Promise<string> } | { manifest(): Promise<string>; replaced: ManifestImages };

/** A chart whose programs are built here. */
type BuiltChart = ChartSource & {
  /** Images that its pods have, by `own-images.ts`. */
  images: string[];
  /** Values in place of the chart's own. The stack's values win. */
  defaults?: object;
  /** Objects that are installed with it. */
  further?: object[];
};

const istio = async (chart: string): Promise<string> =>
  join((await provideTools(["istio-charts"]))["istio-charts"], "manifests/charts", chart);
const istioImages = { hub: "omega.local/istio", tag: "1" };

const connectionManager = "envoy.filters.network.http_connection_manager";

/** Telemetry objects bring a filter of Istio's that stock Envoys don't know. They would refuse all listeners with it. */
const withoutStatistics = {
  apiVersion: "networking.istio.io/v1alpha3",
  kind: "EnvoyFilter",
  metadata: { name: "without-istio-statistics" },
  spec: {
    configPatches: [
      { applyTo: "HTTP_FILTER", filter: { name: connectionManager, subFilter: { name: "istio.stats" } } },
      { applyTo: "NETWORK_FILTER", filter: { name: "istio.stats" } },
    ].map(({ applyTo, filter }) => ({
      applyTo,
      match: { context: "ANY", listener: { filterChain: { filter } } },
      patch: { operation: "REMOVE" },
    })),
  },
};

/** All other charts are recorded. */
const builtCharts: Record<string, BuiltChart> = {
  base: { folder: () => istio("base"), images: [] },
  cni: {
    folder: () => istio("istio-cni"),
    images: ["omega.local/istio/install-cni:1"],
    defaults: { global: istioImages },
  },
  istiod: {
    folder: () => istio("istio-control/istio-discovery"),
    images: ["omega.local/istio/pilot:1", "omega.local/istio/proxyv2:1"],
    // The proxies are stock Envoys, which lack Istio's own filters.
    defaults: {
      global: istioImages,
      telemetry: { enabled: false },
      pilot: {
        env: { PILOT_ENABLE_ALPN_FILTER: "false", PILOT_ENABLE_METADATA_EXCHANGE: "false" },
        resources: { requests: { cpu: "50m", memory: "128Mi" } },
      },
    },
    further: [withoutStatistics],
  },
  "metrics-server": {
    folder: async () =>
      join((await provideTools(["metrics-server-chart"]))["metrics-server-chart"], "charts/metrics-server"),
    images: ["omega.local/metrics-server:1"],
    defaults: {
      image: { repository: "omega.local/metrics-server", tag: "1", pullPolicy: "IfNotPresent" },
      args: ["--kubelet-certificate-authority=/var/run/secrets/kubernetes.io/serviceaccount/ca.crt"],
    },
  },
  "gateway-api-crds": { folder: async () => dirname(definitionsOf("gateway-api")), images: [] },
  // Its webhooks are on no package registry.
  "cert-manager": {
    folder: async () => join(packageRoot, "cli/rehearsal/cluster/nodes/cert-manager"),
    images: ["omega.local/cert-manager:1"],
  },
  "cloudnative-pg": {
    manifest: async () => {
      const folder = (await provideTools(["cloudnative-pg-manifest"]))["cloudnative-pg-manifest"];
      return join(folder, `releases/cnpg-${catalog["cloudnative-pg"].version}.yaml`);
    },
    images: [operatorImage],
    replaced: { image: operatorImage, variables: { OPERATOR_IMAGE_NAME: operatorImage } },
  },
  "plugin-barman-cloud": {
    manifest: async () =>
      join((await provideTools(["plugin-barman-cloud-manifest"]))["plugin-barman-cloud-manifest"], "manifest.yaml"),
    images: [pluginImage, sidecarImage],
    replaced: { image: pluginImage, variables: { SIDECAR_IMAGE: sidecarImage } },
  },
};

/** Folder of a cluster's prepared charts, with Helm. */
export const chartsFolder = (clusterFolder: string): string => join(clusterFolder, "charts");

/** Helm in that folder. */
export const helmIn = (folder: string): string => join(folder, "helm");

const chartsOf = (plan: readonly PlannedResource[]): string[] =>
  plan.flatMap(({ type, props }) => (type === "kubernetes:helm.sh/v3:Release" ? [chartName(String(props.chart))] : []));

/** Names of a plan's charts that are installed on nodes that were made here. */
export const installedCharts = (plan: readonly PlannedResource[]): string[] =>
  chartsOf(plan).filter((name) => name in builtCharts);

/**
 * Prepares charts for Helm.
 *
 * @returns the images that their pods need
 */
export async function prepareCharts(clusterFolder: string, names: readonly string[]): Promise<string[]> {
  if (names.length === 0) return [];
  const folder = chartsFolder(clusterFolder);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const images: string[] = [];
  for (const name of names) {
    const chart = builtCharts[name];
    if (chart === undefined) continue;
    images.push(...chart.images);
    const copy = join(folder, name);
    if ("folder" in chart) cpSync(await chart.folder(), copy, { recursive: true });
    else writeManifestChart(copy, await chart.manifest(), chart.replaced);
    if (chart.defaults !== undefined) {
      const file = join(copy, "values.yaml");
      writeFileSync(file, stringify({ ...parse(readFileSync(file, "utf8")), ...chart.defaults }));
    }
    for (const [index, object] of (chart.further ?? []).entries()) {
      writeFileSync(join(copy, "templates", `further-${index}.yaml`), stringify(object));
    }
    if (name === "cert-manager") cpSync(definitionsOf("cert-manager"), join(copy, "crds"), { recursive: true });
  }
  replaceLink(helmIn(folder), (await provideTools(["helm"])).helm);
  return images;
}
