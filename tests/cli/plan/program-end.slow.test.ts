import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { planStack } from "../../../cli/plan/plan";
import { endings, expectedOf, folderOf, type Result, resultsOf, writeProjects } from "./endings";

const root = mkdtempSync(join(tmpdir(), "omega-endings-"));
beforeAll(() => writeProjects(root));
afterAll(() => rmSync(root, { recursive: true }));

describe.each([
  ["alone in its process", "alone"],
  ["beside other work", "beside"],
] as const)("a plan %s", (_, mode) => {
  let results: Record<string, Result>;
  beforeAll(async () => {
    results = await resultsOf(root, mode, Object.keys(endings));
  });

  test.each(Object.entries(endings))("follows a program to its end: %s", (name, ending) => {
    expect(results[name]).toEqual(expectedOf(ending));
  });
});

test("a timeout that is no number is refused", async () => {
  process.env.OMEGA_PROGRAM_TIMEOUT = "5m";
  const plan = planStack(folderOf(root, "a timer"), "dev").finally(() => delete process.env.OMEGA_PROGRAM_TIMEOUT);
  await expect(plan).rejects.toThrow('OMEGA_PROGRAM_TIMEOUT: "5m" must be a number of seconds above 0');
});
