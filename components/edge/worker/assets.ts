import { answerTo, isNamed } from "./answers";
import type { FileSettings, ObjectStore, StoredObject } from "./bindings";
import { problem } from "./problems";
import { isRead } from "./requests";

/** The address contains the version, so its content never changes. A year is the usual maximum of caches. */
export const immutable = "public, max-age=31536000, immutable";

/** https://developers.cloudflare.com/r2/platform/limits/ */
export const mostKeyBytes = 1024;

/** Metadata of the objects that an update has uploaded. */
export const uploadMark = { uploader: "omega-platform" };

export const isUploaded = ({ customMetadata }: Pick<StoredObject, "customMetadata">): boolean =>
  customMetadata?.uploader === uploadMark.uploader;

export const isPage = (name: string): boolean => /\.html?$/i.test(name);

/**
 * Returns a file of the bucket, or a part of it. Conditions and ranges are evaluated here, because R2 throws at a malformed ETag
 * and at a range beyond the end.
 *
 * @param path of the request, without the slash at its start
 * @returns undefined if the bucket lacks the file, or the request is no read
 */
export async function answerAsset(store: ObjectStore, request: Request, path: string): Promise<Response | undefined> {
  return isRead(request) ? answerObject(store, request, path) : undefined;
}

/** For a path of assets that neither the bucket nor a service has. */
export const assetRefusal = (request: Request): Response =>
  isRead(request) ? missing() : problem(405, "method-not-allowed", "Assets are read here.", { Allow: "GET, HEAD" });

/**
 * Answers from the uploaded folder, as static hosts do: `/docs/` is `docs/index.html`, and `/about` is `about.html`.
 *
 * @returns undefined if no file is meant
 */
export async function answerFile(
  store: ObjectStore,
  request: Request,
  { path, query }: { path: string; query: string },
  files: FileSettings,
): Promise<Response | undefined> {
  if (!isInFolder(request, path, files)) return undefined;
  const key = path.slice(1);
  const isFolder = path.endsWith("/");
  for (const name of isFolder ? [`${key}index.html`] : [key, `${key}.html`]) {
    const found = await answerObject(store, request, name);
    if (found !== undefined) return found;
  }
  // A page's relative links need the slash if it is a folder's, and none otherwise.
  const [other, page] = isFolder ? [path.slice(0, -1), ".html"] : [`${path}/`, "index.html"];
  for (const name of path === files.path ? [] : keysOf(other.slice(1) + page)) {
    if ((await store.head(name)) !== null)
      return new Response(null, { status: 307, headers: { Location: other + query } });
  }
  if (files.fallback === undefined || !isNavigation(request)) return undefined;
  const fallback = await answerObject(store, request, files.path.slice(1) + files.fallback);
  fallback?.headers.append("vary", "accept");
  return fallback;
}

/** The folder's `404.html` in place of an answer that says that nothing is there. */
export async function withMissingPage(
  store: ObjectStore,
  request: Request,
  path: string,
  files: FileSettings | undefined,
  answer: Response,
): Promise<Response> {
  if (files === undefined || !isInFolder(request, path, files) || !isNavigation(request)) return answer;
  const page = await store.get(`${files.path.slice(1)}404.html`);
  if (page === null) return answer;
  await answer.body?.cancel();
  const headers = headersOf(page);
  for (const name of ["etag", "accept-ranges"]) headers.delete(name);
  headers.set("cache-control", "no-cache");
  headers.set("vary", "accept");
  return answerTo(request, 404, headers, page.body ?? null);
}

const isInFolder = (request: Request, path: string, files: FileSettings): boolean =>
  isRead(request) && `${path}/`.startsWith(files.path);

/** A missing script or image must not get a page. */
const isNavigation = ({ headers }: Request): boolean => headers.get("accept")?.includes("text/html") === true;

async function answerObject(store: ObjectStore, request: Request, path: string): Promise<Response | undefined> {
  const { method, headers: asked } = request;
  const isPlain = method === "GET" && !["range", "if-match", "if-none-match"].some((name) => asked.has(name));
  for (const key of keysOf(path)) {
    const object = isPlain ? await store.get(key) : await store.head(key);
    if (object === null) continue;
    return isPlain
      ? new Response(object.body, { headers: headersOf(object) })
      : answerKnown(store, request, key, object);
  }
  return undefined;
}

const missing = () => problem(404, "no-such-asset", "There is no such file.");

/**
 * The decoded path, then with its accents composed and decomposed: macOS may name a file otherwise than the page that links to it.
 * Last the path as it is, for files whose names have percent signs.
 */
function keysOf(path: string): string[] {
  const name = decoded(path);
  const keys = new Set([name, name.normalize("NFC"), name.normalize("NFD"), path]);
  return [...keys].filter((key) => new TextEncoder().encode(key).length <= mostKeyBytes);
}

function decoded(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

function headersOf(object: StoredObject): Headers {
  const headers = new Headers();
  object.writeHttpMetadata(headers);
  headers.set("etag", object.httpEtag);
  if (!isUploaded(object)) headers.set("cache-control", immutable);
  headers.set("accept-ranges", "bytes");
  headers.set("x-content-type-options", "nosniff");
  return headers;
}

/** In the order of RFC 9110, 13.2.2. */
async function answerKnown(store: ObjectStore, request: Request, key: string, object: StoredObject): Promise<Response> {
  const { method, headers: asked } = request;
  const { httpEtag, size } = object;
  if (asked.has("if-match") && !isNamed(asked.get("if-match"), httpEtag)) {
    return problem(412, "precondition-failed", "The file has another ETag.");
  }
  const headers = headersOf(object);
  if (method === "HEAD" || isNamed(asked.get("if-none-match"), httpEtag)) {
    headers.set("content-length", String(size));
    return answerTo(request, 200, headers, null);
  }
  const range = (asked.get("if-range") ?? httpEtag) === httpEtag ? rangeOf(asked.get("range"), size) : undefined;
  if (range !== undefined && range.length <= 0) {
    return problem(416, "range-not-satisfiable", `The file has ${size} bytes.`, { "Content-Range": `bytes */${size}` });
  }
  const part = await store.get(key, range && { range });
  if (part === null) return missing();
  if (range === undefined) return new Response(part.body, { headers });
  headers.set("content-range", `bytes ${range.offset}-${range.offset + range.length - 1}/${size}`);
  return new Response(part.body, { status: 206, headers });
}

/** @returns undefined for a malformed header and for several ranges: RFC 9110, 14.2 allows the whole file then */
function rangeOf(header: string | null, size: number): { offset: number; length: number } | undefined {
  const [, first = "", last = ""] = /^bytes=(\d*)-(\d*)$/i.exec(header ?? "") ?? [];
  if (first === "" && last === "") return undefined;
  if (first === "") return { offset: Math.max(0, size - Number(last)), length: Math.min(size, Number(last)) };
  const [offset, end] = [Number(first), last === "" ? Infinity : Number(last)];
  return end < offset ? undefined : { offset, length: Math.min(size, end + 1) - offset };
}
