import { isRecord } from "../../components/shared/records";
import { stackOfFile } from "../configuration/inheritance";

/** The keys for secrets as they stand in a stack's file. */
export interface WrittenSecrets {
  stack: string;
  secrets: Record<string, unknown>;
}

/** How Pulumi writes an encrypted value into a stack file. */
export const isEncrypted = (value: unknown): boolean =>
  isRecord(value) && typeof value.secure === "string" && Object.keys(value).length === 1;

/** As `pulumi config set --path` takes it, without the prefix. */
export const keyPath = (section: string, ...keys: string[]): string =>
  section + keys.map((key) => (/^[\w-]+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`)).join("");

/** It asks for the value. */
export function setCommand(path: string): string {
  const key = path.includes("[") ? `'omega:${path}'` : `omega:${path}`;
  return `pulumi config set --secret --stack ${stackOfFile()} --path ${key}`;
}
