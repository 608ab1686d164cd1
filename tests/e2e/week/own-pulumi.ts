import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { startLateWatches } from "../../harness/late-watches";
import { realProvider } from "../../harness/real-provider";
import { type Outcome, succeeded } from "../support";
import { eventually, type Project } from "./project";

/** A user's own `pulumi` on a project's rehearsed cluster, with Pulumi's Kubernetes provider, whose watches are late. */
export class OwnPulumi {
  private readonly folder: string;
  private proxy: Awaited<ReturnType<typeof startLateWatches>> | undefined;

  constructor(private readonly project: Project) {
    this.folder = join(project.root, "../own-pulumi");
  }

  /** Builds a stack's images, and selects it. @param flags of `rehearse env` */
  async select(stack: string, flags = ""): Promise<void> {
    await realProvider(this.folder);
    const printed = await this.project.type(
      `npx omega-platform rehearse env --stack ${stack} ${flags} > ${this.folder}/variables`,
    );
    expect(printed).not.toContain("isn't ready for an update");
    await this.project.type(`echo "export PULUMI_STACK=${stack}" >> ${this.folder}/variables`);
    this.proxy ??= await startLateWatches(
      join(this.project.root, ".rehearsal/kubeconfig"),
      join(this.folder, "kubeconfig"),
    );
  }

  /** From now on Pulumi reads and edits the project's stack file, and not the rehearsal's copy with its local images. */
  async useOwnStackFile(): Promise<void> {
    await this.project.type(`echo "unset PULUMI_OPTION_CONFIG_FILE" >> ${this.folder}/variables`);
  }

  private inShell(line: string): string {
    const { folder } = this;
    // The template's types are checked elsewhere, and take seconds at each start.
    const variables = `PATH=${folder}:$PATH LATE_KUBECONFIG=${folder}/kubeconfig PULUMI_NODEJS_TRANSPILE_ONLY=true`;
    return `. ${folder}/variables; export ${variables}; ${line}`;
  }

  readonly attempt = (line: string): Promise<Outcome> => this.project.attempt(this.inShell(line));

  readonly type = (line: string): Promise<string> => succeeded(this.attempt(line));

  /** Runs a line of the manual, with plain Pulumi in place of `rehearse up`, `preview` and `down`. */
  readonly translated = async (line: string): Promise<Outcome> => {
    const [, operation] = /^npx omega-platform rehearse (up|preview|down)\b/.exec(line) ?? [];
    if (operation === undefined) return this.project.attempt(line);
    const [, stack = "dev"] = /--stack (\S+)/.exec(line) ?? [];
    await this.select(stack, line.includes("--no-build") || operation === "down" ? "--no-build" : "");
    if (operation === "preview") return this.attempt("pulumi preview --expect-no-changes");
    if (operation === "down") return this.attempt("pulumi destroy --yes --skip-preview");
    return this.attempt("pulumi up --yes");
  };

  /** Starts an update, which the test can watch and interrupt. */
  startUpdate() {
    const line = this.inShell("exec pulumi up --yes --skip-preview 2>&1");
    const child = spawn("bash", ["-c", line], { cwd: this.project.root, env: this.project.variables });
    let output = "";
    child.stdout.on("data", (text) => (output += text));
    const ended = once(child, "close").then(([code]): Outcome => ({ code: code ?? 1, output }));
    const until = async (what: string, condition: (output: string) => Promise<boolean> | boolean) => {
      await eventually(what, async () => child.exitCode !== null || condition(output), 900);
      if (child.exitCode !== null) throw new Error(`The update ended before ${what}:\n${output}`);
    };
    const interrupt = (signal: NodeJS.Signals) => {
      child.kill(signal);
      return ended;
    };
    return { ended, until, interrupt };
  }

  delayedWatches(): number {
    return this.proxy?.delayedWatches() ?? 0;
  }

  stop(): void {
    this.proxy?.stop();
  }
}
