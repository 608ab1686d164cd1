import { symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseAllDocuments, stringify } from "yaml";
import { allDefinitions } from "../../../cli/rehearsal/cluster/definitions";
import { commandFile, projectRoot } from "../../../cli/shared/paths";
import { valueAtPath } from "../../../cli/shared/property-path";
import { type NeedName, operatorNeeds } from "../../../components/foundation/operators/needs";
import { LocalClusters } from "../../harness/clusters";
import { provideTools } from "../../harness/tools";
import { plannedSections } from "../../stacks/planned";
import { run, succeeded } from "../support";

// `doctor` on an API server with the pods and ConfigMaps that the real charts of Istio and cert-manager render. The pods don't run.
// The checks of the other operators have only unit tests.

jest.setTimeout(600_000);

const cluster = new LocalClusters();
const folder = cluster.paths.root;
let kubectl = "";

const charts = [
  ["istio-istiod", "istio-system", "istio-charts", "manifests/charts/istio-control/istio-discovery"],
  ["cert-manager", "cert-manager", "cert-manager-chart", "deploy/charts/cert-manager"],
] as const;

const sections = {
  ...{ scope: "single", environment: "dev", regions: [{ name: "home" }], cache: {} },
  observability: { backend: { host: "telemetry.example.com" } },
  gateway: {
    ...{ hosts: ["shop.example.com"], sources: ["internet"], acme: { email: "web@example.com" } },
    authentication: { issuer: "https://id.example.com", audiences: ["shop"], jwksUri: "https://id.example.com/keys" },
  },
  services: [{ name: "web", image: "web:1", cache: {}, routes: [{ path: "/" }] }],
};

beforeAll(async () => {
  ({ kubectl } = (await cluster.startClusters(["home"], allDefinitions())).tools);
  const own = { ...sections, operators: { istio: false, certManager: false } };
  const config = Object.fromEntries(Object.entries(own).map(([key, value]) => [`omega:${key}`, value]));
  writeFileSync(join(folder, "Pulumi.dev.yaml"), stringify({ config }));
  writeFileSync(join(folder, "Pulumi.yaml"), "name: shop\nruntime: nodejs\n");
  const program = `import { platform } from ${JSON.stringify(join(projectRoot, "stacks"))};`;
  writeFileSync(join(folder, "index.ts"), `${program}\nexport = () => platform(${JSON.stringify(folder)});\n`);
  symlinkSync(join(projectRoot, "node_modules"), join(folder, "node_modules"));
  for (const [, namespace] of charts) cluster.kubectl(`create namespace ${namespace}`);
});
afterAll(() => cluster.remove());

/** Gives the cluster each chart's ConfigMaps, and a pod of each of its Deployments. */
async function install(valuesOf: (release: string) => unknown): Promise<void> {
  const tools = await provideTools(["helm", "istio-charts", "cert-manager-chart"]);
  for (const [release, namespace, tool, path] of charts) {
    const values = join(folder, "values.json");
    writeFileSync(values, JSON.stringify(valuesOf(release)));
    const argv = ["template", release, join(tools[tool], path), "--namespace", namespace, "--values", values];
    const objects = parseAllDocuments(await succeeded(run(tools.helm, argv))).map((document) => document.toJS());
    const pods = objects
      .filter((object) => object?.kind === "Deployment")
      .map(({ metadata: { name }, spec: { template } }) => ({
        ...{ apiVersion: "v1", kind: "Pod", metadata: { ...template.metadata, name } },
        spec: { ...template.spec, priorityClassName: undefined },
      }));
    const others = objects.filter((object) => ["ServiceAccount", "ConfigMap"].includes(object?.kind));
    cluster.kubectl(`delete pods --all --force --namespace=${namespace}`);
    const items = [...others, ...pods];
    cluster.kubectl(`apply --server-side --namespace=${namespace} -f -`, { apiVersion: "v1", kind: "List", items });
  }
}

/** The level of each need that `doctor` names. */
async function namedNeeds(): Promise<Partial<Record<NeedName, string>>> {
  const env = { ...process.env, PATH: dirname(kubectl), KUBECONFIG: cluster.paths.kubeconfig };
  const { output } = await run(process.execPath, [commandFile, "doctor", "--stack=dev"], { cwd: folder, env });
  expect(output).toMatch(/^Stack dev in the context home/m);
  expect(output).not.toContain("can't read");
  const named = Object.entries(operatorNeeds).flatMap(([name, { demand }]) => {
    const line = output.split("\n").find((each) => each.includes(demand));
    return line === undefined ? [] : [[name, line.split(":")[0]]];
  });
  return Object.fromEntries(named);
}

test("with the charts' defaults doctor names what the stack needs of them", async () => {
  await install(() => ({}));
  expect(await namedNeeds()).toEqual({
    istioCni: "error",
    istioTracing: "error",
    istioStatistics: "error",
    istioKeys: "warning",
    certManagerGatewayApi: "error",
  });
});

test("with the values that another stack would give them it names nothing", async () => {
  const { resources } = await plannedSections("other", sections, false);
  const releases = resources.filter(({ type }) => type.endsWith(":Release")).map(({ props }) => props);
  await install((release) =>
    valueAtPath(
      releases.find(({ name }) => name === release),
      "values",
    ),
  );
  expect(await namedNeeds()).toEqual({});
});
