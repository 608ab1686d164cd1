import { join } from "node:path";
import { run } from "../../../cli/rehearsal/shared/outcome";
import { projectRoot } from "../../../cli/shared/paths";

jest.setTimeout(300_000);

// A new resource that --target leaves out returns nothing.
test.each([
  ["classes", "inputs"],
  ["classes", "inputs in a preview"],
  ["classes", "nothing"],
  ["parts", "inputs"],
  ["parts", "nothing"],
])("all %s run when resources return %s, and derive nothing from a missing password", async (subject, answers) => {
  // Pulumi's SDK makes an error for each promise, and their stack traces would take half of the time.
  const argv = ["--stack-trace-limit=0", "--require", "tsx/cjs", join(__dirname, "plain-mocks.ts"), subject, answers];
  const { code, output } = await run(process.execPath, argv, { cwd: projectRoot });
  expect([code, output]).toEqual([0, expect.stringContaining('"kind":"Secret"')]);
  expect(output).not.toMatch(/undefined|SCRAM-SHA-256\$|postgresql:\/\/|UserData|"password":""/);
});
