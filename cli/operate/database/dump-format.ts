import { pipeline, Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { messageOf, UserError } from "../../shared/errors";

/** What `pg_dump` has written, without gzip and byte order mark. */
export interface Dump {
  /** Whether `pg_restore` must turn it into SQL. */
  isArchive: boolean;
  /** The oldest major version that reads it, if that is above 16. Otherwise 0. */
  leastVersion: number;
  bytes: AsyncIterable<Buffer>;
}

const headBytes = 4096;
const useFile = "Let pg_dump write the file itself, with --file";

/** @throws UserError with what the input is instead */
export async function openDump(input: AsyncIterable<Buffer>): Promise<Dump> {
  const chunks = input[Symbol.asyncIterator]();
  let head: Buffer = Buffer.alloc(0);
  while (head.length < headBytes) {
    const next = await chunks.next();
    if (next.done) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* from(offset: number): AsyncIterable<Buffer> {
    yield head.subarray(offset);
    yield* { [Symbol.asyncIterator]: () => chunks };
  }
  const text = head.toString("latin1", 0, headBytes);
  if (text.startsWith("\u001F\u008B")) return openDump(gunzipped(from(0)));
  // Version 1.16 of the format came with PostgreSQL 17.
  const leastVersion = (version: number) => ((head[version + 1] ?? 0) >= 16 ? 17 : 0);
  if (text.startsWith("PGDMP")) return { isArchive: true, leastVersion: leastVersion(5), bytes: from(0) };
  if (text.startsWith("toc.dat\0")) return { isArchive: true, leastVersion: leastVersion(512 + 5), bytes: from(0) };
  const mark = text.startsWith("\u00EF\u00BB\u00BF") ? 3 : 0;
  if (/^-- PostgreSQL database dump\r?$/m.test(text)) return { isArchive: false, leastVersion: 0, bytes: from(mark) };
  throw new UserError(refusalOf(text));
}

function refusalOf(head: string): string {
  if (head === "") return "the dump is empty";
  if (/^(\u00FF\u00FE|\u00FE\u00FF)/.test(head)) {
    return `the dump is in UTF-16. PowerShell's > writes that, and damages all bytes beyond ASCII. ${useFile}`;
  }
  if (head.includes("PGDMP")) return `the dump is damaged: something was written before its beginning. ${useFile}`;
  if (head.includes("-- PostgreSQL database cluster dump")) {
    return "this is from pg_dumpall, and has a whole server. Dump one database, with pg_dump";
  }
  return "this isn't from pg_dump: load takes its custom, tar and plain formats, also with gzip. Other SQL goes to database shell";
}

async function* gunzipped(bytes: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
  try {
    yield* pipeline(Readable.from(bytes), createGunzip(), () => undefined);
  } catch (error) {
    throw new UserError(`the dump is cut short or damaged: ${messageOf(error)}`);
  }
}
