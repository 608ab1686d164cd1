import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { link, mkdir, rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { cacheFolder, fill } from "./cache";
import { missingOnPath } from "./command";
import type { Source, Work } from "./tool";

/** File with the path at which an installation was made. */
const madeAt = "made-at";

/**
 * A program from conda-forge, with its libraries. No other files of the installation are kept.
 *
 * @param files files and folders to keep, at the same paths
 * @param beside further packages, in the versions that fit it
 */
export function condaProgram(project: string, files: readonly string[], beside?: readonly string[]): Source {
  return {
    from: "registry",
    how: "taken from conda-forge",
    recipe: { project, files, beside },
    whyUnavailable: () => missingOnPath("micromamba"),
    make: async (work) => {
      const { scratch, output } = work;
      const installation = await install(project, scratch, work, beside);
      await writeFile(join(output, madeAt), installation);
      for (const file of files) {
        await mkdir(dirname(join(output, file)), { recursive: true });
        await rename(join(installation, file), join(output, file));
      }
    },
  };
}

/**
 * A program that needs no other files, from a package with several of them. The package is installed once for all of its programs.
 * conda-forge has such packages only for Linux on x64.
 */
export function condaExecutable(project: string): Source {
  return {
    from: "registry",
    how: "taken from conda-forge",
    recipe: { project },
    whyUnavailable: () => {
      const isLinux = process.platform === "linux" && process.arch === "x64";
      return isLinux ? missingOnPath("micromamba") : "conda-forge has it only for Linux on x64";
    },
    make: async (work) => {
      const programs = join(cacheFolder(), project, work.version);
      await fill(programs, async (scratch) => join(await install(project, scratch, work), "bin"));
      await link(join(programs, work.name), join(work.output, work.name));
    },
  };
}

async function install(
  project: string,
  scratch: string,
  { version, run }: Work,
  beside: readonly string[] = [],
): Promise<string> {
  const installation = join(scratch, "installation");
  const folders = ["--root-prefix", join(scratch, "root"), "--prefix", installation];
  const channel = ["--override-channels", "--channel", "conda-forge"];
  await run("micromamba", ["create", "--yes", "--quiet", ...folders, ...channel, `${project}=${version}`, ...beside]);
  return installation;
}

/** The path that an installation's programs contain. */
export const prefixOf = (installation: string): string => readFileSync(join(installation, madeAt), "utf8");

/**
 * Copies an installation to the place where its programs run.
 *
 * @returns whether it comes from conda-forge
 */
export function copyInstallation(from: string, to: string): boolean {
  if (!existsSync(join(from, madeAt))) return false;
  const path = prefixOf(from);
  cpSync(from, to, { recursive: true, verbatimSymlinks: true });
  for (const folder of ["bin", "lib"]) {
    for (const entry of readdirSync(join(to, folder), { withFileTypes: true })) {
      if (entry.isFile()) replacePath(join(to, folder, entry.name), path, to);
    }
  }
  return true;
}

/** Programs contain the path in texts that end with a zero byte, and have a fixed length. */
function replacePath(file: string, from: string, to: string): void {
  const bytes = readFileSync(file);
  let found = bytes.indexOf(from);
  // A file without zero bytes is a script, which nobody calls.
  if (found === -1 || !bytes.includes(0)) return;
  while (found !== -1) {
    const end = bytes.indexOf(0, found);
    const rest = bytes.toString("latin1", found + from.length, end);
    bytes.fill(0, found, end).write(to + rest, found, "latin1");
    found = bytes.indexOf(from, end);
  }
  writeFileSync(file, bytes);
}
