import { stacksSetting } from "../pack/config";
import { definePolicy, isInStacks, type Finding, type Resource } from "../pack/policy";
import { aws } from "../resources/aws";
import { type Excuse, ifAloneWithData, ifController, ifPathIsFixed, ifSingleton } from "../resources/chart-excuses";
import {
  autoscalers,
  hasReason,
  isSingleReplica,
  kindOf,
  minReplicasOf,
  ofKind,
  replicatedWorkloads,
} from "../resources/kubernetes";
import {
  asDeclared,
  autoscalerOf,
  controllerOf,
  declaredReplicas,
  ignoresReplicas,
  isStored,
} from "../resources/replicas";
import { checkRequirements, isAtLeast, isMissingOr, isSet } from "../resources/requirements";
import { holdsData, mayHoldData, storeFix } from "../resources/single-stores";
import { at, isMissing, unknown } from "../resources/values";
import { brokenAlone, brokenPromises, promiseDefaults } from "../workload-kinds";

interface ReplicasConfig {
  minReplicas: number;
  stacks: string[];
}

/**
 * If a workload sets its own number, that number counts, even with an autoscaler: each update would set it again. Without a number, or with
 * an ignored one, only the rule for the stack can see whether an autoscaler targets the workload. That rule gets outputs, which include the
 * API server's default of one replica. It judges the inputs too, because outputs may still have a number that the program has dropped.
 */
export const minimumReplicas = definePolicy<ReplicasConfig>({
  name: "minimum-replicas",
  family: "workloads",
  principle: "Ω6",
  severity: "critical",
  description: "Every long-running workload has at least two replicas, and no autoscaler goes below that.",
  protects: "an outage when one pod, node or zone fails",
  fix: "set spec.replicas, or an autoscaler's minimum, to 2 or more; if two must never run at once, say why in its annotation omega-policies/single-replica",
  url: "https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/",
  settings: {
    minReplicas: {
      type: "integer",
      minimum: 1,
      default: promiseDefaults.minReplicas,
      description: "Minimum number of replicas.",
    },
    stacks: stacksSetting(
      "Stacks in which the annotation omega-policies/idle allows only scaling to zero, serverless containers need a minimum, and a service of the platform needs a person's reason for fewer",
    ),
  },
  resource: (resource, config) => {
    const settings = { minReplicas: config.minReplicas, isProduction: isInStacks(resource, config.stacks) };
    return [...checkResource(resource, config), ...brokenAlone("replicas", resource, settings)];
  },
  stack: (resources, config) => {
    const { minReplicas, stacks } = config;
    const stored = replicatedWorkloads(resources).flatMap((workload) =>
      checkUnscaled(workload, resources, minReplicas),
    );
    const broken = brokenPromises("replicas", resources, { minReplicas }, (workload) => isInStacks(workload, stacks));
    // Baselines have the words of this policy's own rules, so those stay where both find the same.
    const worded = [...stored, ...broken.flatMap(({ resource }) => checkResource(resource, config))];
    const taken = new Set(worded.map(placeOf));
    return [...stored, ...broken.filter((finding) => !taken.has(placeOf(finding)))];
  },
  excuse: (finding) => ifPathIsFixed(finding) ?? excuseRole(finding.resource),
});

const excuseRole = (workload: Resource): Excuse | undefined =>
  ifSingleton(workload) ?? ifAloneWithData(workload) ?? ifController(workload);

const placeOf = ({ resource, path }: Finding): string => `${resource.urn} ${path}`;

function checkResource(resource: Resource, { minReplicas, stacks }: ReplicasConfig): Finding[] {
  return [
    ...replicatedWorkloads([resource])
      .filter((workload) => !isStored(workload) && !mayBeTemplate(workload) && !ignoresReplicas(workload))
      .flatMap((workload) => checkReplicas(workload, minReplicas)),
    ...autoscalers([resource]).flatMap((autoscaler) => {
      const { path, minimum } = minReplicasOf(autoscaler);
      return typeof minimum === "number" && minimum < minReplicas && !mayIdle(autoscaler, minimum, stacks)
        ? [
            {
              resource,
              path,
              reason: `lets it scale down to ${minimum}, must be at least ${minReplicas} to survive the loss of a pod`,
              fix: autoscalerFix(autoscaler, path, minReplicas),
            },
          ]
        : [];
    }),
    ...ofKind([resource], aws.ecsService)
      .filter(({ props }) => isSet(at(props, "loadBalancers")))
      .filter(({ props }) => hasReason(at(props, "tags"), "single-replica") === false)
      .flatMap((service) =>
        checkRequirements(
          service,
          {
            [aws.ecsService]: [
              ["desiredCount", isMissingOr(isAtLeast(minReplicas)), `must be at least ${minReplicas}`],
            ],
          },
          "if it holds data or must not run twice, say why in its tag omega-policies/single-replica instead",
        ),
      ),
  ];
}

function autoscalerFix(autoscaler: Resource, path: string, minReplicas: number): string {
  const exception =
    kindOf(autoscaler) === "keda.sh:ScaledObject"
      ? "if its work can wait, let it scale to 0 and say why in its annotation omega-policies/idle"
      : "if fewer pods are meant, say why in an exemption";
  return `set ${path}: ${minReplicas}, with a maximum above it; ${exception}`;
}

function checkUnscaled(workload: Resource, resources: readonly Resource[], minReplicas: number): Finding[] {
  const resource = controllerOf(workload, resources);
  const declared = workload.declared ?? workload;
  if (mayBeTemplate(declared) && controllerOf(declared, asDeclared(resources)) === declared) {
    return checkReplicas(declared, minReplicas);
  }
  if (resource === unknown) return [];
  if (isSingleReplica(workload) !== false || isSingleReplica(resource) !== false) return [];
  if (autoscalerOf(workload, resources) !== undefined) return [];
  if (!isMissing(at(resource.props, ...replicasPath))) return checkReplicas(resource, minReplicas);
  const reason = `is not set and no autoscaler targets it, so there is one pod; must be at least ${minReplicas}`;
  return minReplicas > 1 ? [tooFew(resource, reason)] : [];
}

/** With a reason, KEDA may stop all pods of a worker, whose work waits in a queue. Outside production any minimum will do. */
function mayIdle(autoscaler: Resource, minimum: number, production: string[]): boolean {
  if (hasReason(at(autoscaler.props, "metadata", "annotations"), "idle") === false) return false;
  return (minimum === 0 && kindOf(autoscaler) === "keda.sh:ScaledObject") || !isInStacks(autoscaler, production);
}

/** A Deployment with no replicas may only hold the template of a Rollout, which the rule for the stack can see. */
const mayBeTemplate = (workload: Resource): boolean =>
  kindOf(workload) === "apps:Deployment" && declaredReplicas(workload) === 0;

const replicasPath = ["spec", "replicas"];

function checkReplicas(resource: Resource, minReplicas: number): Finding[] {
  const replicas = at(resource.props, ...replicasPath);
  if (replicas === 1 && isSingleReplica(resource) !== false) return [];
  if (typeof replicas !== "number" || replicas >= minReplicas) return [];
  return [tooFew(resource, `is ${replicas}, must be at least ${minReplicas} to survive the loss of a pod`)];
}

const localDataFix =
  "its pods may each keep their own data, so set spec.replicas to 2 or more only if they replicate it or needn't share it; otherwise say why in its annotation omega-policies/single-replica";

function tooFew(resource: Resource, reason: string): Finding {
  const path = replicasPath.join(".");
  if (!holdsData(resource)) return { resource, path, reason, fix: mayHoldData(resource) ? localDataFix : undefined };
  return {
    resource,
    path,
    reason: "leaves its data with too few pods, so it is unavailable while one is replaced",
    formerReason: reason,
    fix: `${storeFix}; to keep spec.replicas at 1, say why in its annotation omega-policies/single-replica`,
  };
}
