import { createHash } from "node:crypto";
import { accessSync, constants, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

const scripts = new Map<string, string>();

/** Where a module's compiled script goes. From there Node finds the same packages as from the module. */
export function scriptFor(file: string): string {
  // Several copies of a project may share their packages.
  const name = createHash("sha256").update(file).digest("hex").slice(0, 16);
  const script = scripts.get(file) ?? join(folderFor(file), `${name}.js`);
  scripts.set(file, script);
  return script;
}

function folderFor(file: string): string {
  const packages = createRequire(file).resolve.paths("omega-platform")?.filter(existsSync) ?? [];
  const [nearest] = packages;
  const cache = nearest === undefined ? undefined : join(nearest, ".cache/omega-platform");
  return cache !== undefined && isWritable(cache) ? cache : temporaryBelow(packages);
}

function isWritable(folder: string): boolean {
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** For a read-only node_modules: nested folders that link to the packages, nearest innermost. They last as long as this process. */
function temporaryBelow(packages: readonly string[]): string {
  const top = mkdtempSync(join(tmpdir(), "omega-platform-"));
  process.on("exit", () => rmSync(top, { recursive: true, force: true }));
  return packages.reduceRight((above, target) => {
    const folder = join(above, "inner");
    mkdirSync(folder);
    symlinkSync(target, join(folder, "node_modules"));
    return folder;
  }, top);
}
