// Tables are read in pages, along an index. Values travel in hexadecimal, which keeps their bytes and needs no escaping.

import type { System } from "../../../programs/system";

/** Rows that the Job holds in memory at once. */
export const pageRows = ({ env }: System): number => Number(env.PAGE_ROWS ?? 20_000);

export const quoted = (name: string): string => `\`${name.replaceAll("`", "``")}\``;

export const bytesOf = (column: string): string => `LOWER(HEX(CAST(${quoted(column)} AS BINARY)))`;

/** A result of `bytesOf` in SQL. @param type the column's type in Vitess */
export function literalOf(value: string, type: string | undefined): string {
  if (type === "VARBINARY") return `X'${value}'`;
  const text = `_utf8mb4 X'${value}'`;
  // MySQL would compare a number with a text as floating point.
  if (type === "INT64") return `CAST(${text} AS SIGNED)`;
  return type === "DECIMAL" ? `CAST(${text} AS DECIMAL(65, 30))` : text;
}
