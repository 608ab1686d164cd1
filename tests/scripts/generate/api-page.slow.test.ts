import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { projectRoot } from "../../../cli/shared/paths";

const page = readFileSync(join(projectRoot, "docs/reference/api.md"), "utf8");

test("docs/reference/api.md is what npm run api writes", () => {
  const folder = mkdtempSync(join(tmpdir(), "omega-api-"));
  try {
    // With the flags that tests/run.js gives to Node.
    const typedoc = [...process.execArgv, "node_modules/.bin/typedoc", "--options", "scripts/generate/typedoc.json"];
    execFileSync(process.execPath, [...typedoc, "--out", folder], { cwd: projectRoot });
    expect(page).toBe(readFileSync(join(folder, "api.md"), "utf8"));
  } finally {
    rmSync(folder, { recursive: true });
  }
}, 300_000);

test.each(["Mesh", "Service", "Job", "Team", "ApiGateway", "Edge", "EventStream", "Database", "TieredCache"])(
  "%s has an example, what it creates, outputs, and a text for each argument",
  (name) => {
    const sectionOf = (title: string) => page.split("\n### ").find((section) => section.startsWith(`${title}\n`));
    expect(sectionOf(name)).toMatch(/\nCreates [^]*#### Example[^]*#### Properties/);
    expect(sectionOf(`${name}Args`)).not.toMatch(/\| - \|$/m);
  },
);
