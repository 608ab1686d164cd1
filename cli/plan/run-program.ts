import { once } from "node:events";
import * as pulumi from "@pulumi/pulumi";
import type { PulumiFn } from "@pulumi/pulumi/automation";
import { isLoaded, registered } from "./program";
import { runToEnd } from "./program-end";
import { missingPackage, UserError } from "../shared/errors";
import { fieldsOf, knownOutputs, shownOutputs } from "./stack-outputs";

export interface Outputs {
  /** Those that are known. */
  outputs: Record<string, unknown>;
  /** For people and logs: with `[secret]` and `[unknown]`, as Pulumi prints them. */
  shownOutputs: Record<string, unknown>;
}

const othersMilliseconds = 500;
/** Stops listening for late failures of the last plan. */
let endLast: () => void = () => undefined;

/**
 * Runs a program until all its resources are registered, and returns its outputs.
 *
 * @throws UserError with every failure
 */
export async function runProgram(program: PulumiFn): Promise<Outputs> {
  const failures = new Set<unknown>();
  const concluded = new AbortController();
  const { signal } = concluded;
  let noteFailure: () => void = () => undefined;
  const failed = new Promise<void>((resolve) => (noteFailure = resolve));
  const collect = (failure: unknown): void => {
    failures.add(failure);
    noteFailure();
    // Resources that depend on a failed one wait forever. Other failures have this long to arrive.
    const timer = setTimeout(() => concluded.abort(), othersMilliseconds);
    // It would count as the program's work.
    if (isLoaded(program)) timer.unref();
  };
  // Failures inside an apply are only reported here.
  endLast();
  process.on("unhandledRejection", collect).on("uncaughtException", collect);
  endLast = () => process.off("unhandledRejection", collect);
  let outputs: Record<string, unknown> = {};
  const start = () =>
    pulumi.runtime.runInPulumiStack(async () => {
      try {
        const exported = await program();
        outputs = pulumi.Output.isInstance(exported) ? await fieldsOf(exported) : { ...exported };
        // As in `export const outputs = platform(__dirname)`. Its failure is the program's.
        await Promise.all(Object.values(outputs));
        return outputs;
      } catch (failure) {
        // If it were thrown, each output that depends on the program's would repeat it.
        collect(failure);
        return {};
      }
    });
  const toEnd = async (): Promise<void> => {
    const unlessFailed = (wait: () => Promise<unknown>) => () => Promise.race([wait().catch(collect), failed]);
    const run = { start: unlessFailed(start), registered: unlessFailed(registered), signal, hasEngine: false };
    // That a failed program doesn't end is no news.
    await runToEnd(run).catch((error: unknown) => failures.size === 0 && collect(error));
    if (failures.size > 0) concluded.abort();
  };
  const ended = isLoaded(program) ? toEnd() : start();
  await Promise.race([ended.then(() => pulumi.runtime.disconnect(), collect), once(signal, "abort")]);
  // Node reports the last rejections a turn later.
  await new Promise((next) => setImmediate(next));
  process.off("uncaughtException", collect);
  // Without a listener, Node would end the process for a late rejection.
  setTimeout(endLast, othersMilliseconds).unref();
  if (failures.size === 0) return { outputs: await knownOutputs(outputs), shownOutputs: await shownOutputs(outputs) };
  const messages = [...failures].map((each) =>
    pulumi.RunError.isInstance(each) || each instanceof UserError ? each.message : detailed(each),
  );
  throw new UserError(messages.join("\n"));
}

/** This is an error in the program, not in its configuration, so the stack trace helps. */
function detailed(failure: unknown): string {
  const missing = missingPackage(failure);
  if (missing !== undefined) return `the program imports ${missing}, which isn't installed: npm install ${missing}`;
  if (pulumi.InputPropertiesError.isInstance(failure)) return [failure.message, ...callerOf(failure)].join("\n");
  return failure instanceof Error ? (failure.stack ?? failure.message) : String(failure);
}

/** The line of the user's program that gave a component its arguments. */
const callerOf = ({ stack = "" }: Error): string[] =>
  stack
    .split("\n")
    .filter((line) => /^ +at /.test(line) && !/node_modules|node:|\/components\//.test(line))
    .slice(0, 1);
