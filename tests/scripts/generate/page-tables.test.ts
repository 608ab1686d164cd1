import { commandRows } from "../../../scripts/generate/command-table";
import { pageTables, writtenTable } from "../../../scripts/generate/page-tables";

test.each(Object.entries(pageTables))(
  "the table of %s is what the code says (else run npm run tables)",
  (page, rowsFor) => {
    const { rows } = writtenTable(page);
    expect(rows).toEqual(rowsFor(rows));
  },
);

test("a command keeps its description and gets its options, and one that is gone loses its row", () => {
  const rows = commandRows([
    ["`promote <old>`", "[copies](ci.md)", "`--old`"],
    ["`gone`", "did something", ""],
  ]);
  expect(rows).toContainEqual(["`promote`", "[copies](ci.md)", "`--stack`, `--from`"]);
  expect(rows.flat()).not.toContain("`gone`");
});
