import { spawn } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as kubernetes from "@pulumi/kubernetes";
import { provideTools } from "../harness/tools";
import { run, TestRehearsal } from "./support";

// The commands of docs/operations/operations.md, and what a rehearsal with CHARTS=installed does.

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const chart = join(rehearsal.paths.root, "chart");
const kubectl = (command: string, input?: object) => rehearsal.kubectl(command, input);
let program: string;

const definition = (field: string) => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "widgets.example.com" },
  spec: {
    ...{ group: "example.com", scope: "Cluster", names: { kind: "Widget", plural: "widgets" } },
    versions: [
      {
        ...{ name: "v1", served: true, storage: true },
        schema: { openAPIV3Schema: { type: "object", properties: { [field]: { type: "string" } } } },
      },
    ],
  },
});

/** @param isReady otherwise its pod finds no node, and Helm waits. */
function writeChart(field: string, isReady: boolean): void {
  const labels = { app: "widgets" };
  const pod = {
    containers: [{ name: "main", image: "registry.example/widgets:1" }],
    ...(isReady ? {} : { nodeSelector: { nowhere: "true" } }),
  };
  const deployment = {
    ...{ apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "widgets" } },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
  };
  for (const folder of ["crds", "templates"]) mkdirSync(join(chart, folder), { recursive: true });
  writeFileSync(join(chart, "Chart.yaml"), JSON.stringify({ apiVersion: "v2", name: "widgets", version: "1.0.0" }));
  writeFileSync(join(chart, "crds/widgets.yaml"), JSON.stringify(definition(field)));
  writeFileSync(join(chart, "templates/deployment.yaml"), JSON.stringify(deployment));
}

const environment = { ...process.env, KUBECONFIG: rehearsal.paths.kubeconfig };
const helm = (...argv: string[]) => run(program, argv, { env: environment });
const pending = async () => (await helm("list", "--all-namespaces", "--pending", "--short")).output.trim();
const fields = () => kubectl("get crd widgets.example.com -o jsonpath={.spec.versions[0].schema}");

/** Kills Helm while it waits for the release's pods. */
async function killed(...argv: string[]): Promise<void> {
  const child = spawn(program, [...argv, "--wait"], { env: environment, stdio: "ignore" });
  const ended = new Promise((resolve) => child.on("close", resolve));
  while ((await pending()) === "") await sleep(200);
  child.kill("SIGKILL");
  await ended;
}

beforeAll(async () => {
  ({ helm: program } = await provideTools(["helm"]));
  await rehearsal.startClusters(["one"]);
});

afterAll(() => rehearsal.remove());

test("a release whose installation was killed is free again after it was uninstalled", async () => {
  writeChart("size", false);
  await killed("install", "widgets", chart);
  writeChart("size", true);
  expect((await helm("install", "widgets", chart)).output).toMatch(/cannot re-use a name that is still in use/);
  expect((await helm("uninstall", "widgets", "--namespace", "default")).code).toBe(0);
  expect(fields()).toContain("size");
  expect(await helm("install", "widgets", chart, "--wait")).toMatchObject({ code: 0 });
});

test("a release whose upgrade was killed is free again after it was rolled back", async () => {
  writeChart("size", false);
  await killed("upgrade", "widgets", chart);
  writeChart("size", true);
  expect((await helm("upgrade", "widgets", chart)).output).toMatch(/another operation .* is in progress/);
  expect((await helm("rollback", "widgets", "--namespace", "default")).code).toBe(0);
  expect(await helm("upgrade", "widgets", chart, "--wait")).toMatchObject({ code: 0 });
});

test("an upgrade leaves a chart's CRDs as they were, and kubectl upgrades them", async () => {
  writeChart("colour", true);
  expect(await helm("upgrade", "widgets", chart, "--wait")).toMatchObject({ code: 0 });
  expect(fields()).not.toContain("colour");
  const file = join(rehearsal.paths.root, "crds.yaml");
  writeFileSync(file, (await helm("show", "crds", chart)).output);
  kubectl(`apply --server-side --force-conflicts -f ${file}`);
  expect(fields()).toContain("colour");
});

test("a rehearsal installs a release by Helm, finds what it made, and removes it", async () => {
  writeChart("size", true);
  const release = async () => {
    const args = { name: "rehearsed", namespace: "rehearsed", createNamespace: true, chart, version: "1.0.0" };
    new kubernetes.helm.v3.Release("widgets", { ...args, atomic: true, values: { size: 1 } });
  };
  const stack = await rehearsal.stack("charts", release, { OMEGA_HELM: program });
  await stack.up();
  expect(kubectl("get deployment --namespace=rehearsed -o name")).toBe("deployment.apps/widgets");
  expect((await stack.preview({ refresh: true })).changeSummary).toEqual({ same: 2 });
  await stack.destroy();
  expect(kubectl("get deployment --namespace=rehearsed -o name")).toBe("");
});
