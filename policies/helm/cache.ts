/** Keeps charts as their repositories serve them. What Helm renders is never kept, because it has the release's secrets. */

import { createHash, randomUUID } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";

const keptDays = 30;

const folder = (): string => resolve(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "omega-policies/charts");

/**
 * The path of a chart's archive.
 *
 * @param identity what tells this chart from all others, without credentials
 */
export function cached(identity: readonly string[], download: () => string): string {
  const path = join(folder(), `${createHash("sha256").update(JSON.stringify(identity)).digest("hex")}.tgz`);
  if (existsSync(path) && !isOld(path)) return path;
  const archive = download();
  try {
    mkdirSync(folder(), { recursive: true, mode: 0o700 });
    removeOld();
    // Another check may read the cache at the same time.
    const partial = `${path}.${randomUUID()}`;
    copyFileSync(archive, partial);
    renameSync(partial, path);
  } catch {
    // Without a cache the next check downloads the chart again.
  }
  return archive;
}

const isOld = (path: string): boolean => statSync(path).mtimeMs < Date.now() - keptDays * 86_400_000;

function removeOld(): void {
  for (const path of readdirSync(folder()).map((file) => join(folder(), file))) {
    if (isOld(path)) rmSync(path, { force: true });
  }
}
