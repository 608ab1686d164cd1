import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { namespaceOf, objectName, ofKind } from "../resources/kubernetes";
import { checkPlainListeners, checkTlsListener } from "../resources/listeners";
import { pathStep } from "../resources/requirements";
import {
  type Answer,
  at,
  empty,
  equal,
  every,
  isMissing,
  isRecord,
  list,
  some,
  textOf,
  unknown,
  type Value,
} from "../resources/values";

export const encryptedListeners = definePolicy<object>({
  name: "encrypted-listeners",
  family: "traffic",
  principle: "Ω6",
  severity: "critical",
  description:
    "Every listener of a gateway, an Ingress, a load balancer or CloudFront uses TLS, or only redirects to HTTPS.",
  protects: "tokens and personal data that others on the network can read",
  fix: "use HTTPS with a certificate and TLS 1.2 or later; on HTTP only redirect, for example with HTTPRoutes that have requestRedirect.scheme https",
  url: "https://istio.io/latest/docs/tasks/traffic-management/ingress/secure-ingress/",
  settings: {},
  resource: (resource) => [
    ...publicGateways([resource]).flatMap((gateway) =>
      list(at(gateway.props, "spec", "listeners")).flatMap((listener, index) =>
        [checkListener, checkTlsOptions].flatMap((check) => check(gateway, listener, `spec.listeners[${index}]`)),
      ),
    ),
    ...ofKind([resource], "networking.istio.io:Gateway")
      .filter((gateway) => !isEgress(gateway))
      .flatMap((gateway) =>
        list(at(gateway.props, "spec", "servers")).flatMap((server, index) =>
          checkServer(gateway, server, `spec.servers[${index}]`),
        ),
      ),
    ...checkTlsListener(resource),
  ],
  stack: (resources) => [
    ...checkPlainListeners(resources),
    ...publicGateways(resources).flatMap((gateway) =>
      list(at(gateway.props, "spec", "listeners")).flatMap((listener, index): Finding[] => {
        if (isRemoved(gateway, listener)) return [];
        const isPlain = at(listener, "protocol") === "HTTP" && onlyRedirects(gateway, listener, resources) === false;
        const reason = "is HTTP, and not all of its routes redirect to HTTPS";
        return isPlain ? [{ resource: gateway, path: `spec.listeners[${index}].protocol`, reason }] : [];
      }),
    ),
  ],
});

/** Gateways with an address outside the cluster. The others are called within the mesh, which uses TLS. */
function publicGateways(resources: readonly Resource[]): Resource[] {
  return ofKind(resources, "gateway.networking.k8s.io:Gateway").filter((gateway) => {
    const types = [["metadata"], ["spec", "infrastructure"]].map((path) =>
      at(gateway.props, ...path, "annotations", "networking.istio.io/service-type"),
    );
    return !types.includes("ClusterIP") && !types.includes(unknown);
  });
}

/** The dry run of an object's first update can't remove fields, so its outputs still have a listener that the program has dropped. */
function isRemoved({ declared }: Resource, listener: Value): boolean {
  const listeners = declared && at(declared.props, "spec", "listeners");
  if (!Array.isArray(listeners)) return false;
  return listeners.every((each) => equal(at(each, "name"), at(listener, "name")) === false);
}

/** HTTP depends on the routes, so the rule for the stack checks it. Other protocols, such as HBONE, have no setting for encryption. */
function checkListener(resource: Resource, listener: Value, path: string): Finding[] {
  const protocol = at(listener, "protocol");
  if (protocol === "TCP")
    return [
      {
        resource,
        path: `${path}.protocol`,
        reason: "is TCP, so the gateway doesn't encrypt it",
        formerReason: "is TCP, which isn't encrypted",
        fix: `set ${path}.protocol: TLS`,
      },
    ];
  const terminates = protocol === "HTTPS" || protocol === "TLS";
  const mode = at(listener, "tls", "mode") ?? "Terminate";
  const certificates = at(listener, "tls", "certificateRefs");
  const options = at(listener, "tls", "options");
  const isBare = mode === "Terminate" && empty(certificates) === true && empty(options) === true;
  return terminates && isBare
    ? [
        {
          resource,
          path: `${path}.tls.certificateRefs`,
          reason: "is not set, so there is no certificate for TLS",
          fix: `set ${path}.tls.certificateRefs to a Secret with a certificate`,
        },
      ]
    : [];
}

/**
 * Each implementation names its own options, such as `kgateway.dev/min-tls-version`, `api-gateway.consul.hashicorp.com/tls_min_version`
 * and `nginx.org/ssl-protocols`.
 */
const versionOption = /(tls|ssl|min|max)[^/]*(version|protocol)[^/]*$/i;

/** `1.1`, `TLSv1`, `TLSv1_0`, `SSLv3` and the like. */
const oldVersion = /^(sslv?[23]|(tls)?[-_]?v?1([._][01])?)$/i;

function checkTlsOptions(resource: Resource, listener: Value, path: string): Finding[] {
  const options = at(listener, "tls", "options");
  return Object.entries(isRecord(options) ? options : {}).flatMap(([key, value]): Finding[] => {
    const versions = textOf(value).split(/[\s,]+/);
    if (!versionOption.test(key) || !versions.some((version) => oldVersion.test(version))) return [];
    const place = `${path}.tls.options${pathStep(key)}`;
    const reason = `is ${textOf(value)}, so it accepts insecure versions of TLS`;
    return [{ resource, path: place, reason, fix: `allow only TLS 1.2 and later in ${place}`, since: "0.5.0" }];
  });
}

/** Whether a listener has routes, and all of them only redirect to HTTPS. */
function onlyRedirects(gateway: Resource, listener: Value, resources: readonly Resource[]): Answer {
  const routes = ofKind(resources, "gateway.networking.k8s.io:HTTPRoute", "gateway.networking.k8s.io:GRPCRoute");
  const attached = routes.map((route) => ({ route, answer: isAttached(route, gateway, listener) }));
  const certain = attached.filter(({ answer }) => answer === true).map(({ route }) => redirectsAll(route));
  if (certain.includes(false)) return false;
  return attached.some(({ answer }) => answer === unknown) ? unknown : certain.length > 0 && every(certain);
}

function isAttached(route: Resource, gateway: Resource, listener: Value): Answer {
  const parents = at(route.props, "spec", "parentRefs");
  const optional = (given: Value, wanted: Value): Answer => isMissing(given) || equal(given, wanted);
  return parents === unknown
    ? unknown
    : some(
        list(parents).map((parent) =>
          every([
            equal(at(parent, "kind") ?? "Gateway", "Gateway"),
            equal(at(parent, "name"), objectName(gateway)),
            equal(at(parent, "namespace") ?? namespaceOf(route), namespaceOf(gateway)),
            optional(at(parent, "sectionName"), at(listener, "name")),
            optional(at(parent, "port"), at(listener, "port")),
          ]),
        ),
      );
}

function redirectsAll(route: Resource): Answer {
  const rules = at(route.props, "spec", "rules");
  const answers = list(rules).map((rule) => {
    const filters = at(rule, "filters");
    const redirecting = list(filters).map((filter) => equal(at(filter, "requestRedirect", "scheme"), "https"));
    return filters === unknown ? unknown : some(redirecting);
  });
  return rules === unknown ? unknown : every([answers.length > 0, ...answers]);
}

/** Whether an Istio Gateway is for egress. Sidecars or the external host encrypt its traffic. */
function isEgress(gateway: Resource): boolean {
  const selector = at(gateway.props, "spec", "selector");
  const labels = isRecord(selector) ? Object.values(selector) : [];
  return selector === unknown || labels.some((label) => label === unknown || /(^|[^a-z])egress/.test(textOf(label)));
}

function checkServer(resource: Resource, server: Value, path: string): Finding[] {
  const protocol = at(server, "port", "protocol");
  if (typeof protocol !== "string") return [];
  const tls = at(server, "tls");
  const isPlain = ["HTTP", "HTTP2", "GRPC"].includes(protocol.toUpperCase());
  if (isPlain) {
    const redirects = at(tls, "httpsRedirect");
    const reason = `is ${textOf(redirects ?? "not set")}, so it serves ${protocol} without encryption`;
    const fix = `set ${path}.tls.httpsRedirect: true`;
    return redirects === true || redirects === unknown
      ? []
      : [{ resource, path: `${path}.tls.httpsRedirect`, reason, fix }];
  }
  const mode = at(tls, "mode") ?? "PASSTHROUGH";
  const sources = ["credentialName", "credentialNames", "serverCertificate", "tlsCertificates"];
  const isBare = sources.every((field) => empty(at(tls, field)) === true);
  const version = at(tls, "minProtocolVersion");
  return [
    ...(typeof mode === "string" && ["SIMPLE", "MUTUAL", "OPTIONAL_MUTUAL"].includes(mode) && isBare
      ? [
          {
            resource,
            path: `${path}.tls.credentialName`,
            reason: "is not set, so there is no certificate for TLS",
            fix: `set ${path}.tls.credentialName to a Secret with a certificate`,
          },
        ]
      : []),
    ...(version === "TLSV1_0" || version === "TLSV1_1"
      ? [
          {
            resource,
            path: `${path}.tls.minProtocolVersion`,
            reason: `is ${version}, which is insecure`,
            fix: `set ${path}.tls.minProtocolVersion: TLSV1_2`,
          },
        ]
      : []),
  ];
}
