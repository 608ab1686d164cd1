import * as pulumi from "@pulumi/pulumi";
import { copied, hasParts, isPending } from "../shared/inputs";
import { suggestion } from "../shared/suggestion";

/** The keys of every member of a union. */
type KeyOf<Args> = Args extends object ? keyof Args : never;

/**
 * A copy of a constructor's arguments. What the program changes in them before its next `await` gets a warning, because programs written
 * for 0.4.0 may rely on it. So does an argument that isn't among the known ones.
 */
export function ownArguments<Args extends object, Known extends Record<KeyOf<Args>, true>>(
  title: string,
  given: Args,
  known: Known & Record<Exclude<keyof Known, KeyOf<Args>>, never>,
): Args {
  const unknown = unknownArguments(given, Object.keys(known)).map((line) => `${title}: ${line}`);
  if (unknown.length > 0) void pulumi.log.warn(unknown.join("\n"));
  const copy = copied({ ...inheritedBy(given), ...given });
  queueMicrotask(() => {
    const changed = changedPaths(copy, given, "");
    if (changed.length === 0) return;
    const fix = "complete the arguments first, or give each component an object of its own";
    void pulumi.log.warn(
      `${title}: ${changed.join(", ")}: was changed after the constructor, which has no effect: ${fix}`,
    );
  });
  return copy;
}

/** What Kubernetes and Compose call an argument. */
const usualNames = new Map([
  ["env", "configuration"],
  ["environment", "configuration"],
]);

/** JavaScript programs and `plan` check no types. An instance of a program's own class may have further fields. */
function unknownArguments(given: object, known: readonly string[]): string[] {
  if (inheritedKeys(given).length > 0) return [];
  const unknown = Object.entries(given).filter(([key, value]) => value !== undefined && !known.includes(key));
  return unknown.map(([key]) => {
    const meant = suggestion(usualNames.get(key) ?? key, known);
    const fix = meant === undefined ? "remove it, or look it up in docs/reference/api.md" : `did you mean ${meant}?`;
    return `${key}: is no argument, so it is ignored: ${fix}`;
  });
}

/** Arguments may be an instance of a program's own class, with getters. A spread would drop their values. */
function inheritedBy(given: object): object {
  const entries = inheritedKeys(given).map((key): [string, unknown] => [key, Reflect.get(given, key)]);
  return Object.fromEntries(entries.filter(([, value]) => typeof value !== "function"));
}

function inheritedKeys(value: object): string[] {
  const prototype = Reflect.getPrototypeOf(value);
  if (prototype === null) return [];
  const keys = Object.getOwnPropertyNames(prototype).filter((key) => !(key in Object.prototype));
  return [...keys, ...inheritedKeys(prototype)];
}

function changedPaths(copy: unknown, given: unknown, at: string): string[] {
  // What wasn't copied is the same object.
  if (Object.is(copy, given)) return [];
  if (!hasParts(copy) || !hasParts(given) || isPending(copy) || isPending(given)) return [at];
  const keys = new Set([...Object.keys(copy), ...Object.keys(given)]);
  return [...keys].flatMap((key) => {
    const path = Array.isArray(given) ? `${at}[${key}]` : [at, key].filter(Boolean).join(".");
    // A getter may give another value each time.
    const isComputed = key in given && !("value" in (Object.getOwnPropertyDescriptor(given, key) ?? {}));
    return isComputed ? [] : changedPaths(Reflect.get(copy, key), Reflect.get(given, key), path);
  });
}
