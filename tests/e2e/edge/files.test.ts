import { type Miniflare, type RequestInit, Response } from "miniflare";
import { startWorker } from "../../../examples/shop/run/worker";
import type { PlannedResource } from "../../../cli/plan/plan";
import { plannedFile } from "../../stacks/planned";
import { serviceAt, Site, townWith } from "../../stacks/edge/site";
import { until } from "./fixture";

// The Worker and the objects are those that a stack declares, in workerd. Miniflare stands in for R2 and the data centre's cache.

jest.setTimeout(120_000);

const site = new Site();
const script = "_next/static/chunks/0cz1d0mv5g_q7.js";
const names = [
  ...["index.html", "404.html", "blog/release-1.2.html", "docs/1.4/index.html", "fonts/Sans[wght].woff2", script],
  ...["cafe\u0301.txt", "th\u00e9.txt", "edited.html", "removed.html", "kept.html", "unseen.html"],
];
let runtime: Miniflare;

/** Counts a request's reads of the bucket, and makes them fail or lets time pass if its headers say so. */
const front = `import worker from "./worker.js";
  export * from "./worker.js";
  const now = Date.now;
  // The Worker keeps the bindings of its first request.
  let reads, isDown;
  export default {
    async fetch(request, bindings, context) {
      [reads, isDown] = [0, request.headers.has("x-outage")];
      const read = (method) => async (...given) => {
        reads++;
        if (isDown) throw new Error("We encountered an internal error. (10001)");
        return bindings.ASSETS[method](...given);
      };
      Date.now = () => now() + 1000 * Number(request.headers.get("x-seconds-later"));
      const answer = await worker.fetch(request, { ...bindings, ASSETS: { get: read("get"), head: read("head") } }, context);
      answer.headers.set("x-reads", reads);
      return answer;
    },
  };`;

function withFront(resource: PlannedResource): PlannedResource {
  if (!resource.type.endsWith(":WorkerVersion")) return resource;
  const [bundle, settings] = resource.props.modules as object[];
  const modules = [{ name: "front.js", contentBase64: Buffer.from(front).toString("base64") }, settings, bundle];
  return { ...resource, props: { ...resource.props, modules } };
}

/** A gateway with one route that the edge knows, and one that a patch has added. */
function gateway({ url }: { url: string }): Promise<Response> {
  const { pathname } = new URL(url);
  const answer = (status: number, type: string, body: string) =>
    Promise.resolve(new Response(body, { status, headers: { "content-type": type } }));
  if (pathname.startsWith("/api/")) return answer(pathname === "/api/gone" ? 404 : 200, "text/plain", pathname);
  if (pathname.startsWith("/patched")) return answer(pathname === "/patched" ? 200 : 404, "text/html", "its page");
  return answer(403, "text/plain", "RBAC: access denied");
}

beforeAll(async () => {
  site.build(Object.fromEntries(names.map((name) => [name, name])));
  const config = {
    ...townWith(site.section(), [serviceAt("/api", "1")]),
    // Without authentication, each request to a tenant's host counts as the tenant's.
    "omega:gateway": { hosts: ["api.example.com"], sources: ["cloudflare"] },
    "omega:tenancy": { domain: "example.com" },
    "omega:tenants": [{ id: "acme", tier: "free", dataRegion: "east" }],
  };
  const { resources } = await plannedFile("town", { config, secrets: ["omega:edgeFilesKey"] }, false);
  runtime = await startWorker(resources.map(withFront), undefined, gateway);
});

afterAll(() => runtime.dispose());

async function get(path: string, headers: Record<string, string> = {}, init: RequestInit = {}, host = "api") {
  const response = await runtime.dispatchFetch(`https://${host}.example.com${path}`, {
    ...init,
    headers: { "accept-encoding": "identity", ...headers },
    redirect: "manual",
  });
  const header = (name: string) => response.headers.get(name) ?? "";
  return { said: `${response.status} ${header("location") + (await response.text())}`, header };
}
const said = async (...question: Parameters<typeof get>) => (await get(...question)).said;
const [navigation, outage] = [{ accept: "text/html" }, { "x-outage": "yes" }];

/** A copy is stored beside the answer. */
const copied = (path: string, body: string) =>
  until(async () => (await said(path)) === `200 ${body}` && (await said(path, outage)) === `200 ${body}`);

test.each([
  ["/blog/release-1.2", "200 blog/release-1.2.html"],
  ["/blog/release-1.2/?a", "307 /blog/release-1.2?a"],
  ["/docs/1.4", "307 /docs/1.4/"],
  ["/docs/1.4/", "200 docs/1.4/index.html"],
  ["/fonts/Sans[wght].woff2", "200 fonts/Sans[wght].woff2"],
  ["/fonts/Sans%5Bwght%5D.woff2", "200 fonts/Sans[wght].woff2"],
  ["/caf\u00e9.txt", "200 cafe\u0301.txt"],
  ["/the\u0301.txt", "200 th\u00e9.txt"],
  ["/missing", "404 404.html"],
  ["/assets/missing", "404 404.html"],
  ["/api/a[0]", "200 /api/a%5B0%5D"],
  ["/api/gone", "404 /api/gone"],
  ["/patched", "200 its page"],
  ["/patched/gone", "404 its page"],
])("a visitor of %s gets %s", async (path, expected) => expect(await said(path, navigation)).toBe(expected));

test("404.html is only for reads of pages, and no condition or range makes it a success", async () => {
  expect(await said("/missing.js")).toBe("403 RBAC: access denied");
  expect(await said("/missing", navigation, { method: "POST" })).toBe("403 RBAC: access denied");
  expect(await said("/missing", navigation, { method: "HEAD" })).toBe("404 ");
  const page = await get("/missing", { ...navigation, "if-none-match": "*", range: "bytes=0-1" });
  expect([page.said, page.header("content-type"), page.header("cache-control")]).toEqual([
    "404 404.html",
    "text/html; charset=utf-8",
    "no-cache",
  ]);
});

test("files neither use up a tenant's rate limit, nor are they refused beyond it", async () => {
  const ofTenant = (path: string) => said(path, {}, {}, "acme");
  for (let count = 0; count < 70; count++) expect(await ofTenant("/")).toBe("200 index.html");
  expect(await ofTenant("/api/notes")).toBe("200 /api/notes");
  await until(async () => (await ofTenant("/api/notes")).startsWith("429"));
  expect(await ofTenant("/")).toBe("200 index.html");
});

test("an immutable file is read from the bucket once a minute, and its copy has the same headers", async () => {
  const path = `/${script}`;
  const first = await get(path);
  expect(first.header("x-reads")).toBe("1");
  const copy = await until(async () => {
    const answer = await get(path);
    return answer.header("x-reads") === "0" && answer;
  });
  const described = ({ said: body, header }: typeof first) => [
    body,
    ...["content-type", "content-length", "cache-control", "etag"].map(header),
  ];
  expect(described(copy)).toEqual(described(first));
  expect(copy.header("content-length")).toBe(String(script.length));
  const known = await get(path, { "if-none-match": first.header("etag") });
  expect([known.said, known.header("x-reads")]).toEqual(["304 ", "0"]);
  expect(await said(path, { range: "bytes=0-4" })).toBe("206 _next");
  await (await runtime.getR2Bucket("ASSETS")).delete(script);
  expect(await said(path, { "x-seconds-later": "61" })).toMatch(/^403/);
});

test("a page changes at once, and only its last version stands in while the bucket fails", async () => {
  for (const name of ["kept", "edited", "removed"]) await copied(`/${name}`, `${name}.html`);
  const bucket = await runtime.getR2Bucket("ASSETS");
  await bucket.put("edited.html", "new", { customMetadata: { uploader: "omega-platform" } });
  await bucket.delete("removed.html");
  expect([await said("/edited"), await said("/removed")]).toEqual(["200 new", "403 RBAC: access denied"]);
  await until(async () => (await said("/edited", outage)) === "200 new");
  await until(async () => (await said("/removed", outage)).startsWith("503"));
  expect(await said("/kept", outage)).toBe("200 kept.html");
  expect(await said("/unseen", outage)).toMatch(/^503 .*files-unavailable/);
  expect(await said("/api/notes", outage)).toBe("200 /api/notes");
});
