import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { projectRoot } from "../../cli/shared/paths";

/** Files with one of these ends, without those that are installed or written by commands. */
function filesOf(folder: string, ends: RegExp): string[] {
  return readdirSync(join(projectRoot, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return ["node_modules", "dist", "bin"].includes(entry.name) ? [] : filesOf(path, ends);
    return ends.test(entry.name) ? [path] : [];
  });
}

const read = (path: string): string => readFileSync(join(projectRoot, path), "utf8");
const rootPages = readdirSync(projectRoot).filter((name) => name.endsWith(".md"));
const pages = [
  ...rootPages,
  ...["docs", "policies", "examples", "provider", ".github"].flatMap((folder) => filesOf(folder, /\.md$/)),
  "components/README.md",
  "tests/README.md",
  "tests/real/README.md",
];

const withoutCode = (text: string): string => text.replace(/^ *```[^]*?^ *```/gm, "");

/** The anchors that GitHub gives a page's headings. */
function anchorsOf(path: string): string[] {
  return [...withoutCode(read(path)).matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\p{M}_ -]/gu, "")
      .replaceAll(" ", "-"),
  );
}

const anchorsByPage = new Map<string, string[]>();

function hasAnchor(path: string, anchor: string): boolean {
  if (!anchorsByPage.has(path)) anchorsByPage.set(path, anchorsOf(path));
  return anchorsByPage.get(path)!.includes(anchor);
}

function deadLinks(page: string): string[] {
  const links = [...withoutCode(read(page)).matchAll(/\]\(([^)\s]+)\)/g)].map(([, link = ""]) => link);
  return links.filter((link) => {
    if (/^[a-z]+:/.test(link)) return false;
    const [path = "", anchor] = link.split("#");
    const file = path === "" ? page : join(dirname(page), path);
    if (!existsSync(join(projectRoot, file))) return true;
    return anchor !== undefined && !(statSync(join(projectRoot, file)).isFile() && hasAnchor(file, anchor));
  });
}

test.each(pages)("each link of %s leads somewhere", (page) => {
  expect(deadLinks(page)).toEqual([]);
});

test("the pages that code, messages and settings name exist", () => {
  const folders = ["cli", "components", "policies", "runtime", "stack-file", "stacks", ".github"];
  const sources = [
    ...folders.flatMap((folder) => filesOf(folder, /\.(ts|ya?ml)$/)),
    ...readdirSync(projectRoot).filter((name) => name.endsWith(".yaml")),
  ];
  const named = sources.flatMap((path) =>
    [...read(path).matchAll(/(?<![\w/.-])docs\/[\w/-]+\.md/g)].map(([page]) => ({ path, page })),
  );
  expect(named.length).toBeGreaterThan(10);
  expect(named.filter(({ page }) => !existsSync(join(projectRoot, page)))).toEqual([]);
});

test("the tests that tests/README.md names exist", () => {
  const named = [...read("tests/README.md").matchAll(/`(tests\/[\w/-]+)`/g)].map(([, path = ""]) => path);
  const tests = filesOf("tests", /\.test\.ts$/).map((path) => relative("", path).replace(/\.(slow|thorough)\./, "."));
  expect(
    named.filter((path) => !tests.some((test) => test === `${path}.test.ts` || test.startsWith(`${path}/`))),
  ).toEqual([]);
});

const decisions = pages.filter((page) => /^docs\/adr\/\d/.test(page));

test.each(decisions)("%s has a line in the index of decisions", (page) => {
  expect(read("docs/adr/README.md")).toContain(`(${basename(page)})`);
});

test("the manual's index names each page", () => {
  const listed = read("docs/README.md");
  const manual = pages.flatMap((page) => /^docs\/(?!adr\/|README)(.*)/.exec(page)?.[1] ?? []);
  expect(manual.filter((name) => !listed.includes(`(${name})`))).toEqual([]);
});
