import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { asProgram, followOwnWork, isInProgram, ownWork } from "./own-work";
import { UserError, warnAbout } from "../shared/errors";

/** One run of a program. */
export interface Run {
  /** Resolves when the program's outputs have. */
  start: () => Promise<unknown>;
  /** Resolves when no call to the engine, or to its mocks, is under way. */
  registered: () => Promise<unknown>;
  /** Ends the wait, for a program that has failed. */
  signal: AbortSignal;
  /** A real engine may take long for a resource, which doesn't count towards the timeout. */
  hasEngine: boolean;
}

let isAlone = false;
/** Programs that have failed, or still run. */
let unfinished = 0;

/**
 * Says that this process does nothing else while a program runs. A program then ends exactly as under Pulumi's language host: when
 * Node's event loop is empty. Otherwise its work is told from the rest with async hooks.
 */
export function leaveProcessToPrograms(): void {
  isAlone = true;
}

/** Whether a program's work may keep this process alive after a failure. A program whose engine has died neither fails nor ends. */
export const hasAbandonedProgram = (): boolean => unfinished > 0;

/**
 * Runs a program until it has nothing left to do, also if it exports no promise of that.
 *
 * @throws UserError if it doesn't end, or ends before its resources and outputs are known
 */
export async function runToEnd(run: Run): Promise<void> {
  const seconds = timeoutSeconds();
  const over = new AbortController();
  const signal = AbortSignal.any([run.signal, over.signal]);
  const fail = (reason: unknown): void => over.abort(reason);
  const aborted = new Promise<never>((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
  const { exitCode } = process;
  const listeners = process.rawListeners("beforeExit");
  const ownListeners = () => process.rawListeners("beforeExit").filter((each) => !listeners.includes(each));
  const undos = [refuseExit(fail), limitTime(run, seconds, fail)];
  // After a failure the SDK still waits for calls to an engine, whose inputs may come from the program's timers.
  if (!isAlone) undos.push(followOwnWork(!run.hasEngine));

  const ended = async (): Promise<void> => {
    const outputs = asProgram(run.start);
    outputs.catch(fail);
    const complete = () => Promise.all([outputs, run.registered()]);
    // The language host leaves one round to the program's listeners, and tells the engine in the second.
    for (let round = 1; round <= 2; round++) {
      if (isAlone) await new Promise((next) => process.once("beforeExit", next));
      else {
        await Promise.race([untilIdle(complete, signal), ...(run.hasEngine ? [] : [untilStalled(signal)])]);
        for (const listener of ownListeners()) asProgram(() => listener.call(process, 0) as unknown);
      }
      await nextTurn();
    }
    if (!isAlone) await untilIdle(complete, signal);
    else if (await isPending(complete())) throw new UserError(`the program never ends: it ${waitsForPromise}`);
    if (process.exitCode && process.exitCode !== exitCode) {
      throw new UserError(`the program set process.exitCode to ${process.exitCode}, which is a failure for Pulumi`);
    }
  };
  unfinished += 1;
  try {
    await Promise.race([ended(), aborted]);
    unfinished -= 1;
  } finally {
    for (const undo of undos) undo();
    for (const listener of ownListeners()) process.off("beforeExit", listener as () => void);
    over.abort();
  }
}

/** Two turns in a row, because a handle that is being closed gets its callback at the end of a turn. */
async function untilIdle(complete: () => Promise<unknown>, signal: AbortSignal): Promise<void> {
  for (let idleTurns = 0; idleTurns < 2;) {
    await complete();
    await nextTurn();
    idleTurns = ownWork().length > 0 || (await isPending(complete())) ? 0 : idleTurns + 1;
    if (idleTurns === 0) await sleep(5, undefined, { signal });
  }
}

/**
 * Ends when the program has had no work for two seconds. Node would run out of work then, and call the listeners of `beforeExit`, which
 * may settle what the program's outputs wait for.
 */
async function untilStalled(signal: AbortSignal): Promise<void> {
  for (let idleTicks = 0; idleTicks < 2 * ticksPerSecond;) {
    await sleep(1000 / ticksPerSecond, undefined, { signal });
    idleTicks = ownWork().length > 0 ? 0 : idleTicks + 1;
  }
}

/** Whether it needs more than other promises to settle. */
async function isPending(promise: Promise<unknown>): Promise<boolean> {
  // From within a promise's callback, the next tick comes after all of them.
  await Promise.resolve();
  return Promise.race([promise.then(() => false), new Promise<boolean>((next) => process.nextTick(next, true))]);
}

/** It would end this process, with a program's resources half registered. Returns how to undo that. */
function refuseExit(fail: (reason: unknown) => void): () => void {
  // eslint-disable-next-line @typescript-eslint/unbound-method -- it is put back as it was
  const { exit } = process;
  process.exit = (code) => {
    // Node takes an explicit undefined for 0.
    if (!isAlone && !isInProgram()) return exit.call(process, code ?? process.exitCode);
    const error = new UserError(
      `the program calls process.exit(${code ?? ""}), so Pulumi may miss resources. Let it end by itself, or throw an error`,
    );
    fail(error);
    throw error;
  };
  return () => void (process.exit = exit);
}

function timeoutSeconds(): number {
  const given = process.env.OMEGA_PROGRAM_TIMEOUT || "300";
  if (Number(given) > 0) return Number(given);
  throw new UserError(`OMEGA_PROGRAM_TIMEOUT: "${given}" must be a number of seconds above 0`);
}

const ticksPerSecond = 10;

/** Counts ticks and reads no clock, so that a large stack's computing on a busy machine isn't waiting. Returns how to stop. */
function limitTime({ hasEngine, registered }: Run, seconds: number, fail: (reason: unknown) => void): () => void {
  let ticks = 0;
  let isRegistering = false;
  const timer = setInterval(() => {
    if (isRegistering) return;
    if (hasEngine) {
      isRegistering = true;
      void registered().then(() => (isRegistering = false));
    }
    ticks += 1;
    if (ticks === Math.ceil((seconds * ticksPerSecond) / 10)) {
      warnAbout([`the program still waits for ${awaited() ?? "a promise"}. Its timeout is ${seconds} s`]);
    }
    if (ticks >= seconds * ticksPerSecond) fail(timeoutError(seconds));
  }, 1000 / ticksPerSecond);
  // Only a plan beside other work needs it to keep the process alive.
  if (isAlone || hasEngine) timer.unref();
  return () => clearInterval(timer);
}

const waitsForPromise = "waits for a promise that nothing resolves. Resolve or reject it in every case";

function timeoutError(seconds: number): UserError {
  const work = awaited();
  const cause =
    work === undefined
      ? waitsForPromise
      : `waits for ${work}, and so would Pulumi. Clear, close or unref() what it no longer needs`;
  return new UserError(
    `the program hasn't ended after ${seconds} s: it ${cause}. If it is only slow, set OMEGA_PROGRAM_TIMEOUT to more seconds`,
  );
}

/** By the types of async hooks, and those of `process.getActiveResourcesInfo`. */
const kinds: [RegExp, string][] = [
  [/^(Timeout|Immediate)/, "a timer or interval"],
  [/Server/i, "a server"],
  [/^(TCP(Socket)?|UDP)Wrap/i, "a connection"],
  [/^Process/i, "a child process"],
  [/^(Worker|MessagePort)/i, "a worker thread"],
  [/^(FSEvent|StatWatcher)/i, "a file watcher"],
  [/Req|Query|Connect|ZLIB/i, "a request"],
];

function awaited(): string | undefined {
  const types = isAlone ? process.getActiveResourcesInfo() : ownWork();
  const names = kinds.filter(([pattern]) => types.some((type) => pattern.test(type))).map(([, name]) => name);
  // An event loop with nothing in it would have ended.
  return names.join(" and ") || (isAlone || types.length > 0 ? "work in the background" : undefined);
}
