import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { isCompiled, packageRoot, sourceFolder } from "../shared/sources";

/** Folders that have a `programs/main.ts`. */
export const enginesWithPrograms = ["cloudnative-pg", "vitess"] as const;
type Engine = (typeof enginesWithPrograms)[number];

/** Key of the bundle in its ConfigMap. */
export const programFile = "job.cjs";

/** Where the package has an engine's programs, ready-made. */
export const packedPrograms = (engine: Engine): string => join(packageRoot, `dist/${engine}-jobs.js`);

const bundled = new Map<Engine, string>();

/** An engine's programs as one file for Node. Keep it out of a Job's pod and name: a new version of it must not run the Job again. */
export function bundlePrograms(engine: Engine): string {
  const text = bundled.get(engine) ?? (isCompiled ? readFileSync(packedPrograms(engine), "utf8") : bundle(engine));
  bundled.set(engine, text);
  return text;
}

function bundle(engine: Engine): string {
  const { outputFiles } = buildSync({
    entryPoints: [join(sourceFolder, "database", engine, "programs/main.ts")],
    // Comments in the bundle have relative file names, so that the text doesn't depend on the folder of the process.
    absWorkingDir: packageRoot,
    bundle: true,
    write: false,
    platform: "node",
    target: "node20",
    logLevel: "silent",
  });
  const [file] = outputFiles;
  if (file === undefined) throw new Error("esbuild wrote nothing");
  return file.text;
}
