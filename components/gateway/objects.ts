import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { Certificate, serverCertificateSpec } from "../certificates/certificates";
import { EnvoyFilter, type EnvoyPatch } from "../mesh/istio";
import { derived, picked, unwrapped } from "../shared/inputs";
import { disposable } from "../shared/protection";
import { accessPatches } from "./access-filters";
import { credentialPatches } from "./credentials";
import { edgeTenantPatch, hostRoutingPatches, visitorsHostPatch } from "./edge-patches";
import { KubernetesGateway, KubernetesHttpRoute, type ObjectReference, type RedirectRule } from "./gateway-api";
import type { GatewayArgs } from "./gateway-args";
import { httpRoute, listenerName } from "./http-route";
import { isOpen, plainListenerName } from "./internet";
import { limitPatches, serviceHeadersPatch } from "./limits";
import { isWithin } from "./places";
import { strippingPatches } from "./prefixes";
import { previewHosts, previewLabel, previewListenerName } from "./previews";
import { defaultGatewayName, gatewayPodLabels, proxiesBefore } from "./proxy";
import { corsPatches, isNotAllowed, missingTokenPatch } from "./refusals";
import { healthPatch, healthPath, readPatches, refusalPatch, requestPatches } from "./requests";
import { namedHosts, retryPatch, type RouteAccess, routedHostsAmong } from "./routes";
import { serviceStreamPatches, streamPatches } from "./streams";

/** A gateway's arguments with their defaults, and what its objects have in common. */
export type GatewayObjects = ReturnType<typeof gatewayObjects>;

export function gatewayObjects(name: string, args: GatewayArgs, parent: pulumi.Resource) {
  const { gatewayName = defaultGatewayName, namespace, limits = {}, guests = [] } = args;
  const metadata = { name: gatewayName, namespace, labels: { "app.kubernetes.io/name": gatewayName } };
  return {
    ...args,
    name,
    gatewayName,
    limits,
    guests,
    guestNamespaces: guests.map((guest) => guest.namespace),
    metadata,
    /** Metadata of one of several objects of a kind. */
    named: (suffix: string) => ({ ...metadata, name: `${gatewayName}-${suffix}` }),
    child: { parent },
  };
}

/** The Secret with the certificate, and the resource that creates it. */
export function createCertificate({ name, gatewayName, hosts, issuer, named, child, ...gateway }: GatewayObjects) {
  if (issuer === undefined) return { secretName: gateway.certificateSecretName ?? "", certificate: [] };
  const secretName = `${gatewayName}-tls`;
  const spec = derived(hosts, (names) => unwrapped(issuer, (known) => serverCertificateSpec(secretName, names, known)));
  return {
    secretName,
    certificate: [new Certificate(`${name}-certificate`, { metadata: named("tls"), spec }, child)],
  };
}

/** The CA whose certificates callers must have. */
export function createClientAuthority(gateway: GatewayObjects): ObjectReference | undefined {
  const { name, clientAuthority, named, child } = gateway;
  if (clientAuthority === undefined) return undefined;
  const configMap = new kubernetes.core.v1.ConfigMap(
    `${name}-client-authority`,
    { metadata: named("client-authority"), data: { "ca.crt": clientAuthority } },
    { ...child, ...disposable },
  );
  return { group: "", kind: "ConfigMap", name: configMap.metadata.name };
}

const withGuestRoutes = ({ routes, guests }: GatewayObjects): RouteAccess[] => [
  ...routes,
  ...guests.flatMap((guest) => guest.routes),
];

/**
 * `istioctl analyze` warns of a relative patch without a priority, because its target may not exist yet. Ours is the router, which
 * always does. A priority would change the order of our filters and users' own.
 */
const withoutPriorityWarning = { "galley.istio.io/analyze-suppress": "IST0151" };

/** The edge's health checks always get the gateway's own answer. */
function healthPatches(gateway: GatewayObjects): EnvoyPatch[] {
  const isRouted = withGuestRoutes(gateway).some(
    ({ path, isPublic }) => isPublic === true && isWithin(healthPath, path),
  );
  const passes = gateway.passesHealthPath === true && isRouted;
  return passes && gateway.edgeHost === undefined ? [] : [healthPatch(passes)];
}

/**
 * What the gateway's own proxies check and change in each request.
 *
 * @param dependsOn the check of tokens, after which some filters are inserted
 */
export function createRequestFilters(gateway: GatewayObjects, dependsOn: pulumi.Resource[]): pulumi.Resource[] {
  const { name, gatewayName, routes, named, child } = gateway;
  const trustsEdge = gateway.clientAuthority !== undefined;
  const asksForTokens = gateway.asksForTokens === true && gateway.authentication !== undefined;
  const hasGuests = gateway.guests.length > 0 || gateway.previews !== undefined;
  const declared = picked(gateway, "routes", "guests", "previews", "tenants", "tenantDomain", "readsTenantLists");
  const inputs = picked(gateway, "authentication", "rawPaths", "hosts", "edgeHost", "routesNamespace");
  // The stack of a guest may name any host.
  const routedHosts = gateway.guests.length > 0 ? gateway.hosts : namedHosts(routes);
  const filter = (suffix: string, priority: number, configPatches: pulumi.Input<EnvoyPatch[]>) => {
    const spec = { workloadSelector: { labels: gatewayPodLabels(gatewayName) }, configPatches, priority };
    const metadata = priority === 0 ? { ...named(suffix), annotations: withoutPriorityWarning } : named(suffix);
    return new EnvoyFilter(`${name}-${suffix}`, { metadata, spec }, { ...child, ...disposable, dependsOn });
  };
  return [
    filter(
      "requests",
      0,
      derived({ ...inputs, routedHosts, proxies: proxiesBefore(gateway) }, (known) => {
        const hostRouting = hostRoutingPatches(known.edgeHost, known.routedHosts, withGuestRoutes(gateway));
        return [
          ...accessPatches({ ...declared, ...known, restoresHost: hostRouting.length > 0 }),
          ...credentialPatches(known.authentication),
          ...requestPatches(trustsEdge, known.proxies > 0, known.rawPaths),
          ...healthPatches(gateway),
          retryPatch(),
          ...readPatches(routes),
          ...routes.flatMap(strippingPatches),
          ...(asksForTokens ? [missingTokenPatch("GATEWAY", isNotAllowed(gatewayName))] : []),
          ...corsPatches(routes, hasGuests),
          ...hostRouting,
        ];
      }),
    ),
    // This comes last, right before the router, so that a request that another filter refuses isn't read to its end.
    filter(
      "limits",
      100,
      derived(picked(gateway, "limits", "edgeHost", "hosts"), ({ limits, edgeHost, hosts }) => [
        ...(trustsEdge ? [edgeTenantPatch()] : []),
        ...limitPatches(limits, routes, gateway.streamsBodies),
        ...streamPatches(routes, limits, hasGuests),
        ...(edgeHost === undefined ? [] : [visitorsHostPatch(edgeHost, trustsEdge ? undefined : hosts)]),
        refusalPatch(),
      ]),
    ),
  ];
}

interface ServiceFilterArgs extends Pick<
  GatewayObjects,
  "name" | "routes" | "routesNamespace" | "guestNamespaces" | "child"
> {
  named: (suffix: string) => { name: string };
}

/** What the services' proxies do with requests from the gateway. */
export function createServiceFilters(gateway: ServiceFilterArgs): pulumi.Resource[] {
  const { name, routes, routesNamespace, guestNamespaces, named, child } = gateway;
  return [
    ...[undefined, ...guestNamespaces].map(
      (guest) =>
        new EnvoyFilter(
          guest === undefined ? `${name}-service-headers` : `${name}-service-headers-${guest}`,
          {
            metadata: { ...named("service-headers"), namespace: guest ?? routesNamespace },
            spec: { configPatches: [serviceHeadersPatch()] },
          },
          { ...child, ...disposable },
        ),
    ),
    ...[...serviceStreamPatches(routes)].map(
      ([streaming, configPatches]) =>
        new EnvoyFilter(
          `${name}-streams-${streaming}`,
          {
            metadata: { ...named(`streams-${streaming}`), namespace: routesNamespace },
            spec: { workloadSelector: { labels: { "app.kubernetes.io/name": streaming } }, configPatches },
          },
          { ...child, ...disposable },
        ),
    ),
  ];
}

const namespaceLabel = "kubernetes.io/metadata.name";

const plainListener = {
  name: plainListenerName,
  port: 80,
  protocol: "HTTP" as const,
  allowedRoutes: { namespaces: { from: "Same" as const }, kinds: [{ kind: "HTTPRoute" as const }] },
};

const redirect: RedirectRule = {
  filters: [{ type: "RequestRedirect", requestRedirect: { scheme: "https", statusCode: 301 } }],
};

/** With a certificate of its own. With one for all hosts, a browser would send a preview's requests over another host's connection. */
function previewListeners({ name, gatewayName, namespace, previews, issuer, named, child }: GatewayObjects) {
  return previewHosts(previews).map((hostname) => {
    const issued = `${gatewayName}-previews-tls`;
    const given = previews?.certificateSecretName;
    if (given === undefined && issuer !== undefined) {
      const spec = unwrapped(issuer, (known) => serverCertificateSpec(issued, [hostname], known));
      new Certificate(`${name}-previews-certificate`, { metadata: named("previews-tls"), spec }, child);
    }
    return {
      name: previewListenerName,
      hostname,
      port: 443,
      protocol: "HTTPS" as const,
      tls: { mode: "Terminate" as const, certificateRefs: [{ name: given ?? issued }] },
      allowedRoutes: {
        namespaces: { from: "Selector" as const, selector: { matchLabels: { [previewLabel]: namespace } } },
        kinds: [{ kind: "HTTPRoute" as const }],
      },
    };
  });
}

interface ListenerArgs {
  service: kubernetes.core.v1.Service;
  /** Secret with the certificate. */
  secretName: pulumi.Input<string>;
  authority: ObjectReference | undefined;
  /** What must hold from the first request on. */
  dependsOn: pulumi.Resource[];
}

/** Accepts connections, and routes from the namespaces that may have some. */
export function createListeners(gateway: GatewayObjects, args: ListenerArgs): KubernetesGateway {
  const { name, namespace, routesNamespace, guestNamespaces, metadata, child } = gateway;
  const { service, secretName, authority, dependsOn } = args;
  const values = [routesNamespace, ...guestNamespaces];
  const selector =
    guestNamespaces.length === 0
      ? { matchLabels: { [namespaceLabel]: routesNamespace } }
      : { matchExpressions: [{ key: namespaceLabel, operator: "In" as const, values }] };
  return new KubernetesGateway(
    `${name}-gateway`,
    {
      metadata,
      spec: {
        gatewayClassName: "istio",
        addresses: [
          { type: "Hostname", value: pulumi.interpolate`${service.metadata.name}.${namespace}.svc.cluster.local` },
        ],
        listeners: [
          {
            name: listenerName,
            port: 443,
            protocol: "HTTPS",
            tls: { mode: "Terminate", certificateRefs: [{ name: secretName }] },
            allowedRoutes: { namespaces: { from: "Selector", selector }, kinds: [{ kind: "HTTPRoute" }] },
          },
          ...(isOpen(gateway.sources) ? [plainListener] : []),
          ...previewListeners(gateway),
        ],
        tls: authority && { frontend: { default: { validation: { caCertificateRefs: [authority] } } } },
      },
    },
    { ...child, dependsOn },
  );
}

export function createRoutes(
  gateway: GatewayObjects,
  listeners: KubernetesGateway,
): Record<string, KubernetesHttpRoute> {
  const { name, gatewayName, namespace, hosts, routes, routesNamespace, named, child } = gateway;
  const options = { ...child, dependsOn: [listeners] };
  if (isOpen(gateway.sources)) {
    const parentRefs = [{ name: gatewayName, namespace, sectionName: plainListenerName }];
    const spec = {
      parentRefs,
      hostnames: derived(hosts, (all) => [...all, ...previewHosts(gateway.previews)]),
      rules: [redirect],
    };
    new KubernetesHttpRoute(`${name}-to-https`, { metadata: named("to-https"), spec }, { ...options, ...disposable });
  }
  const table = {
    gateway: { gatewayName, namespace, hosts },
    services: routesNamespace,
    routeHosts: routedHostsAmong(routes),
    routes,
    grants: gateway.guests.flatMap((guest) => guest.routes),
  };
  return Object.fromEntries(
    routes.map((route) => {
      const args = httpRoute(route, table);
      return [route.name, new KubernetesHttpRoute(`${name}-route-${route.name}`, args, { ...options, ...disposable })];
    }),
  );
}
