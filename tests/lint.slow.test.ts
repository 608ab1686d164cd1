import { run } from "../cli/rehearsal/shared/outcome";
import { projectRoot } from "../cli/shared/paths";

jest.setTimeout(600_000);

test("the code passes the linter's rules that need types", async () => {
  // The linter is a Go program. Beside other tests, its threads would only repeat each other's work.
  const env = { ...process.env, GOMAXPROCS: "1", GOGC: "400", GOMEMLIMIT: "2GiB" };
  const { code, output } = await run("npm", ["run", "--silent", "lint"], { cwd: projectRoot, env });
  expect(code === 0 ? "" : `exit code ${code}\n${output}`).toBe("");
});
