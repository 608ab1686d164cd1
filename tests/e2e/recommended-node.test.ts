import { projectRoot } from "../../cli/shared/paths";
import { provideTools } from "../harness/tools";
import { run, succeeded } from "./support";

jest.setTimeout(300_000);

// Streams and `fetch` differ between versions of Node.
test("the unit tests of downloads pass on Node 24, whichever Node runs the others", async () => {
  const { "node-24": node } = await provideTools(["node-24"]);
  const files = ["toolchain/release.slow.test", "shared/proxy.test"];
  const argv = ["tests/run.js", "unit,slow", ...files, "--maxWorkers=1"];
  const output = await succeeded(run(node, argv, { cwd: projectRoot }));
  for (const file of files) expect(output).toContain(file);
});
