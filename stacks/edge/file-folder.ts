import { createHash } from "node:crypto";
import { readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { extname, join, resolve, sep } from "node:path";
import { z } from "zod";
import { immutable, isPage, mostKeyBytes } from "../../components/edge/worker/assets";
import { isAmbiguous } from "../../components/edge/worker/requests";
import { isRecord } from "../../components/shared/records";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { StaticFile } from "../configuration/platform-config";
import { Scope } from "../schema";
import { type FilesSection, filesSchema } from "../schema/edge";

/** In the order of their upload. A file may name those of earlier stages. */
export const stages = ["immutable", "mutable", "pages"] as const;

/** Each file is a resource in the stack's state. */
const mostFiles = 5000;

const texts = {
  "text/html": "html htm",
  "text/css": "css",
  "text/javascript": "js mjs cjs",
  "text/plain": "txt",
  "text/markdown": "md",
  "text/csv": "csv",
  "text/vtt": "vtt",
  "text/calendar": "ics",
};
const others = {
  "application/json": "json map",
  "application/manifest+json": "webmanifest",
  "application/xml": "xml",
  "application/rss+xml": "rss",
  "application/atom+xml": "atom",
  "application/wasm": "wasm",
  "application/pdf": "pdf",
  "application/zip": "zip",
  "image/svg+xml": "svg",
  "image/jpeg": "jpg jpeg",
  "image/x-icon": "ico",
  "audio/mpeg": "mp3",
};
/** Extensions that are their own subtype. */
const subtypes = { image: "png gif webp avif", font: "woff woff2 ttf otf", video: "mp4 webm", audio: "ogg wav" };

const byExtension = (types: Record<string, string>, typeOf: (type: string, extension: string) => string) =>
  Object.entries(types).flatMap(([type, all]) => all.split(" ").map((each) => [each, typeOf(type, each)] as const));
const contentTypes = new Map([
  ...byExtension(texts, (type) => `${type}; charset=utf-8`),
  ...byExtension(others, (type) => type),
  ...byExtension(subtypes, (type, extension) => `${type}/${extension}`),
]);

/** Words, numbers and sizes, e.g. `SemiBold`, `IMG1234` or `1200x630`. */
const readable = /^(?:[A-Z]?[a-z]{2,}|[A-Z]{2,}(?![a-zA-Z]))*(?:[vV]?\d+(?:x\d+)?)?$/;

/**
 * Whether a name ends with a bundler's hash: 8 or more hexadecimal digits, or 8 characters of base 32 or 64. In doubt it doesn't,
 * because a revalidation costs less than a file that is wrong for a year.
 */
export function hasHash(name: string): boolean {
  const [, hexadecimal] = /(?:^|[-.])([0-9a-f]{8,})(?:\.[a-z][a-z0-9]*)+$/.exec(name) ?? [];
  if (hexadecimal !== undefined && /[a-f]/.test(hexadecimal) && /\d/.test(hexadecimal)) return true;
  const [, short] = /.[-.]([\w-]{8})(?:\.[a-z][a-z0-9]*)+$/.exec(name) ?? [];
  return short !== undefined && /[A-Z]/.test(short) && !short.split(/[-_]/).every((part) => readable.test(part));
}

/** Without hidden files, such as `.env` and `.git`. */
function* namesIn(root: string, folder = ""): Generator<string> {
  for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
    if (entry.name.startsWith(".") && entry.name !== ".well-known") continue;
    if (entry.isDirectory()) yield* namesIn(root, `${folder}${entry.name}/`);
    else yield folder + entry.name;
  }
}

/** @param root without links */
function problemOf(root: string, name: string, key: string): string | undefined {
  const source = join(root, name);
  const isFile = statSync(source, { throwIfNoEntry: false })?.isFile() === true;
  if (!isFile || !realpathSync(source).startsWith(root + sep)) return "must be a file inside the folder: copy it there";
  const isReachable = !isAmbiguous(`/${encodeURI(key).replace(/[?#]/g, encodeURIComponent)}`);
  return isReachable && Buffer.byteLength(key) <= mostKeyBytes
    ? undefined
    : "can't be requested at the edge: rename it";
}

interface Folder {
  files: StaticFile[];
  errors: ConfigurationError[];
}

const withFiles = z.object({ scope: z.unknown().optional(), edge: z.object({ files: filesSchema }) });

/**
 * The files of `edge.files`. A region inherits the key, but needs no folder.
 *
 * @param sections unchecked, so that these errors come together with all others
 * @param directory folder of the stack files
 */
export function readStaticFiles(sections: Record<string, unknown>, directory: string): Folder {
  const { data } = withFiles.safeParse(sections);
  if (data === undefined || data.scope === Scope.Region) return { files: [], errors: [] };
  try {
    return readFolder(data.edge.files, directory);
  } catch (error) {
    if (!isRecord(error) || typeof error.path !== "string") throw error;
    return refused(`${error.path} can't be read (${String(error.code)}): make it readable, or remove it`);
  }
}

const refused = (...reasons: string[]): Folder => ({
  files: [],
  errors: reasons.map((reason) => ({ path: "edge.files.folder", reason })),
});

function readFolder({ folder, path, fallback, immutablePaths }: FilesSection, directory: string): Folder {
  const given = resolve(directory, folder);
  if (statSync(given, { throwIfNoEntry: false })?.isDirectory() !== true) {
    return refused(`${given} is no folder: build the files before the update`);
  }
  const root = realpathSync(given);
  if ((realpathSync(directory) + sep).startsWith(join(root, sep))) {
    return refused("would publish the stack files: name the folder of the build's output");
  }
  const names: string[] = [];
  for (const name of namesIn(root)) {
    if (names.push(name) > mostFiles) return refused(`has more than ${mostFiles} files: upload the others yourself`);
  }
  if (names.length === 0) return refused(`${given} is empty: build the files before the update`);
  const keyOf = (name: string) => path.slice(1) + name;
  const reasons = names.sort().flatMap((name) => {
    const problem = problemOf(root, name, keyOf(name));
    return problem === undefined ? [] : [`${JSON.stringify(name)} ${problem}`];
  });
  if (reasons.length > 0) return refused(...reasons);
  const files = names.map((name): StaticFile => {
    const [key, source] = [keyOf(name), join(root, name)];
    const isVersioned = immutablePaths?.some((each) => `/${key}`.startsWith(each)) ?? hasHash(name.replace(/.*\//, ""));
    const stage = isPage(name) ? "pages" : isVersioned ? "immutable" : "mutable";
    return {
      key,
      source,
      digest: createHash("sha256").update(readFileSync(source)).digest("hex"),
      contentType: contentTypes.get(extname(name).slice(1).toLowerCase()) ?? "application/octet-stream",
      cacheControl: stage === "immutable" ? immutable : "no-cache",
      stage,
    };
  });
  const isMissing = fallback !== undefined && !names.includes(fallback);
  return { files, errors: isMissing ? [{ path: "edge.files.fallback", reason: `must be a file in ${folder}` }] : [] };
}
