import type { Screen } from "../../shared/screen";
import { provideTools, type ToolName } from "../../toolchain";
import type { NodeTools } from "./nodes";

export const toolsOfEachNode = [
  "coredns",
  "kube-proxy",
  "kube-router",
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
export const toolsOfNodes: readonly ToolName[] = [...toolsOfEachNode, ...ofCharts];

export async function provideNodeTools(screen?: Partial<Screen>): Promise<NodeTools> {
  const tools = await provideTools(toolsOfEachNode, screen);
  return {
    packages: tools["node-packages"],
    kubelet: tools.kubelet,
    kubeProxy: tools["kube-proxy"],
    kubeRouter: tools["kube-router"],
    coredns: tools.coredns,
    socat: tools.socat,
  };
}
