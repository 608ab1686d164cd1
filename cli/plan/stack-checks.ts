import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { isInstalled } from "../../components/shared/peers";
import type { Problem } from "../../stack-file/errors";
import { findProject, fullKey, parseStackFile, prefix, type Project } from "../../stack-file/project";
import { hasEncrypted } from "../../stack-file/secrets";
import { readStack, refusal, type Stack } from "../../stack-file/stack";
import { isRecord, recordOf, type Settings } from "../../stack-file/values";
import { oddSpaces, parseFile, readYaml } from "../../stack-file/yaml";
import { loadOwn } from "./load";
import { UserError, warnAbout } from "../shared/errors";
import { packageRoot } from "../shared/paths";
import { readStackFile } from "./stack-file";

/** Services and jobs of one stack together. */
export const mostWorkloads = 2000;

/** Linux' limit for one environment variable. Pulumi passes the whole configuration in one. */
const mostVariableBytes = 128 * 1024;

/**
 * For a command that runs no program. It refuses what a plan refuses for the structure of the files, with the same words.
 *
 * @throws UserError with all such errors
 */
export async function checkedStack(directory: string, name: string): Promise<Stack> {
  const { stack, warnings } = checkStackFiles(directory, name);
  warnAbout(warnings);
  if (stack.misplacedSecrets.length > 0) throw refusal(stack, stack.misplacedSecrets);
  const errors = [...stack.errors, ...(await schemaErrors(stack))];
  if (errors.length > 0) throw refusal(stack, errors);
  return stack;
}

async function schemaErrors(stack: Stack): Promise<Problem[]> {
  // A job that only builds images needs no SDK.
  if (!["@pulumi/kubernetes", "@pulumi/pulumi", "zod"].every(isInstalled)) {
    warnAbout(["keys and values aren't checked against the schema, because Pulumi's SDKs aren't installed"]);
    return [];
  }
  const loaded = await loadOwn("stacks/structure.ts", "dist/stacks/structure.js");
  return (loaded as { structureErrors: (stack: Stack) => Problem[] }).structureErrors(stack);
}

/**
 * Checks what Pulumi would, before the program runs: the project's file, the inherited ones and the stack's own.
 *
 * @returns paragraphs to print
 * @throws UserError past a limit, and for YAML that Pulumi refuses
 */
export function checkStackFiles(directory: string, name: string): { stack: Stack; warnings: string[] } {
  const project = findProject(directory);
  const given = readStackFile(directory, name);
  const stack = readStack(directory, name, given);
  const [own, ...ancestors] = stack.layers;
  const file = basename(own.file);
  const { config, environment } = parseFile(own.file).value;
  const environments = environmentsIn(environment);
  const refused = project === undefined ? [] : declarationErrors(project, given.config, environments.length > 0);
  if (refused.length > 0)
    throw new UserError([`Pulumi would refuse the configuration of ${name}:`, ...refused].join("\n  "));
  // The program skips keys that nothing reads.
  for (const ancestor of ancestors) parseStackFile(ancestor.stack, readYaml(ancestor.file), directory);
  if (stack.workloads.length > mostWorkloads) {
    throw new UserError(
      `${file} has ${stack.workloads.length} services and jobs, and the limit is ${mostWorkloads}. Divide them among teams' stacks: docs/guides/teams.md`,
    );
  }
  const changed = [own, ...(project ? [project] : []), ...ancestors].flatMap(({ file: path }) => {
    const lines = parseFile(path)
      .warnings.filter((line) => line.startsWith("config."))
      .map((line) => line.replace(`config.${prefix}`, "").replace(/^config\./, ""));
    return lines.length === 0 ? [] : [[`${basename(path)} has values that YAML changes:`, ...lines].join("\n  ")];
  });
  const warnings = [
    ...changed,
    ...stack.layers.flatMap((each) => oddSpaces(basename(each.file), readYaml(each.file))),
    ...sizeWarnings(file, recordOf(config)),
    ...environments.map(
      (each) =>
        `${file}: environment: the Pulumi ESC environment ${each} isn't read here, so its values are missing. \`pulumi preview\` has them`,
    ),
    ...withoutPrefix(recordOf(config), project).map(
      (key) => `${file}: config.${key}: is a key of the project. The platform reads only ${prefix}${key}`,
    ),
  ];
  return { stack, warnings };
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
function declarationErrors(project: Project, config: Settings, mayBeIncomplete: boolean): string[] {
  const file = basename(project.file);
  return Object.entries(project.declarations).flatMap(([key, declared]) => {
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

/** A list of names, or a definition with imports and values. */
function environmentsIn(environment: unknown): string[] {
  const imports = isRecord(environment) ? environment.imports : environment;
  const names = (Array.isArray(imports) ? imports : []).flatMap((each) =>
    isRecord(each) ? Object.keys(each) : String(each),
  );
  return [...names, ...(isRecord(environment) && "values" in environment ? ["of the file itself"] : [])];
}

/** Keys that are named like sections of the platform, and that the project doesn't declare as its own. */
function withoutPrefix(config: Record<string, unknown>, project: Project | undefined): string[] {
  const keys = Object.keys(config).filter(
    (key) => !key.includes(":") && project?.declarations[fullKey(key, project.name)] === undefined,
  );
  if (keys.length === 0 || project?.name === "omega") return [];
  const schema = readFileSync(join(packageRoot, "stacks/stack-file.schema.json"), "utf8");
  return keys.filter((key) => schema.includes(`"omega:${key}":`));
}

function sizeWarnings(file: string, config: Record<string, unknown>): string[] {
  // Go writes <, > and & as six characters.
  const json = (value: unknown) => JSON.stringify(value).replace(/[<>&]/g, "\\u0000");
  const texts = Object.entries(config).map(([key, value]) => [key, typeof value === "string" ? value : json(value)]);
  const bytes = Buffer.byteLength(`PULUMI_CONFIG=${json(Object.fromEntries(texts))}`);
  if (bytes < mostVariableBytes) return [];
  return [
    `${file} has ${Math.ceil(bytes / 1024)} KiB of configuration, and on Linux Pulumi can pass ${mostVariableBytes / 1024} KiB to a program. ` +
      '`pulumi up` fails there with "argument list too long". Move sections into a file that this one inherits from: the program reads that itself',
  ];
}
