import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { option } from "./shared/command-line";
import { UserError } from "./shared/errors";
import { isRecord } from "./shared/records";
import { parsePulumiYaml, readYamlText } from "./yaml";

export interface StackFile {
  /** Everything except secrets, as it stands in the file. Keys have their prefix, e.g. `omega:services`. */
  config: Record<string, unknown>;
  /** Keys, or paths below a key, with encrypted values, e.g. `omega:imageRegistryPassword`. */
  secrets: string[];
}

export function readStackFile(directory: string, stack: string): StackFile {
  const file = join(directory, `Pulumi.${stack}.yaml`);
  if (!existsSync(file)) {
    throw new UserError(
      `there is no stack "${stack}"; stacks here: ${stackNames(directory).join(", ")} (${option("stack")})`,
    );
  }
  return parseStackFile(stack, readYamlText(file));
}

/** @throws UserError if the file has a part that nothing reads */
export function parseStackFile(stack: string, text: string): StackFile {
  const parsed = parsePulumiYaml(`Pulumi.${stack}.yaml`, text).value;
  const config = isRecord(parsed) && isRecord(parsed.config) ? parsed.config : {};
  const misplaced = [
    ...Object.keys(isRecord(parsed) ? parsed : {})
      .filter((key) => key.includes(":"))
      .map((key) => `  ${key}: must stand under "config:"`),
    ...Object.keys(config)
      .filter((key) => !key.includes(":"))
      .map((key) => `  config.${key}: needs a prefix, e.g. omega:${key}`),
  ];
  if (misplaced.length > 0) {
    throw new UserError([`Pulumi.${stack}.yaml has keys that nothing reads:`, ...misplaced].join("\n"));
  }
  const secrets: string[] = [];
  const plain = Object.entries(config).flatMap(([key, value]) => {
    const rest = withoutSecrets(value, key, secrets);
    return rest === undefined ? [] : [[key, rest] as const];
  });
  return { config: Object.fromEntries(plain), secrets };
}

export function stackNames(directory: string): string[] {
  return readdirSync(directory).flatMap((file) => /^Pulumi\.(.+)\.yaml$/.exec(file)?.[1] ?? []);
}

/** A region's stack, which inherits missing settings from the shared stack's file. */
export interface RegionalStack {
  stack: string;
  region: string;
}

/** Stacks of regions that inherit from this one, in the order of its regions. */
export function regionalStacks(directory: string, stack: string): RegionalStack[] {
  const { config } = readStackFile(directory, stack);
  if (config["omega:scope"] !== "global") return [];
  const order = regionsOf(config).map(({ name }) => name);
  return stackNames(directory)
    .filter((name) => name !== stack)
    .flatMap((name) => {
      const own = readStackFile(directory, name).config;
      const { "omega:inherits": inherits, "omega:scope": scope, "omega:region": region } = own;
      return inherits === stack && scope === "region" && typeof region === "string" ? [{ stack: name, region }] : [];
    })
    .sort((one, other) => order.indexOf(one.region) - order.indexOf(other.region));
}

/** Lines of a stack's configuration and of the one that it inherits from, without empty ones and comments. */
export function configurationLines(directory: string, stack: string): { own: number; inherited: number } {
  const inherits = readStackFile(directory, stack).config["omega:inherits"];
  return {
    own: linesOf(directory, stack),
    inherited: typeof inherits === "string" ? linesOf(directory, inherits) : 0,
  };
}

const linesOf = (directory: string, stack: string): number =>
  readYamlText(join(directory, `Pulumi.${stack}.yaml`))
    .split("\n")
    .filter((line) => line.startsWith(" ") && !/^\s*(#|$)/.test(line)).length;

/** Without a name the stack has one region. */
export function regionsOf(config: StackFile["config"]): Record<string, unknown>[] {
  const { "omega:regions": regions = [{ name: "default" }] } = config;
  return Array.isArray(regions) ? regions.filter(isRecord) : [];
}

function withoutSecrets(value: unknown, path: string, secrets: string[]): unknown {
  if (Array.isArray(value)) return value.map((item, index) => withoutSecrets(item, `${path}[${index}]`, secrets));
  if (!isRecord(value)) return value;
  if (typeof value.secure === "string" && Object.keys(value).length === 1) {
    secrets.push(path);
    return undefined;
  }
  return Object.fromEntries(
    Object.entries(value)
      .map(([key, item]) => [key, withoutSecrets(item, `${path}.${key}`, secrets)] as const)
      .filter(([, item]) => item !== undefined),
  );
}
