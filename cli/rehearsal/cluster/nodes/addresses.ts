import { BlockList, isIPv4 } from "node:net";
import { join } from "node:path";
import { commandLine } from "../../../shared/command-line";
import { readFileIfExists, writePrivateFile } from "../../../shared/files";
import { valueAtPath } from "../../../shared/property-path";
import type { KubernetesApi } from "../api/client";
import { apiOf } from "../control-plane/kubeconfig";
import { waitFor } from "../api/wait";
import type { PlannedResource } from "../../../plan/plan";
import { type RehearsalPaths, workFolder } from "../../shared/paths";
import { type KindCluster, kindFolder } from "./kind";
import { nodeAddress } from "./network";
import { forwardService, isForwarding, isReachable, type NodeTools, realCluster, stopForwarding } from "./nodes";
import { forwardByKubectl } from "./port-forward";

interface Service {
  metadata: { name: string; namespace: string };
  spec: {
    type: string;
    clusterIP: string;
    selector?: object;
    loadBalancerSourceRanges?: string[];
    ports?: { port: number; protocol: string }[];
  };
  status: { loadBalancer?: { ingress?: { ip?: string }[] } };
}

interface Route {
  spec: {
    parentRefs?: Service["metadata"][];
    hostnames?: string[];
    rules?: { matches?: { path?: { value?: string } }[] }[];
  };
}

const ofKind = (plan: readonly PlannedResource[], kind: string): PlannedResource[] =>
  plan.filter(({ type }) => type.startsWith("kubernetes:") && type.endsWith(`:${kind}`));

const metadataOf = (plan: readonly PlannedResource[], kind: string): Service["metadata"][] =>
  ofKind(plan, kind).map(({ props }) => (props as unknown as Service).metadata);

/** Of a stack without a mesh. A store's namespace admits only its clients, so its Services would never answer. */
export function openServices(plan: readonly PlannedResource[]): Service["metadata"][] {
  const denying = metadataOf(plan, "NetworkPolicy").filter(({ name }) => name === "default-deny");
  const closed = denying.map(({ namespace }) => namespace);
  return metadataOf(plan, "Service").filter(({ namespace }) => !closed.includes(namespace));
}

/**
 * Makes the Services of a stack answer on this machine, and lists their addresses. With a gateway only that one, because the mesh
 * refuses callers from outside.
 */
export async function addresses(
  paths: RehearsalPaths,
  stack: string,
  plan: readonly PlannedResource[],
  nodes: NodeTools | KindCluster,
): Promise<string> {
  const isKind = "kubeconfig" in nodes;
  const api = isKind ? apiOf(nodes.kubeconfig) : apiOf(paths.kubeconfig, realCluster);
  const folder = isKind ? nodes.folder : join(paths.controlPlanes, realCluster);
  const hasMesh = plan.some(({ type }) => /^kubernetes:[a-z]+\.istio\.io\//.test(type));
  const own = hasMesh ? metadataOf(plan, "Service") : openServices(plan);
  // The routes of a preview or a team are at another stack's gateway, whose Service has its name.
  const [gateway] = ofKind(plan, "HTTPRoute").flatMap(({ props }) => (props as unknown as Route).spec.parentRefs ?? []);
  const names = gateway === undefined || !hasMesh || ofKind(plan, "Gateway").length > 0 ? own : [gateway];
  const services = await Promise.all(
    names.map(({ name, namespace }) => api.request<Service>(`/api/v1/namespaces/${namespace}/services/${name}`)),
  );
  const balanced = services.filter(({ spec }) => spec.type === "LoadBalancer");
  const targets = (balanced.length > 0 || hasMesh ? balanced : services).flatMap(({ metadata, spec, status }) => {
    const port = spec.ports?.find(({ protocol }) => protocol === "TCP")?.port;
    const address = status.loadBalancer?.ingress?.[0]?.ip ?? spec.clusterIP;
    const name = `${prefixOf(stack)}${metadata.namespace}-${metadata.name}`;
    // kubectl forwards to a pod.
    return port === undefined || address === "None" || (isKind && !spec.selector)
      ? []
      : [{ name, address, port, service: metadata, sources: spec.loadBalancerSourceRanges ?? [] }];
  });
  await stopForwarding(folder, prefixOf(stack), targets);
  if (hasMesh && balanced.length === 0)
    return "\nNothing outside the cluster reaches its services: the stack has no gateway.";
  if (!hasMesh && !isKind) await admitForwarding(api, plan, names);
  const lines: string[] = [];
  for (const target of targets) {
    const { service, port } = target;
    if (!isKind && !admitsNode(target.sources) && !(await isReachable(folder, target, nodes))) {
      lines.push(`  - ${service.name}: no address, because its sources don't include this machine, ${nodeAddress(0)}`);
      continue;
    }
    if (!isKind && awaitsPublicCa(plan, service.namespace) && !(await isReachable(folder, target, nodes))) {
      lines.push(
        `  - ${service.name}: no address, because a rehearsal gets no certificate by ACME. Leave acme out here`,
      );
      continue;
    }
    const what = `${service.name}, which doesn't answer at port ${port}`;
    if (!isKind) await waitFor(what, () => isReachable(folder, target, nodes), 120);
    const local = await (isKind ? forwardByKubectl(nodes, target, what) : forwardService(folder, target, nodes));
    lines.push(`  - ${service.name}: ${port === 443 ? requestThrough(local, plan) : `http://127.0.0.1:${local}`}`);
  }
  const heading = `Running here, until ${commandLine("rehearse down", { stack })} or ${commandLine("rehearse stop")}:`;
  const list = [heading, ...lines].join("\n");
  writePrivateFile(listFile(paths, stack), list);
  return `\n${list}`;
}

/** The list that `addresses` gave last. Undefined once those addresses are closed. */
export function openAddresses(paths: RehearsalPaths, stack: string): string | undefined {
  const isOpen = clusterFolders(paths).some((folder) => isForwarding(folder, prefixOf(stack)));
  return isOpen ? readFileIfExists(listFile(paths, stack)) : undefined;
}

const listFile = (paths: RehearsalPaths, stack: string): string => join(workFolder(paths, stack), "addresses");

const clusterFolders = (paths: RehearsalPaths): string[] => [join(paths.controlPlanes, realCluster), kindFolder(paths)];

/** Whether the gateway in this namespace asks a public CA. Without its certificate it doesn't listen for HTTPS. */
const awaitsPublicCa = (plan: readonly PlannedResource[], namespace: string): boolean =>
  ofKind(plan, "Issuer").some(
    ({ props }) =>
      valueAtPath(props, "metadata.namespace") === namespace && valueAtPath(props, "spec.acme") !== undefined,
  );

/** A gateway behind the edge admits only Cloudflare's networks. */
function admitsNode(sources: readonly string[]): boolean {
  const admitted = new BlockList();
  for (const source of sources) {
    const [address = "", prefix] = source.split("/");
    if (isIPv4(address)) admitted.addSubnet(address, Number(prefix));
  }
  return sources.length === 0 || admitted.check(nodeAddress(0));
}

/** Forwarded connections come from the first node, which a stack's NetworkPolicy would keep from the pods of other nodes. */
async function admitForwarding(
  api: KubernetesApi,
  plan: readonly PlannedResource[],
  services: readonly Service["metadata"][],
): Promise<void> {
  const name = "rehearsal-forwarding";
  const spec = { podSelector: {}, ingress: [{ from: [{ ipBlock: { cidr: `${nodeAddress(0)}/32` } }] }] };
  const closed = ofKind(plan, "NetworkPolicy").flatMap(({ props }) => {
    const { metadata } = props as unknown as Pick<Service, "metadata">;
    return metadata.name === "ingress" ? [metadata.namespace] : [];
  });
  for (const namespace of new Set(services.map((service) => service.namespace))) {
    const policies = `/apis/networking.k8s.io/v1/namespaces/${namespace}/networkpolicies`;
    const policy = { apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", metadata: { name }, spec };
    if (closed.includes(namespace)) await api.createIfMissing(policies, policy);
    else if (await api.find(`${policies}/${name}`)) await api.delete(`${policies}/${name}`);
  }
}

/** kind has no load balancers, and an update waits for their addresses. While it runs, each gets its Service's own. */
export function withLoadBalancers<Result>(update: Promise<Result>, kind: KindCluster | undefined): Promise<Result> {
  const api = kind && apiOf(kind.kubeconfig);
  // After a failure the next round tries again, and the update reports a Service that never got one.
  const timer = api && setInterval(() => void giveAddresses(api).catch(() => undefined), 2_000);
  return update.finally(() => clearInterval(timer));
}

async function giveAddresses(api: KubernetesApi): Promise<void> {
  const query = { fieldSelector: "spec.type=LoadBalancer" };
  const { items } = await api.request<{ items: Service[] }>("/api/v1/services", { query });
  for (const { metadata, spec } of items.filter(({ status }) => !status.loadBalancer?.ingress)) {
    // With Proxy, kube-proxy writes no second rule for the address.
    const body = { status: { loadBalancer: { ingress: [{ ip: spec.clusterIP, ipMode: "Proxy" }] } } };
    const path = `/api/v1/namespaces/${metadata.namespace}/services/${metadata.name}/status`;
    await api.request(path, { method: "PATCH", contentType: "application/merge-patch+json", body });
  }
}

/** No stack has this character in its name. */
const prefixOf = (stack: string): string => `${stack}+`;

/** Frees the ports of a stack's addresses. Otherwise requests to a Service that is gone would hang. */
export async function closeAddresses(paths: RehearsalPaths, stack: string): Promise<void> {
  for (const folder of clusterFolders(paths)) await stopForwarding(folder, prefixOf(stack));
}

/** A command that calls the first route. The gateway's certificate is from a CA that only the cluster knows. */
function requestThrough(port: number, plan: readonly PlannedResource[]): string {
  const routes = ofKind(plan, "HTTPRoute").map(({ props }) => (props as unknown as Route).spec);
  const { hostnames = [], rules = [] } = routes.find((route) => route.hostnames !== undefined) ?? {};
  const path = rules[0]?.matches?.[0]?.path?.value ?? "/";
  return `curl --insecure --connect-to ::127.0.0.1:${port} https://${hostnames[0] ?? "127.0.0.1"}${path}`;
}
