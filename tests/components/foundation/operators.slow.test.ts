import * as pulumi from "@pulumi/pulumi";
import fc from "fast-check";
import { type PlannedResource, planProgram } from "../../../cli/plan/plan";
import { Operators, type OperatorsArgs } from "../../../components/foundation/operators";
import { charts } from "../../../components/foundation/operators/charts";
import {
  type MetricsStorage,
  metricsProblems,
  prometheusValues,
} from "../../../components/foundation/operators/monitoring";
import { argoRolloutsValues } from "../../../components/foundation/operators/argo-rollouts";
import { certManagerValues } from "../../../components/foundation/operators/cert-manager";
import { chaosMeshValues } from "../../../components/foundation/operators/chaos-mesh";
import { dragonflyValues } from "../../../components/foundation/operators/dragonfly";
import { kedaValues } from "../../../components/foundation/operators/keda";
import { metricsServerValues } from "../../../components/foundation/operators/metrics-server";
import { drainCleanerValues, strimziValues } from "../../../components/foundation/operators/strimzi";

import chartKeys from "./chart-keys.json";

interface Made {
  operators: Operators | undefined;
  resources: PlannedResource[];
  releases: PlannedResource[];
}

async function make(args: OperatorsArgs): Promise<Made> {
  let operators: Operators | undefined;
  const program = async () => {
    operators = new Operators("operators", args);
  };
  const { resources } = await planProgram(program, "test", { config: {}, secrets: [] });
  return { operators, resources, releases: resources.filter(({ type }) => type.endsWith("v3:Release")) };
}

test("a cluster gets what the platform needs, and each controller a namespace that lets in as little as it can", async () => {
  const { releases, resources } = await make({});
  expect(releases.map(({ props }) => props.name).sort()).toEqual([
    ...["cert-manager", "gateway-api-crds", "keda", "kube-prometheus-stack", "metrics-server"],
  ]);
  const levels = resources.flatMap(({ type, props }) => {
    if (!type.endsWith("v1:Namespace")) return [];
    const { name, labels } = props.metadata as { name: string; labels: Record<string, string> };
    return [[name, labels["pod-security.kubernetes.io/enforce"]]];
  });
  expect(Object.fromEntries(levels)).toEqual({
    ...{ "cert-manager": "restricted", "gateway-api": "restricted", keda: "restricted" },
    // The node exporter reads the node.
    monitoring: "privileged",
  });
});

test("kinds that charts bring stay when the chart is removed, with everything that is of them", () => {
  const args = { highlyAvailable: true, isMonitored: true };
  expect(certManagerValues(args, true)).toMatchObject({ crds: { enabled: true, keep: true } });
  expect(kedaValues(args)).toMatchObject({ crds: { additionalAnnotations: { "helm.sh/resource-policy": "keep" } } });
});

const choices = [
  "gatewayApi",
  "prometheus",
  "certManager",
  "metricsServer",
  "keda",
  "chaosMesh",
  "argoRollouts",
  "strimzi",
  "dragonfly",
  "cloudNativePg",
  "barmanCloud",
  "vitess",
] as const;
const chartsOf = {
  gatewayApi: ["gateway-api-crds"],
  prometheus: ["kube-prometheus-stack"],
  certManager: ["cert-manager"],
  metricsServer: ["metrics-server"],
  keda: ["keda"],
  chaosMesh: ["chaos-mesh"],
  argoRollouts: ["argo-rollouts"],
  strimzi: ["strimzi-kafka-operator", "strimzi-drain-cleaner"],
  dragonfly: ["dragonfly-operator"],
  cloudNativePg: ["cloudnative-pg"],
  barmanCloud: ["plugin-barman-cloud"],
  vitess: ["vitess-operator"],
};

const operators = Object.fromEntries(choices.map((key) => [key, true]));

test("each release is there exactly when it is wanted, and so is the output to depend on", async () => {
  const wanted = fc.subarray([...choices]);
  await fc.assert(
    fc.asyncProperty(wanted, async (chosen) => {
      const args = Object.fromEntries(choices.map((key) => [key, chosen.includes(key)]));
      const { operators, releases } = await make(args);
      const made = releases.map(({ props }) => String(props.chart).split("/").at(-1));
      expect(made.sort()).toEqual(chosen.flatMap((key) => chartsOf[key]).sort());
      for (const key of choices) expect(operators?.[key]).toHaveLength(chosen.includes(key) ? 1 : 0);
    }),
    { numRuns: 20 },
  );
});

test("each release waits for all operators that its definition names", async () => {
  const awaited: Record<string, number> = {};
  const note: pulumi.ResourceTransformation = ({ type, props, opts }) => {
    if (type.endsWith("v3:Release")) awaited[String(props.name)] = [opts.dependsOn].flat().length;
    return undefined;
  };
  const program = async () => void new Operators("operators", operators, { transformations: [note] });
  await planProgram(program, "test", { config: {}, secrets: [] });
  const named = Object.values(charts).map(({ chart, after }) => [chart.split("/").at(-1), after.length]);
  expect(awaited).toEqual(Object.fromEntries(named));
});

test("every release is pinned, rolled back as a whole, and keeps few revisions", async () => {
  const { releases } = await make(operators);
  expect(releases).toHaveLength(Object.keys(charts).length);
  for (const { props } of releases) {
    expect(props).toMatchObject({
      version: expect.stringMatching(/^v?\d+\.\d+\.\d+$/),
      atomic: true,
      timeout: 600,
      maxHistory: 10,
    });
  }
});

describe("charts that are in no package registry, whose values are compared with a list", () => {
  const pinned: { chart: string; version: string }[] = Object.values(charts);

  /** Paths of all values, down to those that a chart hands on to Kubernetes. */
  function paths(value: unknown, known: readonly string[], path = ""): string[] {
    if (known.includes(path) || typeof value !== "object" || value === null || Array.isArray(value)) return [path];
    return Object.entries(value).flatMap(([key, inner]) => paths(inner, known, path === "" ? key : `${path}.${key}`));
  }

  test.each(Object.entries(chartKeys))(
    "%s has every value that it is given",
    async (name, { version, source, keys }) => {
      // A new version: look in its values.yaml and templates for the keys, then correct the list's version and source.
      expect([source, version]).toEqual([source, pinned.find(({ chart }) => chart.endsWith(name))?.version]);
      const everything = { ...operators, priorityClassName: "high", metrics: { storageClassName: "gp3" } };
      for (const highlyAvailable of [true, false]) {
        const { releases } = await make({ ...everything, highlyAvailable, kedaRoleArn: "arn" });
        const values = releases.find(({ props }) => String(props.chart).endsWith(name))?.props.values;
        expect(paths(values, keys).filter((path) => !keys.includes(path))).toEqual([]);
      }
    },
  );
});

test("the Drain Cleaner's pod is restricted, as its namespace demands, whatever the chart's defaults", async () => {
  const { releases } = await make({ strimzi: true });
  expect(releases.find(({ props }) => String(props.chart).endsWith("drain-cleaner"))?.props.values).toMatchObject({
    podSecurityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
  });
});

test("a Prometheus that the cluster has already watches the controllers too", async () => {
  const { releases } = await make({ prometheus: false, isMonitored: true });
  const certManager = releases.find(({ props }) => String(props.chart).endsWith("/cert-manager"));
  expect(certManager?.props.values).toMatchObject({ prometheus: { podmonitor: { enabled: true } } });
});

test("nothing of Prometheus' kinds is made where its operator isn't", async () => {
  const { releases } = await make({ prometheus: false });
  const monitors = JSON.stringify(releases).match(/"(podmonitor|podMonitor|serviceMonitor)":\{"enabled":(true|false)/g);
  expect(monitors).not.toBeNull();
  expect(monitors?.filter((found) => found.endsWith("true"))).toEqual([]);
});

const all = (highlyAvailable: boolean) => {
  const args = { highlyAvailable, isMonitored: true };
  return [
    certManagerValues(args, true),
    metricsServerValues(args, true),
    kedaValues(args),
    chaosMeshValues(args),
    argoRolloutsValues(args),
    strimziValues(args),
    drainCleanerValues(args),
    dragonflyValues(args),
    prometheusValues(args, {}),
  ];
};

/** Every value at a key, at any depth. */
function valuesAt(value: unknown, keys: string[]): unknown[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => [
    ...(keys.includes(key) ? [inner] : []),
    ...valuesAt(inner, keys),
  ]);
}

test.each([
  [true, (replicas: number) => replicas >= 2],
  [false, (replicas: number) => replicas === 1],
])("with highlyAvailable %s every controller has as many replicas as that asks for", (highlyAvailable, holds) => {
  for (const values of all(highlyAvailable)) {
    const replicas = valuesAt(values, ["replicas", "replicaCount"]);
    expect(replicas.length).toBeGreaterThan(0);
    expect(replicas.filter((count) => !holds(Number(count)))).toEqual([]);
  }
});

test("memory may grow with the cluster beyond what is requested", () => {
  interface Resources {
    requests: { memory: string };
    limits: { memory: string };
  }
  const bytes = (memory: string) => parseInt(memory, 10) * (memory.endsWith("Gi") ? 1024 : 1);
  const found = all(true).flatMap((values) => valuesAt(values, ["resources"])) as Resources[];
  const ofContainers = found.filter(({ limits }) => limits !== undefined);
  expect(ofContainers.length).toBeGreaterThan(10);
  for (const { requests, limits } of ofContainers) {
    expect(bytes(limits.memory)).toBeGreaterThanOrEqual(2 * bytes(requests.memory));
  }
});

test("Prometheus gets the memory that it is given, from the start", () => {
  const { prometheusSpec } = prometheusValues({ highlyAvailable: true }, { memoryGibibytes: 16 }).prometheus;
  expect(prometheusSpec.resources).toMatchObject({ requests: { memory: "16Gi" }, limits: { memory: "16Gi" } });
});

test("Grafana reads dashboards in its own namespace, where Strimzi puts its own, and Secrets of no other", () => {
  const { grafana } = prometheusValues({ highlyAvailable: true }, {});
  expect(grafana).toMatchObject({ rbac: { namespaced: true }, sidecar: { dashboards: { resource: "configmap" } } });
  expect(grafana.sidecar.dashboards.searchNamespace).toBe(charts.prometheus.namespace);
  const { dashboards } = strimziValues({ highlyAvailable: true, isMonitored: true });
  expect(dashboards).toEqual({ enabled: true, namespace: charts.prometheus.namespace });
});

test("cert-manager reaches an API server and a challenge's gateway at any port", () => {
  const controller = certManagerValues({ highlyAvailable: true, isMonitored: true }, true);
  for (const { networkPolicy } of [controller, controller.webhook, controller.cainjector]) {
    expect(networkPolicy).toEqual({ enabled: true, egress: [{}] });
  }
});

test("the Drain Cleaner is the one that Strimzi's release has in install/drain-cleaner", () => {
  const byStrimzi: Record<string, string> = { "1.2.0": "1.6.1" };
  expect(charts.drainCleaner.version).toBe(byStrimzi[charts.strimzi.version]);
});

test("a certificate's alert names the certificate's namespace", () => {
  const { podmonitor } = certManagerValues({ highlyAvailable: true, isMonitored: true }, true).prometheus;
  expect(podmonitor).toEqual({ enabled: true, honorLabels: true });
});

test("a controller with one replica has no disruption budget, which would keep its node from being drained", () => {
  const budgets = all(false).flatMap((values) => valuesAt(values, ["podDisruptionBudget"]));
  expect(JSON.stringify(budgets)).not.toMatch(/"(enabled|create)":true|maxUnavailable/);
});

test("the administrator's password of Grafana is in nothing that Pulumi keeps", () => {
  expect(JSON.stringify(prometheusValues({ highlyAvailable: true }, {}))).not.toMatch(/password/i);
});

test("metrics are dropped before their volume is full", () => {
  const storage = fc.record({
    retentionDays: fc.integer({ min: 1, max: 365 }),
    gibibytes: fc.integer({ min: 2, max: 16_384 }),
  });
  fc.assert(
    fc.property(storage, (metrics) => {
      const { prometheusSpec } = prometheusValues({ highlyAvailable: true }, metrics).prometheus;
      expect(metricsProblems(metrics)).toEqual([]);
      const kept = Number(/^(\d+)GB$/.exec(prometheusSpec.retentionSize)?.[1]);
      expect(kept).toBeGreaterThan(0);
      expect(kept).toBeLessThan(metrics.gibibytes);
      expect(prometheusSpec.retention).toBe(`${metrics.retentionDays}d`);
    }),
  );
});

test.each<[MetricsStorage, string[]]>([
  [{ retentionDays: 0, gibibytes: 1 }, ["metrics.retentionDays", "metrics.gibibytes"]],
  [{ retentionDays: 1.5 }, ["metrics.retentionDays"]],
  [{ gibibytes: 20_000, memoryGibibytes: 0 }, ["metrics.gibibytes", "metrics.memoryGibibytes"]],
])("storage %j is refused, each problem with its path", (metrics, paths) => {
  expect(metricsProblems(metrics).map(({ path }) => path)).toEqual(paths);
  expect(() => new Operators("operators", { metrics })).toThrow(pulumi.InputPropertiesError);
});
