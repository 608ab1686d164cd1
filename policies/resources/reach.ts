// Whether policies certainly refuse a connection. What is unknown, or isn't understood here, counts as allowed.
import { namespaceOf, ofKind, perList, selects } from "./kubernetes";
import { podLabels, podsByLabels } from "./lookup";
import { podOf } from "./pods";
import type { Resource } from "./resource";
import {
  append,
  at,
  equal,
  hasUnknown,
  isMissing,
  isRecord,
  list,
  matchesPattern,
  textOf,
  unknown,
  type Value,
} from "./values";

export const networkPolicy = "networking.k8s.io:NetworkPolicy";
export const namespaceLabel = "kubernetes.io/metadata.name";

interface Applied {
  policy: Resource;
  /** False if its selector or namespace is unknown. */
  isCertain: boolean;
}

const byWorkload = (kind: string, selector: string) =>
  perList((resources) => {
    const applied = new Map<Resource, Applied[]>();
    for (const policy of ofKind(resources, kind)) {
      const spec = at(policy.props, "spec");
      const isForPods = isMissing(at(spec, "targetRef") ?? at(spec, "targetRefs"));
      // Istio's policies in its root namespace hold everywhere.
      const isRoot = kind !== networkPolicy && namespaceOf(policy) === "istio-system";
      for (const [workload, answer] of podsByLabels(resources)(
        isRoot ? unknown : namespaceOf(policy),
        at(spec, selector) ?? {},
      )) {
        append(applied, workload, { policy, isCertain: isForPods && answer === true });
      }
    }
    return applied;
  });

export const networkPoliciesOf = byWorkload(networkPolicy, "podSelector");
const authorizationsOf = byWorkload("security.istio.io:AuthorizationPolicy", "selector");

/** Whether the `from` or `to` of a rule in this namespace may include a workload's pods. */
export function mayInclude(peers: Value, namespace: Value, workload: Resource): boolean {
  const includes = (peer: Value): boolean => {
    const block = at(peer, "ipBlock", "cidr");
    if (!isMissing(block)) return mayHavePods(block);
    if (selects(at(peer, "podSelector") ?? {}, podLabels(workload)) === false) return false;
    const namespaces = at(peer, "namespaceSelector");
    const wanted = isMissing(namespaces) ? namespace : (at(namespaces, "matchLabels", namespaceLabel) ?? unknown);
    return equal(wanted, namespaceOf(workload)) !== false;
  };
  return list(peers).length === 0 || list(peers).some(includes);
}

/** Some network plugins match pods by their addresses, which a plan doesn't know. */
const mayHavePods = (block: Value): boolean => !textOf(block).endsWith("/32");

/** Whether a rule of a NetworkPolicy may allow this TCP port. */
export function mayHavePort(rule: Value, port: Value): boolean {
  const covers = (entry: Value): boolean => {
    const first = at(entry, "port");
    const last = at(entry, "endPort") ?? first;
    if (at(entry, "protocol") === "UDP") return false;
    if (typeof first !== "number" || typeof last !== "number" || typeof port !== "number") return true;
    return first <= port && port <= last;
  };
  const entries = list(at(rule, "ports"));
  return entries.length === 0 || entries.some(covers);
}

export const limits = ({ props }: Resource, direction: "Ingress" | "Egress"): boolean =>
  list(at(props, "spec", "policyTypes") ?? ["Ingress"]).includes(direction);

/** Whether a NetworkPolicy may allow connections from or to a workload. */
export function mayAllow(policy: Resource, direction: "Ingress" | "Egress", other: Resource, port: Value): boolean {
  const rules = at(policy.props, "spec", direction.toLowerCase());
  const peers = direction === "Ingress" ? "from" : "to";
  return (
    rules === unknown ||
    list(rules).some((rule) => mayHavePort(rule, port) && mayInclude(at(rule, peers), namespaceOf(policy), other))
  );
}

/** The ends of a connection that are closed, in words. */
export function closedEnds(caller: Resource, callee: Resource, port: Value, resources: readonly Resource[]): string[] {
  const refuses = (own: Resource, direction: "Ingress" | "Egress", other: Resource): boolean => {
    const applied = networkPoliciesOf(resources).get(own) ?? [];
    const isLimited = applied.some(({ policy, isCertain }) => isCertain && limits(policy, direction));
    return isLimited && !applied.some(({ policy }) => mayAllow(policy, direction, other, port));
  };
  const ends: string[] = [];
  if (refuses(caller, "Egress", callee)) ends.push(`no NetworkPolicy lets ${caller.name} out to it`);
  if (refuses(callee, "Ingress", caller)) ends.push(`no NetworkPolicy admits ${caller.name}`);
  if (isUnauthorized(caller, callee, resources)) ends.push(`no AuthorizationPolicy allows ${caller.name}`);
  return ends;
}

function isUnauthorized(caller: Resource, callee: Resource, resources: readonly Resource[]): boolean {
  const account = at(podOf(caller)?.spec, "serviceAccountName") ?? "default";
  if (hasUnknown([account, namespaceOf(caller)])) return false;
  const identity = `/ns/${textOf(namespaceOf(caller))}/sa/${textOf(account)}`;
  // The trust domain may be any.
  const mayName = (principal: Value): boolean =>
    typeof principal !== "string" || matchesPattern(principal.replace(/^[^/*]+/, ""), identity);
  const isEmptyOr = (values: Value, matches: (value: Value) => boolean): boolean =>
    list(values).length === 0 || list(values).some(matches);
  const mayMatch = (rule: Value): boolean =>
    isEmptyOr(at(rule, "from"), (from) => isEmptyOr(at(from, "source", "principals"), mayName));
  const allowing = (authorizationsOf(resources).get(callee) ?? []).filter(
    ({ policy }) => equal(at(policy.props, "spec", "action") ?? "ALLOW", "ALLOW") !== false,
  );
  const rules = allowing.map(({ policy }) => at(policy.props, "spec", "rules"));
  return (
    allowing.some(({ isCertain }) => isCertain) && !rules.some((each) => each === unknown || list(each).some(mayMatch))
  );
}

/** The workloads that a selector's `matchLabels` certainly select. */
export function selectedBy(namespace: Value, matchLabels: Value, resources: readonly Resource[]): Resource[] {
  if (!isRecord(matchLabels) || Object.keys(matchLabels).length === 0) return [];
  return [...podsByLabels(resources)(namespace, { matchLabels })].flatMap(([workload, answer]) =>
    answer === true ? workload : [],
  );
}
