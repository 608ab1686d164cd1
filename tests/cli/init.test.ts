import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { parse } from "yaml";
import { filesIn } from "../../cli/init/files";
import { init } from "../../cli/init/init";
import { tarball } from "../../cli/init/tar";
import { ignored, projectFrom } from "../../cli/init/template";
import { packageRoot } from "../../cli/shared/paths";

const folder = mkdtempSync(join(tmpdir(), "omega-init-"));
afterAll(() => rmSync(folder, { recursive: true }));

const made = (template: string, name: string, node: number, file: string) =>
  String(projectFrom(template, { name, platform: "file:platform.tgz", node }).files.get(file));

describe.each(readdirSync(join(packageRoot, "templates")))("the template %s", (template) => {
  const read = (file: string) => readFileSync(join(packageRoot, "templates", template, file), "utf8");

  test.each([
    [20, "~3.248.0"],
    [22, "^3.279.0"],
    [24, "^3.279.0"],
  ])("gets for Node %d the SDK %s, and the archive", (node, sdk) => {
    expect(JSON.parse(made(template, "shop", node, "package.json")).dependencies).toMatchObject({
      "@pulumi/pulumi": sdk,
      "omega-platform": "file:platform.tgz",
    });
  });

  test("keeps its settings, and its name stays text", () => {
    const { template: about, ...settings } = parse(read("Pulumi.yaml").replaceAll("${PROJECT}", "1.10"));
    const expected = { ...settings, name: "1.10", description: about.description };
    expect(parse(made(template, "1.10", 24, "Pulumi.yaml"))).toEqual(expected);
    expect(about.quickstart).toContain("npm install ./omega-platform-");
  });

  test("ignores what init ignores", () => {
    expect(read(".gitignore").trim().split("\n")).toEqual(ignored);
  });
});

test("existing files are all named, and nothing is written", () => {
  const dir = join(folder, "taken");
  mkdirSync(dir);
  for (const file of ["index.ts", "package.json"]) writeFileSync(join(dir, file), "mine");
  expect(() => init([], { name: undefined, dir })).toThrow(/already:\n {2}index.ts\n {2}package.json\nNothing/);
  expect([...filesIn(dir).values()].map(String)).toEqual(["mine", "mine"]);
});

test.each([
  [["../docs"], undefined, 'there is no template "../docs": region, service, team'],
  [["my-app"], undefined, "write --name my-app, or --dir my-app for its folder"],
  [["service", "shop"], undefined, 'unexpected argument "shop". --dir names the folder'],
  [[], "my shop", '--name: "my shop" must be'],
])("%j with the name %s is refused", (further, name, message) => {
  expect(() => init(further, { name, dir: join(folder, "refused") })).toThrow(message);
});

test("tar reads what was packed", () => {
  const size = fc.oneof(fc.constantFrom(0, 511, 512, 513), fc.nat(3000));
  const property = fc.property(fc.array(size, { minLength: 1, maxLength: 5 }), (sizes) => {
    const path = (index: number) => `${"folder/".repeat(5 * index + 1)}größe-${"n".repeat(80)}`;
    const files = new Map(sizes.map((length, index) => [path(index), Buffer.alloc(length, index + 1)]));
    const target = mkdtempSync(join(folder, "tar-"));
    execFileSync("tar", ["-xzf", "-", "-C", target], { input: tarball(files), stdio: "pipe" });
    const listed = (each: typeof files) =>
      Object.fromEntries([...each].map(([name, bytes]) => [name, bytes.toString("hex")]));
    expect(listed(filesIn(target) as typeof files)).toEqual(listed(files));
  });
  fc.assert(property, { numRuns: 10 });
});
