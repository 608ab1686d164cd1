import { createHash } from "node:crypto";
import type { PlannedResource } from "../../cli/plan/plan";
import { releaseType } from "../../cli/rehearsal/providers/kubernetes/helm";
import { replacementPaths } from "../../cli/rehearsal/providers/kubernetes/kinds";
import { valueAtPath } from "../../cli/shared/property-path";
import { tables } from "../../cli/plan/tables";
import { isRecord } from "../../cli/shared/records";

/** Inputs by type whose change replaces a resource on purpose, because that is how it is updated. */
const remadeOnPurpose: Record<string, readonly string[]> = {
  // A version of a Worker, or of a secret, consists of its content.
  "cloudflare:index/workerVersion:WorkerVersion": ["*"],
  "aws:secretsmanager/secretVersion:SecretVersion": ["secretBinary", "secretString"],
  // A Job runs once, so another run needs another Job.
  "kubernetes:batch/v1:Job": ["spec.template"],
  "kubernetes:core/v1:Secret": ["data", "stringData"],
};

/** Longer values are compared by their digest. */
const longest = 80;

/**
 * Inputs that can only change by a replacement, by path. For AWS, Cloudflare and random they are in the simulated providers'
 * tables, and for Kubernetes they follow the real provider's rules. Secrets are left out, because they could be guessed from a
 * digest.
 */
export function immutableInputs({ type, props, secretProperties }: PlannedResource): Record<string, string> {
  const remade = remadeOnPurpose[type] ?? [];
  const paths = pathsOf(type, props).filter(
    (path) => !remade.includes("*") && !remade.includes(path) && !secretProperties.includes(path.split(".")[0] ?? ""),
  );
  const values = paths.map((path) => [path, valueAtPath(props, path)] as const);
  return Object.fromEntries(
    values.filter(([, value]) => value !== undefined && value !== null).map(([path, value]) => [path, brief(value)]),
  );
}

function pathsOf(type: string, props: Record<string, unknown>): string[] {
  if (type === releaseType) return ["name", "namespace"];
  // The platform's own provider updates ConfigMaps in place (stacks/foundation/cluster.ts).
  if (type.startsWith("kubernetes:"))
    return replacementPaths(props, { enableConfigMapMutable: true }).map((path) => path.join("."));
  const known = tables.find((table) => type.startsWith(`${table.package}:`))?.types[type];
  return Object.entries(known?.inputs ?? {}).flatMap(([path, change]) => (change === "replace" ? [path] : []));
}

function brief(value: unknown): string {
  const text = JSON.stringify(value, (_, item: unknown) => (isRecord(item) ? sorted(item) : item));
  return text.length <= longest ? text : `sha256:${createHash("sha256").update(text).digest("hex").slice(0, 16)}`;
}

const sorted = (record: Record<string, unknown>): Record<string, unknown> =>
  Object.fromEntries(Object.entries(record).sort(([one], [other]) => (one < other ? -1 : 1)));
