import * as pulumi from "@pulumi/pulumi";
import { isRecord } from "../../components/shared/records";
import type { ConfigurationError } from "../configuration/configuration-error";

/** Whether the engine decrypted a value somewhere in this key. The SDK exports the function, but leaves it out of its types. */
export const wasEncrypted = (key: string): boolean =>
  Reflect.apply(Reflect.get(pulumi.runtime, "isConfigSecret"), undefined, [key]) === true;

/** Paths of the encrypted values in a part of a stack file. Pulumi writes each as `{ secure: … }`. */
export function encryptedPaths(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => encryptedPaths(item, `${path}[${index}]`));
  if (!isRecord(value)) return [];
  if (typeof value.secure === "string" && Object.keys(value).length === 1) return [path];
  return Object.entries(value).flatMap(([key, item]) => encryptedPaths(item, `${path}.${key}`));
}

/** Sections are read as plain values. They end up in ConfigMaps, pods and the state, where nothing encrypts them. */
export function misplacedSecret(path: string): ConfigurationError {
  const fix = /^(services|serviceOverrides|servicePatches|jobs)\b/.test(path)
    ? "Remove it, name it under the service's secrets or files, and set it with: " +
      "pulumi config set --secret --path omega:serviceSecrets.<secretName>.<key>"
    : "Set it without --secret. docs/configuration.md lists the keys that take secrets, such as serviceSecrets";
  return { path, reason: `has an encrypted value, which would be stored in plain text. ${fix}` };
}
