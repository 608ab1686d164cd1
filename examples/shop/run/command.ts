import { spawn } from "node:child_process";
import { once } from "node:events";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { execPath } from "node:process";
import { startControlPlanes } from "../../../cli/rehearsal/cluster";
import { isPortFree } from "../../../cli/rehearsal/shared/ports";
import { ProcessGroup } from "../../../cli/rehearsal/cluster/control-plane/processes";
import { planProgram } from "../../../cli/plan/plan";
import { loadProgram } from "../../../cli/plan/program";
import { readStackFile } from "../../../cli/plan/stack-file";
import { controlPlaneOptions } from "../../../cli/rehearsal/environment";
import { fail, messageOf, UserError } from "../../../cli/shared/errors";
import { readFileIfExists, writePrivateFile } from "../../../cli/shared/files";
import { imagesOf, nodesFor, obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { insideName, startInside } from "../../../cli/rehearsal/cluster/nodes/inside";
import { forwardService, importImages, type NodeTools, realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { clusterTools, provideNodeTools, toolsOfNodes } from "../../../cli/rehearsal/cluster/nodes/tools";
import { commandFile, packageRoot } from "../../../cli/shared/paths";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { screen } from "../../../cli/rehearsal/shared/screen";
import { untilItAnswers } from "./answers";
import { shopImages } from "./images";
import { placesOf, projectOfShop, removeShop } from "../../../cli/rehearsal/shop-project";
import { shopStack, updatedFile, writeProject, writeRelease } from "./project";
import { provideTools, type ToolName } from "../../../cli/rehearsal/toolchain";

const tools: ToolName[] = [
  ...(["pulumi", ...clusterTools, ...toolsOfNodes] as const),
  ...(["java-runtime", "kafka", "mysqld", "vtctld", "vtctldclient", "vtgate", "vttablet"] as const),
  ...(["opentelemetry-collector", "redis-server"] as const),
];

/** Of loopback; the next free one is taken where it is in use. */
const usualPort = 4000;
const page = "shop";

/** `make shop`, `make shop-release` and `make shop-down`. */
async function shop([stack = "", action]: string[]): Promise<void> {
  const folder = projectOfShop(rehearsalPaths());
  if (action === "down") return console.log((await removeShop(folder)) ? "The shop has ended." : "There is no shop.");
  const obstacle = obstacleOfMachine();
  if (obstacle !== undefined) {
    throw new UserError(`The shop runs in pods, on nodes that are made here: ${obstacle}. It needs root on Linux.`);
  }
  const addressFile = join(folder, "address");
  const address = readFileIfExists(addressFile);
  const processes = new ProcessGroup(join(placesOf(folder).controlPlanes, realCluster));
  const isRunning = processes.isRunning(insideName(page)) && address !== undefined;
  if (action === "release") {
    if (!isRunning) throw new UserError("There is no shop: make shop starts it.");
    const version = writeRelease(folder);
    await update(folder);
    writePrivateFile(join(folder, updatedFile), version);
    return console.log(`\nCatalog ${version} runs. In a few seconds the edge sends its answers: reload ${address}`);
  }
  if (isRunning) {
    throw new UserError(`The shop runs already: ${address}. make shop-down ends it.`);
  }
  // After a restart of the machine it begins anew.
  if (!processes.isRunning(insideName("1"))) await removeShop(folder);
  try {
    const own = await start(folder, stack);
    writePrivateFile(addressFile, own);
    console.log(
      `\nOpen ${own}\nThe platform behind it: ${own}/platform/\nmake shop-release releases a new catalog, and make shop-down ends it.`,
    );
  } catch (error) {
    const next = "make shop tries it again, and make shop-down ends what runs of it";
    throw new UserError(`${messageOf(error)}\n\nThe shop could not start: ${next}.`, { cause: error });
  }
}

/** @returns the page's address */
async function start(folder: string, stack: string): Promise<string> {
  console.log("\nTools");
  await provideTools(tools, {
    log: (line) => void (line.endsWith("cached") || screen.log(line)),
    during: screen.during,
  });
  console.log("\nNodes, and images of the services");
  console.log(
    "Warnings about the sample's values, Cloudflare and backups concern only a deployment to a real cluster.",
  );
  writeProject(folder, stack);
  const { resources } = await planProgram(loadProgram(folder), shopStack, readStackFile(folder, shopStack));
  const paths = rehearsalPaths(placesOf(folder).root);
  const cluster = join(paths.controlPlanes, realCluster);
  const nodes = { count: nodesFor(resources), tools: await provideNodeTools() };
  const prepare = async () => {
    await startControlPlanes([realCluster], { ...(await controlPlaneOptions(paths)), nodes });
    importImages(cluster, await shopImages(folder, imagesOf(resources)), nodes.tools);
  };
  await screen.during(() => "starting", prepare);
  rmSync(join(folder, updatedFile), { force: true });
  const port = await startPage(cluster, nodes.tools);
  await update(folder);
  writePrivateFile(join(folder, updatedFile), "");

  console.log("\nPage");
  const processes = new ProcessGroup(cluster);
  await screen.during(
    () => "waiting for its first answers",
    () => untilItAnswers(port, () => processes.assertRunning()),
  );
  return `http://127.0.0.1:${port}`;
}

/** @returns its port, which is the same in the cluster's network */
async function startPage(cluster: string, tools: NodeTools): Promise<number> {
  const processes = new ProcessGroup(cluster);
  await processes.stop(insideName(page));
  let port = usualPort;
  while (!(await isPortFree(port))) port++;
  const program = [execPath, "--require", require.resolve("tsx/cjs"), join(packageRoot, "examples/shop/run/main.ts")];
  await startInside(cluster, { name: page, program: [...program, String(port)] });
  return forwardService(cluster, { name: page, address: "127.0.0.1", port }, tools);
}

/** `up` for the shop's project, in a process of its own, because a process has one project. */
async function update(folder: string): Promise<void> {
  const child = spawn(execPath, [commandFile, "rehearse", "up", "--stack", shopStack, "--nodes", "real", "--part"], {
    cwd: folder,
    stdio: "inherit",
    env: {
      ...process.env,
      OMEGA_QUIET: "true",
      PULUMI_OPTION_SKIP_PREVIEW: "true",
      OMEGA_REHEARSAL_DIR: undefined,
      OMEGA_KUBECONFIG: undefined,
      OMEGA_CHARTS: undefined,
    },
  });
  // A terminal sends Ctrl-C to both, and the engine finishes what is under way.
  const wait = () => undefined;
  process.on("SIGINT", wait);
  const [code] = (await once(child, "close")) as [number | null];
  process.off("SIGINT", wait);
  if (code !== 0) throw new UserError("The update of its stack failed.");
}

shop(process.argv.slice(2)).catch(fail);
