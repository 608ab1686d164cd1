import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const components = join(__dirname, "../../components");

export interface ComponentExample {
  name: string;
  /** Below components/. */
  file: string;
  /** Undefined if its comment has none. */
  source: string | undefined;
}

/** The example in the comment of each exported component. */
export function componentExamples(): ComponentExample[] {
  const entryPoints = ["", "connected", "edge", "events", "service"].map((path) => join(components, path, "index.ts"));
  const exported = new Set(entryPoints.flatMap((file) => readFileSync(file, "utf8").match(/\b[A-Z]\w+/g) ?? []));
  const files = readdirSync(components, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
  return files.flatMap((file) => {
    const text = readFileSync(join(components, file), "utf8");
    const classes = text.matchAll(
      /^export class (\w+)(?:<[^>]*>)? extends (?:pulumi\.ComponentResource|MeshComponent)/gm,
    );
    return [...classes].flatMap(({ 1: name = "", index }) => {
      const comment = text.slice(text.lastIndexOf("/**", index), index);
      const source = /@example\n([^]*?)\n \*\//.exec(comment)?.[1]?.replaceAll(/^ \* ?/gm, "");
      return exported.has(name) ? [{ name, file, source }] : [];
    });
  });
}

/** The first example of each page continues the program of the pages before it. */
const componentPages = {
  "Mesh and services": "mesh.md",
  "Sharded database": "databases.md",
  Kafka: "events.md",
  "Four-tier cache": "cache.md",
  Gateway: "gateway.md",
  Edge: "edge.md",
};

/** The code of the components' pages and of docs/guides/reuse.md, by its subject. Together it is one program. */
export function manualSections(): Map<string, string> {
  const read = (page: string): string => readFileSync(join(components, "../docs", page), "utf8");
  const sections = new Map<string, string>();
  for (const [title, page] of Object.entries(componentPages)) {
    const [, source = ""] = /```ts\n([^]*?)```/.exec(read(`components/${page}`)) ?? [];
    sections.set(title, source);
  }
  for (const [, title = "", source = ""] of read("guides/reuse.md").matchAll(/^## (.*)\n\n```ts\n([^]*?)```/gm)) {
    sections.set(title, source);
  }
  return sections;
}
