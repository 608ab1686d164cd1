import { createHash, randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, rename, rm, stat, utimes, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Tool } from "./tool";

const heartbeatMilliseconds = 1_000;
const staleLockMilliseconds = 10_000;
/** Longer than a machine probably sleeps during a build. */
const staleRemainsMilliseconds = 6 * 3_600_000;

/** `OMEGA_TOOLCHAIN_DIR`, or `omega-toolchain` in the user's cache folder, so that all projects on a machine share it. */
export function cacheFolder(): string {
  const { OMEGA_TOOLCHAIN_DIR: own, XDG_CACHE_HOME: shared } = process.env;
  return resolve(own || join(shared || join(homedir(), ".cache"), "omega-toolchain"));
}

/** A changed recipe gets a new folder, like a new version. */
export function cachedFolder(name: string, tool: Tool): string {
  const recipe = createHash("sha256")
    .update(JSON.stringify(tool.sources.map((source) => source.recipe)))
    .digest("hex")
    .slice(0, 8);
  return join(cacheFolder(), name, `${tool.version}-${recipe}`);
}

/**
 * Fills a folder of the cache completely, or not at all. Other processes that need it wait. A lock of a sleeping machine may look
 * abandoned: then two processes fill the folder, and the first one to finish wins.
 *
 * @param make fills the given scratch folder, and returns the folder in it to keep
 * @returns whether this call created it
 */
export async function fill(target: string, make: (scratch: string) => Promise<string>): Promise<boolean> {
  if (existsSync(target)) return false;
  await mkdir(dirname(target), { recursive: true });
  const lock = `${target}.lock`;
  while (!(await takeLock(lock))) {
    await sleep(heartbeatMilliseconds / 2);
  }
  const heartbeat = setInterval(() => void touch(lock), heartbeatMilliseconds);
  const scratch = `${target}.partial-${randomUUID()}`;
  try {
    if (existsSync(target)) return false;
    await removeRemains(target);
    await mkdir(scratch);
    return await keep(await make(scratch), target);
  } finally {
    clearInterval(heartbeat);
    await rm(scratch, { recursive: true, force: true });
    await rm(lock, { force: true });
  }
}

async function takeLock(lock: string): Promise<boolean> {
  try {
    await writeFile(lock, "", { flag: "wx" });
    return true;
  } catch (error) {
    if (!hasCode(error, "EEXIST")) throw error;
  }
  if ((await age(lock)) > staleLockMilliseconds) await rm(lock, { force: true });
  return false;
}

async function touch(lock: string): Promise<void> {
  const now = new Date();
  // The lock is missing if another process took it for abandoned. The first one to finish wins.
  await utimes(lock, now, now).catch(() => undefined);
}

async function keep(made: string, target: string): Promise<boolean> {
  try {
    await rename(made, target);
    return true;
  } catch (error) {
    if (!hasCode(error, "ENOTEMPTY") && !hasCode(error, "EEXIST")) throw error;
    return false;
  }
}

/** Removes scratch folders of killed processes. */
async function removeRemains(target: string): Promise<void> {
  const prefix = `${basename(target)}.partial-`;
  for (const name of await readdir(dirname(target))) {
    const path = join(dirname(target), name);
    if (name.startsWith(prefix) && (await age(path)) > staleRemainsMilliseconds) {
      await rm(path, { recursive: true, force: true });
    }
  }
}

async function age(path: string): Promise<number> {
  const modified = await stat(path).catch(() => undefined);
  return modified === undefined ? 0 : Date.now() - modified.mtimeMs;
}

function hasCode(error: unknown, code: string): boolean {
  return typeof error === "object" && error !== null && "code" in error && error.code === code;
}
