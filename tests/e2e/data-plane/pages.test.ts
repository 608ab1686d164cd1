import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { type Browser, launch, type Page } from "puppeteer-core";
import { gatewayPodLabels, type GatewayRoute, RouteKind } from "../../../components";
import { plainPort } from "../../../components/gateway/internet";
import { provideTools } from "../../harness/tools";
import { workloads } from "../../harness/mesh/adapt";
import { Application } from "./application";
import { GatewayFixture, gatewayNamespace, type GatewayReplica } from "./gateway-fixture";
import { send } from "../../../examples/shop/run/http";

jest.setTimeout(240_000);

/** An application that knows nothing of the gateway, behind it and its own proxy, before a real browser. */

const host = "shop.example.com";
const origin = `https://${host}`;
/** By which an edge asks. */
const edgeHost = "origin-us-east.example.com";
const fixture = new GatewayFixture();
const application = new Application();
const profile = mkdtempSync(join(tmpdir(), "omega-pages-"));
let gateway: GatewayReplica;
let browser: Browser;
let page: Page;

const backends = [{ service: "application" }];
/** Longer than what streams outlive here. */
const shortSeconds = 2;
const routes: GatewayRoute[] = [
  { name: "application", path: "/", isPublic: true, backends, timeoutMilliseconds: 1000 * shortSeconds },
  { name: "live", path: "/live", isPublic: true, backends, kind: RouteKind.Stream, idleSeconds: shortSeconds },
  { name: "patient", path: "/patient", isPublic: true, backends, kind: RouteKind.Stream },
];

beforeAll(async () => {
  const { chromium } = await provideTools(["chromium"]);
  await fixture.start([]);
  await application.start();
  await fixture.startProxied("application", application.port);
  gateway = await fixture.gateway("gateway", {
    hosts: [host, edgeHost],
    ...{ edgeHost, routes, limits: { requestSeconds: shortSeconds } },
    // Both at once: visitors come by themselves and through an edge.
    ...{ sources: ["internet"], trustedProxies: 1 },
  });
  browser = await launch({
    executablePath: join(chromium, "chromium"),
    env: { ...process.env, LD_LIBRARY_PATH: join(chromium, "lib") },
    userDataDir: profile,
    headless: "shell",
    acceptInsecureCerts: true,
    args: [
      ...["--no-sandbox", "--no-zygote", "--disable-gpu", "--disable-dev-shm-usage"],
      `--host-resolver-rules=MAP ${host}:443 ${gateway.address}:8443,MAP ${host}:80 ${gateway.address}:${plainPort}`,
    ],
  });
  page = await browser.newPage();
});
afterAll(async () => {
  await browser?.close();
  application.stop();
  await fixture.stop();
  rmSync(profile, { recursive: true, force: true });
});

describe("a page", () => {
  beforeEach(() => page.goto(`http://${host}`, { waitUntil: "networkidle0" }));

  test("is asked for by HTTP and comes by HTTPS, with its styles, scripts, images and frames", async () => {
    expect(page.url()).toBe(`${origin}/`);
    expect(await page.title()).toBe("ready");
    expect(await page.$eval("h1", (heading) => getComputedStyle(heading).color)).toBe("rgb(1, 2, 3)");
    expect(await page.$eval("img", (image) => image.naturalWidth)).toBe(7);
    expect(await page.$eval("iframe", (frame) => frame.contentDocument?.body.textContent)).toBe("framed");
  });

  test.each([
    ["plain", "/sign-in"],
    ["escaped", "/accounts/sign-in"],
  ])("sends a form that says where it comes from: %s", async (button, path) => {
    await Promise.all([page.waitForNavigation(), page.click(`#${button}`)]);
    expect(await page.$eval("body", (body) => body.textContent)).toBe(`signed in at ${path}`);
  });

  test("has a WebSocket that stays open for as long as somebody speaks", async () => {
    const heard = await page.evaluate(
      (words) =>
        new Promise<string[]>((resolve) => {
          const answers: string[] = [];
          const socket = new WebSocket("/live/socket");
          socket.onclose = () => resolve(answers);
          socket.onopen = () => socket.send(words[0] ?? "");
          socket.onmessage = ({ data }) => {
            answers.push(data);
            setTimeout(
              () => (answers.length < words.length ? socket.send(words[answers.length] ?? "") : socket.close()),
              500,
            );
          };
        }),
      [..."0123456789"],
    );
    expect(heard).toEqual([..."0123456789"]);
  });
});

/** What came until the answer ended or was cut. */
async function read(path: string): Promise<string> {
  const request = gateway.client.begin({ path });
  request.end();
  const [response] = (await once(request, "response")) as [IncomingMessage];
  let body = "";
  response.setEncoding("utf8").on("data", (chunk: string) => (body += chunk));
  await new Promise((resolve) => response.on("close", resolve).on("error", () => undefined));
  return body;
}

const events = (from: string) => from.match(/\d+/g)?.length ?? 0;

test("a stream outlives what a short answer may take, and ends once it is silent", async () => {
  const count = 4 * 3 * shortSeconds;
  const [stream, cut, silent] = await Promise.all(
    [`/live/events?count=${count}`, `/events?count=${count}`, "/live/silence"].map(read),
  );
  expect(events(stream ?? "")).toBe(count);
  expect(events(cut ?? "")).toBeLessThan(count);
  expect(silent).toBe("");
});

test("a short answer that never comes ends at its route's timeout, also beside streams", async () => {
  expect(await gateway.client.send({ path: "/never" })).toMatchObject({ status: 504 });
  const entry = () => gateway.proxy.accessLog().find(({ path }) => path === "/never");
  await gateway.proxy.until(async () => entry() !== undefined);
  expect(entry()?.response_code_details).toBe("response_timeout");
});

test("a stream survives new rules of access", async () => {
  const request = gateway.client.begin({ path: "/patient/events" });
  const [response] = (await once(request.end(), "response")) as [IncomingMessage];
  const closed = once(response.on("error", () => undefined).resume(), "close");
  const updates = () => gateway.proxy.stat("listener_manager.listener_in_place_updated");
  const before = await updates();
  fixture.mesh.apply([
    {
      ...{ apiVersion: "security.istio.io/v1", kind: "AuthorizationPolicy" },
      metadata: { name: "further", namespace: gatewayNamespace },
      spec: {
        selector: { matchLabels: gatewayPodLabels("gateway") },
        rules: [{ to: [{ operation: { paths: ["/further"] } }] }],
      },
    },
  ]);
  await gateway.proxy.until(async () => (await updates()) > before);
  // By default a proxy closes all connections of its former rules after 45 seconds.
  expect(await Promise.race([closed.then(() => "closed"), sleep(50_000, "open")])).toBe("open");
  request.on("error", () => undefined).destroy();
});

test("open streams take no places of short requests, at the gateway and at the service", async () => {
  const streams = Array.from({ length: 80 }, () => gateway.client.begin({ path: "/live/events" }));
  const opened = streams.map((stream) => once(stream.end(), "response") as Promise<[IncomingMessage]>);
  expect((await Promise.all(opened)).map(([{ statusCode }]) => statusCode)).toEqual(streams.map(() => 200));
  const short = await Promise.all(Array.from({ length: 40 }, () => gateway.client.send({ path: "/frame" })));
  expect(short.map(({ status }) => status)).toEqual(short.map(() => 200));
  expect(application.streams).toBe(80);
  streams.forEach((stream) => stream.on("error", () => undefined).destroy());
});

/** Sends mebibytes one by one, more slowly than a short request may come. */
async function upload(path: string): Promise<[status: number | undefined, body: string]> {
  const request = gateway.client.begin({ path, method: "POST" });
  const answer = once(request, "response") as Promise<[IncomingMessage]>;
  answer.catch(() => undefined);
  request.on("error", () => undefined);
  for (let sent = 0; sent < 4; sent++) {
    request.write(Buffer.alloc(2 ** 20));
    await sleep((shortSeconds * 1000) / 3);
  }
  request.end();
  const [response] = await answer;
  return [response.statusCode, await text(response)];
}

test("an upload may be large and slow where a route is for streams, and nowhere else", async () => {
  expect(await upload("/live/upload")).toEqual([200, String(4 * 2 ** 20)]);
  expect(await upload("/upload")).toEqual([413, expect.any(String)]);
});

test("a short request must have come in its time", async () => {
  const headers = { "content-length": "10" };
  const request = gateway.client.begin({ path: "/sign-in", method: "POST", headers });
  request.on("error", () => undefined).write("12345");
  const [response] = (await once(request, "response")) as [IncomingMessage];
  expect(response.statusCode).toBe(408);
});

describe("behind an edge, which asks by the region's host", () => {
  const asked = (visitorsHost: string) => ({ host: edgeHost, headers: { "x-forwarded-host": visitorsHost } });

  test.each([
    [host, "signed in at /sign-in"],
    ["evil.example.net", "Origin checking failed - https://evil.example.net does not match any trusted origins."],
  ])("a form from %s is answered: %s", async (visitorsHost, body) => {
    const call = asked(visitorsHost);
    const headers = { ...call.headers, origin: `https://${visitorsHost}`, referer: `https://${visitorsHost}/` };
    expect(await gateway.client.send({ ...call, headers, path: "/sign-in", method: "POST" })).toMatchObject({ body });
  });

  test("a redirect leads to the visitor's host", async () => {
    const { headers } = await gateway.client.send({ ...asked(host), path: "/account" });
    expect(headers.location).toBe(`${origin}/sign-in`);
  });
});

test("plain HTTP answers the authority of the certificate, and nothing else", async () => {
  const path = "/.well-known/acme-challenge/token";
  const solver = await fixture.mesh.upstream("proof");
  fixture.mesh.apply([
    workloads("solver", "HTTP", [solver], gatewayNamespace),
    // As cert-manager writes it while the authority asks.
    {
      ...{ apiVersion: "gateway.networking.k8s.io/v1", kind: "HTTPRoute" },
      metadata: { name: "solver", namespace: gatewayNamespace },
      spec: {
        parentRefs: [{ kind: "Gateway", name: "gateway", namespace: gatewayNamespace, sectionName: "http" }],
        hostnames: [host],
        rules: [{ matches: [{ path: { type: "Exact", value: path } }], backendRefs: [{ name: "solver", port: 8080 }] }],
      },
    },
  ]);
  const ask = (asked: string) => send(plainPort, { address: gateway.address, path: asked, headers: { host } });
  await gateway.proxy.until(async () => (await ask(path)).status === 200);
  expect((await ask(path)).body).toBe("proof");
  expect(await ask("/sign-in?a=b")).toMatchObject({ status: 301, headers: { location: `${origin}/sign-in?a=b` } });
});
