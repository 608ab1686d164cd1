import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";
import { policies } from "../../policies/rules";

const read = (path: string): string => readFileSync(join(projectRoot, path), "utf8");
const codeIn = (text = ""): string[] => [...text.matchAll(/`([^`\n]+)`/g)].map(([, code = ""]) => code);

test.each(["Ω1", "Ω2", "Ω3", "Ω4", "Ω5", "Ω6", "Ω7"])(
  "the architecture names policies of %s, if it has any",
  (principle) => {
    const row = read("docs/reference/architecture.md")
      .split("\n")
      .find((line) => line.startsWith(`| **${principle} `));
    const cell = row?.split("|").at(-2)?.trim();
    const serving = policies.flatMap(({ metadata }) => (metadata.principle === principle ? metadata.name : []));
    expect(serving).toEqual(expect.arrayContaining(codeIn(cell)));
    expect(codeIn(cell).length > 0).toBe(serving.length > 0);
    expect(cell === "none yet").toBe(serving.length === 0);
  },
);
