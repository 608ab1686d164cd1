/** The seven classes under the real engine: protected, exported, and updated by target. The providers are simulated. */

import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compile } from "../../cli/plan/compile";
import { projectRoot } from "../../cli/shared/paths";
import { confidential, type Edit } from "../components/connected/bookshop";
import { LiteralCli } from "./literal";
import { type Outcome, run, succeeded, TestRehearsal } from "./support";

jest.setTimeout(900_000);

const rehearsal = new TestRehearsal();
const project = join(rehearsal.paths.root, "books");
let cli: LiteralCli;

function up(edit: Edit | undefined, ...argv: string[]): Promise<Outcome> {
  const env = { ...cli.withHosts, EDIT: edit, PULUMI_SKIP_CHECKPOINTS: "true" };
  return run("pulumi", ["up", "--yes", "--skip-preview", "--non-interactive", ...argv], { cwd: project, env });
}

const imageOf = (service: string): string =>
  rehearsal.kubectl(`-n books get deployment ${service} -o jsonpath={.spec.template.spec.containers[0].image}`);

beforeAll(async () => {
  await rehearsal.startClusters(["one"]);
  cli = await LiteralCli.of(rehearsal);
  mkdirSync(project);
  symlinkSync(join(projectRoot, "node_modules"), join(project, "node_modules"));
  writeFileSync(join(project, "Pulumi.yaml"), "name: books\nruntime: nodejs\nmain: index.js\n");
  writeFileSync(join(project, "package.json"), "{}");
  await compile(join(__dirname, "classes-program.ts"), join(project, "index.js"));
  await succeeded(cli.run(project, "stack", "init", "dev"));
  await succeeded(up(undefined));
});
afterAll(() => rehearsal.remove());

test("each class can be exported, and the outputs have no secret in plain text", async () => {
  const outputs = await succeeded(cli.run(project, "stack", "output", "--json"));
  expect(Object.keys(JSON.parse(outputs))).toEqual(["cache", "database", "edge", "events", "gateway", "mesh", "web"]);
  const secrets = JSON.parse(rehearsal.kubectl("get secrets --all-namespaces -o json")) as {
    items: { data?: { password?: string } }[];
  };
  const passwords = secrets.items.flatMap(({ data }) => data?.password ?? []);
  expect(passwords).not.toEqual([]);
  const texts = [confidential, btoa(confidential), ...passwords, ...passwords.map((each) => atob(each))];
  expect(texts.filter((text) => outputs.includes(text))).toEqual([]);
});

test("--target of a Deployment releases only that service", async () => {
  await succeeded(up("new image", "--target", "**:Deployment::web-deployment"));
  expect([imageOf("web"), imageOf("stock")]).toEqual([
    expect.stringMatching(/1\.1\.0$/),
    expect.stringMatching(/1\.0\.0$/),
  ]);
});

test("`protect` lets a service give up its stores, in two updates", async () => {
  expect(await succeeded(up("no uses"))).toContain("Run pulumi up again");
  await succeeded(up("no uses"));
  expect(rehearsal.kubectl("-n books get secret database-login-web --ignore-not-found")).toBe("");
});

test("--target of a new service names what else it needs, and makes up no password", async () => {
  const { code, output } = await up("new service", "--target", "**::reports*");
  expect(output).toContain("not specified in --target list");
  expect(output).not.toContain("TypeError");
  expect(code).not.toBe(0);
  expect(rehearsal.kubectl("-n books get secret database-login-reports --ignore-not-found")).toBe("");
});

test("`protect` lets a new service use the stores", async () => {
  await succeeded(up("new service"));
  expect(imageOf("reports")).toMatch(/reports/);
});

test("`protect` refuses to remove a service", async () => {
  const { code, output } = await cli.run(project, "preview");
  expect(output).toMatch(/::reports-\S*" cannot be deleted/);
  expect(code).not.toBe(0);
});
