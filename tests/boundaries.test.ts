import { readdirSync, readFileSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";

const root = resolve(__dirname, "..");

/** What each folder may import, apart from packages. */
const allowed: Record<string, string[]> = {
  components: ["components"],
  stacks: ["stacks", "components"],
  policies: ["policies"],
  plan: ["plan", "components"],
  rehearsal: ["rehearsal", "plan"],
  assess: ["assess", "plan"],
  cli: ["cli", "assess", "rehearsal", "plan", "components"],
  runtime: ["runtime"],
};

/** Relative imports of a folder's files, as pairs of paths from the project's root. */
function importsOf(folder: string): { file: string; imported: string }[] {
  return readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
    .filter(({ name, parentPath }) => name.endsWith(".ts") && !parentPath.includes("node_modules"))
    .flatMap(({ parentPath, name }) => {
      const text = readFileSync(join(parentPath, name), "utf8");
      const paths = [...text.matchAll(/\b(?:from|import|require)\s*\(?\s*"(\.[^"]*)"/g)].map(([, path = ""]) => path);
      const file = relative(root, join(parentPath, name));
      return paths.map((path) => ({ file, imported: relative(root, resolve(parentPath, path)) }));
    });
}

test.each(Object.entries(allowed))("%s imports only from %j", (folder, folders) => {
  const imports = importsOf(folder);
  expect(imports.length).toBeGreaterThan(0);
  expect(imports.filter(({ imported }) => !folders.includes(imported.split(sep)[0] ?? ""))).toEqual([]);
});

test("the folders of components import one way, and shared is the lowest", () => {
  const waiting = new Map<string, Set<string>>();
  for (const { file, imported } of importsOf("components")) {
    const [from = "", to = ""] = [file, imported].map((path) => path.split(sep)[1]);
    // components/index.ts exports what is in all of them.
    if (from === "index.ts") continue;
    const folders = waiting.get(from) ?? new Set();
    waiting.set(from, from === to ? folders : folders.add(to));
  }
  expect(waiting.get("shared")).toEqual(new Set());

  const lowest = () => [...waiting].find(([, folders]) => ![...folders].some((folder) => waiting.has(folder)));
  for (let found = lowest(); found !== undefined; found = lowest()) waiting.delete(found[0]);
  // What is left imports itself in a circle.
  expect(waiting).toEqual(new Map());
});
