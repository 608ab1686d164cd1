import { stacksSetting, topologyKeySetting } from "../pack/config";
import { definePolicy, isInStacks, type Finding, type Resource } from "../pack/policy";
import { hasReason, isSingleReplica, replicatedWorkloads, selects } from "../resources/kubernetes";
import { bindingSpreadRules, spreadRules, spreadsOver } from "../resources/pods";
import { type Answer, at, every, some, type Value } from "../resources/values";

interface SpreadConfig {
  topologyKey: string;
  stacks: string[];
}

export const zoneSpread = definePolicy<SpreadConfig>({
  name: "zone-spread",
  family: "workloads",
  principle: "Ω6",
  severity: "medium",
  description: "Every Deployment and StatefulSet spreads its pods over zones, in production without exception.",
  protects: "an outage when a zone fails in which the scheduler has put all replicas",
  fix: "add a constraint for topology.kubernetes.io/zone to topologySpreadConstraints that selects the pods' own labels, with whenUnsatisfiable DoNotSchedule in production; if the cluster may have no zones, say why in the annotation omega-policies/soft-spread",
  url: "https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/",
  settings: {
    topologyKey: topologyKeySetting,
    stacks: stacksSetting("Stacks in which the scheduler must spread pods, and not only try to"),
  },
  resource: (resource, { topologyKey, stacks }) =>
    replicatedWorkloads([resource])
      .filter((workload) => isSingleReplica(workload) === false && at(workload.props, "spec", "replicas") !== 1)
      .flatMap((workload): Finding[] => {
        const path = "spec.template.spec.topologySpreadConstraints";
        const pod = at(workload.props, "spec", "template", "spec");
        if (isSpreadBy(spreadRules(pod), workload, topologyKey) === false) {
          const reason = `has no constraint for ${topologyKey} that selects its own pods, and there is no such anti-affinity`;
          return [{ resource: workload, path, reason }];
        }
        const mayBeSoft = hasReason(at(workload.props, "metadata", "annotations"), "soft-spread") !== false;
        if (mayBeSoft || !isInStacks(workload, stacks)) return [];
        const reason = `only asks for ${topologyKey}, so the scheduler may put all pods into one`;
        return isSpreadBy(bindingSpreadRules(pod), workload, topologyKey) === false
          ? [{ resource: workload, path, reason }]
          : [];
      }),
});

/** A rule counts only if it selects the workload's own pods. */
function isSpreadBy(rules: readonly Value[], workload: Resource, topologyKey: string): Answer {
  const labels = at(workload.props, "spec", "template", "metadata", "labels");
  return some(rules.map((rule) => every([spreadsOver(rule, topologyKey), selects(at(rule, "labelSelector"), labels)])));
}
