/** The one editor of stack files. It changes a value, and no other byte. */

import { chmodSync, readFileSync, realpathSync, renameSync, statSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { isCollection, isMap, isNode, isPair, isScalar, isSeq, parseDocument, type YAMLMap, type YAMLSeq } from "yaml";
import { UserError } from "./errors";
import { prefix } from "./project";
import { filtered, itemsOf, recordOf } from "./values";
import { parseYaml, withLineFeeds } from "./yaml";
import { yamlText } from "./yaml-text";

export type Key = string | number;

export interface Edit {
  /** The section without its prefix, then the keys below it. */
  path: readonly Key[];
  /** Undefined removes the key. */
  value: string | number | readonly string[] | undefined;
}

/**
 * Keeps the file's encoding, byte-order mark and mode.
 *
 * @returns whether it has changed
 */
export function editFile(file: string, edits: readonly Edit[]): boolean {
  const bytes = readFileSync(file);
  const mark = bytes.subarray(0, 2).toString("hex");
  const encoding = mark === "fffe" || mark === "feff" ? "utf16le" : "utf8";
  const ordered = (given: Buffer): Buffer => (mark === "feff" ? Buffer.from(given).swap16() : given);
  const before = ordered(bytes).toString(encoding);
  if (!ordered(Buffer.from(before, encoding)).equals(bytes)) {
    throw new UserError(`${basename(file)} is neither UTF-8 nor UTF-16: save it as UTF-8`);
  }
  const after = edited(basename(file), before, edits);
  if (after === before) return false;
  // Nobody reads half a file.
  const target = realpathSync(file);
  const unfinished = `${target}.${process.pid}`;
  writeFileSync(unfinished, ordered(Buffer.from(after, encoding)), { mode: 0o600 });
  chmodSync(unfinished, statSync(target).mode);
  renameSync(unfinished, target);
  return true;
}

/**
 * @param name of the file, for errors
 * @throws UserError with the values to write, if an alias or another rare form is in the way
 */
export function edited(name: string, text: string, edits: readonly Edit[]): string {
  const mark = text.startsWith("\uFEFF") ? "\uFEFF" : "";
  const valueOf = (yaml: string): unknown => parseYaml(name, yaml).value;
  let result = text.slice(mark.length);
  let expected = valueOf(result);
  const all = edits.map(({ path: [section, ...rest], value }) => ({
    keys: ["config", prefix + String(section), ...rest],
    value,
  }));
  try {
    for (const { keys, value } of all) {
      const next = withValue(expected, keys, value);
      if (!isDeepStrictEqual(next, expected)) result = spliced(result, keys, value);
      expected = next;
    }
    if (isDeepStrictEqual(valueOf(result), expected)) return mark + result;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
  }
  const values = all.reduce<unknown>((tree, { keys, value }) => withValue(tree, keys.slice(1), value ?? []), {});
  throw new UserError(
    `${name} can't be changed without changing other values, e.g. by an alias. Write this below "config:":\n${yamlText(values).trimEnd()}`,
  );
}

function withValue(tree: unknown, [key, ...rest]: readonly Key[], value: unknown): unknown {
  if (key === undefined) return value;
  if (typeof key === "number")
    return itemsOf(tree).map((item, index) => (index === key ? withValue(item, rest, value) : item));
  const map = recordOf(tree);
  const next = withValue(Object.hasOwn(map, key) ? map[key] : undefined, rest, value);
  return next === undefined ? filtered(map, (each) => each !== key) : { ...map, [key]: next };
}

/** In quotes, unless every parser reads it as this value. */
function inline(value: Edit["value"], isInFlow: boolean): string {
  if (typeof value === "object") return `[${value.map((item) => inline(item, true)).join(", ")}]`;
  return isInFlow && /[:,[\]{}]/.test(String(value)) ? JSON.stringify(value) : yamlText(value).trimEnd();
}

const rangeOf = (node: unknown): [start: number, end: number] =>
  isNode(node) && node.range ? [node.range[0], node.range[1]] : [0, 0];

/** Where a block's last value ends, before the comments that follow it. */
function endOf(node: unknown): number {
  if (isPair(node)) return Math.max(endOf(node.key), endOf(node.value));
  return isCollection(node) && !node.flow && node.items.length > 0 ? endOf(node.items.at(-1)) : rangeOf(node)[1];
}

function spliced(original: string, path: readonly Key[], value: Edit["value"]): string {
  const text = withLineFeeds(original);
  const newline = /\r\n|\r/.exec(original)?.[0] ?? "\n";
  const replace = (start: number, end: number, by: string) => original.slice(0, start) + by + original.slice(end);
  const lineStart = (offset: number): number => text.lastIndexOf("\n", offset - 1) + 1;
  /** After the line in which the text before `offset` ends. */
  const nextLine = (offset: number): number =>
    offset === 0 || text[offset - 1] === "\n" ? offset : text.indexOf("\n", offset) + 1 || text.length;
  const columnOf = (node: unknown): number => rangeOf(node)[0] - lineStart(rangeOf(node)[0]);
  const flow = ([key, ...rest]: readonly Key[]): string =>
    `${inline(key, true)}: ${rest.length === 0 ? inline(value, true) : `{ ${flow(rest)} }`}`;
  const addLines = (offset: number, lines: string[]): string => {
    const end = nextLine(offset);
    const added = lines.join(newline);
    return replace(end, end, end === 0 || text[end - 1] === "\n" ? added + newline : newline + added);
  };
  const addKeys = (offset: number, keys: readonly Key[], column: number): string => {
    const lines = keys.map((key, depth) => `${" ".repeat(column + 2 * depth)}${inline(key, false)}:`);
    return addLines(offset, [`${lines.join(newline)} ${inline(value, false)}`]);
  };
  const removeLines = (from: unknown, to: unknown): string =>
    replace(lineStart(rangeOf(from)[0]), nextLine(endOf(to)), "");

  /** Adds the last name or removes one, so that the others keep their comments. */
  function setList({ items }: YAMLSeq, names: readonly string[]): string {
    const gone = items.find((item) => !names.includes(String(item)));
    if (gone !== undefined) return removeLines(gone, gone);
    const [start] = rangeOf(items.at(-1));
    return addLines(endOf(items.at(-1)), [text.slice(lineStart(start), start) + inline(names.at(-1), false)]);
  }

  function setIn(map: YAMLMap, keys: readonly Key[]): string {
    const [name, ...rest] = keys;
    const index = map.items.findIndex(({ key }) => isScalar(key) && key.value === name);
    const pair = map.items[index];
    const isInFlow = map.flow === true;
    if (pair === undefined) {
      const last = map.items.at(-1);
      if (!isInFlow) return addKeys(endOf(map), keys, columnOf(map.items[0]?.key));
      if (last === undefined) return replace(...rangeOf(map), `{ ${flow(keys)} }`);
      return replace(endOf(last), endOf(last), `, ${flow(keys)}`);
    }
    const [item, ...inItem] = rest;
    const entry: unknown = isSeq(pair.value) && typeof item === "number" ? pair.value.items[item] : undefined;
    if (isMap(entry)) return setIn(entry, inItem);
    if (rest.length > 0 && isMap(pair.value)) return setIn(pair.value, rest);
    if (value === undefined) {
      if (!isInFlow) return removeLines(pair.key, pair);
      const before = map.items[index - 1];
      const after = map.items[index + 1];
      if (after !== undefined) return replace(rangeOf(pair.key)[0], rangeOf(after.key)[0], "");
      return replace(before === undefined ? rangeOf(pair.key)[0] : endOf(before), endOf(pair), "");
    }
    if (isSeq(pair.value) && !pair.value.flow && typeof value === "object") return setList(pair.value, value);
    const [from, to] = rangeOf(pair.value);
    if (from === to && rest.length > 0 && !isInFlow) return addKeys(endOf(pair.key), rest, columnOf(pair.key) + 2);
    const written = rest.length > 0 ? `{ ${flow(rest)} }` : inline(value, isInFlow);
    if (from < to) return replace(from, from + text.slice(from, to).trimEnd().length, written);
    const colon = text.indexOf(":", endOf(pair.key)) + 1;
    return replace(colon, colon, ` ${written}`);
  }

  const root = parseDocument(text, { schema: "failsafe" }).contents;
  return isMap(root) ? setIn(root, path) : addKeys(text.length, path, 0);
}
