import { lineOf } from "../../stack-file/errors";
import { inFile } from "../../stacks/reporter";
import { validate } from "../../stacks/validation";

/** Those warnings of the builder's rules about valid sections that match the pattern. Nothing is planned. */
export function ruleWarnings(given: Record<string, unknown>, pattern: RegExp): string[] {
  const { sections, errors, findings } = validate(given, []);
  if (sections === undefined || findings === undefined) throw new Error(JSON.stringify(errors));
  const lines = inFile(sections, findings.warnings).map(lineOf);
  return lines.filter((line) => pattern.test(line));
}
