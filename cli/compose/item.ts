import { readFileSync } from "node:fs";
import { relative, resolve } from "node:path";

/** `place` is a file, a line and a path. `text` never quotes a value, which may be a secret. */
export type Note = { kind: "Error" | "Left out" | "Changed" | "Guessed"; place: string; text: string };

/** The file's relative paths start in `folder`. */
export type Source = { file: string; folder: string; notes: Note[] };

type Value = string | null | Item[] | Map<string, Item>;

/** A value of a Compose file, with its place. A map knows which keys nobody has asked for, so none is lost unnoticed. */
export class Item {
  private readonly asked = new Set<string>();

  constructor(
    readonly value: Value,
    readonly source: Source,
    readonly line = 1,
    readonly path = "",
    readonly tag?: string,
    /** The variables that interpolation has put into its text. */
    readonly inserted: [name: string, value: string][] = [],
  ) {}

  get place(): string {
    return `${relative(process.cwd(), this.source.file)}:${this.line}`;
  }

  get isSet(): boolean {
    return this.value !== null && this.tag !== "!reset";
  }

  get text(): string | undefined {
    if (!this.isSet) return undefined;
    return typeof this.value === "string" ? this.value : this.error("must be a text");
  }

  /** A single text counts as a list. */
  get list(): Item[] {
    if (this.value instanceof Map && this.isSet) return this.error("must be a list") ?? [];
    return (Array.isArray(this.value) && this.isSet ? this.value : [this]).filter(({ isSet }) => isSet);
  }

  get entries(): [string, Item][] {
    if (this.isSet && !(this.value instanceof Map)) this.error("must be a map");
    return this.isSet && this.value instanceof Map ? [...this.value].filter(([, { tag }]) => tag !== "!reset") : [];
  }

  /** A missing key has the value null. */
  get(key: string): Item {
    this.asked.add(key);
    return this.entries.find(([name]) => name === key)?.[1] ?? this.with(null, key);
  }

  /** Another value at the same place. A mistyped key may contain a value, so the path has only its first word. */
  with(value: Value, key?: string, line = this.line): Item {
    const path = [this.path, key?.replace(/[^\w.-].*/s, "")].filter(Boolean).join(".");
    return new Item(value, this.source, line, path, key === undefined ? this.tag : undefined, [...this.inserted]);
  }

  /** The keys that nobody has asked for, in the maps that somebody has looked into. */
  unread(): Item[] {
    if (Array.isArray(this.value)) return this.value.flatMap((each) => each.unread());
    const set = this.asked.size === 0 ? [] : this.entries.filter(([key, { isSet }]) => isSet && !key.startsWith("x-"));
    return set.flatMap(([key, each]) => (this.asked.has(key) ? each.unread() : [each]));
  }

  private readonly noting = (kind: Note["kind"]) => (text: string) =>
    void this.source.notes.push({ kind, place: `${this.place} ${this.path.replace(/^services\./, "")}`.trim(), text });
  readonly error = this.noting("Error");
  readonly leftOut = this.noting("Left out");
  readonly changed = this.noting("Changed");
  readonly guessed = this.noting("Guessed");
}

export const pathOf = (item: Item, text = item.text ?? "."): string => resolve(item.source.folder, text);

/** The map that an entry stands for, if it is only the text of one key. */
export const longForm = (entry: Item, key: string): Item =>
  typeof entry.value === "string" ? entry.with(new Map([[key, entry]])) : entry;

export const unreadable = "names a file that is missing, or is neither UTF-8 nor UTF-16";

/** With the line ends of any system. Undefined if the file is `unreadable`. */
export function readText(file: string): string | undefined {
  try {
    const bytes = readFileSync(file);
    if (bytes[0] === 0xfe || bytes[0] === 0) bytes.swap16();
    const text = new TextDecoder(bytes[0] === 0xff || bytes[1] === 0 ? "utf-16le" : "utf-8", { fatal: true });
    return text.decode(bytes).replace(/\r\n?/g, "\n");
  } catch {
    return undefined;
  }
}
