import { readFileSync } from "node:fs";
import { join } from "node:path";
import { sourceFolder } from "./sources";

/** A file with the same line ends in every checkout. @param path below `components/` */
export const sourceText = (path: string): string =>
  readFileSync(join(sourceFolder, path), "utf8").replaceAll("\r\n", "\n");

/** Any change of a script's text runs its Job again. So the text has no comment lines. */
function withoutComments(path: string, marker: string): string {
  const lines = sourceText(path).split("\n");
  return lines.filter((line) => !line.trimStart().startsWith(marker)).join("\n");
}

/** A `.sh` file as the text for `sh -ceu`. @param path below `components/` */
export const shellScript = (path: string): string => withoutComments(path, "#");

/** A `.sql` file with one statement. @param path below `components/` */
export const sqlStatement = (path: string): string => withoutComments(path, "--").trim();

export const shellFunction = (name: string, body: string): string => `${name}() {\n${body}\n}\n`;
