import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { engineEnvironment, installCommands } from "../../cli/rehearsal/pulumi/session";
import { policyPack } from "../../cli/plan/policy-pack";
import { commandFile } from "../../cli/shared/paths";
import { installPlugins } from "../../cli/rehearsal/providers/install";
import { provideTools, type ToolName } from "../harness/tools";
import { type Outcome, run, type TestRehearsal } from "./support";

/** The `pulumi` that users type, in a project of their own, with a rehearsal's stand-ins for plug-ins. */
export class LiteralCli {
  private constructor(
    readonly withHosts: NodeJS.ProcessEnv,
    private readonly withoutHosts: NodeJS.ProcessEnv,
  ) {}

  /** @param hosts language hosts that the engine finds before the rehearsal's own */
  static async of({ paths, charts }: TestRehearsal, hosts: ToolName[] = [], checksTypes = false): Promise<LiteralCli> {
    const { pulumi } = await provideTools(["pulumi"]);
    const tools = await provideTools(hosts);
    for (const folder of [paths.state, charts]) mkdirSync(folder, { recursive: true });
    writeFileSync(paths.passphraseFile, "rehearsal");
    installPlugins(paths.pulumiHome);
    installCommands(paths, pulumi);
    const environment: NodeJS.ProcessEnv = {
      ...process.env,
      ...engineEnvironment(paths, { pulumi, customResourceDefinitions: charts, kubeconfig: paths.kubeconfig }),
      // Usually types are checked on their own, which is quicker.
      PULUMI_NODEJS_TRANSPILE_ONLY: String(!checksTypes),
    };
    const folder = join(paths.root, "hosts");
    mkdirSync(folder);
    for (const host of hosts) symlinkSync(tools[host], join(folder, host));
    const path = [join(paths.pulumiHome, "cli/bin"), environment.PATH];
    return new LiteralCli(
      { ...environment, PATH: [folder, ...path].join(":") },
      { ...environment, PATH: path.join(":") },
    );
  }

  run(project: string, ...argv: string[]): Promise<Outcome> {
    return run("pulumi", [...argv, "--non-interactive"], { cwd: project, env: this.withHosts });
  }

  /** A command of the platform that calls this `pulumi`. */
  omega(project: string, ...argv: string[]): Promise<Outcome> {
    return run(process.execPath, [commandFile, ...argv], { cwd: project, env: this.withHosts });
  }

  /** What the pack says of a stack as it is. */
  async judge(project: string, stack: string): Promise<Outcome> {
    const file = join(project, "state.json");
    const exported = await this.run(project, "stack", "export", "--stack", stack, "--file", file);
    if (exported.code !== 0) return exported;
    const argv = ["policy", "analyze", "--policy-pack", policyPack, "--file", file];
    return run("pulumi", [...argv, "--non-interactive"], { cwd: project, env: this.withoutHosts });
  }
}
