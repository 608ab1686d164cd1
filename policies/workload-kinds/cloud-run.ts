import type { Located } from "../resources/requirements";
import type { Resource } from "../resources/resource";
import { unknown } from "../resources/values";
import { checkLiveness, exceptionsAt, field, inAnnotations } from "./fields";
import {
  checkGivenMaximum,
  checkMaximum,
  checkMinimum,
  checkWarmMinimum,
  type Context,
  type Outcome,
  runsToCompletion,
  unknownValue,
  type WorkloadKind,
} from "./kind";

/** A service and its revision each have a minimum and a maximum. One that is good is enough. */
function checkEither(service: Resource, paths: string[], check: (bound: Located) => Outcome): Outcome {
  const outcomes = paths.map((path) => check(field(service, path)));
  const [first = "", ...others] = paths;
  return (
    outcomes.find(({ status }) => status === "passed") ??
    outcomes.find(({ status }) => status === "not checked") ??
    check(field(service, first, ...others))
  );
}

const checkFewest = (service: Resource, paths: string[], context: Context): Outcome =>
  checkEither(service, paths, (minimum) => checkWarmMinimum(service, minimum, 0, context));

/** The default of 100 instances, with 80 requests each, is more than most databases take. */
const checkMost = (service: Resource, paths: string[], context: Context): Outcome =>
  checkEither(service, paths, (maximum) => checkMaximum(service, maximum, context));

const scaleAnnotations = (name: string): string[] => [
  `template.metadata.annotations["autoscaling.knative.dev/${name}"]`,
  `metadata.annotations["run.googleapis.com/${name}"]`,
];

export const cloudRunV1: WorkloadKind = {
  titles: { "gcp:cloudrun/service:Service": "Cloud Run service" },
  exceptions: inAnnotations,
  replicas: (service, context) => checkFewest(service, scaleAnnotations("minScale"), context),
  health: (service) => checkLiveness(service, "template.spec.containers"),
  bulkhead: (service, context) => checkMost(service, scaleAnnotations("maxScale"), context),
};

const exceptions = exceptionsAt("annotation", "annotations");

/** @param owners the fields that have bounds for automatic scaling */
function scaledKind(titles: WorkloadKind["titles"], defaultMode: string, owners: string[]): WorkloadKind {
  const modeOf = (workload: Resource) => field(workload, "scaling.scalingMode").value ?? defaultMode;
  const manualCount = (workload: Resource): Located => field(workload, "scaling.manualInstanceCount");
  const bounds = (name: string): string[] => owners.map((owner) => `${owner}.${name}`);
  return {
    titles,
    exceptions,
    replicas: (workload, context) => {
      if (modeOf(workload) === unknown) return unknownValue;
      if (modeOf(workload) === "MANUAL") return checkMinimum(workload, manualCount(workload), 1, context);
      return checkFewest(workload, bounds("minInstanceCount"), context);
    },
    health: (workload) => checkLiveness(workload, "template.containers"),
    bulkhead: (workload, context) => {
      if (modeOf(workload) === unknown) return unknownValue;
      if (modeOf(workload) === "MANUAL") return checkGivenMaximum(workload, manualCount(workload), context);
      return checkMost(workload, bounds("maxInstanceCount"), context);
    },
  };
}

export const cloudRunService = scaledKind({ "gcp:cloudrunv2/service:Service": "Cloud Run service" }, "AUTOMATIC", [
  "template.scaling",
  "scaling",
]);

export const cloudRunWorkerPool = scaledKind(
  { "gcp:cloudrunv2/workerPool:WorkerPool": "Cloud Run worker pool" },
  "MANUAL",
  ["scaling"],
);

export const cloudRunJob: WorkloadKind = {
  titles: { "gcp:cloudrunv2/job:Job": "Cloud Run job" },
  exceptions,
  replicas: runsToCompletion,
  health: runsToCompletion,
  bulkhead: (job, context) => {
    const { path, value } = field(job, "template.parallelism");
    // Without it, all tasks run at once.
    return checkGivenMaximum(job, { path, value: value || field(job, "template.taskCount").value }, context);
  },
};
