import { readFileSync } from "node:fs";
import { join } from "node:path";
import { projectRoot } from "../../../cli/shared/paths";

const page = readFileSync(join(projectRoot, "docs/guides/getting-started.md"), "utf8");
const week = page.slice(page.indexOf("## Monday"), page.indexOf("## In a real cluster"));

const blocks = (language: string): string[] =>
  [...week.matchAll(new RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\``, "gm"))].map(([, block = ""]) => block);

/** From Monday to Friday. */
export const commandsOfPage = blocks("sh").flatMap((block) => block.trim().split("\n"));

/** A file that Getting started shows. Its first line names it. */
export function fileOfPage(name: string): string {
  const shown = blocks("yaml").find((block) => block.startsWith(`# ${name}\n`));
  if (shown === undefined) throw new Error(`Getting started doesn't show ${name}.`);
  return shown;
}
