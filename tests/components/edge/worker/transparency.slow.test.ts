import fc from "fast-check";
import { CacheProfile } from "../../../../components/cache/tiers";
import { hosts, mockedEdge, type Mocks } from "./mocked-edge";

jest.setTimeout(60_000);
afterEach(() => jest.restoreAllMocks());

const cache = { profile: CacheProfile.Shared };
const site = { routes: [{ path: "/", isPublic: true }], cache };
const behaviour = { keepsSessions: true, findsSignIns: true };
const forAll = { "cache-control": "public, max-age=60" };
const textOf = async (answer: Promise<Response>): Promise<string> => (await answer).text();

describe("no host and no visitor gets another's answer", () => {
  const app = { routes: [{ path: "/", isPublic: true, hosts: ["app.site.test"] }] };

  /** A careless application: it calls every page public. One page starts sessions, and one says that it reads cookies. */
  function region({ url, headers }: Request): Response {
    const { pathname, search } = new URL(url);
    const [, session] = /session=(\w+)/.exec(headers.get("cookie") ?? "") ?? [];
    const user = session ?? headers.get("authorization")?.replace("Bearer ", "") ?? "nobody";
    const answer = new Response(`${headers.get("x-forwarded-host")}${pathname}${search} for ${user}`, {
      headers: forAll,
    });
    if (pathname === "/starts" && user === "nobody") answer.headers.set("set-cookie", "session=new");
    if (pathname === "/varies") answer.headers.set("vary", "Cookie");
    return answer;
  }

  const visitor = fc.constantFrom<{ user: string; headers: Record<string, string> }>(
    { user: "nobody", headers: {} },
    { user: "nobody", headers: { cookie: "theme=dark", "x-forwarded-host": "app.site.test" } },
    { user: "ada", headers: { cookie: "session=ada" } },
    { user: "bob", headers: { cookie: "theme=dark; session=bob" } },
    { user: "eve", headers: { authorization: "Bearer eve" } },
  );
  const visit = fc.record({
    visitor,
    host: fc.constantFrom(...hosts),
    target: fc.constantFrom("/", "/?page=2", "/assets/a.js", "/starts", "/varies"),
    isolate: fc.constantFrom(0 as const, 1 as const),
  });
  const bursts = fc.array(fc.array(visit, { minLength: 3 }), { minLength: 4 });

  test.each([[["sess*"]], [undefined]])("with bypassCookies %j", async (bypassCookies) => {
    let hits = 0;
    const property = fc.asyncProperty(bursts, async (all) => {
      const ask = mockedEdge({ services: [site, app], region, behaviour: { ...behaviour, bypassCookies } });
      for (const burst of all) {
        const checks = burst.map(async ({ visitor: { user, headers }, host, target, isolate }) => {
          const answer = await ask(host + target, { headers }, isolate);
          const skipsCache = bypassCookies !== undefined || host === "app.site.test" || "authorization" in headers;
          const isPersonal = skipsCache || ["/starts", "/varies"].includes(target);
          expect(await answer.text()).toBe(`${host}${target} for ${isPersonal ? user : "nobody"}`);
          expect(answer.headers.has("set-cookie")).toBe(user === "nobody" && target === "/starts");
          if (/memory|centre/.test(answer.headers.get("server-timing") ?? "")) hits += 1;
        });
        await Promise.all(checks);
      }
    });
    await fc.assert(property, { seed: 90, numRuns: 8 });
    expect(hits).toBeGreaterThan(10);
  });
});

test("a link that signs in is requested once, also by a visitor with other cookies", async () => {
  const region = jest.fn(() => new Response("", { headers: { "set-cookie": "session=ada", vary: "Cookie" } }));
  const ask = mockedEdge({ services: [site], region, behaviour });
  const answer = await ask("www.site.test/link", { headers: { cookie: "a=1" } });
  expect(answer.headers.get("set-cookie")).toBe("session=ada");
  expect(region).toHaveBeenCalledTimes(1);
});

test.each<[string, ResponseInit]>([
  ["cookie", { status: 302, headers: { location: "/login" } }],
  ["origin", { headers: { ...forAll, vary: "Origin, not a name" } }],
])("a page that needs %s gets it, and is asked without it only once", async (name, anonymous) => {
  const region = jest.fn(({ headers }: Request) =>
    headers.has(name) ? new Response(headers.get(name)) : new Response("", anonymous),
  );
  const ask = mockedEdge({ services: [site], region, behaviour });
  for (const value of ["one", "two"])
    expect(await textOf(ask("www.site.test/", { headers: { [name]: value } }))).toBe(value);
  expect(region).toHaveBeenCalledTimes(3);
});

test("a rollout expires the answers of its own host", async () => {
  const store: Mocks["store"] = {
    "releases:here:": { site: ["/"], docs: ["app.site.test/docs"] },
    "releases:here::site": { id: "of-site" },
    "releases:here::docs": { id: "of-docs" },
  };
  const region = ({ headers }: Request): Response => new Response(headers.get("x-omega-edge-key"));
  const ask = mockedEdge({ services: [site], region, store, behaviour: { purgeOnDeploy: true } });
  expect(await textOf(ask("www.site.test/docs"))).toMatch(/\/of-site$/);
  expect(await textOf(ask("app.site.test/docs"))).toMatch(/\/of-docs$/);
});

describe("the bucket", () => {
  const region = ({ url }: Request): Response => new Response("service", { status: url.endsWith("gone") ? 404 : 200 });
  const bucket = (key: string): string | undefined =>
    ["assets/a.js", "index.html"].includes(key) ? "file" : undefined;

  test("takes only reads of its own files", async () => {
    const ask = mockedEdge({ services: [site], region, bucket });
    expect(await textOf(ask("www.site.test/assets/a.js"))).toBe("file");
    expect(await textOf(ask("www.site.test/assets/a.js", { method: "PUT" }))).toBe("service");
    expect(await textOf(ask("www.site.test/assets/b.js"))).toBe("service");
    expect(await textOf(ask("www.site.test/assets/gone"))).toBe("service");
  });

  test.each(["/", "/assets/a.js"])("has %s only at the folder's hosts", async (path) => {
    const files = { path: "/", keepDays: 7, hosts: ["www.site.test"] };
    const ask = mockedEdge({ services: [site], region, bucket, behaviour: { files } });
    expect(await textOf(ask(`www.site.test${path}`))).toBe("file");
    expect(await textOf(ask(`app.site.test${path}`))).toBe("service");
  });

  test("doesn't take the service's files down with it", async () => {
    const failing = (): never => {
      throw new Error("down");
    };
    const ask = mockedEdge({ services: [site], region, bucket: failing });
    expect(await textOf(ask("www.site.test/assets/b.js"))).toBe("service");
    expect(await textOf(ask("www.site.test/assets/gone"))).toContain("files-unavailable");
  });
});

describe("the edge's own answer on a route with cors", () => {
  const origin = "https://www.site.test";
  const cors = { origins: ["https://*.site.test"], allowsCredentials: true, exposedHeaders: ["retry-after"] };
  const mocks: Mocks = {
    services: [site, { routes: [{ path: "/orders", hosts: ["api.site.test"], cors }] }],
    region: () => new Response(null, { status: 502 }),
    behaviour: { authentication: { issuer: "login", audiences: ["site"], tenantClaim: "tenant" } },
  };

  test.each<[number, string, string, Record<string, string>]>([
    [200, "OPTIONS", "", { "access-control-request-method": "POST" }],
    [202, "POST", "", { "idempotency-key": "1" }],
    [400, "GET", "/a;b", {}],
    [401, "GET", "", { authorization: "Bearer expired" }],
    [405, "PROPFIND", "", {}],
    [413, "POST", "", { "content-length": "2000000" }],
    [431, "GET", "", { long: "x".repeat(20_000) }],
    [503, "GET", "", {}],
  ])("has its headers: %d", async (status, method, rest, headers) => {
    const answer = await mockedEdge(mocks)(`api.site.test/orders${rest}`, { method, headers: { origin, ...headers } });
    expect(answer.status).toBe(status);
    expect(Object.fromEntries(answer.headers)).toMatchObject({
      "access-control-allow-origin": origin,
      "access-control-allow-credentials": "true",
      "access-control-expose-headers": "retry-after",
    });
  });

  test.each([
    ["api.site.test", "https://www.site.test.example"],
    ["api.site.test", "https://othersite.test"],
    ["api.site.test", "http://www.site.test"],
    ["app.site.test", origin],
  ])("has none at %s for %s", async (host, other) => {
    const answer = await mockedEdge(mocks)(`${host}/orders`, { headers: { origin: other } });
    expect(answer.headers.has("access-control-allow-origin")).toBe(false);
  });
});
