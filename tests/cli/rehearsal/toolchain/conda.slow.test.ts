import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { provideFrom } from "../../../../cli/rehearsal/toolchain/provide";
import { condaExecutable, condaProgram, copyInstallation } from "../../../../cli/rehearsal/toolchain/conda";
import { putProgram, rejectionOf, script, useSandbox } from "./sandbox";

const sandbox = useSandbox();

/** Installs a program of this version, with a library and a file that nobody needs, where it is asked to. */
const micromamba = (version: string) => `#!/bin/sh
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin" "$2/lib" "$2/include"
printf '%s' '${script(version)}' > "$2/bin/engine"
chmod +x "$2/bin/engine"
eval "echo \\$$#" > "$2/lib/package"
`;

const engine = {
  version: "1.3.0",
  sources: [condaProgram("engine-server", ["bin/engine", "lib"])],
  program: "bin/engine",
  askVersion: ["--version"],
  diskMegabytes: 1,
};

test("a program of conda-forge comes with what it needs, in the pinned version", async () => {
  putProgram(sandbox.programs, "micromamba", micromamba("1.3.0"));
  const { engine: program } = await provideFrom({ engine }, ["engine"]);
  const folder = join(program, "../..");
  expect(readdirSync(folder).sort()).toEqual(["bin", "lib", "made-at"]);
  expect(readFileSync(join(folder, "lib/package"), "utf8")).toBe("engine-server=1.3.0\n");
});

test("a program of another version is refused", async () => {
  putProgram(sandbox.programs, "micromamba", micromamba("2.0.0"));
  expect(await rejectionOf(provideFrom({ engine }, ["engine"]))).toContain("engine is 2.0.0, 1.3 is wanted");
});

test("a program on PATH needs no micromamba", async () => {
  process.env.PATH = sandbox.programs;
  expect(await rejectionOf(provideFrom({ engine }, ["engine"]))).toContain("micromamba is not on PATH");
  putProgram(sandbox.programs, "engine", script("1.4.0"));
  expect(await provideFrom({ engine }, ["engine"])).toEqual({ engine: join(sandbox.programs, "engine") });
});

const onLinux = process.platform === "linux" && process.arch === "x64" ? test : test.skip;

onLinux("a package with several programs is installed once", async () => {
  const install = `echo "$@" >> '${sandbox.root}/installations'\n${micromamba("1.3.0")}cp "$2/bin/engine" "$2/bin/brake"\n`;
  putProgram(sandbox.programs, "micromamba", `#!/bin/sh\n${install}`);
  const tool = { ...engine, sources: [condaExecutable("train")], program: undefined };
  const tools = { engine: tool, brake: tool };
  const { engine: first, brake: second } = await provideFrom(tools, ["engine", "brake"]);
  expect([first, second].map((path) => readFileSync(path, "utf8"))).toEqual([script("1.3.0"), script("1.3.0")]);
  expect(readFileSync(join(sandbox.root, "installations"), "utf8")).toMatch(/^[^\n]* train=1\.3\.0\n$/);
});

test("a copy finds its own files, in texts of the same length", () => {
  const [from, to] = [join(sandbox.root, "made-here-once"), join(sandbox.root, "copy")];
  for (const folder of ["bin", "lib"]) mkdirSync(join(from, folder), { recursive: true });
  expect(copyInstallation(from, to)).toBe(false);
  writeFileSync(join(from, "made-at"), from);
  writeFileSync(join(from, "bin/engine"), `code\0${from}/share\0${from}\0code`);
  expect(copyInstallation(from, to)).toBe(true);
  const shorter = "\0".repeat(from.length - to.length);
  expect(readFileSync(join(to, "bin/engine"), "utf8")).toBe(`code\0${to}/share${shorter}\0${to}${shorter}\0code`);
});
