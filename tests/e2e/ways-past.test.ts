/**
 * Ordinary ways to get a bad workload past the policies of a new project. The engine, the API server and Helm's rendering are real.
 * The provider and the pods are simulated.
 */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";
import { provideTools } from "../harness/tools";
import { compile, createPlainProject } from "./plain-project";
import { type Outcome, run, succeeded, TestRehearsal } from "./support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const project = join(rehearsal.paths.root, "shop");
const type = "kubernetes:apps/v1:Deployment";
let command: string;
let environment: NodeJS.ProcessEnv;

const pulumi = (argv: string[], variables: NodeJS.ProcessEnv = {}): Promise<Outcome> =>
  run(command, [...argv, "--non-interactive"], { cwd: project, env: { ...environment, ...variables } });

const up = (way: string, flags: string[] = [], variables: NodeJS.ProcessEnv = {}): Promise<Outcome> =>
  pulumi(["up", "--yes", ...flags], { WAY: way, ...variables });

const automate = (way: string): Promise<Outcome> =>
  run(process.execPath, ["automation.js", "prod"], { cwd: project, env: { ...environment, WAY: way } });

/** The inputs in the stack's state, if it has the resource. */
async function storedInputs(name: string): Promise<object | undefined> {
  const exported = await succeeded(pulumi(["stack", "export"]));
  const { deployment } = JSON.parse(exported) as { deployment: { resources?: { urn: string; inputs: object }[] } };
  return deployment.resources?.find(({ urn }) => urn.endsWith(`::${name}`))?.inputs;
}

function writeChart(): void {
  const labels = { app: "blog" };
  const template = { metadata: { labels }, spec: { containers: [{ name: "blog", image: "blog:1.0.0" }] } };
  const spec = { replicas: 1, selector: { matchLabels: labels }, template };
  const deployment = { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "blog" }, spec };
  mkdirSync(join(project, "chart/templates"), { recursive: true });
  writeFileSync(join(project, "chart/Chart.yaml"), "apiVersion: v2\nname: blog\nversion: 1.0.0\n");
  writeFileSync(join(project, "chart/templates/blog.yaml"), JSON.stringify(deployment, undefined, 2));
}

beforeAll(async () => {
  ({ command, environment } = await createPlainProject(project, rehearsal.paths));
  const { helm } = await provideTools(["helm"]);
  environment.PATH = [environment.PATH, dirname(command), dirname(helm)].join(":");
  await rehearsal.startClusters(["local"]);
  compile(join(__dirname, "ways-past-program.ts"), join(project, "index.js"));
  compile(join(__dirname, "ways-past-automation.ts"), join(project, "automation.js"));
  writeChart();
});
afterAll(() => rehearsal.remove());

const configuredPack = ["--policy-pack", "pack", "--policy-pack-config", "omega-policies.json"];

const template = join(projectRoot, "templates/service/omega-policies.json");
const { pack } = JSON.parse(readFileSync(template, "utf8")) as { pack: object };

describe.each(["recommended", "strict"])("under the preset %s", (preset) => {
  beforeAll(async () => {
    writeFileSync(join(project, "omega-policies.json"), JSON.stringify({ pack: { ...pack, preset } }));
    await succeeded(pulumi(["stack", "init", "prod"]));
  });
  afterAll(() => succeeded(pulumi(["destroy", "--yes", "--skip-preview", "--remove"])));

  test.each<[way: string, flags: string[], policy: string]>([
    ["confirmed", [], "minimum-replicas"],
    ["awaited", [], "minimum-replicas"],
    ["secret", [], "minimum-replicas"],
    ["targeted", ["--target", `urn:pulumi:prod::shop::${type}::targeted`], "minimum-replicas"],
    ["unknown-variable", [], "minimum-replicas"],
    ["applied", [], "minimum-replicas"],
    ["no-preview", ["--skip-preview"], "minimum-replicas"],
    ["unknown-spec", [], "minimum-replicas"],
    ["transformed", ["--skip-preview"], "minimum-replicas"],
    ["release", ["--skip-preview"], "minimum-replicas"],
    ["weaker-pack", ["--policy-pack", "pack"], "bulkhead-limits"],
  ])("the way %s with the flags %j is refused by %s before the workload exists", async (way, flags, policy) => {
    const { code, output } = await up(way, flags);
    expect(output).toContain(`[mandatory] ${policy}: ${way}`);
    expect(code).not.toBe(0);
    expect(await storedInputs(way)).toBeUndefined();
  });

  test("--policy-pack with the project's configuration takes over, and refuses one replica without a preview", async () => {
    const { code, output } = await up("with-pack", ["--skip-preview", ...configuredPack]);
    expect(output).toMatch(/\[mandatory\].* minimum-replicas .*with-pack/);
    expect(output).not.toMatch(/checks itself too|The policies refuse/);
    expect(code).not.toBe(0);
    expect(await storedInputs("with-pack")).toBeUndefined();
  });

  test("the Automation API doesn't create a Deployment with one replica", async () => {
    const { code, output } = await automate("automation");
    expect(output).toContain("[mandatory] minimum-replicas: automation");
    expect(code).toBe(1);
    expect(await storedInputs("automation")).toBeUndefined();
  });

  test("the Automation API creates a Deployment that a LimitRange could still limit, and then fails", async () => {
    const { code, output } = await automate("automation-unlimited");
    expect(output).toContain("[mandatory] bulkhead-limits: automation-unlimited");
    expect(code).toBe(1);
    expect(await storedInputs("automation-unlimited")).toBeDefined();
  });

  test("a Deployment whose autoscaler and LimitRange come after it passes without a preview", async () => {
    await succeeded(up("completed", ["--skip-preview"]));
    expect(await storedInputs("completed")).toBeDefined();
  });

  test("a deployed Deployment keeps its two replicas when the program drops the number, or sets 1 without a preview", async () => {
    await succeeded(up("changed", ["--skip-preview"], { REPLICAS: "2" }));
    const dropped = await up("changed");
    const lowered = await up("changed", ["--skip-preview", "--continue-on-error"], { REPLICAS: "1" });
    for (const { code, output } of [dropped, lowered]) {
      expect(output).toContain("[mandatory] minimum-replicas: changed");
      expect(code).not.toBe(0);
    }
    expect(await storedInputs("changed")).toMatchObject({ spec: { replicas: 2 } });
  });
});
