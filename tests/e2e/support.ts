import { execFileSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { stringify } from "yaml";
import { LocalWorkspace, PulumiCommand, type PulumiFn, type Stack } from "@pulumi/pulumi/automation";
import { definitionsFolder } from "../../cli/rehearsal/cluster/definitions";
import { connectBeforePrograms } from "../../cli/rehearsal/pulumi/connection";
import { engineEnvironment } from "../../cli/rehearsal/pulumi/session";
import { LocalClusters } from "../harness/clusters";
import { type Outcome, run } from "../../cli/rehearsal/shared/outcome";
import { program } from "../../cli/commands";
import { projectRoot } from "../../cli/shared/paths";
import { installPlugins } from "../../cli/rehearsal/providers/install";
import { provideTools } from "../harness/tools";
import { standaloneConfig } from "../stacks/sample";
import { fullStackPath } from "../stacks/full-stack";

export { type Outcome, run };

/** What a command printed. @throws with that if it failed */
export async function succeeded(command: Promise<Outcome>): Promise<string> {
  const { code, output } = await command;
  if (code !== 0) throw new Error(output);
  return output;
}

/** Of Node, for quick updates. Pulumi makes an error for each promise, only for its stack. */
export const updateFlags = ["--stack-trace-limit=0", "--require", join(projectRoot, "tests/e2e/without-policies.js")];

/** Node's arguments for `make <command> STACK=<stack>`, in a clone's folder. */
export function commandLineOf(command: string, stack: string): string[] {
  const group = program.commands?.[command]?.run ? [] : ["rehearse"];
  return ["bin/omega-platform.js", ...group, command, "--stack", stack];
}

/** A copy of this project with a rehearsal of its own, so that a test can edit and break it beside others. */
export class ProjectCopy {
  readonly root = mkdtempSync(join(tmpdir(), "omega-e2e-"));
  readonly rehearsal = join(this.root, ".rehearsal");
  /** It runs the commands, and the rehearsal runs programs with it. */
  protected nodeProgram = process.execPath;

  constructor() {
    const listed = execFileSync("git", ["ls-files", "-co", "--exclude-standard", "-z"], {
      cwd: projectRoot,
      encoding: "utf8",
    });
    // A file that was deleted is listed until that is committed.
    const files = listed.split("\0").filter((name) => name !== "" && existsSync(join(projectRoot, name)));
    for (const file of files.filter((name) => !name.startsWith("tests/"))) {
      mkdirSync(dirname(join(this.root, file)), { recursive: true });
      copyFileSync(join(projectRoot, file), join(this.root, file));
    }
    symlinkSync(join(projectRoot, "node_modules"), join(this.root, "node_modules"));
  }

  /**
   * Leaves of a stack the mesh, its first two services and what is asked for: for tests that make it again and again.
   * Inside a section the keys may have another order than in the sample: `name` isn't always first.
   *
   * @param kept further sections, e.g. `events`, and operators, e.g. `certManager`
   * @param stack whose file it is. `dev` begins as full-stack.yaml, whose images need no build
   */
  reduce(kept: string[] = [], stack = "dev"): this {
    const path = join(this.root, `Pulumi.${stack}.yaml`);
    const config = stack === "dev" ? standaloneConfig(stack, fullStackPath) : standaloneConfig(stack);
    const always = ["scope", "environment", "regions"];
    const isKept = (key: string) =>
      !key.startsWith("omega:") || [...always, ...kept].includes(key.slice("omega:".length));
    const operators = ["gatewayApi", "prometheus", "certManager", "metricsServer", "keda"].map((name) => [
      name,
      kept.includes(name),
    ]);
    const ofStores = ["database", "cache", "routes", "release"];
    const services = (config["omega:services"] as object[])
      .slice(0, 2)
      .map((service) => Object.fromEntries(Object.entries(service).filter(([key]) => !ofStores.includes(key))));
    const reduced = {
      ...Object.fromEntries(Object.entries(config).filter(([key]) => isKept(key))),
      "omega:operators": Object.fromEntries(operators),
      "omega:services": services,
    };
    writeFileSync(path, stringify({ config: reduced }));
    return this;
  }

  /** The command behind `make <command> STACK=<stack>`. */
  omega(command: string, options: OmegaOptions = {}): Promise<Outcome> {
    return this.node([], command, options);
  }

  /**
   * `make up` without its preview and the policy pack, for a change whose preview and rules aren't what is tested: half of the
   * work.
   */
  update({ environment, ...options }: OmegaOptions = {}): Promise<Outcome> {
    const further = { PULUMI_OPTION_SKIP_PREVIEW: "true", ...environment };
    return this.node(updateFlags, "up", { ...options, environment: further });
  }

  private node(
    flags: string[],
    command: string,
    { stack = "dev", argv = [], environment = {} }: OmegaOptions,
  ): Promise<Outcome> {
    return run(this.nodeProgram, [...flags, ...commandLineOf(command, stack), ...argv], {
      cwd: this.root,
      // Writing the state at every step is for an engine that is killed, and a third of an update's work.
      env: this.environment({ PULUMI_SKIP_CHECKPOINTS: "true", ...environment }),
    });
  }

  /** The variables of `make env`, as a shell's commands. */
  async exports(stack = "dev"): Promise<string> {
    const lines = (await this.omega("env", { stack })).output.split("\n");
    return lines.filter((line) => line.startsWith("export ")).join("\n");
  }

  environment(further: Record<string, string> = {}): NodeJS.ProcessEnv {
    // A variable that is undefined is left out.
    return { ...process.env, KUBECONFIG: undefined, OMEGA_REHEARSAL_DIR: undefined, ...further };
  }

  /** Standard output of kubectl against the rehearsed cluster: itself, for `make kubectl` takes seconds to start. */
  async kubectl(...argv: string[]): Promise<string> {
    const { kubectl } = await provideTools(["kubectl"]);
    const { code, output } = await run(kubectl, ["--kubeconfig", join(this.rehearsal, "kubeconfig"), ...argv]);
    if (code !== 0) throw new Error(output);
    return output;
  }

  async json<Result>(...argv: string[]): Promise<Result> {
    return JSON.parse(await this.kubectl(...argv, "-o", "json")) as Result;
  }

  /** Replaces text that must be in a file; returns how to undo it. */
  edit(file: string, from: string | RegExp, to: string): () => void {
    const path = join(this.root, file);
    const before = readFileSync(path, "utf8");
    const after = before.replace(from, to);
    if (after === before) throw new Error(`${file} does not contain ${from}`);
    writeFileSync(path, after);
    return () => writeFileSync(path, before);
  }

  async remove(): Promise<void> {
    await this.omega("stop");
    rmSync(this.root, { recursive: true, force: true });
  }
}

interface OmegaOptions {
  /** Default `dev`. */
  stack?: string;
  /** Further options and arguments. */
  argv?: string[];
  environment?: Record<string, string>;
}

/** A rehearsal in a folder of its own, whose engine runs a test's own programs. */
export class TestRehearsal extends LocalClusters {
  /** Folder with a subfolder for each set of CRDs that a chart brings. */
  charts = definitionsFolder;

  async stack(name: string, program: PulumiFn, environment: Record<string, string> = {}): Promise<Stack> {
    const { pulumi } = await provideTools(["pulumi"]);
    installPlugins(this.paths.pulumiHome);
    writeFileSync(this.paths.passphraseFile, "rehearsal");
    const cli = join(this.paths.root, "cli");
    mkdirSync(join(cli, "bin"), { recursive: true });
    rmSync(join(cli, "bin", "pulumi"), { force: true });
    symlinkSync(pulumi, join(cli, "bin", "pulumi"));
    const workDir = join(this.paths.root, "work", name);
    mkdirSync(workDir, { recursive: true });
    const tools = { pulumi, customResourceDefinitions: this.charts, kubeconfig: this.paths.kubeconfig };
    connectBeforePrograms();
    return LocalWorkspace.createOrSelectStack(
      { stackName: name, projectName: "test", program },
      {
        workDir,
        pulumiHome: this.paths.pulumiHome,
        pulumiCommand: await PulumiCommand.get({ root: cli, skipVersionCheck: true }),
        envVars: { ...engineEnvironment(this.paths, tools), ...environment },
      },
    );
  }
}
