import type { Item } from "./item";

/** The factor of each unit. */
type Units = Record<string, number>;

const plain: Units = { "": 1 };
export const seconds: Units = { us: 1e-6, ms: 0.001, s: 1, m: 60, h: 3600 };
export const mebibytes: Units = { "": 2 ** -20, k: 2 ** -10, m: 1, g: 2 ** 10, t: 2 ** 20 };

const betweenTerms = /(?<=[a-z])(?=\d)/;
const numberWithUnit = /^([\d.]+) ?([a-z]*?)(?:i?b)?$/;

/** Reads a value such as `2`, `1m30s` or `1.5gb`. */
export function amount(item: Item, units: Units = plain): number | undefined {
  const { text } = item;
  if (text === undefined) return undefined;
  let sum = 0;
  for (const term of text.toLowerCase().split(betweenTerms)) {
    const [, number, unit = ""] = numberWithUnit.exec(term) ?? [];
    sum += Number(number) * (units[unit] ?? NaN);
  }
  if (!Number.isNaN(sum)) return sum;
  item.error(units === seconds ? "must be a number with a unit, such as 1m30s" : "must be a number");
  return undefined;
}
