import { readFileSync } from "node:fs";
import { join } from "node:path";
import { globSync } from "tinyglobby";
import { packageRoot } from "../cli/shared/paths";

export const readSource = (file: string): string => readFileSync(join(packageRoot, file), "utf8");

/** A line of .gitignore as a glob. Only a slash before its end ties it to the top level. */
function globOf(line: string): string {
  const path = line.replace(/\/$/, "");
  return path.includes("/") ? path.replace(/^\//, "") : `**/${path}`;
}

const ignore = [".git", ...readSource(".gitignore").trim().split("\n").map(globOf)];

/** The repository's files that match a glob. It doesn't ask git, because a source archive has no `.git`. */
export const sourceFiles = (...globs: string[]): string[] =>
  globSync(globs, { cwd: packageRoot, dot: true, ignore }).sort();
