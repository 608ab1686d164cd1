import type * as pulumi from "@pulumi/pulumi";
import type { IssuerReference } from "../certificates/certificates";
import type { Autoscaling, Replicas } from "../service/autoscaling";
import type { Size } from "../service/size";
import type { DeepInput } from "../shared/inputs";
import type { TokenAuthentication } from "./authentication";
import type { RequestLimits } from "./limits";
import type { GatewayPreviews } from "./previews";
import type { GatewayRoute, RouteAccess } from "./routes";
import type { GatewayTenant } from "./tenants";

export interface GatewayArgs {
  /** Name of a mesh namespace with nothing else in it. */
  namespace: pulumi.Input<string>;
  /** DNS label with which its objects, pods and ServiceAccount are named. @default `gateway` */
  gatewayName?: string;
  /** Hosts whose requests the gateway accepts, e.g. api.example.com. */
  hosts: DeepInput<string[]>;
  /** Issuer of its certificate. Either this or `certificateSecretName`. */
  issuer?: pulumi.Input<IssuerReference>;
  /** Secret of type `kubernetes.io/tls`, in its namespace, with a certificate for its hosts that you renew. */
  certificateSecretName?: pulumi.Input<string>;
  /**
   * CIDRs that may connect, each /8 (IPv6: /16) or smaller, usually those of the edge. [internet] opens the gateway to everybody,
   * for a public site without an edge; port 80 then redirects to HTTPS.
   *
   * @remarks `internet` adds children, so it must be a plain value.
   */
  sources: pulumi.Input<pulumi.Input<string>[]>;
  /**
   * The host to which an edge sends requests for all other hosts: `x-forwarded-host` has the visitor's host, which services see as their own. Without
   * `clientAuthority` it must be one of `hosts`.
   * @default requests come for the visitors' hosts
   */
  edgeHost?: pulumi.Input<string>;
  /** CA certificate in PEM, for mTLS: the gateway accepts only callers with a certificate from it, such as the edge. @default callers need none */
  clientAuthority?: pulumi.Input<string>;
  /** Name of the mesh namespace of the routes' services. */
  routesNamespace: pulumi.Input<string>;
  routes: GatewayRoute[];
  /** Other namespaces with HTTPRoutes of their own, and the paths that these may use. @default none */
  guests?: GatewayGuest[];
  /** Hosts for the stacks of pull requests. @default the gateway has none */
  previews?: GatewayPreviews;
  /** Which tokens are valid. Required unless all routes are public. */
  authentication?: DeepInput<TokenAuthentication>;
  /** Tenants that tokens may name. A token of another tenant gets 403. @default any tenant, with the tier that its token names */
  tenants?: GatewayTenant[];
  /** Domain in which each tenant has the host `<id>.<domain>`, at which other tenants' tokens get 403. @default none */
  tenantDomain?: string;
  /** true: a request without a token gets 401 with WWW-Authenticate on a route that needs one. @default false: it gets 403 */
  asksForTokens?: boolean;
  /** true: a public route that covers /healthz gets visitors' requests for it. @default false: the gateway answers them */
  passesHealthPath?: boolean;
  /** true: where no maxBodyBytes is set, bodies of any size are passed on as they come. @default false: the limit there is 1 MiB */
  streamsBodies?: boolean;
  /**
   * true: a tenant claim that is a list or an object must name one tenant at most, as it must with tenants or requiresTenant.
   * @default false: services get such a claim in base64
   */
  readsTenantLists?: boolean;
  /**
   * Paths below which %2F and semicolons reach the service as they are, e.g. /projects for /projects/a%2Fb. No route may begin below one.
   * @default none
   */
  rawPaths?: DeepInput<string[]>;
  /** Size and duration of requests that the gateway accepts. */
  limits?: DeepInput<RequestLimits>;
  /** How the cloud creates the load balancer. It must keep the callers' addresses. */
  loadBalancer?: pulumi.Input<LoadBalancer>;
  /**
   * Number of proxies in front of the gateway that add the caller's address to x-forwarded-for. From 0 to 10.
   * @default 1, or 0 if sources is [internet]
   */
  trustedProxies?: pulumi.Input<number>;
  /**
   * Seconds for which a leaving replica goes on with its requests and streams. Raise it for long uploads, and for teams' slow routes. From 30 to 3600.
   * @default 30. Since defaultsVersion 0.6.0 the longest timeout of its routes, if that is more
   */
  drainSeconds?: number;
  /** Bounds of the gateway's autoscaler. */
  replicas?: DeepInput<Replicas>;
  /** When the autoscaler adds replicas. @default above 70 % of their CPU */
  autoscaling?: DeepInput<Autoscaling>;
  /** CPU and memory of each replica, as for services. resourcesPreset small sets small. @default medium */
  size?: pulumi.Input<Size>;
  /** Seconds that a new pod must be ready before a rollout stops an old one. @default 0 */
  minReadySeconds?: pulumi.Input<number>;
  /** PriorityClass of its pods, or "" for none. @default omega-critical, which needs `PriorityClasses` */
  priorityClassName?: pulumi.Input<string>;
}

/** A mesh namespace whose routes another stack creates, e.g. with `GuestRoutes`. */
export interface GatewayGuest {
  namespace: string;
  /** Paths that its routes may use, with all below them. */
  routes: RouteAccess[];
}

/** The types of a Kubernetes Service that can be reached from outside. */
export enum ServiceType {
  LoadBalancer = "LoadBalancer",
  NodePort = "NodePort",
}

export interface LoadBalancer {
  /** Type of the Service. NodePort is for a cluster without load balancers: each node with one of the gateway's pods opens ports. @default LoadBalancer */
  type?: pulumi.Input<ServiceType>;
  /**
   * Annotations of the Service, for the cloud's controller. The callers' addresses must stay visible, because pods admit only these.
   * @default none
   */
  annotations?: Record<string, pulumi.Input<string>>;
  /** CIDRs from which the load balancer checks the pods, at `/healthz/ready` on port 15021. @default none: it checks the nodes */
  healthCheckSources?: pulumi.Input<pulumi.Input<string>[]>;
  /** Class of the load balancer. @default the cluster's own */
  className?: pulumi.Input<string>;
}
