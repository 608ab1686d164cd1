import { basename } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { PulumiFn } from "@pulumi/pulumi/automation";
import { type EntryPoint, entryPointOf } from "./entry-point";
import { loadAnew } from "./load";
import { UserError } from "./shared/errors";
import { isRecord } from "./shared/records";

/**
 * A folder's Pulumi program, which runs in this process. Its modules are evaluated again for each run, like in a new process of
 * the language host: a second run must not see the first one's resources. It changes to the program's folder.
 */
export function loadProgram(directory: string): PulumiFn {
  const entryPoint = entryPointOf(directory);
  return async () => {
    process.chdir(entryPoint.folder);
    const before = pendingWork();
    const exported = exportOf(entryPoint, await loadAnew(entryPoint.file, entryPoint.isModule));
    if (typeof exported === "function") return (exported as PulumiFn)();
    // The language host lets a program run until it has nothing left to do, also if it exports no promise of that.
    const deadline = Date.now() + longestMilliseconds;
    while (pendingWork() > before && Date.now() < deadline) await sleep(5);
    return exported as Awaited<ReturnType<PulumiFn>>;
  };
}

/** For a program that never ends, such as one with an interval. */
const longestMilliseconds = 60_000;

/** Timers, and requests to files, networks and other processes. */
const pendingWork = (): number =>
  process
    .getActiveResourcesInfo()
    .filter((kind) => /^(Timeout|Immediate|FS|File|Close|Get|TCP|Connect|Process)/.test(kind)).length;

/** What Pulumi takes of a module: a function to call, or the outputs. */
function exportOf({ file, isModule }: EntryPoint, module: unknown): unknown {
  if (!isRecord(module) || !("default" in module)) return module;
  if (isModule) {
    if (Object.keys(module).length === 1) return module.default;
    throw new UserError(
      `${basename(file)}: has a default export and named exports, which Pulumi refuses. Keep one kind`,
    );
  }
  if (typeof module.default !== "function") return module;
  throw new UserError(
    `${basename(file)}: its default export is a function that Pulumi never calls, so an update would delete what it creates. ` +
      'Write `export = ` in place of `export default`, or set "type": "module" in package.json',
  );
}
