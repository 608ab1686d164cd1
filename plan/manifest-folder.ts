import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { UserError } from "./shared/errors";
import { readFileIfExists } from "./shared/files";
import { applicationsFolder } from "./manifests";

/** First line of each file. It tells them from others'. */
const heading = "# Written by `omega-platform plan --manifests`. The next run overwrites it.\n";

/**
 * Makes the files the only ones of the folder.
 *
 * @throws UserError if it has files that this function didn't write
 */
export function writeManifests(folder: string, files: ReadonlyMap<string, string>): void {
  if (existsSync(folder) && !statSync(folder).isDirectory()) throw new UserError(`--manifests: ${folder} is no folder`);
  const existing = entriesOf(folder);
  const foreign = existing.filter((name) => readFileIfExists(join(folder, name))?.startsWith(heading) !== true);
  if (foreign.length > 0) {
    const more = foreign.length > 3 ? ` and ${foreign.length - 3} more` : "";
    throw new UserError(
      `--manifests: ${folder} contains ${foreign.slice(0, 3).join(", ")}${more}, which this command didn't write. Name a new folder`,
    );
  }
  for (const name of existing.filter((name) => !files.has(name))) rmSync(join(folder, name));
  for (const [name, text] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), heading + text);
  }
}

/** Paths of what is in the folder, and in the one for Applications. */
function entriesOf(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.name !== applicationsFolder || !entry.isDirectory()) return [entry.name];
    return readdirSync(join(folder, entry.name)).map((name) => join(entry.name, name));
  });
}
