import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type IncomingHttpHeaders, type IncomingMessage, request } from "node:http";
import type { AddressInfo, Server } from "node:net";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { isDeepStrictEqual } from "node:util";
import { gunzipSync } from "node:zlib";
import fc from "fast-check";
import { projectRoot } from "../../../cli/shared/paths";
import { TokenIssuer } from "../../../examples/shop/run/tokens";
import { TestEdge } from "../edge/fixture";
import { echoServer, type Message, ordinaryRequests } from "./echo";
import { GatewayFixture } from "./gateway-fixture";

// Each request goes to one service directly, through the gateway and the sidecar, and through the Worker before these. The table in
// docs/reference/requests.md must name all that differs.

jest.setTimeout(300_000);

const host = "shop.example.com";
const issuer = new TokenIssuer("https://login.example.com");
const ofOtherIssuer = new TokenIssuer("https://other.example.org").sign({ aud: "shop", tenant: "acme" });
const foreign = ["Basic eDp5", "Bearer key", `Bearer ${ofOtherIssuer}`, 'Digest uri="/a.b.c"', "token 1"];
const rawPaths = ["/open/raw"];

const fixture = new GatewayFixture();
const edge = new TestEdge();
const seen: Message[] = [];
const servers: Server[] = [];
const ports = { direct: 0, gateway: 0, edge: 0 };
type Way = keyof typeof ports;

async function listen(server: Server): Promise<number> {
  servers.push(server);
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

const edgeHost = "home.origin.example.com";

beforeAll(async () => {
  ports.direct = await listen(echoServer(seen));
  await fixture.start([]);
  await fixture.startProxied("echo", ports.direct);
  const authentication = { issuer: issuer.name, audiences: ["shop"], jwks: issuer.jwks, tenantClaim: "tenant" };
  const backends = [{ service: "echo" }];
  const routes = [
    { name: "open", path: "/open", isPublic: true, backends },
    { name: "closed", path: "/open/closed", backends },
  ];
  const { client } = await fixture.gateway("gateway", {
    hosts: [host, edgeHost],
    edgeHost,
    routes,
    authentication,
    rawPaths,
  });
  ports.gateway = await listen(client.tunnel(edgeHost));
  await edge.start({
    settings: {
      hosts: [host],
      regions: [{ name: "home", origin: `http://127.0.0.1:${ports.gateway}`, latitude: 0, longitude: 0 }],
      routes: [{ path: "/open/cached", cached: true, readsNearest: true, queuesWrites: false }],
      authentication: { ...authentication, publicPaths: ["/open"] },
      limits: { urlBytes: 8192, headerBytes: 16_384, bodyBytes: 1_048_576, rawPaths, extraMethods: ["PROPFIND"] },
    },
  });
  ports.edge = Number((await edge.miniflare.ready).port);
});

afterAll(async () => {
  await fixture.stop();
  for (const server of servers) server.close();
  await edge.stop();
});

async function exchange(way: Way, { method = "GET", target, headers, body = "" }: Partial<Message>) {
  const bytes = Buffer.from(body, "base64");
  const all = { host, ...headers, ...(body === "" ? {} : { "content-length": bytes.length }) };
  const sent = request({ host: "127.0.0.1", port: ports[way], method, path: target, headers: all, agent: false });
  seen.length = 0;
  const [response] = (await once(sent.end(bytes), "response")) as [IncomingMessage];
  const received = await buffer(response);
  const isZipped = response.headers["content-encoding"] === "gzip" && received.length > 0;
  const text = String(isZipped ? gunzipSync(received) : received);
  return { status: response.statusCode, headers: response.headers, text, seen: [...seen] };
}

const rows = readFileSync(join(projectRoot, "docs/reference/requests.md"), "utf8")
  .split("\n")
  .map((line) => line.split("|").map((cell) => cell.trim()));

/** The headers that differ, and that the manual doesn't name for this way. */
function undocumented(
  part: string,
  way: Way,
  before: IncomingHttpHeaders = {},
  after: IncomingHttpHeaders = {},
): string[] {
  const fitting = rows.filter(([, kind, , where]) => kind?.includes(part) && (way === "edge" || where !== "edge"));
  const names = fitting.flatMap(([, , what = ""]) => what.match(/(?<=`)[\w*-]+(?=`)/g) ?? []);
  const documented = new RegExp(`^(${names.join("|").replaceAll("*", ".*")})$`);
  return Object.keys({ ...before, ...after })
    .filter((name) => !isDeepStrictEqual(before[name], after[name]) && !documented.test(name))
    .map((name) => `${part} ${name}`);
}

const withoutHeaders = ({ method, target, body }: Message) => ({ method, target, body });

describe.each<Way>(["gateway", "edge"])("through the %s", (way) => {
  test("300 generated requests and their answers differ only as the manual says", async () => {
    const generated = ordinaryRequests(["/open", "/open/raw/a%2Fb;v=1", "/open/cached"], foreign);
    // The cache takes only reads without credentials.
    const uncached = generated.filter(
      ({ target, headers }) => !target.includes("cached") || "authorization" in headers,
    );
    const differences: string[] = [];
    for (const message of fc.sample(uncached, { seed: 68, numRuns: 300 })) {
      const direct = await exchange("direct", message);
      const passed = await exchange(way, message);
      expect([message, passed.status, passed.text]).toEqual([message, direct.status, direct.text]);
      expect(passed.seen.map(withoutHeaders)).toEqual(direct.seen.map(withoutHeaders));
      expect(passed.seen[0]?.headers).not.toHaveProperty("x-omega-tenant");
      expect(passed.seen[0]?.headers).not.toHaveProperty("x-omega-credentials");
      expect(passed.headers["server-timing"] ?? "").toContain(direct.headers["server-timing"] ?? "");
      differences.push(
        ...undocumented("request", way, direct.seen[0]?.headers, passed.seen[0]?.headers),
        ...undocumented("response", way, direct.headers, passed.headers),
      );
    }
    expect([...new Set(differences)]).toEqual([]);
  });

  test.each([
    ["/open//a", "/open/a"],
    ["/open/a/../b", "/open/b"],
    ["/open/%7Ea%2Eb", "/open/~a.b"],
  ])("%s arrives as %s", async (target, normal) => {
    expect((await exchange(way, { target })).seen).toMatchObject([{ target: normal }]);
  });

  test.each([
    "/open/closed%2Fa",
    "/open/closed;a",
    "/open/closed%3Ba",
    "/open/raw%2Fa",
    "/open/raw/..%2Fclosed",
    "/open/raw/a%2f%2e%2e%2f%2e%2e%2fclosed",
    "/open/raw/..%3B/closed",
    "/open/raw/..%5Cclosed",
    "/open/raw/../closed%2Fa",
    "/open/raw/%252e%252e/closed",
  ])("%s is refused, with the key", async (target) => {
    const text = expect.stringContaining("gateway.rawPaths");
    expect(await exchange(way, { target })).toMatchObject({ status: 400, text, seen: [] });
  });

  test("too many bytes of headers are refused, with the key", async () => {
    const answer = await exchange(way, { target: "/open", headers: { cookie: "a".repeat(17_000) } });
    expect(answer).toMatchObject({ status: 431, text: expect.stringContaining("gateway.limits.maxHeaderKibibytes") });
  });

  test("a protected route below a public one takes only the issuer's tokens", async () => {
    const ask = (authorization: string) => exchange(way, { target: "/open/closed", headers: { authorization } });
    for (const credentials of foreign) {
      expect(await ask(credentials)).toMatchObject({ status: credentials.startsWith("Bearer") ? 401 : 403, seen: [] });
    }
    for (const sub of fc.sample(fc.string({ unit: "grapheme", minLength: 1 }), { seed: 68, numRuns: 20 })) {
      expect((await ask(`Bearer ${issuer.sign({ aud: "shop", name: sub })}`)).status).toBe(200);
    }
  });

  test("an expired token of the issuer is refused on a public route too", async () => {
    const headers = { authorization: `Bearer ${issuer.sign({ aud: "shop", exp: 1 })}` };
    expect(await exchange(way, { target: "/open", headers })).toMatchObject({ status: 401, seen: [] });
  });
});
