import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { devDependencies } from "../../../package.json";
import { provideTools } from "../../harness/tools";
import { compile } from "../plain-project";
import { type Outcome, ProjectCopy, run, succeeded } from "../support";

/**
 * A program whose namespace is `shop`, with Pulumi's own CLI and a real API server. Pods are simulated.
 * The variable PULUMI_SDK names another version of Pulumi's SDK, such as `latest`.
 */
export class OwnProgram extends ProjectCopy {
  /** A bundle finds the components' files two folders above itself. */
  readonly folder = join(this.root, "programs/shop");
  private readonly exported: string[] = [];
  private releases = 0;

  /** Starts the cluster, and creates the empty stack `dev`. */
  async prepare(source: string): Promise<void> {
    mkdirSync(this.folder, { recursive: true });
    compile(source, join(this.folder, "index.js"));
    const runtime = { name: "nodejs", options: { typescript: false } };
    writeFileSync(join(this.folder, "Pulumi.yaml"), JSON.stringify({ name: "shop", runtime, main: "index.js" }));
    writeFileSync(join(this.folder, "package.json"), "{}");
    if (process.env.PULUMI_SDK) await this.installSdk(process.env.PULUMI_SDK);
    const variables = await this.exports("hello");
    expect(variables).toContain("KUBECONFIG");
    this.exported.push(variables, "unset PULUMI_OPTION_CONFIG_FILE", "export PULUMI_STACK=dev");
    await succeeded(this.pulumi(["stack", "init", "dev"]));
  }

  private async installSdk(version: string): Promise<void> {
    const tools = await provideTools(["node-24"]);
    this.nodeProgram = tools["node-24"];
    this.addToPath(dirname(this.nodeProgram));
    // The clone's providers would load the clone's SDK.
    const providers = ["@pulumi/kubernetes", "@pulumi/random"] as const;
    const packages = [`@pulumi/pulumi@${version}`, ...providers.map((name) => `${name}@${devDependencies[name]}`)];
    await succeeded(this.command(["npm", "install", "--ignore-scripts", ...packages]));
  }

  addToPath(folder: string): void {
    this.exported.push(`export PATH='${folder}':"$PATH"`);
  }

  /** The arguments of `sh` that run a command with the rehearsal's variables. */
  inShell(argv: string[]): string[] {
    return ["-c", [...this.exported, 'exec "$@"'].join("\n"), "sh", ...argv];
  }

  command(argv: string[], variables: Record<string, string> = {}): Promise<Outcome> {
    const env = this.environment({ PULUMI_SKIP_CHECKPOINTS: "true", ...variables });
    return run("sh", this.inShell(argv), { cwd: this.folder, env });
  }

  pulumi(argv: string[], variables: Record<string, string> = {}): Promise<Outcome> {
    return this.command(["pulumi", ...argv, "--non-interactive"], { VERSION: this.version, ...variables });
  }

  /** The tag of the image of `web`. */
  get version(): string {
    return `1.0.${this.releases}`;
  }

  /** An update with a new image for `web`, and without a preview. */
  release(edits: string, flags: string[] = []): Promise<Outcome> {
    this.releases += 1;
    return this.pulumi(["up", "--yes", "--skip-preview", ...flags], { EDITS: edits });
  }

  async expectHotfix(edits: string): Promise<void> {
    await succeeded(this.release(edits, ["--target", "**:Deployment::web-deployment"]));
    expect(await this.specOf("deployment/web")).toContain(`web:${this.version}"`);
  }

  inShop(...argv: string[]): Promise<string> {
    return this.kubectl("-n", "shop", ...argv);
  }

  specOf(object: string): Promise<string> {
    return this.inShop("get", object, "-o", "jsonpath={.spec}");
  }
}
