import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Counts, render } from "../../policies/readme";
import { policies } from "../../policies/rules";
import { countDefects } from "./count-defects";

const read = (name: string): string => readFileSync(join(__dirname, "../../policies", name), "utf8");

let counts: Counts;
beforeAll(async () => {
  counts = await countDefects();
});

test.each(["README.md", "reference.md"])(
  "the tables of %s are what the code says (else run npm run readme --workspace policies)",
  (name) => {
    const page = read(name);
    expect(render(page, counts)).toBe(page);
    const withWrongRow = page.replace(/(:start.*?)`minimum-replicas`/s, "$1`maximum-replicas`");
    expect(withWrongRow).not.toBe(page);
    expect(render(withWrongRow, counts)).toBe(page);
  },
);

test("each policy has planted defects, and misses none", () => {
  const missed = policies.filter(({ metadata }) => {
    const { caught, all } = counts.get(metadata.name) ?? { caught: 0, all: 0 };
    return all === 0 || caught < all;
  });
  expect(missed.map(({ metadata }) => metadata.name)).toEqual([]);
});

test("a page without the marks is refused", () => {
  expect(() => render("# A page without the marks", new Map())).toThrow("no marks");
});
