import { readdirSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../cli/rehearsal/shared/outcome";
import { sourceFolder } from "../../components/shared/sources";
import { provideTools } from "../harness/tools";

jest.setTimeout(600_000);

test("ShellCheck finds nothing in the scripts of the components", async () => {
  const { shellcheck } = await provideTools(["shellcheck"]);
  const files = readdirSync(sourceFolder, { recursive: true, encoding: "utf8" });
  const scripts = files.filter((file) => file.endsWith(".sh")).map((file) => join(sourceFolder, file));
  expect(scripts.length).toBeGreaterThan(0);
  // SC2153 takes a pod's variable for a misspelling of one in lower case.
  expect(await run(shellcheck, ["--format=gcc", "--exclude=SC2153", ...scripts])).toEqual({ code: 0, output: "" });
});
