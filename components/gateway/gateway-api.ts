import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import type { Metadata } from "../mesh/istio";
import type { InputSpec } from "../shared/inputs";
import type { RouteFilter } from "./filters";

/** The Gateway API's custom resources, standard channel, as far as this platform uses them. */

const apiVersion = "gateway.networking.k8s.io/v1";

export interface ObjectReference {
  group: string;
  kind: string;
  name: pulumi.Input<string>;
}

interface ChosenNamespaces {
  from: "Selector";
  selector:
    | { matchLabels: Record<string, pulumi.Input<string>> }
    | { matchExpressions: { key: string; operator: "In"; values: pulumi.Input<string>[] }[] };
}

interface Listener {
  name: string;
  /** @default any */
  hostname?: string;
  port: number;
  protocol: "HTTP" | "HTTPS";
  /** For HTTPS. */
  tls?: { mode: "Terminate"; certificateRefs: { name: pulumi.Input<string> }[] };
  allowedRoutes: {
    namespaces: { from: "Same" } | ChosenNamespaces;
    kinds: { kind: "HTTPRoute" }[];
  };
}

export interface KubernetesGatewayArgs {
  metadata: Metadata;
  spec: {
    gatewayClassName: string;
    /** The Service in front of the gateway's pods. With an address Istio creates neither pods nor a Service. */
    addresses: { type: "Hostname"; value: pulumi.Input<string> }[];
    listeners: Listener[];
    /** CA of the certificates that callers must have. */
    tls?: { frontend: { default: { validation: { caCertificateRefs: ObjectReference[] } } } };
  };
}

/** Listeners with their certificates. The component around it creates the pods. */
export class KubernetesGateway extends kubernetes.apiextensions.CustomResource {
  constructor(name: string, args: InputSpec<KubernetesGatewayArgs>, options: pulumi.CustomResourceOptions) {
    super(name, { apiVersion, kind: "Gateway", ...args }, options);
  }
}

export interface CorsFilter {
  allowOrigins: string[];
  allowMethods: string[];
  allowHeaders?: string[];
  exposeHeaders?: string[];
  allowCredentials?: boolean;
  /** In seconds. */
  maxAge: number;
}

/** The Gateway API's limit for the rules of an HTTPRoute. */
export const mostRules = 16;

export interface HttpRouteRule {
  name: string;
  matches: {
    path: { type: "PathPrefix"; value: string };
    headers?: { type?: "Exact" | "RegularExpression"; name: string; value: string }[];
  }[];
  filters?: (RouteFilter | { type: "CORS"; cors: CorsFilter })[];
  backendRefs: { name: string; port: number; weight: number }[];
  timeouts: { request: string; backendRequest?: string };
}

/** Redirects callers to the same address with HTTPS. */
export interface RedirectRule {
  filters: { type: "RequestRedirect"; requestRedirect: { scheme: "https"; statusCode: 301 } }[];
}

export interface KubernetesHttpRouteArgs {
  metadata: Metadata;
  spec: {
    parentRefs: { name: string; namespace: pulumi.Input<string>; sectionName: string }[];
    hostnames: string[];
    rules: HttpRouteRule[] | RedirectRule[];
  };
}

export class KubernetesHttpRoute extends kubernetes.apiextensions.CustomResource {
  constructor(name: string, args: InputSpec<KubernetesHttpRouteArgs>, options: pulumi.CustomResourceOptions) {
    super(name, { apiVersion, kind: "HTTPRoute", ...args }, options);
  }
}
