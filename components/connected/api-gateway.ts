import * as pulumi from "@pulumi/pulumi";
import { bypassProblems, defaultRouteName, httpChallengeProblems } from "../builder/gateway";
import type { GatewayModel } from "../builder/model";
import type { AcmeAuthority } from "../certificates/certificate-issuer";
import { cloudflareNetworks } from "../edge/networks";
import type { TokenAuthentication } from "../gateway/authentication";
import type { Gateway } from "../gateway/gateway";
import type { GatewayArgs } from "../gateway/gateway-args";
import { gatewayProblems } from "../gateway/gateway-problems";
import { internet } from "../gateway/internet";
import { defaultGatewayName } from "../gateway/proxy";
import type { RateLimiter, RateLimiterArgs } from "../gateway/rate-limiter";
import type { GatewayRoute } from "../gateway/routes";
import { Protocol } from "../mesh/bulkheads";
import type { MeshNamespace } from "../mesh/mesh-namespace";
import { noPort } from "../service/ports";
import type { ArgumentProblem } from "../shared/arguments";
import { copied } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { MeshComponent } from "./member";
import type { MemberArgs } from "./mesh";
import { present } from "./present";
import { futureIssuer, inMesh, nameProblems, relationsOf } from "./relations";
import type { Service } from "./service";

export interface ApiGatewayArgs
  extends
    MemberArgs,
    Pick<
      GatewayArgs,
      | "certificateSecretName"
      | "clientAuthority"
      | "limits"
      | "loadBalancer"
      | "trustedProxies"
      | "replicas"
      | "autoscaling"
      | "size"
    > {
  /** Hosts whose requests it accepts, e.g. api.example.com. */
  hosts: string[];
  /** Paths, and the services that answer them. Other requests are refused. */
  routes: ServiceRoute[];
  /** Paths below which %2F and semicolons reach the service. No route may begin below one. Default none. */
  rawPaths?: string[];
  /** Which tokens are valid. Required unless all routes are public. */
  authentication?: TokenAuthentication;
  /**
   * A public CA for its certificate. Behind an `Edge` it needs this or `certificateSecretName`. Default: a private CA, which clients
   * must be told to trust.
   */
  acme?: GatewayAcme;
  /** CIDRs that may connect, or `["internet"]`. Default: Cloudflare's networks behind an `Edge`, otherwise the internet. */
  sources?: GatewayArgs["sources"];
  /** Limits for each tenant and for all together. Default: 60, 600 or 6000 requests a minute, by the tenant's tier. */
  rateLimits?: Pick<RateLimiterArgs, "requestsPerMinute" | "backstopRequestsPerSecond">;
  /** Namespace that is created for it. Changing it changes the address. Default: `<the mesh's namespace>-<the component's name>`. */
  namespace?: string;
}

export interface ServiceRoute extends Omit<GatewayRoute, "name" | "backends" | "tierBackends"> {
  /** The service that gets the requests, and admits the gateway for that. */
  service: Service;
}

export interface GatewayAcme extends Pick<AcmeAuthority, "email" | "server"> {
  /**
   * A Cloudflare token with the permissions DNS Edit and Zone Read, to prove that the hosts are yours. Required behind an `Edge`.
   * Default: the CA checks the hosts at port 80.
   */
  cloudflareToken?: pulumi.Input<string>;
}

/**
 * The API gateway, where requests enter a mesh: TLS, tokens, rate limits, and routes to services.
 *
 * Creates a namespace with Envoy, a load balancer, the certificate, an HTTPRoute for each route, and a rate limiter with its store.
 *
 * @example
 * import { ApiGateway, Mesh, Service } from "omega-platform";
 *
 * const mesh = new Mesh("books");
 * const web = new Service("web", { mesh, image: "registry.example.com/web:1.0.0" });
 * new ApiGateway("gateway", {
 *   mesh,
 *   hosts: ["www.books.example"],
 *   acme: { email: "admin@books.example" },
 *   routes: [{ path: "/", service: web, isPublic: true }],
 * });
 */
export class ApiGateway extends MeshComponent {
  /** DNS name or IP address of its load balancer. Without an `Edge`, point the hosts' DNS records at it. */
  readonly address: pulumi.Output<string>;
  /** Its namespace, e.g. for the Secret of `certificateSecretName`. */
  readonly namespace: pulumi.Output<MeshNamespace>;
  /** The proxies and their routes. */
  readonly gateway: pulumi.Output<Gateway>;
  /** The service that counts requests. */
  readonly rateLimiter: pulumi.Output<RateLimiter>;

  constructor(name: string, args: WithLiterals<ApiGatewayArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, given: ApiGatewayArgs, options?: pulumi.ComponentResourceOptions) {
    super("omega:index:ApiGateway", name, {}, inMesh(given.mesh, options));
    const args = copied(given);
    const relations = relationsOf(args.mesh);
    const { namespace = `${relations.mesh.namespace}-${name}` } = args;
    const routes = routesOf(args);
    const model = (): GatewayModel => gatewayModel(args, namespace);
    const output = relations.join(this, {
      title: `ApiGateway "${name}"`,
      claims: [`the namespace ${namespace}`, `the name ${defaultGatewayName}`, "the mesh's only gateway"],
      problems: () => [...nameProblems({ name, namespace }), ...backendProblems(args), ...ownProblems(model(), routes)],
    });
    relations.gateway = { resource: this, resourceName: name, model, namespace, routes };
    this.namespace = output(({ gateway }) => present(gateway).namespace);
    this.gateway = output(({ gateway }) => present(gateway).gateway);
    this.rateLimiter = output(({ gateway }) => present(gateway).rateLimiter);
    this.address = this.gateway.address;
    this.registerOutputs({ address: this.address });
  }
}

const tokenSecret = { secretName: "cloudflare-token", key: "token" };

function routesOf({ routes }: ApiGatewayArgs): GatewayRoute[] {
  const taken = new Set<string>();
  return routes.map(({ service: { serviceName, port }, ...route }) => ({
    ...route,
    name: defaultRouteName(serviceName, route, taken),
    backends: [{ service: serviceName, port: port === noPort ? undefined : port }],
  }));
}

function gatewayModel(args: ApiGatewayArgs, namespace: string): GatewayModel {
  const { mesh, acme, rateLimits, routes: _routes, ...settings } = args;
  const edgeHost = relationsOf(mesh).edge?.originHost;
  const { sources = edgeHost === undefined ? [internet] : cloudflareNetworks } = args;
  const cloudflareToken = acme?.cloudflareToken;
  return {
    settings: { ...settings, namespace, sources, edgeHost },
    acme: acme && { ...acme, cloudflareToken: cloudflareToken === undefined ? undefined : tokenSecret },
    cloudflareToken,
    rateLimits,
  };
}

function backendProblems({ mesh, routes }: ApiGatewayArgs): ArgumentProblem[] {
  const relations = relationsOf(mesh);
  return routes.flatMap(({ service }, index) => {
    const path = `routes[${index}].service`;
    const backend = relations.services.find(({ resource }) => resource === service)?.workload;
    if (service.port !== noPort && backend?.protocol !== Protocol.Tcp)
      return relations.otherMeshProblems(path, [service]);
    return { path, reason: `"${service.serviceName}" must have a port that speaks HTTP` };
  });
}

function ownProblems({ settings, acme }: GatewayModel, routes: GatewayRoute[]): ArgumentProblem[] {
  const { edgeHost, ...own } = settings;
  const { certificateSecretName, hosts } = own;
  const isIssued = certificateSecretName === undefined;
  const problems = gatewayProblems({
    ...own,
    routes,
    routesNamespace: "",
    issuer: isIssued ? futureIssuer : undefined,
  });
  if (edgeHost !== undefined) problems.push(...bypassProblems(own.sources));
  if (acme === undefined) {
    const reason = "is missing: the edge refuses a private CA's certificate. Set it, or certificateSecretName";
    if (isIssued && edgeHost !== undefined) problems.push({ path: "acme", reason });
  } else if (!isIssued) {
    problems.push({ path: "acme", reason: "must be left out: certificateSecretName already provides the certificate" });
  } else if (acme.cloudflareToken === undefined) {
    problems.push(...httpChallengeProblems(own.sources, hosts));
  }
  return problems;
}
