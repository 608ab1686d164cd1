/** Prometheus' operator, Prometheus and Alertmanager on a rehearsal's real nodes. No package registry has their chart. */

import { gunzipSync } from "node:zlib";
import { charts } from "../../components/foundation/operators/charts";
import type { prometheusValues } from "../../components/foundation/operators/monitoring";
import { startInside } from "../../cli/rehearsal/cluster/nodes/inside";
import { importImages, type NodeTools } from "../../cli/rehearsal/cluster/nodes/nodes";
import { catalog, provideTools } from "./tools";

type Values = ReturnType<typeof prometheusValues>;

const { chart, namespace } = charts.prometheus;
const imageOf = (program: string): string => `omega.local/${program}:1`;

/** The Secret in which Helm keeps the values that the stack gives to the chart. */
export const releaseSecret = `sh.helm.release.v1.${chart}.v1`;

/** @param release key `release` of that Secret */
export function valuesOf(release: string): Values {
  const packed = Buffer.from(Buffer.from(release, "base64").toString(), "base64");
  return (JSON.parse(gunzipSync(packed).toString()) as { config: Values }).config;
}

/**
 * Gives the images to the nodes, and starts the operator beside them. The CRDs must be there.
 *
 * @param cluster its folder
 */
export async function startOperator(cluster: string, nodeTools: NodeTools): Promise<void> {
  const tools = await provideTools([
    "prometheus-operator",
    "prometheus-config-reloader",
    "prometheus-in-cluster",
    "alertmanager",
  ]);
  const programs = {
    prometheus: tools["prometheus-in-cluster"],
    alertmanager: tools.alertmanager,
    "prometheus-config-reloader": tools["prometheus-config-reloader"],
  };
  const images = Object.entries(programs).map(([name, file]) => ({
    name: imageOf(name),
    files: { [`/bin/${name}`]: file },
    command: [`/bin/${name}`],
  }));
  importImages(cluster, images, nodeTools);
  const flags = [
    `--prometheus-config-reloader=${imageOf("prometheus-config-reloader")}`,
    "--web.listen-address=127.0.0.1:18080",
    // The default of a hundredth of a core would delay each start.
    "--config-reloader-cpu-limit=0",
  ];
  await startInside(cluster, { name: "prometheus-operator", program: [tools["prometheus-operator"], ...flags] });
}

/** What the chart makes of the values that decide which rules, targets and receivers count. */
export function chartObjects({ prometheus: { prometheusSpec }, alertmanager: { alertmanagerSpec } }: Values): object[] {
  const metadata = { name: chart, namespace };
  const apiVersion = "monitoring.coreos.com/v1";
  const selectors = (["rule", "podMonitor", "serviceMonitor"] as const).flatMap((kind) => {
    const isOwnOnly = prometheusSpec[`${kind}SelectorNilUsesHelmValues`] ?? true;
    return [
      [`${kind}Selector`, isOwnOnly ? { matchLabels: { release: chart } } : {}],
      [`${kind}NamespaceSelector`, {}],
    ];
  });
  const rbac = "rbac.authorization.k8s.io";
  const verbs = ["get", "list", "watch"];
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata },
    {
      ...{ apiVersion: `${rbac}/v1`, kind: "ClusterRole", metadata: { name: chart } },
      rules: [
        { apiGroups: [""], resources: ["nodes", "services", "endpoints", "pods"], verbs },
        { apiGroups: ["discovery.k8s.io"], resources: ["endpointslices"], verbs },
      ],
    },
    {
      ...{ apiVersion: `${rbac}/v1`, kind: "ClusterRoleBinding", metadata: { name: chart } },
      roleRef: { apiGroup: rbac, kind: "ClusterRole", name: chart },
      subjects: [{ kind: "ServiceAccount", ...metadata }],
    },
    {
      ...{ apiVersion, kind: "Prometheus", metadata },
      spec: {
        image: imageOf("prometheus"),
        // Its release 3.13 is the Go module 0.313.
        version: catalog["prometheus-in-cluster"].version.replace(/^0\.3/, "v3."),
        replicas: prometheusSpec.replicas,
        retention: prometheusSpec.retention,
        serviceAccountName: chart,
        ...Object.fromEntries(selectors),
        alerting: { alertmanagers: [{ namespace, name: "alertmanager-operated", port: "web" }] },
        // Not from the chart: see `requestCounter`.
        scrapeClasses: [{ name: "stock-envoy", default: true, metricRelabelings: [withoutPrefix] }],
      },
    },
    {
      ...{ apiVersion, kind: "Alertmanager", metadata },
      spec: {
        image: imageOf("alertmanager"),
        version: `v${catalog.alertmanager.version}`,
        replicas: alertmanagerSpec.replicas,
        alertmanagerConfigSelector: {},
        alertmanagerConfigNamespaceSelector: {},
        alertmanagerConfigMatcherStrategy: alertmanagerSpec.alertmanagerConfigMatcherStrategy,
      },
    },
  ];
}

const withoutPrefix = { sourceLabels: ["__name__"], regex: "envoy_(istio_requests_total)", targetLabel: "__name__" };

/** Labels by the operators of Envoy's access logs. The stack's own monitor finds the callee in `cluster_name`. */
const tags = {
  reporter: "source",
  cluster_name: "%UPSTREAM_CLUSTER%",
  response_code: "%RESPONSE_CODE%",
  response_flags: "%RESPONSE_FLAGS%",
};

const countingLog = {
  name: "envoy.access_loggers.stats",
  typed_config: {
    "@type": "type.googleapis.com/udpa.type.v1.TypedStruct",
    type_url: "type.googleapis.com/envoy.extensions.access_loggers.stats.v3.Config",
    value: {
      stat_prefix: "istio",
      counters: [
        {
          stat: {
            name: "requests_total",
            tags: Object.entries(tags).map(([name, format]) => ({ name, value_format: format })),
          },
          value_fixed: 1,
        },
      ],
    },
  },
};

const connectionManager = "envoy.filters.network.http_connection_manager";

/** A stock Envoy lacks Istio's filter for `istio_requests_total`. With this it counts the calls that it makes by itself. */
export const requestCounter = {
  apiVersion: "networking.istio.io/v1alpha3",
  kind: "EnvoyFilter",
  metadata: { name: "request-counter", namespace: "istio-system" },
  spec: {
    configPatches: [
      {
        applyTo: "NETWORK_FILTER",
        match: { context: "SIDECAR_OUTBOUND", listener: { filterChain: { filter: { name: connectionManager } } } },
        patch: {
          operation: "MERGE",
          value: {
            typed_config: {
              "@type":
                "type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager",
              access_log: [countingLog],
            },
          },
        },
      },
    ],
  },
};
