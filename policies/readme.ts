import { policies } from "./rules";
import { defaultsOf, type Settings } from "./pack/config";
import { presetsSince } from "./pack/pack-settings";
import { families, type Policy } from "./pack/policy";
import { recommendedPolicies } from "./pack/presets";
import { allPrinciples, principles, titleOf } from "./pack/principles";

/** For each policy the planted defects that it was tested with, and those that it reported. */
export type Counts = Map<string, { caught: number; all: number }>;

const titles: Record<(typeof families)[number], string> = {
  workloads: "Workloads",
  traffic: "Traffic",
  data: "Data",
  edge: "Edge",
  tenants: "Tenants",
  aws: "AWS",
};

type Columns = Record<string, (policy: Policy) => string>;

function describeLevel({ metadata: { name, level = "mandatory", since } }: Policy): string {
  if (level === "advisory" && recommendedPolicies.includes(name)) return `mandatory from ${presetsSince}`;
  return since === undefined ? level : `${level} from ${since}`;
}

const referenceColumns: Columns = {
  Policy: ({ metadata }) => `[\`${metadata.name}\`](${metadata.url})`,
  "Level, severity": (policy) => `${describeLevel(policy)}, ${policy.metadata.severity}`,
  Requires: ({ metadata }) => metadata.description,
  "Protects from": ({ metadata }) => metadata.protects,
  Settings: ({ settings }) => describeSettings(settings),
  Checks: ({ resource, stack, table }) =>
    [resource && "each resource", (stack ?? table) && "the stack"].filter(Boolean).join(", "),
};

function describeDefects(counts: Counts): string {
  const sumOf = (key: "caught" | "all") => [...counts.values()].reduce((sum, count) => sum + count[key], 0);
  return `Tests plant ${sumOf("all")} defects, each in one property of a correct resource. The policies report ${sumOf("caught")} of them.\n\n`;
}

function describeFamily(family: (typeof families)[number]): string {
  const members = policies.filter(({ metadata }) => metadata.family === family);
  return table(titles[family], members, referenceColumns);
}

/** A page with its generated tables as the code has them now. README.md names the policies by principle, reference.md describes them by family. */
export function render(page: string, counts: Counts): string {
  const marks = /(<!-- (policies|reference):start[^>]*-->\n).*?(<!-- \2:end -->)/s;
  if (!marks.test(page))
    throw new Error("the page has no marks for a generated table, such as <!-- policies:start -->");
  return page.replace(marks, (_, start: string, name: string, end: string) => {
    const tables =
      name === "policies"
        ? allPrinciples.map(describePrinciple)
        : [describeDefects(counts), ...families.map(describeFamily)];
    return `${start}<!-- prettier-ignore-start -->\n${tables.join("")}<!-- prettier-ignore-end -->\n${end}`;
  });
}

function describePrinciple(principle: Policy["metadata"]["principle"]): string {
  const names = policies
    .filter(({ metadata }) => metadata.principle === principle)
    .map(({ metadata }) => `\`${metadata.name}\``);
  return `### ${titleOf(principle)}\n\n${principles[principle].means}\n\n${names.join(", ")}\n\n`;
}

function table(title: string, listed: readonly Policy[], columns: Columns): string {
  const header = Object.keys(columns);
  const rows = listed.map((policy) => Object.values(columns).map((cell) => cell(policy)));
  const lines = [header, header.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |\n`);
  return `### ${title}\n\n${lines.join("")}\n`;
}

function describeSettings(settings: Settings): string {
  const defaults = defaultsOf(settings);
  return Object.entries(settings)
    .filter(([name]) => name !== "exemptions")
    .map(([name, { description }]) => {
      const meaning = `\`${name}\`: ${description}`;
      // The page's introduction has the default of `stacks`.
      return name === "stacks" ? meaning : `${meaning} Default \`${JSON.stringify(defaults[name])}\`.`;
    })
    .join("<br>");
}
