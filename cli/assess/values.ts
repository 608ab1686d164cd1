/** Reads resources of any program, so it makes no assumptions about their form. */

import { isRecord } from "../shared/records";

export { isRecord };
export type Properties = Record<string, unknown>;

/** The value at a path such as `spec.template.spec`, if there is one. */
export function at(value: unknown, path: string): unknown {
  return path.split(".").reduce<unknown>((inside, key) => {
    if (Array.isArray(inside)) return inside[Number(key)];
    return isRecord(inside) ? inside[key] : undefined;
  }, value);
}

export function textAt(value: unknown, path: string): string | undefined {
  const found = at(value, path);
  return typeof found === "string" && found !== "" ? found : undefined;
}

export function numberAt(value: unknown, path: string): number | undefined {
  const found = at(value, path);
  const number = typeof found === "string" && found.trim() !== "" ? Number(found) : found;
  return typeof number === "number" && Number.isFinite(number) ? number : undefined;
}

export function listAt(value: unknown, path: string): unknown[] {
  const found = at(value, path);
  return Array.isArray(found) ? found : [];
}

export const textsAt = (value: unknown, path: string): string[] =>
  listAt(value, path).filter((item) => typeof item === "string");

export const recordAt = (value: unknown, path: string): Properties => {
  const found = at(value, path);
  return isRecord(found) ? found : {};
};

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

export const unique = <Item>(items: readonly Item[]): Item[] => [...new Set(items)];

export function groupBy<Item>(items: readonly Item[], keyOf: (item: Item) => string): Map<string, Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return groups;
}

/** The same order on every machine. */
export const compareTexts = (one: string, other: string): number => (one < other ? -1 : one > other ? 1 : 0);

export const escapeForRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
