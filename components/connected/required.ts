import { type ArgumentProblem, assertNoProblems } from "../shared/arguments";
import { isPending } from "../shared/inputs";
import { valueAt } from "../shared/stored-state";

/** Required arguments with sample values. A list's first entry stands for each of its entries. */
export type Example = string | readonly Example[] | { readonly [key: string]: Example };

/**
 * JavaScript programs and `plan` check no types.
 *
 * @throws pulumi.InputPropertiesError that names all that the example has and the arguments lack
 */
export function assertRequired(title: string, args: object, example: Example): void {
  assertNoProblems(title, missingIn(args, example, ""));
}

function missingIn(given: unknown, example: Example, path: string): ArgumentProblem[] {
  const fix = `e.g. ${JSON.stringify(example)}`;
  if (given === undefined || given === null) return [{ path, reason: `is missing: add it, ${fix}` }];
  if (typeof example === "string" || isPending(given)) return [];
  if (Array.isArray(example)) {
    if (!Array.isArray(given)) return [{ path, reason: `must be a list, ${fix}` }];
    return given.flatMap((entry, index) => missingIn(entry, example[0], `${path}[${index}]`));
  }
  const prefix = path === "" ? "" : `${path}.`;
  return Object.entries(example).flatMap(([key, inner]) => missingIn(valueAt(given, key), inner, `${prefix}${key}`));
}
