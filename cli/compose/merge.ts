import type { Item } from "./item";

/** The paths whose values are replaced whole. */
const replaced = /^services\..+\.(command|entrypoint|healthcheck\.test|(environment|args)\..*)$/;

/** https://compose-spec.github.io/compose-spec/13-merge.html. A list's readers take the last entry for each target. */
export function merge(base: Item | undefined, over: Item): Item {
  if (base === undefined || !base.isSet) return over;
  if (over.tag === "!reset" || over.tag === "!override" || replaced.test(over.path)) return over;
  if (Array.isArray(base.value) && Array.isArray(over.value)) return over.with([...base.value, ...over.value]);
  if (base.value instanceof Map && over.value instanceof Map) {
    const merged = new Map(base.value);
    for (const [key, item] of over.value) merged.set(key, merge(merged.get(key), item));
    return base.with(merged);
  }
  return over.value === null ? base : over;
}
