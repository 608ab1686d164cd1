import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { entryPointOf } from "../../../cli/plan/entry-point";
import { planStack } from "../../../cli/plan/plan";
import { withMadeUpSecrets } from "../../../stack-file/secrets";
import { projectRoot } from "../../../cli/shared/paths";
import { checkStackFiles } from "../../../cli/plan/stack-checks";
import { readStackFile, stackNames } from "../../../cli/plan/stack-file";
import { plannedFile } from "../../stacks/planned";

const root = mkdtempSync(join(tmpdir(), "omega-projects-"));
symlinkSync(join(projectRoot, "node_modules"), join(root, "node_modules"));
afterAll(() => rmSync(root, { recursive: true }));

const head = "name: demo\nruntime: nodejs\n";

function project(files: Record<string, string | undefined>): string {
  const folder = mkdtempSync(join(root, "project-"));
  for (const [name, text] of Object.entries({ "Pulumi.yaml": head, "Pulumi.dev.yaml": "", ...files })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    if (text !== undefined) writeFileSync(join(folder, name), text);
  }
  return folder;
}

describe("configuration", () => {
  test("comes from the project's file too, and a stack's value replaces it", () => {
    const folder = project({
      "Pulumi.yaml": `${head}config:
  omega:namespace: { value: shop }
  omega:cluster: { value: { source: existing, context: a } }
  aws:region: eu-west-1
  size: { type: integer, default: 3 }`,
      "Pulumi.dev.yaml": "config:\n  omega:cluster: { context: b }\n  colour: red",
    });
    expect(readStackFile(folder, "dev").config).toEqual({
      "omega:namespace": "shop",
      "omega:cluster": { context: "b" },
      "aws:region": "eu-west-1",
      "demo:size": 3,
      "demo:colour": "red",
    });
  });

  test("is found by stackConfigDir, and by the ending of the project's file", () => {
    const folder = project({
      "Pulumi.yaml": undefined,
      "Pulumi.yml": `${head}stackConfigDir: stacks`,
      "stacks/Pulumi.live.yml": "config: { a: b }",
    });
    expect(stackNames(folder)).toEqual(["live"]);
    expect(readStackFile(folder, "live").config).toEqual({ "demo:a": "b" });
  });

  test("that Pulumi refuses is refused, all at once", () => {
    const folder = project({
      "Pulumi.yaml": `${head}config:
  needed: { type: string }
  size: { type: integer }
  token: { type: string, secret: true }
  omega:cluster: { source: eks }`,
      "Pulumi.dev.yaml": "config: { size: many, token: plain }",
    });
    expect(() => checkStackFiles(folder, "dev")).toThrow(
      /demo:needed: is missing[^]*omega:cluster: .*"value:"[^]*demo:size: must be of the type integer[^]*demo:token: must be encrypted/,
    );
  });

  test("of an ESC environment, and a section without its prefix, get a warning", () => {
    const folder = project({ "Pulumi.dev.yaml": "environment: [shop/prod]\nconfig: { services: [], colour: red }" });
    expect(checkStackFiles(folder, "dev").warnings).toEqual([
      expect.stringContaining("the Pulumi ESC environment shop/prod isn't read"),
      expect.stringContaining("config.services: is a key of the project. The platform reads only omega:services"),
    ]);
  });
});

describe("encrypted values", () => {
  const secure = { secure: "v1:AAAA:AAAA" };
  const service = { name: "api", image: "registry.example.com/api:1.0.0" };
  const secrets = [{ variable: "KEY", secretName: "psp", key: "key" }];

  test.each([
    ["as one text", secure],
    ["one by one", { psp: { key: secure } }],
  ])("for services are planned when they are set %s", async (_, value) => {
    const config = { "omega:services": [{ ...service, secrets }], "omega:serviceSecrets": value };
    const { resources } = await plannedFile("dev", { config, secrets: ["omega:serviceSecrets"] });
    expect(resources.filter(({ type }) => type.endsWith(":Secret"))).toMatchObject([
      { props: { metadata: { name: "psp" } } },
      { name: "api-secrets-version" },
    ]);
  });

  test("are made up for what the program asks for", async () => {
    const config = {
      "omega:services": [{ ...service, secrets }],
      "omega:serviceOverrides": { api: { secrets: [{ variable: "KEY", secretName: "other", key: "a" }] } },
      "omega:serviceSecrets": secure,
    };
    const { resources } = await plannedFile("dev", { config, secrets: ["omega:serviceSecrets"] });
    expect(resources.find(({ name }) => name === "other-secret")?.props.stringData).toEqual({ a: "rehearsed" });
  });

  test("have the paths of Pulumi's CLI", () => {
    expect(withMadeUpSecrets({ "a:b": [{ "tls.key": secure, plain: 1 }] }, (path) => path)).toEqual({
      "a:b": [{ "tls.key": 'a:b[0]["tls.key"]', plain: 1 }],
    });
  });
});

test.each([
  ["index.ts", { "index.ts": "" }],
  ["index.js", { "index.js": "", "index.ts": "" }],
  ["src/index.ts", { "Pulumi.yaml": `${head}main: src/`, "src/index.ts": "" }],
  ["lib/main.js", { "package.json": '{ "main": "lib/main.js" }', "lib/main.js": "", "index.ts": "" }],
  ["app.ts", { "package.json": '{ "exports": { ".": { "default": "./app.ts" } } }', "app.ts": "" }],
  ["index.mts", { "package.json": '{ "type": "module" }', "index.mts": "" }],
])("the program is %s", (file, files) => {
  const folder = project(files);
  expect(relative(folder, entryPointOf(folder).file)).toBe(file);
});

describe("a program", () => {
  const planned = (text: string) =>
    planStack(
      project({
        "text.txt": "x",
        "index.ts": `import * as fs from "node:fs/promises";
import { ComponentResource } from "@pulumi/pulumi";
const make = async () => ({ made: (await fs.readFile("text.txt", "utf8")) + typeof new ComponentResource("a:b:C", "c") });
${text}`,
      }),
      "dev",
    );

  test.each([
    ["export = make;", { made: "xobject" }],
    ["export = make();", { made: "xobject" }],
    ["export const outputs = make();", { outputs: { made: "xobject" } }],
    ["export default make();", { default: { made: "xobject" } }],
    ["void make();", {}],
  ])("with `%s` is planned, in its own folder", async (text, outputs) => {
    expect(await planned(text)).toMatchObject({ resources: [{ name: "c" }], outputs });
    expect(process.cwd()).toBe(projectRoot);
  });

  test.each([
    ["export default make;", /^index.ts: its default export is a function that Pulumi never calls/],
    ['import "@pulumi/gcp";', /^the program imports @pulumi\/gcp, which isn't installed: npm install @pulumi\/gcp$/],
    ["const = 1;", /index.ts:4:7: Expected identifier[^\n]*$/],
    [
      `import { AgenticService } from "${projectRoot}/components";\nnew AgenticService("a", { namespace: "a", image: "a:1", port: 99999 });`,
      /^AgenticService "a" has invalid arguments: port: .*\n +at .*index\.ts.*$/,
    ],
  ])("with `%s` is refused without a stack trace", async (text, message) => {
    await expect(planned(text)).rejects.toThrow(message);
  });
});
