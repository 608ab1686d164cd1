import { derived, isPending, unwrapped } from "./inputs";

// Patches of values with Outputs in them. Only an Output on the way to a change is awaited, so that the rest stays known in a
// preview, and nothing else becomes secret.

type Fields = Record<string, unknown>;

/** Lists that are merged, each with the field that identifies an entry. Other lists are replaced. */
export type MergeKeys = Readonly<Record<string, string>>;

/** Those of Kubernetes' strategic merge, for objects with a pod in them. */
export const podMergeKeys: MergeKeys = {
  containers: "name",
  initContainers: "name",
  volumes: "name",
  env: "name",
  imagePullSecrets: "name",
  volumeMounts: "mountPath",
  ports: "containerPort",
  topologySpreadConstraints: "topologyKey",
  hostAliases: "ip",
};

export const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value) && !isPending(value);

/** A field of a map, which may be an Output. */
export const fieldOf = (value: unknown, name: string): unknown =>
  unwrapped(value, (known) => (isFields(known) && Object.hasOwn(known, name) ? known[name] : undefined));

/**
 * Merges as `kubectl patch` does: null removes a field, and `$patch: delete` an entry of a merged list.
 *
 * @param field name of the field that has the value
 */
export function merged(value: unknown, patch: unknown, keys: MergeKeys, field = ""): unknown {
  const key = Object.hasOwn(keys, field) ? keys[field] : undefined;
  if (key !== undefined && Array.isArray(patch)) {
    return unwrapped(value, (list) => byKey(key, Array.isArray(list) ? list : [], patch.filter(isFields), keys));
  }
  if (!isFields(patch)) return patch;
  return unwrapped(value, (known) => {
    const changed = Object.entries(patch)
      .filter(([, each]) => each !== null)
      .map(([name, each]) => [name, merged(fieldOf(known, name), each, keys, name)]);
    const left = Object.entries(isFields(known) ? known : {}).filter(([name]) => !Object.hasOwn(patch, name));
    return Object.fromEntries([...left, ...changed]);
  });
}

function byKey(key: string, before: readonly unknown[], patch: readonly Fields[], keys: MergeKeys): unknown {
  const names = before.map((own) => fieldOf(own, key));
  const changed = (own: unknown, change: Fields | undefined): unknown[] =>
    change === undefined ? [own] : change.$patch === "delete" ? [] : [merged(own, change, keys)];
  const list = (known: readonly unknown[]): unknown[] => [
    ...before.flatMap((own, index) =>
      changed(
        own,
        patch.find((each) => each[key] === known[index]),
      ),
    ),
    ...patch.filter((each) => !known.includes(each[key])).flatMap((each) => changed(undefined, each)),
  ];
  return derived(names, list);
}

/** An operation of a JSON Patch (RFC 6902). */
export interface PatchOperation {
  op: "add" | "remove" | "replace";
  /** A JSON Pointer, e.g. `/spec/egress/-`. */
  path: string;
  value?: unknown;
}

export const stepsOf = (pointer: string): string[] =>
  pointer
    .split("/")
    .slice(1)
    .map((step) => step.replaceAll("~1", "/").replaceAll("~0", "~"));

/** @param report is called with the first step of the path that doesn't exist. Then nothing changes */
export function operated(whole: unknown, operation: PatchOperation, report: (step: string) => void): unknown {
  const { op } = operation;
  const below = (value: unknown, [step = "", ...rest]: string[]): unknown =>
    unwrapped(value, (known) => {
      const missing = (): unknown => {
        report(step);
        return known;
      };
      const isAdded = rest.length === 0 && op === "add";
      const next = (inner: unknown): unknown[] =>
        rest.length > 0 ? [below(inner, rest)] : op === "remove" ? [] : [operation.value];
      if (Array.isArray(known)) {
        const index = step === "-" ? known.length : /^(0|[1-9]\d*)$/.test(step) ? Number(step) : Infinity;
        if (index >= known.length + (isAdded ? 1 : 0)) return missing();
        return [...known.slice(0, index), ...next(known[index]), ...known.slice(isAdded ? index : index + 1)];
      }
      const inner = fieldOf(known, step);
      if (!isFields(known) || (inner === undefined && !isAdded)) return missing();
      const left = Object.entries(known).filter(([name]) => name !== step);
      return Object.fromEntries([...left, ...next(inner).map((each) => [step, each])]);
    });
  return below(whole, stepsOf(operation.path));
}
