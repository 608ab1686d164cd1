import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parse, stringify } from "yaml";
import { ownManifest } from "../../cli/own-manifest";
import { projectRoot } from "../../cli/shared/paths";
import { waitFor } from "../../cli/rehearsal/cluster/api/wait";
import { freePort } from "../../cli/rehearsal/shared/ports";
import { RunningProgram } from "../../cli/rehearsal/shared/processes";
import { provideTools } from "../harness/tools";
import { objectOf } from "../stacks/extended";
import { project } from "../stacks/project";
import { workflowPath } from "../workflows/of-repository";
import { runJob } from "./pipelines/runner";
import { run, succeeded } from "./support";

// The job `publish` runs on the last commit, with real npm and Verdaccio. Only GitHub can sign, so it runs without provenance.

jest.setTimeout(900_000);

const folder = mkdtempSync(join(tmpdir(), "omega-release-"));
const { version } = ownManifest();
const names = ["omega-platform", "omega-platform-runtime", "omega-policies"];
let verdaccio: RunningProgram | undefined;
let address = "";
let token = "";
let variables: Record<string, string> = {};

const shell = (script: string, cwd = folder, further = {}) =>
  succeeded(run("bash", ["-ec", script], { cwd, env: { ...variables, ...further } }));

beforeAll(async () => {
  const node = (await provideTools(["node-24"]))["node-24"];
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith("npm_"));
  variables = { ...Object.fromEntries(inherited), PATH: `${dirname(node)}:${process.env.PATH}` };
  Object.assign(variables, { npm_config_audit: "false", npm_config_fund: "false" });
  const url = (await shell("npm config get registry")).trim();
  await shell("npm install --prefix . --prefer-offline --ignore-scripts verdaccio@6.10.4");
  address = `127.0.0.1:${await freePort()}`;
  const config = {
    ...{ storage: "storage", listen: address, max_body_size: "50mb", auth: { htpasswd: { file: "users" } } },
    uplinks: { upstream: { url } },
    packages: { "omega-*": { access: "$all", publish: "$authenticated" }, "**": { access: "$all", proxy: "upstream" } },
  };
  writeFileSync(join(folder, "verdaccio.yaml"), stringify(config));
  verdaccio = new RunningProgram({
    ...{ command: node, folder, logFile: join(folder, "verdaccio.log"), environment: variables },
    args: ["node_modules/verdaccio/bin/verdaccio", "--config", "verdaccio.yaml"],
  });
  await waitFor(
    "Verdaccio",
    async () => (await fetch(`http://${address}/-/ping`).catch(() => undefined))?.ok === true,
    120,
  );
  const body = JSON.stringify({ name: "owner", password: "of this test" });
  const login = { method: "PUT", headers: { "content-type": "application/json" }, body };
  ({ token } = await (await fetch(`http://${address}/-/user/org.couchdb.user:owner`, login)).json());
});

afterAll(async () => {
  await verdaccio?.stop();
  rmSync(folder, { recursive: true, force: true });
});

async function release(tag: string): Promise<string> {
  const text = readFileSync(workflowPath("release.yml"), "utf8");
  expect(text).toContain(" --provenance ");
  const { publish } = parse(text.replace(" --provenance ", " ")).jobs;
  const HOME = mkdtempSync(join(folder, "runner-"));
  const github = { GITHUB_REF_NAME: tag, GITHUB_SERVER_URL: "https://github.example", GITHUB_REPOSITORY: "us/omega" };
  const { log } = await runJob(
    publish,
    { ...variables, ...github, HOME, npm_config_cache: join(folder, "cache") },
    { secrets: { NPM_TOKEN: token } },
    {
      "actions/checkout": (_, { workspace }) => succeeded(run("git", ["clone", "-q", projectRoot, workspace])),
      "actions/setup-node": async () => {
        const lines = [`registry=http://${address}/`, `//${address}/:_authToken=\${NODE_AUTH_TOKEN}`];
        writeFileSync(join(HOME, ".npmrc"), lines.join("\n"));
        return "";
      },
    },
  );
  return log;
}

const published = async (name: string) => (await (await fetch(`http://${address}/${name}`)).json()).versions ?? {};

test("a tag of another version publishes nothing", async () => {
  await expect(release("v99.0.0")).rejects.toThrow(`The tag is v99.0.0, but package.json has ${version}`);
  for (const name of names) expect(await published(name)).toEqual({});
});

test("a tag publishes the three packages with their repository, and a second run changes nothing", async () => {
  expect(await release(`v${version}`)).toContain(`+ omega-platform@${version}`);
  for (const name of names) {
    expect((await published(name))[version].repository.url).toBe("git+https://github.example/us/omega.git");
  }
  expect(await release(`v${version}`)).not.toContain("+ omega-");
});

describe("without a clone", () => {
  // Away from Verdaccio's node_modules, in which Node would find what a package lacks.
  const home = mkdtempSync(join(tmpdir(), "omega-user-"));
  afterAll(() => rmSync(home, { recursive: true, force: true }));
  function asUser(name: string, script: string, further = {}): Promise<string> {
    mkdirSync(join(home, name), { recursive: true });
    const settings = { HOME: home, npm_config_registry: `http://${address}/`, npm_config_cache: join(folder, "cache") };
    return shell(script, join(home, name), { ...settings, ...further });
  }

  test("npx makes a project that installs the platform from the registry, and plans", async () => {
    expect(await asUser("shop", "npx --yes omega-platform init")).not.toContain(".tgz");
    expect(readdirSync(join(home, "shop")).filter((file) => file.endsWith(".tgz"))).toEqual([]);
    expect(await asUser("shop", "npm pkg get dependencies.omega-platform")).toContain(`^${version}`);
    expect(await asUser("shop", "npm install && npx omega-platform plan")).toContain("0 policy violations");
  });

  test("a service with the runtime answers", async () => {
    const program = `
      const service = require("omega-platform-runtime").createService();
      service.start((request, response) => response.end("Hello")).then(async () => {
        console.log("answer:", await (await fetch("http://127.0.0.1:" + service.port)).text());
        await service.stop();
      });`;
    const services = [{ name: "hello", image: "hello:1", port: await freePort() }];
    const { env } = objectOf(await project({ dev: { services } }).plan("dev"), "Deployment", "hello").spec.template.spec
      .containers[0];
    const OMEGA_SERVICE = env.find(({ name }: { name: string }) => name === "OMEGA_SERVICE").value;
    const script = `npm init -y && npm install omega-platform-runtime && node -e '${program}'`;
    expect(await asUser("service", script, { HOST: "127.0.0.1", OMEGA_SERVICE })).toContain("answer: Hello");
  });

  test("the pack's command starts", async () => {
    expect(await asUser("policies", "npx --yes omega-policies --help")).toContain("baseline");
  });
});
