import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { suggestion } from "../components/shared/suggestion";
import { run } from "./run";
import { option } from "../plan/shared/command-line";
import { partOption } from "../plan/regions";
import { stackNames } from "../plan/stack-file";
import { messageOf, UserError } from "../plan/shared/errors";
import { packageRoot, projectRoot } from "../plan/shared/paths";
import { type Command, optionsOf, program } from "./commands";
import { helpOf, start } from "./help";

/** A command line that the help would have answered. */
class UsageError extends UserError {
  /** @param meant what was probably meant */
  constructor(message: string, path: readonly string[], meant?: string) {
    const lines = meant === undefined ? [] : ["", "Did you mean this?", `  ${meant}`];
    super([message, ...lines, "", `Usage: ${[start, ...path, "--help"].join(" ")}`].join("\n"));
  }
}

async function main(argv: string[]): Promise<void> {
  // One stack of a larger run, as the rehearsal starts it.
  if (argv.at(-1) === partOption) return run(argv);
  const { command, path, rest } = find(argv[0] === "help" ? [...argv.slice(1), "--help"] : argv);
  const { flags, values, positionals } = parse(command, path, rest);
  if (flags.includes("version")) return console.log(versionOf());
  if (flags.includes("help") || command.commands !== undefined) return console.log(helpOf(command, path));
  const [unexpected] = positionals;
  if (unexpected !== undefined && command.further === undefined) {
    throw new UsageError(`unexpected argument "${unexpected}"`, path);
  }
  const name = path.at(-1) ?? "";
  if (name === "assess" || name === "improve") return report(name, values);
  for (const variable of ["regions", "nodes", "charts"]) {
    if (values[variable]) process.env[`OMEGA_${variable.toUpperCase()}`] = values[variable];
  }
  if (values.kubeconfig) process.env.OMEGA_KUBECONFIG = resolve(values.kubeconfig);
  const stack = "stack" in command.options ? stackOf(values.stack) : "";
  const region = values.region === undefined ? [] : [values.region];
  const manifests = values.manifests === undefined ? [] : [resolve(values.manifests)];
  await run([name, stack, ...region, ...manifests, ...positionals]);
}

interface Found {
  command: Command;
  /** Its name, after those of the commands above it. */
  path: string[];
  rest: string[];
}

function find(argv: readonly string[]): Found {
  let command = program;
  const path: string[] = [];
  for (const [index, word] of argv.entries()) {
    const { commands } = command;
    if (commands === undefined || word.startsWith("-")) return { command, path, rest: argv.slice(index) };
    const next = Object.hasOwn(commands, word) ? commands[word] : undefined;
    if (next === undefined) throw new UsageError(`unknown command "${word}"`, path, meantBy(word, commands, path));
    command = next;
    path.push(word);
  }
  return { command, path, rest: [] };
}

/** Also a command of a group, without its group. */
function meantBy(word: string, commands: NonNullable<Command["commands"]>, path: string[]): string | undefined {
  const listed = Object.entries(commands).flatMap(([name, { commands: inner = {} }]) => [
    [name, name] as const,
    ...Object.keys(inner).map((each) => [each, `${name} ${each}`] as const),
  ]);
  const near = suggestion(
    word,
    listed.map(([name]) => name),
  );
  const found = listed.find(([name]) => name === near)?.[1];
  return found && [start, ...path, found].join(" ");
}

interface Given {
  flags: string[];
  values: Partial<Record<string, string>>;
  positionals: string[];
}

function parse(command: Command, path: string[], args: string[]): Given {
  // `make` gives each command a stack.
  const options = { stack: { type: "string" } as const, ...optionsOf(command) };
  try {
    const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
    const given: [string, unknown][] = Object.entries(values);
    return {
      flags: given.flatMap(([name, value]) => (value === true ? [name] : [])),
      values: Object.fromEntries(given.flatMap(([name, value]) => (typeof value === "string" ? [[name, value]] : []))),
      positionals,
    };
  } catch (error) {
    // Node's further advice is about its own escapes.
    const [message = ""] = messageOf(error).split(". ");
    const [, unknown] = /^Unknown option '([^']+)'/.exec(message) ?? [];
    if (unknown === undefined) throw new UsageError(message, path);
    const known = Object.keys(optionsOf(command)).map((name) => `--${name}`);
    throw new UsageError(`unknown option ${unknown}`, path, suggestion(unknown, known));
  }
}

async function report(command: "assess" | "improve", { stack, regions, ...given }: Given["values"]): Promise<void> {
  if (regions) process.env.OMEGA_REGIONS = regions;
  const all = { ...given, ...(given.state && !stack ? {} : { stack: stackOf(stack) }) };
  // An empty value is that of a variable that make wasn't given.
  const passed = Object.entries(all).flatMap(([name, value]) => (value ? [`--${name}`, String(value)] : []));
  /* eslint-disable @typescript-eslint/no-require-imports -- an import() would need another loader for TypeScript */
  const { main: begin } = (command === "assess" ? require("../assess/cli") : require("../assess/improve/cli")) as {
    main(argv: string[]): Promise<void>;
  };
  /* eslint-enable @typescript-eslint/no-require-imports */
  await begin(passed);
}

function stackOf(given: string | undefined): string {
  if (given) return given;
  const names = stackNames(projectRoot);
  const [only] = names;
  if (only !== undefined && names.length === 1) return only;
  if (only === undefined) throw new UserError(`there is no stack file Pulumi.<stack>.yaml in ${projectRoot}`);
  throw new UserError(`which stack? ${option("stack", `<${names.join(", ")}>`)}`);
}

function versionOf(): string {
  const { version } = JSON.parse(readFileSync(join(packageRoot, "package.json"), "utf8")) as { version: string };
  return version;
}

/** Of a package that only some commands need, and that a project installs itself. */
const missingPackage = (error: unknown): string | undefined =>
  /^Cannot find (?:module|package) '((?:@[^/']+\/)?[^/']+)/.exec(messageOf(error))?.[1];

main(process.argv.slice(2)).catch((error: unknown) => {
  const missing = missingPackage(error);
  if (missing !== undefined) console.error(`This command needs ${missing}: npm install --save-dev ${missing}`);
  else console.error(process.env.OMEGA_DEBUG === undefined ? messageOf(error) : error);
  process.exitCode = 1;
});
