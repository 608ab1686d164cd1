import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../plan/shared/paths";
import { filesWith, formsOf } from "./leaks";
import { LiteralCli } from "./literal";
import { succeeded, TestRehearsal } from "./support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
afterAll(() => rehearsal.remove());

test("pulumi up refuses a value that was set with --secret in a section, and writes it nowhere", async () => {
  const project = join(rehearsal.paths.root, "shop");
  mkdirSync(project, { recursive: true });
  symlinkSync(join(projectRoot, "node_modules"), join(project, "node_modules"));
  const files = {
    "Pulumi.yaml": "name: shop\nruntime: { name: nodejs, options: { typescript: false } }\n",
    "Pulumi.dev.yaml": "config:\n  omega:services: [{ name: api, image: registry.example.com/api:1.0.0 }]\n",
    "package.json": "{}",
    "index.js": `require("tsx/cjs");
      module.exports = () => require(${JSON.stringify(join(projectRoot, "stacks"))}).platform(__dirname);`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  const cli = await LiteralCli.of(rehearsal, ["pulumi-language-nodejs"]);
  const canary = "canary-that-nobody-should-see";
  await succeeded(cli.run(project, "stack", "init", "dev"));
  const key = "omega:services[0].configuration.LICENCE";
  await succeeded(cli.run(project, "config", "set", "--secret", "--path", key, canary));

  const { code, output } = await cli.run(project, "up", "--yes", "--skip-preview");
  expect(output).toContain("services[0].configuration.LICENCE: has an encrypted value");
  expect(output).not.toContain(canary);
  expect(code).not.toBe(0);
  expect(filesWith(rehearsal.paths.state, formsOf(canary))).toEqual([]);
});
