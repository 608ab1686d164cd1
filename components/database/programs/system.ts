import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

export interface HttpRequest {
  method: string;
  url: string;
  headers?: Record<string, string>;
  body?: string | undefined;
}

export interface HttpResponse {
  status: number;
  text: string;
}

/** All that a Job's program does outside its process. Tests replace it to make each call fail. */
export interface System {
  env: Record<string, string | undefined>;
  /** @returns the standard output @throws if the command fails, or hasn't ended in time */
  run(file: string, args: string[], timeoutSeconds: number): Promise<string>;
  /** @throws if the whole response hasn't come in time */
  send(request: HttpRequest, timeoutSeconds: number): Promise<HttpResponse>;
  readFile(path: string): string;
  writeFile(path: string, text: string): void;
  /** Seconds since 1970. */
  now(): number;
  pause(seconds: number): Promise<void>;
  log(line: string): void;
}

const keptErrorCharacters = 1000;

/** The cause may be at either end: Vitess prints all statements of a migration after it. */
function bothEnds(text: string): string {
  if (text.length <= 2 * keptErrorCharacters) return text;
  return `${text.slice(0, keptErrorCharacters)} … ${text.slice(-keptErrorCharacters)}`;
}

/** Its errors leave out the standard output, which may have a table's rows. */
function run(file: string, args: string[], timeoutSeconds: number): Promise<string> {
  const options = { timeout: timeoutSeconds * 1000, killSignal: "SIGKILL", maxBuffer: Infinity } as const;
  return new Promise((resolve, reject) => {
    execFile(file, args, options, (error, stdout, stderr) => {
      if (error === null) return resolve(stdout);
      if (error.killed) return reject(new Error(`${file} hasn't ended in ${timeoutSeconds} seconds`));
      const reason = bothEnds(stderr.trim());
      reject(new Error(`${file} ended with ${String(error.code ?? error.signal)}: ${reason}`));
    });
  });
}

async function send({ url, ...request }: HttpRequest, timeoutSeconds: number): Promise<HttpResponse> {
  const response = await fetch(url, { ...request, signal: AbortSignal.timeout(timeoutSeconds * 1000) });
  return { status: response.status, text: await response.text() };
}

export const realSystem: System = {
  env: process.env,
  run,
  send,
  readFile: (path) => readFileSync(path, "utf8"),
  writeFile: (path, text) => writeFileSync(path, text),
  now: () => Date.now() / 1000,
  pause: (seconds) => sleep(seconds * 1000),
  log: console.log,
};
