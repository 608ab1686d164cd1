import { appendFileSync, lstatSync, mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { shellWord } from "../shared/command-line";
import { UserError } from "../shared/errors";
import { readFileIfExists } from "../shared/files";
import { start } from "../help";
import { ownManifest } from "../own-manifest";
import { isFromRegistry, ownArchive } from "./archive";
import { addCompose, notesFile } from "./from-compose";
import { ignored, projectFrom } from "./template";

interface Options {
  name: string | undefined;
  /** An absolute path. */
  dir: string | undefined;
  /** Compose files, with commas between them. */
  from?: string;
}

/** Makes a project, and replaces no file. Unless a registry has the platform, the project gets its archive. */
export function init([template = "service", ...others]: string[], options: Options): void {
  const { name: given, dir = process.cwd(), from } = options;
  if (from !== undefined && template !== "service") throw new UserError("--from needs the template service");
  if (others.length > 0) throw new UserError(`unexpected argument "${others[0]}". --dir names the folder`);
  const name = given ?? basename(dir).replace(/[^\w.-]+/g, "-");
  if (!/^[\w.-]{1,100}$/.test(name)) {
    throw new UserError(`--name: "${name}" must be 1 to 100 letters, digits, hyphens, underscores or periods`);
  }
  const own = ownManifest();
  const archive = isFromRegistry() ? undefined : `${own.name}-${own.version}.tgz`;
  const platform = archive === undefined ? `^${own.version}` : `file:${archive}`;
  const { files, description } = projectFrom(template, { name, platform, node: parseInt(process.versions.node, 10) });
  const report = from === undefined ? "" : addCompose(files, from.split(","), dir, new Date());
  refuseExisting(dir, [...files.keys(), archive ?? []].flat());

  if (archive !== undefined) files.set(archive, ownArchive());
  for (const [path, content] of files) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), content, { flag: "wx" });
  }
  addLines(join(dir, ".gitignore"), ignored);

  const way = relative(process.cwd(), dir);
  const next = [...(way === "" ? [] : [`cd ${shellWord(way)}`]), "npm install", `${start} plan`];
  const about = from === undefined ? description : `Read the notes above, which are also in ${notesFile}`;
  console.log(`${report}Made the project ${name} in ${dir}\n${about}. Its stack is Pulumi.dev.yaml.`);
  if (archive !== undefined) console.log(`Commit ${archive} too: CI installs the platform from it.`);
  console.log(`\nNext:\n  ${next.join("\n  ")}`);
}

function refuseExisting(folder: string, paths: string[]): void {
  const existing = paths.filter((path) => lstatSync(join(folder, path), { throwIfNoEntry: false }) !== undefined);
  if (existing.length === 0) return;
  const fix = "Nothing was changed. Move them away, or choose another folder with --dir.";
  throw new UserError([`${folder} has these files already:`, ...existing.map((path) => `  ${path}`), fix].join("\n"));
}

/** A new repository often has a .gitignore. It gets the lines that it lacks. */
function addLines(file: string, lines: string[]): void {
  const present = readFileIfExists(file) ?? "";
  const missing = lines.filter((line) => !present.split(/\r?\n/).includes(line));
  const separator = present === "" || present.endsWith("\n") ? "" : "\n";
  if (missing.length > 0) appendFileSync(file, `${separator}${missing.join("\n")}\n`);
}
