/** Pulumi's own CLI and SDK, and a real API server. The provider and the pods are simulated. */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compile } from "../plain-project";
import { type Outcome, ProjectCopy, run, succeeded } from "../support";

jest.setTimeout(900_000);

const project = new ProjectCopy();
/** A bundle finds the components' files two folders above itself. */
const folder = join(project.root, "programs/shop");
const onlyWeb = ["--target", "**:Deployment::web-deployment"];
let variables: string;
let releases = 0;

function pulumi(argv: string[], further: Record<string, string> = {}): Promise<Outcome> {
  const script = [variables, "unset PULUMI_OPTION_CONFIG_FILE", 'exec pulumi "$@"'].join("\n");
  const env = project.environment({ PULUMI_SKIP_CHECKPOINTS: "true", ...further });
  return run("sh", ["-c", script, "sh", ...argv, "--non-interactive"], { cwd: folder, env });
}

/** Each update has a new image for `web`. */
function up(edits: string, flags: string[] = []): Promise<Outcome> {
  releases += 1;
  return pulumi(["up", "--stack=dev", "--yes", "--skip-preview", ...flags], {
    EDITS: edits,
    VERSION: `1.0.${releases}`,
  });
}

const inShop = (...argv: string[]): Promise<string> => project.kubectl("-n", "shop", ...argv);
const specOf = (object: string): Promise<string> => inShop("get", object, "-o", "jsonpath={.spec}");

async function expectHotfix(edits: string): Promise<void> {
  await succeeded(up(edits, onlyWeb));
  expect(await specOf("deployment/web")).toContain(`web:1.0.${releases}"`);
}

beforeAll(async () => {
  mkdirSync(folder, { recursive: true });
  compile(join(__dirname, "targets-program.ts"), join(folder, "index.js"));
  const runtime = { name: "nodejs", options: { typescript: false } };
  writeFileSync(join(folder, "Pulumi.yaml"), JSON.stringify({ name: "shop", runtime, main: "index.js" }));
  writeFileSync(join(folder, "package.json"), "{}");
  variables = await project.exports("hello");
  expect(variables).toContain("KUBECONFIG");
  await succeeded(pulumi(["stack", "init", "dev"]));
  await succeeded(up(""));
});
afterAll(() => project.remove());

test("components that wait for each other are named, and nothing is deleted", async () => {
  const objects = (): Promise<string> => inShop("get", "deployments,services,networkpolicies", "-o", "name");
  const before = await objects();
  const { code, output } = await up("cycle");
  expect(code).not.toBe(0);
  expect(output).toContain('Service "web" waits for Job "check"');
  expect(output).toContain('Job "check" waits for Service "web"');
  expect(output).not.toMatch(/deleting(?! original)|still active/);
  expect(await objects()).toBe(before);
});

test("--target works after a call was added", async () => {
  await succeeded(up("call"));
  await expectHotfix("call");
});

test.each([[[]], [["--continue-on-error"]]])("a failed release keeps its rights, with the flags %j", async (flags) => {
  await inShop("create", "quota", "no-pods", "--hard=pods=0");
  const full = JSON.stringify({ status: { hard: { pods: "0" }, used: { pods: "0" } } });
  await inShop("patch", "quota/no-pods", "--subresource=status", "--type=merge", "-p", full);
  const { output } = await up("impatient", flags);
  await inShop("delete", "quota/no-pods");
  expect(output).toContain(`The Deployment "web" didn't become ready in time`);
  expect(output).not.toContain("wait for each other");
  expect(await specOf("networkpolicy/stock")).toContain('"web"');
  expect(await specOf("authorizationpolicy/stock-from-web")).toContain("web");
  expect(await specOf("sidecar/web")).toContain("stock.shop");
});

test("--target works before and after the update that removes a call", async () => {
  await expectHotfix("");
  await succeeded(up(""));
  expect(await specOf("networkpolicy/stock")).not.toContain('"web"');
  await expectHotfix("");
});

test("--target works between the two updates that swap a relation", async () => {
  await succeeded(up("host"));
  expect(await succeeded(up("call"))).toContain("Run pulumi up again");
  await expectHotfix("call");
});

test("a removed service loses its own paths after its Deployment", async () => {
  const output = await succeeded(up("removed"));
  expect(output).toMatch(/web-deployment deleted.*web-network-policy deleting/s);
  expect(output).toMatch(/web-deployment deleted.*web-sidecar deleting/s);
});
