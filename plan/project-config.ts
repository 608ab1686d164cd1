import { basename } from "node:path";
import type { Project } from "./project";
import { hasEncrypted } from "./secrets";
import { isRecord } from "./shared/records";

type Config = Record<string, unknown>;

/** A key without a namespace is the project's own. */
export const fullKey = (key: string, { name }: Pick<Project, "name">): string =>
  key.includes(":") ? key : `${name}:${key}`;

/** The declarations under `config` in a project's file, by their full keys. A bare value is short for `{ value }`. */
const declarationsOf = (project: Project): [string, Config][] =>
  Object.entries(project.config).map(([key, value]) => [fullKey(key, project), isRecord(value) ? value : { value }]);

/** The values that a project's file gives each stack. A stack's own value replaces one whole. */
export function projectValues(project: Project): Config {
  const values = declarationsOf(project).map(([key, declared]) => [key, declared.default ?? declared.value] as const);
  return Object.fromEntries(values.filter(([, value]) => value !== undefined && value !== null));
}

const fits: Record<string, (value: unknown) => boolean> = {
  integer: (value) => /^[+-]?\d+$/.test(String(value)),
  boolean: (value) => /^(true|false)$/.test(String(value)),
  array: Array.isArray,
  object: isRecord,
};

/**
 * Why Pulumi would refuse a stack's configuration by the project's declarations.
 *
 * @param config with the project's values
 * @param mayBeIncomplete whether an environment may give further values
 */
export function declarationErrors(project: Project, config: Config, mayBeIncomplete: boolean): string[] {
  const file = basename(project.file);
  return declarationsOf(project).flatMap(([key, declared]) => {
    const value = config[key];
    if (!key.startsWith(`${project.name}:`)) {
      const isValue = "value" in declared && !("default" in declared) && !("type" in declared);
      return isValue ? [] : [`${key}: in ${file}, must have its settings under "value:", without a type or a default`];
    }
    const set = `pulumi config set${declared.secret === true ? " --secret" : ""} ${key}`;
    if (value === undefined) return mayBeIncomplete ? [] : [`${key}: is missing, and ${file} requires it: ${set}`];
    if (hasEncrypted(value)) return [];
    if (declared.secret === true) return [`${key}: must be encrypted, as ${file} says: ${set}`];
    const type = String(declared.type);
    return fits[type]?.(value) === false ? [`${key}: must be of the type ${type}, as ${file} says`] : [];
  });
}
