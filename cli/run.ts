import { chosenRegions, partOption } from "../plan/regions";
import { messageOf, UserError } from "../plan/shared/errors";
import { loadCompilerOnDemand } from "../plan/light-sdk";
import { formatStacksWithMessages } from "../plan/stack-traces";

type Command = (stack: string, argv: string[]) => Promise<void>;

type Commands = Record<string, Command>;

/* eslint-disable @typescript-eslint/no-require-imports -- an import() would need another loader for TypeScript */
// Loaded on demand: `plan` must not wait for what only `up` needs.
const ofStack = (): Commands => require("./rehearse/stack") as Commands;
const ofRegions = (): Commands => require("./rehearse/regions") as Commands;
const ofMachine = (): Commands => require("./rehearse/machine") as Commands;
const ofEvacuation = (): Commands => require("./rehearse/evacuation") as Commands;

const files: Record<string, () => Commands> = {
  plan: () => require("./plan") as Commands,
  shop: () => require("../examples/shop/run/command") as Commands,
  operate: () => require("./rehearse/operate") as Commands,
  evacuate: ofEvacuation,
  readmit: ofEvacuation,
  ...Object.fromEntries(["preview", "up", "refresh", "down"].map((name) => [name, ofStack])),
  ...Object.fromEntries(["doctor", "setup", "stop", "reset", "kubectl", "env"].map((name) => [name, ofMachine])),
};
/* eslint-enable @typescript-eslint/no-require-imports */

/** Runs a command: its name, the stack, and what else it needs. */
export async function run([name = "", stack = "dev", ...argv]: string[]): Promise<void> {
  const load = files[name];
  if (load === undefined) throw new UserError(`"${name}" is no command: ${Object.keys(files).join(", ")}`);
  const commands = load === ofStack && hasRegions(stack, argv) ? ofRegions() : load();
  await commands[name]?.(stack, argv);
}

/** Whether the command also runs for the regions' stacks. */
const hasRegions = (stack: string, argv: string[]): boolean =>
  !argv.includes(partOption) && chosenRegions(stack).length > 0;

loadCompilerOnDemand();
formatStacksWithMessages();
if (require.main === module) {
  run(process.argv.slice(2)).catch((error: unknown) => {
    console.error(process.env.OMEGA_DEBUG === undefined ? `\n${messageOf(error)}` : error);
    process.exitCode = 1;
  });
}
