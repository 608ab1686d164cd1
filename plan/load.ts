import { join, sep } from "node:path";
import { compile } from "./compile";
import { scriptFor } from "./script-cache";
import { packageRoot } from "./shared/paths";

/**
 * Loads a TypeScript module that is chosen at run time. It and what it imports are evaluated again each time; packages are loaded
 * once.
 */
export async function loadAnew(file: string): Promise<unknown> {
  const script = scriptFor(file);
  await compile(file, script);
  // A program in a repository of its own has the components as a package.
  const ofPackage = ["components", "stacks"].map((folder) => join(packageRoot, "dist", folder) + sep);
  for (const path of Object.keys(require.cache)) {
    if (path === script || ofPackage.some((folder) => path.startsWith(folder))) delete require.cache[path];
  }
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- an import() wouldn't evaluate it again
  return require(script) as unknown;
}
