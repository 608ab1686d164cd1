import { projectRoot } from "../../cli/shared/paths";
import { provideTools } from "../harness/tools";
import { run, succeeded } from "./support";

jest.setTimeout(300_000);

// Streams and `fetch` differ between versions of Node.
test("the unit tests of downloads pass on Node 24, whichever Node runs the others", async () => {
  const { "node-24": node } = await provideTools(["node-24"]);
  const argv = ["tests/run.js", "unit", "toolchain/release.test", "shared/proxy.test", "--maxWorkers=1"];
  expect(await succeeded(run(node, argv, { cwd: projectRoot }))).toContain("Test Suites: 2 passed");
});
