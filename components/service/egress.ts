import { isIP } from "node:net";
import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { ExternalProtocol } from "../mesh/external-host";
import { type ArgumentProblem, ifKnown } from "../shared/arguments";
import type { StoreConnection } from "../shared/store-connection";
import { type DeepInput, derived, type Plain } from "../shared/inputs";
import { disposable } from "../shared/protection";
import { linkLocal, type SelectedPods, selectedPeer, toDns } from "./network-policy";
import { isIpv6, networksWithout } from "./networks";
import { storeEgress } from "./stores";

/** What pods may connect to outside the cluster. */
export enum Egress {
  /** With a mesh, only the hosts that they declare. Without one, everything. */
  Declared = "declared",
  /** Also every public address, by TCP. For services that call what their users enter, such as webhooks. */
  Public = "public",
}

export interface EgressArgs {
  /**
   * public: it may connect to every public address by TCP, e.g. for webhooks. Private, link-local and the cluster's addresses stay closed.
   * @default declared
   */
  egress?: Egress;
  /**
   * Address ranges of the cluster's pods, Services and nodes that aren't private, for the egress `public`. IPv6 is closed unless one of them is an
   * IPv6 range.
   * @default none
   */
  clusterCidrs?: DeepInput<string[]>;
}

/** https://www.iana.org/assignments/iana-ipv4-special-registry, and iana-ipv6-special-registry. */
const notPublic = [
  ...["0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", linkLocal, "172.16.0.0/12", "192.0.0.0/24"],
  ...["192.168.0.0/16", "198.18.0.0/15", "224.0.0.0/3"],
  // Azure's agent of the node, and GKE's default range of Services.
  ...["168.63.129.16/32", "34.118.224.0/20"],
  // Teredo and 6to4 have IPv4 addresses in them, also private ones.
  ...["2001::/23", "2002::/16"],
];

/** It has no unique local, link-local, IPv4-mapped or NAT64 addresses. */
const globalUnicast = "2000::/3";

/** Pods with IPv6 usually have public addresses. So IPv6 is closed as long as the cluster's range isn't known. */
export function publicNetworks(clusterCidrs: readonly string[] = []): string[] {
  const closed = [...notPublic, ...clusterCidrs];
  return [...networksWithout(closed), ...(clusterCidrs.some(isIpv6) ? networksWithout(closed, globalUnicast) : [])];
}

interface Pods extends EgressArgs {
  inMesh?: boolean;
  stores?: StoreConnection[];
  dependencyPods?: DeepInput<Record<string, SelectedPods>>;
  hasAwsRole?: pulumi.Input<boolean>;
  /** Annotations of the objects that select the pods. */
  selecting?: Record<string, string>;
}

const bypass = "traffic.sidecar.istio.io/excludeOutboundIPRanges";

/**
 * Adds to the pods' annotations that connections to public addresses bypass the proxy. The proxy still gets all others, and refuses
 * those that aren't declared. With Istio's ALLOW_ANY, every private address would be open at the port of a declared host.
 */
export function withEgress(
  { egress, clusterCidrs, inMesh = true }: Plain<Pick<Pods, "egress" | "clusterCidrs" | "inMesh">>,
  annotations: Record<string, string>,
): Record<string, string> {
  if (egress !== Egress.Public || !inMesh) return annotations;
  const ranges = [annotations[bypass] ?? [], publicNetworks(clusterCidrs)].flat();
  return { ...annotations, [bypass]: ranges.join(",") };
}

function toPublic(
  clusterCidrs: readonly string[] | undefined,
): kubernetes.types.input.networking.v1.NetworkPolicyEgressRule[] {
  const to = publicNetworks(clusterCidrs).map((cidr) => ({ ipBlock: { cidr } }));
  // An empty `to` would allow everything.
  return to.length === 0 ? [] : [{ to, ports: [{ protocol: "TCP" }] }];
}

/** The NetworkPolicy for the egress `public`. With a mesh it adds to the pods' own policy. Without one it is their only limit. */
export function createEgressPolicy(
  name: string,
  pods: Pods,
  metadata: { name: string; namespace: pulumi.Input<string>; labels: pulumi.Input<Record<string, string>> },
  child: pulumi.CustomResourceOptions,
): kubernetes.networking.v1.NetworkPolicy[] {
  const { egress, clusterCidrs, inMesh = true, stores = [] } = pods;
  if (egress !== Egress.Public) return [];
  // Only a proxy can tell a host without known addresses from other private ones.
  const located = stores.map((store) => ({
    ...store,
    endpoints: store.endpoints.filter((endpoint) => endpoint.pods !== undefined || endpoint.cidrBlock !== undefined),
  }));
  // Without a mesh nobody declares calls, so the pods of its namespace stay reachable.
  const called = derived(pods.dependencyPods ?? {}, (known) => [
    { podSelector: {} },
    ...Object.values(known).map(selectedPeer),
  ]);
  const inside = (hasAwsRole?: boolean) => (inMesh ? [] : [toDns, { to: called }, ...storeEgress(located, hasAwsRole)]);
  const policy = new kubernetes.networking.v1.NetworkPolicy(
    `${name}-public-egress`,
    {
      metadata: { ...metadata, name: `${metadata.name}.egress`, annotations: pods.selecting },
      spec: {
        podSelector: { matchLabels: { "app.kubernetes.io/name": metadata.name } },
        policyTypes: ["Egress"],
        egress: derived([pods.hasAwsRole, clusterCidrs], ([hasRole, cidrs]) => [
          ...inside(hasRole),
          ...toPublic(cidrs),
        ]),
      },
    },
    { ...child, ...disposable },
  );
  return [policy];
}

/** @param called paths of the hosts that the pods call with the protocol `http` */
export function egressProblems({ egress, clusterCidrs }: EgressArgs, called: readonly string[]): ArgumentProblem[] {
  if (egress !== Egress.Public) return [];
  const reason = "must be tls with egress public, where calls may bypass the proxy that encrypts http: call https://";
  return [
    ...called.map((path) => ({ path, reason })),
    ...ifKnown(clusterCidrs, (known) =>
      (known ?? []).flatMap((cidr, index) =>
        isCidr(cidr) ? [] : [{ path: `clusterCidrs[${index}]`, reason: "must be a CIDR such as 10.0.0.0/16" }],
      ),
    ),
  ];
}

/** Paths of the hosts with the protocol `http`, for `egressProblems`. */
export const httpHostPaths = (list: string, hosts: readonly { protocol?: ExternalProtocol }[] = []): string[] =>
  hosts.flatMap(({ protocol = ExternalProtocol.Http }, index) =>
    protocol === ExternalProtocol.Http ? [`${list}[${index}].protocol`] : [],
  );

function isCidr(text: string): boolean {
  const [, address = "", bits] = /^([^%/]+)\/(\d+)$/.exec(text) ?? [];
  return isIP(address) !== 0 && Number(bits) <= (isIpv6(address) ? 128 : 32);
}
