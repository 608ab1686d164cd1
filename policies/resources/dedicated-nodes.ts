import type { Finding, Resource } from "./resource";
import { displayName, kindOf, namespaceOf, objectName, ofKind, perList } from "./kubernetes";
import { podLabels, withPods } from "./lookup";
import { type Pod, podOf } from "./pods";
import { type Answer, at, equal, every, isMissing, isRecord, list, some, unknown, type Value } from "./values";

/** Pods that tolerate any taint. DaemonSets are left out, because agents for logs and networks must run on every node. */
const tolerant = perList((resources) =>
  withPods(resources).flatMap((resource): { resource: Resource; pod: Pod; tolerations: Value[] }[] => {
    const pod = podOf(resource);
    const tolerations = list(at(pod?.spec, "tolerations"));
    const isOrdinary = pod !== undefined && tolerations.length > 0 && !kindOf(resource).endsWith(":DaemonSet");
    return isOrdinary ? [{ resource, pod, tolerations }] : [];
  }),
);

/** Reports the pods of other namespaces that the taints of a dedicated workload's NodePool don't keep away. */
export function checkTolerations(pool: Resource, workload: Resource, resources: readonly Resource[]): Finding[] {
  const nodes = `the nodes of ${displayName(objectName(workload))}`;
  const taints = list(at(pool.props, "spec", "template", "spec", "taints")).filter(
    (taint) => at(taint, "effect") !== "PreferNoSchedule",
  );
  if (taints.length === 0) {
    const reason = `has no taint with the effect NoSchedule, so other pods can run on ${nodes}`;
    return [{ resource: pool, path: "spec.template.spec.taints", reason }];
  }
  return tolerant(resources)
    .filter(({ resource, pod }) => equal(namespaceOf(resource), namespaceOf(workload)) === false && fits(pod, pool))
    .filter(({ tolerations }) =>
      taints.every((taint) => some(tolerations.map((each) => tolerates(each, taint))) === true),
    )
    .map(({ resource, pod }) => intrusion(resource, pod, nodes));
}

/** A team's stack has no NodePools. There the platform's label shows who asks for dedicated nodes. */
export function checkClaimedNodes(
  resources: readonly Resource[],
  nodeLabel: string,
  isolationLabel: string,
): Finding[] {
  if (ofKind(resources, "karpenter.sh:NodePool").length > 0) return [];
  const isolated = new Set(
    withPods(resources)
      .filter((resource) => equal(at(podLabels(resource), isolationLabel), "dedicated") !== false)
      .map(namespaceOf),
  );
  if (isolated.has(unknown)) return [];
  return tolerant(resources)
    .filter(({ resource }) => namespaceOf(resource) !== unknown && !isolated.has(namespaceOf(resource)))
    .filter(
      ({ pod, tolerations }) =>
        typeof at(pod.spec, "nodeSelector", nodeLabel) === "string" ||
        tolerations.some((toleration) => at(toleration, "key") === nodeLabel),
    )
    .map(({ resource, pod }) => intrusion(resource, pod, "the nodes of an isolated service"));
}

const intrusion = (resource: Resource, { path }: Pod, nodes: string): Finding => ({
  resource,
  path: `${path}.tolerations`,
  reason: `let these pods run on ${nodes}`,
  fix: `list only the keys of other taints in ${path}.tolerations`,
});

function tolerates(toleration: Value, taint: Value): Answer {
  const matches = (field: string): Answer => equal(at(toleration, field) ?? "", at(taint, field) ?? "");
  const matchesIfSet = (field: string): Answer => some([equal(at(toleration, field) ?? "", ""), matches(field)]);
  const isExists = equal(at(toleration, "operator"), "Exists");
  return every([
    matchesIfSet("effect"),
    some([every([isExists, matchesIfSet("key")]), every([matches("key"), matches("value")])]),
  ]);
}

/** Whether nothing in the pod's nodeSelector contradicts the labels of the pool's nodes. */
function fits(pod: Pod, pool: Resource): boolean {
  const selector = at(pod.spec, "nodeSelector");
  const labels = at(pool.props, "spec", "template", "metadata", "labels");
  return (
    selector !== unknown &&
    Object.entries(isRecord(selector) ? selector : {}).every(([key, value]) => {
      const label = key === "karpenter.sh/nodepool" ? objectName(pool) : at(labels, key);
      return isMissing(label) || equal(label, value) === true;
    })
  );
}
