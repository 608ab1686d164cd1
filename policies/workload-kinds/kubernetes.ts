import {
  borrowsPods,
  hasReason,
  isSingleReplica,
  kindOf,
  minReplicasOf,
  namespaceOf,
  rollout,
} from "../resources/kubernetes";
import { byName } from "../resources/lookup";
import { askForReason, hasPlatformNote } from "../resources/platform-notes";
import { containersOf, podOf, runsToItsEnd } from "../resources/pods";
import { asDeclared, autoscalerOf, controllerOf, ignoresReplicas, replicasOf } from "../resources/replicas";
import type { ExceptionName, Resource } from "../resources/resource";
import { holdsData, storeFix } from "../resources/single-stores";
import { at, hasUnknown, unknown } from "../resources/values";
import { field, inAnnotations } from "./fields";
import {
  type Check,
  checkMinimum,
  type Context,
  exempt,
  failed,
  notChecked,
  type Outcome,
  passed,
  runsToCompletion,
  unknownValue,
  withFix,
  type WorkloadKind,
} from "./kind";
import { destinationRulesOf, podBulkhead } from "./pod-bulkhead";

/** The outcome of an exception, if the resource has it. In production it must have a person's reason. */
function byException(resource: Resource, name: ExceptionName, { isProduction }: Context): Outcome | undefined {
  const isExcepted = hasReason(at(resource.props, "metadata", "annotations"), name);
  if (isExcepted !== true) return isExcepted === unknown ? unknownValue : undefined;
  if (!hasPlatformNote(resource, name)) return exempt(name);
  return isProduction ? failed(askForReason(resource, name)) : exempt("not production");
}

/** The policy's own rule reports the probes that are missing. */
const health: Check = (workload, context) => {
  const pod = podOf(workload);
  if (pod === undefined) return notChecked("pods of another stack");
  if (at(pod.spec, "restartPolicy") === unknown) return unknownValue;
  if (runsToItsEnd(workload)) return runsToCompletion();
  const probes = containersOf(pod).flatMap(({ container }) =>
    ["startupProbe", "readinessProbe", "livenessProbe"].map((probe) => at(container, probe)),
  );
  const isHidden = probes.length === 0 || hasUnknown(probes);
  return byException(workload, "unprobed", context) ?? (isHidden ? unknownValue : passed());
};

/** Its Rollout and its autoscaler. */
function scalersOf(workload: Resource, context: Context): Resource[] {
  const resources = asDeclared(context.resources);
  const scalers = [controllerOf(workload, resources), autoscalerOf(workload, resources)];
  return scalers.filter((each) => typeof each === "object");
}

const withPods = {
  health,
  bulkhead: podBulkhead,
  exceptions: inAnnotations,
  partsOf: (workload: Resource, context: Context): Resource[] => [
    ...scalersOf(workload, context),
    ...destinationRulesOf(workload, context),
  ],
};

export const replicatedPods: WorkloadKind = {
  ...withPods,
  titles: {
    "apps:Deployment": "Deployment",
    "extensions:Deployment": "Deployment",
    "apps:StatefulSet": "StatefulSet",
    [rollout]: "Rollout",
  },
  isPart: (resource, context) => {
    if (!borrowsPods(resource)) return false;
    const name = at(resource.props, "spec", "workloadRef", "name");
    return byName(asDeclared(context.resources), "apps:Deployment")(namespaceOf(resource), name) !== undefined;
  },
  replicas: (workload, context) => {
    const resources = asDeclared(context.resources);
    const replicas = replicasOf(workload, resources);
    if (typeof replicas !== "number") return unknownValue;
    if (replicas >= context.minReplicas) return passed();
    const autoscaler = autoscalerOf(workload, resources);
    if (typeof autoscaler === "object") {
      const mayIdle = !context.isProduction || (replicas === 0 && kindOf(autoscaler) === "keda.sh:ScaledObject");
      return (mayIdle ? byException(autoscaler, "idle", context) : undefined) ?? checkAutoscaler(autoscaler, context);
    }
    if (borrowsPods(workload)) return checkMinimum(workload, field(workload, "spec.replicas"), 1, context);
    const single = scalersOf(workload, context).find((each) => isSingleReplica(each) === true) ?? workload;
    return byException(single, "single-replica", context) ?? checkUnscaled(workload, context);
  },
};

function checkAutoscaler(autoscaler: Resource, context: Context): Outcome {
  const { path, minimum } = minReplicasOf(autoscaler);
  return byInputs(checkMinimum(autoscaler, { path, value: minimum }, 1, context));
}

function checkUnscaled(workload: Resource, context: Context): Outcome {
  const controller = controllerOf(workload, asDeclared(context.resources));
  if (controller === unknown) return unknownValue;
  // Its inputs keep an old number. The policy reads today's from its outputs.
  if (ignoresReplicas(controller)) return notChecked("scaled from elsewhere");
  const outcome = byInputs(checkMinimum(controller, field(controller, "spec.replicas"), 1, context));
  return holdsData(workload) ? withFix(outcome, storeFix) : outcome;
}

/** Before version 0.5.0 only the policy's own rules reported these kinds, and outputs could hide what the inputs lack. */
const byInputs = (outcome: Outcome): Outcome => ({
  ...outcome,
  findings: outcome.findings?.map((finding) => ({ ...finding, since: "0.5.0" })),
});

export const replicaSet: WorkloadKind = {
  ...withPods,
  titles: {
    "apps:ReplicaSet": "ReplicaSet",
    "extensions:ReplicaSet": "ReplicaSet",
    "core:ReplicationController": "ReplicationController",
  },
  replicas: (workload, context) => {
    const isScaled = autoscalerOf(workload, asDeclared(context.resources)) !== undefined;
    if (isScaled) return replicatedPods.replicas(workload, context);
    const outcome = checkMinimum(workload, field(workload, "spec.replicas"), 1, context);
    return holdsData(workload) ? withFix(outcome, storeFix) : outcome;
  },
};

export const daemonSet: WorkloadKind = {
  ...withPods,
  titles: { "apps:DaemonSet": "DaemonSet", "extensions:DaemonSet": "DaemonSet" },
  replicas: () => exempt("one on each node"),
};

export const job: WorkloadKind = {
  ...withPods,
  titles: { "batch:Job": "Job", "batch:CronJob": "CronJob" },
  replicas: runsToCompletion,
};

export const barePod: WorkloadKind = {
  ...withPods,
  titles: { "core:Pod": "Pod" },
  replicas: (resource, { minReplicas }) => {
    if (at(resource.props, "spec", "restartPolicy") === unknown) return unknownValue;
    if (runsToItsEnd(resource)) return runsToCompletion();
    if (minReplicas === 1) return passed();
    const reason = "is a single pod without a controller, so nothing replaces it when its node fails or is drained";
    const fix = `move it into spec.template of a Deployment with ${minReplicas} replicas`;
    return failed({ resource, path: "spec", reason, fix: holdsData(resource) ? storeFix : fix });
  },
};
