/** Pulumi doesn't tell a program which packs run beside it. So the pack leaves a file, named by its engine's port and its own process. */

import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import type { PackSettings } from "./pack-settings";

const folder = (): string => join(process.env.PULUMI_HOME || join(homedir(), ".pulumi"), "omega-policies");

const portOf = (address: string): string | undefined => /^[\w.]+:(\d+)$/.exec(address)?.[1];

/** Says that this process checks the stack of the engine that started it. */
export function announcePack({ enforceVersion }: PackSettings): void {
  try {
    const port = commandLine().map(portOf).find(Boolean);
    if (port === undefined) return;
    mkdirSync(folder(), { recursive: true, mode: 0o700 });
    // The engine kills its packs, so each one removes the files of those before it.
    const stale = readdirSync(folder()).filter((file) => !isRunning(file));
    for (const file of stale) rmSync(join(folder(), file), { force: true });
    writeFileSync(join(folder(), `${port}-${process.pid}`), enforceVersion);
  } catch {
    // Without the file the program checks itself too.
  }
}

/** The `enforceVersion` of the pack that this engine runs. Undefined if it runs none. */
export function versionOfRunningPack(engine: string): string | undefined {
  try {
    const file = readdirSync(folder()).find((each) => each.startsWith(`${portOf(engine)}-`) && isRunning(each));
    return file === undefined ? undefined : readFileSync(join(folder(), file), "utf8");
  } catch {
    return undefined;
  }
}

/** Pulumi's runner removes the engine's address from `process.argv`. */
function commandLine(): string[] {
  // A report would otherwise look up the host name of each socket.
  Reflect.set(process.report, "excludeNetwork", true);
  const { header } = process.report.getReport() as { header: { commandLine: string[] } };
  return header.commandLine;
}

function isRunning(file: string): boolean {
  try {
    return process.kill(Number(file.split("-")[1]), 0);
  } catch {
    return false;
  }
}
