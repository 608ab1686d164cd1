import { stepsOf } from "../../components/shared/patch";
import { isRecord } from "../../components/shared/records";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { PlatformSections } from "../schema";
import type { PatchSection } from "../schema/patches";

/** Problems of `omega:patches` that show without the objects. */
export function patchErrors({
  patches,
  platform,
}: Pick<PlatformSections, "patches" | "platform">): ConfigurationError[] {
  return patches.flatMap(({ kind, patch }, index) => {
    const path = `patches[${index}].patch`;
    if (patch === undefined) return [];
    const written = writtenPaths(patch);
    const reasons = [
      ...(written.length === 0 ? ["is empty: name a field, or remove the patch"] : []),
      ...written.flatMap(identityReasons),
      ...written.flatMap(directiveReasons),
      ...(platform === undefined ? [] : written.flatMap((steps) => teamReasons(kind, steps))),
    ];
    const operations = (Array.isArray(patch) ? patch : []).flatMap(({ op, value }, position) =>
      op !== "remove" && value === undefined
        ? [{ path: `${path}[${position}].value`, reason: `is missing: ${op} needs it` }]
        : [],
    );
    return [...[...new Set(reasons)].map((reason) => ({ path, reason })), ...operations];
  });
}

/** The path of each value that a patch sets or removes. */
function writtenPaths(patch: PatchSection["patch"]): string[][] {
  if (!Array.isArray(patch)) return leavesOf(patch).filter((steps) => steps.length > 0);
  return patch.flatMap(({ path, value }) => [[], ...leavesOf(value)].map((steps) => [...stepsOf(path), ...steps]));
}

function leavesOf(value: unknown): string[][] {
  const entries = isRecord(value) || Array.isArray(value) ? Object.entries(value) : [];
  if (entries.length === 0) return [[]];
  return entries.flatMap(([key, inner]) => leavesOf(inner).map((steps) => [key, ...steps]));
}

/** Other objects refer to an object by these. */
const identity = ["apiVersion", "kind", "metadata", "metadata.name", "metadata.namespace"];

const identityReasons = (steps: string[]): string[] =>
  identity.includes(steps.join("."))
    ? [`can't change ${steps.join(".")}, which identifies the object: leave it out`]
    : [];

const directiveReasons = (steps: string[]): string[] =>
  steps.some((step) => /^\$(retainKeys|setElementOrder|deleteFromPrimitiveList)/.test(step))
    ? ["has a directive that isn't supported: use null, $patch: delete, or a JSON Patch"]
    : [];

const ofPods = {
  priorityClassName: "bulkhead",
  priority: "bulkhead",
  nodeName: "pod",
  tolerations: "pod",
  resources: "resources",
};

/** By kind: the fields that `omega:teams` limits, each with the key of a service that is checked against these limits. */
const limited: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Deployment: { ...ofPods, replicas: "replicas" },
  Job: { ...ofPods, parallelism: "replicas" },
  CronJob: { ...ofPods, parallelism: "replicas" },
  HorizontalPodAutoscaler: { minReplicas: "replicas", maxReplicas: "replicas" },
  Service: { type: "routes", externalIPs: "routes" },
  HTTPRoute: { spec: "routes" },
  VirtualService: { spec: "dependencies and callers" },
  DestinationRule: { spec: "bulkhead and breaker" },
  Sidecar: { inboundConnectionPool: "containerConcurrency" },
  ServiceEntry: { exportTo: "externalHosts" },
  PrometheusRule: { spec: "objective" },
};

function teamReasons(kind: string, steps: string[]): string[] {
  // Labels and annotations may have any name.
  const free = steps.findIndex((step) => ["labels", "annotations"].includes(step));
  const fields = free === -1 ? steps : steps.slice(0, free);
  return Object.entries(limited[kind] ?? {})
    .filter(([field]) => fields.includes(field))
    .map(
      ([field, key]) => `can't change ${field} of a team's ${kind}, which omega:teams limits: set the service's ${key}`,
    );
}
