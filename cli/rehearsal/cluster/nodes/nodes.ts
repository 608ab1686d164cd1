import { execFile, execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import type { KubernetesApi, KubernetesObject } from "../api/client";
import type { Placement } from "../control-plane/components";
import { isListening, isPortFree } from "../../shared/ports";
import { nodesOf } from "../control-plane/nodes";
import { ProcessGroup } from "../control-plane/processes";
import { waitFor } from "../api/wait";
import { CertificateAuthority } from "../../shared/certificates";
import { readFileIfExists, writePrivateFile } from "../../../shared/files";
import { packageRoot } from "../../../shared/paths";
import { type Image, writeImageArchive } from "./image-archive";
import { controlPlaneAddress, Network, nodeAddress, podRange } from "./network";
import { nodeAuthority, nodeFiles, type NodeProgram, nodePrograms, pauseImage } from "./settings";

/** Absolute paths of what nodes need besides the control plane's programs. */
export interface NodeTools {
  /** Folder of the unpacked Debian packages. */
  packages: string;
  kubelet: string;
  kubeProxy: string;
  /** Without it, NetworkPolicies have no effect. */
  kubeRouter: string | undefined;
  coredns: string;
  socat: string;
}

/** Nodes that run containers, in network namespaces of this machine. */
export interface RealNodes {
  /** How many the cluster has at least, in a zone each: one to three. */
  count: number;
  tools: NodeTools;
}

/** A control plane with its processes. */
export interface Cluster {
  region: string;
  /** Its folder. */
  folder: string;
  /** Of its API server. */
  port: number;
  processes: ProcessGroup;
}

/** Certificate with which the API server calls kubelets and its extensions. */
const client = "nodes-client";
const nodeFolder = (folder: string, index: number): string => join(folder, "nodes", String(index + 1));
/** Name of this machine's cluster with real nodes, among those of the rehearsed regions. */
export const realCluster = "local-1";

const ownFolder = join(packageRoot, "cli/rehearsal/cluster/nodes");

/** What runs in every cluster with real nodes. */
export const systemManifests = join(ownFolder, "system.yaml");

/** Process with the API server's port on the machine's loopback address. */
export const forwarding = "forwarding";

/** With the nodes that the cluster had before. */
export function withKnownNodes(folder: string, { count, tools }: RealNodes): RealNodes {
  const isKnown = (index: number): boolean => existsSync(join(nodeFolder(folder, index), nodeAuthority));
  while (isKnown(count)) count++;
  return { count, tools };
}

/**
 * Makes what is missing of the networks and the certificates of a control plane and its nodes.
 *
 * @returns how the control plane's programs run in it
 */
export function prepareNodes(cluster: Cluster, { count }: RealNodes): Placement {
  const { folder } = cluster;
  const network = new Network(folder);
  network.create(count);
  writeNodeFiles(cluster, count);
  return {
    within: Network.within(network.name),
    apiServer: [
      "--bind-address=0.0.0.0",
      `--advertise-address=${controlPlaneAddress}`,
      // system.yaml has its endpoint.
      "--endpoint-reconciler-type=none",
      "--allow-privileged",
      `--client-ca-file=${nodeAuthority}`,
      "--kubelet-preferred-address-types=InternalIP",
      `--kubelet-certificate-authority=${nodeAuthority}`,
      `--kubelet-client-certificate=${client}.crt`,
      `--kubelet-client-key=${client}.key`,
      // Extensions of the API server, such as metrics-server, run as pods.
      "--enable-aggregator-routing",
      `--proxy-client-cert-file=${client}.crt`,
      `--proxy-client-key-file=${client}.key`,
      `--requestheader-client-ca-file=${nodeAuthority}`,
      "--requestheader-allowed-names=api-server",
      "--requestheader-extra-headers-prefix=X-Remote-Extra-",
      "--requestheader-group-headers=X-Remote-Group",
      "--requestheader-username-headers=X-Remote-User",
    ],
  };
}

function writeNodeFiles({ region, folder, port }: Cluster, count: number): void {
  // The last file of a node is written last, so the others are complete if it exists.
  const missing = [...realNodesOf(region, count).entries()].filter(
    ([index]) => !existsSync(join(nodeFolder(folder, index), nodeAuthority)),
  );
  if (missing.length === 0) return;
  const authorityFolder = join(folder, "nodes-authority");
  mkdirSync(authorityFolder, { recursive: true, mode: 0o700 });
  const authority = new CertificateAuthority(authorityFolder, 365);
  const issue = (file: string, names: string, subject?: string): void => {
    const { certificate, key } = authority.issue(names, subject);
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writePrivateFile(`${file}.crt`, `${certificate}${authority.certificate}`);
    writePrivateFile(`${file}.key`, key);
  };
  if (!existsSync(join(folder, nodeAuthority))) {
    // The one that the API server would make for itself isn't valid for the loopback address, because it listens on others too.
    const apiServer = ["127.0.0.1", controlPlaneAddress, "10.96.0.1"].map((address) => `IP:${address}`);
    issue(join(folder, "certificates/apiserver"), ["DNS:kubernetes.default.svc", ...apiServer].join(","));
    issue(join(folder, client), "DNS:api-server", "/O=system:masters/CN=api-server");
    writePrivateFile(join(folder, nodeAuthority), authority.certificate);
  }
  const network = new Network(folder);
  for (const [index, { metadata }] of missing) {
    const { name } = metadata;
    const own = nodeFolder(folder, index);
    issue(join(own, "kubelet"), `IP:${nodeAddress(index)}`, `/O=system:nodes/CN=system:node:${name}`);
    issue(join(own, "kube-proxy"), "DNS:kube-proxy", "/CN=system:kube-proxy");
    issue(join(own, "kube-router"), "DNS:kube-router", "/CN=kube-router");
    const files = nodeFiles({ name, index, controlGroup: controlGroup(network, index), port });
    for (const [file, text] of Object.entries({ ...files, [nodeAuthority]: authority.certificate })) {
      writePrivateFile(join(own, file), text);
    }
  }
}

const controlGroup = (network: Network, index: number): string => `/${network.name}/${index + 1}`;

/** One in each zone. Their kubelets report the rest. */
export function realNodesOf(region: string, count: number): KubernetesObject[] {
  const first = nodesOf(region).filter(({ metadata }) => metadata.name.endsWith("-1"));
  return first.slice(0, count).map(({ apiVersion, kind, metadata: { name, labels = {} } }, index) => ({
    apiVersion,
    kind,
    metadata: { name, labels },
    spec: { podCIDR: podRange(index), podCIDRs: [podRange(index)] },
    // kube-router doesn't wait for the kubelet to report it.
    status: { addresses: [{ type: "InternalIP", address: nodeAddress(index) }] },
  }));
}

/**
 * Makes the API server answer on the machine's loopback address, as it does without real nodes. Pods reach it at its usual port,
 * which network policies name.
 */
export async function forwardPort({ folder, port, processes }: Cluster, { tools }: RealNodes): Promise<void> {
  const [command = "", ...within] = Network.within(new Network(folder).name);
  const forPods = ["TCP4-LISTEN:6443,reuseaddr,fork,nodelay,backlog=128", `TCP4:127.0.0.1:${port},nodelay`];
  await processes.startMissing({ name: `${forwarding}-for-pods`, command, args: [...within, tools.socat, ...forPods] });
  if (processes.isRunning(forwarding)) return;
  const listen = `TCP4-LISTEN:${port},bind=127.0.0.1,reuseaddr,fork`;
  const target = `TCP4:127.0.0.1:${port},netns=${new Network(folder).name}`;
  await processes.start({ name: forwarding, command: tools.socat, args: [listen, target] });
}

interface Target {
  address: string;
  port: number;
}

/** An address of socat, as the first node reaches it. */
const fromNode = (folder: string, { address, port }: Target): string =>
  `TCP4:${address}:${port},netns=${new Network(folder).node(0)}`;

/** Whether something in the cluster accepts connections there. */
export async function isReachable(folder: string, target: Target, { socat }: NodeTools): Promise<boolean> {
  const connect = `${fromNode(folder, target)},connect-timeout=2`;
  return promisify(execFile)(socat, ["-u", "/dev/null", connect]).then(
    () => true,
    () => false,
  );
}

export type Forwarded = Target & { name: string };

/** A process's name goes on with its own port. */
export const forwardingOf = ({ name, address, port }: Forwarded): string => `${forwarding}-${name}+${address}+${port}+`;

/**
 * Makes a Service answer on the machine's loopback address: at its own port, or at the next free one. If it does already, its
 * connections stay open.
 *
 * @returns the port
 */
export async function forwardService(folder: string, service: Forwarded, { socat }: NodeTools): Promise<number> {
  await stopForwarding(folder, `${service.name}+`, [service]);
  const processes = new ProcessGroup(folder);
  const process = forwardingOf(service);
  const running = processes.names().find((name) => name.startsWith(process));
  if (running !== undefined) return Number(running.slice(process.length));
  let own = service.port;
  while (!(await isPortFree(own))) own++;
  await processes.start({
    name: `${process}${own}`,
    command: socat,
    args: [`TCP4-LISTEN:${own},bind=127.0.0.1,reuseaddr,fork`, fromNode(folder, service)],
  });
  return own;
}

/** Whether a Service whose name begins with a prefix is forwarded. */
export const isForwarding = (folder: string, prefix: string): boolean =>
  new ProcessGroup(folder).names().some((name) => name.startsWith(`${forwarding}-${prefix}`));

/** Ends the forwarding of Services whose names begin with a prefix, except those that are kept. */
export async function stopForwarding(folder: string, prefix: string, kept: readonly Forwarded[] = []): Promise<void> {
  const processes = new ProcessGroup(folder);
  const isKept = (name: string): boolean => kept.some((service) => name.startsWith(forwardingOf(service)));
  for (const name of processes.names()) {
    if (name.startsWith(`${forwarding}-${prefix}`) && !isKept(name)) await processes.stop(name);
  }
}

/** Starts what is missing of the nodes, and gives them the images that every cluster needs. */
export async function startNodes(cluster: Cluster, { count, tools }: RealNodes, api: KubernetesApi): Promise<void> {
  const { folder, region, processes, port } = cluster;
  const network = new Network(folder);
  const nodes = realNodesOf(region, count).map(({ metadata: { name } }, index) => {
    const process = `node-${index + 1}`;
    const own = nodeFolder(folder, index);
    const settings = { name, index, controlGroup: controlGroup(network, index), port };
    const startProgram = async (program: NodeProgram): Promise<boolean> => {
      const within = [
        "--target",
        pidOf(own) ?? "",
        "--mount",
        "--pid",
        "--net",
        "--",
        "env",
        ...packagesEnvironment(tools),
      ];
      const args = [...within, ...nodePrograms(settings, tools)[program]];
      return processes.startMissing({ name: `${process}-${program}`, command: "nsenter", args });
    };
    return { process, own, settings, startProgram };
  });
  const areNew = await Promise.all(
    nodes.map(async ({ process, own, settings, startProgram }) => {
      const namespaces = ["unshare", "--mount", "--pid", "--fork", "--kill-child"];
      const script = ["bash", join(ownFolder, "node.sh"), own, settings.controlGroup, tools.packages];
      const [command = "", ...args] = [...Network.within(network.node(settings.index)), ...namespaces, ...script];
      if (!processes.isRunning(process)) rmSync(join(own, "pid"), { force: true });
      await processes.startMissing({ name: process, command, args });
      const log = processes.logFile(process);
      await waitFor(`a node's first process (log: ${log})`, async () => pidOf(own) !== undefined, 30);
      const isNew = await startProgram("containerd");
      const socket = containerdSocket(pidOf(own));
      await waitFor(`containerd (log: ${processes.logFile(`${process}-containerd`)})`, () => isListening(socket), 30);
      return isNew;
    }),
  );
  if (areNew.includes(true)) importImages(folder, systemImages(tools), tools);
  await forgetStatus(
    api,
    nodes.filter((_, index) => areNew[index]).map(({ settings }) => settings.name),
  );
  for (const { startProgram } of nodes) {
    await startProgram("kubelet");
    await startProgram("kube-proxy");
    if (tools.kubeRouter !== undefined) await startProgram("kube-router");
  }
}

interface Node {
  metadata: { name: string };
  status: { conditions?: unknown[] };
}

interface Pod {
  metadata: { name: string; namespace: string };
  spec: { nodeName?: string };
}

/**
 * Marks nodes and their pods as not ready until their kubelets report: nobody did while the control plane was stopped too. Otherwise
 * Services would send requests to pods that are gone.
 */
async function forgetStatus(api: KubernetesApi, names: string[]): Promise<void> {
  const setConditions = (path: string, status: string, ...types: string[]): Promise<unknown> => {
    const conditions = types.map((type) => ({ type, status }));
    const contentType = "application/strategic-merge-patch+json";
    return api.request(`${path}/status`, { method: "PATCH", contentType, body: { status: { conditions } } });
  };
  const listed = await api.request<{ items: Node[] }>("/api/v1/nodes");
  const known = listed.items.filter(({ metadata, status }) => names.includes(metadata.name) && status.conditions);
  if (known.length === 0) return;
  const { items } = await api.request<{ items: Pod[] }>("/api/v1/pods");
  const pods = items.filter(({ spec }) => names.includes(spec.nodeName ?? ""));
  await Promise.all([
    ...known.map(({ metadata }) => setConditions(`/api/v1/nodes/${metadata.name}`, "Unknown", "Ready")),
    ...pods.map(({ metadata: { name, namespace } }) =>
      setConditions(`/api/v1/namespaces/${namespace}/pods/${name}`, "False", "Ready", "ContainersReady"),
    ),
  ]);
}

const systemImages = ({ packages, coredns }: NodeTools): Image[] => [
  { name: pauseImage, files: { "/pause": join(packages, "usr/bin/catatonit") }, command: ["/pause", "-P"] },
  { name: "omega.local/coredns:1", files: { "/coredns": coredns }, command: ["/coredns"] },
];

/** Seen from outside of the node. */
const containerdSocket = (pid?: string): string => `/proc/${pid}/root/run/containerd/containerd.sock`;

const pidOf = (own: string): string | undefined => readFileIfExists(join(own, "pid"))?.trim() || undefined;

/** So that the unpacked programs find each other and their libraries. */
export function packagesEnvironment({ packages }: Pick<NodeTools, "packages">): string[] {
  const folders = ["usr/sbin", "usr/bin", "sbin", "bin"].map((folder) => join(packages, folder));
  const libraries = join(
    packages,
    "usr/lib",
    readdirSync(join(packages, "usr/lib")).find((name) => /-linux-gnu/.test(name)) ?? "",
  );
  return [
    `PATH=${["/run/bin", ...folders, "/usr/sbin", "/usr/bin", "/sbin", "/bin"].join(":")}`,
    `LD_LIBRARY_PATH=${libraries}`,
    `XTABLES_LIBDIR=${join(libraries, "xtables")}`,
    "HOME=/root",
  ];
}

/** Gives images to every running node. Pods use them without a registry. */
export function importImages(folder: string, images: readonly Image[], tools: Pick<NodeTools, "packages">): void {
  importArchive(folder, tools, (archive) => writeImageArchive(archive, images));
}

/**
 * Gives images of one node to the others.
 *
 * @param source the node's place among the running ones
 */
export function copyImages(folder: string, names: string[], source: number, tools: Pick<NodeTools, "packages">): void {
  const [command = "", ...args] = containerdCommands(folder, tools)[source] ?? [];
  importArchive(folder, tools, (archive) => {
    execFileSync(command, [...args, "images", "export", archive, ...names], { stdio: "pipe" });
  });
}

function importArchive(folder: string, tools: Pick<NodeTools, "packages">, write: (archive: string) => void): void {
  const archive = join(folder, "nodes", `images-${randomUUID()}.tar`);
  try {
    write(archive);
    // On all nodes at the same time. Each unpacks only the images that its pods have.
    const input = containerdCommands(folder, tools)
      .map((command) => [...command, "images", "import", "--no-unpack", archive].join(" "))
      .join("\n");
    execFileSync("xargs", ["--max-procs=0", "--max-lines=1", "env"], { input, stdio: "pipe" });
  } finally {
    rmSync(archive, { force: true });
  }
}

/** Beginning of a command line for the containerd of each running node. It runs outside, where registries can be reached. */
export function containerdCommands(folder: string, { packages }: Pick<NodeTools, "packages">): string[][] {
  return readdirSync(join(folder, "nodes")).flatMap((node) => {
    const pid = pidOf(join(folder, "nodes", node));
    const program = join(packages, "usr/bin/ctr");
    return pid === undefined ? [] : [[program, "--address", containerdSocket(pid), "--namespace", "k8s.io"]];
  });
}

/** Ends everything on the nodes, and removes their networks and cgroups. Their files stay. */
export async function removeNodes(folder: string, processes: ProcessGroup): Promise<void> {
  const network = new Network(folder);
  if (!network.exists()) return;
  for (const name of processes.names()) if (name.startsWith(forwarding)) await processes.stop(name);
  const firsts = processes.names().filter((name) => /^node-\d+$/.test(name));
  for (const first of firsts) {
    const pid = pidOf(join(folder, "nodes", first.slice("node-".length)));
    rmSync(join(folder, "nodes", first.slice("node-".length), "pid"), { force: true });
    // The kernel then ends the node's other processes, and after them the one that started the node.
    if (pid !== undefined) process.kill(Number(pid), "SIGKILL");
    await processes.stop(first);
  }
  for (const name of processes.names()) if (name.startsWith("node-")) await processes.stop(name);
  removeControlGroups(`/${network.name}`);
  network.remove();
}

function removeControlGroups(group: string): void {
  const root = "/sys/fs/cgroup";
  const hierarchies = [root, ...readdirSync(root).map((name) => join(root, name))];
  const groups = hierarchies.map((hierarchy) => `${hierarchy}${group}`).filter((path) => existsSync(path));
  if (groups.length > 0) execFileSync("find", [...groups, "-depth", "-type", "d", "-delete"], { stdio: "pipe" });
}
