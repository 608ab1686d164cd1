import { addedIn, definePolicy, type Finding, type Resource } from "../pack/policy";
import { ifPathIsFixed } from "../resources/chart-excuses";
import { hasReason } from "../resources/kubernetes";
import { checkRequirements, isAtLeast, isLike, isOneOf, type Requirement } from "../resources/requirements";
import { at } from "../resources/values";

export const cronjobDeadlines = definePolicy<object>({
  name: "cronjob-deadlines",
  family: "workloads",
  principle: "Ω3",
  severity: "low",
  since: "0.2.0",
  description:
    "Every CronJob has a deadline for a late start, and one for a run that blocks later runs. Its runs don't overlap.",
  protects:
    "runs at the wrong time after an outage, runs that pile up or do the same work twice, and a schedule that stops unnoticed",
  fix: "set spec.startingDeadlineSeconds, and activeDeadlineSeconds in the Job's template",
  url: "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/",
  settings: {},
  resource: (resource) => {
    const blocks = at(resource.props, "spec", "concurrencyPolicy") === "Forbid";
    const podEnds =
      at(resource.props, "spec", "jobTemplate", "spec", "template", "spec", "activeDeadlineSeconds") !== undefined;
    const deadlines = checkRequirements(resource, { "batch:CronJob": blocks && !podEnds ? [start, end] : [start] });
    return [...deadlines, ...addedIn("0.4.0", checkOverlap(resource))];
  },
  excuse: ifPathIsFixed,
});

/** The controller looks every ten seconds. */
const start: Requirement = [
  "spec.startingDeadlineSeconds",
  isLike(3600, isAtLeast(10)),
  "must be at least 10; without it a missed run starts however late it is, and with less a run may never start",
];

const end: Requirement = [
  "spec.jobTemplate.spec.activeDeadlineSeconds",
  isLike(3600, isAtLeast(1)),
  "so a run that hangs blocks all later ones",
];

const oneAtATime: Requirement = [
  "spec.concurrencyPolicy",
  isOneOf("Forbid", "Replace"),
  "so a run starts while the one before it still works",
];

function checkOverlap(resource: Resource): Finding[] {
  // A suspended CronJob starts no run.
  if (at(resource.props, "spec", "suspend")) return [];
  if (hasReason(at(resource.props, "metadata", "annotations"), "overlapping") !== false) return [];
  const alternative =
    "set spec.jobTemplate.spec.activeDeadlineSeconds above its longest run; if runs may overlap, say why in its annotation omega-policies/overlapping";
  return checkRequirements(resource, { "batch:CronJob": [oneAtATime] }, alternative);
}
