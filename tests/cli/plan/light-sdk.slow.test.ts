import { execFileSync } from "node:child_process";
import { projectRoot } from "../../../cli/shared/paths";

const program = `
  require("./cli/plan/light-sdk").loadCompilerOnDemand();
  const { runtime } = require("@pulumi/pulumi");
  const loaded = (name) => Object.keys(require.cache).filter((file) => file.includes(name)).length > 1;
  const before = ["/typescript/", "/arborist/"].map(loaded);
  const answer = 42;
  void runtime.serializeFunction(() => answer).then(({ text }) => console.log(JSON.stringify([before, text])));
`;

test("the SDK starts without its compiler, and has it when a function must be sent", () => {
  const output = execFileSync(process.execPath, ["--require", "tsx/cjs", "--eval", program], {
    cwd: projectRoot,
    encoding: "utf8",
  });
  const [before, text] = JSON.parse(output) as [boolean[], string];
  expect(before).toEqual([false, false]);
  expect(text).toContain("answer");
});
