/** Components with hooks, constructed in the provider as for a program in another language. */

import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { projectRoot } from "../../cli/shared/paths";
import { LiteralCli } from "./literal";
import { installPlugin } from "./packed";
import { run, succeeded, TestRehearsal } from "./support";

jest.setTimeout(1_200_000);

const rehearsal = new TestRehearsal();
const project = join(rehearsal.paths.root, "twins");
let cli: LiteralCli;

/** It registers what an SDK for Python or Go would. */
const program = `const { ComponentResource } = require("@pulumi/pulumi");
for (const namespace of process.env.NAMESPACES.split(",")) {
  const parent = new ComponentResource("demo:index:" + namespace, namespace);
  const args = { namespace, image: "registry.example.com/web:1.0.0", inMesh: false };
  const isRemote = true;
  new ComponentResource("omega:index:AgenticService", "web", args, { parent }, isRemote);
}`;

interface State {
  deployment: { resources: { urn: string; type: string; resourceHooks?: Record<string, string[]> }[] };
}

/** Updates the stack, and returns the names of each Deployment's hooks. */
async function hooksAfterUpdate(namespaces: string): Promise<Record<string, string[]>> {
  const env = { ...cli.withHosts, NAMESPACES: namespaces };
  await succeeded(run("pulumi", ["up", "--yes", "--non-interactive"], { cwd: project, env }));
  await succeeded(cli.run(project, "stack", "export", "--file", "state.json"));
  const { deployment } = JSON.parse(readFileSync(join(project, "state.json"), "utf8")) as State;
  const workloads = deployment.resources.filter(({ type }) => type.endsWith(":Deployment"));
  return Object.fromEntries(
    workloads.map(({ urn, resourceHooks = {} }) => [urn, Object.values(resourceHooks).flat().sort()]),
  );
}

beforeAll(async () => {
  const path = await installPlugin(rehearsal.paths.root);
  await rehearsal.startClusters(["one"]);
  for (const namespace of ["shop", "office"]) rehearsal.kubectl(`create namespace ${namespace}`);
  cli = await LiteralCli.of(rehearsal);
  mkdirSync(project);
  symlinkSync(join(projectRoot, "node_modules"), join(project, "node_modules"));
  const plugins = { providers: [{ name: "omega", path }] };
  writeFileSync(
    join(project, "Pulumi.yaml"),
    stringify({ name: "twins", runtime: "nodejs", main: "index.js", plugins }),
  );
  writeFileSync(join(project, "package.json"), "{}");
  writeFileSync(join(project, "index.js"), program);
  await succeeded(cli.run(project, "stack", "init", "dev"));
});
afterAll(() => rehearsal.remove());

test("two components may have one name below different parents, and their hooks keep their names", async () => {
  const first = await hooksAfterUpdate("shop,office");
  const names = new Set(Object.values(first).flat());
  // For the start, the end and the failure of each rollout.
  expect(names.size).toBe(2 * 3);
  expect(await hooksAfterUpdate("office,shop")).toEqual(first);
});
