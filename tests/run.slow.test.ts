import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { longParts } from "./parts";

test("a run whose tests are all skipped fails, and says what the machine lacks", () => {
  const argv = [join(__dirname, "run.js"), "e2e", "e2e/nodes/nodes", "--maxWorkers=1"];
  // This folder has none of the programs that nodes need.
  const env = { ...process.env, PATH: __dirname };
  const { status, stdout } = spawnSync(process.execPath, argv, { encoding: "utf8", env });
  expect(stdout.trimEnd().split("\n").slice(-3)).toEqual([
    expect.stringMatching(/^skipped: e2e\/nodes\/nodes.test.ts: .*(need Linux|only root|can't be found)/),
    "failed: e2e: no test ran. The skipped tests say what this machine lacks",
    "0 passed, 1 failed, 1 skipped",
  ]);
  expect(status).toBe(1);
});

test.each([
  [["pod"], `There is no part "pod". The long parts are: ${Object.keys(longParts).join(", ")}.`],
  [["long", "long/keda"], "A part runs whole. For some files: node tests/run.js e2e long/keda"],
])("%j is refused before any tool is built", (argv, message) => {
  const { status, stderr } = spawnSync(process.execPath, [join(__dirname, "run.js"), ...argv], { encoding: "utf8" });
  expect([status, stderr]).toEqual([1, `${message}\n`]);
});
