import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { findProject, type Project, stackFilePath } from "./project";
import { declarationErrors } from "./project-config";
import { packageRoot } from "./shared/paths";
import { inheritedStacks, readStackFile } from "./stack-file";
import { UserError } from "./shared/errors";
import { isRecord } from "./shared/records";
import { parsePulumiYaml, readYamlText } from "./yaml";

/** Services and jobs of one stack together. */
export const mostWorkloads = 2000;

/** Linux' limit for one environment variable. Pulumi passes the whole configuration in one. */
const mostVariableBytes = 128 * 1024;

/** An entry of `services`, `jobs` or `patches`. */
export interface WrittenWorkload {
  /** E.g. `services[2]`. */
  path: string;
  /** Name of the file that has it. */
  file: string;
  settings: Record<string, unknown>;
}

export interface CheckedFiles {
  /** Paragraphs to print. */
  warnings: string[];
  workloads: WrittenWorkload[];
  patches: WrittenWorkload[];
}

/**
 * Checks the files of a stack's configuration before its program runs: the project's, the inherited ones and its own.
 *
 * @throws UserError past a limit, and for YAML that Pulumi refuses
 */
export function checkStackFiles(directory: string, stack: string): CheckedFiles {
  const read = (path: string) => {
    const file = basename(path);
    const { value, warnings } = parsePulumiYaml(file, existsSync(path) ? readYamlText(path) : "");
    const { config, environment } = isRecord(value) ? value : {};
    return { file, warnings, config: isRecord(config) ? config : {}, environments: environmentsIn(environment) };
  };
  const project = findProject(directory);
  const { config } = readStackFile(directory, stack);
  const own = read(stackFilePath(directory, stack));
  const refused = project === undefined ? [] : declarationErrors(project, config, own.environments.length > 0);
  if (refused.length > 0)
    throw new UserError([`Pulumi would refuse the configuration of ${stack}:`, ...refused].join("\n  "));
  const others = [project?.file, ...inheritedStacks(directory, config).map((each) => stackFilePath(directory, each))];
  const files = [own, ...others.flatMap((path) => (path === undefined ? [] : read(path)))];
  const entriesOf = (section: string): WrittenWorkload[] => {
    const { file = "", config = {} } = files.find((each) => `omega:${section}` in each.config) ?? {};
    const written = config[`omega:${section}`];
    // Pulumi.yaml may have it below `value`.
    const entries: unknown = isRecord(written) ? written.value : written;
    return (Array.isArray(entries) ? entries : []).flatMap((settings: unknown, index) =>
      isRecord(settings) ? [{ path: `${section}[${index}]`, file, settings }] : [],
    );
  };
  const workloads = ["services", "jobs"].flatMap(entriesOf);
  if (workloads.length > mostWorkloads) {
    throw new UserError(
      `${own.file} has ${workloads.length} services and jobs, and the limit is ${mostWorkloads}. Divide them among teams' stacks: docs/teams.md`,
    );
  }
  const changed = files.flatMap(({ file, warnings }) => {
    const lines = warnings
      .filter((line) => line.startsWith("config."))
      .map((line) => line.replace(/^config\.(omega:)?/, ""));
    return lines.length === 0 ? [] : [[`${file} has values that YAML changes:`, ...lines].join("\n  ")];
  });
  return {
    warnings: [
      ...changed,
      ...sizeWarnings(own.file, own.config),
      ...own.environments.map(
        (name) =>
          `${own.file}: environment: the Pulumi ESC environment ${name} isn't read here, so its values are missing. \`pulumi preview\` has them`,
      ),
      ...withoutPrefix(own.config, project).map(
        (key) => `${own.file}: config.${key}: is a key of the project. The platform reads only omega:${key}`,
      ),
    ],
    workloads,
    patches: entriesOf("patches"),
  };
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
  const keys = Object.keys(config).filter((key) => !key.includes(":") && project?.config[key] === undefined);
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
