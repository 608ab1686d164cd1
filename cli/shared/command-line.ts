import { packageRoot, projectRoot } from "./paths";

/** People type `make` in this repository, and `npx` in a project of their own. */
const hasMake = packageRoot === projectRoot;

/** How an option is called here: `STACK`, or `--stack`. */
export const optionName = (name: string): string => (hasMake ? name.toUpperCase() : `--${name}`);

/** An option with its value, as people type it here: `STACK=dev`, or `--stack dev`. */
export const option = (name: string, value = "<name>"): string => `${optionName(name)}${hasMake ? "=" : " "}${value}`;

/** A command as people type it here: `make up STACK=dev`, or `npx omega-platform rehearse up --stack dev`. */
export function commandLine(name: string, options: Readonly<Record<string, string>> = {}): string {
  const start = hasMake ? `make ${name.replace("rehearse ", "")}` : `npx omega-platform ${name}`;
  return [start, ...Object.entries(options).map(([key, value]) => option(key, value))].join(" ");
}

/** kubectl on a stack's rehearsed cluster, as people type it here. */
export const kubectlLine = (stack: string, argv: string): string =>
  `${commandLine("rehearse kubectl", { stack })} ${hasMake ? `ARGS="${argv.replaceAll('"', '\\"')}"` : `-- ${argv}`}`;

/** A text as one word for a shell. */
export const shellWord = (text: string): string =>
  /^[\w./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
