import type { EngineEvent } from "@pulumi/pulumi/automation";
import { UserError } from "../../shared/errors";
import { screen } from "../shared/screen";
import { type Observation, observer, type Verbs } from "./progress";
import type { Session } from "./session";
import type { StoredResource } from "../../plan/stored-state";
import { addUnanswered } from "./unanswered";
import { listedViolations } from "./violations";

type Run = (options: {
  onEvent(event: EngineEvent): void;
  color: "never";
  parallel: number;
  signal: AbortSignal;
}) => Promise<unknown>;

/**
 * Previews the update, and creates nothing.
 *
 * @param expected approximate number of the stack's resources, here and below
 * @param log gets the lines about its progress, here and below
 */
export function preview(session: Session, expected: number, log = screen.log): Promise<Observation> {
  const { stack, policyPack, policyPackConfigs } = session;
  const run: Run = (options) => stack.preview({ ...options, policyPacks: [policyPack], policyPackConfigs });
  return follow(session, "preview", expected, run, engineVerbs, log);
}

/**
 * Makes the stack what the program says.
 *
 * @param isChecked whether the policy pack has seen all values. After a preview with changes some were unknown
 */
export function update(session: Session, expected: number, isChecked: boolean, log = screen.log): Promise<Observation> {
  const { stack, policyPack, policyPackConfigs } = session;
  const policies = isChecked ? {} : { policyPacks: [policyPack], policyPackConfigs };
  return follow(session, "update", expected, (options) => stack.up({ ...options, ...policies }), engineVerbs, log);
}

/** Reads what exists. Changes are differences from the state. */
export function refresh(session: Session, expected: number): Promise<Observation> {
  const verbs = { update: "drifted", delete: "gone" };
  return follow(session, "refresh", expected, (options) => session.stack.refresh(options), verbs);
}

/**
 * Deletes everything except protected resources, and those that they need.
 *
 * @param resources of the stack
 */
export function destroy(session: Session, resources: readonly StoredResource[]): Promise<Observation> {
  const excludeProtected = resources.some(({ protect }) => protect === true);
  const run: Run = (options) => session.stack.destroy({ ...options, excludeProtected });
  return follow(session, "destroy", resources.length, run);
}

const engineVerbs: Verbs = {
  "create-replacement": "create the replacement of",
  "delete-replaced": "delete the replaced",
};

/** Resources at a time. Most of them wait for their operators, so the engine's four for each processor would be too few. */
const parallel = 32;

async function follow(
  session: Session,
  operation: string,
  expected: number,
  run: Run,
  verbs = engineVerbs,
  log = screen.log,
): Promise<Observation> {
  const isPreview = operation === "preview";
  const { observe, observation, describe } = observer(log, isPreview, verbs, expected);
  const interruption = onInterrupt();
  let failure: unknown;
  try {
    await screen.during(describe, () =>
      run({ onEvent: observe, color: "never", parallel, signal: interruption.signal }),
    );
  } catch (error) {
    failure = error;
  } finally {
    interruption.end();
  }
  addUnanswered(session, observation.unanswered);
  if (failure === undefined) return observation;
  if (interruption.happened()) throw new UserError(`The ${operation} was cancelled. ${again}`);
  const violations = observation.violations.filter(({ mandatory }) => mandatory);
  if (violations.length > 0) {
    const before = isPreview ? " before anything was created" : "";
    const listed = listedViolations(violations);
    throw new UserError(`The policy pack stopped the ${operation}${before}:\n${listed.join("\n")}`);
  }
  const errors = observation.errors.length > 0 ? observation.errors : [engineMessage(failure)];
  const reasons = [...errors, ...observation.standardError.filter((line) => line !== "").slice(-shownErrorLines)];
  throw new UserError(
    `The ${operation} failed:\n${reasons.map((reason) => `  ${reason.replaceAll("\n", "\n  ")}`).join("\n")}`,
  );
}

/** Enough for an error of Node with its stack trace. */
const shownErrorLines = 30;

const again = "The next run settles what was under way and goes on from there.";

/** The Automation API's error repeats the whole output. The reason is at its start, in the standard error. */
function engineMessage(failure: unknown): string {
  const text = failure instanceof Error ? failure.message : String(failure);
  const killed = /was killed with (SIG\w+)/.exec(text);
  if (killed) return `Pulumi's engine was killed (${killed[1]}). ${again}`;
  const [, afterStandardError] = text.split("\n stderr: ");
  const [standardError = text] = (afterStandardError ?? text).split(
    /\n err\?: |^(?:Previewing|Updating|Refreshing|Destroying)\b/m,
  );
  return standardError.replace(/^Command failed with exit code .*\n/, "").trim();
}

/** Time for a failed program to end by itself. */
const stuckMilliseconds = 10_000;

/** Ctrl-C lets the engine finish what is under way; a second one drops it. This process ends after the engine. */
function onInterrupt(): { signal: AbortSignal; happened(): boolean; end(): void } {
  const controller = new AbortController();
  let count = 0;
  const interrupt = (signal: NodeJS.Signals): void => {
    count += 1;
    screen.log("Cancelling: what is under way comes to its end; Ctrl-C again drops it.");
    // A terminal sends Ctrl-C to the engine too, which wouldn't wait after a second signal.
    if (signal === "SIGTERM" || !process.stdin.isTTY) controller.abort();
  };
  const signals = ["SIGINT", "SIGTERM"] as const;
  for (const signal of signals) process.on(signal, interrupt);
  // After an error inside an apply, some resources wait forever. The engine then finishes what is under way.
  let stuck: NodeJS.Timeout | undefined;
  const reject = (): void => void (stuck ??= setTimeout(() => controller.abort(), stuckMilliseconds));
  process.on("unhandledRejection", reject);
  return {
    signal: controller.signal,
    happened: () => count > 0,
    end: () => {
      clearTimeout(stuck);
      process.off("unhandledRejection", reject);
      for (const signal of signals) process.off(signal, interrupt);
    },
  };
}
