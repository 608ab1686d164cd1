import { existsSync, writeFileSync } from "node:fs";
import { messageOf, Refusal, refusalCode } from "./errors";
import { realSystem, type System } from "./system";

/** It succeeds by returning, and only after it has seen the result that it is for. */
export type Program = (system: System) => Promise<void>;

/** A failed update shows this file. */
const terminationLog = "/dev/termination-log";

/** Runs a program as a container's process. */
export async function start(program: Program): Promise<void> {
  // The first process of a container ignores the signal otherwise.
  process.on("SIGTERM", () => process.exit(143));
  // Node would end with 0 if a promise never settled.
  process.exitCode = 1;
  try {
    await program(realSystem);
    process.exitCode = 0;
  } catch (error) {
    const message = `Error: ${messageOf(error)}`;
    console.error(message);
    if (existsSync(terminationLog)) writeFileSync(terminationLog, message.replaceAll("\n", " "));
    if (error instanceof Refusal) process.exitCode = refusalCode;
  }
}
