import { type Command, listedOptions } from "./command";

/** How the command line is started. */
export const start = "npx omega-platform";

/** A command's purpose, usage, commands and options. @param path its name, after those of the commands above it */
export function helpOf(command: Command, path: readonly string[]): string {
  const listed = Object.entries(command.commands ?? {}).filter(([, { isHidden }]) => !isHidden);
  const options = listedOptions(command).map(([name, { short, value, summary, default: usual }]) => {
    const given = `${short === undefined ? "    " : `-${short}, `}--${name}${value === undefined ? "" : ` ${value}`}`;
    return [given, usual === undefined ? summary : `${summary}. Default: ${usual}`] as const;
  });
  const usage = [start, ...path, ...(listed.length > 0 ? ["<command>"] : []), "[options]", command.further ?? ""];
  return [
    command.summary,
    "",
    `Usage: ${usage.join(" ").trim()}`,
    ...section(
      "Commands",
      listed.map(([name, { summary }]) => [name, summary]),
    ),
    ...section("Options", options),
    ...(listed.length > 0 ? ["", `Options of a command: ${[start, ...path, "<command>", "--help"].join(" ")}`] : []),
  ].join("\n");
}

function section(title: string, rows: readonly (readonly [string, string])[]): string[] {
  if (rows.length === 0) return [];
  const width = Math.max(...rows.map(([name]) => name.length));
  return ["", `${title}:`, ...rows.map(([name, summary]) => `  ${name.padEnd(width)}  ${summary}`)];
}
