/** Compose's three small languages: interpolation, files of variables, and commands. */
import { Item, readText, unreadable } from "./item";

/** `inserted` gets what each reference has become, so that secrets can be found by their variables' names. */
export type Variables = { get: (name: string, at: Item) => string | undefined; inserted: [string, string][] };

/** https://compose-spec.github.io/compose-spec/12-interpolation.html */
export function interpolate(text: string, variables: Variables, at: Item): string {
  const found = /\$(?:\$|\{|[_a-z]\w*)/i.exec(text);
  if (found === null) return text;
  let end = found.index + found[0].length;
  for (let depth = found[0] === "${" ? 1 : 0; depth > 0 && end < text.length; end += 1) {
    depth += text[end] === "{" ? 1 : text[end] === "}" ? -1 : 0;
  }
  const value = found[0] === "$$" ? "$" : valueOf(text.slice(found.index, end), variables, at);
  return text.slice(0, found.index) + value + interpolate(text.slice(end), variables, at);
}

function valueOf(reference: string, variables: Variables, at: Item): string {
  const form = /^\$(?:(\w+)|\{([_a-z]\w*)(?:(:?)([-+?])(.*))?\})$/is;
  const [, bare, name = bare, colon, operator, other = ""] = form.exec(reference) ?? [];
  if (name === undefined) return at.error("has a ${ that is no variable: write $$ for a dollar sign") ?? "";
  const given = variables.get(name, at);
  const isSet = given !== undefined && (colon !== ":" || given !== "");
  if (!isSet && operator === "?") at.error(`needs the variable ${name}: set it in .env`);
  if (!isSet && operator === undefined) at.guessed("has a variable that isn't set. It is empty, as in Compose");
  const value = operator === (isSet ? "+" : "-") ? interpolate(other, variables, at) : (given ?? "");
  if (operator !== "+") for (const { inserted } of [variables, at]) inserted.push([name, value]);
  return value;
}

const escapes: Record<string, string> = { a: "\x07", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v", $: "$$" };
const characterOf = (code: string): string =>
  code.startsWith("0") ? String.fromCharCode(parseInt(code, 8)) : (escapes[code] ?? code);
const statement =
  /#.*|(?:export +)?([\w.[\]-]+)[ \t]*(?:[=:][ \t]*(?:"((?:\\[^]|[^"\\])*)"|'((?:\\[^]|[^'\\])*)'|(?![ \t"'])(.*))|$)|(\S.*)/gm;

/** Adds a file such as `.env` to `found`. Returns all variables, of which `outer` win. */
export function readVariables(file: string, at: Item, outer: Variables, found = new Map<string, Item>()): Variables {
  const text = readText(file) ?? at.error(unreadable) ?? "";
  const variables: Variables = { ...outer, get: (name, place) => outer.get(name, place) ?? found.get(name)?.text };
  for (const { 1: name, 2: double, 3: single, 4: plain, 5: wrong, index } of text.matchAll(statement)) {
    const place = new Item(null, { ...at.source, file }, text.slice(0, index).split("\n").length, name);
    if (wrong !== undefined) place.error("must be NAME=value, with each quote closed");
    if (name === undefined) continue;
    const unescaped = double?.replace(/\\([abfnrtv$"\\]|0[0-7]{3})/g, (_, code: string) => characterOf(code));
    const template = unescaped ?? plain?.replace(/ #.*/, "").trimEnd();
    const literal = single?.replace(/\\([^])/g, (both, next: string) => (next === "'" ? next : both));
    const own = literal ?? (template === undefined ? outer.get(name, place) : interpolate(template, variables, place));
    if (own !== undefined) found.set(name, place.with(own));
  }
  return variables;
}

/** The same for `format: raw`, in which quotes, `$` and `#` are part of a value. */
export function readRawVariables(file: string, at: Item, outer: Variables, found: Map<string, Item>): void {
  const lines = (readText(file) ?? at.error(unreadable) ?? "").split("\n");
  for (const [index, line] of lines.entries()) {
    const [name = "", written] = line.trimStart().split(/=(.*)/s);
    if (/^(#|$)/.test(line.trimStart())) continue;
    const place = new Item(null, { ...at.source, file }, index + 1, /^\S+$/.test(name) ? name : "");
    const value = place.path === "" ? place.error("must be NAME=value") : (written ?? outer.get(name, place));
    if (value !== undefined) found.set(name, place.with(value));
  }
}

/** Compose splits a command as a shell would, but runs no shell. */
export function wordsOf(command: Item): string[] | undefined {
  if (typeof command.value !== "string") return command.isSet ? command.list.map(({ text }) => text ?? "") : undefined;
  const parts = [...(command.text ?? "").matchAll(/((?:\\[^]|"(?:\\[^]|[^"\\])*"|'[^']*'|[^\s"'\\;&|<>])+)|\S[^]*/g)];
  const rest = parts.find(([, word]) => word === undefined)?.[0] ?? "";
  if (/^["'\\]/.test(rest)) command.error("has a quote that isn't closed");
  else if (rest !== "") command.leftOut(`all from ${rest[0]} on, as in Compose: use sh -c`);
  const unquoted = (_: string, escaped?: string, double = "", single?: string): string =>
    escaped ?? single ?? double.replace(/\\([^])/g, "$1");
  return parts.flatMap(([, word]) => word?.replace(/\\([^])|"((?:\\[^]|[^"\\])*)"|'([^']*)'/g, unquoted) ?? []);
}
