import { copyFileSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { commandLine, option, optionName } from "../shared/command-line";
import { type ControlPlaneOptions, startControlPlanes } from "./cluster";
import { readKubeconfig } from "./cluster/control-plane/kubeconfig";
import { ProcessGroup } from "./cluster/control-plane/processes";
import { definitionsFolder, definitionsOf, ownDefinitions } from "./cluster/definitions";
import { runWithInput } from "./pulumi/command";
import type { PlannedResource } from "../plan/plan";
import { type EngineTools } from "./pulumi/session";
import { rehearsedClusters } from "./stack-clusters";
import { stackIn } from "../plan/stack-file";
import { storedResources } from "../plan/stored-state";
import { UserError } from "../shared/errors";
import { readFileIfExists, writePrivateFile } from "../shared/files";
import { projectRoot } from "../shared/paths";
import { type RehearsalPaths, rehearsalPlaces, stackKubeconfig, workFolder } from "./shared/paths";
import { type AddOn, allAddOns, withEarlierAddOns } from "./cluster/nodes/add-ons";
import { chartsFolder, helmIn } from "./cluster/nodes/charts";
import {
  chosenNodes,
  imagesOf,
  type IsLocal,
  nodesFor,
  obstacleInStack,
  obstacleOfImages,
  obstacleOfKind,
  obstacleOfSimulation,
  reasonToSimulate,
} from "./cluster/nodes/choice";
import { type KindCluster, kindEngine, startKind } from "./cluster/nodes/kind";
import { realCluster, type RealNodes } from "./cluster/nodes/nodes";
import { provideImages } from "./cluster/nodes/own-images";
import { clusterTools, controlPlaneTools, provideNodeTools, toolsOfEachNode, toolsOfKind } from "./cluster/nodes/tools";
import type { Screen } from "./shared/screen";
import { examineTools, provideTools, type ToolName } from "./toolchain";

type Log = (line: string) => void;

const silent: Log = () => undefined;

/** Says nothing about tools that are already there. */
const unlessCached =
  (log: Log): Log =>
  (line) => {
    if (!line.endsWith("cached")) log(line);
  };

/** Where a stack is rehearsed, by the flags of these names. */
export interface ClusterChoice {
  /** Of the user's own cluster. One that the shell happens to have exported is ignored: a rehearsal must not reach it by accident. */
  kubeconfig?: string | undefined;
  /** `real`, `kind` or `simulated`. */
  nodes?: string | undefined;
  /** Whether charts are `installed` in the user's own cluster, or only `recorded`. */
  charts?: string | undefined;
}

/** Tools that `rehearse up` needs. */
export const allTools: ToolName[] = ["pulumi", ...clusterTools];

/**
 * Provides the tools for the stacks' rehearsals, which can take minutes. They are made at the same time, so that downloads don't
 * wait for builds. Later steps find them in the cache.
 *
 * @param nodes how many run containers
 * @param addOns what the stacks need on such nodes
 */
export async function prepareTools(
  stacks: readonly string[],
  choice: ClusterChoice,
  { log, during }: Screen,
  nodes = 0,
  addOns: readonly AddOn[] = allAddOns,
): Promise<void> {
  // Refuses a mistyped value before those minutes.
  chosenNodes(choice.nodes);
  const ofClusters = (): readonly ToolName[] => {
    if (choice.kubeconfig !== undefined) return ["kubectl"];
    if (stacks.every((stack) => rehearsedClusters(projectRoot, stack).length === 0)) return [];
    if (stacks.some((stack) => isOnKind(rehearsalPlaces(), stack, choice))) return toolsOfKind;
    if (nodes === 0) return clusterTools;
    const ofNodes = [...controlPlaneTools, ...toolsOfEachNode, ...addOns];
    // Only a stack with charts has several nodes.
    return nodes > 1 ? [...ofNodes, "helm"] : ofNodes;
  };
  await provideTools(["pulumi", ...ofClusters()], { log: unlessCached(log), during });
}

export interface Environment extends EngineTools {
  /** Description of the rehearsal's clusters. Undefined if the stack has none. */
  cluster: string | undefined;
  /** Whether pods are only objects, without running containers. */
  hasSimulatedNodes: boolean;
  /** Nodes that were made here and run the pods. */
  realNodes?: RealNodes;
  /** Instead of those. */
  kind?: KindCluster;
}

/**
 * Provides everything for a stack's rehearsal: tools, without messages, and a control plane for each cluster, unless the user has
 * a cluster.
 *
 * @param nodes how many run containers
 * @param neededAddOns what the stack needs on such nodes. Default: all, because the user's own `pulumi` can create anything
 */
export async function provideEnvironment(
  paths: RehearsalPaths,
  stack: string,
  choice: ClusterChoice,
  log: Log = silent,
  nodes = hasRealNodes(paths, stack) ? 1 : 0,
  neededAddOns: readonly AddOn[] = allAddOns,
): Promise<Environment> {
  const own = choice.kubeconfig;
  const isReal = nodes > 0;
  const onKind = isOnKind(paths, stack, choice);
  refuseOtherCluster(paths, stack, own ?? (onKind ? kindHere : isReal ? realNodesHere : rehearsed));
  const clusters = own ? [] : clustersOf(paths, stack, isReal);
  const { pulumi } = await provideTools(["pulumi"]);
  const kubectl = own || clusters.length > 0 ? (await provideTools(["kubectl"])).kubectl : undefined;
  const common = { pulumi, kubectl, customResourceDefinitions: definitionsFolder };
  if (own) {
    await assertReachable(own);
    const charts = installsCharts(choice.charts) ? { helm: (await provideTools(["helm"])).helm } : undefined;
    return { ...common, kubeconfig: own, cluster: `your own, of ${own}`, hasSimulatedNodes: false, charts };
  }
  if (onKind) {
    const kind = await startKind(paths, Math.max(nodes, 1), log);
    const kubeconfig = join(workFolder(paths, stack), "kubeconfig");
    copyFileSync(kind.kubeconfig, kubeconfig);
    // It can't verify the certificates of kind's kubelets, and would never be ready.
    const charts = { helm: (await provideTools(["helm"])).helm, except: "metrics-server" };
    return { ...common, kubeconfig, cluster: `the kind cluster ${kind.name}`, hasSimulatedNodes: false, charts, kind };
  }
  const folder = join(paths.controlPlanes, realCluster);
  const addOns = isReal ? withEarlierAddOns(folder, neededAddOns) : allAddOns;
  if (isReal) await announceInstallation(addOns);
  const realNodes = isReal ? { count: nodes, tools: await provideNodeTools(undefined, addOns) } : undefined;
  const charts = chartsFolder(folder);
  if (clusters.length > 0) {
    const options = await controlPlaneOptions(paths, silent, addOns);
    const started = await startControlPlanes(clusters, { ...options, ...(realNodes && { nodes: realNodes }) });
    for (const { region, started: components } of started) {
      log(`control plane ${region}: ${components.length === 0 ? "running" : `started ${components.join(", ")}`}`);
    }
  }
  return {
    ...common,
    kubeconfig: writeStackKubeconfig(paths, stack, clusters),
    cluster:
      realNodes !== undefined
        ? "a real cluster here, whose nodes run containers"
        : clusters.length > 0
          ? "a real API server and scheduler here; nodes and pods are simulated by KWOK"
          : undefined,
    hasSimulatedNodes: realNodes === undefined && clusters.length > 0,
    ...(realNodes && { realNodes, charts: { helm: helmIn(charts), folder: charts } }),
  };
}

/** It writes to standard error, because a shell evaluates the output of `rehearse env`. */
async function announceInstallation(addOns: readonly AddOn[]): Promise<void> {
  const { tools } = await examineTools(addOns);
  const missing = tools.filter(({ from }) => from === "release" || from === "registry").map(({ name }) => name);
  if (missing.length > 0) console.error(`Installing ${missing.join(" and ")}, once. A build takes some minutes.`);
}

/** Contexts of a stack's clusters in the rehearsal's kubeconfig. */
export function clustersOf(paths: RehearsalPaths, stack: string, isReal = hasRealNodes(paths, stack)): string[] {
  return isReal ? [realCluster] : rehearsedClusters(projectRoot, stack);
}

interface NodeChoice {
  /** How many nodes run the stack's pods in containers here. None: the pods are simulated. */
  nodes: number;
  /** The user's choice, with `nodes: "kind"` if that was chosen for them. */
  choice: ClusterChoice;
}

/**
 * Chooses where a stack's pods run. A stack that exists stays where it is, and a preview goes where its parent is.
 *
 * @param resources of its plan, for a stack that may be new
 */
export async function chooseNodes(
  paths: RehearsalPaths,
  stack: string,
  choice: ClusterChoice,
  resources: PlannedResource[],
  isLocal: IsLocal,
  log: Log,
): Promise<NodeChoice> {
  const none = { nodes: 0, choice };
  const running = { nodes: nodesFor(resources), choice };
  if (choice.kubeconfig !== undefined || rehearsedClusters(projectRoot, stack).length === 0) return none;
  if (isOnKind(paths, stack, choice)) {
    const obstacle = existsSync(clusterFile(paths, stack)) ? undefined : obstacleInStack(resources);
    if (obstacle !== undefined) throw new UserError(`${option("nodes", "kind")}: ${obstacle}`);
    // Before any tool is downloaded.
    await kindEngine(paths);
    return running;
  }
  const ofParent = clusterOfParent(paths, stack);
  if (ofParent !== undefined) return ofParent === realNodesHere ? running : none;
  const chosen = chosenNodes(choice.nodes);
  const exists = existsSync(clusterFile(paths, stack)) || storedResources(paths, stack).length > 0;
  if (exists && chosen === undefined) return hasRealNodes(paths, stack) ? running : none;
  const reason = await reasonToSimulate(resources, isLocal, chosen);
  if (reason === undefined) {
    if (chosen === undefined) {
      log(`nodes: real, because this machine can run the stack. ${option("nodes", "simulated")} needs no images`);
    }
    return running;
  }
  const againstSimulation = chosen === undefined ? await obstacleOfSimulation() : undefined;
  if (againstSimulation === undefined) {
    const canSkipBuild =
      chosen === undefined && obstacleInStack(resources) === undefined && (await kindSavesBuild(paths));
    const advice = `. Kubernetes must be compiled for them first. ${option("nodes", "kind")} runs real pods without that`;
    log(`nodes: simulated, because ${reason}${canSkipBuild ? advice : ""}`);
    return none;
  }
  const againstKind =
    obstacleInStack(resources) ??
    (await obstacleOfKind(paths)) ??
    (await obstacleOfImages(imagesOf(resources), isLocal));
  if (againstKind !== undefined) {
    const obstacles = [`simulated: ${againstSimulation}`, `kind: ${againstKind}`, `real: ${reason}`];
    throw new UserError(
      ["this machine can't have nodes for the stack. Remove one of these obstacles:", ...obstacles].join("\n  "),
    );
  }
  log(`nodes: kind, because ${againstSimulation}`);
  return { ...running, choice: { ...choice, nodes: "kind" } };
}

/** Kubernetes' servers have no download for a Mac. */
async function kindSavesBuild(paths: RehearsalPaths): Promise<boolean> {
  const { tools } = await examineTools(["kube-apiserver"]);
  return tools.some(({ from }) => from === "registry") && (await obstacleOfKind(paths)) === undefined;
}

function clusterOfParent(paths: RehearsalPaths, stack: string): string | undefined {
  const { parent } = stackIn(projectRoot, stack);
  return parent && readFileIfExists(clusterFile(paths, String(parent.sections.platform ?? parent.stack)));
}

/** A new stack is there only if the choice says so. */
export function isOnKind(paths: RehearsalPaths, stack: string, { kubeconfig, nodes }: ClusterChoice = {}): boolean {
  if (kubeconfig !== undefined || rehearsedClusters(projectRoot, stack).length === 0) return false;
  const known = clusterOfParent(paths, stack) ?? (nodes ? undefined : readFileIfExists(clusterFile(paths, stack)));
  return known === undefined ? nodes === "kind" : known === kindHere;
}

export const hasRealNodes = (paths: RehearsalPaths, stack: string): boolean =>
  readFileIfExists(clusterFile(paths, stack)) === realNodesHere;

function installsCharts(chosen = "recorded"): boolean {
  if (chosen === "installed" || chosen === "recorded") return chosen === "installed";
  throw new UserError(`${optionName("charts")}: "${chosen}" must be installed or recorded`);
}

async function assertReachable(kubeconfig: string): Promise<void> {
  if (!existsSync(kubeconfig)) throw new UserError(`${optionName("kubeconfig")}: there is no file ${kubeconfig}`);
  const { kubectl } = await provideTools(["kubectl"]);
  const argv = ["--kubeconfig", kubeconfig, "--request-timeout=10s", "get", "--raw", "/version"];
  await runWithInput(kubectl, argv, projectRoot, {});
}

/** Belongs to one stack, so that starting another one doesn't change where this one's objects go. */
function writeStackKubeconfig(paths: RehearsalPaths, stack: string, [current]: string[]): string {
  const file = stackKubeconfig(paths, stack);
  const shared = readKubeconfig(paths.kubeconfig);
  if (shared !== undefined && current !== undefined) {
    writePrivateFile(file, stringify({ ...shared, "current-context": current }));
  }
  return file;
}

const rehearsed = "the cluster that is rehearsed here";
const realNodesHere = "the cluster with real nodes here";
const kindHere = "the kind cluster here";
const isHere = (cluster: string): boolean => [rehearsed, realNodesHere, kindHere].includes(cluster);
const clusterFile = (paths: RehearsalPaths, stack: string): string => join(workFolder(paths, stack), "cluster");

/**
 * The cluster that has a stack's objects, and the kubectl for it.
 *
 * @throws UserError if its control plane is stopped
 */
export async function rehearsedCluster(
  paths: RehearsalPaths,
  stack: string,
): Promise<{ program: string; kubeconfig: string; isSimulated: boolean }> {
  const known = readFileIfExists(clusterFile(paths, stack)) ?? rehearsed;
  if (known === rehearsed || known === realNodesHere) refuseStopped(paths, stack);
  const { kubectl: program } = await provideTools(["kubectl"]);
  return {
    program,
    kubeconfig: isHere(known) ? stackKubeconfig(paths, stack) : known,
    isSimulated: known === rehearsed,
  };
}

/** Another program may have its port by now. */
function refuseStopped(paths: RehearsalPaths, stack: string): void {
  const cluster = readKubeconfig(stackKubeconfig(paths, stack))?.["current-context"];
  if (cluster === undefined) return;
  const processes = new ProcessGroup(join(paths.controlPlanes, cluster));
  if (processes.isRunning("kube-apiserver")) return;
  throw new UserError(`the rehearsal of stack ${stack} is stopped: ${commandLine("rehearse up", { stack })} starts it`);
}

/** Gives an image to the real nodes of a stack. Another cluster pulls it by itself. */
export async function provideImage(paths: RehearsalPaths, stack: string, image: string): Promise<void> {
  if (!hasRealNodes(paths, stack)) return;
  await provideImages(
    join(paths.controlPlanes, realCluster),
    [image],
    await provideNodeTools(undefined, []),
    console.error,
  );
}

/** Otherwise the engine would look for the state's objects in another cluster, and create them again. */
function refuseOtherCluster(paths: RehearsalPaths, stack: string, wanted: string): void {
  const known = readFileIfExists(clusterFile(paths, stack));
  if (known === undefined || known === wanted) return;
  const down = commandLine("rehearse down", isHere(known) ? { stack } : { kubeconfig: known, stack });
  throw new UserError(`stack ${stack} is in ${known}: ${down} first`);
}

/** Must be called before the stack's first object is created. */
export function rememberCluster(
  paths: RehearsalPaths,
  stack: string,
  choice: ClusterChoice,
  { realNodes, kind }: Environment,
): void {
  writePrivateFile(
    clusterFile(paths, stack),
    choice.kubeconfig ?? (kind ? kindHere : realNodes ? realNodesHere : rehearsed),
  );
}

/** Must be called after its last object is deleted. */
export function forgetCluster(paths: RehearsalPaths, stack: string): void {
  rmSync(clusterFile(paths, stack), { force: true });
}

export async function controlPlaneOptions(
  paths: RehearsalPaths,
  log: Log = silent,
  addOns: readonly AddOn[] = allAddOns,
): Promise<ControlPlaneOptions> {
  const hasKwok = addOns.includes("kwok");
  const tools = await provideTools(hasKwok ? clusterTools : controlPlaneTools, { log: unlessCached(log) });
  return {
    paths,
    tools: {
      etcd: tools.etcd,
      kubeApiserver: tools["kube-apiserver"],
      kubeControllerManager: tools["kube-controller-manager"],
      kubeScheduler: tools["kube-scheduler"],
      kwok: hasKwok ? tools.kwok : undefined,
      kubectl: tools.kubectl,
      // Vitess' operator may be installed by hand, so its definitions are always there. Others come with their chart, as on a real
      // cluster. So what needs them too early fails here too.
      customResourceDefinitions: [
        ownDefinitions.vitess,
        // EKS Auto Mode has these too.
        ownDefinitions.autoMode,
        definitionsOf("karpenter"),
        // No stack installs it.
        definitionsOf("external-secrets"),
      ],
    },
  };
}
