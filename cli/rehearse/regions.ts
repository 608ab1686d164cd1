import { commandLine, option, optionName } from "../shared/command-line";
import { assessCommand } from "../plan/report";
import { parallelRegions, type RegionalStack, regionalStacks } from "../plan/regions";
import { openSession } from "../rehearsal/pulumi/session";
import { sideBySide, type StackRun } from "./side-by-side";
import { stackIn } from "../plan/stack-file";
import { storedOutput } from "../plan/stored-state";
import { prepareTools, provideEnvironment } from "../rehearsal/environment";
import { UserError } from "../shared/errors";
import { projectRoot } from "../shared/paths";
import { rehearsalPaths } from "../rehearsal/shared/paths";
import { PhaseTimes, screen } from "../rehearsal/shared/screen";
import { checkConfiguration, listRemaining, type RunFlags } from "./stack";

type Operation = (stack: string, regions: RegionalStack[], flags: RunFlags) => Promise<void>;

/** Updates the regions side by side, and then the shared stack, which reads their outputs. */
export const up: Operation = (...given) => regionsFirst("up", ...given);
export const preview: Operation = (...given) => regionsFirst("preview", ...given);
export const refresh: Operation = (...given) => regionsFirst("refresh", ...given);

/** Deletes the shared stack first, because it sends requests to the regions. If that fails, nothing else is deleted. */
export async function down(stack: string, regions: RegionalStack[], flags: RunFlags): Promise<void> {
  refuseSomeRegions(stack, regions);
  const stacks = await prepare(stack, regions, flags);
  for (const each of [stack, ...stacks]) listRemaining(each);
  const [shared] = await run("down", flags, [stack]);
  const reason = `was not begun: ${stack} still stands before it`;
  const others = shared?.succeeded
    ? await run("down", flags, stacks)
    : stacks.map((name) => ({ stack: name, succeeded: false, error: reason }));
  conclude("down", [...(shared ? [shared] : []), ...others]);
}

/** It would delete what the remaining regions share. */
function refuseSomeRegions(stack: string, chosen: RegionalStack[]): void {
  const [first] = chosen;
  if (first === undefined || chosen.length === regionalStacks(projectRoot, stack).length) return;
  throw new UserError(
    `down of ${stack} removes all regions, or with ${option("regions", "none")} only what they share. To remove one: ` +
      `${commandLine("rehearse evacuate", { stack, region: first.region })}, ${commandLine("rehearse down", { stack: first.stack })}, and then remove it from ` +
      `Pulumi.${stack}.yaml`,
  );
}

async function regionsFirst(
  command: "up" | "preview" | "refresh",
  stack: string,
  regions: RegionalStack[],
  flags: RunFlags,
): Promise<void> {
  const times = new PhaseTimes();
  const stacks = await prepare(stack, regions, flags, times);
  const runs = await times.measure("regions", () => run(command, flags, stacks));
  const missing = command === "refresh" ? [] : withoutGateway(stack);
  const runShared = (): Promise<StackRun[]> => times.measure(stack, () => run(command, flags, [stack]));
  const shared = missing.length > 0 ? [notBegun(stack, missing)] : await runShared();
  console.log(`\n${times}`);
  conclude(command, [...runs, ...shared]);
  if (command === "up") console.log(`\nNext: ${assessCommand(stack)}`);
}

/** If a region fails, the shared stack can still use the gateway of its last update. */
function withoutGateway(stack: string): string[] {
  if (stackIn(projectRoot, stack).sections.edge === undefined) return [];
  return regionalStacks(projectRoot, stack)
    .map((region) => region.stack)
    .filter((name) => storedOutput(rehearsalPaths(), name, "gateway") === undefined);
}

const notBegun = (stack: string, missing: string[]): StackRun => ({
  stack,
  succeeded: false,
  error: `was not begun: it needs the output "gateway" of ${missing.join(", ")}, which no update has made yet`,
});

/** Prepares once what all regions need. Otherwise their runs would do it at the same time. Returns their stacks. */
async function prepare(
  stack: string,
  regions: RegionalStack[],
  flags: RunFlags,
  times = new PhaseTimes(),
): Promise<string[]> {
  const stacks = regions.map((region) => region.stack);
  if (flags.kubeconfig !== undefined || flags.nodes === "kind") {
    const given = flags.kubeconfig === undefined ? option("nodes", "kind") : optionName("kubeconfig");
    throw new UserError(`one cluster can't be ${regions.length} regions: give ${given} with the stack of one region`);
  }
  await checkConfiguration(stack, times);
  console.log("\nTools");
  const prepareEngine = async (): Promise<void> => {
    await prepareTools([stack, ...stacks], flags, screen);
    const paths = rehearsalPaths();
    await openSession(paths, await provideEnvironment(paths, stack, flags, screen.log), stack);
  };
  await times.measure("tools", prepareEngine);
  screen.log(`${stacks.join(", ")}: ${parallelRegions()} at a time`);
  return stacks;
}

function run(command: string, flags: RunFlags, stacks: string[]): Promise<StackRun[]> {
  console.log("");
  const argv = Object.entries(flags).flatMap(([name, value]) =>
    value === undefined ? [] : [value === true ? `--${name}` : `--${name}=${String(value)}`],
  );
  return sideBySide([command, ...argv], stacks, parallelRegions(), console.log);
}

/** Lists the results at the end, where they are easy to find. Exit code 1 if one failed. */
export function conclude(command: string, runs: StackRun[]): void {
  const lines = runs.map(({ stack, succeeded, error }) =>
    succeeded ? `  ${stack}: done` : `  ${stack}: ${error.replaceAll("\n", "\n    ")}`,
  );
  console.log(["", `${command}:`, ...lines].join("\n"));
  const failed = runs.filter(({ succeeded }) => !succeeded).map(({ stack }) => stack);
  if (failed.length === 0) return;
  const others = failed.length < runs.length ? "; the others are done" : "";
  throw new UserError(`${command} failed for ${failed.join(", ")}${others}`);
}
