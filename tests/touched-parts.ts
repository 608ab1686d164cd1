// Prints the long parts that cover the changes since a commit. Changes that aren't committed count too.

import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { projectRoot } from "../cli/shared/paths";
import { filesOf, levels, longParts, type Part } from "./parts";

/** A part's test files, and the files of tests/ that they import. */
function testFilesOf(part: Part): Set<string> {
  const files = new Set(filesOf(part).map((name) => `tests/e2e/${name}.test.ts`));
  for (const file of files) {
    const source = readFileSync(join(projectRoot, file), "utf8");
    for (const [, name = ""] of source.matchAll(/(?:from (?="\.)|__dirname, )"(.*?)(?:\.ts)?"/g)) {
      const path = join(dirname(file), `${name}.ts`);
      if (path.startsWith("tests/") && existsSync(join(projectRoot, path))) files.add(path);
    }
  }
  return files;
}

/** The parts of a release that cover one of these files, each with the first such file. */
export function partsCovering(changed: readonly string[]): Map<string, string> {
  const found = new Map<string, string>();
  for (const [name, part] of Object.entries(longParts)) {
    if (!levels.release?.includes(name)) continue;
    const own = testFilesOf(part);
    const file = changed.find((path) => own.has(path) || part.paths.some((start) => path.startsWith(start)));
    if (file !== undefined) found.set(name, file);
  }
  return found;
}

function listedByGit(command: string, ...argv: string[]): string[] {
  return execFileSync("git", [command, "-z", ...argv], { cwd: projectRoot, encoding: "utf8" }).split("\0");
}

function printPartsSince(commit: string): void {
  const base = spawnSync("git", ["merge-base", "--", commit, "HEAD"], { cwd: projectRoot, encoding: "utf8" });
  if (base.status !== 0) {
    console.error(`SINCE: "${commit}" is no commit of this history. Name a branch or a commit, such as HEAD~3.`);
    process.exitCode = 1;
    return;
  }
  const edited = listedByGit("diff", "--name-only", "--no-renames", base.stdout.trim());
  const added = listedByGit("ls-files", "--others", "--exclude-standard");
  const parts = partsCovering([...edited, ...added]);
  for (const [name, file] of parts) console.log(`${name}: ${file}`);
  const command = `make test-long PART=${[...parts.keys()].join(",")}`;
  console.log(parts.size > 0 ? command : `No long part covers the changes since ${commit}.`);
}

if (require.main === module) printPartsSince(process.argv[2] ?? "main");
