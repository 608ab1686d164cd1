import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";
import { LiteralCli } from "./literal";
import { succeeded, TestRehearsal } from "./support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
const project = join(rehearsal.paths.root, "shop");
const quickly = ["--yes", "--skip-preview"];
let cli: LiteralCli;

const pulumi = (...argv: string[]) => cli.run(project, ...argv);
const namespaces = (context: string) => rehearsal.kubectl(`--context ${context} get namespaces -o name`);
const stackFiles = () =>
  readdirSync(project).flatMap((name) =>
    name.startsWith("Pulumi.") ? [name, readFileSync(join(project, name), "utf8")] : [],
  );

beforeAll(async () => {
  mkdirSync(project, { recursive: true });
  symlinkSync(join(projectRoot, "node_modules"), join(project, "node_modules"));
  const files = {
    "Pulumi.yaml": "name: shop\nruntime: { name: nodejs, options: { typescript: false } }\n",
    "Pulumi.staging.yaml": `config:
      omega:allowClusterChange: false
      omega:networkPolicy: { enabled: true }
      omega:services: [{ name: web, image: registry.example.com/web:1.0.0, replicas: 0, configuration: { A: a, B: b } }]`,
    "Pulumi.preview.yaml": `config:
      omega:inherits: staging
      omega:preview: true
      omega:servicePatches: { web: { configuration: { B: null, C: c } } }`,
    "package.json": "{}",
    "index.js": `require("tsx/cjs");
      module.exports = () => require(${JSON.stringify(join(projectRoot, "stacks"))}).platform(__dirname);`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  await rehearsal.startClusters(["one", "two"]);
  rehearsal.kubectl("config use-context one");
  cli = await LiteralCli.of(rehearsal);
  for (const stack of ["preview", "staging"]) {
    await succeeded(pulumi("stack", "init", stack));
    await succeeded(pulumi("config", "set", "--secret", "--path", "omega:secrets.web.TOKEN", `of-${stack}`));
  }
  await succeeded(pulumi("up", ...quickly));
});
afterAll(() => rehearsal.remove());

test("a pull request's stack gets the secrets of previews, and leaves nothing behind", async () => {
  const before = { namespaces: namespaces("one"), files: stackFiles() };
  await succeeded(cli.omega(project, "pr", "up", "12", "--", ...quickly));
  const dataOf = (kind: string) => rehearsal.kubectl(`get ${kind} -n staging-pr-12 -o jsonpath={.items[*].data}`);
  expect(dataOf("secrets")).toContain(Buffer.from("of-preview").toString("base64"));
  expect(dataOf("configmaps")).toContain('{"A":"a","C":"c"}');
  expect(stackFiles()).toEqual(before.files);
  await succeeded(cli.omega(project, "pr", "up", "12", "--", ...quickly, "--expect-no-changes"));

  await succeeded(cli.omega(project, "pr", "down", "12", "--yes"));
  expect({ namespaces: namespaces("one"), files: stackFiles() }).toEqual(before);
  expect(await succeeded(pulumi("stack", "--show-name"))).toContain("staging");
  const state = readdirSync(rehearsal.paths.state, { recursive: true, withFileTypes: true }).filter((each) =>
    each.isFile(),
  );
  expect(state.map(({ parentPath, name }) => join(parentPath, name)).filter((path) => path.includes("pr-12"))).toEqual(
    [],
  );
  expect(await succeeded(cli.omega(project, "pr", "down", "12", "--yes"))).toContain("There is no stack pr-12");
});

test("another cluster under the same context's name is refused, until the stack allows it", async () => {
  for (const names of ["one old", "two one"]) rehearsal.kubectl(`config rename-context ${names}`);
  rehearsal.kubectl("config use-context one");
  // A refused update must not forget the cluster.
  for (const command of [["up", ...quickly], ["preview"]]) {
    const { code, output } = await pulumi(...command);
    expect(output).toContain("This update would go to another cluster than the last one");
    expect(code).not.toBe(0);
  }
  expect(namespaces("one")).not.toContain("staging");

  await succeeded(pulumi("up", ...quickly, "--refresh", "--config", "omega:allowClusterChange=true"));
  expect(namespaces("one")).toContain("staging");
  const uid = rehearsal.kubectl("get namespace kube-system -o jsonpath={.metadata.uid}");
  expect(await succeeded(pulumi("stack", "output", "clusterId"))).toContain(uid);
});
