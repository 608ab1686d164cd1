import { stacksSetting } from "../pack/config";
import { definePolicy, type Finding, isInStacks, type Resource } from "../pack/policy";
import { ifPathIsFixed } from "../resources/chart-excuses";
import { isController, isOfIngressController, portsOfPod } from "../resources/chart-roles";
import { hasReason, kindOf, namespaceOf, ofKind, scopeOf } from "../resources/kubernetes";
import { podsByLabels, servicesByWorkload, withPods } from "../resources/lookup";
import { mayBeCalled } from "../resources/pods";
import { at, empty, isMissing, isRecord, list, unknown, type Value } from "../resources/values";

interface PacketsConfig {
  stacks: string[];
}

export const selectedPods = definePolicy<PacketsConfig>({
  name: "selected-pods",
  family: "workloads",
  principle: "Ω6",
  severity: "medium",
  level: "advisory",
  description:
    "In production, and in stacks with any NetworkPolicy, one of them selects the pods of each workload. None allows every caller on every port.",
  protects: "an attacker who reaches every pod of the cluster from one of them",
  fix: "add a NetworkPolicy whose podSelector selects these pods, and list all of their callers in it, because it refuses the others; in a stack file of Omega Platform, enable omega:networkPolicy",
  url: "https://kubernetes.io/docs/concepts/services-networking/network-policies/",
  settings: { stacks: stacksSetting("Stacks that need a NetworkPolicy even if they have none yet") },
  resource: (resource) => ofKind([resource], networkPolicy).filter(isForIngress).flatMap(checkOpenRules),
  stack: (resources, { stacks }) => {
    const networkPolicies = ofKind(resources, networkPolicy);
    const policies = networkPolicies.filter(isForIngress);
    // Cilium's own policies do the same.
    const ciliumPolicies = ofKind(
      resources,
      "cilium.io:CiliumNetworkPolicy",
      "cilium.io:CiliumClusterwideNetworkPolicy",
    );
    if (ciliumPolicies.length > 0 || policies.some((policy) => namespaceOf(policy) === unknown)) return [];
    const select = podsByLabels(resources);
    const selected = new Set(
      policies.flatMap((policy) => [...select(namespaceOf(policy), at(policy.props, "spec", "podSelector")).keys()]),
    );
    return withPods(resources)
      .filter((workload) => !selected.has(workload) && namespaceOf(workload) !== unknown && mayBeCalled(workload))
      .filter((workload) => networkPolicies.length > 0 || isInStacks(workload, stacks))
      .filter((workload) => workload.foreignChart === undefined || hasCallersToList(workload, resources))
      .map((resource): Finding => ({
        resource,
        path: "metadata.namespace",
        ...(networkPolicies.length === 0 ? withoutAnyPolicy : { reason: unselectedReason }),
        needsObject: true,
        since: /^apps:(Deployment|StatefulSet|DaemonSet)$/.test(kindOf(resource)) ? undefined : "0.2.0",
        until: listens(resource, resources) ? undefined : "0.5.0",
      }));
  },
  excuse: (finding) => (finding.needsObject ? undefined : ifPathIsFixed(finding)),
});

const networkPolicy = "networking.k8s.io:NetworkPolicy";

const unselectedReason = "has no NetworkPolicy that selects these pods, so every other pod reaches them";

/** Whether to use NetworkPolicies at all is one decision for the stack. */
const withoutAnyPolicy = {
  cause: "the stack",
  reason: "is in a stack without any NetworkPolicy, so nothing there keeps other pods from these",
  formerReason: unselectedReason,
  fix: "add a NetworkPolicy to each namespace, and list all callers of its pods in it, because it refuses the others; begin with the stores; in a stack file of Omega Platform, enable omega:networkPolicy",
};

const servicesOf = (workload: Resource, resources: readonly Resource[]): Resource[] =>
  servicesByWorkload(resources).get(workload) ?? [];

/** A worker without a port and without a Service has nothing that others could call. */
const listens = (workload: Resource, resources: readonly Resource[]): boolean =>
  portsOfPod(workload).length > 0 || servicesOf(workload, resources).length > 0;

/** In somebody else's chart, only pods that serve requests within the cluster gain from a policy. */
function hasCallersToList(workload: Resource, resources: readonly Resource[]): boolean {
  const ports = servicesOf(workload, resources).flatMap(({ props }) => list(at(props, "spec", "ports")));
  const numbers = ports.map((port) => at(port, "port"));
  const isEntry = numbers.includes(80) && numbers.includes(443) && isOfIngressController(workload, resources);
  return ports.length > 0 && !isEntry && !isController(workload);
}

/** Policies add up, so one open rule undoes all others for its pods. */
function checkOpenRules(resource: Resource): Finding[] {
  if (hasReason(at(resource.props, "metadata", "annotations"), "open") !== false) return [];
  return list(at(resource.props, "spec", "ingress")).flatMap((rule, index): Finding[] => {
    const from = at(rule, "from");
    const isOpen = empty(at(rule, "ports")) === true && (empty(from) === true || list(from).some(isEverybody));
    const path = `spec.ingress[${index}]`;
    const fix = `list the callers in ${path}.from, or the public ports in ${path}.ports; or say why in its annotation omega-policies/open`;
    return isOpen
      ? [
          {
            resource,
            path,
            reason: "allows every caller on every port",
            fix,
            extent: scopeOf(resource),
            since: "0.2.0",
          },
        ]
      : [];
  });
}

function isEverybody(peer: Value): boolean {
  const selectsAll = (selector: Value): boolean =>
    isRecord(selector) && Object.values(selector).every((part) => empty(part) === true);
  const block = at(peer, "ipBlock");
  const pods = at(peer, "podSelector");
  const cidr = at(block, "cidr");
  if (typeof cidr === "string") return cidr.endsWith("/0") && empty(at(block, "except")) === true;
  return selectsAll(at(peer, "namespaceSelector")) && (isMissing(pods) || selectsAll(pods));
}

/** The default without policyTypes is Ingress. */
function isForIngress({ props }: Resource): boolean {
  const types = at(props, "spec", "policyTypes");
  return !Array.isArray(types) || list(types).some((type) => type === "Ingress" || type === unknown);
}
