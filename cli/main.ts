import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { suggestion } from "../components/shared/suggestion";
import { hasRegistry } from "../stack-file/image-names";
import { loadCompilerOnDemand } from "./plan/light-sdk";
import { hasAbandonedProgram, leaveProcessToPrograms } from "./plan/program-end";
import { shellWord } from "./shared/command-line";
import { fail, messageOf, missingPackage, UserError } from "./shared/errors";
import { isClone, packageRoot } from "./shared/paths";
import { grpcProxyExceptions } from "./shared/proxy";
import { formatStacksWithMessages } from "./plan/stack-traces";
import { type AnyValues, type Command, listedOptions, type Option, type Options, optionsOf } from "./command";
import { program } from "./commands";
import { helpOf, start } from "./help";
import { ownManifest } from "./own-manifest";

/** A command line that the help would have answered. */
class UsageError extends UserError {
  /** @param meant what was probably meant */
  constructor(message: string, path: readonly string[], meant?: string) {
    const lines = meant === undefined ? [] : ["", "Did you mean this?", `  ${meant}`];
    super([message, ...lines, "", `Usage: ${[start, ...path, "--help"].join(" ")}`].join("\n"));
  }
}

async function main(argv: string[]): Promise<void> {
  const { command, path, rest } = find(argv[0] === "help" ? [...argv.slice(1), "--help"] : argv);
  const { values, positionals } = parse(command, path, rest);
  if (values.version) return console.log(ownManifest().version);
  if (values.help || command.run === undefined) return console.log(helpOf(command, path));
  const [unexpected] = positionals;
  if (unexpected !== undefined && command.further === undefined) {
    throw new UsageError(`unexpected argument "${unexpected}"`, path, withOptionNames(command, values, positionals));
  }
  Object.assign(process.env, grpcProxyExceptions());
  loadCompilerOnDemand();
  formatStacksWithMessages();
  // A rehearsal has work of its own beside the program.
  if (path[0] === "rehearse") ignoreClosedOutput();
  else leaveProcessToPrograms();
  await command.run(values, positionals);
}

/**
 * An update goes on when its reader has gone, as in `rehearse up | head`. Pulumi's SDK would otherwise print the failed write, and then that
 * failure, for ever.
 */
function ignoreClosedOutput(): void {
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => undefined);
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

/** Commands of other tools, with what does their work here. */
const usualCommands = new Map([
  ["deploy", "pulumi up"],
  ["apply", "pulumi up"],
  ["destroy", "pulumi destroy"],
  ["new", `${start} init`],
  ["create", `${start} init`],
  ["validate", `${start} plan`],
  ["push", `${start} build`],
  ["version", `${start} --version`],
  ["rehearse destroy", `${start} rehearse down`],
]);

/** Also a command of a group, without its group. */
function meantBy(word: string, commands: NonNullable<Command["commands"]>, path: string[]): string | undefined {
  const usual = usualCommands.get([...path, word].join(" "));
  if (usual !== undefined) return usual;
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

/** The options for values that were typed without them: `--stack dev` for `plan dev`. Undefined if it isn't clear which. */
function withOptionNames({ options }: Command, values: AnyValues, words: readonly string[]): string | undefined {
  const unset = ["from", "region", "stack"].filter((name) => name in options && values[name] === undefined);
  const meant: string[] = [];
  for (const word of words) {
    // As with make: `plan STACK=dev`.
    const [, key, value = word] = /^(\w+)=(.+)$/.exec(word) ?? [];
    const isRegistry = "registry" in options && hasRegistry(word);
    const name = key?.toLowerCase() ?? (isRegistry ? "registry" : unset.shift());
    if (name === undefined || !Object.hasOwn(options, name)) return undefined;
    meant.push(`--${name} ${shellWord(value)}`);
  }
  return meant.join(" ");
}

function parse(command: Command, path: string[], args: string[]): { values: AnyValues; positionals: string[] } {
  // `make` gives each command a stack.
  const options: Options = { stack: { type: "string", summary: "" }, ...optionsOf(command) };
  try {
    const { values: given, positionals } = parseArgs({ args, options, allowPositionals: true });
    const values = Object.entries(options).map(([name, option]) => [name, valueOf(option, given[name])] as const);
    return { values: Object.fromEntries(values), positionals };
  } catch (error) {
    // Node's further advice is about its own escapes.
    const [message = ""] = messageOf(error).split(". ");
    const [, unknown] = /^Unknown option '([^']+)'/.exec(message) ?? [];
    if (unknown === undefined) throw new UsageError(message, path);
    const known = listedOptions(command).map(([name]) => `--${name}`);
    throw new UsageError(`unknown option ${unknown}`, path, suggestion(unknown, known));
  }
}

function valueOf(option: Option, flag: unknown): AnyValues[string] {
  // An empty flag is that of a shell's variable that isn't set.
  const given: unknown = flag || (option.variable && process.env[option.variable]);
  if (!given) return option.default;
  if (option.type === "boolean" || typeof given !== "string") return true;
  return option.isPath ? resolve(given) : given;
}

main(process.argv.slice(2)).catch((error: unknown) => {
  const missing = missingPackage(error);
  const fix = isClone ? `run npm ci in ${packageRoot}` : `npm install --save-dev ${missing}`;
  fail(missing === undefined ? error : `This command needs ${missing}: ${fix}`);
  if (hasAbandonedProgram()) setTimeout(() => process.exit(), 1000).unref();
});
