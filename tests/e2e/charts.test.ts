import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { chartImages } from "../../stacks/foundation/mirror";
import { controlPlaneMonitorSpec } from "../../components/observability/scraping";
import { provideTools } from "../harness/tools";
import { planned } from "../stacks/planned";
import { run, TestRehearsal } from "./support";
import { type Manifest, nameOf } from "./validators/manifests";

// Real Helm renders the charts of Istio, cert-manager, metrics-server and Chaos Mesh. Their objects are admitted, and don't run.

jest.setTimeout(600_000);

/** Those that a package registry has; of the others operators.test.ts knows the values. */
const folders = {
  base: ["istio-charts", "manifests/charts/base"],
  cni: ["istio-charts", "manifests/charts/istio-cni"],
  istiod: ["istio-charts", "manifests/charts/istio-control/istio-discovery"],
  "cert-manager": ["cert-manager-chart", "deploy/charts/cert-manager"],
  "metrics-server": ["metrics-server-chart", "charts/metrics-server"],
  "chaos-mesh": ["chaos-mesh-chart", "helm/chaos-mesh"],
} as const;
type ChartName = keyof typeof folders;

const rehearsal = new TestRehearsal();
let chartFolders: Record<ChartName, string>;
let rendered: Rendered[];

interface Rendered {
  /** `<stack> <chart>` */
  title: string;
  chart: ChartName;
  values: Values;
  objects: Manifest[];
}

type Values = Record<string, unknown>;
type Labels = Record<string, string>;

beforeAll(async () => {
  const tools = await provideTools([
    "helm",
    "istio-charts",
    "cert-manager-chart",
    "metrics-server-chart",
    "chaos-mesh-chart",
  ]);
  const located = Object.entries(folders).map(([chart, [tool, path]]) => [chart, join(tools[tool], path)]);
  chartFolders = Object.fromEntries(located) as typeof chartFolders;
  rendered = [];
  for (const stack of ["dev", "prod-us-east"]) {
    const { resources } = await planned(stack, {}, false);
    for (const { props } of resources.filter(({ type }) => type.endsWith("v3:Release"))) {
      const chart = String(props.chart).split("/").at(-1) as ChartName;
      if (!(chart in folders)) continue;
      const file = join(rehearsal.paths.root, `${stack}-${chart}.json`);
      writeFileSync(file, JSON.stringify(props.values));
      const options = ["--namespace", String(props.namespace), "--values", file];
      const { code, output } = await run(tools.helm, ["template", chart, chartFolders[chart], ...options]);
      if (code !== 0) throw new Error(output);
      rendered.push({ title: `${stack} ${chart}`, chart, values: props.values as Values, objects: objectsIn(output) });
    }
  }
});

/** Without CRDs, which are megabytes and refer to nothing. */
function objectsIn(manifests: string): Manifest[] {
  const documents = manifests.split(/^---$/m).filter((text) => !/^kind: CustomResourceDefinition$/m.test(text));
  return documents.map((text) => parse(text) as Manifest | null).filter((object) => object !== null);
}

afterAll(() => rehearsal.remove());

test("the chart has every value that it is given", () => {
  const unknown = rendered.flatMap(({ title, chart, values }) =>
    unknownPaths(values, knownValues(chart)).map((path) => `${title}: ${path}`),
  );
  expect(unknown).toEqual([]);
  const misspelt = { pilot: { autoscaleMin: 2, podDisruptionBudget: { minAvailable: 1 } } };
  expect(unknownPaths(misspelt, knownValues("istiod"))).toEqual(["pilot.podDisruptionBudget"]);
});

test("and every value that a mirror sets", () => {
  const unknown = (Object.keys(folders) as ChartName[]).flatMap((chart) =>
    Object.keys(chartImages[chart] ?? {}).flatMap((path) => {
      const values = path.split(".").reduceRight<unknown>((inner, key) => ({ [key]: inner }), "");
      return unknownPaths(values as Values, knownValues(chart));
    }),
  );
  expect(unknown).toEqual([]);
});

test("the Istio that tests run has the minor version that stacks install", async () => {
  // A release has a compatibility profile for each minor version before it. All of Istio's tools are built from one commit.
  const files = readdirSync(join(chartFolders.base, "files"));
  const earlier = files.flatMap((file) => /compatibility-version-1\.(\d+)/.exec(file)?.[1] ?? []).map(Number);
  const { resources } = await planned("dev", {}, false);
  const installed = resources.find(({ props }) => String(props.chart).endsWith("istiod"))?.props.version;
  expect(String(installed).replace(/\.\d+$/, "")).toBe(`1.${Math.max(...earlier) + 1}`);
});

/** Istio's charts hide their defaults under a key, and take them with and without the chart's old name before them. */
function knownValues(chart: ChartName): Values {
  const values = parse(readFileSync(join(chartFolders[chart], "values.yaml"), "utf8")) as Values;
  const defaults = values._internal_defaults_do_not_set as Values | undefined;
  return defaults === undefined ? values : { ...defaults, pilot: defaults };
}

/** Paths that the chart's defaults lack; below an empty default anything goes. */
function unknownPaths(values: Values, known: unknown, path = ""): string[] {
  if (!isMap(known) || Object.keys(known).length === 0) return [];
  return Object.entries(values).flatMap(([key, value]) => {
    const inner = `${path}${key}`;
    if (!(key in known)) return onlyInTemplates.test(inner) ? [] : [inner];
    return isMap(value) ? unknownPaths(value, known[key], `${inner}.`) : [];
  });
}

/** What templates read or hand on without a default. */
const onlyInTemplates = /^meshConfig\.|\b(podDisruptionBudget\.maxUnavailable|resources\.limits)$/;

function isMap(value: unknown): value is Values {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

interface Pod {
  metadata: { labels: Labels };
  spec: {
    containers: { ports?: { name?: string }[] }[];
    topologySpreadConstraints?: { labelSelector: Selector }[];
  };
}

interface Selector {
  matchLabels?: Labels;
}

const specOf = <Spec>(object: Manifest) => object.spec as Spec;
const ofKind = (objects: Manifest[], ...kinds: string[]) => objects.filter(({ kind }) => kinds.includes(kind));
const podsOf = (objects: Manifest[]) =>
  ofKind(objects, "Deployment", "DaemonSet", "Job").map((object) => specOf<{ template: Pod }>(object).template);
const carries = (labels: Labels = {}, selector: Labels = {}) =>
  Object.entries(selector).every(([key, value]) => labels[key] === value);

test("whatever selects pods or Services finds some, with the port that it names", () => {
  const failures = rendered.flatMap(({ title, objects }) => {
    const pods = podsOf(objects);
    const podsWith = (selector: Labels | undefined, port?: string | number) =>
      pods.filter(
        ({ metadata, spec }) =>
          carries(metadata.labels, selector) &&
          (typeof port !== "string" ||
            spec.containers.some(({ ports = [] }) => ports.some(({ name }) => name === port))),
      );
    const finds: Record<string, (object: Manifest) => boolean> = {
      Service: (object) => {
        const { selector, ports } = specOf<{ selector: Labels; ports: { targetPort?: string | number }[] }>(object);
        return ports.every(({ targetPort }) => podsWith(selector, targetPort).length > 0);
      },
      NetworkPolicy: (object) => podsWith(specOf<{ podSelector: Selector }>(object).podSelector.matchLabels).length > 0,
      PodDisruptionBudget: (object) => podsWith(specOf<{ selector: Selector }>(object).selector.matchLabels).length > 0,
      PodMonitor: (object) => {
        const { selector, podMetricsEndpoints } = specOf<{
          selector: Selector;
          podMetricsEndpoints: { port: string }[];
        }>(object);
        return podMetricsEndpoints.every(({ port }) => podsWith(selector.matchLabels, port).length > 0);
      },
      ServiceMonitor: (object) => {
        const { selector, endpoints } = specOf<{ selector: Selector; endpoints: { port: string }[] }>(object);
        return endpoints.every(({ port }) => servicesWith(objects, selector.matchLabels, port).length > 0);
      },
    };
    const lost = objects.filter((object) => finds[object.kind]?.(object) === false).map(nameOf);
    const apart = pods.filter(({ metadata: { labels }, spec: { topologySpreadConstraints = [] } }) =>
      topologySpreadConstraints.some(({ labelSelector }) => !carries(labels, labelSelector.matchLabels)),
    );
    return [...lost, ...apart.map(({ metadata }) => JSON.stringify(metadata.labels))].map(
      (name) => `${title}: ${name}`,
    );
  });
  expect(failures).toEqual([]);
});

function servicesWith(objects: Manifest[], selector: Labels | undefined, port: string): Manifest[] {
  return ofKind(objects, "Service").filter(
    (service) =>
      carries((service.metadata as { labels?: Labels }).labels, selector) &&
      specOf<{ ports: { name?: string }[] }>(service).ports.some(({ name }) => name === port),
  );
}

test("the platform's own monitor finds istiod", () => {
  const { selector, endpoints } = controlPlaneMonitorSpec("istio-system");
  for (const { objects } of rendered.filter(({ chart }) => chart === "istiod")) {
    expect(servicesWith(objects, selector.matchLabels, endpoints[0]?.port ?? "")).toHaveLength(1);
  }
});

test('namespaces that are held to the standard "restricted" admit the chart\'s pods', async () => {
  await rehearsal.startClusters(["one"]);
  const metadata = { name: "restricted", labels: { "pod-security.kubernetes.io/enforce": "restricted" } };
  rehearsal.kubectl("create -f -", { apiVersion: "v1", kind: "Namespace", metadata });
  rehearsal.kubectl("wait --for=create serviceaccount/default --namespace=restricted --timeout=60s");
  const { resources } = await planned("dev", {}, false);
  const classes = resources.filter(({ type }) => type.endsWith(":PriorityClass")).map(({ props }) => props);
  rehearsal.kubectl("create -f -", { apiVersion: "v1", kind: "List", items: classes });
  const restricted = rendered.filter(({ chart }) => chart === "cert-manager");
  const items = restricted.flatMap(({ objects }) =>
    podsOf(objects).map(({ spec, metadata: { labels } }, index) => ({
      ...{ apiVersion: "v1", kind: "Pod", metadata: { name: `pod-${index}`, namespace: "restricted", labels } },
      spec: { ...spec, serviceAccountName: "default" },
    })),
  );
  expect(items.length).toBeGreaterThan(6);
  rehearsal.kubectl("create --dry-run=server -f -", { apiVersion: "v1", kind: "List", items });
  const wrong = items.map((pod) => ({ ...pod, spec: { ...pod.spec, hostNetwork: true } })).slice(0, 1);
  expect(() =>
    rehearsal.kubectl("create --dry-run=server -f -", { apiVersion: "v1", kind: "List", items: wrong }),
  ).toThrow(/violates PodSecurity/);
});
