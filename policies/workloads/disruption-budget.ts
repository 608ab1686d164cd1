import { addedIn, definePolicy, type Finding, type Resource } from "../pack/policy";
import { type Excuse, ifController, ifPathIsFixed } from "../resources/chart-excuses";
import { isSingleReplica, namespaceOf, ofKind, replicatedWorkloads } from "../resources/kubernetes";
import { byLabels, podLabels } from "../resources/lookup";
import { replicasOf } from "../resources/replicas";
import { type Answer, append, at, count, isMissing, isRecord, textOf, unknown, type Value } from "../resources/values";

export const disruptionBudget = definePolicy<object>({
  name: "disruption-budget",
  family: "workloads",
  principle: "Ω6",
  severity: "high",
  description:
    "Every Deployment, StatefulSet and Rollout has exactly one PodDisruptionBudget, which protects it and still allows nodes to be drained.",
  protects: "a node upgrade that evicts all replicas at once, or one that hangs because it may evict none",
  fix: "give the pods one PodDisruptionBudget, with maxUnavailable: 1 and unhealthyPodEvictionPolicy: AlwaysAllow",
  url: "https://kubernetes.io/docs/tasks/run-application/configure-pdb/",
  settings: {},
  stack: (resources) => {
    const workloads = replicatedWorkloads(resources);
    const select = byLabels(workloads, podLabels);
    const budgetsByWorkload = new Map<Resource, Budget[]>();
    const budgets = ofKind(resources, "policy:PodDisruptionBudget").map((resource): Budget => {
      const selector = at(resource.props, "spec", "selector");
      return {
        resource,
        covers: selectsNothing(resource, selector) ? new Map() : select(namespaceOf(resource), selector),
      };
    });
    for (const budget of budgets)
      for (const workload of budget.covers.keys()) append(budgetsByWorkload, workload, budget);
    return [
      ...workloads.flatMap((workload) => checkCoverage(workload, budgetsByWorkload.get(workload) ?? [], resources)),
      ...budgets.flatMap((budget) => checkBudget(budget, resources)),
      ...addedIn(
        "0.2.0",
        budgets.flatMap((budget) => [...checkSinglePod(budget, resources), ...checkUnhealthyPods(budget.resource)]),
      ),
    ];
  },
  excuse: (finding) => (finding.path === evictionPath ? ifPathIsFixed(finding) : ifMissingForController(finding)),
});

const ifMissingForController = ({ resource, needsObject }: Finding): Excuse | undefined =>
  needsObject ? ifController(resource) : undefined;

const chartFix = "turn its budget off, or run more pods than it keeps if they can share their work";

const evictionPath = "spec.unhealthyPodEvictionPolicy";

interface Budget {
  resource: Resource;
  /** Workloads whose pods the budget selects, or may select. */
  covers: Map<Resource, Answer>;
}

/** A missing selector selects no pod. An empty one selects all of the namespace, but none in v1beta1. */
function selectsNothing(budget: Resource, selector: Value): boolean {
  const isEmpty = isRecord(selector) && Object.values(selector).every(isMissing);
  return isMissing(selector) || (isEmpty && budget.type.includes("/v1beta1:"));
}

function checkCoverage(workload: Resource, budgets: readonly Budget[], resources: readonly Resource[]): Finding[] {
  const path = "spec.template.metadata.labels";
  const certain = budgets.filter((budget) => budget.covers.get(workload) === true);
  if (certain.length > 1) {
    const names = certain.map(({ resource }) => resource.name).join(", ");
    return [
      {
        resource: workload,
        path,
        reason: `several PodDisruptionBudgets select its pods (${names}), so Kubernetes refuses to evict them`,
        fix: "keep only one of them",
      },
    ];
  }
  // No budget can protect a single replica.
  const isBare = budgets.length === 0 && isSingleReplica(workload) === false && replicasOf(workload, resources) !== 1;
  return isBare
    ? [
        {
          resource: workload,
          path,
          reason: "no PodDisruptionBudget in its namespace selects its pods",
          needsObject: true,
        },
      ]
    : [];
}

function checkBudget({ resource, covers }: Budget, resources: readonly Resource[]): Finding[] {
  const pods = podsOf(covers, resources);
  const total = pods >= 2 ? pods : unknown;
  const unavailable = at(resource.props, "spec", "maxUnavailable");
  const available = at(resource.props, "spec", "minAvailable");
  const blocks = "so it blocks every drain";
  const protectsNothing = "so it protects nothing";
  if (isMissing(unavailable) && isMissing(available)) {
    return [{ resource, path: "spec", reason: "sets neither maxUnavailable nor minAvailable" }];
  }
  const checkLimit = (field: string, value: Value, atNone: string, atAll: string): Finding[] => {
    const path = `spec.${field}`;
    const share = shareOf(value, total);
    const of = typeof total === "number" && share === "all" ? ` of ${count(total, "pod")}` : "";
    const reason = `is ${textOf(value)}${of}, ${share === "none" ? atNone : atAll}`;
    const needsMorePods = field === "minAvailable" && share === "all" && typeof value === "number";
    return share === "some" ? [] : [{ resource, path, reason, ...(needsMorePods && { chartFix }) }];
  };
  return [
    ...checkLimit("maxUnavailable", unavailable, blocks, protectsNothing),
    ...checkLimit("minAvailable", available, protectsNothing, blocks),
  ];
}

/** A budget can't protect a single pod, but it can keep it on its node forever. */
function checkSinglePod({ resource, covers }: Budget, resources: readonly Resource[]): Finding[] {
  const available = at(resource.props, "spec", "minAvailable");
  const isReported = shareOf(available, unknown) === "all";
  if (podsOf(covers, resources) !== 1 || shareOf(available, 1) !== "all" || isReported) return [];
  const reason = `is ${textOf(available)} of 1 pod, so it blocks every drain`;
  return [
    { resource, path: "spec.minAvailable", reason, fix: "use maxUnavailable: 1 in place of minAvailable", chartFix },
  ];
}

/** Whoever sets IfHealthyBudget has chosen it, for example for a quorum. The version v1beta1 has no such field. */
function checkUnhealthyPods(resource: Resource): Finding[] {
  const path = evictionPath;
  if (resource.type.includes("/v1beta1:") || !isMissing(at(resource.props, ...path.split(".")))) return [];
  const reason = "is not set, so pods that keep crashing block the drain of their nodes";
  return [{ resource, path, reason, fix: `set ${path}: AlwaysAllow` }];
}

/** Number of pods that the budget selects. It is NaN if a workload or its count is unknown. */
function podsOf(covers: Budget["covers"], resources: readonly Resource[]): number {
  const counts = [...covers].map(([workload, answer]) => (answer === true ? replicasOf(workload, resources) : unknown));
  return counts.reduce<number>((sum, count) => sum + (typeof count === "number" ? count : Number.NaN), 0);
}

/** Whether a number or a percentage means none, some or all of the pods. Kubernetes rounds percentages up for both fields. */
function shareOf(value: Value, total: Value): "none" | "some" | "all" {
  const percent = typeof value === "string" ? /^(\d+)%$/.exec(value)?.[1] : undefined;
  if (percent !== undefined) {
    const share = Number(percent) / 100;
    const isAll = share >= 1 || (typeof total === "number" && Math.ceil(share * total) >= total);
    return share === 0 ? "none" : isAll ? "all" : "some";
  }
  if (typeof value !== "number") {
    return "some";
  }
  return value === 0 ? "none" : typeof total === "number" && value >= total ? "all" : "some";
}
