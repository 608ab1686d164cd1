/** The line of a program's last output that best says why it ended. Runtimes print a stack trace or their version after the error. */
export function errorLine(output: string): string {
  const lines = output.trim().split("\n");
  const errors = lines.filter((line) =>
    /^(?:Exception in thread "[^"]*" )?(?:[\w.]*(?:Error|Exception)|panic)\b/.test(line),
  );
  return errors.at(-1) ?? lines.at(-1) ?? "";
}
