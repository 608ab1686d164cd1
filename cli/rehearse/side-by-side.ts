import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { commandFile, projectRoot } from "../shared/paths";

export interface StackRun {
  stack: string;
  succeeded: boolean;
  /** Its error message. */
  error: string;
}

/**
 * Runs a command for several stacks, each in its own process, because a program uses the environment of one stack. A failed one
 * doesn't stop the others.
 *
 * @param command of `rehearse`, with its flags
 * @param parallel most processes at the same time
 * @param write gets each line, with the stack's name before it
 */
export async function sideBySide(
  command: readonly string[],
  stacks: readonly string[],
  parallel: number,
  write: (line: string) => void,
): Promise<StackRun[]> {
  const width = Math.max(0, ...stacks.map((stack) => stack.length));
  const waiting = [...stacks];
  const runs: StackRun[] = [];
  const interruption = forwardInterrupts();
  const work = async (): Promise<void> => {
    for (let stack = waiting.shift(); stack !== undefined; stack = waiting.shift()) {
      if (isCancelled) {
        runs.push({ stack, succeeded: false, error: "was not begun: the run was cancelled" });
        continue;
      }
      const prefix = `${stack.padEnd(width)} | `;
      runs.push(await runStack(command, stack, (line) => write(`${prefix}${line}`), interruption.children));
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(parallel, stacks.length) }, work));
  } finally {
    interruption.end();
  }
  return runs.sort((one, other) => stacks.indexOf(one.stack) - stacks.indexOf(other.stack));
}

type Children = Set<{ kill(signal: NodeJS.Signals): unknown }>;

function runStack(
  command: readonly string[],
  stack: string,
  write: (line: string) => void,
  children: Children,
): Promise<StackRun> {
  return new Promise((resolve) => {
    // The processes share the standard input, so each knows whether a terminal sends its signals to all.
    const child = spawn(process.execPath, [commandFile, "rehearse", ...command, `--stack=${stack}`, "--part"], {
      cwd: projectRoot,
      stdio: ["inherit", "pipe", "pipe"],
    });
    children.add(child);
    const errors: string[] = [];
    const writeFilled = (line: string): void => {
      if (line.trim() !== "") write(line);
    };
    createInterface({ input: child.stdout }).on("line", writeFilled);
    createInterface({ input: child.stderr }).on("line", (line) => {
      errors.push(line);
      writeFilled(line);
    });
    const end = (succeeded: boolean, error: string): void => {
      children.delete(child);
      resolve({ stack, succeeded, error });
    };
    child.on("error", ({ message }) => end(false, message));
    child.on("close", (code, signal) => {
      const said = errors.filter((line) => line.trim() !== "").join("\n");
      end(code === 0, said || `its process ended with ${signal ?? `code ${String(code)}`}`);
    });
  });
}

/** Once cancelled, no further process starts. */
let isCancelled = false;

/** A terminal sends Ctrl-C to all processes; other signals reach only this one. */
function forwardInterrupts(): { children: Children; end(): void } {
  const children: Children = new Set();
  const forward = (signal: NodeJS.Signals): void => {
    isCancelled = true;
    if (signal === "SIGTERM" || !process.stdin.isTTY) for (const child of children) child.kill(signal);
  };
  const signals = ["SIGINT", "SIGTERM"] as const;
  for (const signal of signals) process.on(signal, forward);
  return {
    children,
    end: () => {
      for (const signal of signals) process.off(signal, forward);
    },
  };
}
