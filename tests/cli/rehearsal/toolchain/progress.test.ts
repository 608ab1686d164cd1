import { describeProgress, type ToolProgress } from "../../../../cli/rehearsal/toolchain/progress";

test("many tools are one short line, what is measured first", () => {
  const made = (state: ToolProgress["state"], names: string): ToolProgress[] =>
    names.split(" ").map((name) => ({ name, state }));
  const tools: ToolProgress[] = [
    ...made("ready", "a b"),
    ...made("failed", "c"),
    ...made("under way", "d e f"),
    { name: "g", state: "under way", progress: "412 of 1630 packages" },
    ...made("waiting", "h i j"),
  ];
  expect(describeProgress(tools)).toBe(
    "2 of 10 tools ready; now g (412 of 1630 packages), d, e and 1 more; next h, i, j",
  );
});
