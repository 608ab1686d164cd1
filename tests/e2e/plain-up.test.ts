/** A new project under the real engine and the SDK's own runner, without `--policy-pack`. The providers are simulated. */

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";
import { compile, createPlainProject, useTemplate } from "./plain-project";
import { type Outcome, run, succeeded, TestRehearsal } from "./support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const project = join(rehearsal.paths.root, "shop");
const pack = join(project, "pack");
const template = join(projectRoot, "templates/service");
let command: string;
let environment: NodeJS.ProcessEnv;

const write = (file: string, text: string): void => writeFileSync(join(project, file), text);

const pulumi = (argv: string[], variables: NodeJS.ProcessEnv = {}): Promise<Outcome> =>
  run(command, [...argv, "--non-interactive"], { cwd: project, env: { ...environment, ...variables } });

async function storedNames(stack: string): Promise<string[]> {
  const exported = await succeeded(pulumi(["stack", "export", "--stack", stack]));
  const { deployment } = JSON.parse(exported) as { deployment: { resources?: { urn: string }[] } };
  return (deployment.resources ?? []).map(({ urn }) => urn.replace(/.*::/, ""));
}

beforeAll(async () => {
  ({ command, environment } = await createPlainProject(project, rehearsal.paths));
});
afterAll(() => rehearsal.remove());

describe("any program", () => {
  const onlyLogs = { all: "disabled", "ending-logs": "mandatory", pack: { enforceVersion: "latest" } };
  const violation = /ending-logs: audit \(/g;

  beforeAll(async () => {
    compile(join(__dirname, "plain-up-program.ts"), join(project, "index.js"));
    await succeeded(pulumi(["stack", "init", "logs"]));
  });
  beforeEach(() => write("omega-policies.json", JSON.stringify(onlyLogs)));

  test("is stopped before anything changes, also by a resource that it registers late", async () => {
    const { code, output } = await pulumi(["up", "--yes"]);
    expect(output).toContain("The policies refuse this stack. Nothing was changed.");
    expect(output.match(violation)).toHaveLength(1);
    expect(output).not.toMatch(/^ +at /m);
    expect(code).not.toBe(0);
    expect(await storedNames("logs")).toEqual([]);
  });

  test("leaves the report to --policy-pack", async () => {
    const flags = ["--policy-pack", pack, "--policy-pack-config", "omega-policies.json"];
    const { code, output } = await pulumi(["preview", ...flags]);
    expect(output).not.toContain("The policies refuse");
    expect(output.match(violation)).toHaveLength(1);
    expect(code).not.toBe(0);
  });

  test("checks itself too if --policy-pack lacks the project's configuration", async () => {
    const { code, output } = await pulumi(["preview", "--policy-pack", pack]);
    expect(output).toContain("Fix: add --policy-pack-config omega-policies.json");
    expect(output).toContain("The policies refuse this stack.");
    expect(code).not.toBe(0);
  });

  test.each(["stack", "resource"])("is checked as a transform of the %s leaves it", async (owner) => {
    expect(await succeeded(pulumi(["preview"], { TRANSFORM: owner }))).toContain("No violations in");
  });

  test("names a mistake in the configuration", async () => {
    write("omega-policies.json", '{ "ending-log": "advisory" }');
    const { code, output } = await pulumi(["preview"]);
    expect(output).toContain("omega-policies.json: no such policy: ending-log");
    expect(code).not.toBe(0);
  });

  test("is refused before its resource is created with --skip-preview", async () => {
    const { code, output } = await pulumi(["up", "--yes", "--skip-preview"]);
    expect(output).toContain("The policies refuse this resource. It wasn't created or changed.");
    expect(code).not.toBe(0);
    expect(await storedNames("logs")).not.toContain("audit");
  });

  test("passes with the baseline of its export", async () => {
    await succeeded(pulumi(["up", "--yes", "--skip-preview"], { OMEGA_SKIP_POLICIES: "true" }));
    compile(join(projectRoot, "policies/cli.ts"), join(pack, "cli.js"));
    await succeeded(pulumi(["stack", "export", "--file", "state.json"]));
    const terms = ["--until", "2999-01-01", "--reason", "there before", "--config", "omega-policies.json"];
    const baseline = run(process.execPath, ["pack/cli.js", "baseline", "state.json", ...terms], { cwd: project });
    write("omega-policies.json", await succeeded(baseline));
    const output = await succeeded(pulumi(["up", "--yes"]));
    expect(output.match(/1 exempt violation/g)).toHaveLength(1);
  });

  test("says so when it is switched off", async () => {
    const output = await succeeded(pulumi(["preview"], { OMEGA_SKIP_POLICIES: "true" }));
    expect(output).toContain("because OMEGA_SKIP_POLICIES is set");
  });
});

test("the template refuses a production service with one replica, until a person gives a reason", async () => {
  await rehearsal.startClusters(["local"]);
  await useTemplate(project);
  cpSync(join(template, "omega-policies.json"), join(project, "omega-policies.json"));
  await succeeded(pulumi(["stack", "init", "prod"]));
  const start = readFileSync(join(project, "Pulumi.prod.yaml"), "utf8");
  const web = { name: "web", image: "registry.example.com/web:1.0.0", replicas: 1 };
  const configure = (service: object): void =>
    write("Pulumi.prod.yaml", `${start}config: ${JSON.stringify({ "omega:services": [service] })}\n`);

  configure(web);
  const { code, output } = await pulumi(["up", "--yes"]);
  expect(output).toMatch(/\[mandatory\] minimum-replicas: web-deployment .*exceptions\.singleReplica/);
  expect(code).not.toBe(0);
  expect(await storedNames("prod")).toEqual([]);

  const withPack = await pulumi(["preview", "--policy-pack", pack, "--policy-pack-config", "omega-policies.json"]);
  expect(withPack.output).toMatch(/omega-policies: web-deployment +Deployment +failed +passed +passed/);
  expect(withPack.output.match(/nobody has said why/g)).toHaveLength(1);

  configure({ ...web, exceptions: { singleReplica: "its licence allows one process" } });
  expect(await succeeded(pulumi(["up", "--yes"]))).toMatch(/web-deployment +Deployment +exempt/);
  expect(await storedNames("prod")).toContain("web-deployment");
});

test("a mistake in the template's stack file is refused within a small heap", async () => {
  await useTemplate(project);
  await succeeded(pulumi(["stack", "init", "mistaken"]));
  const start = readFileSync(join(project, "Pulumi.mistaken.yaml"), "utf8");
  write("Pulumi.mistaken.yaml", `${start}config: { "omega:services": [{ name: web }] }\n`);
  const { code, output } = await pulumi(["up", "--yes"], { NODE_OPTIONS: "--max-old-space-size=512" });
  expect(output).toContain("Pulumi.mistaken.yaml has 1 error");
  expect(output).not.toContain("out of memory");
  expect(code).not.toBe(0);
});
