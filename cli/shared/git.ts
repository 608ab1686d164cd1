import { spawnSync } from "node:child_process";
import { UserError } from "./errors";

/** What git prints. @throws UserError with its message if it fails */
export function git(folder: string, argv: readonly string[], input = ""): string {
  const options = { cwd: folder, input, encoding: "utf8", maxBuffer: Infinity } as const;
  const { pid, status, stdout, stderr } = spawnSync("git", argv, options);
  if (status === 0) return stdout;
  throw new UserError(pid ? stderr.trim() || stdout.trim() : "git is not on PATH: install it");
}

/** The same for a question whose answer may be "none": the text is empty if git fails, or isn't installed. */
export function askGit(folder: string, argv: readonly string[], input = ""): string {
  try {
    return git(folder, argv, input);
  } catch {
    return "";
  }
}

/** The paths that a command prints with `-z`. */
export const pathsIn = (output: string): string[] => output.split("\0").filter((path) => path !== "");
