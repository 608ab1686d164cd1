import { policies, type Verdict } from "./rules";
import { count } from "./resources/values";

/** The violations of one policy, summarised. */
interface Line {
  policy: string;
  severity: string;
  level: string;
  count: number;
  resources: string[];
  fixes: string[];
}

const severities = ["critical", "high", "medium", "low"];

/** One line for each policy: mandatory ones first, then by severity. */
function summarize(verdicts: readonly Verdict[]): Line[] {
  const rank = ({ level, severity }: Line): number => (level === "mandatory" ? 0 : 10) + severities.indexOf(severity);
  return policies
    .flatMap(({ metadata }) => ["mandatory", "advisory"].map((level) => ({ metadata, level })))
    .flatMap(({ metadata, level }): Line[] => {
      const own = verdicts.filter((verdict) => verdict.policy === metadata.name && verdict.level === level);
      const [first] = own;
      if (first === undefined) return [];
      const resources = [...new Set(own.map(({ resource }) => resource))];
      const fixes = [...new Set(own.map(({ fix }) => fix))];
      const { name: policy, severity = "medium" } = metadata;
      return [{ policy, severity, level: first.level, count: own.length, resources, fixes }];
    })
    .sort((one, other) => rank(one) - rank(other));
}

function firstThree(texts: readonly string[], format: (text: string) => string, separator: string): string {
  const others = texts.length > 3 ? ` and ${texts.length - 3} more` : "";
  return `${texts.slice(0, 3).map(format).join(separator)}${others}`;
}

function headline(verdicts: readonly Verdict[], total: number): string {
  const stopping = verdicts.filter(({ level }) => level === "mandatory").length;
  const concerned = new Set(verdicts.map(({ urn }) => urn)).size;
  return verdicts.length === 0
    ? `No violations in ${count(total, "resource")}.`
    : `${stopping} mandatory and ${verdicts.length - stopping} advisory violations, in ${concerned} of ${count(total, "resource")}.`;
}

const uncheckedLine = (unread: readonly string[]): string => `No policy looks at ${unread.join(", ")}.`;

/** The report for a terminal: one line for each policy, or with details for each violation. */
export function textReport(
  verdicts: readonly Verdict[],
  total: number,
  unread: readonly string[],
  hasDetails: boolean,
): string {
  const lines = summarize(verdicts).map(({ policy, severity, level, count, resources }) => {
    const start = `  ${level.padEnd(9)} ${severity.padEnd(8)} ${policy.padEnd(22)} ${String(count).padStart(4)}`;
    return `${start}  ${firstThree(resources, printable, ", ")}`;
  });
  const details = verdicts.map(({ level, message }) => `  [${level}] ${printable(message)}`);
  return [
    headline(verdicts, total),
    ...(hasDetails ? details : lines),
    ...(verdicts.length > 0 && !hasDetails ? ["Each violation with its fix: --details"] : []),
    ...(unread.length > 0 ? [uncheckedLine(unread)] : []),
  ].join("\n");
}

/** Removes control characters, because names of resources may come from others. */
const printable = (text: string): string => text.replace(/[\p{Cc}\p{Cf}]+/gu, " ");

/** The report as a comment for a pull request. GitHub's limit is 65,536 characters. */
export function markdownReport(verdicts: readonly Verdict[], total: number, unread: readonly string[]): string {
  const rows = summarize(verdicts).map(({ policy, severity, level, count, resources, fixes }) => {
    const [shown, advice] = [firstThree(resources, code, ", "), firstThree(fixes, code, "<br>")];
    return `| ${level} | ${severity} | ${code(policy)} | ${count} | ${shown} | ${advice} |`;
  });
  const header = [
    "| level | severity | policy | violations | resources | fix |",
    "| --- | --- | --- | --- | --- | --- |",
  ];
  const most = 100;
  const details = verdicts.slice(0, most).map(({ message }) => `- ${code(message.slice(0, 500))}`);
  const rest = verdicts.length > most ? [`- and ${verdicts.length - most} more`] : [];
  return [
    "### Policies",
    "",
    headline(verdicts, total),
    ...(rows.length > 0 ? ["", ...header, ...rows] : []),
    ...(rows.length > 0
      ? ["", "<details><summary>Each violation</summary>", "", ...details, ...rest, "", "</details>"]
      : []),
    ...(unread.length > 0 ? ["", `No policy looks at ${unread.map(code).join(", ")}.`] : []),
    "",
  ].join("\n");
}

/** Formats a text as code, so that it can't contain mentions, links, HTML or the end of a table cell. */
const code = (text: string): string => `\`${printable(text).replaceAll("`", "'").replaceAll("|", "\\|")}\``;
