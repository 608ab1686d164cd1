import { realpathSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { pathToFileURL } from "node:url";
import type { Message } from "esbuild";
import { compile } from "./compile";
import { scriptFor } from "./script-cache";
import { UserError } from "../shared/errors";
import { isClone, packageRoot, projectRoot } from "../shared/paths";
import { isRecord } from "../shared/records";

/** Node evaluates an ES module once for each address. */
let imports = 0;

/**
 * Loads a TypeScript module that is chosen at run time. It and what it imports are evaluated again each time; packages are loaded
 * once.
 *
 * @param isModule whether it is an ES module, which may await at its top level
 * @throws UserError with each place that doesn't compile
 */
export async function loadAnew(file: string, isModule = false): Promise<unknown> {
  const script = scriptFor(file).replace(/js$/, isModule ? "mjs" : "js");
  await compile(file, script).catch((error: unknown) => {
    throw isRecord(error) && Array.isArray(error.errors) ? new UserError(error.errors.map(lineOf).join("\n")) : error;
  });
  if (isModule) return import(`${pathToFileURL(script).href}?${++imports}`) as Promise<unknown>;
  // A program in a repository of its own has the components as a package.
  const ofPackage = ["components", "stack-file", "stacks"].map((folder) => join(packageRoot, "dist", folder) + sep);
  // Node knows a module by its path without symbolic links.
  const real = realpathSync(script);
  for (const path of Object.keys(require.cache)) {
    if (path === real || ofPackage.some((folder) => path.startsWith(folder))) delete require.cache[path];
  }
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- an import() wouldn't evaluate it again
  return require(script) as unknown;
}

/** Loads a module of the platform that the command line doesn't contain: a clone has its source, the package its compiled file. */
export async function loadOwn(source: string, compiled: string): Promise<unknown> {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- the path is known only at run time
  return isClone ? loadAnew(join(packageRoot, source)) : (require(join(packageRoot, compiled)) as unknown);
}

function lineOf({ location, text }: Message): string {
  if (location === null) return text;
  return `${relative(projectRoot, join("/", location.file))}:${location.line}:${location.column + 1}: ${text}`;
}
