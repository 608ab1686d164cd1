import { once } from "node:events";
import { type ClientRequest, type IncomingMessage, request as httpRequest, type ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { type Handler, TestEdge, until } from "./fixture";

// Broken pages, slow pages and visitors who leave, through the Worker in workerd. Each test has its own route, and so its own breaker.

jest.setTimeout(60_000);

const deadlineMilliseconds = 3000;
const plain = { cached: false, readsNearest: true, queuesWrites: false };
const routes = [
  ...["/everywhere", "/here", "/pinned", "/uploads"].map((path) => ({ ...plain, path })),
  ...["/declared", "/chunked", "/lost"].map((path) => ({ ...plain, path, failsOverWrites: true })),
  ...["/orders", "/queued"].map((path) => ({ ...plain, path, queuesWrites: true })),
  ...["/pages", "/expired"].map((path) => ({ ...plain, path, cached: true })),
];
const edge = new TestEdge();
const nearest = edge.region("us-east");

beforeAll(() => edge.start({ settings: { routes, timeouts: { regionMilliseconds: 700, deadlineMilliseconds } } }));
afterAll(() => edge.stop());
beforeEach(async () => {
  await nearest.restart();
  edge.reset();
});

function everywhere(handler: Handler): void {
  for (const region of edge.regions) region.handler = handler;
}

const brokenReports: Handler = ({ url = "" }, response) => response.writeHead(url.includes("report") ? 502 : 200).end();
const afterBody: Handler = (request, response) => request.resume().on("end", () => response.end());
const reached = (requests: number): Promise<boolean> => until(async () => nearest.seen.length >= requests);

/** A request on a connection of its own, which the visitor can close. */
async function open(method: string, path: string, headers: Record<string, string> = {}): Promise<ClientRequest> {
  const options = { method, path, agent: false, headers: { host: "shop.test", ...headers } };
  return httpRequest(await edge.miniflare.ready, options).on("error", () => undefined);
}

async function responseOf(request: ClientRequest): Promise<IncomingMessage> {
  const [response] = await once(request, "response");
  return response;
}

/** The status, and who answered. */
async function answerOf(request: ClientRequest): Promise<string> {
  const response = await responseOf(request);
  await text(response);
  return `${response.statusCode} ${String(response.headers["x-region"] ?? "edge")}`;
}

async function send(method: string, path: string, headers?: Record<string, string>): Promise<string> {
  const request = await open(method, path, headers);
  return answerOf(request.end(method === "GET" ? undefined : "{}"));
}

const keyed = { "idempotency-key": "o-1" };
const chunked = { "transfer-encoding": "chunked" };
const half = "x".repeat(100_000);
const declared = { "content-length": String(2 * half.length) };

describe("other visitors keep their region", () => {
  test("while pages fail in all regions", async () => {
    everywhere(brokenReports);
    for (let id = 0; id < 6; id++) expect(await send("GET", `/everywhere/report/${id}`)).toBe("503 edge");
    expect(await send("GET", "/everywhere")).toBe("200 us-east");
  });

  test("while one page fails only there", async () => {
    nearest.handler = brokenReports;
    for (let id = 0; id < 6; id++) expect(await send("GET", `/here/report?id=${id}`)).toBe("200 eu-west");
    expect(await send("GET", "/here")).toBe("200 us-east");
  });

  test.each(["/pinned", "/orders"])("while writes to %s fail in the only region that may take them", async (path) => {
    nearest.handler = brokenReports;
    for (let id = 0; id < 6; id++) await send("POST", `${path}/report/${id}`);
    expect(await send("POST", path, keyed)).toBe("200 us-east");
  });

  test.each(Object.entries({ declared, chunked }))(
    "after cancelled %s uploads, none of which looks complete",
    async (name, headers) => {
      everywhere(afterBody);
      for (let count = 1; count <= 6; count++) {
        const upload = await open("POST", `/${name}`, headers);
        upload.write(half);
        await until(async () => edge.seen.length >= count);
        upload.destroy();
      }
      await until(async () => nearest.seen.every(({ destroyed }) => destroyed));
      expect(nearest.seen.map(({ complete }) => complete)).toEqual(Array(6).fill(false));
      expect(await send("POST", `/${name}`)).toBe("200 us-east");
    },
  );
});

describe("an upload", () => {
  test("may take longer than the deadline, and keeps its length", async () => {
    nearest.handler = afterBody;
    const slowly = async (headers: Record<string, string>, part: string): Promise<string> => {
      const upload = await open("POST", "/uploads", headers);
      upload.write(part);
      void sleep(deadlineMilliseconds + 1000).then(() => upload.end(part));
      return answerOf(upload);
    };
    const answers = [slowly(declared, half), slowly(chunked, half), slowly({ "content-length": "2" }, "x")];
    expect(await Promise.all(answers)).toEqual(Array(3).fill("200 us-east"));
    const lengths = nearest.seen.map(({ headers }) => headers["content-length"]);
    expect(new Set(lengths)).toEqual(new Set(["200000", undefined, "2"]));
  });

  test("ends at the deadline if the region then hangs", async () => {
    nearest.handler = (request) => request.resume();
    const upload = await open("POST", "/uploads", declared);
    expect(await answerOf(upload.end(half + half))).toBe("503 edge");
  });

  test("goes on after its answer has begun", async () => {
    nearest.handler = (request, response) => request.pipe(response);
    const upload = await open("POST", "/uploads", chunked);
    upload.write(half);
    const response = await responseOf(upload);
    upload.end(half);
    expect(await text(response)).toHaveLength(2 * half.length);
  });

  test("gets the region's early refusal", async () => {
    nearest.handler = (_, response) => response.writeHead(413).end("too large");
    const upload = await open("POST", "/uploads", declared);
    upload.write(half);
    expect((await responseOf(upload)).statusCode).toBe(413);
    upload.destroy();
  });
});

describe("a cold page", () => {
  const slow =
    (status: number): Handler =>
    (_, response) =>
      void sleep(1500).then(() => response.writeHead(status, { "cache-control": "public, max-age=60" }).end("page"));
  const crowd = (path: string): Promise<string[]> => Promise.all(Array.from({ length: 10 }, () => send("GET", path)));

  test("that is slow reaches the region once", async () => {
    everywhere(slow(200));
    expect(await crowd("/pages/slow")).toEqual(Array(10).fill("200 us-east"));
    expect(nearest.seen).toHaveLength(1);
  });

  test("reaches it once also if the first visitor leaves", async () => {
    everywhere(slow(200));
    const first = await open("GET", "/pages/left");
    first.end();
    await reached(1);
    first.destroy();
    expect(await crowd("/pages/left")).toEqual(Array(10).fill("200 us-east"));
    expect(nearest.seen).toHaveLength(1);
  });

  test("that hangs reaches it once, so nobody waits for two deadlines", async () => {
    everywhere(() => undefined);
    expect(await crowd("/pages/hangs")).toEqual(Array(10).fill("503 edge"));
    expect(nearest.seen).toHaveLength(1);
  });

  test("that can't be cached makes no visitor wait for another", async () => {
    await send("GET", "/pages/poll");
    const polls: ServerResponse[] = [];
    everywhere(() => undefined);
    nearest.handler = (_, response) => {
      polls.push(response);
      if (polls.length === 10) for (const poll of polls) poll.end();
    };
    const answers = await crowd("/pages/poll");
    expect(answers).toEqual(Array(10).fill("200 us-east"));
  });
});

describe("a region that is down", () => {
  test("loses its uploads to the next one", async () => {
    everywhere(afterBody);
    await nearest.kill();
    for (let times = 0; times < 5; times++) expect(await send("POST", "/lost", chunked)).toBe("503 edge");
    expect(await send("POST", "/lost", chunked)).toBe("200 eu-west");
  });

  test("isn't waited for by readers of an expired copy", async () => {
    const control = "public, max-age=1, stale-while-revalidate=0, stale-if-error=600";
    nearest.handler = (_, response) => response.setHeader("cache-control", control).end("kept");
    await send("GET", "/expired");
    await sleep(1100);
    everywhere((_, response) => response.writeHead(522).end());
    for (let times = 0; times < 8; times++) expect(await send("GET", "/expired")).toBe("200 us-east");
    expect(nearest.seen).toHaveLength(1 + 5);
  });

  test("isn't waited for by writes that can be queued, and gets the others as soon as it is back", async () => {
    await nearest.kill();
    for (let times = 0; times < 5; times++) expect(await send("POST", "/queued", keyed)).toBe("202 edge");
    await nearest.restart();
    expect(await send("POST", "/queued", keyed)).toBe("202 edge");
    expect(await send("POST", "/queued")).toBe("200 us-east");
    expect(await send("POST", "/queued", keyed)).toBe("200 us-east");
  });
});
