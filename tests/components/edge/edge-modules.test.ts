import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { EdgeWorker, type EdgeWorkerArgs } from "../../../components/edge/edge-worker";
import { bundleModule } from "../../../components/edge/module-bundle";
import { RetryQueue } from "../../../components/edge/retry-queue";
import type { EdgeSettings } from "../../../components/edge/worker/bindings";
import { projectRoot } from "../../../cli/shared/paths";
import { accountId, made, ofType, regions, zone } from "./fixture";

const root = mkdtempSync(join(tmpdir(), "omega-modules-"));
afterAll(() => rmSync(root, { recursive: true }));

function project(files: Record<string, string>): string {
  const folder = mkdtempSync(join(root, "project-"));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

const answering = (text: string) => `export default { fetch: () => new Response(${text}) };\n`;

test("the bundle is the same in another folder, with linked packages, and with Windows' line ends", () => {
  const text = `import type { EdgeModule } from "omega-platform/worker";
    import parse from "postgres-date";
    ${answering("`one\ntwo ${parse('2026-01-01')}`")}`;
  const [one, other] = [
    project({ "edge/a.ts": text }),
    project({ "edge/a.ts": `\uFEFF${text.replaceAll("\n", "\r\n")}` }),
  ];
  cpSync(join(projectRoot, "node_modules/postgres-date"), join(one, "node_modules/postgres-date"), { recursive: true });
  symlinkSync(join(projectRoot, "node_modules"), join(other, "node_modules"));
  const { source } = bundleModule(one, "edge/a.ts");
  expect(source).toContain("infinity");
  expect(bundleModule(other, "edge/a.ts")).toEqual({ source });
});

test.each([
  ["a syntax error", "export default {\n  fetch( };", /^a\.ts:2:10: .*: correct the code$/],
  ["a missing package", `import x from "@acme/db/x";\n${answering("x")}`, /^a\.ts:1:15: .* run npm install @acme\/db,/],
  ["a missing import", `import x from "./x";\n${answering("x")}`, /there is no \.\/x: create the file/],
  ["no default export", "export const fetch = () => new Response();", /^a\.ts has no default export: add/],
  ["Pulumi", `import { getStack } from "@pulumi/pulumi";\n${answering("getStack()")}`, /only omega-platform\/worker$/],
])("a module with %s is refused with place and fix", (_, text, reason) => {
  const { reasons } = bundleModule(project({ "a.ts": text }), "a.ts");
  expect(reasons).toEqual([expect.stringMatching(reason)]);
});

const args: Omit<EdgeWorkerArgs, "retries"> = {
  ...{ accountId, zone, scriptName: "prod-edge", hosts: ["api.shop.example"], regions },
  ...{ tenantsNamespaceId: "2".repeat(32), flagsNamespaceId: "3".repeat(32), assetsBucket: "prod-assets" },
};

async function declared(change: Partial<EdgeWorkerArgs>) {
  const resources = await made(() => {
    const retries = new RetryQueue("retries", { accountId, queueName: "prod-retries" });
    new EdgeWorker("edge", { ...args, retries, ...change });
  });
  const [version, deployment] = ["WorkerVersion", "WorkersDeployment"].map((type) => ofType(resources, type)[0]?.props);
  const modules = version?.modules as { name: string; contentBase64: string }[];
  const json = Buffer.from(modules[1]?.contentBase64 ?? "", "base64")
    .toString()
    .slice("export default ".length, -2);
  return { version, deployment, names: modules.map(({ name }) => name), settings: JSON.parse(json) as EdgeSettings };
}

const withImport = (text: string) => ({
  modules: ["/a", "/b"].map((path) => ({ path, file: "a.ts", isPublic: true })),
  moduleDirectory: project({
    "a.ts": `import text from "./b";\n${answering("text")}`,
    "b.ts": `export default "${text}";`,
  }),
});

test("modules get routes, and routes with one file share its code", async () => {
  const { names, settings, version } = await declared({ ...withImport("one"), cpuMilliseconds: 500 });
  expect(names).toEqual(["worker.js", "settings.js", "module-0.js"]);
  expect(settings.routes.map(({ path, cached }) => [path, cached])).toEqual([
    ["/a", true],
    ["/b", true],
  ]);
  expect(version).toMatchObject({
    compatibilityFlags: ["nodejs_compat", "enable_request_signal"],
    limits: { cpuMs: 500 },
  });
  expect((await declared({})).version?.compatibilityFlags).toBeUndefined();
});

test("a change in what a module imports is a new version, which a canary can share out. Another folder isn't", async () => {
  const stable = await declared(withImport("one"));
  expect((await declared(withImport("one"))).version).toEqual(stable.version);
  const stableVersion = "023e105f-2a42-4f8b-a1c1-73f6a2a30c0f";
  const changed = await declared({ ...withImport("two"), canary: { stableVersion, percent: 10 } });
  expect(changed.settings.version).not.toBe(stable.settings.version);
  expect(changed.deployment?.versions).toMatchObject([
    { percentage: 10 },
    { versionId: stableVersion, percentage: 90 },
  ]);
});

test("the component refuses a missing file", async () => {
  const modules = [{ path: "/a", file: "gone.ts", isPublic: true }];
  await expect(declared({ modules, moduleDirectory: root })).rejects.toThrow(
    "modules[0].file: there is no file gone.ts",
  );
});
