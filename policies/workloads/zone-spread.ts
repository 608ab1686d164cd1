import { stacksSetting, topologyKeySetting } from "../pack/config";
import { addedIn, definePolicy, isInStacks, type Finding, type Resource } from "../pack/policy";
import { type Excuse, ifController, ifFixed } from "../resources/chart-excuses";
import { hasReason, isSingleReplica, namespaceOf, replicatedWorkloads, selects } from "../resources/kubernetes";
import { askForReason, hasPlatformNote } from "../resources/platform-notes";
import { bindingSpreadRules, spreadRules, spreadsOver } from "../resources/pods";
import { asDeclared, autoscalerOf, declaredReplicas, replicasOf } from "../resources/replicas";
import { type Answer, at, equal, every, isMissing, list, some, unknown, type Value } from "../resources/values";

interface SpreadConfig {
  topologyKey: string;
  stacks: string[];
}

/** Only the rule for the stack can see whether a workload without `replicas` has more than one pod. */
export const zoneSpread = definePolicy<SpreadConfig>({
  name: "zone-spread",
  family: "workloads",
  principle: "Ω6",
  severity: "medium",
  description:
    "Every Deployment, StatefulSet and Rollout spreads its pods over zones, in production without exception.",
  protects: "an outage when a zone fails in which the scheduler has put all replicas",
  fix: "add a constraint for topology.kubernetes.io/zone to topologySpreadConstraints that selects the pods' own labels, with whenUnsatisfiable DoNotSchedule in production; if the cluster may have no zones, give that constraint ScheduleAnyway, and say why in the annotation omega-policies/soft-spread",
  url: "https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/",
  settings: {
    topologyKey: topologyKeySetting,
    stacks: stacksSetting("Stacks in which the scheduler must spread pods, and not only try to"),
  },
  resource: (resource, config) =>
    replicatedWorkloads([resource])
      .filter((workload) => ![undefined, 1].some((replicas) => replicas === declaredReplicas(workload)))
      .flatMap((workload) => checkSpread(workload, config, () => true)),
  stack: (outputs, config) => {
    const resources = asDeclared(outputs);
    return replicatedWorkloads(resources).flatMap((workload) => {
      const replicas = replicasOf(workload, resources);
      if (replicas === 1 && autoscalerOf(workload, resources) === undefined) return [];
      const findings = checkSpread(workload, config, () => true);
      if (findings.length > 0) return declaredReplicas(workload) === 1 ? addedIn("0.2.0", findings) : findings;
      return addedIn(
        "0.2.0",
        checkSpread(workload, config, (rule) => hasEffect(rule, workload, replicas), ineffective),
      );
    });
  },
  excuse: ({ resource }) =>
    ifFixed(resource, path, "spec.template.spec.affinity") ?? ifController(resource) ?? ifKeptApart(resource),
});

/** Somebody else's chart that allows only one pod on a node has chosen how to spread them. */
function ifKeptApart(workload: Resource): Excuse | undefined {
  const affinity = at(workload.props, "spec", "template", "spec", "affinity");
  const isApart = isSpreadBy(bindingSpreadRules({ affinity }), workload, "kubernetes.io/hostname") === true;
  return isApart && workload.foreignChart !== undefined ? "usual for its role" : undefined;
}

const path = "spec.template.spec.topologySpreadConstraints";

const ineffective =
  "; a rule has no effect if its maxSkew reaches the number of replicas, or if it names only other namespaces";

/** @param counts which of the pod's rules count */
function checkSpread(
  workload: Resource,
  { topologyKey, stacks }: SpreadConfig,
  counts: (rule: Value) => boolean,
  hint = "",
): Finding[] {
  if (isSingleReplica(workload) !== false) return [];
  const pod = at(workload.props, "spec", "template", "spec");
  if (isSpreadBy(spreadRules(pod).filter(counts), workload, topologyKey) === false) {
    const reason = `has no constraint for ${topologyKey} that selects its own pods, and there is no such anti-affinity${hint}`;
    return [{ resource: workload, path, reason }];
  }
  const mayBeSoft = hasReason(at(workload.props, "metadata", "annotations"), "soft-spread") !== false;
  if (!isInStacks(workload, stacks)) return [];
  if (isSpreadBy(bindingSpreadRules(pod).filter(counts), workload, topologyKey) !== false) return [];
  if (hasPlatformNote(workload, "soft-spread")) return [askForReason(workload, "soft-spread")];
  const reason = `only asks for ${topologyKey}, so the scheduler may put all pods into one${hint}`;
  return mayBeSoft ? [] : [{ resource: workload, path, reason, since: "0.2.0" }];
}

/** Whether a constraint or an anti-affinity can keep two of the workload's pods apart. */
function hasEffect(rule: Value, workload: Resource, replicas: Value): boolean {
  const maxSkew = at(rule, "maxSkew");
  if (typeof maxSkew === "number") return typeof replicas !== "number" || maxSkew < Math.max(replicas, 2);
  const namespaces = at(rule, "namespaces");
  const selector = at(rule, "namespaceSelector");
  if (namespaces === unknown || (list(namespaces).length === 0 && isMissing(selector))) return true;
  const own = namespaceOf(workload);
  // Of a namespace's labels only its name is certain.
  const nameLabel = "kubernetes.io/metadata.name";
  const byName: Value = {
    matchLabels: { [nameLabel]: at(selector, "matchLabels", nameLabel) ?? own },
    matchExpressions: list(at(selector, "matchExpressions")).filter((each) => at(each, "key") === nameLabel),
  };
  const isSelected = !isMissing(selector) && selects(byName, { [nameLabel]: own });
  return some([isSelected, ...list(namespaces).map((each) => equal(each, own))]) !== false;
}

/** A rule counts only if it selects the workload's own pods. */
function isSpreadBy(rules: readonly Value[], workload: Resource, topologyKey: string): Answer {
  const labels = at(workload.props, "spec", "template", "metadata", "labels");
  return some(rules.map((rule) => every([spreadsOver(rule, topologyKey), selects(at(rule, "labelSelector"), labels)])));
}
