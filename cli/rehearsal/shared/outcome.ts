import { execFile, type ExecFileOptionsWithStringEncoding } from "node:child_process";

export interface Outcome {
  code: number;
  /** Standard output and standard error, as they came. */
  output: string;
}

/** Runs a program to its end, whatever its exit code. */
export function run(
  file: string,
  argv: string[],
  options: Partial<ExecFileOptionsWithStringEncoding> = {},
): Promise<Outcome> {
  return new Promise((resolve) => {
    let output = "";
    const child = execFile(file, argv, { encoding: "utf8", maxBuffer: 64 * 2 ** 20, ...options });
    child.stdout?.on("data", (chunk: string) => (output += chunk));
    child.stderr?.on("data", (chunk: string) => (output += chunk));
    child.on("error", (error) => resolve({ code: -1, output: `${output}${error.message}` }));
    child.on("close", (code) => resolve({ code: code ?? -1, output }));
  });
}
