import type { Readable } from "node:stream";
import { type Miniflare, type Request, type RequestInit, Response } from "miniflare";
import { startWorker } from "../../../examples/shop/run/worker";
import { forgedToken, issuer, plan, service, stack, tenant, token, www } from "../access/stacks";
import { until } from "./fixture";
import { moduleFile } from "./module-stack";

// The answers that no gateway sees, from the planned Worker in workerd. Its region answers all reads, and fails all writes.

jest.setTimeout(120_000);

const jwksUri = `${issuer.name}/keys`;
const file = `${process.cwd()}/${moduleFile("caller")}`;
const site = stack({
  gateway: { authentication: { issuer: issuer.name, audiences: ["books"], jwksUri } },
  cache: {},
  tenancy: { domain: "books.example" },
  tenants: [tenant("acme"), tenant("paused", { suspended: true })],
  services: [
    service("web", [{ path: "/", isPublic: true }], { cache: { profile: "shared" } }),
    service("admin", [{ path: "/refunds", authorization: { scopes: ["refund"] } }]),
    service("order", [{ path: "/orders", cors: { origins: ["*"] } }]),
  ],
  edge: {
    queuedPaths: ["/", "/orders", "/refunds"],
    workersDomain: "books.workers.dev",
    modules: [
      { path: "/m", file, isPublic: true },
      { path: "/m/private", file },
    ],
  },
});

let worker: Miniflare;
let withoutKeys: Miniflare;

function network(keysStatus: number): (request: Request) => Promise<Response> {
  return async ({ url, method }) => {
    if (url === jwksUri) return new Response(issuer.jwks, { status: keysStatus });
    if (method !== "GET") return new Response(null, { status: 503 });
    return new Response("page", { headers: { "cache-control": "public, max-age=600" } });
  };
}

beforeAll(async () => {
  const { resources } = await plan({ dev: site });
  const quiet = { handleRuntimeStdio: (...streams: Readable[]) => streams.forEach((stream) => stream.resume()) };
  worker = await startWorker(resources, undefined, network(200), quiet);
  withoutKeys = await startWorker(resources, undefined, network(503), quiet);
});

afterAll(async () => {
  await worker?.dispose();
  await withoutKeys?.dispose();
});

const ask = (path: string, init: RequestInit = {}, runtime = worker): Promise<Response> =>
  runtime.dispatchFetch(new URL(path, `https://${www}`).href, init);

async function status(...question: Parameters<typeof ask>): Promise<number> {
  const answer = await ask(...question);
  await answer.text();
  return answer.status;
}

const credentials = (bearer?: string): Record<string, string> =>
  bearer === undefined ? {} : { authorization: `Bearer ${bearer}` };
const read = (bearer: string): RequestInit => ({ headers: credentials(bearer) });
const write = (bearer?: string): RequestInit => ({
  method: "POST",
  body: "{}",
  headers: { ...credentials(bearer), "idempotency-key": "1", "content-length": "2" },
});

test.each(["/m/private", "/m/%70rivate", "/%6d/private/1", "/m/Private", "/m/%50RIVATE/1", "/m/private%3Ba"])(
  "%s needs a token below a public module",
  async (path) => {
    expect(await status(path)).toBe(401);
    expect(await status(path, read(token()))).toBe(200);
  },
);

test.each([undefined, "", 7])("a token whose sub is %j opens only what is public", async (sub) => {
  expect(await status("/m/private", read(token({ sub })))).toBe(401);
  expect(await status("/orders", write(token({ sub })))).toBe(401);
  expect(await status("/m/Privateer", read(token({ sub })))).toBe(200);
});

test("a token may lack exp, or be off by a minute", async () => {
  const now = Math.floor(Date.now() / 1000);
  for (const claims of [{ exp: undefined }, { exp: now - 5 }, { nbf: now + 55 }]) {
    expect(await status("/m/private", read(token(claims)))).toBe(200);
  }
  for (const claims of [{ exp: now - 61 }, { nbf: now + 120 }]) {
    expect(await status("/m/private", read(token(claims)))).toBe(401);
  }
});

test("a module gets none of the platform's headers from a visitor", async () => {
  const names = [
    "X-Omega-User",
    "x-omega-tenant",
    "x-omega-issuer",
    "x-omega-anything",
    "x_omega_user",
    "X.Omega.User",
  ];
  const headers = Object.fromEntries([...names.map((name) => [name, "made-up"]), ["x-own", "kept"]]);
  const answer = await ask("/m", { method: "POST", headers });
  const seen = await answer.text();
  expect(seen).toContain("kept");
  expect(seen).not.toContain("made-up");
});

test("the cache leaves a path that resembles a protected one to the gateway", async () => {
  async function timing(path: string): Promise<string> {
    const answer = await ask(path);
    await answer.text();
    return answer.headers.get("server-timing") ?? "";
  }
  await until(async () => /memory|centre/.test(await timing("/About")));
  for (const path of ["/Orders/1", "/%6frders/1"]) expect(await timing(path)).toContain("desc=pass");
});

test("only a write that the gateway would admit is queued", async () => {
  expect(await status("/contact", write())).toBe(202);
  expect(await status("/orders", write(token()))).toBe(202);
  for (const path of ["/orders", "/Orders", "/%6frders"]) {
    for (const bearer of [undefined, "foreign", forgedToken()]) expect(await status(path, write(bearer))).toBe(401);
  }
});

test.each(["/refunds", "/Refunds"])("a write to %s is queued only with the route's scope", async (path) => {
  expect(await status(path, write(token({ scope: "read refund" })))).toBe(202);
  expect(await status(path, write(token({ scope: "read" })))).toBe(403);
});

test("without the issuer's keys, a token opens neither a module nor the queue", async () => {
  const bearer = token({ tenant: "acme" });
  for (const path of ["/m", "/m/private", "/contact", "/orders"]) {
    expect(await status(path, write(bearer), withoutKeys)).toBe(503);
  }
  expect(await status("/orders", read(bearer), withoutKeys)).toBe(200);
});

test.each(["/m", "/m/private", "/assets/a.js", "/About", "/orders"])(
  "a suspended tenant gets 403 at %s, with and without the issuer's keys",
  async (path) => {
    const bearer = token({ tenant: "paused" });
    for (const runtime of [worker, withoutKeys]) {
      expect(await status(path, read(bearer), runtime)).toBe(403);
      expect(await status(path, write(bearer), runtime)).toBe(403);
      expect(await status(`https://paused.books.example${path}`, {}, runtime)).toBe(403);
    }
  },
);

test("a request with an empty header isn't answered as a preflight", async () => {
  const preflight = (origin: string, method: string): Promise<number> =>
    status("/orders", { method: "OPTIONS", headers: { origin, "access-control-request-method": method } });
  expect(await preflight("https://app.example", "POST")).toBe(200);
  expect(await preflight("https://app.example", "")).toBe(503);
  expect(await preflight("", "POST")).toBe(503);
});
