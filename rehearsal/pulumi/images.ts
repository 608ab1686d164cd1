/** Entries of `omega:images` that only the rehearsal's copy of a stack file has. */

import { join } from "node:path";
import { imageKeys, withImages } from "../../plan/images";
import { readFileIfExists, writePrivateFile } from "../../plan/shared/files";
import { projectRoot } from "../../plan/shared/paths";
import { withInherited } from "../../plan/stack-file";

const fileIn = (workDirectory: string): string => join(workDirectory, "images.json");

export function keepImages(workDirectory: string, entries: Readonly<Record<string, string>>): void {
  writePrivateFile(fileIn(workDirectory), JSON.stringify(entries));
}

/** A stack's own configuration with those of the last run, except the ones that it no longer names. */
export function withKeptImages(workDirectory: string, config: Record<string, unknown>): Record<string, unknown> {
  const kept = JSON.parse(readFileIfExists(fileIn(workDirectory)) ?? "{}") as Record<string, string>;
  const inherited = withInherited(projectRoot, config);
  const keys = imageKeys(inherited);
  return withImages(config, inherited, Object.fromEntries(Object.entries(kept).filter(([key]) => keys.includes(key))));
}
