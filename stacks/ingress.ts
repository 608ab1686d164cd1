/** Routes through an ingress controller or a Gateway that the cluster has. */

import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { previewProblems } from "../components/gateway/previews";
import { isHost, routeProblems } from "../components/gateway/route-problems";
import { type GatewayRoute, httpRouteRules, isStream, routeBounds, routeHosts } from "../components/gateway/routes";
import { annotationProblems } from "../components/kubernetes/names";
import { inNamespace } from "../components/service/network-policy";
import { listPlaces, placed } from "../components/shared/arguments";
import type { ConfigurationError } from "./configuration/configuration-error";
import { hasMesh, neededOperators } from "./configuration/operator-needs";
import { backendErrors, isRouted, placesOfRoutes, routesOf } from "./gateway";
import { type PlatformSections, Scope } from "./schema";

type Section = NonNullable<PlatformSections["ingress"]>;

/** Another proxy would ignore these keys of a route. */
const ofOwnGateway = ["timeoutMilliseconds", "hedgeMilliseconds", "idleSeconds", "maxBodyBytes", "cors"] as const;

export function ingressErrors(sections: PlatformSections): ConfigurationError[] {
  const { ingress, services } = sections;
  if (ingress === undefined) return [];
  const { className, gateway, hosts, certificateSecret, previews, annotations = {} } = ingress;
  const routes = routesOf(services);
  const places = placesOfRoutes(services);
  const errors = [
    ...placed(listPlaces("routes", places), routeProblems(routes, hosts)),
    ...backendErrors(services),
    ...placed("ingress", [
      ...previewProblems(previews, hosts, true),
      ...annotationProblems("annotations", annotations),
    ]),
  ];
  const refuse = (isWrong: boolean, path: string, reason: string): void => {
    if (isWrong) errors.push({ path, reason });
  };
  refuse((className === undefined) === (gateway === undefined), "ingress", "needs either className or gateway");
  refuse(
    gateway !== undefined && certificateSecret !== undefined,
    "ingress.certificateSecret",
    "must be left out: the Gateway's listener has the certificate",
  );
  refuse(
    hasMesh(sections),
    "ingress",
    `${meshReason(sections)}, which refuses a proxy outside it: use gateway instead`,
  );
  hosts.forEach((host, index) => {
    refuse(!isHost(host), `ingress.hosts[${index}]`, `"${host}" must be a host name such as "shop.example.com"`);
  });
  routes.forEach((route, index) => {
    const at = String(places[index]);
    refuse(
      route.isPublic !== true,
      `${at}.isPublic`,
      "must be true: only omega:gateway checks tokens, ingress doesn't",
    );
    for (const key of ofOwnGateway) {
      const reason = "needs omega:gateway: leave it out, and set it in your controller, e.g. by ingress.annotations";
      refuse(route[key] !== undefined, `${at}.${key}`, reason);
    }
    const needsGateway = "needs ingress.gateway, because an Ingress has neither headers nor weights";
    refuse(gateway === undefined && route.version !== undefined, `${at}.version`, needsGateway);
    refuse(gateway === undefined && route.backends.length > 1, `${at}.backends`, needsGateway);
  });
  return errors;
}

function meshReason(sections: PlatformSections): string {
  if (sections.scope !== Scope.Services || sections.platform !== undefined) return "the stack is in a mesh";
  return `the stack needs ${String(neededOperators(sections).find(({ name }) => name === "istio")?.because)}`;
}

/** Creates the Ingress or the HTTPRoutes, and admits the proxy where `networkPolicy` would keep it out. */
export function buildIngress(
  { ingress, services, networkPolicy }: Pick<PlatformSections, "ingress" | "services" | "networkPolicy">,
  namespace: pulumi.Output<string>,
  options: pulumi.CustomResourceOptions,
): void {
  const routes = routesOf(services);
  if (ingress === undefined || routes.length === 0) return;
  // In an open namespace a policy would cut off all other callers.
  const closed = networkPolicy?.enabled === true ? services.filter(({ name }) => isRouted(name, services)) : [];
  for (const { name, port, targetPort = port } of closed) {
    const spec = {
      podSelector: { matchLabels: { "app.kubernetes.io/name": name } },
      policyTypes: ["Ingress"],
      ingress: [{ from: [inNamespace(ingress.namespace)], ports: [{ port: targetPort, protocol: "TCP" }] }],
    };
    const metadata = { name: `${name}.from-ingress`, namespace };
    new kubernetes.networking.v1.NetworkPolicy(`ingress-to-${name}`, { metadata, spec }, options);
  }
  const { gateway } = ingress;
  if (gateway === undefined) {
    // Many controllers write no address into an Ingress, and Pulumi would wait for one.
    const annotations = { "pulumi.com/skipAwait": "true", ...ingress.annotations };
    const metadata = { name: "routes", namespace, annotations };
    new kubernetes.networking.v1.Ingress("routes", { metadata, spec: ingressSpec(ingress, routes) }, options);
    return;
  }
  for (const route of routes) {
    const streams: Record<string, string> = isStream(route)
      ? { "omega-policies/streams": "the Gateway ends them" }
      : {};
    // Rules have names only since version 1.4 of the Gateway API.
    const rules = httpRouteRules({ ...route, timeoutMilliseconds: routeBounds.timeoutMilliseconds[1] }).map(
      ({ name: _name, ...rule }) => rule,
    );
    const parentRefs = [{ namespace: ingress.namespace, ...gateway }];
    const args = {
      apiVersion: "gateway.networking.k8s.io/v1",
      kind: "HTTPRoute",
      metadata: { name: route.name, namespace, annotations: { ...streams, ...ingress.annotations } },
      spec: { parentRefs, hostnames: routeHosts(route, ingress.hosts), rules },
    };
    new kubernetes.apiextensions.CustomResource(`ingress-route-${route.name}`, args, options);
  }
}

function ingressSpec(
  { className, hosts, certificateSecret }: Section,
  routes: GatewayRoute[],
): kubernetes.types.input.networking.v1.IngressSpec {
  const used = [...new Set(routes.flatMap((route) => routeHosts(route, hosts)))];
  const pathsOf = (host: string): kubernetes.types.input.networking.v1.HTTPIngressPath[] =>
    routes
      .filter((route) => routeHosts(route, hosts).includes(host))
      .flatMap(({ path, backends }) =>
        backends.map(({ service, port }) => ({
          path,
          pathType: "Prefix",
          backend: { service: { name: service, port: { number: port } } },
        })),
      );
  return {
    ingressClassName: className,
    tls: [{ hosts: used, secretName: certificateSecret?.secretName }],
    rules: used.map((host) => ({ host, http: { paths: pathsOf(host) } })),
  };
}
