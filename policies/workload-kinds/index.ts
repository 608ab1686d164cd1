import { clusterOf } from "../resources/clusters";
import { meshSettings } from "../resources/istio";
import { entryForKind, perList } from "../resources/kubernetes";
import { isPlatformNote } from "../resources/platform-notes";
import { withAlternative } from "../resources/requirements";
import { type ExceptionName, type Finding, later, type Resource } from "../resources/resource";
import { unknown } from "../resources/values";
import { inputsOf } from "./fields";
import { type Context, exempt, type Outcome, type PromiseName, unknownValue, type WorkloadKind } from "./kind";
import * as kinds from "./kinds";

/** For each promise the policy that enforces it, and the exception with which a workload does without. */
export const promises: Record<PromiseName, { policy: string; exception: ExceptionName; unless: string }> = {
  replicas: { policy: "minimum-replicas", exception: "single-replica", unless: "if it must not have more" },
  health: { policy: "health-probes", exception: "unprobed", unless: "if it can't be probed" },
  bulkhead: { policy: "bulkhead-limits", exception: "unbounded", unless: "if something else limits it" },
};

export const promiseDefaults = {
  minReplicas: 2,
  maxInstances: 500,
  clusterDomain: meshSettings.clusterDomain.default,
  rootNamespace: meshSettings.rootNamespace.default,
};

const kindsByType: Record<string, WorkloadKind> = Object.fromEntries(
  Object.values(kinds).flatMap((kind) => Object.keys(kind.titles).map((type) => [type, kind])),
);

export const workloadKindOf = (resource: Pick<Resource, "type">): WorkloadKind | undefined =>
  entryForKind(kindsByType, resource);

const typesBeside = new Set(Object.values(kinds).flatMap(({ reads = [] }) => reads));

/** Whether it is a workload, or has settings of one, as an autoscaler does. */
export const isReadForWorkloads = (resource: Pick<Resource, "type">): boolean =>
  workloadKindOf(resource) !== undefined || typesBeside.has(resource.type);

/** A resource has no outputs while its provider's configuration is unknown. */
const withKnownProps = perList((resources) =>
  resources.map((each) => (each.props === unknown ? inputsOf(each) : each)),
);

/** The resources that can keep a promise for a workload, such as its autoscaler. */
export const neighboursOf = (workload: Resource, resources: readonly Resource[]): readonly Resource[] =>
  withKnownProps(clusterOf(workload, resources));

/** Whether a workload keeps a promise, or has a reason not to. */
export function outcomeOf(promise: PromiseName, kind: WorkloadKind, workload: Resource, context: Context): Outcome {
  const outcome = workload.props === unknown ? unknownValue : kind[promise](workload, context);
  if (outcome.status !== "failed") return outcome;
  const { exception, unless } = promises[promise];
  const reason = kind.exceptions?.reasonOf(workload, exception);
  if (reason === unknown) return unknownValue;
  if (typeof reason === "string" && reason.trim() !== "" && !isPlatformNote(workload, reason)) return exempt(exception);
  const findings = outcome.findings?.map(({ fix = "", ...finding }): Finding => {
    const namesException = finding.path.includes("omega-policies/");
    const owner = finding.resource === workload ? "its" : `${workload.name}'s`;
    const place = kind.exceptions ? `${owner} ${kind.exceptions.describe(exception)}` : "an exemption";
    const alternative = `${unless}, say why in ${place}`;
    return {
      ...finding,
      fix: namesException ? fix : withAlternative(fix, alternative),
      since: later(finding.since ?? "0.4.0", kind.since),
    };
  });
  return { ...outcome, findings };
}

/** The findings of one promise for all workloads of a stack. */
export function brokenPromises(
  promise: PromiseName,
  resources: readonly Resource[],
  settings: Partial<Context>,
  isProduction: (workload: Resource) => boolean = () => false,
): Finding[] {
  return resources.flatMap((resource) => {
    const kind = workloadKindOf(resource);
    if (kind === undefined) return [];
    const workload = inputsOf(resource);
    const context = { ...promiseDefaults, ...settings, resources, isProduction: isProduction(workload) };
    const findings = findingsOf(promise, kind, workload, { ...context, resources: neighboursOf(workload, resources) });
    // Before version 0.5.0 an object of another cluster could keep the promise.
    const isAdded =
      clusterOf(workload, resources) !== resources && findingsOf(promise, kind, workload, context).length === 0;
    return isAdded
      ? findings.map((finding): Finding => ({ ...finding, since: later(finding.since, "0.5.0") }))
      : findings;
  });
}

/** The findings that no other resource can change, so that a workload can be refused before it is created. */
export function brokenAlone(promise: PromiseName, workload: Resource, settings: Partial<Context>): Finding[] {
  const kind = workloadKindOf(workload);
  if (kind === undefined) return [];
  let needsOthers = false;
  const findings = findingsOf(promise, kind, workload, {
    ...promiseDefaults,
    isProduction: false,
    ...settings,
    get resources(): Resource[] {
      needsOthers = true;
      return [workload];
    },
  });
  return needsOthers ? [] : findings;
}

const findingsOf = (promise: PromiseName, kind: WorkloadKind, workload: Resource, context: Context): Finding[] =>
  kind.isPart?.(workload, context) ? [] : (outcomeOf(promise, kind, workload, context).findings ?? []);
