import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { load } from "js-yaml";
import { UserError } from "../shared/errors";
import { isRecord } from "../shared/records";
import { applicationsFolder, type Manifests } from "./manifests";
import { yamlText } from "../../stack-file/yaml-text";

/** First line of each file. It tells them from others'. */
const heading = "# Written by `omega-platform plan --manifests`. The next run overwrites it.\n";

/** Users' files that may stay in the folder. */
const tolerated = [".gitkeep", "kustomization.yaml"];

/**
 * Makes the files the only ones of the folder. A Job of the platform keeps the pods that its file has, because a Job can't be
 * changed. Returns what the user must know, as paragraphs.
 *
 * @throws UserError if it has files that this function didn't write
 */
export function writeManifests(folder: string, { files, leftOut, jobs, large }: Manifests): string[] {
  if (existsSync(folder) && !statSync(folder).isDirectory()) throw new UserError(`--manifests: ${folder} is no folder`);
  const existing = new Map(entriesOf(folder).map((name) => [name, ownText(join(folder, name))]));
  const foreign = [...existing.keys()].filter((name) => existing.get(name) === undefined);
  if (foreign.length > 0) {
    const more = foreign.length > 3 ? ` and ${foreign.length - 3} more` : "";
    throw new UserError(
      `--manifests: ${folder} contains ${foreign.slice(0, 3).join(", ")}${more}, which this command didn't write. Name a new folder`,
    );
  }
  const texts = new Map(files);
  const [kept, changed]: [string[], string[]] = [[], []];
  for (const { file, title, isNamedByWork } of jobs) {
    const [before, job] = [objectIn(existing.get(file)), objectIn(files.get(file))];
    if (before.spec === undefined || isDeepStrictEqual(before.spec, job.spec)) continue;
    // The old spec of a Job that is skipped now, e.g. for a restore, would run in a new cluster.
    const keepsSpec = isNamedByWork && (isIdle(before) || !isIdle(job));
    if (keepsSpec) texts.set(file, yamlText({ ...job, spec: before.spec }));
    (keepsSpec ? kept : changed).push(title);
  }
  for (const name of existing.keys()) if (!files.has(name)) rmSync(join(folder, name));
  for (const [name, text] of texts) {
    if (existing.get(name) === text) continue;
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), heading + text);
  }
  const isFirst = existing.size === 0 && jobs.some(({ isNamedByWork }) => isNamedByWork);
  return [
    ...paragraph("Without a file:", leftOut),
    ...paragraph("Too large for a client-side apply. Use kubectl apply --server-side:", large),
    ...paragraph("Left as they were, because a Job can't be changed. To run one again, delete it and its file:", kept),
    ...paragraph("Changed, and a Job can't be changed. Delete it before you apply its file:", changed),
    ...(isFirst ? ["Keep the folder for the next run, which needs the files of Jobs that have run."] : []),
  ];
}

const isIdle = ({ spec }: Record<string, unknown>): boolean => isRecord(spec) && spec.completions === 0;

const paragraph = (title: string, lines: string[]): string[] =>
  lines.length === 0 ? [] : [[title, ...[...lines].sort()].join("\n  ")];

/** The text below the heading, also after Git or an editor added CRLF or a byte-order mark. Undefined for another's file. */
function ownText(file: string): string | undefined {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return undefined;
  const text = readFileSync(file, "utf8")
    .replace(/^\uFEFF/, "")
    .replaceAll("\r\n", "\n");
  return text.startsWith(heading) ? text.slice(heading.length) : undefined;
}

/** Empty for a file that is missing or damaged, e.g. by a merge. */
function objectIn(text = ""): Record<string, unknown> {
  try {
    const object = load(text);
    return isRecord(object) ? object : {};
  } catch {
    return {};
  }
}

/** Paths of what is in the folder, and in the one for Applications. */
function entriesOf(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (tolerated.includes(entry.name)) return [];
    if (entry.name !== applicationsFolder || !entry.isDirectory()) return [entry.name];
    return readdirSync(join(folder, entry.name)).map((name) => join(entry.name, name));
  });
}
