import type { Screen } from "../../shared/screen";
import { provideTools, type ToolName } from "../../toolchain";
import { type AddOn, allAddOns } from "./add-ons";
import type { NodeTools } from "./nodes";

export const controlPlaneTools = [
  "etcd",
  "kube-apiserver",
  "kube-controller-manager",
  "kube-scheduler",
  "kubectl",
] as const satisfies ToolName[];

/** The tools of a cluster with simulated nodes. */
export const clusterTools = [...controlPlaneTools, "kwok"] as const satisfies ToolName[];

export const toolsOfKind = ["kind", "kubectl", "helm"] as const satisfies ToolName[];

export const toolsOfEachNode = [
  "coredns",
  "kube-proxy",
  "kubelet",
  "node-packages",
  "socat",
] as const satisfies ToolName[];

/** Those of the charts that are installed, and of images that are made here. */
const ofCharts = [
  "busybox",
  "cert-manager-controller",
  "envoy",
  "helm",
  "install-cni",
  "istio-bootstrap",
  "istio-charts",
  "istio-cni",
  "istiod",
  "metrics-server",
  "metrics-server-chart",
  "pilot-agent",
  "podinfo",
  "ratelimit",
  "valkey",
] as const satisfies ToolName[];

/** All tools that `rehearse up --nodes real` may need besides the usual ones. */
export const toolsOfNodes: readonly ToolName[] = [...toolsOfEachNode, "kube-router", ...ofCharts];

export async function provideNodeTools(
  screen?: Partial<Screen>,
  addOns: readonly AddOn[] = allAddOns,
): Promise<NodeTools> {
  const tools = await provideTools(toolsOfEachNode, screen);
  const router = addOns.includes("kube-router") ? await provideTools(["kube-router"], screen) : undefined;
  return {
    packages: tools["node-packages"],
    kubelet: tools.kubelet,
    kubeProxy: tools["kube-proxy"],
    kubeRouter: router?.["kube-router"],
    coredns: tools.coredns,
    socat: tools.socat,
  };
}
