import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Contents by relative path. */
export type Files = Map<string, Buffer>;

/** All files below a folder of the package, without its own packages. */
export function filesIn(folder: string, prefix = ""): Files {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => name !== "node_modules");
  return new Map(
    entries.flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return [...filesIn(path, `${prefix}${entry.name}/`)];
      return [[prefix + entry.name, readFileSync(path)]];
    }),
  );
}

export const jsonFile = (value: object): Buffer => Buffer.from(`${JSON.stringify(value, undefined, 2)}\n`);
