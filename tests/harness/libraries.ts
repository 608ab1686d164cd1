import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { join, relative } from "node:path";
import { buildSync } from "esbuild";
import { projectRoot } from "../../cli/shared/paths";

const commits: Record<string, string> = {
  "0.2.0": "d5e7cdf",
  "0.3.0": "e4d1193",
  "0.5.0": "98244575",
  "0.6.0": "3cc27a64",
};

/** The working tree's library for services, or that of a release. */
export type Library = "current" | "0.2.0" | "0.3.0";

/** Inside the project, so that the bundles find its packages. */
const folder = join(projectRoot, ".rehearsal/libraries");

/** The folder with the sources of a `Library`, or of a commit's library, or with another part of its tree. */
export function sourceOf(library: string, part = "runtime"): string {
  if (library === "current") return join(projectRoot, part);
  const release = commits[library] ?? library;
  const unpacked = join(folder, release);
  if (!existsSync(join(unpacked, part))) {
    mkdirSync(unpacked, { recursive: true });
    const input = execFileSync("git", ["archive", release, part], { cwd: projectRoot, maxBuffer: Infinity });
    execFileSync("tar", ["-x"], { cwd: unpacked, input });
  }
  return join(unpacked, part);
}

/**
 * Compiles a program that imports `omega-platform/runtime`.
 *
 * @param library a `Library`, or a commit
 * @returns its file
 */
export function bundleWith(library: string, program: string): string {
  const source = sourceOf(library);
  const outfile = join(folder, library, `${relative(projectRoot, program)}.js`);
  buildSync({
    ...{ entryPoints: [program], outfile, bundle: true, platform: "node", packages: "external", tsconfigRaw: "{}" },
    supported: { "dynamic-import": false },
    alias: {
      "omega-platform/runtime": join(source, "service/index.ts"),
      "omega-platform/runtime/events": join(source, "events/index.ts"),
    },
  });
  return outfile;
}
