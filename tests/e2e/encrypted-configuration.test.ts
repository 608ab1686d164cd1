import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { commandFile, projectRoot } from "../../cli/shared/paths";
import { engineEnvironment } from "../../cli/rehearsal/pulumi/session";
import { rehearsalPlaces } from "../../cli/rehearsal/shared/paths";
import { provideTools } from "../harness/tools";
import { filesWith, formsOf } from "./leaks";
import { LiteralCli } from "./literal";
import { run, succeeded, TestRehearsal } from "./support";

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
  const cli = await LiteralCli.of(rehearsal);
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

test("a rehearsed pull request gets the secrets chosen for previews, and is told of those that only its parent has", async () => {
  const project = join(rehearsal.paths.root, "notes");
  mkdirSync(project);
  const files = {
    "Pulumi.yaml": "name: notes\nruntime: nodejs\n",
    "Pulumi.dev.yaml": "config:\n  omega:services: [{ name: web, image: registry.example.com/web:1.0.0 }]\n",
    "Pulumi.preview.yaml": "config: { omega:inherits: dev, omega:preview: true }\n",
    "index.js": "",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  const options = { cwd: project, env: { ...process.env, OMEGA_REHEARSAL_DIR: undefined } };
  const omega = (...argv: string[]) => run(process.execPath, [commandFile, "rehearse", ...argv], options);
  const choose = (stack: string, name: string, value: string) =>
    succeeded(omega("config", "set", "--stack", stack, "--secret", "--path", `omega:secrets.web.${name}`, value));
  /** As the engine gets it. */
  async function valueOf(name: string): Promise<string> {
    // Each command writes the stack's file first.
    await omega("config", "get", "--stack", "pr-1", "none");
    const paths = rehearsalPlaces(join(project, ".rehearsal"));
    const { pulumi } = await provideTools(["pulumi"]);
    const env = {
      ...process.env,
      ...engineEnvironment(paths, { pulumi, customResourceDefinitions: "", kubeconfig: "" }),
    };
    const argv = ["config", "get", "--stack", "pr-1", "--path", `omega:secrets.web.${name}`];
    return succeeded(run(pulumi, argv, { cwd: join(paths.root, "stacks/notes/pr-1"), env }));
  }

  await choose("preview", "TOKEN", "first\nline");
  expect(await valueOf("TOKEN")).toBe("first\nline\n");
  await choose("preview", "TOKEN", "rotated");
  expect(await valueOf("TOKEN")).toBe("rotated\n");
  await choose("pr-1", "TOKEN", "its own");
  expect(await valueOf("TOKEN")).toBe("its own\n");

  for (const name of ["TOKEN", "KEY"]) await choose("dev", name, "of dev");
  // It ends before any cluster starts.
  writeFileSync(join(project, "index.js"), 'throw new Error("enough");');
  expect((await omega("preview", "--stack", "pr-1")).output.match(/the rehearsal of .*/g)).toEqual([
    expect.stringMatching(/^the rehearsal of dev has .* --stack preview --secret --path 'omega:secrets.web.KEY'$/),
  ]);
});
