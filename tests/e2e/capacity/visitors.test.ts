import { once } from "node:events";
import { request as plainRequest, type ClientRequest } from "node:http";
import { Agent } from "node:https";
import type { AddressInfo, Server } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { type Answer, answerTo, type Call } from "../../../examples/shop/run/http";
import type { Upstream } from "../../harness/mesh/upstream";
import type { GatewayReplica } from "../data-plane/gateway-fixture";
import { TestEdge } from "../edge/fixture";
import { plannedObjects } from "./plan";
import { asAsked, host, Site, webCluster } from "./site";

// Ordinary visitors of the README's program, with two replicas. RELEASE=<commit> runs that release's gateway and mesh instead.

jest.setTimeout(400_000);

const edge = new TestEdge();
const agent = new Agent({ keepAlive: true });
let site: Site;
let gateway: GatewayReplica;
let applications: Upstream[];
let tunnel: Server;
let edgePort: number;

beforeAll(async () => {
  site = new Site(plannedObjects(process.env.RELEASE));
  await site.start();
  [gateway] = site.gateways as [GatewayReplica];
  applications = site.replicas.web.map(({ application }) => application);
  tunnel = gateway.client.tunnel(host).listen(0, "127.0.0.1");
  await once(tunnel, "listening");
  const origin = `http://127.0.0.1:${(tunnel.address() as AddressInfo).port}`;
  const regions = [{ name: "home", origin, latitude: 0, longitude: 0 }];
  const timeouts = { regionMilliseconds: 31_000, deadlineMilliseconds: 35_000 };
  await edge.start({ settings: { hosts: [host], regions, routes: [], timeouts } });
  edgePort = Number((await edge.miniflare.ready).port);
});

afterAll(async () => {
  agent.destroy();
  await site.fixture.stop();
  tunnel.close();
  await edge.stop();
});

const stat = (name: string): Promise<number> => gateway.proxy.stat(`${webCluster}.${name}`);
const ejected = (): Promise<number> => stat("outlier_detection.ejections_active");

// Envoy forgets the ejection of an endpoint that was removed.
beforeEach(async () => {
  for (const application of applications) {
    application.release();
    application.forget();
    application.behaviour = asAsked;
  }
  site.fixture.mesh.kubectl("delete serviceentry web-workloads --namespace books");
  await gateway.proxy.until(async () => !(await gateway.proxy.admin("/clusters")).body.includes("||web.books"));
  await site.scale("web", 2);
  await gateway.proxy.until(async () => (await gateway.client.send()).status === 200);
});

const ways = {
  gateway: (call: Call): ClientRequest => gateway.client.begin(call, agent),
  edge: ({ path, method, headers }: Call): ClientRequest =>
    plainRequest({ host: "127.0.0.1", port: edgePort, agent: false, path, method, headers: { host, ...headers } }),
};
type Way = keyof typeof ways;

const ask = (way: Way, call: Call = {}): Promise<Answer> => answerTo(ways[way](call), call.body);
const burst = (way: Way, count: number, call?: Call): Promise<Answer[]> =>
  Promise.all(Array.from({ length: count }, () => ask(way, call)));
const served = (answers: Answer[]): number => answers.filter(({ status }) => status === 200).length;

describe.each(["gateway", "edge"] as const)("through the %s", (way) => {
  test("all 100 files of a page arrive", async () => {
    expect(served(await burst(way, 100, { headers: { "x-milliseconds": "2000" } }))).toBe(100);
  });

  test("all 50 calls that take 20 s are answered", async () => {
    const call = { method: "POST", path: "/slow", body: "{}", headers: { "x-milliseconds": "20000" } };
    expect(served(await burst(way, 50, call))).toBe(50);
  });

  test.each(["500", "503"])("a page that answers %s costs other visitors no request", async (status) => {
    const others: Answer[] = [];
    for (let round = 0; round < 5; round++) {
      for (let times = 0; times < 12; times++) await ask(way, { path: "/broken", headers: { "x-status": status } });
      others.push(...(await burst(way, 10)));
    }
    expect(served(others)).toBe(50);
    expect(new Set(others.map(({ body }) => body))).toEqual(new Set(["web-0", "web-1"]));
  });

  test("cancelled uploads cost other visitors no request", async () => {
    for (let times = 0; times < 12; times++) {
      const upload = ways[way]({ method: "POST", path: "/upload", headers: { "content-length": "500000" } });
      upload.on("error", () => undefined);
      upload.write("x".repeat(1000));
      await sleep(100);
      upload.destroy();
    }
    expect(served(await burst(way, 20))).toBe(20);
    expect(await ejected()).toBe(0);
  });
});

test("full replicas refuse the rest, and both serve right after the overload", async () => {
  for (const application of applications) application.behaviour = { kind: "hang" };
  const write = { method: "POST", path: "/slow", body: "{}" };
  const running = burst("gateway", 160, write);
  await gateway.proxy.until(async () => (await stat("upstream_rq_active")) === 160, 20);
  const waiting = burst("gateway", 160, write);
  await gateway.proxy.until(async () => {
    const queues = site.replicas.web.map(({ sidecar }) =>
      sidecar.stat("cluster.inbound|8080||;.upstream_rq_pending_active"),
    );
    return (await Promise.all(queues)).every((queued) => queued === 80);
  }, 20);
  const refused = await burst("gateway", 20, write);
  expect(refused.map(({ status }) => status)).toEqual(Array(20).fill(503));
  expect(applications.map(({ inFlight }) => inFlight)).toEqual([80, 80]);

  // A refused read keeps its connection, so each replica needs at most one more.
  const opened = await stat("upstream_cx_total");
  for (let times = 0; times < 20; times++) expect(await ask("gateway")).toMatchObject({ status: 503 });
  expect(await stat("upstream_cx_total")).toBeLessThanOrEqual(opened + 2);

  for (const application of applications) application.release();
  expect(served([...(await running), ...(await waiting)])).toBe(320);
  expect(await ejected()).toBe(2);
  for (const application of applications) application.behaviour = asAsked;
  // These requests are too many for one replica. A few could all go to the same one: Envoy schedules a new replica's next turn by
  // the square of its open requests at its last turn, and 160² outlasts 40 requests to the other replica.
  const later = await burst("gateway", 200, { path: "/slow", headers: { "x-milliseconds": "3000" } });
  expect(served(later)).toBe(200);
  expect(new Set(later.map(({ body }) => body))).toEqual(new Set(["web-0", "web-1"]));
});

test("a replica that fails alone gets no more requests", async () => {
  const [bad] = applications as [Upstream];
  bad.behaviour = { kind: "answer", status: 500 };
  while ((await ejected()) === 0) await ask("gateway");
  expect(served(await burst("gateway", 40))).toBe(40);
});
