import { existsSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { readProject } from "./project";
import { messageOf, UserError } from "../shared/errors";
import { readFileIfExists } from "../shared/files";
import { isRecord } from "../shared/records";

export interface EntryPoint {
  file: string;
  /** Where Pulumi runs the program. */
  folder: string;
  /** Whether its package.json has `"type": "module"`. */
  isModule: boolean;
}

/**
 * The program's first file, as Pulumi's language host finds it: by `main` in Pulumi.yaml, or else by package.json.
 *
 * @throws UserError if there is none, or the project isn't one for Node
 */
export function entryPointOf(directory: string): EntryPoint {
  const { main, runtime, file: path } = readProject(directory);
  const projectFile = basename(path);
  if (runtime !== undefined && runtime !== "nodejs") {
    throw new UserError(
      `${projectFile}: runtime: is ${runtime}, and only programs for nodejs can be planned. For others, give assess --state an exported state`,
    );
  }
  const start = resolve(directory, main ?? ".");
  const folder = isFolder(start) ? start : dirname(start);
  const { root, manifest } = packageAt(folder);
  const named = main === undefined ? namedIn(manifest) : undefined;
  const program = named !== undefined && existsSync(join(root, named)) ? join(root, named) : start;
  const isModule = manifest.type === "module";
  const base = isFolder(program) ? join(program, "index") : program;
  const endings = isModule ? ["", ".js", ".mjs", ".ts", ".mts"] : ["", ".js", ".ts"];
  const file = endings.map((ending) => base + ending).find((path) => existsSync(path) && !isFolder(path));
  if (file === undefined) {
    const missing = isFolder(program) ? `${base}.ts` : program;
    throw new UserError(
      `there is no program ${relative(directory, missing)}: create it, or set main in ${projectFile}`,
    );
  }
  return { file, folder, isModule };
}

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

/** The nearest package.json. */
function packageAt(root: string): { root: string; manifest: Record<string, unknown> } {
  const file = join(root, "package.json");
  const text = readFileIfExists(file);
  if (text === undefined) return dirname(root) === root ? { root, manifest: {} } : packageAt(dirname(root));
  try {
    return { root, manifest: JSON.parse(text.replace(/^\uFEFF/, "")) as Record<string, unknown> };
  } catch (error) {
    throw new UserError(`${file} is no valid JSON: ${messageOf(error)}`);
  }
}

function namedIn({ exports, main }: Record<string, unknown>): string | undefined {
  const entry = isRecord(exports) ? exports["."] : (exports ?? main);
  const path = isRecord(entry) ? (entry.default ?? entry.require ?? entry.import) : entry;
  return typeof path === "string" ? path : undefined;
}
