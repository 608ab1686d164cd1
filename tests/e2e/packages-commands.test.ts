import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { gunzipSync } from "node:zlib";
import type { Command } from "../../cli/command";
import { program } from "../../cli/commands";
import { currentSdk } from "../../cli/init/template";
import { peerDependencies } from "../../package.json";
import { stopControlPlanes } from "../../cli/rehearsal/cluster";
import { rehearsalPaths } from "../../cli/rehearsal/shared/paths";
import { provideTools } from "../harness/tools";
import { install, installedModules, pack } from "./packed";
import { type Outcome, run, succeeded } from "./support";

jest.setTimeout(900_000);

const folder = mkdtempSync(join(tmpdir(), "omega-commands-"));
let archive = "";
/** The command of an installation without any SDK, as `npx --package` or `npm install --global` makes one. */
let globalCommand = "";

beforeAll(async () => {
  archive = await pack(folder);
  globalCommand = join(await installedModules(archive), "omega-platform/bin/omega-platform.js");
});
afterAll(async () => {
  await run("chmod", ["-R", "u+w", folder]);
  rmSync(folder, { recursive: true, force: true });
});

/** The table's commands. The package doesn't have the shop. */
const commands = namesIn(program).filter((name) => name !== "rehearse shop");

function namesIn(group: Command): string[] {
  return Object.entries(group.commands ?? {}).flatMap(([name, command]) =>
    command.commands ? namesIn(command).map((inner) => `${name} ${inner}`) : [name],
  );
}

/** Root ignores the modes of files, unless it gives up the right to. */
const asUser = process.getuid?.() === 0 ? ["setpriv", "--bounding-set=-dac_override", "--inh-caps=-dac_override"] : [];

async function installReadOnly(project: string, env: NodeJS.ProcessEnv): Promise<void> {
  const manifest = join(project, "package.json");
  writeFileSync(manifest, readFileSync(manifest, "utf8").replace(`^${currentSdk.version}`, currentSdk.version));
  const { pnpm } = await provideTools(["pnpm"]);
  const registry = (await succeeded(run("npm", ["config", "get", "registry", "--loglevel=error"]))).trim();
  // Without hoisting, a package finds only what it has declared.
  const options = ["--ignore-scripts", "--config.hoist=false", `--registry=${registry}`];
  await succeeded(run(pnpm, ["install", ...options, "--store-dir", join(folder, "store")], { cwd: project, env }));
  await succeeded(run("chmod", ["-R", "a-w", join(project, "node_modules")]));
}

describe.each([
  { node: "node-20", sdk: peerDependencies["@pulumi/pulumi"].slice(1), manager: "npm" },
  { node: "node-24", sdk: currentSdk.version, manager: "pnpm, read-only" },
] as const)("on $node with the SDK $sdk, installed by $manager", ({ node, sdk, manager }) => {
  const project = join(folder, node);
  const programs = join(folder, `${node}-programs`);
  const env = {
    ...process.env,
    PATH: `${programs}:${process.env.PATH}`,
    KUBECONFIG: join(folder, "no-kubeconfig"),
    PULUMI_BACKEND_URL: `file://${folder}`,
    OMEGA_REHEARSAL_DIR: undefined,
  };
  const read = (file: string) => readFileSync(join(project, file), "utf8");

  beforeAll(async () => {
    for (const each of [project, programs]) mkdirSync(each);
    symlinkSync((await provideTools([node]))[node], join(programs, "node"));
  });
  afterAll(() => stopControlPlanes(rehearsalPaths(join(project, ".rehearsal"))));

  function start(file: string, argv: string[]): Promise<Outcome> {
    const [first = "", ...rest] = [...(manager === "npm" ? [] : asUser), file, ...argv];
    return run(first, rest, { cwd: project, env });
  }
  const omega = (...argv: string[]) => start(join(project, "node_modules/.bin/omega-platform"), argv);
  const says = async (text: string, ...argv: string[]) => expect(await succeeded(omega(...argv))).toContain(text);
  const refuses = async (text: string, ...argv: string[]) =>
    expect(await omega(...argv)).toEqual({ code: 1, output: expect.stringContaining(text) });

  async function withStack(name: string, section: string, use: () => Promise<void>): Promise<void> {
    const file = join(project, `Pulumi.${name}.yaml`);
    writeFileSync(file, `config:\n  ${section}\n`);
    await use().finally(() => rmSync(file));
  }

  /** In the order in which they run. */
  const uses: Record<string, () => Promise<void>> = {
    init: async () => {
      await succeeded(start(globalCommand, ["init"]));
      const unpacked = (file: string) => gunzipSync(readFileSync(file));
      expect(unpacked(join(project, basename(archive))).equals(unpacked(archive))).toBe(true);
      expect(read("package.json")).toMatch(new RegExp(`"@pulumi/pulumi": "[~^]${sdk}"`));
      await (manager === "npm" ? install(archive, project) : installReadOnly(project, env));
      expect(JSON.parse(read("node_modules/omega-platform/package.json"))).not.toHaveProperty("scripts");
      expect(JSON.parse(read("node_modules/@pulumi/pulumi/package.json"))).toMatchObject({ version: sdk });
      await succeeded(omega("init", "team", "--dir", join(folder, `${node}-team`)));
    },
    plan: async () => {
      await withStack("hello", "omega:services: [{ name: web, image: web:1 }]", () =>
        says("in 3 components, 0 policy violations", "plan", "--stack", "hello", "--manifests", "out"),
      );
      expect(readdirSync(join(project, "out"))).not.toEqual([]);
      expect(existsSync(join(project, "node_modules/.cache/omega-platform"))).toBe(manager === "npm");
      expect(await succeeded(start(globalCommand, ["plan"]))).toContain("0 policy violations");
      // An advisory finding doesn't fail the plan.
      const enforced = read("omega-policies.json");
      writeFileSync(join(project, "omega-policies.json"), '{ "all": "advisory" }');
      await withStack("latest", "omega:services: [{ name: web, image: web:latest }]", () =>
        says("pinned-images", "plan", "--stack", "latest"),
      ).finally(() => writeFileSync(join(project, "omega-policies.json"), enforced));
    },
    // Builds with a real builder are in build.test.ts.
    build: () =>
      withStack("built", "omega:services: [{ name: web, build: { context: nowhere } }]", () =>
        refuses("services[0].build: nowhere is no folder", "build", "--stack", "built"),
      ),
    promote: () =>
      withStack("one", "omega:images: { web: v2 }\n  omega:services: [{ name: web, image: web }]", () =>
        withStack("two", "omega:services: [{ name: web, image: web }]", async () => {
          await succeeded(omega("promote", "--from", "one", "--stack", "two"));
          expect(read("Pulumi.two.yaml")).toContain("web: v2");
        }),
      ),
    "event-schemas": () =>
      withStack(
        "bus",
        "omega:events: { topics: [{ name: t, events: [a.*] }], schemas: { a.b: [{ type: object, properties: {} }] } }",
        async () => {
          await refuses("dev has no omega:events", "event-schemas", "--stack", "dev");
          mkdirSync(join(project, "event-schemas/a.c"), { recursive: true });
          writeFileSync(join(project, "event-schemas/a.c/1.json"), '{ "$id": "urn:omega:event:a.c:1" }');
          writeFileSync(join(project, "event-schemas/a.c/2.json"), "{}");
          await says("a.b/1.json", "event-schemas", "--stack", "bus");
          expect(JSON.parse(read("event-schemas/a.b/1.json"))).toMatchObject({ $id: "urn:omega:event:a.b:1" });
          expect(readdirSync(join(project, "event-schemas/a.c"))).toEqual(["2.json"]);
        },
      ),
    "release-order": () => refuses("scope: must be global", "release-order", "--stack", "dev"),
    assess: () => says("dist/assess/dev.html", "assess"),
    improve: async () => {
      const prometheus = createServer((_, response) => response.end('{ "status": "error", "error": "by the test" }'));
      await new Promise<void>((resolve) => prometheus.listen(0, "127.0.0.1", resolve));
      const address = `http://127.0.0.1:${(prometheus.address() as AddressInfo).port}`;
      await refuses("refuses a query: by the test", "improve", "--prometheus", address).finally(() =>
        prometheus.close(),
      );
    },
    // tests/e2e/environments.test.ts runs them.
    "pr up": () => refuses("name the pull request by its number", "pr", "up"),
    "pr down": () => refuses("name the pull request by its number", "pr", "down", "#12"),
    "rehearse setup": () => says("kwok", "rehearse", "setup"),
    doctor: () => says("kube-apiserver", "doctor"),
    "rehearse config": async () => {
      await succeeded(omega("rehearse", "config", "set", "--secret", "--path", "omega:secrets.web.PIN", "0123"));
      await says("0123", "rehearse", "config", "get", "--path", "omega:secrets.web.PIN");
    },
    "rehearse up": () => says("Deployment web-deployment", "rehearse", "up"),
    "rehearse preview": async () => {
      const changed = read("Pulumi.dev.yaml").replace("build: ./app", "build: ./app\n      replicas: 3");
      writeFileSync(join(project, "Pulumi.dev.yaml"), changed);
      await says("update Deployment web-deployment: spec.replicas", "rehearse", "preview");
    },
    "rehearse refresh": () => says("nothing changes", "rehearse", "refresh"),
    "rehearse kubectl": () => says("web", "rehearse", "kubectl", "--", "get", "deployments", "-n", `${node}-dev`),
    "rehearse status": () => says(" ready", "rehearse", "status"),
    "rehearse logs": () => refuses("did you mean worker?", "rehearse", "logs", "workr"),
    "rehearse run": () => refuses("did you mean worker?", "rehearse", "run", "workr"),
    // Nothing is deployed for real.
    status: () => refuses("put rehearse before the command", "status"),
    recover: () => refuses("pulumi", "recover"),
    logs: () => refuses("put rehearse before the command", "logs", "web"),
    run: () => refuses("put rehearse before the command", "run", "web"),
    ...Object.fromEntries(
      ["shell", "dump", "load", "backup", "backups"].flatMap((name) => [
        [`rehearse database ${name}`, () => refuses("the stack has no", "rehearse", "database", name, "nowhere")],
        [`database ${name}`, () => refuses("put rehearse before the command", "database", name)],
      ]),
    ),
    "rehearse env": () => says("export PULUMI_BACKEND_URL=", "rehearse", "env"),
    // These three end when they have loaded their code: they need real nodes, or several regions.
    "rehearse emulate": () => refuses("no kubeconfig has been provided", "rehearse", "emulate", "127.0.0.1/32"),
    "rehearse evacuate": () => refuses("no stack that regions share", "rehearse", "evacuate", "--region", "east"),
    "rehearse readmit": () => refuses("no stack that regions share", "rehearse", "readmit", "--region", "east"),
    "rehearse down": () => says("delete: ", "rehearse", "down"),
    "rehearse stop": () => says("Stopped", "rehearse", "stop"),
    "rehearse reset": () => says("is gone", "rehearse", "reset"),
  };

  test("each command of the table is used below", () => {
    expect(Object.keys(uses).sort()).toEqual([...commands].sort());
  });

  test.each(Object.entries(uses))("%s", (_, use) => use());
});
