import type { Item } from "./item";

const escaped = String.raw`\\([^])`;
const doubleQuoted = String.raw`"((?:\\[^]|[^"\\])*)"`;
const singleQuoted = "'([^']*)'";
const quoted = `${escaped}|${doubleQuoted}|${singleQuoted}`;
const ordinary = String.raw`[^\s"'\\;&|<>]`;
/** An operator of the shell, or an open quote, ends the words. */
const wordOrRest = new RegExp(String.raw`(?<word>(?:${quoted}|${ordinary})+)|(?<rest>\S[^]*)`, "g");

/** Compose splits a command as a shell would, but runs no shell. */
export function wordsOf(command: Item): string[] | undefined {
  if (typeof command.value !== "string") {
    return command.isSet ? command.list.map(({ text = "" }) => text) : undefined;
  }
  const words: string[] = [];
  for (const { groups = {} } of (command.text ?? "").matchAll(wordOrRest)) {
    const { word, rest = "" } = groups;
    if (word !== undefined) words.push(withoutQuotes(word));
    else if (/^["'\\]/.test(rest)) command.error("has a quote that isn't closed");
    else command.leftOut(`all from ${rest[0]} on, as in Compose: use sh -c`);
  }
  return words;
}

function withoutQuotes(word: string): string {
  return word.replace(new RegExp(quoted, "g"), (_, character?: string, double?: string, single?: string) => {
    if (double !== undefined) return double.replace(new RegExp(escaped, "g"), "$1");
    return character ?? single ?? "";
  });
}
