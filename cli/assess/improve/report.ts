import type { Improvement } from "./index";
import type { Advice, Suggestion } from "./advice";
import { dateOf, daySeconds } from "./queries";
import { aligned, markdownTable } from "../text";

const titles = ["whose", "setting", "now", "new", "days", "requests", "expected effect"];

const setting = (path: string) => path.replace(/^services\[\d+\]\.((dependencies|externalHosts)\[\d+\]\.)?/, "");

const row = (advice: Advice): string[] => [
  advice.of,
  setting(advice.path),
  String(advice.old),
  String(advice.new),
  `${advice.windowDays}${advice.isPreliminary ? " (preliminary)" : ""}`,
  advice.samples.toLocaleString("en-US"),
  advice.effect,
];

const suggested = ({ text, windowDays, isPreliminary }: Suggestion): string =>
  `${text} (${windowDays} days${isPreliminary ? ", preliminary" : ""})`;

const windowOf = ({ period: { days, end } }: Improvement): string =>
  `${dateOf(end - days * daySeconds)} to ${dateOf(end - daySeconds)} (UTC)`;

function sharedNote({ file, sharedWith }: Improvement): string[] {
  return sharedWith.length === 0
    ? []
    : [`${file} is also for ${sharedWith.join(", ")}: look at their metrics too before you apply the patch.`];
}

const nothing = ({ suggestions }: Improvement): string =>
  suggestions.length === 0 ? "Nothing to learn: no setting is better changed." : "No number is better changed.";

/** For a pull request: what changes, and what was measured. */
export function improvementReport(improvement: Improvement): string {
  const { stack, file, advice, kept, suggestions } = improvement;
  const code = (text: string) => `\`${text}\``;
  return [
    `# What metrics say about ${file}`,
    "",
    `Stack ${stack}, ${windowOf(improvement)}. The last day was for the check.`,
    "",
    advice.length === 0 ? nothing(improvement) : markdownTable(titles, advice.map(row)),
    "",
    ...sharedNote(improvement),
    ...(suggestions.length === 0 ? [] : ["", "## Not in the patch", ""]),
    ...suggestions.map((each) => `- ${each.of}, ${code(each.path)}: ${suggested(each)}`),
    ...(advice.length + suggestions.length === 0 ? [] : ["", "## Queries", ""]),
    ...[...advice, ...suggestions].flatMap(({ path, of, queries }) => [
      `${of}, ${code(path)}:`,
      "",
      "```promql",
      ...queries,
      "```",
      "",
    ]),
    ...(kept.length === 0 ? [] : ["", "## Left as it is", ""]),
    ...kept.map(({ path, of, reason }) => `- ${of}, ${code(path)}: ${reason}`),
    "",
  ].join("\n");
}

/** For the terminal. */
export function improvementSummary(improvement: Improvement, files: readonly string[]): string {
  const { advice, kept, suggestions, stack } = improvement;
  const patch = files.find((file) => file.endsWith(".patch"));
  return [
    `${stack}, ${windowOf(improvement)}`,
    "",
    ...(advice.length === 0
      ? [nothing(improvement)]
      : aligned([titles, ...advice.map(row)]).map((cells) => `  ${cells.join("  ")}`.trimEnd())),
    ...(suggestions.length === 0 ? [] : ["", "Not in the patch:"]),
    ...suggestions.map((each) => `  ${each.of}: ${suggested(each)}`),
    ...(kept.length === 0 ? [] : ["", "Left as it is:"]),
    ...kept.map(({ path, of, reason }) => `  ${of} ${setting(path)}: ${reason}`),
    "",
    ...sharedNote(improvement),
    ...files,
    ...(patch === undefined ? [] : [`Nothing is changed yet: git apply ${patch}`]),
  ].join("\n");
}
