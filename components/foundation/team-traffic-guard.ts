/** Where a team's objects may lead the requests of the gateway and of other namespaces, in CEL. */

export interface Validation {
  expression: string;
  message: string;
}

export const isDeletion = 'request.operation == "DELETE"';

export const isOf = (resource: string): string => `request.resource.resource == "${resource}"`;

/** Written as JSON, a text is one of CEL too. */
export const text = JSON.stringify;

/** Istio exports an object with an empty list to all namespaces. */
export const isPrivate =
  'has(object.spec.exportTo) && size(object.spec.exportTo) > 0 && object.spec.exportTo.all(n, n == ".")';

const required = (resource: string, condition: string, message: string): Validation => ({
  expression: `${isDeletion} || !(${isOf(resource)}) || (${condition})`,
  message,
});

const ifSet = (field: string, condition: string): string => `(!has(${field}) || (${condition}))`;

/** All entries of an optional list, or all keys of an optional map. */
const each = (list: string, entry: string, ...conditions: string[]): string =>
  ifSet(list, `${list}.all(${entry}, ${conditions.join(" && ")})`);

/** Returns the CEL for a name with the platform's prefix. PHP and other servers take each sign in a name for a dash. */
const isOfPlatform = (header: string): string => `${header}.matches("(?i)^x[^a-z0-9]omega[^a-z0-9]")`;

/** The gateway may call every routed service, and services trust its headers. A team must not borrow either. */
export function trafficValidations(namespace: string): Validation[] {
  return [...routeValidations(namespace), lookupValidation(namespace), ...hostValidations(namespace)];
}

/** These name no backend. */
const plainFilters = ["CORS", "RequestHeaderModifier", "RequestRedirect", "ResponseHeaderModifier", "URLRewrite"];

/** The API server has filled in each reference's group and kind. */
function routeValidations(namespace: string): Validation[] {
  const isOwnService = (reference: string): string => {
    const isHere = `(!("namespace" in dyn(${reference})) || dyn(${reference})["namespace"] == ${text(namespace)})`;
    return `(${reference}.group == "" && ${reference}.kind == "Service" && ${isHere})`;
  };
  const eachRule = (...conditions: string[]): string => each("object.spec.rules", "r", ...conditions);
  const eachFilter = (condition: string): string =>
    eachRule(each("r.filters", "f", condition), each("r.backendRefs", "b", each("b.filters", "f", condition)));
  const isOwnMirror = `f.type == "RequestMirror" && ${isOwnService("f.requestMirror.backendRef")}`;
  const modifier = "f.requestHeaderModifier";
  const keepsHeaders = [
    each(`${modifier}.set`, "h", `!${isOfPlatform("h.name")}`),
    each(`${modifier}.add`, "h", `!${isOfPlatform("h.name")}`),
    each(`${modifier}.remove`, "h", `!${isOfPlatform("h")}`),
  ].join(" && ");
  return [
    required(
      "httproutes",
      each("object.spec.parentRefs", "p", `p.kind == "Gateway" || ${isOwnService("p")}`),
      `parentRefs must be Gateways, or Services in ${namespace}`,
    ),
    required(
      "httproutes",
      eachRule(each("r.backendRefs", "b", isOwnService("b"))),
      `backendRefs must be Services in ${namespace}: a route leads only to the team's own pods`,
    ),
    required(
      "httproutes",
      eachFilter(`f.type in ${text(plainFilters)} || (${isOwnMirror})`),
      `filters must be ${plainFilters.join(", ")}, or a RequestMirror to a Service in ${namespace}`,
    ),
    required(
      "httproutes",
      eachFilter(ifSet(modifier, keepsHeaders)),
      "filters can't change the request headers x-omega-*, because services trust them: choose another name",
    ),
  ];
}

const identityHeaders = ["x-omega-tenant", "x-omega-tier", "x-omega-user"];
const ownerHeader = "x-omega-access-owner";

/** The gateway looks up a route's access by headers of its own. A team may answer that only for its own routes. */
function lookupValidation(namespace: string): Validation {
  const isInternal = `${isOfPlatform("h.name")} && !(h.name.lowerAscii() in ${text(identityHeaders)})`;
  const isOwner = `h.name.lowerAscii() == ${text(ownerHeader)}`;
  const isTeam = `h.type == "Exact" && h.value == ${text(namespace)}`;
  // Of names that differ only in case, a router may take any one.
  const namesOnlyTeam = `m.headers.exists(h, ${isOwner}) && m.headers.all(h, !(${isOwner}) || (${isTeam}))`;
  const isOwnLookup = ifSet("m.headers", `!m.headers.exists(h, ${isInternal}) || (${namesOnlyTeam})`);
  return required(
    "httproutes",
    each("object.spec.rules", "r", each("r.matches", "m", isOwnLookup)),
    `a match of x-omega-* other than tenant, tier and user must also match ${ownerHeader}: ${namespace} exactly`,
  );
}

/**
 * A host in the team's namespace must stand for its own pods. DestinationRules need no check: Istio takes them only from the
 * namespaces of the caller and of the service.
 */
function hostValidations(namespace: string): Validation[] {
  const ownSuffix = `.${namespace}.svc.cluster.local`;
  const isInCluster = (host: string): string => `${host}.matches("(?i)[.]svc([.]?$|[.]cluster(set)?[.]local[.]?$)")`;
  const isInNamespace = (host: string): string =>
    `${text([ownSuffix, `${ownSuffix}.`])}.exists(suffix, ${host}.lowerAscii().endsWith(suffix))`;
  // Istio adds the object's namespace to a name without dots.
  const isOwn = (host: string): string => `(${host}.matches("^[a-z0-9-]+$") || ${isInNamespace(host)})`;
  const toOwn = (list: string): string => each(list, "d", isOwn("d.destination.host"));
  const staysInNamespace = [
    each("object.spec.hosts", "host", isOwn("host")),
    each("object.spec.tcp", "r", toOwn("r.route")),
    each("object.spec.tls", "r", toOwn("r.route")),
    each("object.spec.http", "r", toOwn("r.route"), toOwn("r.mirrors"), "!has(r.delegate)"),
    each("object.spec.http", "r", ifSet("r.mirror", isOwn("r.mirror.host"))),
  ].join(" && ");
  const alias = "object.spec.externalName";
  return [
    required(
      "services",
      ifSet(alias, `!${isInCluster(alias)} || ${isInNamespace(alias)}`),
      "externalName can't be a Service of another namespace, because a route could publish it: call it by its own name",
    ),
    // Istio adds these endpoints to those of the Service, also where the entry isn't exported.
    required(
      "serviceentries",
      ifSet("object.spec.endpoints", each("object.spec.hosts", "host", `!${isInNamespace("host")}`)),
      `endpoints can't be added to a Service in ${namespace}: choose another host`,
    ),
    required(
      "virtualservices",
      `(${isPrivate}) || (${staysInNamespace})`,
      `hosts and destinations must be Services in ${namespace}, or exportTo must be ["."]: other namespaces' proxies follow it`,
    ),
  ];
}
