import type { User } from "./credentials";
import type { ProcessDefinition } from "./processes";

/** Absolute paths of the programs. */
export interface ComponentTools {
  etcd: string;
  kubeApiserver: string;
  kubeControllerManager: string;
  kubeScheduler: string;
  /** A cluster with real nodes can do without it. */
  kwok: string | undefined;
}

/** They start in this order, and stop in the reverse one. */
export const componentNames = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kwok"] as const;

export type ComponentName = (typeof componentNames)[number];

/** User of each component that calls the API server, with its kubeconfig. */
export const componentUsers: [ComponentName, User][] = [
  ["kube-controller-manager", "system:kube-controller-manager"],
  ["kube-scheduler", "system:kube-scheduler"],
  ["kwok", "kwok"],
];

/** File with the certificate that the API server creates for itself. */
export const servingCertificateFile = "certificates/apiserver.crt";
export const certificateAuthorityFile = "certificate-authority.crt";

/** How a control plane runs beside nodes that run containers. */
export interface Placement {
  /** Beginning of a command line that runs in the control plane's own network. */
  within: string[];
  /** Arguments of the API server, which win over the common ones. */
  apiServer: string[];
}

/**
 * Command lines, which run in the control plane's folder. Only the API server has a port. etcd uses sockets in that private
 * folder, with relative names, because a socket's path can have only about 100 characters.
 *
 * @param placement default: on this machine's loopback address, and KWOK plays all nodes
 */
export function componentsFor(
  tools: ComponentTools,
  port: number,
  placement?: Placement,
): Record<ComponentName, ProcessDefinition> {
  const component = (name: ComponentName, program: string, parameters: string[]): ProcessDefinition => {
    const [command = "", ...args] = [...(placement?.within ?? []), program, ...parameters];
    return { name, command, args };
  };
  const controller = ["--leader-elect=false", "--secure-port=0", "--profiling=false"];
  return {
    etcd: component("etcd", tools.etcd, [
      "--data-dir=etcd",
      "--listen-client-urls=unix://etcd.sock",
      "--advertise-client-urls=unix://etcd.sock",
      "--listen-peer-urls=unix://etcd-peer.sock",
      "--initial-advertise-peer-urls=unix://etcd-peer.sock",
      "--initial-cluster=default=unix://etcd-peer.sock",
      "--auto-compaction-retention=1h",
      "--log-format=console",
      "--log-level=warn",
    ]),
    "kube-apiserver": component("kube-apiserver", tools.kubeApiserver, [
      "--etcd-servers=unix://etcd.sock",
      "--encryption-provider-config=encryption.yaml",
      "--bind-address=127.0.0.1",
      "--advertise-address=127.0.0.1",
      `--secure-port=${port}`,
      "--endpoint-reconciler-type=none",
      "--cert-dir=certificates",
      "--anonymous-auth=false",
      "--token-auth-file=tokens.csv",
      `--authorization-mode=${placement === undefined ? "RBAC" : "Node,RBAC"}`,
      "--service-account-issuer=https://kubernetes.default.svc",
      "--service-account-key-file=service-account.key",
      "--service-account-signing-key-file=service-account.key",
      "--service-cluster-ip-range=10.96.0.0/16",
      "--profiling=false",
      ...(placement?.apiServer ?? []),
    ]),
    "kube-controller-manager": component("kube-controller-manager", tools.kubeControllerManager, [
      "--kubeconfig=kube-controller-manager.kubeconfig",
      "--use-service-account-credentials",
      "--service-account-private-key-file=service-account.key",
      `--root-ca-file=${certificateAuthorityFile}`,
      // With its default of 20 requests a second it would need five seconds to start.
      "--kube-api-qps=1000",
      "--kube-api-burst=1000",
      // Simulated nodes are silent while the machine sleeps or is busy. Their pods would then stay unready for ever.
      ...(placement === undefined ? ["--node-monitor-grace-period=8760h"] : []),
      ...controller,
    ]),
    "kube-scheduler": component("kube-scheduler", tools.kubeScheduler, [
      "--kubeconfig=kube-scheduler.kubeconfig",
      ...controller,
    ]),
    kwok: component("kwok", tools.kwok ?? "", [
      "--kubeconfig=kwok.kubeconfig",
      ...(placement === undefined
        ? ["--manage-all-nodes=true"]
        : ["--manage-all-nodes=false", "--manage-nodes-with-annotation-selector=kwok.x-k8s.io/node=fake"]),
      "--node-lease-duration-seconds=40",
      "--enable-crds=Stage",
    ]),
  };
}
