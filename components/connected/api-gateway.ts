import * as pulumi from "@pulumi/pulumi";
import { checkedFrom, defaultRouteName } from "../builder/gateway";
import type { GatewayModel } from "../builder/model";
import type { AcmeAuthority } from "../certificates/certificate-issuer";
import { cloudflareNetworks } from "../edge/networks";
import type { TokenAuthentication } from "../gateway/authentication";
import type { Gateway } from "../gateway/gateway";
import type { GatewayArgs } from "../gateway/gateway-args";
import { internet } from "../gateway/internet";
import type { RateLimiter, RateLimiterArgs } from "../gateway/rate-limiter";
import type { CrossOriginAccess, GatewayRoute, RouteBackend } from "../gateway/routes";
import type { MeshNamespace } from "../mesh/mesh-namespace";
import { noPort } from "../service/ports";
import { type ArgumentProblem, assertNoProblems } from "../shared/arguments";
import { type DeepInput, unwrapped } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import { MeshComponent } from "./member";
import type { MemberArgs } from "./mesh";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import type { GatewayTenant } from "../gateway/tenants";
import { present } from "./present";
import { inMesh, nameProblems, relationsOf } from "./relations";
import { assertRequired } from "./required";
import type { Service } from "./service";
import { type EdgeRegionSettings, originHost } from "../edge/region";
import { type EdgeOrigins, servedBy } from "./origins";
import { assertPlain } from "./plain";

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
      | "drainSeconds"
      | "replicas"
      | "autoscaling"
      | "size"
    > {
  /** Hosts whose requests it accepts, e.g. api.example.com. An `Edge` creates resources for each, and needs plain values. */
  hosts: DeepInput<string[]>;
  /** Paths, and the services that answer them. Other requests are refused. */
  routes: ServiceRoute[];
  /** Paths below which %2F and semicolons reach the service. No route may begin below one. @default none */
  rawPaths?: string[];
  /** Which tokens are valid. Required unless all routes are public. */
  authentication?: DeepInput<TokenAuthentication>;
  /** Tenants that tokens may name. A token of another tenant gets 403. @default those of this program's `Edge`, otherwise any */
  tenants?: GatewayTenant[];
  /**
   * A public CA for its certificate. Behind an `Edge` it needs this or `certificateSecretName`.
   * @default a private CA, which clients must be told to trust
   */
  acme?: GatewayAcme;
  /** CIDRs that may connect, or `["internet"]`. @default Cloudflare's networks behind an `Edge`, otherwise the internet */
  sources?: GatewayArgs["sources"];
  /** Limits for each tenant and for all together. @default 60, 600 or 6000 requests a minute, by the tenant's tier */
  rateLimits?: Pick<RateLimiterArgs, "requestsPerMinute" | "backstopRequestsPerSecond"> &
    Partial<Pick<RateLimiterArgs, "redis">>;
  /** For an `Edge` in another stack, which reads the gateway's `origin`. @default only an `Edge` of this program stands before it */
  behindEdge?: EdgeInOtherStack;
  /** Namespace that is created for it. Changing it changes the address. @default `<the mesh's namespace>-<the component's name>` */
  namespace?: string;
}

export interface EdgeInOtherStack {
  /** Domain of the edge's zone, e.g. shop.example. The gateway also answers at `origin-<the mesh's region>.<zone>`. */
  zone: string;
  /** Roughly where the cluster is. @default `location` of the mesh's region on AWS */
  location?: Pick<EdgeRegionSettings, "latitude" | "longitude">;
}

export interface ServiceRoute extends Omit<GatewayRoute, "name" | "backends" | "tierBackends"> {
  /** The service that gets the requests, and admits the gateway for that. */
  service: Service;
  /** Services that share the requests by weight, e.g. for a canary. `service` then only names the route. @default only `service` */
  backends?: ServiceBackend[];
}

export interface ServiceBackend extends Pick<RouteBackend, "weight"> {
  /** It gets this share of the requests, and admits the gateway for that. */
  service: Service;
}

/** Programs read `cors.origins` of the named types as a list of texts. So only the constructor's type has Outputs there. */
type ArgsWithInputs = Omit<ApiGatewayArgs, "routes"> & { routes: RouteWithInputs[] };
type RouteWithInputs = Omit<ServiceRoute, "cors"> & { cors?: CorsWithInputs };
type CorsWithInputs = Omit<CrossOriginAccess, "origins"> & { origins: DeepInput<string[]> };

export interface GatewayAcme extends Pick<AcmeAuthority, "email" | "server" | "zones"> {
  /**
   * A Cloudflare token with the permissions DNS Edit and Zone Read, to prove that the hosts are yours. Required behind an `Edge`.
   * @default the CA checks the hosts at port 80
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
 * const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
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
  /** With `behindEdge`: what the edge must know of it. Export it as `origin`, for `readOrigins`. */
  readonly origin: pulumi.Output<EdgeOrigins | undefined>;
  /** Its namespace, e.g. for the Secret of `certificateSecretName`. */
  readonly namespace: pulumi.Output<MeshNamespace>;
  /** The proxies and their routes. */
  readonly gateway: pulumi.Output<Gateway>;
  /** The service that counts requests. */
  readonly rateLimiter: pulumi.Output<RateLimiter>;

  constructor(name: string, args: WithLiterals<ArgsWithInputs>, options?: pulumi.ComponentResourceOptions);
  // `ConstructorParameters` gives the last signature.
  constructor(name: string, args: WithLiterals<ApiGatewayArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(name: string, given: ApiGatewayArgs, options?: pulumi.ComponentResourceOptions) {
    const title = `ApiGateway "${name}"`;
    assertPlain(
      title,
      given,
      ["routes", "rawPaths", "namespace", "behindEdge", "drainSeconds", "tenants"],
      ["routes.cors.origins"],
    );
    assertRequired(title, given, { hosts: ["www.books.example"], routes: [{ path: "/" }] });
    assertServices(title, given);
    super("omega:index:ApiGateway", name, {}, inMesh(given.mesh, options));
    const args = ownArguments(title, given, argumentNames.ApiGateway);
    const relations = relationsOf(args.mesh);
    const { namespace = `${relations.mesh.namespace}-${name}` } = args;
    const routes = routesOf(args);
    const model = (): GatewayModel => gatewayModel(args, namespace);
    const output = relations.join(this, {
      title,
      role: "the mesh's only gateway",
      problems: () => [
        ...nameProblems({ name, namespace }),
        ...relations.needsIstio("mesh"),
        ...locationProblems(args),
        ...backendProblems(args),
        ...tenantProblems(args),
      ],
    });
    relations.gateway = { resource: this, resourceName: name, model, namespace, routes };
    this.namespace = output(({ gateway }) => present(gateway).namespace);
    this.gateway = output(({ gateway }) => present(gateway).gateway);
    this.rateLimiter = output(({ gateway }) => present(gateway).rateLimiter);
    this.address = this.gateway.address;
    const { address } = this;
    this.origin = output(() => () => originOf(args, address)).apply((describe) => describe());
    this.registerOutputs({ address: this.address });
  }
}

const tokenSecret = { secretName: "cloudflare-token", key: "token" };

const backendOf = ({ service: { serviceName, port }, weight }: ServiceBackend): RouteBackend => ({
  service: serviceName,
  port: port === noPort ? undefined : port,
  weight,
});

/** A plan runs a program without checking its types. */
export function assertServices(title: string, { routes }: Pick<ApiGatewayArgs, "routes">): void {
  const reason = "is missing: give each route a Service, also one that redirects or has backends";
  const problems = routes.flatMap(({ service }, index) =>
    service === undefined ? { path: `routes[${index}].service`, reason } : [],
  );
  assertNoProblems(title, problems);
}

export function routesOf({ routes }: Pick<ApiGatewayArgs, "routes">): GatewayRoute[] {
  const taken = new Set<string>();
  return routes.map(({ service, backends = [{ service }], ...route }) => ({
    ...route,
    name: defaultRouteName(service.serviceName, route, taken),
    backends: backends.map(backendOf),
  }));
}

function gatewayModel(args: ApiGatewayArgs, namespace: string): GatewayModel {
  const { mesh, acme, rateLimits, behindEdge, routes: _routes, ...settings } = args;
  const relations = relationsOf(mesh);
  const edgeHost = behindEdge
    ? originHost(relations.mesh.region, { name: behindEdge.zone })
    : relations.edge?.originHost;
  const { sources = edgeHost === undefined ? [internet] : cloudflareNetworks } = args;
  const cidrBlock = relations.awsRegion()?.cidrBlock;
  const loadBalancer =
    cidrBlock === undefined
      ? args.loadBalancer
      : unwrapped(args.loadBalancer ?? {}, (own) => checkedFrom(cidrBlock, own));
  const cloudflareToken = acme?.cloudflareToken;
  return {
    settings: { ...settings, namespace, sources, edgeHost, loadBalancer },
    tenancy: { tenants: relations.edge?.tenants },
    acme: acme && { ...acme, cloudflareToken: cloudflareToken === undefined ? undefined : tokenSecret },
    cloudflareToken,
    rateLimits,
  };
}

const locationOf = ({ mesh, behindEdge }: ApiGatewayArgs): EdgeInOtherStack["location"] =>
  behindEdge?.location ?? relationsOf(mesh).awsRegion()?.location;

function originOf(args: ApiGatewayArgs, address: pulumi.Output<string>): pulumi.Output<EdgeOrigins | undefined> {
  const location = locationOf(args);
  if (args.behindEdge === undefined || location === undefined) return pulumi.output(undefined);
  const relations = relationsOf(args.mesh);
  const served = { ...servedBy(relations), regions: [{ ...location, name: relations.mesh.region, address }] };
  return pulumi.output(args.hosts).apply((hosts) => ({ ...served, hosts }));
}

function locationProblems(args: ApiGatewayArgs): ArgumentProblem[] {
  if (args.behindEdge === undefined) return [];
  if (relationsOf(args.mesh).edge !== undefined) {
    return [{ path: "behindEdge", reason: "is for an Edge in another stack, and this gateway has its own: remove it" }];
  }
  const reason = "is missing: the edge needs it to find the nearest region for each visitor";
  return locationOf(args) === undefined ? [{ path: "behindEdge.location", reason }] : [];
}

function tenantProblems({ mesh, tenants }: ApiGatewayArgs): ArgumentProblem[] {
  if (tenants === undefined || relationsOf(mesh).edge === undefined) return [];
  return [{ path: "tenants", reason: "must be left out: the gateway takes them from its Edge, so list them there" }];
}

export function backendProblems({ mesh, routes }: Pick<ApiGatewayArgs, "mesh" | "routes">): ArgumentProblem[] {
  const relations = relationsOf(mesh);
  const named = routes.flatMap(({ service, backends }, index) =>
    backends === undefined
      ? [{ service, path: `routes[${index}].service` }]
      : backends.map((backend, at) => ({ service: backend.service, path: `routes[${index}].backends[${at}].service` })),
  );
  return named.flatMap(({ service, path }) => relations.otherMeshProblems(path, [service]));
}
