import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../shared/errors";
import { readFileIfExists } from "../shared/files";
import { isClone, packageRoot } from "../shared/paths";
import { ownManifest } from "../own-manifest";
import { type Files, filesIn, jsonFile } from "./files";
import { tarball } from "./tar";

/** Fields of package.json for work on the repository. npm would ask to allow the script `prepare`, which only git URLs need. */
const ofRepository = ["scripts", "devDependencies", "workspaces", "files"];

/** Whether npm installed this platform from a registry, as its record of `node_modules` says. Then projects can get it there too. */
export function isFromRegistry(): boolean {
  const { name, version } = ownManifest();
  const record = readFileIfExists(join(packageRoot, "../.package-lock.json")) ?? "";
  return record.includes(`/${name}/-/${name}-${version}.tgz"`);
}

/** This platform as an npm package. An installation doesn't keep the archive that it came from, so it is made again. */
export function ownArchive(): Buffer {
  const files = isClone ? builtFiles() : filesIn(packageRoot);
  const fields = Object.entries(ownManifest()).filter(([field]) => !ofRepository.includes(field));
  files.set("package.json", jsonFile(Object.fromEntries(fields)));
  return tarball(new Map([...files].map(([path, content]) => [`package/${path}`, content])));
}

function builtFiles(): Files {
  console.log(`Building the package in ${packageRoot}`);
  npm("run", "build");
  return new Map(packedPaths().map((path) => [path, readFileSync(join(packageRoot, path))]));
}

/** The files that `npm pack` takes from a clone. */
export function packedPaths(): string[] {
  // npm 10 runs `prepare` in spite of --ignore-scripts, and would print its name before the JSON.
  const printed = npm("pack", "--dry-run", "--json", "--ignore-scripts", "--foreground-scripts=false");
  // Up to version 11 npm prints a list, and later an object by name.
  const packages = Object.values(JSON.parse(printed) as Record<string, { files: { path: string }[] }>);
  return packages.flatMap(({ files }) => files.map(({ path }) => path));
}

function npm(...argv: string[]): string {
  const options = { cwd: packageRoot, env: process.env, encoding: "utf8", maxBuffer: Infinity } as const;
  const { error, status, stdout, stderr } = spawnSync("npm", ["--loglevel=error", ...argv], options);
  if (error !== undefined) throw new UserError("npm is not on PATH. A clone needs it to build the package");
  if (status !== 0) throw new UserError(`npm ${argv.join(" ")} failed in ${packageRoot}:\n${stdout}${stderr}`);
  return stdout;
}
