import { setImmediate } from "node:timers/promises";
import { CacheProfile } from "../../../../components/cache/tiers";
import type { Bindings } from "../../../../components/edge/worker/bindings";
import { holdOffSeconds } from "../../../../components/edge/worker/edge-cache";
import { purgeDelays } from "../../../../components/edge/worker/purge-delays";
import { anything, everything, listed, ownerName } from "../../../../components/edge/worker/purge-tags";
import { replay } from "../../../../components/edge/worker/replay";
import { routeFor } from "../../../../components/edge/worker/requests";
import { edgeTags } from "../../../../runtime/service/cache-keys";
import { holdOffSeconds as ofLibrary } from "../../../../runtime/service/cache-store";
import { refusals } from "../../../harness/cloudflare/purge-api";
import { stopClock } from "../../../runtime/service/cache/fixture";
import { PurgingEdge, type PurgingMocks } from "./purging-edge";

afterEach(() => jest.restoreAllMocks());

const cache = { profile: CacheProfile.Shared };
const services = [
  { name: "books", cache, routes: [{ path: "/books", isPublic: true }, { path: "/admin" }] },
  { name: "news", cache, routes: [{ path: "/news", isPublic: true }] },
];
const host = "www.site.test";

/** Services that answer their edition, and send the query's `tags` and `purge` as headers. */
function site(mocks: Partial<PurgingMocks> = {}) {
  const advance = stopClock();
  const source = { edition: "old", rendered: Promise.resolve() };
  const region = async ({ url, method }: Request): Promise<Response> => {
    const query = new URL(url).searchParams;
    const headers = {
      "cache-control": "public, s-maxage=3600",
      "x-omega-cache-tag": query.get("tags") ?? "",
      "x-omega-purge": query.get("purge") ?? "",
    };
    const answer = new Response(source.edition, { headers });
    if (method === "GET") await source.rendered;
    return answer;
  };
  const edge = new PurgingEdge({ services, region, ...mocks });
  const wait = async (seconds: number): Promise<void> => {
    for (let second = 0; second < seconds; second += 1) {
      await setImmediate();
      advance(1);
      await edge.tick();
    }
  };
  /** In both data centres. */
  const read = async (target: string): Promise<string> => {
    const answers = await Promise.all(edge.centres.map(async (visit) => (await visit(host + target)).text()));
    await setImmediate();
    return [...new Set(answers)].join(" and ");
  };
  const write = (path: string, purge: string): Promise<Response> =>
    edge.centres[0](`${host}${path}?${new URLSearchParams({ purge }).toString()}`, { method: "POST" });
  return { edge, source, wait, read, write };
}

test("the library and the edge agree on the hold-off and on the special tags", () => {
  expect(ofLibrary).toBe(holdOffSeconds);
  expect(edgeTags).toEqual({ everything, anything, listed });
});

test("a write's header purges its tags in all data centres, from any route of the service, and no visitor sees it", async () => {
  const { edge, source, wait, read, write } = site();
  const pages = ["/books/1?tags=Book-1,all", "/books/2?tags=book-2"];
  for (const page of pages) await read(page);
  source.edition = "new";
  const answer = await write("/admin", "book-1");
  expect(answer.headers.has("x-omega-purge")).toBe(false);
  await wait(6);
  expect([await read(pages[0]!), await read(pages[1]!)]).toEqual(["new", "old"]);
  await wait(holdOffSeconds);
  expect([edge.isIdle, edge.api.refused]).toEqual([true, []]);
});

test("a star purges all answers of the service, also those without tags", async () => {
  const { source, wait, read, write } = site();
  await read("/books/1");
  await read("/news");
  source.edition = "new";
  await write("/admin", "*");
  await wait(6);
  expect([await read("/books/1"), await read("/news")]).toEqual(["new", "old"]);
});

test("a service purges nothing of another one, whatever its tags are called", async () => {
  const { source, wait, read, write } = site();
  await read("/books/1?tags=book-1,books");
  source.edition = "new";
  await write("/news", "book-1, books, books:book-1, books:*, é");
  await wait(30);
  expect(await read("/books/1?tags=book-1,books")).toBe("old");
});

test("a visitor purges neither by a header nor by a read", async () => {
  const { edge, wait, read } = site();
  await edge.centres[0](`${host}/books/1`, { method: "POST", headers: { "x-omega-purge": "*" } });
  await read("/books/1?purge=*");
  await read("/admin?purge=*");
  await wait(30);
  expect(edge.api.purged).toEqual([]);
});

test("what a lagging source has put back is purged again", async () => {
  const { source, wait, read, write } = site();
  await write("/admin", "book-1");
  await wait(holdOffSeconds - 1);
  expect(await read("/books/1?tags=book-1")).toBe("old");
  source.edition = "new";
  await wait(7);
  expect(await read("/books/1?tags=book-1")).toBe("new");
});

const slowBooks = {
  name: "books",
  cache,
  routes: [{ path: "/books", isPublic: true, timeoutMilliseconds: 60_000 }, { path: "/admin" }],
};

test.each([
  ["its route's timeout", { services: [slowBooks] }],
  ["the edge's deadline", { behaviour: { regionMilliseconds: 60_000, deadlineMilliseconds: 60_000 } }],
])("what a slow request has put back is purged again after %s", async (_, mocks) => {
  const { edge, source, wait, read, write } = site(mocks);
  await write("/admin", "book-1");
  await wait(holdOffSeconds - 1);
  let finish!: () => void;
  source.rendered = new Promise((resolve) => (finish = resolve));
  const slow = read("/books/1?tags=book-1");
  await wait(60);
  source.edition = "new";
  finish();
  expect(await slow).toBe("old");
  await wait(8);
  expect([await read("/books/1?tags=book-1"), edge.isIdle]).toEqual(["new", true]);
});

test("only the owner of a slow cached route gets a third purge", async () => {
  const routes = [
    { path: "/news", isPublic: true },
    { path: "/export", timeoutMilliseconds: 60_000 },
  ];
  const { edge, wait, write } = site({ services: [slowBooks, { name: "news", cache, routes }] });
  await write("/admin", "all");
  await write("/export", "all");
  await wait(120);
  const purged = edge.api.purged.flat().filter((tag) => tag.endsWith(":all"));
  expect(purged.sort()).toEqual(["books:all", "books:all", "books:all", "news:all", "news:all"]);
});

test("a module's own timeout decides about its third purge", () => {
  const modules = [
    { path: "/slow", file: "page.ts", isPublic: true, timeoutMilliseconds: 40_000 },
    { path: "/quick", file: "page.ts", isPublic: true },
  ];
  const settings = { ...site({ behaviour: { modules } }).edge.settings, version: "1" };
  const delays = modules.map(({ path }) => purgeDelays(settings, ownerName(routeFor(settings.owners!, path)!)));
  expect(delays).toEqual([
    [0, 15, 55],
    [0, 15],
  ]);
});

test("an answer with more tags than Cloudflare keeps ends at each purge of its service", async () => {
  const { source, wait, read, write } = site();
  const tags = Array.from({ length: 1_000 }, (_, index) => `b${10_000 + index}`);
  const page = `/books?tags=${tags.join(",")}`;
  await read(page);
  source.edition = "new";
  await write("/admin", tags.at(-1)!);
  await wait(6);
  expect(await read(page)).toBe("new");
});

test("a queued write purges when it is sent again", async () => {
  const { edge, source, wait, read } = site();
  await read("/books/1");
  source.edition = "new";
  const body = { method: "POST", host, target: "/admin?purge=*", headers: [], regions: ["here"], body: "" };
  const messages = [{ body: { ...body, receivedAt: Date.now() }, attempts: 1, ack: jest.fn(), retry: jest.fn() }];
  const bindings = { TENANTS: { get: async () => null } } as unknown as Bindings;
  await replay({ messages }, { ...edge.settings, version: "1" }, bindings, edge.invocation);
  await wait(6);
  expect(await read("/books/1")).toBe("new");
});

test.each([
  [900, "each tag"],
  [10_000, "all answers of the service"],
])("%i changes at once purge %s, within Cloudflare's limits", async (count) => {
  const { edge, source, wait, read, write } = site();
  const ids = Array.from({ length: count }, (_, id) => `book-${id}`);
  const pages = [0, count / 2, count - 1].map((id) => `/books/${id}?tags=book-${id}`);
  for (const page of [...pages, "/books/other", "/news?tags=top"]) await read(page);
  source.edition = "new";
  for (let first = 0; first < count; first += 100) await write("/admin", ids.slice(first, first + 100).join(","));
  await write("/news", "top");
  await wait(1);
  expect(edge.api.purged.flat()).toContain("news:top");
  await wait(10);
  for (const page of pages) expect(await read(page)).toBe("new");
  expect(await read("/books/other")).toBe(count > 1_000 ? "new" : "old");
  expect(edge.api.refused).toEqual([]);
});

test("changes without a pause for six minutes stay within Cloudflare's rates", async () => {
  const { edge, wait, write } = site();
  for (let second = 0; second < 360; second += 1) {
    await write("/admin", Array.from({ length: 120 }, (_, index) => `${second}-${index}`).join(","));
    await wait(1);
  }
  expect(edge.api.purged.length).toBeGreaterThan(600);
  expect(edge.api.refused).toEqual([]);
});

test("a purge outlasts a 429 and a restart of the purger", async () => {
  const { edge, source, wait, read, write } = site();
  await read("/books/1?tags=book-1");
  source.edition = "new";
  edge.api.busyUntil = Date.now() + 40_000;
  await write("/admin", "book-1");
  await wait(30);
  edge.restartPurger();
  expect(await read("/books/1?tags=book-1")).toBe("old");
  await wait(30);
  expect(await read("/books/1?tags=book-1")).toBe("new");
  expect(new Set(edge.api.refused)).toEqual(new Set([refusals.purgeRate]));
  expect(console.error).not.toHaveBeenCalled();
});

test("a purge that keeps failing is logged without the token, and is done once the token works", async () => {
  const { edge, source, wait, read, write } = site();
  await read("/books/1");
  source.edition = "new";
  const { token } = edge.api;
  edge.api.token = "another";
  await write("/admin", "*");
  await wait(100);
  const lines = jest.mocked(console.error).mock.calls.map(([line]) => JSON.parse(String(line)) as unknown);
  expect(lines).toEqual([{ problem: "purge-failed", reason: "status 401: Authentication error", seconds: 62 }]);
  edge.api.token = token;
  await wait(30);
  expect(await read("/books/1")).toBe("new");
});
