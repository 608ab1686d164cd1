import type * as pulumi from "@pulumi/pulumi";
import { textDigest } from "../../components/service/configuration-digest";
import { derived, unwrapped } from "../../components/shared/inputs";
import { fieldOf, merged, stepsOf } from "../../components/shared/patch";
import { isRecord } from "../../components/shared/records";
import type { PatchSection } from "../schema/patches";

// The platform's own digests are of the data before the patches. So pods that read patched data get one more, of these patches.

const dataFields = ["data", "stringData", "binaryData"];

/** Names of the ConfigMaps and Secrets that pods read, by kind. */
type Sources = Readonly<Record<string, readonly unknown[]>>;

/** What the patches do to the data of these objects, as one text for each. */
export const dataChanges = (patches: readonly PatchSection[], sources: Sources, namespace: unknown): string[] =>
  patches.flatMap(({ kind, name, namespace: only = namespace, patch }) => {
    const isRead = only === namespace && sources[kind]?.some((each) => each === (name ?? each));
    return isRead ? changesOf(patch, dataFields) : [];
  });

/** What a patch does to these fields of an object, as one text. Empty if it leaves them alone. */
export function changesOf(patch: PatchSection["patch"], fields: readonly string[]): string[] {
  const changes = Array.isArray(patch)
    ? patch.filter(({ path }) => fields.includes(stepsOf(path)[0] ?? ""))
    : fields.flatMap((field) => (field in patch ? [{ [field]: patch[field] }] : []));
  return changes.length > 0 ? [JSON.stringify(changes, inOrder)] : [];
}

/** Pulumi sorts the keys of a stack file, and a plan doesn't. */
const inOrder = (_: string, value: unknown): unknown =>
  isRecord(value) ? Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1)) : value;

/** Digest of the patches of the data that a workload's pods read. Each run of a CronJob reads its data anyway. */
export function dataDigestOf(
  kind: string,
  workload: unknown,
  patches: readonly PatchSection[],
): pulumi.Input<string | undefined> {
  if (!["DaemonSet", "Deployment", "Job", "StatefulSet"].includes(kind)) return undefined;
  if (!patches.some((patch) => patch.kind === "ConfigMap" || patch.kind === "Secret")) return undefined;
  const pod = ["spec", "template", "spec"].reduce(fieldOf, workload);
  const names = (ofContainer: string[], ofVolume: string[]): unknown[] =>
    [
      ...ofContainer.flatMap((path) => [`containers.${path}`, `initContainers.${path}`]),
      ...ofVolume.map((path) => `volumes.${path}`),
    ].map((path) => valuesAt(pod, path.split(".")));
  const references = {
    maps: names(
      ["envFrom.configMapRef.name", "env.valueFrom.configMapKeyRef.name"],
      ["configMap.name", "projected.sources.configMap.name"],
    ),
    secrets: names(
      ["envFrom.secretRef.name", "env.valueFrom.secretKeyRef.name"],
      ["secret.secretName", "projected.sources.secret.name"],
    ),
    namespace: ["metadata", "namespace"].reduce(fieldOf, workload),
  };
  return derived(references, ({ maps, secrets, namespace }) => {
    const changes = dataChanges(patches, { ConfigMap: maps.flat(Infinity), Secret: secrets.flat(Infinity) }, namespace);
    return changes.length === 0 ? undefined : textDigest(changes.join());
  });
}

/** Gives the pods of a workload the digest, so that another patch restarts them. */
export function withRestarts(workload: unknown, digest: pulumi.Input<string | undefined>): unknown {
  if (digest === undefined) return workload;
  return merged(
    workload,
    { spec: { template: { metadata: { annotations: { "omega-platform/patches": digest } } } } },
    {},
  );
}

/** Goes through lists, so the result has lists in lists. It waits only for the Outputs on its way. */
function valuesAt(value: unknown, steps: readonly string[]): unknown {
  return unwrapped(value, (known): unknown => {
    if (Array.isArray(known)) return known.map((each) => valuesAt(each, steps));
    const [step, ...rest] = steps;
    return step === undefined || known === undefined ? (known ?? []) : valuesAt(fieldOf(known, step), rest);
  });
}
