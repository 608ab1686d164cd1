import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";

const root = resolve(__dirname, "..");

/** What each folder may import, apart from packages. */
const allowed: Record<string, string[]> = {
  components: ["components"],
  "stack-file": ["stack-file", "components"],
  stacks: ["stacks", "stack-file", "components"],
  policies: ["policies"],
  "cli/shared": ["cli/shared", "stack-file", "components", "policies/resources"],
  "cli/plan": ["cli/plan", "cli/shared", "stack-file", "components"],
  "cli/rehearsal": ["cli/rehearsal", "cli/plan", "cli/shared", "stack-file", "components/kubernetes"],
  "cli/assess": ["cli/assess", "cli/plan", "cli/shared", "stack-file", "components/kubernetes", "policies/resources"],
  "cli/compose": ["cli/compose", "cli/plan", "cli/shared", "stack-file", "components", "policies/resources"],
  cli: ["cli", "stack-file", "components", "policies/resources"],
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
  // Tools have the versions of the stacks' images, and the pack tells these from the user's.
  const isPin = (file: string, imported: string) =>
    /(catalog|pinned-images)\.ts$/.test(file) && imported === join("components", "shared", "images");
  // The pack's command has the reader in its bundle. The rules don't need it.
  const isReader = (file: string, imported: string) =>
    file === join("policies", "project.ts") && imported.startsWith("stack-file");
  const others = imports.filter(({ file, imported }) => !isPin(file, imported) && !isReader(file, imported));
  const isAllowed = (imported: string) => folders.some((each) => `${imported}${sep}`.startsWith(join(each, sep)));
  expect(others.filter(({ imported }) => !isAllowed(imported))).toEqual([]);
});

test("stack-file loads nothing of Pulumi", () => {
  const ofComponents = importsOf("stack-file").filter(({ imported }) => imported.startsWith("components"));
  const files = [
    ...importsOf("stack-file").map(({ file }) => file),
    ...ofComponents.map(({ imported }) => `${imported}.ts`),
  ];
  expect(files.filter((file) => /from "@pulumi/.test(readFileSync(join(root, file), "utf8")))).toEqual([]);
  expect(
    importsOf("components").filter(({ file }) => ofComponents.some(({ imported }) => file === `${imported}.ts`)),
  ).toEqual([]);
});

test("only runError creates Pulumi's RunError, because one with stack frames can use up the memory", () => {
  const files = new Set(["components", "stacks"].flatMap(importsOf).map(({ imported }) => `${imported}.ts`));
  const sources = [...files].filter((file) => existsSync(join(root, file)));
  const creating = sources.filter((file) => /new (\w+\.)?RunError\(/.test(readFileSync(join(root, file), "utf8")));
  expect(creating).toEqual([join("components", "shared", "run-error.ts")]);
});

/** In each folder, at any depth, the files and folders that import each other in a circle. Imports of types count. */
function cyclesIn(top: string): string[] {
  const waiting = new Map<string, Set<string>>();
  for (const { file, imported } of importsOf(top)) {
    const target = [`${imported}.ts`, join(imported, "index.ts")].find((path) => existsSync(join(root, path)));
    if (target === undefined) continue;
    const [from, to] = [file.split(sep), target.split(sep)];
    // The two as their closest common folder sees them.
    const depth = from.findIndex((part, index) => part !== to[index]) + 1;
    const [one, other] = [join(...from.slice(0, depth)), join(...to.slice(0, depth))];
    waiting.set(one, (waiting.get(one) ?? new Set<string>()).add(other));
  }
  const isImported = (name: string) => [...waiting.values()].some((names) => names.has(name));
  const free = () => [...waiting].find(([name, names]) => !isImported(name) || ![...names].some((n) => waiting.has(n)));
  for (let found = free(); found !== undefined; found = free()) waiting.delete(found[0]);
  return [...waiting].map(([name, names]) => `${name} → ${[...names].filter((n) => waiting.has(n)).join(", ")}`);
}

// The linter finds cycles of files, but not those of folders.
test.each(Object.keys(allowed))("imports in %s run one way", (folder) => {
  expect(cyclesIn(folder)).toEqual([]);
});
