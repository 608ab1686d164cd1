import type { Miniflare } from "miniflare";
import { fillStores } from "../../../examples/shop/run/stores";
import { startWorker } from "../../../examples/shop/run/worker";
import type { Plan } from "../../../cli/plan/plan";
import { entriesOf, planTeam, planTown, serviceAt, shared, Site } from "../../stacks/edge/site";
import { Region, until } from "./fixture";

// The bundle, the entries and the objects are those that a region's and a team's stack declare. The region is a server here.

jest.setTimeout(120_000);

const site = new Site();
const region = new Region("east");
let runtime: Miniflare;
let town: Plan;

const builds = {
  first: { "index.html": "first", "assets/app-AAAA1a1a.js": "one", "old.html": "old", "docs/index.html": "docs" },
  second: { "index.html": "second", "assets/app-BBBB2b2b.js": "two" },
};
const planned = (build: Record<string, string>, version: string) =>
  planTown({ ...site.build(build).section({ fallback: "index.html" }), purgeOnDeploy: true }, [
    serviceAt("/products", version, shared),
    serviceAt("/reviews", "1", shared),
  ]);
const plannedTeam = (version: string) =>
  planTeam(town, [serviceAt("/team/search", version), serviceAt("/team/tags", "1")]);

async function get(path: string, headers: Record<string, string> = {}) {
  const response = await runtime.dispatchFetch(`https://api.example.com${path}`, { headers, redirect: "manual" });
  const header = (name: string) => response.headers.get(name) ?? "";
  return { status: response.status, body: await response.text(), header };
}
const bodies = (...paths: string[]) => Promise.all(paths.map(async (path) => (await get(path)).body));

function regionAnswers(body: string): void {
  const headers = { "x-omega-edge-control": "max-age=86400", "cache-control": "public, max-age=3600" };
  region.handler = (_, response) => response.writeHead(200, headers).end(body);
}

beforeAll(async () => {
  await region.start();
  town = await planned(builds.first, "1");
  runtime = await startWorker(town.resources, async ({ regions }) => ({
    regions: regions.map((each) => ({ ...each, origin: region.origin })),
  }));
  await fillStores(runtime, (await plannedTeam("1")).resources);
});

afterAll(async () => {
  await region.kill();
  await runtime.dispose();
});

test("a file with a hash is immutable, and a page is revalidated", async () => {
  const [page, script] = [await get("/"), await get("/assets/app-AAAA1a1a.js")];
  expect([page, script].map(({ body, header }) => [body, header("cache-control"), header("content-type")])).toEqual([
    ["first", "no-cache", "text/html; charset=utf-8"],
    ["one", "public, max-age=31536000, immutable", "text/javascript; charset=utf-8"],
  ]);
  expect((await get("/", { "if-none-match": page.header("etag") })).status).toBe(304);
});

test("pages have short addresses, only a navigation gets the fallback, and routes keep their paths", async () => {
  const navigation = { accept: "text/html" };
  expect(await bodies("/old", "/docs/", "/unknown")).toEqual(["old", "docs", "ok"]);
  expect((await get("/docs?a")).header("location")).toBe("/docs/?a");
  expect((await get("/cart/7", navigation)).body).toBe("first");
  expect((await get("/assets/missing.js")).body).toBe("ok");
  for (const path of ["/products/7", "/team/search/7"]) expect((await get(path, navigation)).body).toBe("ok");
});

test("after a release the next answer is the new version's. Other services' answers and copies for outages stay", async () => {
  const [released, others] = [
    ["/products", "/team/search"],
    ["/reviews", "/team/tags"],
  ];
  regionAnswers("v1");
  await bodies(...released, ...others, "/products/probe", "/team/search/probe", "/products/rare");
  regionAnswers("v2");
  expect(await bodies(...released, ...others)).toEqual(["v1", "v1", "v1", "v1"]);

  const next = await planned(builds.second, "2");
  const modulesOf = ({ resources }: Plan) =>
    resources.find(({ type }) => type.endsWith(":WorkerVersion"))?.props.modules;
  // A new version of the Worker would drop all copies.
  expect(modulesOf(next)).toEqual(modulesOf(town));
  await fillStores(runtime, [...next.resources, ...(await plannedTeam("2")).resources]);
  await until(async () => (await bodies("/products/probe", "/team/search/probe")).join() === "v2,v2");
  expect(await bodies(...released, ...others)).toEqual(["v2", "v2", "v1", "v1"]);

  region.handler = (_, response) => response.writeHead(503).end();
  expect(await bodies("/products/rare", "/products")).toEqual(["v1", "v2"]);
});

test("a rollback purges too. While two versions may answer, a copy lives for half a minute", async () => {
  regionAnswers("v1 again");
  const key = "releases:east::products";
  const release = { ...(entriesOf(town, key)[key] as object), mixedUntil: Date.now() + 3_600_000 };
  await (await runtime.getKVNamespace("TENANTS")).put(key, JSON.stringify(release));
  await until(async () => (await get("/products/probe")).body === "v1 again");
  const { body, header } = await get("/products");
  expect([body, header("cache-control")]).toEqual(["v1 again", "public, max-age=30, must-revalidate"]);
  // Enterprise's zone cache keeps only answers to requests with it.
  expect(region.seen.at(-1)?.headers["x-omega-edge-key"]).toBeUndefined();
});

test("the previous version's files stay for a week, its pages until the second sweep, and other objects for ever", async () => {
  const [bucket, store] = [await runtime.getR2Bucket("ASSETS"), await runtime.getKVNamespace("TENANTS")];
  await bucket.put("assets/by-hand.txt", "mine");
  const start = Date.now();
  const sweptAfter = async (hours: number) => {
    const scheduledTime = new Date(start + hours * 3_600_000);
    expect((await (await runtime.getWorker()).scheduled({ scheduledTime })).outcome).toBe("ok");
    return (await bucket.list()).objects.map(({ key }) => key).sort();
  };
  const [old, current] = ["assets/app-AAAA1a1a.js", ["assets/app-BBBB2b2b.js", "assets/by-hand.txt", "index.html"]];
  expect(await bodies("/", `/${old}`)).toEqual(["second", "one"]);
  expect(await sweptAfter(1)).toContain("old.html");
  expect(await sweptAfter(2)).toEqual([old, ...current]);
  expect(await sweptAfter(7 * 24)).toEqual([old, ...current]);

  const finished = await store.get("files:started");
  await store.put("files:started", '"an update that has failed"');
  expect(await sweptAfter(8 * 24)).toEqual([old, ...current]);
  await store.put("files:started", finished ?? "");
  expect(await sweptAfter(8 * 24)).toEqual(current);
});
