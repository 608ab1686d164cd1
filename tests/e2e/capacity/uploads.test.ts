import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../../cli/shared/paths";
import { answerTo } from "../../../examples/shop/run/http";
import { TokenIssuer } from "../../../examples/shop/run/tokens";
import type { Upstream } from "../../harness/mesh/upstream";
import { type GatewayReplica, tlsPort } from "../data-plane/gateway-fixture";
import { objectsOf } from "./plan";
import { host, Site } from "./site";
import { SlowClients, type UnfinishedRequest } from "./slow-clients";

// Slow clients of the README's program. The service `web` has two replicas, which read each body to its end.

jest.setTimeout(400_000);

const issuer = new TokenIssuer("https://id.books.example");
const token = issuer.sign({ aud: "books" });
const authorization = `Bearer ${token}`;
/** The default concurrency limit and its queue, for two replicas. */
const uploadLimit = 2 * (80 + 80);
const largeBody = "x".repeat(900_000);

const small: UnfinishedRequest = { protocol: "http1", headers: { "content-length": "100" }, bodyStart: "x" };
const large: UnfinishedRequest = { ...small, headers: { "content-length": "32769" } };
const chunked: UnfinishedRequest = { ...small, headers: { "transfer-encoding": "chunked" }, bodyStart: "1\r\nx\r\n" };
const upgradeHeaders = { connection: "upgrade", upgrade: "websocket" };
const webSocket: UnfinishedRequest = { protocol: "http1", method: "GET", headers: upgradeHeaders };
const grpcCall: UnfinishedRequest = {
  protocol: "http2",
  path: "/neighbour/Chat",
  headers: { "content-type": "application/grpc", te: "trailers" },
};

let site: Site;
let gateway: GatewayReplica;
let clients: SlowClients;
let webApplications: Upstream[];
let grpcApplication: Upstream;

beforeAll(async () => {
  const source = readFileSync(join(__dirname, "uploads-program.ts"), "utf8");
  site = new Site(objectsOf(packageRoot, source.replace('"JWKS_OF_THE_TEST"', JSON.stringify(issuer.jwks))));
  await site.start();
  [gateway] = site.gateways as [GatewayReplica];
  const ca = site.fixture.authorityCertificate;
  clients = new SlowClients({ host: gateway.address, port: tlsPort, servername: host, ca });
  webApplications = site.replicas.web.map(({ application }) => application);
  for (const application of webApplications) {
    application.behaviour = { kind: "read" };
    application.echoWebSockets();
  }
  [grpcApplication] = site.replicas.neighbour.map(({ application }) => application) as [Upstream];
  grpcApplication.behaviour = { kind: "echo" };
  await gateway.proxy.until(async () => (await gateway.client.send()).status === 200);
});

afterEach(async () => {
  clients.close();
  await waitFor(async () => (await countOpenRequests()) + (await countAtSidecars("upstream_rq_active")) === 0);
  for (const application of [...webApplications, grpcApplication]) application.forget();
});

afterAll(() => site.fixture.stop());

const sum = (stats: Record<string, number>): number => Object.values(stats).reduce((total, each) => total + each, 0);
const waitFor = (condition: () => Promise<boolean>): Promise<void> => gateway.proxy.until(condition, 30);
const countOpenRequests = async (): Promise<number> =>
  sum(await gateway.proxy.stats(`^http\\..*_${tlsPort}.*\\.downstream_rq_active$`));
const countReceivedBytes = async (): Promise<number> =>
  sum(await gateway.proxy.stats(`^http\\..*_${tlsPort}.*\\.downstream_cx_rx_bytes_total$`));
const countEjections = async (): Promise<number> => sum(await gateway.proxy.stats("ejections_enforced_total$"));
const getReceivedHeaders = (): Record<string, unknown>[] => webApplications.flatMap(({ requests }) => requests);

async function getAllocatedBytes(): Promise<number> {
  const { body } = await gateway.proxy.admin("/memory");
  return Number(JSON.parse(body).allocated);
}

async function countAtSidecars(gauge: string): Promise<number> {
  let total = 0;
  for (const { sidecar } of Object.values(site.replicas).flat()) {
    total += await sidecar.stat(`cluster.inbound|8080||;.${gauge}`);
  }
  return total;
}

/** Begins 500 requests, and waits until each one has reached a service or has a response. */
async function openFiveHundred(request: UnfinishedRequest): Promise<void> {
  await clients.open(500, request);
  await waitFor(async () => clients.statuses.length + (await countAtSidecars("upstream_rq_active")) === 500);
}

async function expectOthersAreServed(): Promise<void> {
  expect(await gateway.client.send({ path: "/account", token })).toMatchObject({ status: 200 });
  expect(await gateway.client.send()).toMatchObject({ status: 200 });
  expect(await gateway.client.send({ method: "POST", body: "form" })).toMatchObject({ status: 200, body: "4" });
  const signedInUpload = await gateway.client.send({ method: "POST", token, body: largeBody });
  expect(signedInUpload).toMatchObject({ status: 200, body: "900000" });
  expect(await countEjections()).toBe(0);
}

describe("500 unfinished requests", () => {
  test.each<[string, UnfinishedRequest]>([
    ["a content-length of 100", small],
    ["a content-length of 32 KiB", { ...small, headers: { "content-length": "32768" } }],
    ["a small body and a token", { ...small, headers: { ...small.headers, authorization } }],
    ["a small body in a GET", { ...small, method: "GET" }],
    ["a small body over HTTP/2", { ...small, protocol: "http2" }],
    ["a content-length of 0 and an open HTTP/2 stream", { protocol: "http2", headers: { "content-length": "0" } }],
  ])("with %s reach no service, and a signed-in user's GET gets 200", async (_, request) => {
    await clients.open(500, request);
    await waitFor(async () => (await countOpenRequests()) === 500);
    await expectOthersAreServed();
    expect(await countAtSidecars("upstream_rq_active")).toBe(0);
    expect(clients.statuses).toEqual([]);
  });

  test("that each lack one byte of 32 KiB take less than 128 KiB each of the gateway's memory", async () => {
    const memoryBefore = await getAllocatedBytes();
    const receivedBefore = await countReceivedBytes();
    await clients.open(500, { ...small, headers: { "content-length": "32768" }, bodyStart: "x".repeat(32_767) });
    await waitFor(async () => (await countReceivedBytes()) - receivedBefore > 500 * 32_767);
    const bytesPerRequest = ((await getAllocatedBytes()) - memoryBefore) / 500;
    expect(bytesPerRequest).toBeGreaterThan(16_384);
    expect(bytesPerRequest).toBeLessThan(131_072);
  });

  test.each<[string, UnfinishedRequest]>([
    ["a content-length above 32 KiB", large],
    ["a chunked body", chunked],
    ["a chunked body in a GET", { ...chunked, method: "GET" }],
    ["no content-length over HTTP/2", { protocol: "http2", bodyStart: "x" }],
    ["an open HTTP/2 stream after a GET", { protocol: "http2", method: "GET" }],
    ["Expect: 100-continue", { protocol: "http1", headers: { ...small.headers, expect: "100-continue" } }],
    ["an upgrade to a WebSocket", webSocket],
    ["an upgrade and a small content-length", { ...small, headers: { ...small.headers, ...upgradeHeaders } }],
    ["a forged x-omega-user", { ...large, headers: { ...large.headers, "x-omega-user": "alice" } }],
    ["Basic credentials", { ...large, headers: { ...large.headers, authorization: "Basic eDp5" } }],
  ])("with %s get 429 beyond the uploads' limit, and a signed-in user's GET gets 200", async (_, request) => {
    await openFiveHundred(request);
    await expectOthersAreServed();
    expect(await countAtSidecars("upstream_rq_active")).toBeLessThanOrEqual(uploadLimit);
    expect(new Set(clients.statuses)).toEqual(new Set([429]));
  });
});

describe("while anonymous uploads are at their limit", () => {
  beforeEach(async () => {
    // One at a time, so that the gateway has retries left for those that meet a full replica.
    await clients.open(uploadLimit, chunked);
    await waitFor(async () => (await countAtSidecars("upstream_rq_active")) === uploadLimit);
  });

  test("none of them was rejected, and each replica works on 160", async () => {
    await waitFor(async () => getReceivedHeaders().length === uploadLimit);
    expect(clients.statuses).toEqual([]);
    expect(webApplications.map(({ inFlight }) => inFlight)).toEqual([160, 160]);
  });

  test("30 further large uploads get 429, and no replica is ejected", async () => {
    for (let index = 0; index < 30; index++) {
      expect(await gateway.client.send({ method: "POST", body: largeBody })).toMatchObject({ status: 429 });
    }
    expect(await countEjections()).toBe(0);
  });

  test("an anonymous upload to a route with maxBodyBytes arrives", async () => {
    const response = await gateway.client.send({ method: "POST", path: "/buffered", body: largeBody });
    expect(response).toMatchObject({ status: 200, body: "900000" });
  });

  test("200 anonymous WebSockets on a stream's route open", async () => {
    await clients.open(200, { ...webSocket, path: "/live" });
    await waitFor(async () => (await countAtSidecars("upstream_rq_active")) >= uploadLimit + 200);
    expect(await countAtSidecars("upstream_rq_active")).toBe(uploadLimit + 200);
  });

  test("a GET with a forged x-omega-upload gets 200", async () => {
    expect(await gateway.client.send({ headers: { "x-omega-upload": "true" } })).toMatchObject({ status: 200 });
  });
});

describe("an anonymous client", () => {
  test("of a large upload reaches the service before the body's end, without x-omega-upload", async () => {
    const upload = gateway.client.begin({ method: "POST", headers: { "content-length": "900001" } });
    upload.write("x");
    await waitFor(async () => getReceivedHeaders().length === 1);
    expect(await answerTo(upload, largeBody)).toMatchObject({ status: 200, body: "900001" });
    expect(getReceivedHeaders()[0]).not.toHaveProperty("x-omega-upload");
  });

  test.each([32_768, 32_769])("with a body of %i bytes gets 200 over HTTP/1.1 and HTTP/2", async (length) => {
    const body = "x".repeat(length);
    expect(await gateway.client.send({ method: "POST", body })).toMatchObject({ status: 200, body: String(length) });
    const stream = clients.openStream({ protocol: "http2", headers: { "content-length": String(length) } });
    const [reply] = await once(stream.end(body), "data");
    expect(String(reply)).toBe(String(length));
  });

  test("with Expect: 100-continue gets the service's 100 before it sends the body", async () => {
    const upload = gateway.client.begin({ method: "POST", headers: { "content-length": "4", expect: "100-continue" } });
    await once(upload, "continue");
    expect(await answerTo(upload, "form")).toMatchObject({ status: 200, body: "4" });
  });

  test.each(["/", "/live"])("of a WebSocket at %s gets its message back", async (path) => {
    const socket = await clients.openHttp1({ ...webSocket, path });
    const [handshake] = await once(socket, "data");
    expect(String(handshake)).toMatch(/^HTTP\/1.1 101/);
    socket.write("ping");
    const [reply] = await once(socket, "data");
    expect(String(reply)).toBe("ping");
  });
});

describe("a gRPC service with containerConcurrency 2", () => {
  test.each([
    ["an anonymous", {}],
    ["a signed-in", { authorization }],
  ])("responds to each message of %s stream before the next one", async (_, credentials) => {
    const stream = clients.openStream({ ...grpcCall, headers: { ...grpcCall.headers, ...credentials } });
    for (const message of ["one", "two"]) {
      stream.write(message);
      const [reply] = await once(stream, "data");
      expect(String(reply)).toBe(message);
    }
  });

  test("with 500 stalled anonymous calls runs 2, queues 50, rejects the rest with status 8, and serves a signed-in call", async () => {
    await clients.open(500, grpcCall);
    await waitFor(async () => clients.statuses.length === 448 && grpcApplication.inFlight === 2);
    expect(new Set(clients.statuses)).toEqual(new Set([8]));
    expect(await countAtSidecars("upstream_rq_pending_active")).toBe(50);
    const stream = clients.openStream({ ...grpcCall, headers: { ...grpcCall.headers, authorization } });
    const [reply] = await once(stream.end("hello"), "data");
    expect(String(reply)).toBe("hello");
    expect(await countEjections()).toBe(0);
  });
});
