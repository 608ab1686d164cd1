import { readFileSync } from "node:fs";

/** The content of a JSON file. `-` is the standard input. */
export function readJson(file: string): unknown {
  const text = readText(file);
  if (text.trim() === "") throw new Error("is empty, so the command that wrote it failed. Fix: run that command again");
  try {
    return JSON.parse(text);
  } catch (error) {
    // The parser's own message can quote a secret of the file.
    const position = /at position (\d+)/.exec(String(error))?.[1];
    const place = position === undefined ? "" : ` (line ${text.slice(0, Number(position)).split("\n").length})`;
    throw new Error(`isn't valid JSON, or is cut off${place}. Fix: correct it, or write the file again`);
  }
}

export const readText = (file: string): string => decode(read(file));

function read(file: string): Buffer {
  try {
    return readFileSync(file === "-" ? 0 : file);
  } catch (error) {
    const code: unknown = Reflect.get(Object(error), "code");
    if (code === "ENOENT") throw new Error("doesn't exist. Fix: correct the path");
    if (code === "EISDIR") throw new Error("is a folder. Fix: give the path of a file in it");
    throw new Error(`can't be read (${String(code)}). Fix: check its permissions`);
  }
}

/** PowerShell 5 writes UTF-16 with a byte-order mark. The decoder removes the mark. */
function decode(bytes: Buffer): string {
  const [first, second] = bytes;
  const isUtf16 = first === 0xff && second === 0xfe;
  return new TextDecoder(isUtf16 ? "utf-16le" : "utf-8").decode(bytes);
}

/** Names the file in each error about it. */
export function about<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    const name = file === "-" ? "the standard input" : file;
    throw new Error(messageOf(error).replace(/^/gm, `${name}: `), { cause: error });
  }
}

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
