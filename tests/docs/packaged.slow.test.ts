import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { projectRoot } from "../../cli/shared/paths";

// People read the manual in node_modules, where they have neither the repository's files nor its Makefile.

const read = (path: string): string => readFileSync(join(projectRoot, path), "utf8");
const inRoot = (command: string, ...argv: string[]): string =>
  execFileSync(command, argv, { cwd: projectRoot, encoding: "utf8", maxBuffer: Infinity });
const hasPath = (files: readonly string[], path: string): boolean =>
  files.some((file) => file === path || file.startsWith(path.replace(/\/?$/, "/")));

const withoutScripts = ["--ignore-scripts", "--foreground-scripts=false"];
const listed = inRoot(
  "npm",
  "pack",
  "--dry-run",
  "--json",
  ...withoutScripts,
  "--include-workspace-root",
  "--workspaces",
);
const packages = Object.values<{ name: string; files: { path: string }[] }>(JSON.parse(listed));
const filesOf = (name: string): string[] =>
  packages.flatMap((each) => (each.name === name ? each.files.map(({ path }) => path) : []));
const packed = filesOf("omega-platform");
const pages = packed.filter((file) => file.endsWith(".md"));
/** Its measurements are repeated in a clone. */
const withMethods = "docs/reference/benchmarks.md";

/** Paths that a page links to, from the root of its package. */
function linksOf(page: string, text: string): string[] {
  const prose = text.replace(/^ *```[^]*?^ *```/gm, "");
  return [...prose.matchAll(/\]\((?![a-z]+:)([^)#\s]+)/g)].map(([, path = ""]) => join(dirname(page), path));
}

/** Paragraphs, items of lists and rows of tables, except those that say that they are about the repository. */
const passagesForUsers = (page: string): string[] =>
  read(page)
    .replace(/<!--[^]*?-->/g, "")
    .split(/\n\n(?! *```)|\n(?=\||- |\d+\. )/)
    .filter((passage) => !/\b(repository|clone)\b/.test(passage));

/** Files and folders of the repository that a passage names, or that it expects in the installed package. */
function pathsIn(passage: string): string[] {
  const paths = [
    ...passage.matchAll(/(?<![\w./<>-])(node_modules\/omega-platform\/)?([\w-]+\/[\w./-]*\w|[A-Z]+\.md)/g),
  ];
  return paths.flatMap(([, installed, path = ""]) => {
    // A clone has what is in `dist` only after a build.
    if (/^(dist|node_modules)\//.test(path)) return [];
    return installed !== undefined || existsSync(join(projectRoot, path)) ? [path] : [];
  });
}

test("the package has the manual, and the IAM policies that it names", () => {
  expect(packed).toEqual(
    expect.arrayContaining(["README.md", "docs/guides/production.md", "docs/roles/omega-deploy.json"]),
  );
});

test.each(pages)("what %s links to or names is in the package", (page) => {
  const paths = [
    ...linksOf(page, read(page)),
    ...(page === withMethods ? [] : passagesForUsers(page).flatMap(pathsIn)),
  ];
  expect(paths.filter((path) => !hasPath(packed, path))).toEqual([]);
});

test.each([
  ["omega-policies", "policies"],
  ["omega-platform-runtime", "runtime"],
])("what the pages of %s link to is in that package", (name, folder) => {
  const files = filesOf(name);
  expect(files).toContain("package.json");
  const links = files.filter((file) => file.endsWith(".md")).flatMap((page) => linksOf(page, read(join(folder, page))));
  expect(links.filter((path) => !hasPath(files, path))).toEqual([]);
});

const targets = /^\.PHONY: (.+)$/m.exec(read("Makefile"))?.[1]?.split(" ") ?? [];
const makeCommand = new RegExp(`(?:\`|^ *|&& |sudo )make (?:${targets.join("|")})\\b`, "gm");
const scripts = Object.keys((JSON.parse(read("package.json")) as { scripts: object }).scripts);
const ownScript = new RegExp(`npm run (?:${scripts.join("|")})\\b`, "g");

test.each(pages.filter((page) => page !== withMethods))("%s has only commands of a user's project", (page) => {
  // The README's other sections are also about a clone.
  const text = page === "README.md" ? /^## Three uses$[^]*?^## /m.exec(read(page))?.[0] : read(page);
  expect(text?.match(makeCommand)).toBeNull();
  expect(passagesForUsers(page).join("\n").match(ownScript)).toBeNull();
});
