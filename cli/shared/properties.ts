import { isRecord } from "./records";

/** Property values as JSON; a value that is not known yet is the string `UNKNOWN`. Secrets arrive as plain values. */
export type Properties = Record<string, unknown>;

/** How the engine's protocol writes a value that only an update can know. */
export const UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";

export interface CheckFailure {
  /** Property path, e.g. `spec.replicas`. */
  property: string;
  reason: string;
  /** Whether it is only the tables that don't have the input. */
  isUnlisted?: boolean;
}

export interface Difference {
  /** Paths that changed, e.g. `spec.template.spec.containers[0].image`. Empty: nothing to do. */
  changed: string[];
  /** Those of `changed` that only a replacement can change. */
  replaces: string[];
  /** The replacement has the same fixed name, so the old one must go first. */
  deleteBeforeReplace?: boolean;
}

// How the engine's protocol marks a secret: sdk/go/common/resource/properties.go in pulumi/pulumi.
export const signatureKey = "4dabf18193072939515e22adb298388d";
const secretSignature = "1b47061264138c4ac30d75fd1eb44270";

export { isRecord as isObject };

export function hasUnknown(value: unknown): boolean {
  if (Array.isArray(value) || isRecord(value)) return Object.values(value).some(hasUnknown);
  return value === UNKNOWN;
}

/** Marks an output that a stand-in computed itself as secret. Inputs keep their marks without this. */
export function secret(value: unknown): Properties {
  return { [signatureKey]: secretSignature, value };
}

/** A secret in a state file, which `pulumi stack import` encrypts. */
export function secretForImport(value: unknown): Properties {
  return { [signatureKey]: secretSignature, plaintext: JSON.stringify(value) };
}

export function isSecret(value: unknown): value is { value: unknown } {
  return isRecord(value) && value[signatureKey] === secretSignature;
}

export const mapFields = (fields: Properties, convert: (value: unknown, key: string) => unknown): Properties =>
  Object.fromEntries(Object.entries(fields).map(([key, value]) => [key, convert(value, key)]));

export function withoutMarks(value: unknown): unknown {
  if (isSecret(value)) return withoutMarks(value.value);
  if (Array.isArray(value)) return value.map(withoutMarks);
  return isRecord(value) ? mapFields(value, withoutMarks) : value;
}

export function containsSecret(value: unknown): boolean {
  if (isSecret(value)) return true;
  return (Array.isArray(value) ? value : isRecord(value) ? Object.values(value) : []).some(containsSecret);
}
