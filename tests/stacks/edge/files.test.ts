import { createHash } from "node:crypto";
import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { projectRoot } from "../../../cli/shared/paths";
import { unreadTypes } from "../../../policies/rules";
import { isBundled } from "../../../stacks/edge/bundled-files";
import { readStaticFiles } from "../../../stacks/edge/file-folder";
import { evaluate } from "../../policies/evaluate";
import { readStackFile } from "../../../cli/plan/stack-file";
import { plannedFile } from "../planned";
import { planTown, serviceAt, Site, withOrder } from "./site";

const site = new Site();
const read = (settings: object = {}) => readStaticFiles({ edge: site.section(settings) }, projectRoot);
const reasons = (settings: object = {}) => read(settings).errors.map(({ path, reason }) => `${path}: ${reason}`);

test.each([
  ...["index-BxT3a_9k.js", "index-D-8fKq2Z.css", "main.3f2a9c1b.js", "main.3f2a9c1b.chunk.js.map"],
  ...["chunk-AB2CD3EF.js", "framework-2c79e2a64abdb08b.js", "ef46db3751d8e999.css"],
  ...["assets/index-Bxtoa_9k.js", "assets/logo-BxT3a_9k.png", "static/media/logo.6ce24c58023cc2f8fd88.svg"],
  ...["_next/static/chunks/0cz1d0mv5g_q7.js", "docs/_astro/a.Dmnopqrs_Z1e9tdq.webp", "_app/immutable/nodes/0.js"],
])("a bundler has named %s", (name) => expect(isBundled(name)).toBe(true));

test.each([
  ...["app.js", "report-20240101.pdf", "Roboto-SemiBold.woff2", "og-1200x630.png", "jquery-3.7.1.min.js"],
  ...["photo-IMG_1234.jpg", "guide-OVERVIEW.pdf", "terms-FINAL-V2.pdf", "apple-touch-icon.png", "my-deadbeef.js"],
  ...["logo-2024-Dec.svg", "manual-en-US-v2.pdf", "report-FY2024Q1.pdf", "Manual-SM-G991B.pdf", "sdk-FY2024Q1.js"],
  ...["datasheet-ATmega32.pdf", "logo-LinkedIn.svg", "hero-iPhone15.png", "product-SKU-A12B.jpg"],
  ...["invoice-3f2a9c1b.pdf", "550e8400-e29b-41d4-a716-44665544000a.jpg", "js/tracking-GA4Event.js", "latest.json"],
])("a person has named %s, in whatever folder", (name) => {
  expect(["", "assets/", "static/", "my_astro/"].filter((folder) => isBundled(folder + name))).toEqual([]);
});

test("a picture outside a bundler's folders isn't guessed", () => {
  expect(["logo-BxT3a_9k.png", "img/3f2a9c1b.jpg", "assets/team/ann-BxT3a_9k.png"].filter(isBundled)).toEqual([]);
});

test("names of small words never have a hash, and webpack's names have one", () => {
  const words = fc.array(fc.stringMatching(/^[a-z]{1,12}$/), { minLength: 1, maxLength: 4 });
  fc.assert(
    fc.property(words, (parts) => {
      const name = parts.join("-");
      const hash = createHash("sha256").update(name).digest("hex").slice(0, 20);
      expect([isBundled(`${name}.js`), isBundled(`${name}.${hash}.js`)]).toEqual([false, true]);
    }),
    { seed: 1 },
  );
});

test("types and lifetimes follow the names, and hidden files stay at home", () => {
  site.build({ "a-BxT3a_9k.html": "", "a-BxT3a_9k.js": "", "b/c.PNG": "", ".env": "", ".well-known/x": "" });
  const described = (settings: object) => read(settings).files.map((file) => [file.key, file.contentType, file.stage]);
  expect(described({})).toEqual([
    [".well-known/x", "application/octet-stream", "mutable"],
    ["a-BxT3a_9k.html", "text/html; charset=utf-8", "pages"],
    ["a-BxT3a_9k.js", "text/javascript; charset=utf-8", "immutable"],
    ["b/c.PNG", "image/png", "mutable"],
  ]);
  const told = described({ path: "/s/", immutablePaths: ["/s/b/"] });
  expect(told.filter(([, , stage]) => stage === "immutable")).toEqual([["s/b/c.PNG", "image/png", "immutable"]]);
});

test("a file without an extension has the type of its content, and the user's types come first", () => {
  const types = {
    ".well-known/apple-app-site-association": ["", "application/json"],
    ".well-known/openid-configuration": ['{ "issuer": "" }', "application/json"],
    "a.GLSL": ["", "text/plain"],
    "b.glsl": ["", "text/x-shader"],
    icon: ["", "image/png"],
    notes: ["[draft]", "application/octet-stream"],
    "sitemap.xsl": ["", "application/xml"],
  } as const;
  site.build(Object.fromEntries(Object.entries(types).map(([name, [content]]) => [name, content])));
  writeFileSync(join(site.folder, "icon"), Buffer.from("89504e470d0a1a0a", "hex"));
  const { files } = read({ contentTypes: { ".glsl": "text/plain", "/b.glsl": "text/x-shader" } });
  expect(files.map(({ contentType }) => contentType)).toEqual(Object.values(types).map(([, type]) => type));
});

test("a hidden folder that pages may need gives a warning until it is included, and so do other hosts' rules", () => {
  const font = "assets/.pnpm/icons.ttf";
  site.build({
    _redirects: "",
    ".vite/manifest.json": "",
    "assets/.DS_Store": "",
    [font]: "",
    "assets/.pnpm/.keep": "",
  });
  expect(read().warnings).toEqual([
    expect.stringContaining('"assets/.pnpm" is hidden, so it isn\'t uploaded: add ".pnpm" to edge.files.includeHidden'),
    expect.stringContaining("serves _redirects as a file"),
  ]);
  const { files, warnings } = read({ includeHidden: [".pnpm"] });
  expect([files.map(({ key }) => key), warnings.length]).toEqual([["_redirects", font], 1]);
});

test("an immutable path without a file gets a warning", () => {
  site.build({ "assets/a.js": "" });
  expect(read({ immutablePaths: ["/assets/", "/asets/"] }).warnings).toEqual([
    expect.stringContaining("no file is below /asets/"),
  ]);
});

test("malformed types and hidden names are refused at their keys", async () => {
  const settings = { contentTypes: { glsl: "text/plain", "/a": "text/plain\r\nx: y" }, includeHidden: ["a/.pnpm"] };
  const refusal = await planTown(site.section(settings), [serviceAt("/web", "1")]).then(() => "", String);
  expect(refusal).toMatch(/contentTypes.glsl: .*an extension in lower case/);
  expect(refusal).toMatch(/contentTypes.*\/a.*: must be a media type/);
  expect(refusal).toContain("edge.files.includeHidden[0]: must be one name");
});

test("a folder that would empty the site or publish too much is refused, but not in a region", () => {
  site.build({});
  expect(reasons()).toEqual([expect.stringContaining("is empty: build the files")]);
  expect(reasons({ folder: "missing" })).toEqual([expect.stringContaining("is no folder")]);
  expect(reasons({ folder: "." })).toEqual([expect.stringContaining("would publish the stack files")]);
  expect(readStaticFiles({ scope: "region", edge: site.section() }, projectRoot).errors).toEqual([]);
  site.build({ "größe 1?.txt": "" });
  expect(reasons({ fallback: "index.html" })).toEqual([expect.stringMatching(/^edge.files.fallback: must be a file/)]);
  symlinkSync(__filename, join(site.build({ "a;b.txt": "" }).folder, "link"));
  expect(reasons()).toEqual([
    `edge.files.folder: "a;b.txt" can't be requested at the edge: rename it`,
    'edge.files.folder: "link" must be a file inside the folder: copy it there',
  ]);
  symlinkSync("loop", join(site.folder, "loop"));
  expect(reasons()).toEqual([expect.stringMatching(/^edge.files.folder: .*loop can't be read \(ELOOP\)/)]);
});

test("a path that a route has is refused together with other errors", async () => {
  const refused = planTown(site.build({}).section({ path: "/web/" }), [serviceAt("/web", "1")]);
  await expect(refused).rejects.toThrow(/edge.files.path: "\/web\/" is a route's path too[^]*edge.files.folder/);
});

test("in production a page waits for all other files, the list for all pages, and no policy objects", async () => {
  site.build({ "index.html": "", "sw.js": "", "assets/a-BxT3a_9k.js": "" });
  const { config, secrets } = readStackFile(projectRoot, "prod");
  const edge = { ...(config["omega:edge"] as object), ...site.section() };
  const file = {
    config: { ...config, "omega:edge": edge, "omega:edgeFilesKey": "secret" },
    secrets: [...secrets, "omega:edgeFilesKey"],
  };
  const { plan, before } = await withOrder(() => plannedFile("prod", file));
  const { resources } = plan;
  const order = [
    "-started",
    "/assets/a-BxT3a_9k.js",
    "-before-mutable",
    "/sw.js",
    "-before-pages",
    "/index.html",
    "-finished",
  ];
  for (const [index, end] of order.slice(1).entries()) expect(before(`files${end}`)).toContain(`files${order[index]}`);
  expect(evaluate(resources).map(({ message }) => message)).toEqual([]);
  expect(unreadTypes(resources)).toEqual([]);
  // Otherwise assetsHost would keep index.html for a year.
  const rules = JSON.stringify(resources.filter(({ type }) => type.endsWith(":Ruleset")));
  expect(rules).not.toMatch(/override_origin|immutable/);
});
