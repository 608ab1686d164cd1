import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join, sep } from "node:path";
import { compile } from "./compile";
import { packageRoot } from "./shared/paths";

/**
 * Loads a TypeScript module that is chosen at run time. It and what it imports are evaluated again each time; packages are loaded
 * once.
 */
export async function loadAnew(file: string): Promise<unknown> {
  // As other tools do, below the packages, so that the script finds them. Several copies of a project may share them.
  const packages = createRequire(file).resolve.paths("omega-platform")?.find(existsSync) ?? "";
  const name = createHash("sha256").update(file).digest("hex").slice(0, 16);
  const script = join(packages, ".cache/omega-platform", `${name}.js`);
  await compile(file, script);
  // A program in a repository of its own has the components as a package.
  const ofPackage = ["components", "stacks"].map((folder) => join(packageRoot, "dist", folder) + sep);
  for (const path of Object.keys(require.cache)) {
    if (path === script || ofPackage.some((folder) => path.startsWith(folder))) delete require.cache[path];
  }
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- an import() wouldn't evaluate it again
  return require(script) as unknown;
}
