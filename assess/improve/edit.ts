import {
  isAlias,
  isCollection,
  isMap,
  isNode,
  isScalar,
  type Node,
  type Pair,
  parse,
  parseDocument,
  type Range,
  type YAMLMap,
} from "yaml";
import { at } from "../values";
import { type Key, keysIn, keysOf } from "./schema";

/**
 * Changes one setting of a stack file and keeps everything else: comments, order and quotes. A missing setting is added at its
 * place in the schema's order.
 *
 * @returns undefined if other places use the same value, by an anchor or a merge key
 */
export function withSetting(text: string, path: string, value: number): string | undefined {
  const keys = keysOf(path);
  const document = parseDocument(text);
  const nodes: unknown[] = [document.contents];
  // As deep as the file has the path.
  for (const key of keys) {
    const next = getNode(nodes.at(-1), key);
    if (next === undefined) break;
    nodes.push(next);
  }
  if (nodes.some((node) => isAlias(node) || (isNode(node) && "anchor" in node && node.anchor !== undefined))) {
    return undefined;
  }
  const last = nodes.at(-1);
  const missing = keys.slice(nodes.length - 1);
  if (missing.length === 0) return isScalar(last) ? replaced(text, last, String(value)) : undefined;
  if (!isMap(last)) return undefined;
  const known = keys.slice(0, nodes.length);
  // A map from a merge key would lose its other keys.
  const merged: unknown = at(parse(text, { merge: true }), known.join("."));
  if (missing.length > 1 && merged !== undefined) return undefined;
  const [key = "", ...inside] = missing;
  const written = inside.reduceRight<string>((content, name) => `{ ${name}: ${content} }`, String(value));
  return inserted(text, last, keys.slice(0, nodes.length - 1), `${key}`, written);
}

const getNode = (node: unknown, key: Key): unknown => (isCollection(node) ? node.get(key, true) : undefined);

function replaced(text: string, { range }: Node, content: string): string | undefined {
  return range ? text.slice(0, range[0]) + content + text.slice(range[1]) : undefined;
}

/** Inserted after the nearest earlier key of the schema, or at the end. */
function inserted(text: string, map: YAMLMap, place: Key[], key: string, content: string): string | undefined {
  if (map.items.length === 0) return replaced(text, map, `{ ${key}: ${content} }`);
  const order = keysIn(place);
  const positionOf = (pair: Pair) => order.indexOf(String(pair.key));
  const before = map.items.filter((pair) => positionOf(pair) < order.indexOf(key));
  const nearest = before.sort((one, other) => positionOf(other) - positionOf(one))[0];
  const previous = nearest ?? map.items.at(-1);
  const from = previous === undefined ? undefined : rangeOf(previous.key);
  const to = previous === undefined ? undefined : (rangeOf(previous.value) ?? from);
  if (from === undefined || to === undefined) return undefined;
  if (map.flow === true) return `${text.slice(0, to[1])}, ${key}: ${content}${text.slice(to[1])}`;
  const indent = " ".repeat(from[0] - (text.lastIndexOf("\n", from[0] - 1) + 1));
  // The end of a list or a map includes the line break.
  const newline = text[to[1] - 1] === "\n" ? to[1] - 1 : text.indexOf("\n", to[1]);
  const end = newline === -1 ? text.length : newline;
  return `${text.slice(0, end)}\n${indent}${key}: ${content}${text.slice(end)}`;
}

const rangeOf = (node: unknown): Range | undefined => (isNode(node) ? (node.range ?? undefined) : undefined);
