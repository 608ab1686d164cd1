import type { Difference } from "./plan-differences";
import { releases } from "./releases";

/** A line of tests/upgrades/differences.txt, which describes the format. */
interface Reason {
  line: number;
  /** Index of the release that made the change. It explains differences only from those before it. */
  madeBy: number;
  /** Alternatives for the stack, the kind, the name and what differs. */
  fields: { text: string; pattern: RegExp; isUsed: boolean }[][];
}

/** A difference between today's plan of a stack and a release's. */
export interface Found extends Difference {
  release: string;
  /** With its project's folder, e.g. `samples/dev`. */
  stack: string;
}

/** @param isPath whether it also stands for the paths below it */
function patternOf(text: string, isPath: boolean): RegExp {
  const source = text.replaceAll(/[.+?^${}()[\]\\]/g, "\\$&").replaceAll("*", ".*");
  return new RegExp(`^${source}${isPath ? "($|\\.)" : "$"}`);
}

function parsed(text: string): Reason[] {
  const sections = [...releases, "unreleased"];
  let madeBy = -1;
  return text.split("\n").flatMap((content, index): Reason[] => {
    if (/^(#|$)/.test(content)) return [];
    const [, section] = /^\[(\w+)\]$/.exec(content) ?? [];
    if (section !== undefined) madeBy = sections.indexOf(section);
    const columns = /^(\S+) +(\S+) +(\S+) +(\S+) +# \S/.exec(content)?.slice(1) ?? [];
    if (madeBy < 0 || (section === undefined && columns.length === 0)) {
      throw new Error(`line ${index + 1} is neither a release nor a reason below one: ${content}`);
    }
    const fields = columns.map((column, place) =>
      column.split("|").map((each) => ({ text: each, pattern: patternOf(each, place === 3), isUsed: false })),
    );
    return section === undefined ? [{ line: index + 1, madeBy, fields }] : [];
  });
}

/** Each loss of data, each difference without a reason, and each part of a reason that explains nothing. */
export function unexplained(differences: readonly Found[], reasonsText: string): string[] {
  const reasons = parsed(reasonsText);
  const problems = new Map<string, string>();
  for (const { release, stack, kind, name, what, detail, losesData } of differences) {
    const values = [stack, kind, name, what];
    const matching = reasons
      .filter(({ madeBy }) => madeBy > releases.indexOf(release))
      .map(({ fields }) =>
        fields.map((field, place) => field.filter(({ pattern }) => pattern.test(values[place] ?? ""))),
      )
      .filter((fields) => fields.every((field) => field.length > 0));
    for (const alternative of matching.flat(2)) alternative.isUsed = true;
    if (matching.length > 0 && losesData !== true) continue;
    const problem = `${losesData === true ? "loses data" : "has no reason"} since ${release}: ${values.join(" ")} (${detail})`;
    // One example stands for all resources of a kind, the newest release's.
    problems.set(losesData === true ? problem : `${kind} ${what}`, problem);
  }
  const unused = reasons.flatMap(({ line, fields }) => {
    const texts = fields.flat().flatMap(({ text, isUsed }) => (isUsed ? [] : [text]));
    return texts.length === 0 ? [] : [`line ${line} explains nothing with: ${texts.join(" ")}`];
  });
  return [...problems.values(), ...unused];
}
