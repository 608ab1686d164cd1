/** Reads from a chart's templates which fields they have, and where values come in. It goes by indentation, as YAML does. */

import { type Outline, printed } from "../resources/outline";
import { type ChartFiles, inChart } from "./chart-files";
import { type Branch, type Line, parseTemplate } from "./template-lines";

/** A line at the column at which Helm prints it. */
interface Placed extends Line {
  column: number;
}

/** Named templates may call themselves. */
const maxDepth = 6;

const plainInclude = /^(?:include|template)\s+"([^"]+)"[^|]*(\|\s*(n?indent\s+\d+|trim)\s*)*$/;

export class Outlines {
  private readonly defined = new Map<string, Line[]>();

  constructor(private readonly files: ChartFiles) {
    // A chart's own definition replaces that of a subchart.
    const deepestFirst = [...files].sort(([one], [other]) => other.split("/").length - one.split("/").length);
    for (const [, text] of deepestFirst.filter(([, each]) => /\{\{-?\s*define\s/.test(each))) {
      for (const [name, lines] of parseTemplate(text).defined) this.defined.set(name, lines);
    }
  }

  /**
   * The documents of a template that may have this kind.
   *
   * @param template as Helm names it, with the chart's name first
   */
  of(template: string, kind: string): Outline[] {
    const source = this.files.get(inChart(template)) ?? "";
    const documents: Placed[][] = [[]];
    for (const line of this.placed(parseTemplate(source).lines, 0, [], 0)) {
      if (line.text.startsWith("---")) documents.push([]);
      else if (!line.text.startsWith("#")) documents.at(-1)?.push(line);
    }
    const isOfKind = ({ key, text }: Outline): boolean =>
      key === "kind" && (text.includes(printed) || text.replace(/["']/g, "") === kind);
    return documents.map(outlineOf).filter(({ parts }) => parts.some(isOfKind));
  }

  /** The lines, with those of named templates in the place of their calls. */
  private placed(lines: readonly Line[], offset: number, around: Branch[], depth: number): Placed[] {
    return lines.flatMap((line): Placed[] => {
      const text = line.text.trim();
      const own = line.text.search(/\S/);
      const branches = [...around, ...line.branches];
      if (text !== printed) return [{ ...line, text, branches, column: offset + own }];
      const [action = ""] = line.actions;
      const indent = /\bn?indent\s+(\d+)/.exec(action)?.[1];
      const called = this.defined.get(plainInclude.exec(action)?.[1] ?? "");
      if (called === undefined || depth === maxDepth) {
        return [{ ...line, text, branches, column: offset + Number(indent ?? own) }];
      }
      const hasOwnIndentation = called[0]?.text.startsWith(" ") === true;
      const shift = Number(indent ?? (hasOwnIndentation ? 0 : own));
      return this.placed(called, offset + shift, branches, depth + 1);
    });
  }
}

/** A part of the outline that later lines may belong to. */
interface Parent {
  outline: Outline;
  column: number;
}

function outlineOf(document: readonly Placed[]): Outline {
  // What stands before the first field only checks values.
  const start = document.findIndex(({ text }) => !text.startsWith(printed));
  const lines = document.slice(Math.max(0, start));
  const common = lines[0]?.branches ?? [];
  const root: Outline = { role: "field", text: "", parts: [] };
  const parents: Parent[] = [];
  const attach = (outline: Outline, column: number): void => {
    while ((parents.at(-1)?.column ?? -1) >= column) parents.pop();
    (parents.at(-1)?.outline ?? root).parts.push(outline);
    if (outline.role !== "values") parents.push({ outline, column });
  };
  for (const line of lines) {
    const own = line.branches.filter((branch) => !common.includes(branch));
    const base = { isOptional: own.length > 0, isFallback: own.some(({ action }) => action.startsWith("else")) };
    const dash = /^-(\s+|$)/.exec(line.text)?.[0] ?? "";
    const rest = line.text.slice(dash.length);
    // A list may stand in the column of its key.
    if (dash !== "") attach({ ...base, role: "item", text: "", parts: [] }, line.column + 0.5);
    const [, key, value = rest] = /^["']?([\w./-]+)["']?:(?:\s+|$|(?=\0))(.*)/.exec(rest) ?? [];
    const column = line.column + Math.max(dash.length, dash === "" ? 0 : 1);
    if (key !== undefined) attach({ ...base, role: "field", key, text: value, parts: [] }, column);
    else if (rest.includes(printed)) for (const each of columnsOfValues(line, column, parents)) attach(values(), each);
    else if (rest !== "") attach({ ...base, role: "field", text: rest, parts: [] }, column);
  }
  return root;
}

const values = (): Outline => ({ role: "values", text: printed, parts: [] });

/** Values in the column of a list's key may be its items, or fields beside it. They are only items if they are named after the list. */
function columnsOfValues({ actions, branches }: Placed, column: number, parents: readonly Parent[]): number[] {
  const before = parents.find((parent) => parent.column === column)?.outline;
  const mayBeList = before?.text === "" && before.parts.every(({ role }) => role !== "field");
  if (before?.key === undefined || !mayBeList) return [column];
  const words = [...actions, ...branches.map(({ action }) => action)].join(" ").toLowerCase();
  const isNamedAfter = words.includes(before.key.toLowerCase().replace(/s$/, ""));
  return isNamedAfter ? [column + 0.5] : [column + 0.5, column];
}
