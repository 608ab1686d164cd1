import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { Readable, Transform } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream } from "node:stream/web";
import { messageOf } from "../../shared/errors";
import { fetchWithProxy } from "../../shared/proxy";
import { unpackProgram } from "./archive";
import type { PublishedChecksum } from "./checksum";
import type { Source, Work } from "./tool";

/** The wanted version, for this machine. */
export interface Wanted {
  version: string;
  os: "linux" | "darwin";
  architecture: "amd64" | "arm64";
}

/** Where the program is. `.tar.gz` and `.zip` are unpacked, and any other file is the program itself. */
export interface Release {
  url: string;
  /** Path in the archive. */
  member?: string;
  /** Without one, the release needs a pinned checksum. */
  checksum?: PublishedChecksum;
}

/** Milliseconds until a host must answer, and without a byte afterwards. */
export interface Timeouts {
  answer: number;
  stall: number;
}

/**
 * An official release, checked against its pinned checksum, or else the one that its project publishes. That comes from the same
 * place as the file, so it protects from damage, but not from a compromised release. Only a pin in checksums.json does.
 *
 * @param locate returns undefined for a platform without a release
 */
export function release(
  locate: (wanted: Wanted) => Release | undefined,
  // Long enough for a machine that is busy with other tools.
  timeouts: Timeouts = { answer: 10_000, stall: 30_000 },
): Source {
  const find = ({ name, version, checksums }: Pick<Work, "name" | "version" | "checksums">): Found | string => {
    const wanted = wantedHere(version);
    const found = wanted && locate(wanted);
    if (found === undefined) return `none for ${process.platform}-${process.arch}`;
    const pinned = checksums[`${name}@${version}/${wanted?.os}-${wanted?.architecture}`];
    if (pinned !== undefined) return { ...found, origin: "pinned", expect: async () => pinned };
    const { checksum } = found;
    if (checksum === undefined) return "its project publishes no checksum, and none is pinned";
    return { ...found, origin: "published", expect: (file, work) => readPublished(checksum, file, work, timeouts) };
  };
  return {
    from: "release",
    how: "downloaded from its official release",
    recipe: "release",
    whyUnavailable: (work) => {
      const found = find(work);
      return typeof found === "string" ? found : undefined;
    },
    whyUnreachable: async (work) => {
      const found = find(work);
      if (typeof found === "string") return found;
      return ask(new URL(found.url), timeouts.answer).then(async ({ body }) => void (await body?.cancel()), messageOf);
    },
    make: async (work) => {
      const found = find(work);
      if (typeof found === "string") throw new Error(found);
      await install(found, work, timeouts);
    },
  };
}

interface Found extends Release {
  origin: "pinned" | "published";
  /** The sha256 that the file must have. */
  expect(file: string, work: Work): Promise<string>;
}

function wantedHere(version: string): Wanted | undefined {
  const { platform: os, arch } = process;
  if ((os !== "linux" && os !== "darwin") || (arch !== "x64" && arch !== "arm64")) return undefined;
  return { version, os, architecture: arch === "x64" ? "amd64" : "arm64" };
}

async function install(found: Found, work: Work, timeouts: Timeouts): Promise<void> {
  const url = new URL(found.url);
  const name = basename(url.pathname);
  const expected = await found.expect(name, work);
  const file = join(work.scratch, name);
  const sha256 = await download(url, file, timeouts, work.report);
  if (sha256 !== expected) {
    throw new Error(`${url} refused: its sha256 is ${sha256}, ${found.origin} is ${expected}`);
  }
  await unpackProgram(file, found.member, work);
}

async function readPublished(
  { url, read }: PublishedChecksum,
  name: string,
  work: Work,
  timeouts: Timeouts,
): Promise<string> {
  const file = join(work.scratch, "checksum");
  await download(new URL(url), file, timeouts);
  try {
    return read(await readFile(file, "utf8"), name);
  } catch (error) {
    throw new Error(`${url} refused: ${messageOf(error)}`);
  }
}

/** @returns the sha256 of the downloaded file */
async function download(
  url: URL,
  file: string,
  { answer, stall }: Timeouts,
  report: (progress: string) => void = () => undefined,
): Promise<string> {
  const response = await follow(url, answer);
  if (!response.ok || response.body === null) throw new Error(`${url} answered ${response.status}`);
  const stalled = new AbortController();
  const timer = setTimeout(() => stalled.abort(new Error(`${url} sent nothing for ${stall} ms`)), stall);
  const hash = createHash("sha256");
  const size = Number(response.headers.get("content-length"));
  let loaded = 0;
  const watch = new Transform({
    transform(chunk: Buffer, _encoding, done) {
      timer.refresh();
      hash.update(chunk);
      loaded += chunk.length;
      report(`${size > 0 ? `${megabytes(loaded)} of ${megabytes(size)}` : megabytes(loaded)} MB`);
      done(null, chunk);
    },
  });
  try {
    // On Node 24 an abort doesn't end a pipeline that waits for a web stream.
    const body = Readable.fromWeb(response.body as ReadableStream);
    await pipeline(body, watch, createWriteStream(file), { signal: stalled.signal });
    return hash.digest("hex");
  } catch (error) {
    stalled.signal.throwIfAborted();
    throw error;
  } finally {
    clearTimeout(timer);
  }
}

const megabytes = (bytes: number): string => (bytes / 1_000_000).toFixed(1);

const maxRedirects = 5;

/** GitHub and dl.k8s.io redirect to the files' real address. */
async function follow(start: URL, milliseconds: number): Promise<Response> {
  let url = start;
  for (let redirects = 0; redirects <= maxRedirects; redirects++) {
    const response = await ask(url, milliseconds);
    if (![301, 302, 303, 307, 308].includes(response.status)) return response;
    await response.body?.cancel();
    url = redirected(url, response.headers.get("location") ?? "");
  }
  throw new Error(`${start} redirects more than ${maxRedirects} times`);
}

/** @throws Error for a target without TLS */
export function redirected(from: URL, location: string): URL {
  const target = new URL(location, from);
  if (target.protocol === "https:" || target.protocol === from.protocol) return target;
  throw new Error(`${from} redirects to ${target}, which isn't HTTPS`);
}

/** A host that didn't answer is not tried again, because an unreachable network would delay every tool. */
const unreachable = new Map<string, Unreachable>();

/** The same instance for all tools of a host. */
export class Unreachable extends Error {}

async function ask(url: URL, milliseconds: number): Promise<Response> {
  const known = unreachable.get(url.host);
  if (known !== undefined) throw known;
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(new Error(`no answer in ${milliseconds} ms`)), milliseconds);
  try {
    const { signal } = controller;
    return await fetchWithProxy(url, { signal, redirect: "manual", headers: { "accept-encoding": "identity" } });
  } catch (error) {
    const failure = new Unreachable(`${url.host} can't be reached (${innermostReason(error)})`);
    unreachable.set(url.host, failure);
    throw failure;
  } finally {
    clearTimeout(timer);
  }
}

/** `fetch` wraps the network's error, and wraps a proxy's refusal twice. */
function innermostReason(error: unknown): string {
  const { cause, code = "" } = error as { cause?: unknown; code?: string };
  if (cause) return innermostReason(cause);
  // If a host has several addresses and all refuse, only the code says so.
  return messageOf(error) || code;
}
