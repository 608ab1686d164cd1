/** Routes through an ingress controller or a Gateway that the cluster has. */

import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { Region } from "../components/builder/region";
import { solverLabels, solverPort } from "../components/certificates/certificates";
import { uploadMebibytes } from "../components/gateway/limits";
import {
  type GatewayRoute,
  hostsAmong,
  httpRouteRules,
  isStream,
  routeBounds,
  type RouteHosts,
} from "../components/gateway/routes";
import { Protocol } from "../components/mesh/bulkheads";
import { inNamespace } from "../components/service/network-policy";
import { defaultsOf } from "../components/shared/dated-defaults";
import { albPrefix, controllerOf, namesIssuer } from "../stack-file/ingress-controllers";
import { announceEntrance } from "../components/updates/entrance";
import { withWaitHooks } from "../components/updates/hooks";
import { isRouted, routesOf } from "./gateway";
import type { PlatformSections } from "./schema";

type Section = NonNullable<PlatformSections["ingress"]>;
type Sections = Pick<PlatformSections, "ingress" | "services" | "networkPolicy" | "patches" | "defaultsVersion">;
type Annotations = Record<string, string>;

interface Place {
  namespace: pulumi.Output<string>;
  options: pulumi.CustomResourceOptions;
}

/** Creates the Ingress or the HTTPRoutes, and admits the proxy where `networkPolicy` or the mesh would keep it out. */
export function buildIngress(sections: Sections, built: Region, provider: kubernetes.Provider): void {
  const { ingress, services, networkPolicy } = sections;
  const routes = routesOf(services);
  if (ingress === undefined || routes.length === 0) return;
  const { inMesh } = built.model;
  const { shared } = built.namespaces;
  const namespace = shared.namespaceName;
  const after = (dependsOn: pulumi.Resource[]): Place => ({ namespace, options: { provider, dependsOn } });
  // In an open namespace a policy would cut off all other callers.
  const isClosed = inMesh || networkPolicy?.enabled === true;
  // Without a mesh, the namespace's own policy admits these ranges.
  const cidrs = inMesh ? (networkPolicy?.allowedCidrs ?? []) : [];
  const policies = isClosed ? admitProxy(ingress, services, cidrs, after([shared])) : [];
  const place = after([shared, ...Object.values(built.services), ...policies]);
  if (ingress.gateway !== undefined) {
    const routeHosts = hostsAmong(routes);
    const [first] = routes.map((route) => createHttpRoute(ingress, route, routeHosts, place));
    const source = { kind: "gateway.gateway.networking.k8s.io", namespace: ingress.namespace, ...ingress.gateway };
    if (first !== undefined) announceEntrance(first, pulumi.output({ title: `the Gateway "${source.name}"`, source }));
    return;
  }
  // Many controllers write no address into an Ingress, and Pulumi would wait for one.
  const annotations = { "pulumi.com/skipAwait": "true", ...controllerAnnotations(sections), ...ingress.annotations };
  const metadata = { name: "routes", namespace, annotations };
  const created = new kubernetes.networking.v1.Ingress(
    "routes",
    { metadata, spec: ingressSpec(ingress, routes) },
    place.options,
  );
  const source = { kind: "ingress", namespace, name: metadata.name };
  // cert-manager names a certificate after its Secret.
  const name = asksForCertificate(ingress) ? certificateSecretOf(ingress) : undefined;
  const certificate = name === undefined ? undefined : { namespace, name };
  announceEntrance(created, pulumi.output({ title: "the Ingress", source, certificate }));
}

/** Google's global load balancers and all its health checks connect from these. */
const googleRanges = ["35.191.0.0/16", "130.211.0.0/22"];

function admitProxy(
  ingress: Section,
  services: Sections["services"],
  cidrs: readonly string[],
  { namespace, options }: Place,
): pulumi.Resource[] {
  const policies: pulumi.Resource[] = [];
  const ranges = controllerOf(ingress) === "gke" ? [...googleRanges, ...cidrs] : cidrs;
  const from = [inNamespace(ingress.namespace), ...ranges.map((cidr) => ({ ipBlock: { cidr } }))];
  const admit = (name: string, matchLabels: Record<string, string>, port: number, annotations?: Annotations): void => {
    const spec = {
      podSelector: { matchLabels },
      policyTypes: ["Ingress"],
      ingress: [{ from, ports: [{ port, protocol: "TCP" }] }],
    };
    const metadata = { name: `${name}.from-ingress`, namespace, annotations };
    policies.push(new kubernetes.networking.v1.NetworkPolicy(`ingress-to-${name}`, { metadata, spec }, options));
  };
  for (const { name, port, targetPort = port } of services) {
    if (isRouted(name, services)) admit(name, { "app.kubernetes.io/name": name }, targetPort);
  }
  const external = { "omega-policies/external": "cert-manager starts these pods for its HTTP-01 challenges" };
  if (certificateSecretOf(ingress) !== undefined) admit("acme.solver", solverLabels, solverPort, external);
  return policies;
}

const asksForCertificate = ({ gateway, annotations = {} }: Section): boolean =>
  gateway === undefined && namesIssuer(annotations);

/** cert-manager skips an Ingress that names no Secret. */
function certificateSecretOf(ingress: Section): string | undefined {
  return ingress.certificateSecret?.secretName ?? (asksForCertificate(ingress) ? "routes-tls" : undefined);
}

/** Clouds' load balancers would use NodePorts, which Services have only by a patch. */
const targetsPods = ({ patches }: Sections): boolean => !JSON.stringify(patches ?? []).includes('"NodePort"');

function controllerAnnotations(sections: Sections): Annotations {
  const controller = controllerOf(sections.ingress);
  // GKE ignores ingressClassName.
  if (controller === "gke") return { "kubernetes.io/ingress.class": sections.ingress?.className ?? "" };
  // Of these controllers, only ingress-nginx limits bodies by default, to 1 MiB.
  if (controller === "nginx" && defaultsOf(sections.defaultsVersion).streamsBodies) {
    return { "nginx.ingress.kubernetes.io/proxy-body-size": `${uploadMebibytes}m` };
  }
  return controller === "alb" && targetsPods(sections) ? { [`${albPrefix}target-type`]: "ip" } : {};
}

/** What the controller needs at a service's Service. */
export function backendAnnotations(service: string, sections: Sections): Annotations | undefined {
  const { ingress, services } = sections;
  if (ingress?.className === undefined || !isRouted(service, services)) return undefined;
  const controller = controllerOf(ingress);
  if (controller === "gke" && targetsPods(sections)) return { "cloud.google.com/neg": '{"ingress":true}' };
  // For an Ingress, Traefik doesn't take HTTP/2 from `appProtocol`.
  const isGrpc = services.some(({ name, protocol }) => name === service && protocol === Protocol.Grpc);
  return controller === "traefik" && isGrpc
    ? { "traefik.ingress.kubernetes.io/service.serversscheme": "h2c" }
    : undefined;
}

const accepted = ['@.type=="Accepted"', '@.status=="True"', "@.observedGeneration==$.metadata.generation"].join("&&");
const untilAccepted = { "pulumi.com/waitFor": `jsonpath={.status.parents[*].conditions[?(${accepted})].status}=True` };

function createHttpRoute(
  ingress: Section,
  route: GatewayRoute,
  routeHosts: RouteHosts,
  { namespace, options }: Place,
): pulumi.CustomResource {
  // Timeouts are optional in the Gateway API, and GKE rejects a route that has them.
  const hasTimeouts = controllerOf(ingress) !== "gke";
  const streams: Annotations =
    isStream(route) || !hasTimeouts ? { "omega-policies/streams": "the Gateway ends them" } : {};
  // Rules have names only since version 1.4 of the Gateway API.
  const rules = httpRouteRules({ ...route, timeoutMilliseconds: routeBounds.timeoutMilliseconds[1] }).map(
    ({ name: _name, timeouts, ...rule }) => ({ ...rule, timeouts: hasTimeouts ? timeouts : undefined }),
  );
  const parentRefs = [{ namespace: ingress.namespace, ...ingress.gateway }];
  const awaited = ingress.annotations?.["pulumi.com/skipAwait"] === "true" ? {} : untilAccepted;
  const args = {
    apiVersion: "gateway.networking.k8s.io/v1",
    kind: "HTTPRoute",
    metadata: { name: route.name, namespace, annotations: { ...awaited, ...streams, ...ingress.annotations } },
    spec: { parentRefs, hostnames: routeHosts(route, ingress.hosts), rules },
  };
  return new kubernetes.apiextensions.CustomResource(
    `ingress-route-${route.name}`,
    args,
    withWaitHooks(route.name, options),
  );
}

/** ingress-nginx 1.12 refuses the whole Ingress for other characters in a Prefix. Its own type is a prefix too. */
const pathTypeOf = (path: string, ingress: Section): string =>
  controllerOf(ingress) === "nginx" && /[^\w/-]/.test(path) ? "ImplementationSpecific" : "Prefix";

function ingressSpec(ingress: Section, routes: GatewayRoute[]): kubernetes.types.input.networking.v1.IngressSpec {
  const { className, hosts } = ingress;
  const routeHosts = hostsAmong(routes);
  const used = [...new Set(routes.flatMap((route) => routeHosts(route, hosts)))];
  const pathsOf = (host: string): kubernetes.types.input.networking.v1.HTTPIngressPath[] =>
    routes
      .filter((route) => routeHosts(route, hosts).includes(host))
      .flatMap(({ path, backends }) =>
        backends.map(({ service, port }) => ({
          path,
          pathType: pathTypeOf(path, ingress),
          backend: { service: { name: service, port: { number: port } } },
        })),
      );
  const secretName = certificateSecretOf(ingress);
  // GKE takes managed certificates from annotations, and fails at an entry without a Secret.
  const hasTls = secretName !== undefined || controllerOf(ingress) !== "gke";
  return {
    ingressClassName: className,
    tls: hasTls ? [{ hosts: used, secretName }] : undefined,
    rules: used.map((host) => ({ host, http: { paths: pathsOf(host) } })),
  };
}
