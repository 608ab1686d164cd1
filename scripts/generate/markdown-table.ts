/** A table for generated pages. Cells may contain any text. */
export const markdownTable = (header: string[], rows: string[][]): string =>
  [header, header.map(() => "---"), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll("|", "\\|").replaceAll("\n", " ")).join(" | ")} |`)
    .join("\n");
