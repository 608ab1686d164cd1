import { type Command, listedOptions } from "../../cli/command";
import { program } from "../../cli/commands";

/** What people can run, each with its whole name. */
export function runnableCommands({ commands = {} }: Command = program, above = ""): [string, Command][] {
  return Object.entries(commands).flatMap(([name, command]): [string, Command][] => {
    if (command.isHidden) return [];
    return command.commands === undefined ? [[above + name, command]] : runnableCommands(command, `${above}${name} `);
  });
}

/**
 * A row for each command, with its usage and options.
 *
 * @param written the page's rows. Their descriptions stay, because they link into the manual. A new command gets that of `--help`
 */
export function commandRows(written: string[][]): string[][] {
  const descriptions = new Map(written.map(([usage = "", description]) => [nameIn(usage), description]));
  return runnableCommands().map(([name, command]) => {
    const usage = `${name} ${command.further ?? ""}`.trim();
    const options = listedOptions(command).filter(([option]) => option !== "help");
    const flags = options.map(([option]) => `\`--${option}\``).join(", ");
    return [`\`${usage}\``, descriptions.get(name) ?? command.summary, flags];
  });
}

function nameIn(usage: string): string | undefined {
  const words = `${usage.replaceAll("`", "")} `;
  return runnableCommands().find(([name]) => words.startsWith(`${name} `))?.[0];
}
