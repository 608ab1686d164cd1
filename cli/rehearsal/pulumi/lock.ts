import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../../shared/errors";
import type { RehearsalPaths } from "../shared/paths";
import { inProject } from "../../plan/project";
import type { Session } from "./session";

/** @throws UserError if an engine is using the stack */
export function refuseSecondRun(paths: RehearsalPaths, stackName: string): void {
  const running = lockHolders(paths, stackName).find(isPulumi);
  if (running === undefined) return;
  throw new UserError(
    `another run is at work on stack ${stackName} (process ${running}): wait for it, or stop it with Ctrl-C`,
  );
}

/** Removes the lock of a killed engine, which would block the next one. */
export async function removeStaleLock(paths: RehearsalPaths, { stack }: Session): Promise<void> {
  refuseSecondRun(paths, stack.name);
  if (lockHolders(paths, stack.name).length > 0) await stack.cancel();
}

function lockHolders(paths: RehearsalPaths, stackName: string): number[] {
  const folder = join(paths.state, ".pulumi", "locks", "organization", inProject(stackName));
  // Each lock has a second file with its attributes.
  const locks = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith(".json")) : [];
  return locks.map((file) => (JSON.parse(readFileSync(join(folder, file), "utf8")) as { pid: number }).pid);
}

/** The process id may now belong to another program, or to a zombie. */
function isPulumi(pid: number): boolean {
  try {
    const argv = ["-o", "stat=", "-o", "comm=", "-p", String(pid)];
    const [state = "", command = ""] = execFileSync("ps", argv, { encoding: "utf8", stdio: "pipe" })
      .trim()
      .split(/\s+/);
    return command.includes("pulumi") && !state.startsWith("Z");
  } catch {
    return false;
  }
}
