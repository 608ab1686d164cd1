import { assertNoProblems } from "../shared/arguments";
import { pendingPaths } from "../shared/inputs";

/**
 * JavaScript programs and casts get past the types.
 *
 * @param paths of arguments that decide which resources exist, e.g. `name` or `vitess.backups.folder`
 * @param inputs paths within those that may be Outputs all the same
 * @throws pulumi.RunError that names each Output in them
 */
export function assertPlain(
  title: string,
  args: object,
  paths: readonly string[],
  inputs: readonly string[] = [],
): void {
  const isPlainArgument = (pending: string): boolean => {
    const general = `${pending.replace(/\[\d+\]/g, "")}.`;
    if (inputs.some((path) => general.startsWith(`${path}.`))) return false;
    return paths.some((path) => general.startsWith(`${path}.`) || path.startsWith(general));
  };
  const reason =
    "is an Output, but it decides which resources exist: pass a plain value, e.g. from the configuration, or await it first";
  const problems = pendingPaths(args)
    .filter(isPlainArgument)
    .map((path) => ({ path, reason }));
  assertNoProblems(title, problems);
}
