import type { LocatedVerdict, Report } from "./check";
import { describeExceptions } from "./pack/exceptions";
import { describeExempt } from "./pack/exemptions";
import { describeNextSteps } from "./pack/next-steps";
import { advisoryUntil } from "./pack/pack-settings";
import { partsOf } from "./pack/policy";
import { describePrinciples } from "./pack/principles";
import { describeProduction } from "./pack/production";
import { describeUnchecked, describeUnreadTypes, firstThree } from "./pack/unchecked";
import { describeOtherRows, describeWorkloads, shownRows, statusTexts, tableHeader } from "./pack/workload-table";
import { count, printable } from "./resources/values";
import { policies, type Verdict } from "./rules";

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
      const resources = [...new Set(own.flatMap(partsOf).map(({ resource }) => resource))];
      const fixes = [...new Set(own.map(({ fix }) => fix))];
      const { name: policy, severity = "medium" } = metadata;
      return [{ policy, severity, level: first.level, count: own.length, resources, fixes }];
    })
    .sort((one, other) => rank(one) - rank(other));
}

function headline({ violations, resources }: Report): string {
  const stopping = violations.filter(({ level }) => level === "mandatory").length;
  const concerned = new Set(violations.flatMap(partsOf).map(({ urn }) => urn)).size;
  return violations.length === 0
    ? `No violations in ${count(resources, "resource")}.`
    : `${stopping} mandatory and ${violations.length - stopping} advisory violations, in ${concerned} of ${count(resources, "resource")}.`;
}

/** What a reader must know beside the violations: what was let pass, which stack was production, what wasn't seen, and warnings. */
export function notesOf(report: Report, format = printable, list = firstThree): string[] {
  const { stacks, unchecked, warnings, notEnforced, violations, strictAdds } = report;
  return [
    ...(strictAdds ? describeNextSteps(violations, strictAdds, format) : describePrinciples(report.principles)),
    ...describeExempt(report),
    ...describeExceptions(report.exceptions, format),
    ...Object.entries(notEnforced).map(
      ([since, number]) => `${count(number, "violation")} of new checks. ${advisoryUntil(since)}`,
    ),
    ...stacks.map((stack) => describeProduction(stack, format)),
    ...warnings.map((warning) => `Warning: ${warning}`),
    ...describeUnchecked(unchecked, format, list),
    ...describeUnreadTypes(unchecked, format),
  ];
}

/** The report for a terminal: one line for each policy, or for each violation with details or under the preset `recommended`. */
export function textReport(report: Report, hasDetails: boolean): string {
  if (report.strictAdds !== undefined && !hasDetails) return programReport(report);
  const { violations } = report;
  const lines = summarize(violations).map(({ policy, severity, level, count, resources }) => {
    const start = `  ${level.padEnd(9)} ${severity.padEnd(8)} ${policy.padEnd(22)} ${String(count).padStart(4)}`;
    return `${start}  ${firstThree(resources, printable)}`;
  });
  const details = [
    ...violations.map(violationLine),
    ...report.exempt.map(({ exemption, message }) => `  [exempt until ${exemption.expires}] ${message}`),
    ...report.excused.map(({ excuse, message }) => `  [${excuse}] ${message}`),
    ...report.exceptions.map(({ name, resource, reason }) => `  [exception] ${name}: ${resource}: ${reason}`),
  ].map(printable);
  return [
    ...describeWorkloads(report.workloads, hasDetails ? Infinity : shownRows),
    headline(report),
    ...(hasDetails ? details : lines),
    ...(violations.length > 0 && !hasDetails ? ["Each violation with its fix: --details"] : []),
    ...notesOf(report, printable, hasDetails ? (names) => names.map(printable).join(", ") : firstThree),
  ].join("\n");
}

const violationLine = ({ level, location, message }: LocatedVerdict): string =>
  `  [${level}] ${location ? `${location.file}:${location.line}: ` : ""}${message}`;

/** The report of a program that checks itself: each violation with its fix. */
export function programReport(report: Report): string {
  const violations = report.violations.map(violationLine).map(printable);
  return [...describeWorkloads(report.workloads), headline(report), ...violations, ...notesOf(report)].join("\n");
}

/** The report as commands of GitHub Actions, which annotate the lines of a pull request. */
export function githubReport(report: Report): string {
  const data = (text: string): string => printable(text).replaceAll("%", "%25");
  const property = (text: string): string => data(text).replaceAll(":", "%3A").replaceAll(",", "%2C");
  const annotations = report.violations.map(({ level, policy, location, message }) => {
    const place = location ? `file=${property(location.file)},line=${location.line},` : "";
    return `::${level === "mandatory" ? "error" : "warning"} ${place}title=${policy}::${data(message)}`;
  });
  return [...annotations, ...notesOf(report).map((note) => `::notice::${data(note)}`), headline(report)].join("\n");
}

/** The report as a comment for a pull request. GitHub's limit is 65,536 characters. */
export function markdownReport(report: Report): string {
  const verdicts = report.violations;
  const rows = summarize(verdicts).map(({ policy, severity, level, count, resources, fixes }) => {
    const [shown, advice] = [firstThree(resources, code), firstThree(fixes, code, "<br>")];
    return `| ${level} | ${severity} | ${code(policy)} | ${count} | ${shown} | ${advice} |`;
  });
  const header = [
    "| level | severity | policy | violations | resources | fix |",
    "| --- | --- | --- | --- | --- | --- |",
  ];
  // Two rows of workloads take the room of one violation.
  const most = 100 - Math.ceil(Math.min(report.workloads.length, shownRows) / 2);
  const details = verdicts.slice(0, most).map(({ message }) => `- ${code(message.slice(0, 500))}`);
  const rest = verdicts.length > most ? [`- and ${verdicts.length - most} more`] : [];
  return [
    "### Policies",
    "",
    ...markdownWorkloads(report),
    headline(report),
    ...(rows.length > 0 ? ["", ...header, ...rows] : []),
    ...(rows.length > 0
      ? ["", "<details><summary>Each violation</summary>", "", ...details, ...rest, "", "</details>"]
      : []),
    ...notesOf(report, code).flatMap((note) => ["", note]),
    "",
  ].join("\n");
}

function markdownWorkloads({ workloads }: Report): string[] {
  if (workloads.length === 0) return [];
  const rows = workloads
    .slice(0, shownRows)
    .map((row) => [code(row.name.slice(0, 60)), code(row.kind), ...statusTexts(row).map(plainOrCode)]);
  const lines = [tableHeader, tableHeader.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`);
  return [...lines, "", ...describeOtherRows(workloads.slice(shownRows)).flatMap((line) => [line, ""])];
}

/** The reason why a component wasn't opened may quote another program. */
const plainOrCode = (text: string): string => (/^[\w ()-]{1,60}$/.test(text) ? text : code(text.slice(0, 200)));

/** Formats a text as code, so that it can't contain mentions, links, HTML or the end of a table cell. */
const code = (text: string): string => `\`${printable(text).replaceAll("`", "'").replaceAll("|", "\\|")}\``;
