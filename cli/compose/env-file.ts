/** Reads files of variables: `.env`, and those of `env_file`. */
import { interpolate, type Variables, withinLimit } from "./interpolation";
import { Item, readNamedFile } from "./item";

const blanks = String.raw`[ \t]*`;
const variableName = String.raw`(?:export +)?(?<name>[\w.[\]-]+)`;
const doubleQuoted = String.raw`"(?<double>(?:\\[^]|[^"\\])*)"`;
const singleQuoted = String.raw`'(?<single>(?:\\[^]|[^'\\])*)'`;
const unquoted = String.raw`(?![ \t"'])(?<plain>.*)`;
const assignedValue = `[=:]${blanks}(?:${doubleQuoted}|${singleQuoted}|${unquoted})`;
/** A name alone takes its value from outside. */
const assignment = `${variableName}${blanks}(?:${assignedValue}|$)`;
const comment = "#.*";
const anythingElse = String.raw`(?<wrong>\S.*)`;
const statement = new RegExp(`${comment}|${assignment}|${anythingElse}`, "gm");

/** Adds the file's variables to `found`. Returns all variables, of which `outer` win. */
export function readVariables(file: string, at: Item, outer: Variables, found = new Map<string, Item>()): Variables {
  const text = readNamedFile(file, at);
  const variables: Variables = { ...outer, get: (name, place) => outer.get(name, place) ?? found.get(name)?.text };
  let line = 1;
  let counted = 0;
  for (const { groups = {}, index } of text.matchAll(statement)) {
    const { name, wrong } = groups;
    line += text.slice(counted, index).split("\n").length - 1;
    counted = index;
    const place = new Item(null, { ...at.source, file }, line, name);
    if (wrong !== undefined) place.error("must be NAME=value, with each quote closed");
    if (name === undefined) continue;
    const value = writtenValue(groups, variables, place) ?? outer.get(name, place);
    if (value !== undefined) found.set(name, place.with(withinLimit(value, place)));
  }
  return variables;
}

function writtenValue(
  { single, double, plain }: Record<string, string>,
  variables: Variables,
  at: Item,
): string | undefined {
  if (single !== undefined) return single.replace(/\\[^]/g, (escape) => (escape === "\\'" ? "'" : escape));
  if (double !== undefined) return interpolate(unescaped(double), variables, at);
  if (plain === undefined) return undefined;
  const withoutComment = plain.replace(/ #.*/, "").trimEnd();
  return interpolate(withoutComment, variables, at);
}

/** Interpolation follows, and makes one dollar sign of two. */
const escapes: Record<string, string> = { a: "\x07", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v", $: "$$" };

function unescaped(text: string): string {
  return text.replace(/\\([abfnrtv$"\\]|0[0-7]{3})/g, (_, code: string) => {
    if (code.startsWith("0")) return String.fromCharCode(parseInt(code, 8));
    return escapes[code] ?? code;
  });
}

/** Adds the variables of a file with `format: raw`, in which quotes, `$` and `#` are part of a value. */
export function readRawVariables(file: string, at: Item, outer: Variables, found: Map<string, Item>): void {
  const lines = readNamedFile(file, at)
    .split("\n")
    .map((line) => line.trimStart());
  for (const [index, line] of lines.entries()) {
    if (line === "" || line.startsWith("#")) continue;
    const [name = "", written] = line.split(/=(.*)/s);
    const isName = /^\S+$/.test(name);
    const place = new Item(null, { ...at.source, file }, index + 1, isName ? name : "");
    if (!isName) {
      place.error("must be NAME=value");
      continue;
    }
    const value = written ?? outer.get(name, place);
    if (value !== undefined) found.set(name, place.with(withinLimit(value, place)));
  }
}
