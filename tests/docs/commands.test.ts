import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Command, listedOptions } from "../../cli/command";
import { program } from "../../cli/commands";
import { projectRoot } from "../../cli/shared/paths";
import { runnableCommands } from "../../scripts/generate/command-table";

const page = readFileSync(join(projectRoot, "docs/reference/commands.md"), "utf8");
const sectionOf = (title: string): string => page.split(`\n## ${title}\n`)[1]?.split("\n## ")[0] ?? "";

/** The cells of a section's table, without its head. */
const rowsOf = (title: string): string[][] =>
  [...sectionOf(title).matchAll(/^\|(.+)\|$/gm)]
    .slice(2)
    .map(([, row = ""]) => row.split("|").map((cell) => cell.trim()));

const codeIn = (cell = ""): string[] => [...cell.matchAll(/`([^`]+)`/g)].map(([, code = ""]) => code);

const ownOptions = (command: Command) => listedOptions(command).filter(([name]) => name !== "help");
const commands = runnableCommands();

test("the page explains each option, with its short form, variable and default", () => {
  const rows = rowsOf("Options");
  const options = commands.flatMap(([, command]) => ownOptions(command));
  const forms = options.flatMap(([name, { short, variable }]) => [`--${name}`, short && `-${short}`, variable]);
  expect(new Set(rows.flatMap(([names]) => codeIn(names)))).toEqual(new Set(forms.filter(Boolean)));
  const meaningOf = (name: string) => codeIn(rows.find(([names]) => codeIn(names).includes(`--${name}`))?.[1]);
  expect(options.filter(([name, option]) => option.default && !meaningOf(name).includes(option.default))).toEqual([]);
  for (const [name, { short }] of listedOptions(program)) expect(page).toContain(`\`--${name}\` (\`-${short}\`)`);
});
