import { Struct } from "google-protobuf/google/protobuf/struct_pb";
import type { JavaScriptValue } from "google-protobuf/google/protobuf/struct_pb";
import { isRecord } from "../../shared/records";
import { containsSecret, isSecret, mapFields, type Properties, secret, withoutMarks } from "../../shared/properties";

/** What the engine does for a provider that takes no marks (annotateSecrets): a secret input is a secret output too. */
function mark(value: unknown, like: unknown): unknown {
  if (isSecret(value) || !containsSecret(like)) return value;
  if (isRecord(value) && isRecord(like) && !isSecret(like)) {
    return mapFields(value, (child, key) => mark(child, like[key]));
  }
  return secret(value);
}

function toValue(value: unknown): JavaScriptValue {
  if (value === null || typeof value === "number" || typeof value === "string" || typeof value === "boolean")
    return value;
  if (Array.isArray(value)) return value.map(toValue);
  if (isRecord(value)) return toFields(value);
  throw new Error(`a property can't hold a ${typeof value}`);
}

function toFields(properties: Properties): Record<string, JavaScriptValue> {
  // Undefined is "not there"; the protocol has no word for it.
  const present = Object.entries(properties).filter(([, value]) => value !== undefined);
  return Object.fromEntries(present.map(([key, value]) => [key, toValue(value)]));
}

/** Values that are secret in `like` are marked as secret. */
export function encode(properties: Properties, like: Properties = {}): Struct {
  return Struct.fromJavaScript(toFields(mapFields(properties, (value, key) => mark(value, like[key]))));
}

/** With the marks of secrets still on. */
export const decodeMarked = (struct: Struct | undefined): Properties => struct?.toJavaScript() ?? {};

export const decode = (struct: Struct | undefined): Properties => mapFields(decodeMarked(struct), withoutMarks);
