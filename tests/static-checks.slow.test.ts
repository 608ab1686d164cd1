import { run } from "../cli/rehearsal/shared/outcome";
import { projectRoot } from "../cli/shared/paths";

jest.setTimeout(600_000);

test.each([
  ["the code passes the linter's rules that need types", ["lint"]],
  [
    "tests, scripts, examples and the programs of each release pass the type checker",
    ["types", "--", "--singleThreaded"],
  ],
])("%s", async (_, script) => {
  // Both are Go programs. Beside other tests, their threads would only repeat each other's work.
  const env = { ...process.env, GOMAXPROCS: "1", GOGC: "400", GOMEMLIMIT: "2GiB" };
  const { code, output } = await run("npm", ["run", "--silent", ...script], { cwd: projectRoot, env });
  expect(code === 0 ? "" : `exit code ${code}\n${output}`).toBe("");
});
