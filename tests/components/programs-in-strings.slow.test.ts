import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { sourceFolder } from "../../components/shared/sources";

const mostLines = 10;

function longStringsIn(file: string): string[] {
  const source = ts.createSourceFile(file, readFileSync(join(sourceFolder, file), "utf8"), ts.ScriptTarget.Latest);
  const found: string[] = [];
  function visit(node: ts.Node): void {
    const lines = ts.isTemplateLiteral(node) ? node.getText(source).slice(1, -1).trim().split("\n") : [];
    if (lines.length > mostLines) found.push(`${file}: ${lines[0]}`);
    ts.forEachChild(node, visit);
  }
  visit(source);
  return found;
}

test("no string in the components has more than ten lines: a program is a file of its own", () => {
  const files = readdirSync(sourceFolder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
  expect(files.length).toBeGreaterThan(0);
  expect(files.flatMap(longStringsIn)).toEqual([]);
});
