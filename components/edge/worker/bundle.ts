import { readFileSync } from "node:fs";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { isCompiled, packageRoot, sourceFolder } from "../../shared/sources";
import type { EdgeSettings } from "./bindings";

/** Where the package has the Worker, ready-made. */
export const packedWorker = join(packageRoot, "dist/worker.js");

let bundled: string | undefined;

/** The Worker as one module. The same sources give the same text. It takes about 50 ms, so it is made once in a process. */
export function bundleWorker(): string {
  bundled ??= isCompiled ? readFileSync(packedWorker, "utf8") : bundle();
  return bundled;
}

function bundle(): string {
  const { outputFiles } = buildSync({
    entryPoints: [join(sourceFolder, "edge/worker/main.ts")],
    // Comments in the bundle have relative file names, so that the text doesn't depend on the folder of the process.
    absWorkingDir: packageRoot,
    bundle: true,
    write: false,
    format: "esm",
    target: "es2022",
    conditions: ["workerd"],
    external: ["cloudflare:workers", "./settings.js"],
    legalComments: "none",
    logLevel: "silent",
  });
  const [file] = outputFiles;
  if (file === undefined) throw new Error("esbuild wrote nothing");
  return file.text;
}

/** The Worker's modules by name. The first one is the main module. */
export const workerModules = (
  bundle: string,
  settings: EdgeSettings,
  ofUsers: [name: string, source: string][] = [],
): [name: string, source: string][] => [
  ["worker.js", bundle],
  ["settings.js", `export default ${JSON.stringify(settings)};\n`],
  ...ofUsers,
];
