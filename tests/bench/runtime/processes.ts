import { type ChildProcess, fork } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { bundleWith, type Library } from "../../harness/libraries";
import type { Counts } from "./meter";

export type Contender = Library | "kafkajs" | "platformatic" | "graphile-worker" | "fastify" | "node:http";

export const isLibrary = (name: Contender): name is Library => name === "current" || name === "0.3.0";

/** Measured processes that work together. */
export class Processes {
  private constructor(private readonly children: ChildProcess[]) {}

  /** @param environments one for each process */
  static async start(node: string, work: string, contender: Contender, environments: object[]): Promise<Processes> {
    const program = bundleWith(isLibrary(contender) ? contender : "current", join(__dirname, "contenders.ts"));
    const name = isLibrary(contender) ? "library" : contender;
    const options = { execPath: node, execArgv: ["--no-warnings"] };
    const children = environments.map((env) => fork(program, [work, name], { ...options, env: { ...env } }));
    await Promise.all(children.map(answerOf));
    return new Processes(children);
  }

  /** Sums of all processes, with the seconds and the whole machine's CPU time. */
  async ask(message = "read"): Promise<Counts> {
    const answers = await this.answers(message);
    const machine = cpus().reduce(
      (sum, { times }) => sum + 1_000 * (times.user + times.nice + times.sys + times.irq),
      0,
    );
    const sums: Counts = { seconds: performance.now() / 1_000, machine, ...serversCpu() };
    for (const [name, value] of answers.flatMap((answer) => Object.entries(answer)))
      sums[name] = (sums[name] ?? 0) + value;
    return sums;
  }

  /** What the processes do meanwhile. */
  async during(work: () => Promise<unknown>): Promise<Counts> {
    const before = await this.ask();
    await work();
    return Object.fromEntries(Object.entries(await this.ask()).map(([name, sum]) => [name, sum - (before[name] ?? 0)]));
  }

  /** Returns after so many operations, or seconds. */
  async until(done: number, seconds: number): Promise<void> {
    const end = performance.now() + 1_000 * seconds;
    const sum = async () => (await this.answers("read")).reduce((all, own) => all + (own.done ?? 0), 0);
    while (performance.now() < end && (await sum()) < done) await sleep(100);
  }

  private answers(message: string): Promise<Counts[]> {
    return Promise.all(this.children.map((child) => (child.send(message), answerOf(child))));
  }

  async stop(): Promise<void> {
    const ended = this.children.map((child) => new Promise((resolve) => child.once("exit", resolve).disconnect()));
    await Promise.all(ended);
  }
}

/** Microseconds of all brokers and PostgreSQL servers on this machine, with their processes that have ended. */
function serversCpu(): Counts {
  const sums = { kafka: 0, postgres: 0 };
  for (const pid of readdirSync("/proc").filter((name) => /^\d+$/.test(name))) {
    try {
      const [, name, rest = ""] = /\((java|postgres)\) (.*)/.exec(readFileSync(`/proc/${pid}/stat`, "utf8")) ?? [];
      for (const ticks of rest.split(" ").slice(11, 15))
        sums[name === "java" ? "kafka" : "postgres"] += 10_000 * Number(ticks);
    } catch {
      // It has just ended.
    }
  }
  return sums;
}

const answerOf = (child: ChildProcess): Promise<Counts> =>
  new Promise((resolve, reject) => {
    const fail = () => reject(new Error(`${child.spawnargs.slice(-2).join(" ")} has ended.`));
    child.once("exit", fail).once("message", (counts: Counts) => (child.off("exit", fail), resolve(counts)));
  });
