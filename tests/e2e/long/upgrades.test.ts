import { execFileSync } from "node:child_process";
import {
  appendFileSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { parse, stringify } from "yaml";
import { regionalStacks } from "../../../cli/plan/regions";
import { storedResources } from "../../../cli/plan/stored-state";
import { projectRoot } from "../../../cli/shared/paths";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { releases } from "../../../scripts/upgrades/releases";
import { catalog, provideTools } from "../../harness/tools";
import { commandLineOf, ProjectCopy, run, succeeded } from "../support";

// Each release runs its own program and packages, on a real engine and API server. The stacks are reduced, and production has two of
// its four regions.

jest.setTimeout(3_600_000);

/** A released program, with its own packages and stack files. */
const folder = mkdtempSync(join(tmpdir(), "omega-released-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function installed(release: string): Promise<string> {
  const tree = join(folder, release);
  if (existsSync(tree)) return tree;
  // The packages of one release at a time: they take a gigabyte.
  for (const other of releases) rmSync(join(folder, other), { recursive: true, force: true });
  mkdirSync(tree);
  const archive = execFileSync("git", ["archive", release], { cwd: projectRoot, maxBuffer: 2 ** 30 });
  execFileSync("tar", ["-x", "-C", tree], { input: archive });
  await succeeded(run("npm", ["ci", "--loglevel=error"], { cwd: tree }));
  // An upgrade of the platform keeps the cluster's version. Older releases rehearsed on a newer one.
  const rehearsal = existsSync(join(tree, "rehearsal")) ? "rehearsal" : "cli/rehearsal";
  const pins = join(tree, rehearsal, "toolchain/catalog.ts");
  const version = `version: "${catalog["kube-apiserver"].version}"`;
  writeFileSync(pins, readFileSync(pins, "utf8").replaceAll(/version: "1\.37\.\d+"/g, version));
  return tree;
}

/** A release takes tools from PATH. Otherwise each one would build its own. */
async function pathWithTools(): Promise<string> {
  const kubernetes = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl"] as const;
  const tools = await provideTools(["pulumi", "etcd", "kwok", ...kubernetes]);
  return [...Object.values(tools).map((program) => dirname(program)), process.env.PATH].join(delimiter);
}

interface Production {
  "omega:regions": object[];
  "omega:foundation": { backups: object };
  "omega:events": { regions: object[] };
  "omega:database": { aurora: { failoverOrder: string[] } };
}

/** Two whole regions: the fewest that the edge may stand before. */
function withTwoRegions(config: Production): object {
  const { "omega:foundation": foundation, "omega:events": events, "omega:database": database } = config;
  return {
    ...config,
    "omega:regions": config["omega:regions"].slice(0, 2),
    "omega:foundation": { ...foundation, backups: { copies: { "us-east": "eu-west", "eu-west": "us-east" } } },
    "omega:events": { ...events, regions: events.regions.slice(0, 2) },
    "omega:database": { ...database, aurora: { ...database.aurora, failoverOrder: ["eu-west"] } },
  };
}

const chosen = process.env.RELEASE ? [process.env.RELEASE] : releases;
const starts = chosen.flatMap((release) => ["dev", "saas-dev", "prod"].map((stack) => [stack, release] as const));

describe.each(starts)("%s as %s made it", (stack, release) => {
  const project = new ProjectCopy();
  afterAll(() => project.remove());

  let stacks: string[] = [];
  /** What holds data, and which one it is: another volume or namespace of the same name has another identity. */
  const data = () => {
    const resources = stacks.flatMap((name) => storedResources(rehearsalPaths(project.rehearsal), name));
    const held = resources.filter(({ protect }) => protect === true);
    return held.map(({ type, id, outputs }) => [type, id, (outputs?.metadata as { uid?: string })?.uid].join(" "));
  };
  let before: string[] = [];

  test("comes up by the released program", async () => {
    const former = await installed(release);
    const file = `Pulumi.${stack}.yaml`;
    const { config } = parse(readFileSync(join(former, file), "utf8")) as { config: Production };
    // So that all that holds data is marked in the state.
    const text = stringify({
      config: { ...(stack === "prod" ? withTwoRegions(config) : config), "omega:allowDataDeletion": false },
    });
    // Samples inherit the shop's file.
    const shop = "Pulumi.shop.yaml";
    if (existsSync(join(former, shop))) copyFileSync(join(former, shop), join(project.root, shop));
    for (const tree of [former, project.root]) {
      writeFileSync(join(tree, file), text);
      for (const region of ["ap-south", "ap-north"]) {
        rmSync(join(tree, `Pulumi.prod-${region}.yaml`), { force: true });
      }
    }
    stacks = [stack, ...regionalStacks(project.root, stack).map((region) => region.stack)];
    // What a release creates depends neither on its preview nor on its policies. The first one can't skip them.
    const quick = ["./tests/e2e/without-policies.js"].filter((module) => existsSync(join(former, module)));
    const required = ["tsx/cjs", ...quick].flatMap((module) => ["--require", module]);
    const firstCli = "rehearsal/cli.ts";
    const command = existsSync(join(former, firstCli)) ? [firstCli, "up", stack] : commandLineOf("up", stack);
    const argv = ["--stack-trace-limit=0", ...required, ...command];
    const env = project.environment({
      OMEGA_REHEARSAL_DIR: project.rehearsal,
      PATH: await pathWithTools(),
      PULUMI_OPTION_SKIP_PREVIEW: "true",
      PULUMI_SKIP_CHECKPOINTS: "true",
    });
    await succeeded(run(process.execPath, argv, { cwd: former, env }));
    before = data();
    expect(before).not.toEqual([]);
  });

  test("is updated by this one, and all that holds data stays", async () => {
    const output = await succeeded(project.update({ stack }));
    // The simulated Aurora of 0.5.0 and earlier has other host names. An updated cluster gets today's, so the sidecars of a region that
    // forwards writes keep the old host for one update.
    const keepsOldHost = /^prod-eu-west .*the old rules of Sidecar/m.test(output);
    if (keepsOldHost) await succeeded(project.update({ stack: "prod-eu-west" }));
    expect(data()).toEqual(expect.arrayContaining(before));
  });

  test("doesn't change any more after that", async () => {
    const output = await succeeded(project.update({ stack }));
    // A failure shows the output, which names what changed.
    expect(output).toMatch(new RegExp(`(nothing changes.*){${stacks.length}}`, "s"));
  });

  if (stack === "dev" && release === releases.at(-1)) {
    test("takes today's sample files, and all that holds data stays", async () => {
      for (const file of ["Pulumi.dev.yaml", "Pulumi.shop.yaml"]) {
        copyFileSync(join(projectRoot, file), join(project.root, file));
      }
      appendFileSync(join(project.root, "Pulumi.dev.yaml"), "  omega:allowDataDeletion: false\n");
      await succeeded(project.update({ stack }));
      expect(data()).toEqual(expect.arrayContaining(before));
    });
  }
});
