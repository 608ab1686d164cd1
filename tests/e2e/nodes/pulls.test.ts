import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { kubectlCommand, startControlPlanes, stopControlPlanes } from "../../../cli/rehearsal/cluster";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { type Image, writeImageArchive } from "../../../cli/rehearsal/cluster/nodes/image-archive";
import { loadImage } from "../../../cli/rehearsal/cluster/nodes/local-images";
import {
  containerdCommands,
  importImages,
  type NodeTools,
  realCluster,
  realNodesOf,
} from "../../../cli/rehearsal/cluster/nodes/nodes";
import { provideImages } from "../../../cli/rehearsal/cluster/nodes/own-images";
import { provideNodeTools } from "../../../cli/rehearsal/cluster/nodes/tools";
import { controlPlaneOptions } from "../../../cli/rehearsal/environment";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { localReference } from "../../../stack-file/image-names";
import { startRegistry } from "../../harness/images";
import { provideTools } from "../../harness/tools";
import { run, succeeded } from "../support";
import { pushArchive } from "./push";

// The registry is on the machine's loopback address, which a node can't reach. Debian 12 has containerd 1.6.

jest.setTimeout(600_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe.each(["the system's containerd", "containerd 2"])("with %s", onNodes);
else test.skip(`images on real nodes: ${obstacle}`, () => undefined);

function onNodes(version: string): void {
  const scratch = mkdtempSync(join(tmpdir(), "omega-pulls-"));
  const paths = rehearsalPaths(join(scratch, "rehearsal"));
  const folder = join(paths.controlPlanes, realCluster);
  const pulled: string[] = [];
  let registry: Awaited<ReturnType<typeof startRegistry>>;
  let tools: NodeTools;
  let pods = 0;

  async function startNodes(count: number): Promise<void> {
    const options = await controlPlaneOptions(paths, undefined, []);
    await startControlPlanes([realCluster], { ...options, nodes: { count, tools } });
  }

  async function kubectl(...argv: string[]): Promise<string> {
    const [program = "", ...all] = kubectlCommand(argv, await controlPlaneOptions(paths, undefined, []));
    return succeeded(run(program, all));
  }

  /** Each image differs, so that no pod finds that of another test. */
  const imageNamed = (name: string): Image => ({
    name,
    files: { "/pause": join(tools.packages, "usr/bin/catatonit") },
    command: ["/pause", "-P"],
    environment: { NAME: name },
  });

  async function expectToRun(image: string, node = 1): Promise<void> {
    const name = `pod-${++pods}`;
    const nodeName = realNodesOf(realCluster, node).at(-1)?.metadata.name;
    await kubectl("run", name, `--image=${image}`, `--overrides=${JSON.stringify({ spec: { nodeName } })}`);
    // If the pod doesn't start, its description says why.
    await kubectl("wait", `pod/${name}`, "--for=condition=Ready", "--timeout=60s").catch(() => undefined);
    expect(await kubectl("describe", "pod", name)).toMatch(/^Status: +Running/m);
  }

  beforeAll(async () => {
    registry = await startRegistry(scratch);
    tools = await provideNodeTools(undefined, []);
    if (version === "containerd 2") {
      const packages = join(scratch, "packages");
      const { "containerd-2": newer } = await provideTools(["containerd-2"]);
      cpSync(tools.packages, packages, { recursive: true, verbatimSymlinks: true });
      cpSync(join(newer, "usr/bin"), join(packages, "usr/bin"), { recursive: true });
      tools = { ...tools, packages };
    }
    await startNodes(1);
    if (version === "containerd 2") expect(await kubectl("get", "nodes", "--output=wide")).toContain("containerd://2.");
  });

  afterAll(async () => {
    registry.stop();
    await stopControlPlanes(paths);
    rmSync(scratch, { recursive: true });
  });

  test.each([
    ["tag", ":1.0"],
    ["digest", "@DIGEST"],
    ["tag-and-digest", ":1.0@DIGEST"],
  ])("an image is pulled once by %s, and its pod runs", async (repository, suffix) => {
    const archive = join(scratch, `${repository}.tar`);
    writeImageArchive(archive, [imageNamed(repository)]);
    const digest = await pushArchive(archive, registry.address, repository);
    const image = `${registry.address}/${repository}${suffix.replace("DIGEST", digest)}`;
    const log = jest.fn();
    await provideImages(folder, [image], tools, log);
    await provideImages(folder, [image], tools, log);
    expect(log.mock.calls).toEqual([[`pulling ${image}`]]);
    pulled.push(image);
    await expectToRun(image);
  });

  test("a digest that the registry lacks is refused, though the tag exists", async () => {
    const image = `${registry.address}/tag:1.0@sha256:${"0".repeat(64)}`;
    await expect(provideImages(folder, [image], tools, jest.fn())).rejects.toThrow(/can't be pulled.*not found/s);
  });

  test("an image from a builder's store runs", async () => {
    const reference = localReference("built", "1".repeat(64));
    const nodes = { folder, containerds: containerdCommands(folder, tools) };
    await loadImage(nodes, reference, async (archive) => writeImageArchive(archive, [imageNamed("built:1")]));
    await expectToRun(reference);
  });

  test("an image that is made here runs under a name with tag and digest", async () => {
    const image = `${registry.address}/made:1.0@sha256:${"2".repeat(64)}`;
    importImages(folder, [imageNamed(image)], tools);
    await expectToRun(image);
  });

  test("a node that is added gets the pulled images from the first one", async () => {
    registry.stop();
    await startNodes(2);
    await provideImages(folder, pulled, tools, jest.fn());
    expect(pulled).toHaveLength(3);
    await Promise.all(pulled.map((image) => expectToRun(image, 2)));
  });
}
