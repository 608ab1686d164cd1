import { commandLine } from "./shared/command-line";
import { awaitedSecrets } from "./awaited-secrets";
import type { Plan, PlannedResource } from "./plan";
import { kindOf } from "./shared/urn";

/** A violation of a policy. */
export interface Verdict {
  message: string;
}

/** Lines of the stack's file, and of the one that it inherits from. */
export interface Lines {
  own: number;
  inherited: number;
}

/** Next command after `plan` and `up`. */
export const assessCommand = (stack: string): string =>
  `${commandLine("assess", { stack })}: what it costs, and what its failures take down`;

/** Outputs for other programs, and those that only an update knows. A plan would show invented values. */
const unreported = new Set(["gateway", "kubeconfig", "msk", "platform", "contracts", "sagas", "layout"]);

/** The resource tree by component, the lines it took, the verdicts and the outputs, as plain text. */
export function planReport(
  stack: string,
  { resources: all, outputs }: Pick<Plan, "resources" | "outputs">,
  lines: Lines,
  verdicts: Verdict[],
  policies: number,
): string {
  // Providers and references to stacks create nothing.
  const resources = all.filter(({ type }) => !type.startsWith("pulumi:"));
  const components = resources.filter(({ type }) => type.startsWith("omega:"));
  const custom = resources.filter(({ type }) => !type.startsWith("omega:"));
  const summary = `${stack}: ${counted(custom.length, "resource")} in ${counted(components.length, "component")}`;
  return [
    summary,
    `  ${leverage(lines, custom.length)}`,
    ...resources.filter(({ parent }) => parent === undefined).flatMap((root) => subtree(root, resources, "  ")),
    ...section("Secrets that must exist, and that this stack doesn't make", awaitedSecrets(resources)),
    "",
    `Policies: ${policies} checked`,
    ...(verdicts.length === 0 ? ["  no violation"] : verdicts.map(({ message }) => `  ${message}`)),
    "",
    "Outputs (docs/reuse.md lists the others)",
    ...Object.entries(outputs).flatMap(([name, value]) => (unreported.has(name) ? [] : outputLines(name, value))),
    "",
    // Repeated at the end, because the tree is longer than a screen.
    `${summary}, ${counted(verdicts.length, "policy violation")}`,
    `Next: ${assessCommand(stack)}`,
  ].join("\n");
}

const section = (title: string, lines: string[]): string[] =>
  lines.length === 0 ? [] : ["", title, ...lines.map((line) => `  ${line}`)];

/** Lists and maps have a line for each item. */
function outputLines(name: string, value: unknown): string[] {
  if (typeof value !== "object" || value === null) return [`  ${name}: ${String(value)}`];
  const items = Object.entries(value).map(([key, item]) => (Array.isArray(value) ? item : `${key}: ${item}`));
  return [`  ${name}:`, ...items.map((item) => `    ${item}`)];
}

/** Ratio of resources to lines of configuration. */
function leverage({ own, inherited }: Lines, resources: number): string {
  const from = inherited > 0 ? ` of its own and ${inherited} that it inherits` : "";
  const each = Math.round((10 * resources) / (own + inherited)) / 10;
  return `from ${counted(own, "line")} of configuration${from}: ${counted(each, "resource")} a line`;
}

export function counted(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? "" : "s"}`;
}

function subtree(resource: PlannedResource, all: PlannedResource[], indent: string): string[] {
  const children = all.filter(({ parent }) => parent === resource.urn);
  return [
    `${indent}${kindOf(resource.type)} ${resource.name}`,
    ...children.flatMap((child) => subtree(child, all, `${indent}  `)),
  ];
}
