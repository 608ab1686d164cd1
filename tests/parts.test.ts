import { allTools } from "../cli/rehearsal/environment";
import { releases } from "../scripts/upgrades/releases";
import { catalog } from "./harness/tools";
import { allFiles, ciParts, filesOf, levels, longParts } from "./parts";
import { sourceFiles } from "./source-files";
import { partsCovering } from "./touched-parts";

const parts = Object.values({ ...ciParts, ...longParts });
const ofCi = Object.values(ciParts).flatMap(filesOf);

test("each end-to-end file runs in one part, unless further parts give it other variables", () => {
  const again = releases.slice(1).map(() => "long/upgrades");
  const repetitions = Object.values(longParts).filter(({ isRepetition }) => isRepetition);
  expect(parts.flatMap(filesOf).sort()).toEqual([...allFiles, ...again, ...repetitions.flatMap(filesOf)].sort());
});

test("a new file in tests/e2e/long needs a long part", () => {
  expect(ofCi.filter((file) => file.startsWith("long/"))).toEqual([]);
});

test("a level names only long parts, and hides none by its own name", () => {
  const names = Object.keys(longParts);
  expect(names).toEqual(expect.arrayContaining(Object.values(levels).flat()));
  expect(Object.keys(levels).filter((level) => names.includes(level))).toEqual([]);
});

test("each path of a long part leads to a file", () => {
  const files = sourceFiles("**");
  const paths = Object.values(longParts).flatMap((part) => part.paths);
  expect(paths.filter((start) => !files.some((file) => file.startsWith(start)))).toEqual([]);
});

test.each([
  ["policies/helm/cache.ts", ["thorough", "charts", "baselines"]],
  ["tests/e2e/edits/no-pods.ts", ["edits", "newest-sdk"]],
  ["tests/e2e/ways-past-program.ts", ["ways-past"]],
  ["tests/upgrades/differences.txt", [`upgrade-${releases[0]}`, `upgrade-${releases.at(-1)}`]],
  ["LICENSE", []],
])("a change of %s touches the long parts %j", (file, names) => {
  expect([...partsCovering([file]).keys()]).toEqual(names);
});

test("each tool is installed before the tests of some part", () => {
  const installed = new Set(parts.flatMap(({ tools = [], nodeTools = [] }) => [...allTools, ...tools, ...nodeTools]));
  const ofBenchmarks = ["vegeta"];
  expect([...installed, ...ofBenchmarks].sort()).toEqual(Object.keys(catalog).sort());
});
