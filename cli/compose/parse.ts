import { isAlias, isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from "yaml";
import { plainValue } from "../../stack-file/yaml";
import { Item, longForm, readText, type Source, unreadable } from "./item";
import { interpolate, type Variables } from "./syntax";

/** A Compose file: interpolated, without aliases, and in the forms that can be merged. */
export function parseFile(source: Source, variables: Variables, from: Item): Item {
  const lineCounter = new LineCounter();
  const text = readText(source.file) ?? from.error(unreadable) ?? "";
  const document = parseDocument(text, { schema: "failsafe", lineCounter });
  const lineOf = (node: unknown): number => lineCounter.linePos((isNode(node) && node.range?.[0]) || 0).line;
  let count = 0;

  function itemOf(written: unknown, { line, path }: Item, above: unknown[]): Item {
    const node = isAlias(written) ? written.resolve(document) : written;
    const at = new Item(null, source, line, path, isNode(node) ? node.tag : undefined);
    const isEndless = above.includes(node) || (count += 1) > 100_000;
    if (node === undefined || isEndless) return at.error("has an alias without an anchor, or without an end") ?? at;
    const inner = (child: unknown, start = child, key = ""): Item =>
      itemOf(child, at.with(null, key, lineOf(start)), [...above, node]);
    if (isSeq(node)) return at.with(node.items.map((each) => inner(each)));
    if (isMap(node)) {
      const pairs = node.items.filter(({ key }) => path !== "" || !String(key).startsWith("x-"));
      const all = pairs.map(({ key, value }): [string, Item] => [String(key), inner(value, key, String(key))]);
      const merged = all.flatMap(([key, item]) => (key !== "<<" ? [] : Array.isArray(item.value) ? item.list : item));
      const taken = merged.reverse().flatMap(({ value, entries }) => (value instanceof Map ? [...value] : entries));
      return at.with(new Map([...taken, ...all.filter(([key]) => key !== "<<")]));
    }
    const spelt = isScalar(node) ? String(node.value ?? "") : "";
    const isText = isScalar(node) && (node.type !== "PLAIN" || node.tag === "tag:yaml.org,2002:str");
    const value = isText ? spelt : plainValue(spelt);
    if (value !== null && String(value) !== spelt) at.changed("YAML reads it as a number or the like: check its value");
    return value === null ? at : at.with(interpolate(String(value), variables, at));
  }

  const [error] = document.errors;
  const top = new Item(null, source, error?.linePos?.[0].line);
  // The parser's messages quote the file.
  if (error !== undefined) return top.error(`isn't YAML: ${error.code.toLowerCase().replaceAll("_", " ")}`) ?? top;
  return longForms(itemOf(document.contents, top, []), []);
}

function longForms(item: Item, keys: string[]): Item {
  const [{ value }, key] = [item, keys[0] === "services" ? keys.slice(2).join(".") : ""];
  if (value instanceof Map) return item.with(new Map([...value].map(([k, v]) => [k, longForms(v, [...keys, k])])));
  if (Array.isArray(value) && /^(environment|labels|build\.args|depends_on|networks)$/.test(key)) {
    const pairs = item.list.map((each) => [each, ...(each.text ?? "").split(/=(.*)/s)] as const);
    return item.with(new Map(pairs.map(([each, name = "", text = null]) => [name, each.with(text, name)])));
  }
  if (typeof value === "string" && (key === "env_file" || key === "tmpfs")) return item.with(item.list);
  return key === "build" ? longForm(item, "context") : item;
}

/** https://compose-spec.github.io/compose-spec/13-merge.html. A list's readers take the last entry for each target. */
export function merge(base: Item | undefined, over: Item): Item {
  const replaces = /^services\..+\.(command|entrypoint|healthcheck\.test|(environment|args)\..*)$/.test(over.path);
  if (base === undefined || !base.isSet || replaces || over.tag === "!reset" || over.tag === "!override") return over;
  if (Array.isArray(base.value) && Array.isArray(over.value)) return over.with([...base.value, ...over.value]);
  if (!(base.value instanceof Map && over.value instanceof Map)) return over.value === null ? base : over;
  const merged = new Map(base.value);
  for (const [key, item] of over.value) merged.set(key, merge(merged.get(key), item));
  return base.with(merged);
}
