import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { parse } from "yaml";
import type { DataLayout } from "./configuration/previous";
import { encryptedPaths, misplacedSecret, wasEncrypted } from "./secrets/misplaced-secrets";
import { readServiceSecrets } from "./secrets/service-secrets";
import { Scope, type SecretKey, secretKeys } from "./schema";
import type { ConfigurationError } from "./configuration/configuration-error";
import { poolWarnings } from "./database/database";
import { dialectWarnings } from "./database/dialects";
import { edgeWarnings } from "./edge/plan";
import { eventsWarnings } from "./events/events";
import { resolveWorkloads } from "./configuration/images";
import { overrideServices } from "./configuration/overrides";
import type { PlatformConfig, RelatedStacks } from "./configuration/platform-config";
import { sampleWarnings } from "./configuration/sample-values";
import { withSmallDefaults } from "./configuration/small-stack";
import { unusedSettings, unusedWithMesh, unusedWithoutMesh } from "./configuration/unused-settings";
import { foreignServices } from "./teams/calls";
import { noRelatedStacks } from "./teams/related-stacks";
import { joinedDefaults, joinedSectionErrors, withoutForeignSections } from "./teams/sections";
import { validate } from "./validation";

const prefix = "omega:";

/**
 * Reads and checks the stack's configuration.
 *
 * @param projectDirectory folder of the stack files, where `inherits` finds the other one
 * @param previous how data was divided at the last update, because some changes of that are impossible
 * @param relatedStacks stacks of the same region
 * @throws pulumi.RunError with every error, each with its path
 */
export function readConfiguration(
  projectDirectory: string,
  previous: DataLayout,
  relatedStacks: RelatedStacks = noRelatedStacks,
): PlatformConfig {
  const own = ownSections(projectDirectory);
  const ofServices = own.get("serviceSecrets");
  const given = Object.keys(secretKeys)
    .filter(isSecretKey)
    .filter((key) => own.delete(key));
  const errors: ConfigurationError[] = [];
  const inherited = inherit(own.get("inherits"), projectDirectory, errors);
  const overridden = overrideServices({ ...inherited, ...Object.fromEntries(own) });
  const resolved = resolveWorkloads(overridden.sections);
  const written = resolved.sections;
  errors.push(...overridden.errors, ...resolved.errors, ...relatedStacks.errors, ...joinedSectionErrors(written));
  const together = withSmallDefaults(
    { ...joinedDefaults(relatedStacks), ...withoutForeignSections(written) },
    pulumi.getStack(),
  );
  const { sections, errors: found } = validate(together, given, previous, relatedStacks);
  const { secrets: serviceSecrets, errors: misplaced } = readServiceSecrets(ofServices, sections);
  errors.push(...resolved.explain(found), ...misplaced);
  if (sections === undefined || errors.length > 0) {
    const asWritten = errors.map(({ path, reason }) => ({ path: overridden.writtenPath(path), reason }));
    throw refusal(asWritten, own, inherited, projectDirectory);
  }
  const { scope } = sections;
  const engineWarnings = () => [
    ...unusedSettings(together, sections),
    ...unusedWithoutMesh(together, sections),
    ...unusedWithMesh(sections),
    ...eventsWarnings(sections),
    ...poolWarnings(sections),
    ...dialectWarnings(sections, () => stackFiles(projectDirectory)),
  ];
  const warnings = [
    ...(scope === Scope.Global || scope === Scope.Region ? sampleWarnings(Object.fromEntries(own), inherited) : []),
    ...resolved.warnings,
    ...edgeWarnings(sections),
    // The shared stack has no engines.
    ...(scope === Scope.Global ? [] : engineWarnings()),
  ];
  if (warnings.length > 0) {
    const lines = warnings.map((warning) => `  ${warning}`);
    void pulumi.log.warn(
      `Pulumi.${pulumi.getStack()}.yaml has ${count(warnings.length, "warning")}:\n${lines.join("\n")}`,
    );
  }
  const secrets: PlatformConfig["secrets"] = {};
  for (const key of given) secrets[key] = new pulumi.Config("omega").requireSecret(key);
  const { imageRegistryPassword: password } = secrets;
  const { imageRegistry } = sections;
  return {
    ...sections,
    secrets,
    serviceSecrets,
    previous,
    relatedStacks,
    foreign: foreignServices(sections.services, relatedStacks),
    imageRegistry: imageRegistry && password ? { ...imageRegistry, password } : undefined,
  };
}

function refusal(
  errors: ConfigurationError[],
  own: ReadonlyMap<string, unknown>,
  inherited: Record<string, unknown>,
  directory: string,
): pulumi.RunError {
  const projectFile = join(directory, "Pulumi.yaml");
  const ofProject = existsSync(projectFile) ? sectionsOf(projectFile) : {};
  const lines = errors.map(({ path, reason }) => {
    const section = path.replace(/[.[].*/, "");
    const isInherited = section in inherited && !own.has(section);
    if (isInherited) return `  ${path}: ${reason} (in Pulumi.${String(own.get("inherits"))}.yaml)`;
    const isOfProject = section in ofProject && stackFiles(directory)[pulumi.getStack()]?.[section] === undefined;
    return `  ${path}: ${reason}${isOfProject ? " (in Pulumi.yaml)" : ""}`;
  });
  return new pulumi.RunError(
    `Pulumi.${pulumi.getStack()}.yaml has ${count(errors.length, "error")}:\n${lines.join("\n")}`,
  );
}

/**
 * What the engine passes to the program.
 *
 * @throws pulumi.RunError if a section has an encrypted value. That comes before all other checks, because their errors quote values.
 */
function ownSections(projectDirectory: string): Map<string, unknown> {
  const own = new Map(
    Object.entries(pulumi.runtime.allConfig())
      .filter(([key]) => key.startsWith(prefix))
      .map(([key, value]) => [key.slice(prefix.length), decode(value)]),
  );
  const decrypted = [...own.keys()].filter((key) => !isSecretKey(key) && wasEncrypted(`${prefix}${key}`));
  const inherited = inherit(own.get("inherits"), projectDirectory, []);
  const paths = [
    ...decrypted.flatMap((key) => {
      // The engine names only the section. The file has the place, unless the value comes from elsewhere, e.g. from Pulumi ESC.
      const found = encryptedPaths(stackFiles(projectDirectory)[pulumi.getStack()]?.[key], key);
      return found.length > 0 ? found : [key];
    }),
    ...Object.entries(inherited).flatMap(([key, value]) => (own.has(key) ? [] : encryptedPaths(value, key))),
  ];
  if (paths.length > 0) throw refusal(paths.map(misplacedSecret), own, inherited, projectDirectory);
  return own;
}

/** The sections in any stack's file and in the one that it inherits from, unchecked and without overrides. */
export function sectionsOfStack(projectDirectory: string, stack: string): Record<string, unknown> {
  const own = sectionsOf(join(projectDirectory, `Pulumi.${stack}.yaml`));
  return { ...inherit(own.inherits, projectDirectory, []), ...own };
}

/** The sections in the stack's file and in the one that it inherits from, unchecked. */
export function writtenSections(projectDirectory: string): Record<string, unknown> {
  const own = Object.fromEntries(ownSections(projectDirectory));
  const { sections } = overrideServices({ ...inherit(own.inherits, projectDirectory, []), ...own });
  return resolveWorkloads(sections).sections;
}

const isSecretKey = (key: string): key is SecretKey => key in secretKeys;

/** The engine passes lists and objects as JSON, and everything else as the text in the file. */
function decode(value: string): unknown {
  if (!/^\s*[[{]|^(true|false)$/.test(value)) return value;
  try {
    return JSON.parse(value);
  } catch {
    // A text that only looks like a list. Validation reports what it should be.
    return value;
  }
}

const count = (number: number, what: string): string => `${number} ${what}${number === 1 ? "" : "s"}`;

function inherit(stack: unknown, directory: string, errors: ConfigurationError[]): Record<string, unknown> {
  if (stack === undefined) return {};
  const file = join(directory, `Pulumi.${String(stack)}.yaml`);
  if (!existsSync(file)) {
    errors.push({ path: "inherits", reason: `Pulumi.${String(stack)}.yaml does not exist` });
    return {};
  }
  return sectionsOf(file);
}

/** By the stacks' names. A file with invalid YAML gets an error of its own. */
function stackFiles(directory: string): Record<string, Record<string, unknown>> {
  const names = readdirSync(directory).flatMap((file) => /^Pulumi\.(.+)\.yaml$/.exec(file)?.[1] ?? []);
  return Object.fromEntries(
    names.flatMap((name) => {
      try {
        return [[name, sectionsOf(join(directory, `Pulumi.${name}.yaml`))]];
      } catch {
        return [];
      }
    }),
  );
}

function sectionsOf(file: string): Record<string, unknown> {
  const { config } = stackFile(parsedFile(file));
  return Object.fromEntries(
    Object.entries(config)
      // Another stack's secrets are encrypted with another key, so each stack sets its own.
      .filter(([key]) => key.startsWith(prefix) && !isSecretKey(key.slice(prefix.length)))
      .map(([key, value]) => [key.slice(prefix.length), value]),
  );
}

/** Far above real use. It stops aliases that multiply. */
const maxAliasCount = 100_000;

function parsedFile(file: string): unknown {
  try {
    const parsed: unknown = parse(readFileSync(file, "utf8"), { merge: true, maxAliasCount });
    // Throws for an alias inside its own anchor.
    JSON.stringify(parsed);
    return parsed;
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new pulumi.RunError(`${basename(file)} is no valid YAML: ${reason}`);
  }
}

function stackFile(parsed: unknown): { config: Record<string, unknown> } {
  if (typeof parsed !== "object" || parsed === null || !("config" in parsed)) return { config: {} };
  const { config } = parsed;
  return { config: typeof config === "object" && config !== null ? { ...config } : {} };
}
