import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../../cli/rehearsal/shared/outcome";
import { commandFile, projectRoot } from "../../cli/shared/paths";

const readme = readFileSync(join(projectRoot, "README.md"), "utf8");
const firstBlock = (language: string): string => readme.split(`\`\`\`${language}\n`)[1]?.split("```")[0] ?? "";

/** The README has fewer rows, so its columns are narrower. */
const linesOf = (text: string): string[] => text.split("\n").map((line) => line.replaceAll(/ +/g, " "));

const folder = mkdtempSync(join(tmpdir(), "omega-readme-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("the plan of the README's program prints the README's lines", async () => {
  const files = {
    "Pulumi.yaml": "name: books\nruntime: nodejs\n",
    "Pulumi.dev.yaml": "config: {}\n",
    "tsconfig.json": JSON.stringify({ extends: join(projectRoot, "tsconfig.json") }),
    "index.ts": firstBlock("ts"),
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  symlinkSync(join(projectRoot, "node_modules"), join(folder, "node_modules"));

  const { output } = await run(process.execPath, [commandFile, "plan"], { cwd: folder });

  expect(firstBlock("text")).toContain("policy violations");
  expect(linesOf(output)).toEqual(expect.arrayContaining(linesOf(firstBlock("text"))));
});
