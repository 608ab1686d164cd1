import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";
import { policies } from "../../policies/rules";

const read = (path: string): string => readFileSync(join(projectRoot, path), "utf8");
const codeIn = (text = ""): string[] => [...text.matchAll(/`([^`\n]+)`/g)].map(([, code = ""]) => code);
const readme = read("README.md");

test.each([
  ["provision", "docs/ci.md"],
  ["check any Pulumi stack", "policies/README.md"],
  ["import a component", "components/service/agentic-service.ts"],
])("the README's first screen shows how to %s, as %s does", (job, source) => {
  const firstScreen = readme.split("\n").slice(0, 40);
  const [line = "no such row"] = codeIn(firstScreen.find((row) => row.startsWith(`| [${job}]`)));
  // A pipeline also names the stack, and doesn't ask.
  expect(read(source).replace(" --stack dev --yes", "")).toContain(line);
});

test("the classes of the README's six components are exported", () => {
  const [, table = ""] = /## The six components\n\n((?:\|.*\n)+)/.exec(readme) ?? [];
  const entryPoints = ["", "edge", "events", "service"].map((folder) => read(join("components", folder, "index.ts")));
  const exported = entryPoints.join("\n").match(/\w+/g);
  expect(codeIn(table).length).toBeGreaterThanOrEqual(6);
  expect(exported).toEqual(expect.arrayContaining(codeIn(table)));
});

test.each(["Ω1", "Ω2", "Ω3", "Ω4", "Ω5", "Ω6", "Ω7"])(
  "the architecture names policies of %s, if it has any",
  (principle) => {
    const row = read("docs/architecture.md")
      .split("\n")
      .find((line) => line.startsWith(`| **${principle} `));
    const cell = row?.split("|").at(-2)?.trim();
    const serving = policies.flatMap(({ metadata }) => (metadata.principle === principle ? metadata.name : []));
    expect(serving).toEqual(expect.arrayContaining(codeIn(cell)));
    expect(codeIn(cell).length > 0).toBe(serving.length > 0);
    expect(cell === "none yet").toBe(serving.length === 0);
  },
);
