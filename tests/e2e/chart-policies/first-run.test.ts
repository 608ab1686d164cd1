/** The README's configuration in a new project. The engine and Helm are real, and the provider is simulated. */

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { projectRoot } from "../../../cli/shared/paths";
import { provideTools } from "../../harness/tools";
import { allBroken, brokenPromises, type Changes, probe, promisedDeployment } from "../../policies/promised-deployment";
import { compile, createPlainProject } from "../plain-project";
import { type Outcome, run, succeeded, TestRehearsal } from "../support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const project = join(rehearsal.paths.root, "shop");
const readme = readFileSync(join(projectRoot, "README.md"), "utf8");
const ofReadme = JSON.parse(/echo '(.*)' > omega-policies\.json/.exec(readme)?.[1] ?? "") as object;
let command: string;
let helm: string;
let environment: NodeJS.ProcessEnv;

function preview(deployments: object[], variables: NodeJS.ProcessEnv = {}, levels: object = {}): Promise<Outcome> {
  writeFileSync(join(project, "omega-policies.json"), JSON.stringify({ ...ofReadme, ...levels }));
  const argv = ["preview", "--policy-pack", "pack", "--policy-pack-config", "omega-policies.json", "--non-interactive"];
  const env = { ...environment, OMEGA_HELM: helm, DEPLOYMENTS: JSON.stringify(deployments), ...variables };
  return run(command, argv, { cwd: project, env });
}

/** A chart in which no value changes the Deployment. */
async function packagedChart(changes: Changes): Promise<string> {
  const folder = join(project, "chart");
  mkdirSync(join(folder, "templates"), { recursive: true });
  writeFileSync(join(folder, "Chart.yaml"), "apiVersion: v2\nname: shop\nversion: 1.0.0\n");
  writeFileSync(join(folder, "templates/cart.yaml"), stringify(promisedDeployment("cart", changes)));
  await succeeded(run(helm, ["package", folder], { cwd: project, env: environment }));
  return "shop-1.0.0.tgz";
}

/** The policy and the resource of each mandatory violation, from the engine's headings. */
function stopping({ output }: Outcome): string[] {
  const headings = output.matchAll(/\[mandatory\].* ([a-z-]+) +\(\S+: (\S+)\)/g);
  return [...headings].map(([, policy, resource]) => `${policy} ${resource}`).sort();
}

beforeAll(async () => {
  ({ command, environment } = await createPlainProject(project, rehearsal.paths));
  ({ helm } = await provideTools(["helm"]));
  compile(join(__dirname, "first-run-program.ts"), join(project, "index.js"));
  await succeeded(run(command, ["stack", "init", "prod"], { cwd: project, env: environment }));
});
afterAll(() => rehearsal.remove());

test("each broken promise fails, also in a packaged chart", async () => {
  const deployments = brokenPromises.map(([policy, changes]) => promisedDeployment(`no-${policy}`, changes));
  const outcome = await preview(deployments, { CHART: await packagedChart(allBroken) });
  const expected = brokenPromises.flatMap(([policy]) => [`${policy} no-${policy}`, `${policy} shop`]);
  expect(stopping(outcome)).toEqual(expected.sort());
  expect(outcome.code).not.toBe(0);
});

test("the report for three workloads that break all promises fits 50 rows of 120 columns", async () => {
  const outcome = await preview(["api", "web", "worker"].map((name) => promisedDeployment(name, allBroken)));
  expect(stopping(outcome)).toHaveLength(9);
  const list = /^Policies:[^]*?\n\n/m.exec(outcome.output)?.[0] ?? "";
  expect(list).toMatch(/Fix: set spec\.replicas.* to 2/);
  expect(list).toContain(
    "Fix: give the container a readinessProbe, and a livenessProbe with a higher failureThreshold",
  );
  expect(list).toContain("Fix: set resources.limits.memory");
  const notes = new Set(outcome.output.match(/omega-policies: .*/g));
  const rows = [...list.split("\n"), ...notes].reduce((sum, line) => sum + Math.ceil(line.length / 120), 0);
  expect(rows).toBeLessThanOrEqual(50);
});

test("those fixes end the violations, and the report's command shows what strict would add", async () => {
  const fixed = { container: { livenessProbe: { ...probe, failureThreshold: 6 } } };
  const deployments = [promisedDeployment("good"), promisedDeployment("fixed", fixed)];
  const CHART = await packagedChart(fixed);
  const output = await succeeded(preview(deployments, { CHART }));
  expect(output).toMatch(/shop\/cart +Deployment +passed +passed +passed/);
  const { length } = stopping(await preview(deployments, { CHART, OMEGA_STRICT_POLICIES: "true" }));
  expect(output).toContain(`The preset strict would add ${length} mandatory violations.`);
});

test("a policy's own level wins, and a missing Helm stops its release", async () => {
  const variables = { CHART: await packagedChart({}), OMEGA_HELM: join(project, "missing") };
  const levels = { "hardened-containers": "mandatory", "minimum-replicas": "advisory" };
  const outcome = await preview([promisedDeployment("web", { replicas: 1 })], variables, levels);
  expect(stopping(outcome)).toEqual(["checked-workloads shop", "hardened-containers web"]);
  expect(outcome.output).toMatch(/\[advisory\].* minimum-replicas/);
});

test("a single PostgreSQL is reported once, and remediate beside a level for all stops a release", async () => {
  const levels = { all: "advisory", "minimum-replicas": "remediate", "redundant-stores": "mandatory" };
  const outcome = await preview([], { INSTANCES: "1" }, levels);
  expect(stopping(outcome)).toEqual(["minimum-replicas notes"]);
});
