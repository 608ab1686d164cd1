import { gzipSync } from "node:zlib";
import type { Files } from "./files";

const block = 512;

/** A .tgz file in the ustar format. It has no times or owners, so the same files give the same bytes. */
export function tarball(files: Files): Buffer {
  const entries = [...files]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .flatMap(([path, content]) => [header(path, content), content, Buffer.alloc(-content.length & (block - 1))]);
  return gzipSync(Buffer.concat([...entries, Buffer.alloc(2 * block)]), { level: 9 });
}

function header(path: string, content: Buffer): Buffer {
  const bytes = Buffer.alloc(block);
  const put = (offset: number, length: number, text: string): void => {
    if (Buffer.byteLength(text) > length) throw new Error(`${path} doesn't fit into an archive`);
    bytes.write(text, offset);
  };
  const number = (offset: number, length: number, value: number): void =>
    put(offset, length, `${value.toString(8).padStart(length - 1, "0")}\0`);
  const slash = path.lastIndexOf("/");
  put(0, 100, path.slice(slash + 1));
  number(100, 8, content.toString("utf8", 0, 2) === "#!" ? 0o755 : 0o644);
  number(124, 12, content.length);
  // Owner, group and time.
  number(108, 8, 0);
  number(116, 8, 0);
  number(136, 12, 0);
  // A regular file.
  put(156, 1, "0");
  put(257, 8, "ustar\u000000");
  put(345, 155, path.slice(0, Math.max(slash, 0)));
  // The checksum counts its own field as spaces.
  put(148, 8, " ".repeat(8));
  const checksum = bytes.reduce((sum, byte) => sum + byte, 0);
  number(148, 7, checksum);
  return bytes;
}
