// A clone does the same with each npm, without `.git`, and whatever was built in it before.

import { execFileSync } from "node:child_process";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { packedPaths } from "../cli/init/archive";
import { packageRoot } from "../cli/shared/paths";
import { scripts } from "../package.json";
import { putProgram, useSandbox } from "./cli/rehearsal/toolchain/sandbox";
import { readSource, sourceFiles } from "./source-files";

const sandbox = useSandbox();

function write(file: string, text: string): void {
  mkdirSync(dirname(join(sandbox.root, file)), { recursive: true });
  writeFileSync(join(sandbox.root, file), text);
}

const putNpm = (command: string): void => putProgram(sandbox.programs, "npm", `#!/bin/sh\n${command}\n`);

test("the policy pack runs its build in a package, and its newest sources in a clone", () => {
  const start = () => execFileSync(process.execPath, [join(sandbox.root, "policies")], { encoding: "utf8" }).trim();
  for (const file of ["policies/package.json", "policies/main.js"]) write(file, readSource(file));
  write("policies/bin/index.js", 'console.log("built");');
  expect(start()).toBe("built");

  symlinkSync(join(packageRoot, "cli"), join(sandbox.root, "cli"));
  for (const state of ["cloned", "edited"]) {
    write("policies/index.ts", `console.log("${state}");`);
    expect(start()).toBe(state);
  }
});

test("`prepare` builds anew for another project, and never for the clone itself", () => {
  putNpm('printf "$*"');
  write("dist/components/index.js", "");
  const prepare = (project: string, resolved: string): string => {
    const env = { ...process.env, npm_config_local_prefix: project, npm_package_resolved: resolved };
    return execFileSync("sh", ["-c", scripts.prepare], { cwd: sandbox.root, env, encoding: "utf8" });
  };
  expect(prepare(sandbox.programs, sandbox.root)).toBe("run build");
  // `npm ci`, and `npm pack`, which has run `prepack`.
  expect([prepare(sandbox.root, ""), prepare(sandbox.root, sandbox.root)]).toEqual(["", ""]);
});

const packed = { files: [{ path: "dist/cli.js" }] };

test.each([
  ["11", [packed]],
  ["12", { "omega-platform": packed }],
])("init reads the files that npm %s would pack", (_, printed) => {
  putNpm(`echo '${JSON.stringify(printed)}'`);
  expect(packedPaths()).toEqual(["dist/cli.js"]);
});

test("init lets npm say why it failed", () => {
  putNpm('case "$*" in *--silent*) ;; *) echo "npm error ENOSPC" >&2 ;; esac; exit 1');
  expect(packedPaths).toThrow("npm error ENOSPC");
});

test("tests get the real path of a temporary folder that is behind a link", () => {
  const env = { TMPDIR: join(sandbox.root, "link") };
  symlinkSync(sandbox.programs, env.TMPDIR);
  const argv = ["--require", join(__dirname, "jest.config.js"), "--print", "os.tmpdir()"];
  expect(execFileSync(process.execPath, argv, { env, encoding: "utf8" }).trim()).toBe(sandbox.programs);
});

const filesWith = (pattern: RegExp, ...globs: string[]): string[] =>
  sourceFiles(...globs).filter((file) => pattern.test(readSource(file)));

test("no unit test runs git on the sources", () => {
  const gitOnSources = /\("git",[^;]*cwd: ((project|package)Root|join\(__dirname)/;
  expect(filesWith(gitOnSources, "tests/e2e/support.ts")).toHaveLength(1);
  expect(filesWith(gitOnSources, "tests/**/*.test.ts", "!tests/e2e", "!tests/clone.slow.test.ts")).toEqual([]);
});

test("no page or workflow has a command that differs on a Mac, or between versions of npm", () => {
  expect(filesWith(/\bsed -i /, "README.md", "docs/**/*.md")).toEqual([]);
  expect(filesWith(/npm pkg get/, "**/*.yml")).toEqual([]);
});

test("the manual names each variable that the commands read", () => {
  // The commands set these for their own processes, or tests do.
  const internal = /^OMEGA_(CHARTS_DIR|CLOUDS_DIR|CRDS_DIR|STRICT_TABLES)$|^PULUMI_NODEJS_|^VTCTLDCLIENT$/;
  const code = sourceFiles("cli/**/*.ts").map(readSource).join("\n");
  const variables = new Set(code.match(/(?<=process\.env\.)[A-Z]\w+/g));
  const manual = sourceFiles("docs/guides/rehearsal.md", "docs/reference/commands.md").map(readSource).join("\n");
  expect(variables).toContain("OMEGA_DEBUG");
  expect([...variables].filter((name) => !internal.test(name) && !manual.includes(name))).toEqual([]);
});
