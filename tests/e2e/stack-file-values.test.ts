import { writeFileSync } from "node:fs";
import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { planProgram } from "../../cli/plan/plan";
import { parseStackFile } from "../../stack-file/project";
import { yamlText } from "../../stack-file/yaml-text";
import { changed, unchanged } from "../cli/plan/scalars";
import { TestRehearsal } from "./support";

jest.setTimeout(120_000);

const rehearsal = new TestRehearsal();
afterAll(() => rehearsal.remove());

const scalars = [...unchanged, ...changed.map(([typed]) => typed)];

const text = `config:
${scalars.map((typed, index) => `  omega:whole${index}: ${typed}`).join("\n")}
  omega:inside:
${scalars.map((typed) => `    - ${typed}`).join("\n")}
  omega:nothing:
  omega:nulls: { a: null, b: ~, c: [null] }
  omega:keys: { z: 1, 0x10: 2, True: 3, a: 4, B: 5 }
  omega:tagged: [!!str 1.10, !!float 1, !!binary YQ==]
  omega:merged: [&a { x: 1, y: 1 }, &b { x: 2, z: 2 }, { y: 3, <<: [*a, *b] }]
  omega:aliases: [&c { of: *a }, ${"{ <<: *c },".repeat(200)}]
  omega:written:
${yamlText(scalars).replace(/^/gm, "    ")}
`;

test("a program gets the same configuration from plan as from the engine", async () => {
  const seen: Record<string, string>[] = [];
  const program = async () => {
    const entries = Object.entries(pulumi.runtime.allConfig()).filter(([key]) => key.startsWith("omega:"));
    // As the program parses them, with the order of their keys.
    const parsed = (value: string) => (/^[[{]/.test(value) ? JSON.stringify(JSON.parse(value)) : value);
    seen.push(Object.fromEntries(entries.map(([key, value]) => [key, parsed(value)])));
  };
  const stack = await rehearsal.stack("values", program);
  writeFileSync(join(stack.workspace.workDir, "Pulumi.values.yaml"), text);
  await stack.preview();
  await planProgram(program, "values", parseStackFile("values", text));
  const [ofEngine, ofPlan] = seen;
  expect(ofPlan).toEqual(ofEngine);
  expect(ofEngine?.["omega:written"]).toBe(JSON.stringify(scalars));
});
