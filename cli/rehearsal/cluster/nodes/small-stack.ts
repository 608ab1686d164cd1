import { awaitedSecrets } from "../../../plan/awaited-secrets";
import type { PlannedResource } from "../../../plan/plan";
import { kindOf } from "../../../shared/urn";
import { valueAtPath } from "../../../shared/property-path";
import { quantity } from "../../../../components/kubernetes/quantity";
import { chartName } from "../definitions/charts";

/** Cores and bytes. */
type Capacity = Record<"cpu" | "memory", number>;

const builtIn =
  /^kubernetes:(core|apps|autoscaling|batch|policy|(networking|rbac\.authorization|scheduling)\.k8s\.io)\//;

/** Whether an object is of one of Kubernetes' common kinds. */
export const isBuiltIn = ({ type }: PlannedResource): boolean => builtIn.test(type);

/** PostgreSQL's operator and cert-manager are a small pod each. */
const smallCharts = ["cert-manager", "cloudnative-pg"];
const ofSmallCharts = /^kubernetes:(cert-manager\.io|postgresql\.cnpg\.io)\//;
const release = "kubernetes:helm.sh/v3:Release";

export const isLargeChart = ({ type, props }: PlannedResource): boolean =>
  type === release && !smallCharts.includes(chartName(String(props.chart)));

const isSmall = (object: PlannedResource): boolean =>
  object.type === release ? !isLargeChart(object) : isBuiltIn(object) || ofSmallCharts.test(object.type);

/** What a stack needs that one bare node lacks, if anything. */
export function needBeyondNode(resources: PlannedResource[], node: Capacity): string | undefined {
  const objects = resources.filter(({ type }) => type.startsWith("kubernetes:"));
  if (!objects.every(isSmall)) return "charts or operators";
  if (awaitedSecrets(objects).length > 0) return "Secrets that it doesn't create";
  // An update runs old and new pods side by side.
  if (requested(objects, "cpu") > node.cpu / 2) return "more than half of this machine's CPU";
  if (requested(objects, "memory") > node.memory / 2) return "more than half of this machine's memory";
  return undefined;
}

/** Requests of all Deployments, with their fewest replicas. */
function requested(objects: PlannedResource[], resource: keyof Capacity): number {
  let sum = 0;
  for (const { props } of objects.filter(({ type }) => kindOf(type) === "Deployment")) {
    const name = valueAtPath(props, "metadata.name");
    const autoscaler = objects.find((other) => valueAtPath(other.props, "spec.scaleTargetRef.name") === name);
    const replicas = valueAtPath(autoscaler?.props, "spec.minReplicas") ?? valueAtPath(props, "spec.replicas") ?? 1;
    for (const container of valueAtPath(props, "spec.template.spec.containers") as unknown[]) {
      sum += Number(replicas) * (quantity(valueAtPath(container, `resources.requests.${resource}`)) ?? 0);
    }
  }
  return sum;
}
