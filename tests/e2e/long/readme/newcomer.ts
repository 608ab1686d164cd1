import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { clusterTools } from "../../../../cli/rehearsal/cluster/nodes/tools";
import { cachedFolder, cacheFolder } from "../../../../cli/rehearsal/toolchain/cache";
import { projectRoot } from "../../../../cli/shared/paths";
import { catalog, provideTools } from "../../../harness/tools";
import { type Outcome, run, succeeded } from "../../support";

const nobody = 65534;
const isRoot = process.getuid?.() === 0;
/** RELEASE=<commit> tries another commit. LANGUAGE_HOST=<program> is a current pulumi-language-nodejs, which no registry has. */
const { RELEASE = "HEAD", LANGUAGE_HOST } = process.env;

/**
 * A user without root, with Node 24, npm 12, Pulumi and a fresh clone. The clone's path has a space, the temporary folder is behind
 * a link, and a proxy refuses all but npm's registry. So the control plane's programs are in the tool cache already.
 */
export class Newcomer {
  readonly home = mkdtempSync(join(tmpdir(), "omega-readme-"));
  readonly clone = join(this.home, "my code/omega");
  /** The hosts that were asked of the proxy. */
  readonly proxied: string[] = [];
  private readonly proxy = createServer((_, response) => response.writeHead(403).end());
  private variables: NodeJS.ProcessEnv = {};

  async prepare(): Promise<void> {
    await succeeded(run("git", ["clone", "--quiet", "--no-hardlinks", projectRoot, this.clone]));
    await succeeded(run("git", ["checkout", "--quiet", RELEASE], { cwd: this.clone }));
    await this.installPrograms();
    mkdirSync(this.path("private-tmp"));
    symlinkSync("private-tmp", this.path("tmp"));
    const registry = (await succeeded(run("npm", ["config", "get", "registry", "--silent"]))).trim();
    const proxy = await this.startProxy();
    this.variables = {
      HOME: this.home,
      USER: "newcomer",
      TMPDIR: this.path("tmp"),
      PATH: [this.path("bin"), this.path(".pulumi/bin"), "/usr/bin", "/bin"].join(":"),
      NODE_EXTRA_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS,
      npm_config_registry: registry,
      http_proxy: proxy,
      https_proxy: proxy,
      no_proxy: new URL(registry).hostname,
      // Of Docker's stand-in.
      STORE: this.path("docker.json"),
    };
    if (isRoot) await succeeded(run("chown", ["-R", `${nobody}:${nobody}`, this.home]));
  }

  /** They are copied, because the user may not read root's cache. */
  private async installPrograms(): Promise<void> {
    const tools = await provideTools(["node-24", "npm-12", "pulumi", "pulumi-language-nodejs", ...clusterTools]);
    const copy = (from: string, to: string): void =>
      cpSync(from, this.path(to), { recursive: true, dereference: true });
    copy(tools["node-24"], "bin/node");
    copy(tools["npm-12"], "lib/node_modules/npm");
    for (const name of ["npm", "npx"])
      symlinkSync(`../lib/node_modules/npm/bin/${name}-cli.js`, this.path(`bin/${name}`));
    copy(tools.pulumi, ".pulumi/bin/pulumi");
    copy(LANGUAGE_HOST ?? tools["pulumi-language-nodejs"], ".pulumi/bin/pulumi-language-nodejs");
    for (const name of clusterTools) {
      const folder = relative(cacheFolder(), cachedFolder(name, catalog[name]));
      copy(tools[name], join(".cache/omega-toolchain", folder, name));
    }
    const docker = readFileSync(join(projectRoot, "tests/harness/docker-stand-in.js"), "utf8");
    writeFileSync(this.path("bin/docker"), `#!/usr/bin/env node\n${docker}`, { mode: 0o755 });
    copy(join(__dirname, "start-pack.sh"), "plugins/pulumi-analyzer-policy-nodejs");
    if (LANGUAGE_HOST)
      symlinkSync("../.pulumi/bin/pulumi-language-nodejs", this.path("plugins/pulumi-language-nodejs"));
  }

  private async startProxy(): Promise<string> {
    this.proxy.on("connect", ({ url = "" }, socket) => {
      this.proxied.push(url);
      socket.on("error", () => undefined).end("HTTP/1.1 403 Forbidden\r\n\r\n");
    });
    await once(this.proxy.listen(0, "127.0.0.1"), "listening");
    return `http://127.0.0.1:${(this.proxy.address() as AddressInfo).port}`;
  }

  path(name: string): string {
    return join(this.home, name);
  }

  attempt(lines: string, cwd = this.clone): Promise<Outcome> {
    const user = isRoot ? { uid: nobody, gid: nobody } : {};
    return run("bash", ["--norc", "-e", "-o", "pipefail", "-c", lines], { cwd, env: this.variables, ...user });
  }

  /** What the lines print. @throws with that if one fails */
  type(lines: string, cwd = this.clone): Promise<string> {
    return succeeded(this.attempt(lines, cwd));
  }

  /** Runs lines, and keeps the variables that they set for all later ones. */
  async typeAndKeep(lines: string): Promise<void> {
    await this.type(`set -a\n${lines}\nenv -0 > ~/variables`);
    const entries = readFileSync(this.path("variables"), "utf8").matchAll(/([^=]+)=([^\0]*)\0/g);
    this.variables = Object.fromEntries([...entries].map(([, name, value]) => [name, value]));
  }

  /** In place of `pulumi login` and a cluster: the backend, the cluster and the emulated providers of the clone's rehearsal. */
  async logIn(): Promise<void> {
    await this.typeAndKeep("make env STACK=hello > ~/exports\n. ~/exports");
    // On PATH they also serve a project that has installed newer SDKs.
    await this.type('ln -s "$PULUMI_HOME"/plugins/*/pulumi-resource-* ~/plugins');
    this.variables.PATH = `${this.path("plugins")}:${this.variables.PATH}`;
    this.variables.PULUMI_OPTION_YES = "true";
    delete this.variables.PULUMI_OPTION_CONFIG_FILE;
  }

  async remove(): Promise<void> {
    await this.attempt("make stop");
    this.proxy.close();
    rmSync(this.home, { recursive: true, force: true });
  }
}
