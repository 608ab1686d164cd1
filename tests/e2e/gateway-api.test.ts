import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { charts, referenceOf } from "../../components/foundation/operators/charts";
import { waitFor } from "../../cli/rehearsal/cluster/api/wait";
import { provideTools } from "../harness/tools";
import { run, succeeded, TestRehearsal } from "./support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const kubectl = (command: string, input?: object) => rehearsal.kubectl(command, input);
const { chart: name, namespace } = charts.gatewayApi;
const chart = referenceOf(charts.gatewayApi);
const uids = () => kubectl("get crd -o jsonpath={.items[*].metadata.uid}").split(" ").sort();
const route = () => kubectl("get httproute/shop -o jsonpath={.metadata.uid}");

let program: string;
const helm = (...argv: string[]) => {
  const env = { ...process.env, KUBECONFIG: rehearsal.paths.kubeconfig };
  return succeeded(run(program, [...argv, "--namespace", namespace], { env }));
};

beforeAll(async () => {
  ({ helm: program } = await provideTools(["helm"]));
  await rehearsal.startClusters(["one"]);
  // Version 0.1.0 installed another project's chart, with the same definitions and annotation.
  const former = join(rehearsal.paths.root, "former");
  cpSync(chart, former, { recursive: true });
  writeFileSync(join(former, "Chart.yaml"), JSON.stringify({ apiVersion: "v2", name, version: "1.2.3" }));
  await helm("install", name, former, "--create-namespace");
  // Helm doesn't wait until the API server knows them.
  const known = () => kubectl("api-resources --api-group=gateway.networking.k8s.io --output=name");
  await waitFor("the definitions", async () => known().includes("httproutes"), 120);
  kubectl("create -f -", {
    ...{ apiVersion: "gateway.networking.k8s.io/v1", kind: "HTTPRoute" },
    ...{ metadata: { name: "shop", namespace: "default" }, spec: { parentRefs: [{ name: "edge" }] } },
  });
});

afterAll(() => rehearsal.remove());

test("an update to the platform's own chart leaves definitions and routes where they are", async () => {
  const before = [uids(), route()];
  await helm("upgrade", name, chart);
  expect([uids(), route()]).toEqual(before);
  expect(JSON.parse(await helm("list", "--output", "json"))).toEqual([
    expect.objectContaining({ chart: `${name}-${charts.gatewayApi.version}`, status: "deployed" }),
  ]);
});

test("they outlive the release", async () => {
  const before = [uids(), route()];
  await helm("uninstall", name);
  expect([uids(), route()]).toEqual(before);
});
