import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Command, listedOptions } from "../../cli/command";
import { program } from "../../cli/commands";
import { projectRoot } from "../../cli/shared/paths";

const page = readFileSync(join(projectRoot, "docs/commands.md"), "utf8");
const sectionOf = (title: string): string => page.split(`\n## ${title}\n`)[1]?.split("\n## ")[0] ?? "";

/** The cells of a section's table, without its head. */
const rowsOf = (title: string): string[][] =>
  [...sectionOf(title).matchAll(/^\|(.+)\|$/gm)]
    .slice(2)
    .map(([, row = ""]) => row.split("|").map((cell) => cell.trim()));

const codeIn = (cell = ""): string[] => [...cell.matchAll(/`([^`]+)`/g)].map(([, code = ""]) => code);

/** What people can run, each with its whole name. */
function runnable({ commands = {} }: Command, above = ""): [string, Command][] {
  return Object.entries(commands).flatMap(([name, command]): [string, Command][] => {
    if (command.isHidden) return [];
    return command.commands === undefined ? [[above + name, command]] : runnable(command, `${above}${name} `);
  });
}

const ownOptions = (command: Command) => listedOptions(command).filter(([name]) => name !== "help");
const commands = runnable(program);

test("the page has each command with exactly its options", () => {
  const written = new Map<string, string[] | undefined>();
  for (const [usages, , options = ""] of rowsOf("All commands")) {
    const named = codeIn(options);
    for (const name of codeIn(usages).map((usage) => usage.replace(/ [[<-].*/, ""))) {
      if (options.startsWith("as above, without")) {
        const above = written.get(name.replace("rehearse ", ""));
        written.set(
          name,
          above?.filter((option) => !named.includes(option)),
        );
      } else written.set(name, options.startsWith("as ") ? written.get(named[0] ?? "") : named);
    }
  }
  const real = commands.map(([name, command]) => [name, ownOptions(command).map(([option]) => `--${option}`)] as const);
  expect(written).toEqual(new Map(real));
});

test("the page explains each option, with its short form, variable and default", () => {
  const rows = rowsOf("Options");
  const options = commands.flatMap(([, command]) => ownOptions(command));
  const forms = options.flatMap(([name, { short, variable }]) => [`--${name}`, short && `-${short}`, variable]);
  expect(new Set(rows.flatMap(([names]) => codeIn(names)))).toEqual(new Set(forms.filter(Boolean)));
  const meaningOf = (name: string) => codeIn(rows.find(([names]) => codeIn(names).includes(`--${name}`))?.[1]);
  expect(options.filter(([name, option]) => option.default && !meaningOf(name).includes(option.default))).toEqual([]);
  for (const [name, { short }] of listedOptions(program)) expect(page).toContain(`\`--${name}\` (\`-${short}\`)`);
});
