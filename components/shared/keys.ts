import type { ArgumentProblem } from "./arguments";
import { suggestion } from "./suggestion";

/** Keys that look like one of the known ones. Types don't find them in JavaScript, in a plan, or in an object that a variable holds. */
export function misspeltKeys(at: string, given: object, known: readonly string[]): ArgumentProblem[] {
  return Object.keys(given).flatMap((key) => {
    const near = known.includes(key) ? undefined : suggestion(key, known);
    return near === undefined ? [] : { path: `${at}.${key}`, reason: `is ignored: did you mean ${near}?` };
  });
}
