/**
 * A cluster with nodes that run containers, for tests and for work on this repository. Needs root on Linux.
 *
 * - `start [NODES]`: one to three nodes. Prints the kubeconfig's path
 * - `image NAME[:TAG] PATH=FILE… [-- COMMAND…]`: gives the nodes an image with files or folders of this machine, at these paths
 * - `enter [NODE] COMMAND…`: runs a command in the network of a node, or in the control plane's (0)
 * - `stop`
 *
 * OMEGA_REHEARSAL_DIR is the cluster's folder.
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { startControlPlanes, stopControlPlanes } from "../cli/rehearsal/cluster";
import { controlPlaneOptions } from "../cli/rehearsal/environment";
import { messageOf, UserError } from "../cli/shared/errors";
import { rehearsalPaths } from "../cli/rehearsal/shared/paths";
import { screen } from "../cli/rehearsal/shared/screen";
import { Network } from "../cli/rehearsal/cluster/nodes/network";
import { importImages, realCluster } from "../cli/rehearsal/cluster/nodes/nodes";
import { provideNodeTools } from "../cli/rehearsal/cluster/nodes/tools";

async function main([command, ...argv]: string[]): Promise<void> {
  const paths = rehearsalPaths();
  const folder = join(paths.controlPlanes, realCluster);
  if (command === "start") {
    const tools = await provideNodeTools(screen);
    const nodes = { count: Number(argv[0] ?? 3), tools };
    await startControlPlanes([realCluster], { ...(await controlPlaneOptions(paths, screen.log)), nodes });
    console.log(paths.kubeconfig);
  } else if (command === "image") {
    const [name = "", ...words] = argv;
    const end = words.includes("--") ? words.indexOf("--") : words.length;
    const files = Object.fromEntries(words.slice(0, end).map((pair) => pair.split("=", 2)));
    importImages(folder, [{ name, files, command: words.slice(end + 1) }], await provideNodeTools());
  } else if (command === "enter") {
    const network = new Network(folder);
    const [index = "0", ...words] = argv;
    const [program = "", ...parameters] = [
      ...Network.within(index === "0" ? network.name : network.node(Number(index) - 1)),
      ...words,
    ];
    process.exitCode = spawnSync(program, parameters, { stdio: "inherit" }).status ?? 1;
  } else if (command === "stop") {
    await stopControlPlanes(paths);
  } else {
    throw new UserError("commands: start, image, enter, stop");
  }
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(messageOf(error));
  process.exitCode = 1;
});
