/** Entries of `omega:images` that only the rehearsal's copy of a stack file has. */

import { join } from "node:path";
import { readFileIfExists, writePrivateFile } from "../../shared/files";
import { usesKey } from "../../../stack-file/images";
import { type Stack, withImages } from "../../../stack-file/stack";
import { filtered, type Settings } from "../../../stack-file/values";

const fileIn = (workDirectory: string): string => join(workDirectory, "images.json");

export function keepImages(workDirectory: string, entries: Readonly<Record<string, string>>): void {
  writePrivateFile(fileIn(workDirectory), JSON.stringify(entries));
}

/** A stack's own configuration with those of the last run, except the ones that it no longer names. */
export function withKeptImages(workDirectory: string, config: Settings, { images }: Stack): Settings {
  const kept: unknown = JSON.parse(readFileIfExists(fileIn(workDirectory)) ?? "{}");
  return withImages(
    config,
    filtered(kept, (key) => usesKey(images, key)),
  );
}
