// Which routes of the Gateway API need a token, by Istio's policies for their gateways.
import { actionOf } from "./istio";
import { namespaceOf, ofKind, perList, selects } from "./kubernetes";
import { isSet, type Located, valuesAt } from "./requirements";
import type { Resource } from "./resource";
import { at, equal, hasUnknown, list, matchesPattern, textOf, unknown, type Value } from "./values";

/** A rule of an HTTPRoute. */
export interface RouteRule extends Located {
  route: Resource;
  /** Whether it is known that requests for each of its paths need a token. */
  needsToken: boolean;
}

export const routeRules = perList((resources): RouteRule[] =>
  ofKind(resources, "gateway.networking.k8s.io:HTTPRoute").flatMap((route) => {
    const gateways = list(at(route.props, "spec", "parentRefs")).map((parent) => policiesOf(parent, route, resources));
    return valuesAt(route.props, "spec.rules[]").map((rule): RouteRule => {
      const isGuarded = (policies: Resource[]): boolean =>
        pathsOf(rule.value).every((path) => needsToken(path, policies, accessOf(route)));
      return { ...rule, route, needsToken: gateways.length > 0 && gateways.every(isGuarded) };
    });
  }),
);

/** Routes of the platform's gateway name their access in their last rule. Its policies read the access by this key. */
const accessKey = "experimental.envoy.filters.http.lua.access[route]";

function accessOf(route: Resource): string | undefined {
  const name = textOf(at(list(at(route.props, "spec", "rules")).at(-1), "name"));
  if (!name.includes(".access.")) return undefined;
  return name.endsWith(".public") ? "public" : "token";
}

const isForAccess = (rule: Value, access: string | undefined): boolean =>
  access === undefined ||
  list(at(rule, "when")).every((each) => at(each, "key") !== accessKey || list(at(each, "values")).includes(access));

/** A path of each match. That of a regular expression is unknown. */
function pathsOf(rule: Value): Value[] {
  const matches = at(rule, "matches");
  if (matches === unknown) return [unknown];
  return (isSet(matches) ? list(matches) : [undefined]).map((match) =>
    equal(at(match, "path", "type"), "RegularExpression") === false ? (at(match, "path", "value") ?? "/") : unknown,
  );
}

/** The AuthorizationPolicies that may apply to a route's gateway. */
function policiesOf(parent: Value, route: Resource, resources: readonly Resource[]): Resource[] {
  const namespace = at(parent, "namespace") ?? namespaceOf(route);
  const labels: Value = { "gateway.networking.k8s.io/gateway-name": at(parent, "name") };
  return ofKind(resources, "security.istio.io:AuthorizationPolicy").filter((policy) => {
    if (equal(namespaceOf(policy), namespace) === false) return false;
    const spec = at(policy.props, "spec");
    const given: Value[] = [at(spec, "targetRef"), ...list(at(spec, "targetRefs"))];
    const targets = given.filter(isSet);
    const isTarget = (target: Value): boolean =>
      at(target, "kind") === "Gateway" && at(target, "name") === at(parent, "name");
    if (hasUnknown([at(spec, "targetRefs"), targets])) return true;
    return targets.length > 0 ? targets.some(isTarget) : selects(at(spec, "selector"), labels) !== false;
  });
}

function needsToken(path: Value, policies: readonly Resource[], access: string | undefined): boolean {
  if (typeof path !== "string" || policies.some(({ props }) => hasUnknown(at(props, "spec")))) return false;
  const rulesOf = (action: string): Value[] =>
    policies.filter((policy) => actionOf(policy) === action).flatMap(({ props }) => list(at(props, "spec", "rules")));
  const isDenied = rulesOf("DENY").some(
    (rule) => hasInEachSource(rule, "notRequestPrincipals") && operationsAt(rule, path).some(isForAllReads),
  );
  const allowing = rulesOf("ALLOW")
    .filter((rule) => isForAccess(rule, access))
    .filter((rule) => operationsAt(rule, path).some(hasReads));
  return isDenied || (allowing.length > 0 && allowing.every((rule) => hasInEachSource(rule, "requestPrincipals")));
}

function hasInEachSource(rule: Value, field: string): boolean {
  const sources = valuesAt(rule, `from[].source.${field}`);
  return sources.length > 0 && sources.every(({ value }) => isSet(value));
}

/** A rule's operations that include the path. A rule without any has one for everything. */
function operationsAt(rule: Value, path: string): Value[] {
  const operations = isSet(at(rule, "to")) ? list(at(rule, "to")).map((each) => at(each, "operation")) : [{}];
  const isIn = (patterns: Value): boolean => list(patterns).some((pattern) => matchesPattern(textOf(pattern), path));
  return operations.filter(
    (each) => (!isSet(at(each, "paths")) || isIn(at(each, "paths"))) && !isIn(at(each, "notPaths")),
  );
}

/** Caches keep only answers to GET. */
const hasReads = (operation: Value): boolean =>
  (!isSet(at(operation, "methods")) || list(at(operation, "methods")).includes("GET")) &&
  !list(at(operation, "notMethods")).includes("GET");

const isForAllReads = (operation: Value): boolean =>
  hasReads(operation) && !isSet(at(operation, "hosts")) && !isSet(at(operation, "notHosts"));
