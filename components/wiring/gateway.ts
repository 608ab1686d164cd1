import type * as pulumi from "@pulumi/pulumi";
import { type AcmeAuthority, CertificateIssuer } from "../certificates/certificate-issuer";
import { CounterStore } from "../gateway/counter-store";
import { Gateway } from "../gateway/gateway";
import type { GatewayArgs } from "../gateway/gateway-args";
import { isOpen } from "../gateway/internet";
import { defaultGatewayName, gatewayWorkload } from "../gateway/proxy";
import { RateLimiter, type RateLimiterArgs } from "../gateway/rate-limiter";
import { isLabel } from "../gateway/route-problems";
import type { GatewayRoute } from "../gateway/routes";
import { MeshNamespace } from "../mesh/mesh-namespace";
import { textDigest } from "../service/configuration-digest";
import type { ArgumentProblem } from "../shared/arguments";
import { ClusterSecret } from "../shared/cluster-secret";
import type { WiredCache } from "./cache";

export interface GatewayWiring {
  /** `hosts` are the visitors'. It also accepts `edgeHost`. */
  args: Omit<GatewayArgs, "hosts" | "issuer"> & { namespace: string; hosts: string[] };
  /** Start of the names that its parts have in the stack. */
  prefix: string;
  acme?: AcmeAuthority;
  /** Value for the Secret that `acme.cloudflareToken` names. Default: somebody else creates it. */
  cloudflareToken?: pulumi.Input<string>;
  rateLimits?: Partial<Omit<RateLimiterArgs, "namespace" | "gateway">>;
  /** The replicated cache, beside which the counters are kept. Default: a single `CounterStore`. */
  caches?: Pick<WiredCache, "rateLimitAddress">;
  /** Operators that must exist before. */
  operators: pulumi.Resource[];
  /** Options of the gateway itself, whose load balancer is outside the cluster. */
  gatewayOptions?: pulumi.ComponentResourceOptions;
}

export interface WiredGateway {
  namespace: MeshNamespace;
  /** Undefined if a Secret has the certificate. */
  issuer: CertificateIssuer | undefined;
  rateLimiter: RateLimiter;
  gateway: Gateway;
}

/** Creates a gateway with its namespace, certificates and rate limits. */
export function wireGateway(
  name: string,
  wiring: GatewayWiring,
  options: pulumi.ComponentResourceOptions,
): WiredGateway {
  const { args, gatewayOptions = options } = wiring;
  const namespace = new MeshNamespace(args.namespace, { name: args.namespace }, options);
  const inNamespace = { ...options, dependsOn: [namespace, ...wiring.operators] };
  const issuer = createIssuer(wiring, namespace, inNamespace);
  const rateLimiter = createRateLimiter(wiring, namespace, inNamespace);
  const hosts = args.edgeHost === undefined ? args.hosts : [...args.hosts, args.edgeHost];
  const dependsOn = [...inNamespace.dependsOn, ...(issuer === undefined ? [] : [issuer]), rateLimiter];
  const gateway = new Gateway(
    name,
    { ...args, hosts, namespace: namespace.namespaceName, issuer: issuer?.reference },
    { ...gatewayOptions, dependsOn },
  );
  return { namespace, issuer, rateLimiter, gateway };
}

function createIssuer(
  { args, prefix, acme, cloudflareToken }: GatewayWiring,
  { namespaceName: namespace }: MeshNamespace,
  options: pulumi.ComponentResourceOptions,
): CertificateIssuer | undefined {
  if (args.certificateSecretName !== undefined) return undefined;
  if (acme?.cloudflareToken !== undefined && cloudflareToken !== undefined) {
    const { secretName, key } = acme.cloudflareToken;
    new ClusterSecret(
      `${prefix}acmeCloudflareToken`,
      { namespace, secretName, data: { [key]: cloudflareToken } },
      options,
    );
  }
  return new CertificateIssuer(`${prefix}certificates`, { namespace, acme }, options);
}

function createRateLimiter(
  { args, prefix, rateLimits, caches }: GatewayWiring,
  home: MeshNamespace,
  options: pulumi.ComponentResourceOptions,
): RateLimiter {
  const namespace = home.namespaceName;
  const redis =
    rateLimits?.redis ??
    caches?.rateLimitAddress({ name: args.namespace, namespace: home, options }) ??
    new CounterStore(`${prefix}counter-store`, { namespace }, options).redis;
  const gateway = gatewayWorkload(defaultGatewayName);
  return new RateLimiter(`${prefix}rate-limiter`, { ...rateLimits, namespace, gateway, redis }, options);
}

/** Problems of a gateway that has an edge before it. */
export function bypassProblems(sources: GatewayArgs["sources"]): ArgumentProblem[] {
  const reason =
    "must be the edge's networks, as https://www.cloudflare.com/ips lists them. With [internet] everybody could bypass the edge, its firewall and its limits";
  return isOpen(sources) ? [{ path: "sources", reason }] : [];
}

/** Why a public CA couldn't check these hosts without a token for their DNS. */
export function httpChallengeProblems(sources: GatewayArgs["sources"], hosts: readonly string[]): ArgumentProblem[] {
  const path = "acme.cloudflareToken";
  if (!isOpen(sources)) {
    const reason =
      "is missing: without it the CA checks the hosts at port 80, which is open only with sources [internet]";
    return [{ path, reason }];
  }
  const wildcard = hosts.find((host) => host.startsWith("*"));
  return wildcard === undefined
    ? []
    : [{ path, reason: `is missing: a certificate for a wildcard such as ${wildcard} needs it` }];
}

/**
 * The service and the words of the path. A name that is too long, or that an earlier route has, ends with a digest. Otherwise it doesn't
 * depend on other routes, because a new name would replace the route.
 *
 * @param taken default names so far, which get this one
 */
export function defaultRouteName(
  service: string,
  { path, version, hosts }: Pick<GatewayRoute, "path" | "version" | "hosts">,
  taken: Set<string>,
): string {
  const words = [service, ...path.toLowerCase().split(/[^a-z0-9]+/), ...(version === undefined ? [] : [`v${version}`])];
  const plain = words.filter((word, index) => word !== "" && word !== words[index - 1]).join("-");
  const digest = textDigest(JSON.stringify([service, path, version, hosts])).slice(0, 8);
  const start = plain
    .toLowerCase()
    .replace(/[^a-z0-9]/g, "-")
    .slice(0, 54);
  const name = isLabel(plain) && !taken.has(plain) ? plain : `${start}-${digest}`;
  taken.add(name);
  return name;
}
