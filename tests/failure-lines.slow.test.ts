// Jest itself makes the results, from small test files in a folder of their own.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { failureLines } from "./failure-lines";

const log = Array.from({ length: 200 }, (_, index) => `line ${index}`).join("\n");
const files = {
  passing: 'test("one", () => {});',
  setup: `
    beforeAll(() => { throw new Error(${JSON.stringify(`server ended.\n${log}\naddress already in use`)}); });
    test.each(["one", "two", "three"])("%s", () => {});`,
  assertions: `
    test("one", () => expect(1).toBe(2));
    test("two", () => {});
    test("three", () => expect(3).toBe(4));`,
  loading: 'throw new Error("no such module");',
};
const lines = new Map();

beforeAll(() => {
  const folder = mkdtempSync(join(tmpdir(), "omega-failures-"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, `${name}.test.js`), text);
  const config = JSON.stringify({ rootDir: folder, transform: {}, cacheDirectory: join(folder, "cache") });
  const argv = [require.resolve("jest/bin/jest"), "--json", "--colors", "--runInBand", `--config=${config}`];
  const { stdout } = spawnSync(process.execPath, argv, { encoding: "utf8" });
  rmSync(folder, { recursive: true });
  for (const result of JSON.parse(stdout).testResults)
    lines.set(basename(result.name, ".test.js"), failureLines(result));
});

test("a file that passes has no line", () => {
  expect(lines.get("passing")).toEqual([]);
});

test("a failed setup is one line, with both ends of its error", () => {
  const [line, ...others] = lines.get("setup");
  expect(others).toEqual([]);
  expect(line).toMatch(/^one, and 2 more: Error: server ended\. line 0 .+ … .+ line 199 address already in use$/);
});

test("tests that fail for different reasons have a line each", () => {
  expect(lines.get("assertions")).toEqual([
    expect.stringMatching(/^one: .+ Expected: 2 Received: 1$/),
    expect.stringMatching(/^three: .+ Expected: 4 Received: 3$/),
  ]);
});

test("a file that doesn't load says why", () => {
  expect(lines.get("loading")).toEqual([expect.stringMatching(/^outside its tests: no such module/)]);
});
