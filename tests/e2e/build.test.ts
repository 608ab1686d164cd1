import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";
import { obstacleOfMachine } from "../../cli/rehearsal/cluster/nodes/choice";
import { startRegistry } from "../harness/images";
import { run, succeeded } from "./support";

// `build` and `promote` with buildah and a registry on loopback.

jest.setTimeout(300_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("from source to a registry", withBuilder);
else test.skip(`from source to a registry: ${obstacle}`, () => undefined);

function withBuilder(): void {
  const folder = mkdtempSync(join(tmpdir(), "omega-build-"));
  const env = {
    ...process.env,
    OMEGA_BUILDER: "buildah",
    OMEGA_BUILDAH_DIR: join(folder, "store"),
    OMEGA_REGISTRY: "",
    COMMIT: "4b5e57f",
  };
  const omega = (...argv: string[]) =>
    run(process.execPath, [join(projectRoot, "bin/omega-platform.js"), ...argv], { cwd: folder, env });
  const build = (...argv: string[]) => omega("build", "--stack", "staging", ...argv);
  const write = (file: string, text: string) => writeFileSync(join(folder, file), text);
  const read = (stack = "staging") => readFileSync(join(folder, `Pulumi.${stack}.yaml`), "utf8");
  const digests = (text = read()) => text.match(/sha256:\w+/g) ?? [];
  let registry: Awaited<ReturnType<typeof startRegistry>>;
  let written = "";

  beforeAll(async () => {
    registry = await startRegistry(folder);
    mkdirSync(join(folder, "my web"));
    write("Pulumi.yaml", "name: notes\nruntime: nodejs\n");
    write("my web/page", "one");
    write("my web/Dockerfile", "FROM scratch\nCOPY page /\n");
    write(
      "tools.Dockerfile",
      "FROM scratch AS first\nARG TEXT\nARG COMMIT\nCOPY Pulumi.yaml /\nLABEL text=$TEXT commit=$COMMIT\nFROM first\nCOPY none /\n",
    );
    written = `\uFEFF# Staging
config:
  omega:services:
    - { name: web,   build: ./my web }  # as typed
    - { name: worker, like: web, port: none }
  omega:jobs:
    - name: report
      image: ${registry.address}/tools
      build: { dockerfile: tools.Dockerfile, target: first, args: { TEXT: "$(a b); c", COMMIT: null } }
      runs: "@daily"
`.replaceAll("\n", "\r\n");
    write("Pulumi.staging.yaml", written);
  });
  afterAll(() => {
    registry.stop();
    rmSync(folder, { recursive: true });
  });

  /** The image's settings, as a node would find them. */
  async function pulled(repository: string, digest = ""): Promise<{ config: { Labels: object } }> {
    const accept = "application/vnd.docker.distribution.manifest.v2+json";
    const get = async (path: string) =>
      (await fetch(`http://${registry.address}/v2/${repository}/${path}`, { headers: { accept } })).json();
    const manifest = (await get(`manifests/${digest}`)) as { config: { digest: string } };
    return (await get(`blobs/${manifest.config.digest}`)) as { config: { Labels: object } };
  }

  test("without a registry it says which image needs one", async () => {
    expect(await build()).toEqual({ code: 1, output: expect.stringContaining("web: has no registry: add --registry") });
  });

  test("the registry has the digests that are added to the file, and nothing else changes", async () => {
    await succeeded(build("--registry", `${registry.address}/acme`));
    const [web, tools] = digests();
    const added = `  omega:images:\n    web: ${registry.address}/acme/web@${web}\n    ${registry.address}/tools: ${tools}\n`;
    expect(read()).toBe(written + added.replaceAll("\n", "\r\n"));
    expect(await pulled("acme/web", web)).toMatchObject({ architecture: "amd64" });
    expect((await pulled("tools", tools)).config.Labels).toMatchObject({ text: "$(a b); c", commit: "4b5e57f" });
  });

  test("a changed source changes only its own digest", async () => {
    const before = read();
    write("my web/page", "two");
    await succeeded(build());
    expect(read()).not.toBe(before);
    expect(read()).toBe(before.replace(digests(before)[0] ?? "", digests()[0] ?? ""));
  });

  test("if one build fails, the file stays, and the error has the builder's reason", async () => {
    const before = read();
    write("my web/page", "three");
    write("tools.Dockerfile", "FROM scratch AS first\nCOPY missing.txt /\n");
    expect(await build()).toEqual({
      code: 1,
      output: expect.stringMatching(/The build of \S+ failed:[^]*missing.txt/),
    });
    expect(read()).toBe(before);
  });

  test("a promotion gives another stack the same references", async () => {
    write("Pulumi.production.yaml", written);
    await succeeded(omega("promote", "--from", "staging", "--stack", "production"));
    expect(digests(read("production")).sort()).toEqual(digests().sort());
    expect(read("production").startsWith(written)).toBe(true);
  });
}
