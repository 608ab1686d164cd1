export { UserError } from "../../stack-file/errors";

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Ends a command: with the error's message, or with its stack trace if OMEGA_DEBUG is set. */
export function fail(error: unknown): void {
  console.error(process.env.OMEGA_DEBUG === undefined ? messageOf(error) : error);
  process.exitCode = 1;
}

export function warnAbout(warnings: readonly string[]): void {
  for (const warning of warnings) console.warn(`warning: ${warning}`);
}

/** Name of the package that Node couldn't find. */
export const missingPackage = (error: unknown): string | undefined =>
  /^(?:Error: )?Cannot find (?:module|package) '((?:@[^/']+\/)?\w[^/']*)/.exec(messageOf(error))?.[1];
