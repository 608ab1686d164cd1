/** Formats numbers and tables for reports. */

export const dollars = (usd: number): string =>
  usd < 1 && usd > 0
    ? usd.toPrecision(2)
    : usd.toLocaleString("en-US", {
        minimumFractionDigits: Math.abs(usd) < 100 ? 2 : 0,
        maximumFractionDigits: Math.abs(usd) < 100 ? 2 : 0,
      });

export const amount = (number: number): string =>
  number.toLocaleString("en-US", { maximumSignificantDigits: number < 100 ? 3 : 6 });

export const percent = (share: number): string => `${Math.round(share * 100)} %`;

export const multiple = (level: number): string => `${level.toLocaleString("en-US", { maximumSignificantDigits: 3 })}×`;

/** Pads the cells of each column to the same width. */
export function aligned(rows: readonly string[][]): string[][] {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((cells) => cells[column]?.length ?? 0))) ?? [];
  return rows.map((cells) => cells.map((cell, column) => cell.padEnd(widths[column] ?? 0)));
}

export function markdownTable(header: string[], rows: readonly string[][]): string {
  const [titles = [], ...others] = aligned([header.map((title) => title.padEnd(3)), ...rows]);
  const line = titles.map((title) => "-".repeat(title.length));
  return [titles, line, ...others].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}
