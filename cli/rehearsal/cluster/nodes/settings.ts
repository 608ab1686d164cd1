import { stringify } from "yaml";
import { controlPlaneAddress, nodeAddress, podRange } from "./network";

export const pauseImage = "omega.local/pause:1";
/** Where a node sees its own folder. */
const folder = "/run/node";
/** File with the authority of all certificates between the API server and the nodes. */
export const nodeAuthority = "nodes-ca.crt";
export const dnsAddress = "10.96.0.10";
const containerdSocket = "/run/containerd/containerd.sock";

export interface NodeSettings {
  name: string;
  index: number;
  /** Path below the root of each hierarchy. */
  controlGroup: string;
  /** Of the API server. */
  port: number;
}

/** Programs on a node that call the API server. Each has a certificate. */
export const clients = ["kubelet", "kube-proxy", "kube-router"] as const;

/** The node's files, by name. */
export function nodeFiles({ name, index, controlGroup, port }: NodeSettings): Record<string, string> {
  return {
    ...Object.fromEntries(clients.map((client) => [`${client}.kubeconfig`, kubeconfig(port, client)])),
    "network.conflist": JSON.stringify({
      cniVersion: "1.0.0",
      name: "pods",
      plugins: [
        // Each packet is routed, also between pods of one node, so that answers from behind a Service come back from its address.
        { type: "ptp", ipam: { type: "host-local", subnet: podRange(index), routes: [{ dst: "0.0.0.0/0" }] } },
        { type: "portmap", capabilities: { portMappings: true } },
      ],
    }),
    "containerd.toml": `version = 2
root = "${folder}/containerd"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "${pauseImage}"
  # Some machines don't let root lower the score.
  restrict_oom_score_adj = true
`,
    "kubelet.yaml": stringify({
      apiVersion: "kubelet.config.k8s.io/v1beta1",
      kind: "KubeletConfiguration",
      authentication: { anonymous: { enabled: false }, x509: { clientCAFile: `${folder}/${nodeAuthority}` } },
      tlsCertFile: `${folder}/kubelet.crt`,
      tlsPrivateKeyFile: `${folder}/kubelet.key`,
      cgroupDriver: "cgroupfs",
      cgroupRoot: controlGroup,
      failCgroupV1: false,
      failSwapOn: false,
      clusterDNS: [dnsAddress],
      clusterDomain: "cluster.local",
      // The disk is the machine's, and others fill it too: that must neither evict pods nor delete images that no registry has.
      evictionHard: { "nodefs.available": "0%", "nodefs.inodesFree": "0%", "imagefs.available": "0%" },
      imageGCHighThresholdPercent: 100,
      containerRuntimeEndpoint: `unix://${containerdSocket}`,
      resolvConf: "",
    }),
    "kube-proxy.yaml": stringify({
      apiVersion: "kubeproxy.config.k8s.io/v1alpha1",
      kind: "KubeProxyConfiguration",
      clientConnection: { kubeconfig: `${folder}/kube-proxy.kubeconfig` },
      hostnameOverride: name,
      mode: "nftables",
      clusterCIDR: "10.244.0.0/16",
      // These are settings of the whole machine.
      conntrack: { maxPerCore: 0, tcpEstablishedTimeout: "0s", tcpCloseWaitTimeout: "0s" },
    }),
  };
}

/** Files of a certificate and its key are beside the kubeconfig, and have the client's name. */
function kubeconfig(port: number, client: string): string {
  return stringify({
    apiVersion: "v1",
    kind: "Config",
    clusters: [
      {
        name: "here",
        cluster: { server: `https://${controlPlaneAddress}:${port}`, "certificate-authority": nodeAuthority },
      },
    ],
    users: [{ name: client, user: { "client-certificate": `${client}.crt`, "client-key": `${client}.key` } }],
    contexts: [{ name: "here", context: { cluster: "here", user: client } }],
    "current-context": "here",
  });
}

export type NodeProgram = "containerd" | "kubelet" | "kube-proxy" | "kube-router";

/** Command lines on a node. */
export function nodePrograms(
  { name, index }: NodeSettings,
  tools: { packages: string; kubelet: string; kubeProxy: string; kubeRouter: string | undefined },
): Record<NodeProgram, string[]> {
  return {
    containerd: [`${tools.packages}/usr/bin/containerd`, `--config=${folder}/containerd.toml`],
    kubelet: [
      tools.kubelet,
      `--config=${folder}/kubelet.yaml`,
      `--kubeconfig=${folder}/kubelet.kubeconfig`,
      `--hostname-override=${name}`,
      `--node-ip=${nodeAddress(index)}`,
      "--volume-plugin-dir=/run/volume-plugins",
    ],
    "kube-proxy": [tools.kubeProxy, `--config=${folder}/kube-proxy.yaml`],
    // Only its enforcement of network policies.
    "kube-router": [
      tools.kubeRouter ?? "",
      `--kubeconfig=${folder}/kube-router.kubeconfig`,
      `--hostname-override=${name}`,
      "--run-firewall=true",
      "--run-router=false",
      "--run-service-proxy=false",
      "--health-port=0",
    ],
  };
}
