import { existsSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "./shared/errors";
import { isRecord } from "./shared/records";
import { parsePulumiYaml, readYamlText } from "./yaml";

/** Services and jobs of one stack together. */
export const mostWorkloads = 2000;

/** Linux' limit for one environment variable. Pulumi passes the whole configuration in one. */
const mostVariableBytes = 128 * 1024;

/** An entry of `services` or `jobs`. */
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
}

/**
 * Checks the files of a stack's configuration before its program runs: the project's, the inherited one and its own.
 *
 * @throws UserError past a limit, and for YAML that Pulumi refuses
 */
export function checkStackFiles(directory: string, stack: string): CheckedFiles {
  const read = (file: string) => {
    const path = join(directory, file);
    const { value, warnings } = parsePulumiYaml(file, existsSync(path) ? readYamlText(path) : "");
    return { file, warnings, config: isRecord(value) && isRecord(value.config) ? value.config : {} };
  };
  const own = read(`Pulumi.${stack}.yaml`);
  const { "omega:inherits": inherits } = own.config;
  const files = [own, read("Pulumi.yaml"), ...(typeof inherits === "string" ? [read(`Pulumi.${inherits}.yaml`)] : [])];
  const workloads = ["services", "jobs"].flatMap((section) => {
    const { file = "", config = {} } = files.find((each) => `omega:${section}` in each.config) ?? {};
    const written = config[`omega:${section}`];
    // Pulumi.yaml may have it below `value`.
    const entries: unknown = isRecord(written) ? written.value : written;
    return (Array.isArray(entries) ? entries : []).flatMap((settings: unknown, index) =>
      isRecord(settings) ? [{ path: `${section}[${index}]`, file, settings }] : [],
    );
  });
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
  return { warnings: [...changed, ...sizeWarnings(own.file, own.config)], workloads };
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
