// The lines at the end of a run that say what failed, and why. They may be all that is kept of a CI job's log.
import { stripVTControlCharacters } from "node:util";

/** One of the `testResults` that `jest --json` writes. */
interface FileResult {
  status: string;
  message: string;
  assertionResults: { status: string; fullName: string; failureMessages: string[] }[];
}

/** Characters that are kept of each end of a long reason. An error that quotes a program's log has its cause at the end. */
const endLength = 350;

/** @returns the error's message on one line, without its stack trace */
function reasonOf(error = "no reason given"): string {
  const lines = stripVTControlCharacters(error).split("\n");
  const message = lines.filter((line) => !/^\s+at /.test(line)).join(" ");
  const reason = message.replace(/\s+/g, " ").trim();
  return reason.length <= 2 * endLength ? reason : `${reason.slice(0, endLength)} … ${reason.slice(-endLength)}`;
}

/** One line for each reason: a `beforeAll` that throws fails all tests of its file. */
export function failureLines({ status, assertionResults, message }: FileResult): string[] {
  if (status !== "failed") return [];
  const titlesByReason = new Map<string, string[]>();
  for (const { fullName, failureMessages } of assertionResults.filter((test) => test.status === "failed")) {
    const reason = reasonOf(failureMessages[0]);
    titlesByReason.set(reason, [...(titlesByReason.get(reason) ?? []), fullName]);
  }
  const lines = [...titlesByReason].map(([reason, [first, ...others]]) =>
    others.length === 0 ? `${first}: ${reason}` : `${first}, and ${others.length} more: ${reason}`,
  );
  const outside = /Test suite failed to run\s+([^]*)/.exec(stripVTControlCharacters(message))?.[1];
  if (outside !== undefined || lines.length === 0) lines.push(`outside its tests: ${reasonOf(outside)}`);
  return lines;
}
