import { execFileSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { provideBuilder } from "../../../cli/rehearsal/builder/programs";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { startInside } from "../../../cli/rehearsal/cluster/nodes/inside";
import { projectRoot } from "../../../cli/shared/paths";
import { registryLogin, startRegistry } from "../../harness/images";
import { OwnPulumi } from "../week/own-pulumi";
import { Project } from "../week/project";

// The README's commands for a private registry, with plain `pulumi up`, Pulumi's own provider and a real kubelet.
// Docker's registry on loopback stands for GitHub's, and buildah for Docker. The stack has no database.

jest.setTimeout(1_200_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("on a real node", onNode);
else test.skip(`on a real node: ${obstacle}`, () => undefined);

function onNode(): void {
  const project = new Project();
  const pulumi = new OwnPulumi(project);
  const stackFile = "Pulumi.dev.yaml";
  let registry: Awaited<ReturnType<typeof startRegistry>>;

  /** The README's command that begins so, for this registry. */
  function fromReadme(start: string): string {
    const lines = readFileSync(join(projectRoot, "README.md"), "utf8").split("\n");
    const line = lines.find((each) => each.startsWith(start));
    if (line === undefined) throw new Error(`The README has no command "${start}".`);
    return line.replace(/ +#.*/, "").replace("ghcr.io", registry.address);
  }

  async function signIn(): Promise<void> {
    const { command, environment } = await provideBuilder("buildah");
    const [program = "", ...options] = command;
    const [, , host = "", ...flags] = fromReadme("docker login").split(" ");
    execFileSync(program, [...options, "login", "--tls-verify=false", "--password-stdin", ...flags, host], {
      env: { ...project.variables, ...environment },
      input: registryLogin.password,
    });
  }

  /** Updates until the workload's pull is reported, and then presses Ctrl-C. */
  async function expectRefusal(workload: string): Promise<void> {
    const warning = new RegExp(`${workload}\\S* isn't ready yet: .*`);
    const update = pulumi.startUpdate();
    await update.until("the warning", (output) => warning.test(output));
    const { output } = await update.interrupt("SIGINT");
    const fix = `${registry.address} refuses the pull. Set omega:imageRegistry and the secret omega:imageRegistryPassword`;
    expect(warning.exec(output)?.[0]).toContain(fix);
    const [, summary] = output.split("Diagnostics:");
    expect(summary).toContain(fix);
  }

  beforeAll(async () => {
    const folder = join(project.root, "..");
    registry = await startRegistry(folder, { needsLogin: true });
    project.variables.REGISTRY_AUTH_FILE = join(folder, "logins.json");
    writeFileSync(project.variables.REGISTRY_AUTH_FILE, "{}");
    await project.prepare();
    await project.type(`node "$omega/bin/omega-platform.js" init`);
    await project.install();
    cpSync(join(__dirname, "private-registry"), join(project.root, "web"), { recursive: true });
    const web = { name: "web", build: "./web", replicas: 1, resources: { cpu: "50m", memory: "128Mi" } };
    project.write(stackFile, stringify({ config: { "omega:services": [web] } }));
    await pulumi.select("dev");
    await pulumi.useOwnStackFile();
    // The rehearsal has given the node its own build, so the pushed image must differ.
    project.write("web/web.js", `${project.read("web/web.js")}\n`);
    // The node has a loopback of its own. There a second process serves the same folder.
    await startInside(project.cluster, { name: "registry", program: registry.command });
  });

  afterAll(async () => {
    pulumi.stop();
    registry.stop();
    await project.remove();
  });

  test("a refused push names its login, and an accepted one names the nodes' login", async () => {
    const build = fromReadme("npx omega-platform build");
    const hint = `buildah login ${registry.address}`;
    expect(await project.attempt(build)).toEqual({ code: 1, output: expect.stringContaining(hint) });
    await signIn();
    expect(await project.type(build)).toContain(`the nodes need a login for ${registry.address}`);
  });

  test("an update names the refused pull of a service, and of a migration, while it waits", async () => {
    await expectRefusal("web");
    const settings = parse(project.read(stackFile));
    const migrate = { name: "migrate", like: "web", command: ["node", "--version"], runs: "before-update" };
    settings.config["omega:jobs"] = [migrate];
    project.write(stackFile, stringify(settings));
    await expectRefusal("migrate");
  });

  test("after the README's commands, the next update replaces the pods that couldn't pull", async () => {
    await pulumi.type(fromReadme("pulumi config set --path omega:imageRegistry.server"));
    await pulumi.type(fromReadme("pulumi config set --path omega:imageRegistry.username"));
    project.variables.TOKEN = registryLogin.password;
    await pulumi.type(`printenv TOKEN | ${fromReadme("pulumi config set --secret omega:imageRegistryPassword")}`);
    expect(await project.type(fromReadme("npx omega-platform build"))).not.toContain("need a login");
    const output = await pulumi.type("pulumi up --yes");
    expect(output).not.toContain("refuses the pull");
    expect(await project.imagesOf("notes-dev")).toEqual([project.released("dev")]);
    const stored = project.read(stackFile) + (await pulumi.type("pulumi stack export"));
    expect(output + stored).not.toContain(registryLogin.password);
  });
}
