import { type ChildProcessWithoutNullStreams, spawn, type SpawnOptions } from "node:child_process";
import type { LiveObject } from "../../components/kubernetes/live";
import { UserError } from "../shared/errors";

interface Ended {
  code: number;
  output: string;
  errors: string;
}

/** Runs a program to its end. Streams that are pipes are collected. */
export function runProgram(program: string, argv: string[], options: SpawnOptions = {}, input = ""): Promise<Ended> {
  return new Promise((resolve, reject) => {
    const child = spawn(program, argv, { env: process.env, ...options });
    const texts = { output: "", errors: "" };
    child.stdout?.setEncoding("utf8").on("data", (text: string) => (texts.output += text));
    child.stderr?.setEncoding("utf8").on("data", (text: string) => (texts.errors += text));
    child.stdin?.on("error", () => undefined).end(input);
    child.on("error", (error: NodeJS.ErrnoException) => {
      // After an abort, a child of the program may still hold the pipes, such as kubectl's plug-in for credentials.
      for (const stream of child.stdio) stream?.destroy();
      reject(error.code === "ENOENT" ? new UserError(`${program} is not on PATH: install it`) : error);
    });
    child.on("close", (code) => resolve({ code: code ?? 1, ...texts }));
  });
}

/** Long enough for a sign-in by kubectl's plug-in for credentials. */
const answerSeconds = 120;

/** kubectl on one namespace of one cluster. */
export class Kubectl {
  constructor(
    private readonly program: string,
    private readonly flags: readonly string[],
  ) {}

  in(namespace: string): Kubectl {
    return new Kubectl(this.program, [...this.flags, `--namespace=${namespace}`]);
  }

  /** Returns its exit code. By default it has this process' streams. */
  async show(argv: string[], options: SpawnOptions = {}): Promise<number> {
    return (await runProgram(this.program, [...this.flags, ...argv], { stdio: "inherit", ...options })).code;
  }

  /** Its streams are pipes, and Ctrl-C doesn't reach it. */
  start(argv: string[], env: NodeJS.ProcessEnv): ChildProcessWithoutNullStreams {
    return spawn(this.program, [...this.flags, ...argv], { env, detached: true });
  }

  /**
   * Returns what it prints.
   *
   * @param options `signal` ends it. Default: after two minutes
   * @throws UserError with its message
   */
  async ask(argv: string[], options: SpawnOptions = {}, input = ""): Promise<string> {
    // With --request-timeout kubectl would ignore a pod's ServiceAccount (kubernetes/kubernetes, issue 93474).
    const limited = { signal: AbortSignal.timeout(1000 * answerSeconds), ...options };
    const failure = (reason = "") => new UserError(`kubectl ${argv[0] ?? ""} failed: ${reason}`);
    const ended = runProgram(this.program, [...this.flags, ...argv], limited, input);
    const { code, output, errors } = await ended.catch((error: unknown) => {
      throw limited.signal?.aborted === true ? failure("the cluster didn't answer in time") : error;
    });
    if (code !== 0) throw failure(withoutLogLines(errors));
    return output;
  }

  /** What doesn't exist is left out. */
  async get<Found = LiveObject>(...argv: string[]): Promise<Found[]> {
    const text = await this.ask(["get", ...argv, "--ignore-not-found", "--output=json"]);
    if (text.trim() === "") return [];
    const found = JSON.parse(text) as Found & { items?: Found[] };
    return found.items ?? [found];
  }
}

/** kubectl logs each failed attempt before its error. The other lines may be those of a sign-in's command, such as `aws`. */
function withoutLogLines(errors: string): string {
  const lines = errors.trim().split("\n");
  const messages = lines.filter((line) => line !== "" && !/^[IWE]\d{4} /.test(line));
  return [...new Set(messages.length > 0 ? messages : lines.slice(-1))].join("\n");
}
