import fc from "fast-check";
import { ServiceCalls } from "../../../runtime/service/calls";
import { currentScope, withScope } from "../../../runtime/service/scope";
import { callTo, gate, scopeOf, Servers } from "./fixture";
import { consistencyHeader } from "../../../components/gateway/headers";

const servers = new Servers();
afterEach(() => servers.stop());

const call = (calls: ServiceCalls, scope = scopeOf()) => calls.call(scope, "catalog", "/products");

test("the breaker opens after as many failures as are declared, and tries one call when its time is over", async () => {
  let requests = 0;
  let isDown = true;
  const url = await servers.start((_, response) => {
    requests += 1;
    response.writeHead(isDown ? 500 : 200).end();
  });
  const calls = new ServiceCalls("cart", [callTo([url], { breaker: { consecutiveFailures: 3, ejectionSeconds: 30 } })]);
  for (let index = 0; index < 5; index += 1) await expect(call(calls)).rejects.toThrow("all its fallbacks failed");
  expect(requests).toBe(3);
  expect(calls.failing).toEqual(["catalog"]);
  isDown = false;
  await expect(call(calls)).rejects.toThrow("all its fallbacks failed");
  const clock = jest.spyOn(Date, "now").mockReturnValue(Date.now() + 31_000);
  await call(calls);
  clock.mockRestore();
  expect(calls.failing).toEqual([]);
  expect(requests).toBe(4);
});

test("answers below 500 are the caller's to read", async () => {
  const url = await servers.start((_, response) => response.writeHead(404).end("no such product"));
  const calls = new ServiceCalls("cart", [callTo([url], { breaker: { consecutiveFailures: 1, ejectionSeconds: 60 } })]);
  for (let index = 0; index < 3; index += 1) {
    const answer = await call(calls);
    expect([answer.status, await answer.text()]).toEqual([404, "no such product"]);
  }
});

test("no more calls of a class are in flight than are declared, and more than can wait are refused", async () => {
  const cases = fc.tuple(
    fc.integer({ min: 1, max: 5 }),
    fc.integer({ min: 0, max: 5 }),
    fc.integer({ min: 1, max: 15 }),
  );
  await fc.assert(
    fc.asyncProperty(cases, async ([inFlight, queued, wanted]) => {
      let [now, most] = [0, 0];
      const { opened, open } = gate();
      const url = await servers.start((_, response) => {
        most = Math.max(most, (now += 1));
        void opened.then(() => {
          now -= 1;
          response.end();
        });
      });
      const calls = new ServiceCalls("cart", [callTo([url], { inFlight, queued })]);
      const all = Array.from({ length: wanted }, () =>
        call(calls).then(
          () => true,
          () => false,
        ),
      );
      // Those beyond both are refused while the others wait.
      const refused = Math.max(0, wanted - inFlight - queued);
      await Promise.all(all.slice(wanted - refused));
      open();
      expect((await Promise.all(all)).filter((isDone) => !isDone)).toHaveLength(refused);
      expect(most).toBeLessThanOrEqual(inFlight);
      await servers.stop();
    }),
    { seed: 1, numRuns: 15 },
  );
});

test("one class does not take another one's places", async () => {
  const { opened, open } = gate();
  const url = await servers.start((request, response) => {
    if (request.headers["x-omega-bulkhead"] === "background") void opened.then(() => response.end());
    else response.end("at once");
  });
  const calls = new ServiceCalls("cart", [callTo([url]), callTo([url], { bulkhead: "background" })]);
  const waiting = Array.from({ length: 4 }, () =>
    calls.call(scopeOf(), "catalog", "/", { bulkhead: "background" }).then((answer) => answer.status),
  );
  expect(await (await call(calls)).text()).toBe("at once");
  open();
  expect(await Promise.all(waiting)).toEqual([200, 200, 200, 200]);
});

test("a call that waited goes on as its own tenant's", async () => {
  const tenants: unknown[] = [];
  const url = await servers.start((request, response) => {
    tenants.push([request.url, request.headers["x-omega-tenant"]]);
    setTimeout(() => response.end(), 5);
  });
  const calls = new ServiceCalls("cart", [callTo([url], { inFlight: 1, queued: 10 })]);
  const seen = await Promise.all(
    ["acme", "globex", "initech"].map((tenant) =>
      withScope(scopeOf({ tenant }), async () => {
        await calls.call(scopeOf({ tenant }), "catalog", `/${tenant}`);
        return currentScope()?.tenant;
      }),
    ),
  );
  expect(seen).toEqual(["acme", "globex", "initech"]);
  expect(tenants).toEqual(seen.map((tenant) => [`/${tenant}`, tenant]));
});

test("the called service learns whose work it is, and somebody else's learns nothing", async () => {
  const seen: Record<string, unknown>[] = [];
  const url = await servers.start((request, response) => {
    seen.push(request.headers);
    response.end();
  });
  const external = callTo([url], { service: "api.psp.example", isExternal: true });
  const calls = new ServiceCalls("cart", [callTo([url]), external]);
  await call(calls);
  await calls.call(scopeOf(), "api.psp.example", "/");
  const platform = ["x-omega-tenant", "x-omega-tier", "x-omega-bulkhead", "x-correlation-id", "traceparent"];
  expect(platform.map((name) => seen[0]?.[name])).toEqual([
    ...["acme", "pro", "standard", "request-1"],
    expect.stringMatching(/^00-[0-9a-f]{32}-[0-9a-f]{16}-\d\d$/),
  ]);
  expect(platform.filter((name) => name in (seen[1] ?? {}))).toEqual([]);
});

test.each([
  [{ verifiedUser: "auth0|ann" }, false, "auth0|ann"],
  [{ verifiedUser: "ann" }, true, "nobody"],
  [{ user: "ann" }, false, "nobody"],
  [{ verifiedUser: "ann " }, false, "nobody"],
  [{ verifiedUser: "李" }, false, "nobody"],
])("a call with %j (external: %s) is made for %s", async (scope, isExternal, user) => {
  const url = await servers.start((request, response) => response.end(request.headers["x-omega-user"] ?? "nobody"));
  const calls = new ServiceCalls("cart", [callTo([url], { isExternal })]);
  const answer = await calls.call(scopeOf(scope), "catalog", "/");
  expect(await answer.text()).toBe(user);
});

test("a request for strong consistency passes on to the called service, and none is made up", async () => {
  const seen: unknown[] = [];
  const url = await servers.start((request, response) => {
    seen.push(request.headers[consistencyHeader]);
    response.end();
  });
  const calls = new ServiceCalls("order", [callTo([url])]);
  await calls.call(scopeOf({ consistency: "strong" }), "catalog", "/");
  await calls.call(scopeOf(), "catalog", "/");
  expect(seen).toEqual(["strong", undefined]);
});

test("the declared fallbacks come first, and then the caller's own", async () => {
  const down = await servers.start((_, response) => response.writeHead(503).end());
  const other = await servers.start((_, response) => response.end("from the other"));
  const own = { fallbacks: [async () => new Response("an older answer")] };
  const answerOf = async (urls: string[]) =>
    (await new ServiceCalls("cart", [callTo(urls)]).call(scopeOf(), "catalog", "/", own)).text();
  expect(await answerOf([down, other])).toBe("from the other");
  expect(await answerOf([down, down])).toBe("an older answer");
});

test("what the stack doesn't declare is named, with what it does", async () => {
  const calls = new ServiceCalls("cart", [callTo(["http://127.0.0.1:1"])]);
  await expect(calls.call(scopeOf(), "catalogue", "/")).rejects.toThrow(
    "cart has no dependency catalogue in its stack; it has catalog (standard).",
  );
  await expect(calls.call(scopeOf(), "catalog", "/", { bulkhead: "critical" })).rejects.toThrow("catalog (critical)");
});

test("a breaker's state and thresholds are metrics", async () => {
  const url = await servers.start((_, response) => response.writeHead(500).end());
  const breaker = { consecutiveFailures: 1, ejectionSeconds: 60 };
  const calls = new ServiceCalls("cart", [callTo([url], { breaker })], true);
  const values = () => [...calls.metrics.matchAll(/^omega_breaker_(\w+){dependency="catalog",.+} (.+)$/gm)];
  expect(values().map(([, name, value]) => `${name} ${value}`)).toEqual([
    "state 0",
    "consecutive_failures 1",
    "ejection_seconds 60",
  ]);
  await expect(call(calls)).rejects.toThrow("all its fallbacks failed");
  expect(values()[0]?.[2]).toBe("1");
});

test("each try of a fallback is counted, and one that answers too late has failed", async () => {
  const broken = () => servers.start((_, response) => response.writeHead(500).end());
  const urls = [await broken(), await broken()];
  const calls = new ServiceCalls("cart", [callTo(urls, { timeoutMilliseconds: 50 })]);
  const counted = () => [...calls.metrics.matchAll(/^omega_fallbacks_total{.+fallback="(.+)",result="(\w+)"} (.+)$/gm)];
  expect(counted().map(([, , , count]) => count)).toEqual(["0", "0", "0", "0"]);
  const late = gate();
  const fallbacks = [() => late.opened.then(() => new Response()), async () => new Response()];
  await calls.call(scopeOf(), "catalog", "/", { fallbacks });
  late.open();
  await late.opened;
  const { host } = new URL(urls[1] ?? "");
  expect(counted().map((found) => found.slice(1).join(" "))).toEqual([
    ...[`${host} succeeded 0`, `${host} failed 1`],
    ...["code succeeded 1", "code failed 1"],
  ]);
});
