import { basename } from "node:path";
import type { PulumiFn } from "@pulumi/pulumi/automation";
import * as runtime from "@pulumi/pulumi/runtime";
import { type EntryPoint, entryPointOf } from "./entry-point";
import { loadAnew } from "./load";
import { UserError } from "../shared/errors";
import { isRecord } from "../shared/records";

const loaded = new WeakSet<PulumiFn>();

/**
 * A folder's Pulumi program, which runs in this process. Its modules are evaluated again for each run, like in a new process of
 * the language host: a second run must not see the first one's resources. It changes to the program's folder.
 */
export function loadProgram(directory: string): PulumiFn {
  const entryPoint = entryPointOf(directory);
  const program: PulumiFn = async () => {
    process.chdir(entryPoint.folder);
    const exported = exportOf(entryPoint, await loadAnew(entryPoint.file, entryPoint.isModule));
    return typeof exported === "function" ? (exported as PulumiFn)() : (exported as Awaited<ReturnType<PulumiFn>>);
  };
  loaded.add(program);
  return program;
}

/** A folder's program must run to its end, with `runToEnd`. An inline program has ended when its function has. */
export const isLoaded = (program: PulumiFn): boolean => loaded.has(program);

/** Resolves when the SDK has no call to the engine under way. Its types leave this function out. */
export const registered = (): Promise<void> => (runtime as unknown as { waitForRPCs(): Promise<void> }).waitForRPCs();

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
