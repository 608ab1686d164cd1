import { existsSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { commandLine } from "../../shared/command-line";
import { messageOf, UserError } from "../../shared/errors";
import { duration, screen } from "../shared/screen";
import { cachedFolder, cacheFolder, fill } from "./cache";
import { catalog, type ToolName } from "./catalog";
import pinnedChecksums from "./checksums.json";
import { run } from "./command";
import { locate, type Located } from "./locate";
import { describeProgress, type ToolProgress } from "./progress";
import { Unreachable } from "./release";
import type { Checksums, Source, Tool, Work } from "./tool";
import { usableVersion } from "./version";

export interface ProvideOptions {
  /** Gets a line when a source fails, and when a tool is ready. Default: no messages. */
  log?: (line: string) => void;
  /** Shows the progress while tools are made. Default: in the line of a work that is shown already. */
  during?: <Result>(describe: () => string, work: () => Promise<Result>) => Promise<Result>;
  /** Default: checksums.json. */
  checksums?: Checksums;
}

/** Absolute paths by name: of the program, or of the folder for tools with several files. */
export type Tools<Name extends string = ToolName> = Readonly<Record<Name, string>>;

/**
 * Provides tools from PATH or from the machine's cache. Missing ones are made, which can take minutes each.
 *
 * @throws UserError with every tool that can't be provided
 */
export function provideTools<Name extends ToolName>(
  names: readonly Name[],
  options: ProvideOptions = {},
): Promise<Tools<Name>> {
  return provideFrom(catalog, names, options);
}

/** The same for any catalogue. */
export async function provideFrom<Name extends string>(
  tools: Readonly<Record<Name, Tool>>,
  names: readonly Name[],
  options: ProvideOptions = {},
): Promise<Tools<Name>> {
  const { log = () => undefined, checksums = pinnedChecksums, during = screen.duringPart } = options;
  const said = new Set<string>();
  const sayOnce = (line: string): void => {
    if (!said.has(line)) log(line);
    said.add(line);
  };
  const orderOf = async (name: Name): Promise<Order> => {
    const tool = tools[name];
    const say = (text: string): void => log(`${name} ${tool.version}  ${text}`);
    return { name, tool, checksums, located: await locate(name, tool, checksums), say, sayOnce, state: "waiting" };
  };
  const orders = await Promise.all(names.map(orderOf));
  const missing = orders.filter(({ located }) => located.from !== "PATH" && located.from !== "cached");
  const paths = await during(
    () => describeProgress(orders),
    async () => {
      // What is missing is named now, and not after the minutes that the other tools take.
      if (missing.length > 1) await forAll(missing, refuseHopeless);
      return forAll(orders, async (order) => [order.name, await provide(order)]);
    },
  );
  return Object.fromEntries(paths) as Tools<Name>;
}

/** @throws UserError with every tool whose step has failed */
async function forAll<Result>(orders: readonly Order[], step: (order: Order) => Promise<Result>): Promise<Result[]> {
  const failures: string[] = [];
  const attempt = async (order: Order): Promise<Result[]> => {
    try {
      return [await step(order)];
    } catch (error) {
      order.state = "failed";
      const reasons = messageOf(error).split("\n");
      failures.push(`${order.name} ${order.tool.version}`, ...reasons.map((line) => `    ${line}`));
      return [];
    }
  };
  const results = await Promise.all(orders.map(attempt));
  const failed = orders.filter(({ state }) => state === "failed");
  if (failed.length > 0) {
    throw new UserError(["Could not install these tools:", ...failures, "", ...remedies(failed)].join("\n"));
  }
  return results.flatMap((result) => result);
}

/** @throws Error for a tool without a source, or with only releases that can't be reached */
async function refuseHopeless({ name, tool, checksums, located }: Order): Promise<void> {
  const { sources, notes } = located;
  if (sources.some((source) => source.whyUnreachable === undefined)) return;
  const reasons = [...notes];
  for (const source of sources) {
    const reason = await source.whyUnreachable?.({ name, version: tool.version, checksums });
    if (reason === undefined) return;
    reasons.push(`not ${source.how}: ${reason}`);
  }
  throw new Error(reasons.join("\n"));
}

/** A tool that must be made. */
interface Order extends ToolProgress {
  tool: Tool;
  checksums: Checksums;
  located: Located;
  say(text: string): void;
  /** For messages that are the same for several tools. */
  sayOnce(line: string): void;
}

async function provide(order: Order): Promise<string> {
  const { name, tool, located } = order;
  if (located.path !== undefined) {
    order.state = "ready";
    order.say(`found on PATH (${located.version})`);
    return located.path;
  }
  const target = cachedFolder(name, tool);
  const made = await fill(target, (scratch) => makeFromFirst(located, order, scratch));
  order.state = "ready";
  if (!made) order.say("cached");
  return tool.files ? target : join(target, tool.program ?? name);
}

/** Tries the usable sources one after the other, and returns the folder that the first successful one filled. */
async function makeFromFirst(located: Located, order: Order, scratch: string): Promise<string> {
  const logFile = join(cacheFolder(), "logs", `${order.name}-${order.tool.version}.log`);
  await mkdir(dirname(logFile), { recursive: true });
  await rm(logFile, { force: true });
  const reasons = [...located.notes];
  for (const [index, source] of located.sources.entries()) {
    try {
      return await make(source, order, join(scratch, String(index)), logFile);
    } catch (error) {
      const failed = `not ${source.how}: ${messageOf(error)}`;
      if (error instanceof Unreachable) order.sayOnce(`${error.message}: its releases aren't used`);
      else order.say(failed);
      reasons.push(failed);
    }
  }
  throw new Error([...reasons, ...(existsSync(logFile) ? [`full log: ${logFile}`] : [])].join("\n"));
}

async function make(source: Source, order: Order, folder: string, logFile: string): Promise<string> {
  const { name, tool, checksums } = order;
  const output = join(folder, "output");
  const scratch = join(folder, "scratch");
  await mkdir(output, { recursive: true });
  await mkdir(scratch);
  let started = Date.now();
  const begin = (): void => {
    order.state = "under way";
    order.progress = undefined;
  };
  const work: Work = {
    name,
    version: tool.version,
    checksums,
    output,
    scratch,
    run: (file, parameters, environment, take) =>
      run(file, parameters, { folder: scratch, environment, logFile, take }),
    report: (progress) => {
      order.progress = progress;
    },
    inTurn: async (task) => {
      const queued = Date.now();
      order.state = "waiting";
      return inTurn(() => {
        started += Date.now() - queued;
        begin();
        return task();
      });
    },
  };
  begin();
  await source.make(work);
  if (tool.askVersion !== undefined) await usableVersion(join(output, tool.program ?? name), tool);
  order.state = "ready";
  order.say(`${source.how}  ${duration(Date.now() - started)}`);
  return output;
}

let lastTurn: Promise<unknown> = Promise.resolve();

function inTurn<Result>(task: () => Promise<Result>): Promise<Result> {
  const turn = lastTurn.then(task);
  lastTurn = turn.catch(() => undefined);
  return turn;
}

function remedies(failed: readonly Order[]): string[] {
  const fromPath = failed.filter(({ tool }) => tool.askVersion !== undefined).map(({ name }) => name);
  return [
    "To supply a tool, do one of these:",
    "  - let the network reach its release. Behind a proxy, set HTTPS_PROXY",
    "  - install the programs that are missing above",
    ...(fromPath.length > 0 ? [`  - put a usable version on PATH: ${fromPath.join(", ")}`] : []),
    `  - copy the tool cache of another machine to ${cacheFolder()} (OMEGA_TOOLCHAIN_DIR moves it)`,
    "",
    planNeedsNoTools,
  ];
}

export const planNeedsNoTools = `\`${commandLine("plan")}\` needs none of these tools. It checks a stack, and shows what it would create.`;
