/** Changes `omega:images` in a stack file, and no other byte of it. */

import { readFileSync, realpathSync, statSync, writeFileSync, renameSync } from "node:fs";
import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { isMap, isNode, isScalar, type Node, type Pair, parseDocument, type YAMLMap } from "yaml";
import { imagesKey } from "../../plan/images";
import { UserError } from "../../plan/shared/errors";
import { isRecord } from "../../plan/shared/records";
import { parsePulumiYaml, yamlText } from "../../plan/yaml";

type Entries = Readonly<Record<string, string>>;

/** Keeps the file's encoding and byte-order mark. @returns whether it has changed */
export function writeImages(file: string, entries: Entries): boolean {
  const bytes = readFileSync(file);
  const mark = bytes.subarray(0, 2).toString("hex");
  const encoding = mark === "fffe" || mark === "feff" ? "utf16le" : "utf8";
  const ordered = (given: Buffer): Buffer => (mark === "feff" ? Buffer.from(given).swap16() : given);
  const before = ordered(bytes).toString(encoding);
  if (!ordered(Buffer.from(before, encoding)).equals(bytes)) {
    throw new UserError(`${basename(file)} is neither UTF-8 nor UTF-16: save it as UTF-8`);
  }
  const after = withImageEntries(basename(file), before, entries);
  if (after === before) return false;
  // Nobody reads half a file.
  const target = realpathSync(file);
  const unfinished = `${target}.${process.pid}`;
  writeFileSync(unfinished, ordered(Buffer.from(after, encoding)), { mode: statSync(target).mode });
  renameSync(unfinished, target);
  return true;
}

/**
 * @param name of the file, for errors
 * @throws UserError with the lines to add, if an alias or another rare form is in the way
 */
export function withImageEntries(name: string, text: string, entries: Entries): string {
  const mark = text.startsWith("\uFEFF") ? "\uFEFF" : "";
  const valueOf = (yaml: string): unknown => parsePulumiYaml(name, yaml).value;
  let edited = text.slice(mark.length);
  let expected = valueOf(edited);
  try {
    for (const [key, value] of Object.entries(entries)) {
      const path = ["config", imagesKey, key];
      const next = withValue(expected, path, value);
      if (!isDeepStrictEqual(next, expected)) edited = setValue(edited, path, value);
      expected = next;
    }
    if (isDeepStrictEqual(valueOf(edited), expected)) return mark + edited;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
  }
  const lines = yamlText({ [imagesKey]: entries }).trimEnd();
  throw new UserError(
    `${name} can't be changed without changing other values, e.g. by an alias. Write this below "config:":\n${lines}`,
  );
}

function withValue(tree: unknown, [key, ...rest]: string[], value: string): unknown {
  if (key === undefined) return value;
  const map = isRecord(tree) ? tree : {};
  return { ...map, [key]: withValue(Object.hasOwn(map, key) ? map[key] : undefined, rest, value) };
}

/** In quotes, unless every parser reads it as this text. */
const scalar = (text: string, isInFlow: boolean): string =>
  isInFlow && text.includes(":") ? JSON.stringify(text) : yamlText(text).trimEnd();

const rangeOf = (node: unknown): [start: number, end: number] =>
  isNode(node) && node.range ? [node.range[0], node.range[1]] : [0, 0];

function setValue(text: string, path: string[], value: string): string {
  const newline = text.includes("\r\n") ? "\r\n" : "\n";
  const replace = ([start, end]: [number, number], by: string) => text.slice(0, start) + by + text.slice(end);
  const columnOf = (offset: number): number => offset - (text.lastIndexOf("\n", offset - 1) + 1);
  const flow = ([key = "", ...rest]: string[]): string =>
    `${scalar(key, true)}: ${rest.length === 0 ? scalar(value, true) : `{ ${flow(rest)} }`}`;
  /** Adds lines after the one in which the text before `offset` ends. */
  const addLines = (offset: number, keys: string[], column: number): string => {
    const lines = keys.map((key, depth) => `${" ".repeat(column + 2 * depth)}${scalar(key, false)}:`);
    const added = `${lines.join(newline)} ${scalar(value, false)}`;
    const end = offset === 0 || text[offset - 1] === "\n" ? offset : text.indexOf("\n", offset) + 1 || undefined;
    return end === undefined ? text + newline + added : replace([end, end], added + newline);
  };
  /** Where a block's last value ends, before the comments that follow it. */
  const endOf = (node: unknown): number => {
    const items: unknown[] = isNode(node) && "items" in node && !node.flow ? node.items : [];
    const last = items.at(-1);
    if (last === undefined) return rangeOf(node)[1];
    return isNode(last) ? endOf(last) : Math.max(rangeOf((last as Pair).key)[1], endOf((last as Pair).value));
  };

  function setIn(map: YAMLMap, keys: string[]): string {
    const [name, ...rest] = keys;
    const pair = map.items.find(({ key }) => isScalar(key) && key.value === name);
    const isInFlow = map.flow === true;
    const [start] = rangeOf(map);
    if (pair === undefined) {
      if (isInFlow) return replace([start + 1, start + 1], ` ${flow(keys)}${map.items.length > 0 ? "," : " "}`);
      return addLines(endOf(map), keys, columnOf(rangeOf(map.items[0]?.key)[0]));
    }
    if (rest.length > 0 && isMap(pair.value)) return setIn(pair.value, rest);
    const [from, to] = rangeOf(pair.value);
    if (from === to && rest.length > 0 && !isInFlow) {
      return addLines(rangeOf(pair.key)[1], rest, columnOf(rangeOf(pair.key)[0]) + 2);
    }
    const written = rest.length > 0 ? `{ ${flow(rest)} }` : scalar(value, isInFlow);
    if (from < to) return replace([from, from + text.slice(from, to).trimEnd().length], written);
    const colon = text.indexOf(":", rangeOf(pair.key)[1]) + 1;
    return replace([colon, colon], ` ${written}`);
  }

  const root: Node | null = parseDocument(text, { schema: "failsafe" }).contents;
  return isMap(root) ? setIn(root, path) : addLines(text.length, path, 0);
}
