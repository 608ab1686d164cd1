import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { RehearsalPaths } from "../shared/paths";
import { KubernetesApi, type KubernetesObject } from "./api/client";
import {
  certificateAuthorityFile,
  type ComponentName,
  componentNames,
  type ComponentTools,
  componentsFor,
  componentUsers,
  servingCertificateFile,
} from "./control-plane/components";
import { certificateAuthorityIn, ensureSettings, readSettings, type Settings } from "./control-plane/credentials";
import { isPortFree } from "../shared/ports";
import { applyCustomResourceDefinitions } from "./api/custom-resource-definitions";
import { definitionsOf } from "./definitions";
import { readFileIfExists, writePrivateFile } from "../../shared/files";
import { writeKubeconfig } from "./control-plane/kubeconfig";
import { isKwokWorking } from "./control-plane/kwok-probe";
import {
  forwarding,
  forwardPort,
  prepareNodes,
  type RealNodes,
  realNodesOf,
  removeNodes,
  startNodes,
  systemManifests,
  withKnownNodes,
} from "./nodes/nodes";
import { nodesOf, storageClass } from "./control-plane/nodes";
import { ProcessGroup, withLock } from "./control-plane/processes";
import { allStages, applyStages, removeOtherStages, type Stage } from "./control-plane/stages";
import { waitFor } from "./api/wait";

/** Absolute paths of a control plane's programs and files. */
export interface ControlPlaneTools extends ComponentTools {
  kubectl: string;
  /** Files or folders with the CustomResourceDefinitions of the operators. */
  customResourceDefinitions: string[];
}

export interface ControlPlaneOptions {
  tools: ControlPlaneTools;
  paths: RehearsalPaths;
  /** Default: simulated nodes. */
  nodes?: RealNodes;
}

export interface ControlPlane {
  region: string;
  /** Components that this call started. Empty if all were running. */
  started: ComponentName[];
}

interface Node extends KubernetesObject {
  spec: { taints?: { key: string }[] };
  status: { conditions?: { type: string; status: string }[] };
}

const nodeLeases = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";

/** Lock for one region's processes, so that several regions can start at the same time, or for what all regions share. */
const lockFile = (paths: RehearsalPaths, region?: string) =>
  join(paths.controlPlanes, region === undefined ? "lock" : `${region}.lock`);

/**
 * Starts a control plane for each region, side by side. Running ones stay. Killed ones start again with the same data, port and
 * credentials. The current context of `paths.kubeconfig` becomes the first region.
 */
export async function startControlPlanes(regions: string[], options: ControlPlaneOptions): Promise<ControlPlane[]> {
  const { paths } = options;
  const invalid = regions.filter((region) => !/^[a-z]([a-z0-9-]{0,30}[a-z0-9])?$/.test(region));
  if (invalid.length > 0) {
    throw new Error(`A region's name has lower-case letters, digits and hyphens: not "${invalid.join('", "')}".`);
  }
  const settings = await withLock(lockFile(paths), async () => {
    const found = new Map<string, Settings>();
    for (const region of regions) {
      found.set(region, await ensureSettings(join(paths.controlPlanes, region), portsIn(paths)));
    }
    return found;
  });
  // Waits for all, so that nothing is still starting after this returns.
  const results = await Promise.allSettled(
    [...settings].map(([region, its]) =>
      withLock(lockFile(paths, region), () => startControlPlane(region, its, options)),
    ),
  );
  const failures = results.flatMap((result) => (result.status === "rejected" ? [String(result.reason.message)] : []));
  if (failures.length > 0) throw new Error(failures.join("\n"));
  await withLock(lockFile(paths), async () => writeSharedKubeconfig(paths, regions));
  return results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
}

async function startControlPlane(
  region: string,
  { port, tokens }: Settings,
  { tools, paths, nodes: wanted }: ControlPlaneOptions,
): Promise<ControlPlane> {
  const folder = join(paths.controlPlanes, region);
  const nodes = wanted && withKnownNodes(folder, wanted);
  const processes = new ProcessGroup(folder);
  const cluster = { region, folder, port, processes };
  const components = componentsFor(tools, port, nodes && prepareNodes(cluster, nodes));
  const started: ComponentName[] = [];
  const ensure = async (name: ComponentName, start = () => processes.start(components[name])) => {
    if (processes.isRunning(name)) return;
    await start();
    started.push(name);
  };
  const wait = (what: string, condition: () => boolean | Promise<boolean>, repair = async () => {}) => {
    const unlessEnded = async () => {
      await repair();
      processes.assertRunning();
      return condition();
    };
    return waitFor(`${what} in ${region} (logs: ${folder})`, unlessEnded, 60);
  };

  try {
    await ensure("etcd");
    // After a kill, the port is in use for a moment. Another program may also have taken it.
    const portIsReady = async () => processes.isRunning(nodes ? forwarding : "kube-apiserver") || isPortFree(port);
    await waitFor(`port ${port} of ${region}'s API server, which another program uses`, portIsReady, 10);
    await ensure("kube-apiserver");
    if (nodes) await forwardPort(cluster, nodes);
    let certificateAuthority = "";
    await wait("the API server's certificate", () => {
      certificateAuthority = certificateAuthorityIn(readFileIfExists(join(folder, servingCertificateFile)) ?? "");
      return certificateAuthority !== "";
    });
    writePrivateFile(join(folder, certificateAuthorityFile), certificateAuthority);
    const server = serverAt(port);
    for (const [name, user] of componentUsers) {
      const connection = { name: region, server, certificateAuthority, token: tokens[user] };
      writeKubeconfig(join(folder, `${name}.kubeconfig`), [connection], region);
    }
    const headers = { authorization: `Bearer ${tokens.admin}` };
    const api = new KubernetesApi(server, { ca: certificateAuthority, headers });
    await wait("a ready API server", () => api.isReady());

    await ensure("kube-controller-manager");
    await ensure("kube-scheduler");
    const definitions = [definitionsOf("kwok"), ...tools.customResourceDefinitions];
    await applyCustomResourceDefinitions(api, definitions);
    const startKwok = async () => {
      // A new KWOK would ignore the nodes until the leases of the one before it expire.
      if (!nodes) await api.delete(nodeLeases);
      await processes.start(components.kwok);
    };
    const hasKwok = tools.kwok !== undefined;
    const stages = hasKwok ? allStages(nodes !== undefined) : [];
    if (hasKwok) {
      await ensure("kwok", startKwok);
      await removeOtherStages(api, stages);
    }
    await api.createOrReplace("/apis/storage.k8s.io/v1/storageclasses", storageClass);
    const nodeObjects = nodes ? realNodesOf(region, nodes.count) : nodesOf(region);
    const createNodes = () => Promise.all(nodeObjects.map((node) => api.createIfMissing("/api/v1/nodes", node)));
    const others = stages.filter((stage) => !isOfCore(stage));
    // At the same time, because the API server publishes custom resources' schemas only after seconds.
    await Promise.all([applyStages(api, stages.filter(isOfCore)).then(createNodes), applyStages(api, others)]);
    if (nodes) {
      const apply = ["apply", "--server-side", "--force-conflicts", "-f", systemManifests];
      execFileSync(tools.kubectl, ["--kubeconfig=kwok.kubeconfig", ...apply], { cwd: folder, stdio: "pipe" });
      await startNodes(cluster, nodes, api);
    }
    if (started.length === 0) return { region, started };
    // Unless a node is missing on purpose, because its loss is being rehearsed.
    const areReady = async () => (await api.request<{ items: Node[] }>("/api/v1/nodes")).items.every(isReady);
    let isSecond = false;
    const restartKwok = async () => {
      // KWOK 0.8 sometimes crashes while its stages' controllers start at the same time.
      if (!hasKwok || isSecond || processes.isRunning("kwok")) return;
      isSecond = true;
      await startKwok();
    };
    await wait("ready nodes", areReady, restartKwok);
    // Real nodes are ready without KWOK.
    if (nodes && started.includes("kwok")) await wait("a working KWOK", () => isKwokWorking(api), restartKwok);
    return { region, started };
  } catch (error) {
    // The error of a process that has ended explains more than that of a request to it.
    processes.assertRunning();
    throw error;
  }
}

const isOfCore = ({ spec }: Stage): boolean => spec.resourceRef.apiGroup === "v1";

/** A new node keeps its taint for a moment after it is ready. Cordoned nodes are ignored. */
function isReady({ spec, status }: Node): boolean {
  const ready = status.conditions?.some((condition) => condition.type === "Ready" && condition.status === "True");
  return ready === true && !spec.taints?.some(({ key }) => /^node\.kubernetes\.io\/(not-ready|unreachable)$/.test(key));
}

/** Stops the control planes of all regions, and keeps their data. Returns the regions. */
export async function stopControlPlanes(paths: RehearsalPaths): Promise<string[]> {
  const regions = regionsIn(paths);
  const stop = async (region: string) => {
    const processes = new ProcessGroup(join(paths.controlPlanes, region));
    await removeNodes(join(paths.controlPlanes, region), processes);
    for (const name of [...componentNames].reverse()) await processes.stop(name);
  };
  await Promise.all(regions.map((region) => withLock(lockFile(paths, region), () => stop(region))));
  return regions;
}

/** kubectl for all regions: `--context <region>`, by default the first one. */
export function kubectlCommand(args: string[], { tools, paths }: ControlPlaneOptions): string[] {
  return [tools.kubectl, "--kubeconfig", paths.kubeconfig, ...args];
}

function regionsIn(paths: RehearsalPaths): string[] {
  return readdirSync(paths.controlPlanes).filter((name) => readSettings(join(paths.controlPlanes, name)));
}

function portsIn(paths: RehearsalPaths): number[] {
  return regionsIn(paths).flatMap((region) => readSettings(join(paths.controlPlanes, region))?.port ?? []);
}

const serverAt = (port: number) => `https://127.0.0.1:${port}`;

/** Contains every region that was ever started, so that starting one stack doesn't remove another one's context. */
function writeSharedKubeconfig(paths: RehearsalPaths, [first]: string[]): void {
  const connections = regionsIn(paths).flatMap((name) => {
    const folder = join(paths.controlPlanes, name);
    const settings = readSettings(folder);
    const certificateAuthority = readFileIfExists(join(folder, certificateAuthorityFile));
    if (settings === undefined || certificateAuthority === undefined) return [];
    return [{ name, server: serverAt(settings.port), certificateAuthority, token: settings.tokens.admin }];
  });
  if (first !== undefined) writeKubeconfig(paths.kubeconfig, connections, first);
}
