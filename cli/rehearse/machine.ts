import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { kubectlCommand, stopControlPlanes } from "../rehearsal/cluster";
import {
  allTools,
  clustersOf,
  controlPlaneOptions,
  hasRealNodes,
  isOnKind,
  provideEnvironment,
} from "../rehearsal/environment";
import { commandLine } from "../shared/command-line";
import { UserError } from "../shared/errors";
import { examinationReport } from "./examination-report";
import {
  chosenNodes,
  obstacleOfKind,
  obstacleOfMachine,
  obstacleOfSimulation,
} from "../rehearsal/cluster/nodes/choice";
import { endKind } from "../rehearsal/cluster/nodes/kind";
import { toolsOfKind, toolsOfNodes } from "../rehearsal/cluster/nodes/tools";
import { rehearsalPaths, rehearsalPlaces, stackKubeconfig } from "../rehearsal/shared/paths";
import { screen } from "../rehearsal/shared/screen";
import { projectOfShop, removeShop } from "../rehearsal/shop-project";
import { examineTools, obstacleOfTools, provideTools, type ToolName } from "../rehearsal/toolchain";
import { planNeedsNoTools } from "../rehearsal/toolchain/provide";

const wantedTools = (nodes: string | undefined): ToolName[] =>
  nodes === "kind" ? ["pulumi", ...toolsOfKind] : [...allTools, ...(chosenNodes(nodes) === "real" ? toolsOfNodes : [])];

/** As for `up`, a machine that can't have simulated nodes uses kind if it can. */
async function defaultNodes(): Promise<string> {
  if ((await obstacleOfSimulation()) === undefined) return "simulated";
  return (await obstacleOfKind(rehearsalPlaces())) === undefined ? "kind" : "simulated";
}

async function obstacleOf(nodes: string): Promise<string | undefined> {
  if (nodes === "kind") return obstacleOfKind(rehearsalPlaces());
  return nodes === "real" ? (obstacleOfMachine() ?? obstacleOfTools(wantedTools(nodes))) : undefined;
}

export async function doctor(chosen: string | undefined): Promise<void> {
  const nodes = chosen ?? (await defaultNodes());
  const examination = await examineTools(wantedTools(nodes));
  console.log(examinationReport(examination));
  if (examination.tools.some(({ from }) => from !== "PATH" && from !== "cached")) {
    console.log(`\nNo download was tried. \`${commandLine("rehearse setup")}\` installs the missing tools.`);
    console.log(planNeedsNoTools);
  }
  const obstacle = await obstacleOf(nodes);
  if (nodes === "real" || nodes === "kind")
    console.log(`\nNodes that run containers: ${obstacle ?? "this machine can have them"}`);
  if (obstacle !== undefined || examination.tools.some(({ from }) => from === "nowhere")) process.exitCode = 1;
}

export async function setup(nodes: string | undefined): Promise<void> {
  await provideTools(wantedTools(nodes ?? (await defaultNodes())), screen);
}

export async function stop(): Promise<void> {
  // Its data lives only as long as its pods.
  if (await removeShop(projectOfShop(rehearsalPaths()))) console.log("The shop has ended.");
  const stopped = [...(await stopControlPlanes(rehearsalPaths())), ...(await endKind(rehearsalPaths(), "stop"))];
  console.log(
    stopped.length === 0 ? "There is no control plane." : `Stopped: ${stopped.join(", ")}. Their data stays.`,
  );
}

/** Deletes all stacks, clusters and secrets of the rehearsal. The tools stay. */
export async function reset(): Promise<void> {
  const { root } = rehearsalPaths();
  await endKind(rehearsalPaths(), "delete");
  await removeShop(projectOfShop(rehearsalPaths()));
  await stopControlPlanes(rehearsalPaths());
  rmSync(root, { recursive: true });
  console.log(`${root} is gone.`);
}

/** These commands of kubectl can create a NetworkPolicy, a volume or a load balancer, so the cluster gets all add-ons first. */
const creatingVerbs = ["apply", "create", "edit", "expose", "patch", "replace"];

/** @param given the kubeconfig of the user's own cluster */
export async function kubectl(stack: string, argv: string[], given: string | undefined): Promise<void> {
  const paths = rehearsalPaths();
  const own = given ?? (isOnKind(paths, stack) ? stackKubeconfig(paths, stack) : undefined);
  const [cluster] = own ? [] : clustersOf(paths, stack);
  if (!own && cluster === undefined) throw new UserError(`stack ${stack} has no cluster`);
  const mayCreate = argv.some((word) => creatingVerbs.includes(word));
  if (!own && mayCreate && hasRealNodes(paths, stack)) await provideEnvironment(paths, stack, {});
  const [executable = "", ...parameters] =
    cluster === undefined
      ? [(await provideTools(["kubectl"])).kubectl, "--kubeconfig", own ?? "", ...argv]
      : kubectlCommand(["--context", cluster, ...argv], await controlPlaneOptions(paths, undefined, []));
  process.exitCode = spawnSync(executable, parameters, { stdio: "inherit" }).status ?? 1;
}
