import { TenantIsolation } from "../../../components/database/tenancy";
import { edgeSettings } from "../../../components/edge/edge-settings";
import type { EdgeSettings, LiveSettings } from "../../../components/edge/worker/bindings";
import type { DeadLetter, QueuedWrite } from "../../../components/edge/worker/retries";
import { TenantTier } from "../../../components/shared/tenant-tier";
import { behaviourOf } from "../../../stacks/edge/plan";
import { aurora, edge as section, fourRegions } from "../../stacks/edge/four-regions";
import { type Handler, type RegionName, TestEdge, until } from "./fixture";

jest.setTimeout(90_000);

const tenant = { id: "acme", tier: TenantTier.Pro, isolation: TenantIsolation.SharedDatabase, dataRegion: "eu-west" };
const tenants = [tenant, { ...tenant, id: "strict", staysInRegion: true }];

let edge: TestEdge;
afterEach(() => edge.stop());

/** The Worker with the routes that a stack file gives it. */
async function start(database: object, live: Partial<LiveSettings>, more: Partial<EdgeSettings> = {}): Promise<void> {
  const paths = { queuedPaths: ["/orders"], readOnlyPaths: ["/products/search"] };
  const sections = fourRegions({ database, edge: { ...section, ...paths } });
  const { routes, soleWriter, readOnlyPaths } = edgeSettings(behaviourOf(sections.edge, sections));
  edge = await new TestEdge().start({ tenants, settings: { routes, soleWriter, readOnlyPaths, ...more } });
  await setLive(live);
}

async function setLive(live: Partial<LiveSettings>): Promise<void> {
  await (await edge.store("TENANTS")).put("worker:edge", JSON.stringify(live));
}

interface Sent {
  method?: string;
  near?: RegionName;
  host?: string;
  headers?: Record<string, string>;
}

async function read(path: string, { host = "shop.test", near = "ap-south", ...init }: Sent = {}) {
  const answer = await edge.fetch(`https://${host}${path}`, { near, ...init });
  const { status, headers } = answer;
  return { status, headers, body: await answer.text(), region: headers.get("x-region") };
}

function write(path: string, { headers, ...sent }: Sent = {}) {
  const all = { "idempotency-key": "o-1", "content-length": "2", ...headers };
  const init = { method: "POST", body: "{}", headers: all, ...sent };
  return read(path, init);
}

/** Each request that a region got, with the consistency that it asked for. */
const asked = (): string[] =>
  edge.regions.flatMap(({ name, seen }) =>
    seen.map(({ headers }) => `${name} ${String(headers["x-omega-consistency"] ?? "-")}`),
  );

const answers =
  (status: number, milliseconds = 0): Handler =>
  (_, response) =>
    void setTimeout(() => response.writeHead(status).end(), milliseconds);

function everywhere(handler: Handler): void {
  for (const region of edge.regions) region.handler = handler;
}

async function deadLetter(target: string): Promise<DeadLetter> {
  const dead = await edge.miniflare.getKVNamespace("DEAD", "dead-letters");
  return JSON.parse(await until(() => dead.get(target, "text"))) as DeadLetter;
}

/** As release 0.4 queued it: with all regions, the nearest first. */
async function queueReleased(target: string, regions = ["ap-south", "ap-north", "eu-west", "us-east"]): Promise<void> {
  const headers: QueuedWrite["headers"] = [
    ["idempotency-key", "o-1"],
    ["x-omega-consistency", "forged"],
  ];
  const message: QueuedWrite = { method: "POST", host: "shop.test", target, headers, body: "", regions, receivedAt: 0 };
  await (await edge.miniflare.getQueueProducer("RETRIES", "edge")).send(message);
}

describe("where each region takes writes", () => {
  test("a slow order stays in the region that has the cart, and no write is hedged", async () => {
    await start(aurora(), {});
    everywhere(answers(400));
    edge.region("ap-south").handler = answers(201, 1300);
    expect([(await write("/orders")).status, (await write("/accounts")).status]).toEqual([201, 201]);
    expect(asked()).toEqual(["ap-south -", "ap-south -"]);
  });

  test("only a write without regional state fails over, also while the circuit is open", async () => {
    await start(aurora(), {});
    await edge.region("ap-south").kill();
    for (let times = 0; times < 7; times++) {
      expect((await write("/carts", { method: "PUT" })).status).toBe(503);
      expect((await write("/unknown", { method: "PUT" })).status).toBe(503);
    }
    expect(asked()).toEqual([]);
    expect((await write("/accounts")).region).toBe("ap-north");
    expect((await read("/carts")).region).toBe("ap-north");
  });

  test("a drain moves new writes, and a queued one waits for its own region", async () => {
    await start(aurora(), { drained: ["ap-south"] });
    edge.region("ap-north").handler = answers(503);
    expect((await write("/orders")).status).toBe(202);
    await setLive({});
    edge.reset();
    await until(() => Promise.resolve(asked().length > 0));
    expect(asked()).toEqual(["ap-north -"]);
  });

  test("a queued order whose region stays down is a dead letter, and reaches no other region", async () => {
    await start(aurora(), {});
    everywhere(answers(400));
    edge.region("ap-south").handler = answers(504);
    expect((await write("/orders/new")).status).toBe(202);
    await queueReleased("/orders/released");
    expect(await deadLetter("/orders/new")).toMatchObject({ regions: ["ap-south"] });
    await deadLetter("/orders/released");
    expect(new Set(asked())).toEqual(new Set(["ap-south -"]));
  });

  test("a refused replay is a dead letter with its status, and isn't tried again", async () => {
    await start(aurora(), {});
    everywhere(answers(400));
    await queueReleased("/orders");
    expect(await deadLetter("/orders")).toMatchObject({ method: "POST", refusedWith: 400 });
    expect(asked()).toEqual(["ap-south -"]);
  });
});

describe("where only one region takes writes", () => {
  const database = aurora({ writeForwarding: false });
  const live = { writerRegion: "us-east" };
  const cacheable: Handler = (_, response) => response.setHeader("cache-control", "public, max-age=60").end("old");
  const cookieOf = ({ headers }: { headers: { get(name: string): string | null } }) => ({
    cookie: `a=1; ${headers.get("set-cookie")?.split(";")[0] ?? ""}`,
  });

  test("it gets each write, on any path and of any tenant, and nobody else does when it fails", async () => {
    await start(database, live);
    for (const method of ["POST", "PUT", "PATCH", "DELETE"]) await write("/products", { method });
    await write("/unknown");
    await write("/carts", { host: "acme.tenants.test" });
    edge.region("us-east").handler = answers(201, 1300);
    expect((await write("/orders")).status).toBe(201);
    edge.region("us-east").handler = answers(503);
    expect((await write("/accounts")).status).toBe(503);
    expect(asked()).toEqual(Array<string>(8).fill("us-east strong"));
  });

  test("it gets reads of the primary, and other reads stay near without a visitor's header", async () => {
    await start(database, live);
    await read("/accounts");
    const headers = { "x-omega-consistency": "strong" };
    await read("/unknown", { headers, host: "acme.tenants.test" });
    await read("/products", { headers });
    await read("/accounts", { method: "OPTIONS" });
    expect((await write("/products/search", { headers })).headers.has("set-cookie")).toBe(false);
    expect(asked()).toEqual(["us-east strong", ...Array<string>(4).fill("ap-south -")]);
  });

  test("it gets the WebSockets of a service that reads the primary", async () => {
    await start(database, live);
    const answer = await edge.fetch("https://shop.test/accounts", {
      near: "ap-south",
      headers: { upgrade: "websocket" },
    });
    expect(answer.headers.get("server-timing")).toContain("region;desc=us-east");
    // The socket stays open, so that stopping the regions has to end it.
    answer.webSocket?.accept();
  });

  test("a slow read of the primary isn't overtaken, but reads go on when the writer fails or hangs", async () => {
    await start(database, live, { timeouts: { regionMilliseconds: 50, deadlineMilliseconds: 6000 } });
    edge.region("us-east").handler = answers(200, 300);
    expect((await read("/accounts")).region).toBe("us-east");
    for (const handler of [answers(503), () => {}]) {
      edge.reset();
      edge.region("us-east").handler = handler;
      expect((await read("/accounts")).status).toBe(200);
      expect(asked().slice(0, 2)).toEqual(["us-east strong", "ap-south -"]);
    }
  });

  test("a tenant that stays in its region never reaches it, also from the queue", async () => {
    await start(database, live);
    const host = "strict.tenants.test";
    await read("/accounts", { host });
    edge.region("eu-west").handler = answers(503);
    expect((await write("/orders", { host })).status).toBe(202);
    await until(() => Promise.resolve(asked().length === 3));
    expect(asked()).toEqual(Array<string>(3).fill("eu-west -"));
  });

  test("while it is drained writes wait, and then they reach the new writer", async () => {
    await start(database, { ...live, drained: ["us-east"] });
    expect([(await write("/accounts")).status, (await write("/orders")).status]).toEqual([503, 202]);
    expect(asked()).toEqual([]);
    await setLive({ writerRegion: "eu-west", drained: ["us-east"] });
    await queueReleased("/orders");
    await until(() => Promise.resolve(asked().length === 2));
    expect(asked()).toEqual(["eu-west strong", "eu-west strong"]);
    await until(async () => (await write("/accounts")).region === "eu-west");
  });

  test("while the store doesn't say which it is, reads go on and no region gets a write", async () => {
    await start(database, live);
    await edge.storesFail(true);
    expect([(await write("/accounts")).status, (await write("/orders")).status]).toEqual([503, 202]);
    await read("/accounts");
    expect(asked()).toEqual(["ap-south -"]);
  });

  test("a browser reads its own write there, and others keep the shared copy", async () => {
    await start(database, live);
    everywhere(cacheable);
    await read("/products/1");
    await until(async () =>
      /desc=(memory|centre)/.test((await read("/products/1")).headers.get("server-timing") ?? ""),
    );
    const written = await write("/accounts");
    expect(written.headers.get("set-cookie")).toMatch(/^__Host-omega-wrote=\d+; Max-Age=10; Path=\/; Secure; HttpOnly/);
    edge.reset();
    edge.region("us-east").handler = (_, response) =>
      response.setHeader("cache-control", "public, max-age=60").end("new");
    const headers = cookieOf(written);
    const [own, other] = [await read("/products/1", { headers }), await read("/products/1")];
    expect([own.body, other.body, other.headers.has("set-cookie")]).toEqual(["new", "old", false]);
    expect(asked()).toEqual(["us-east strong"]);
    // With this key the zone's cache would answer.
    expect(edge.region("us-east").seen[0]?.headers).not.toHaveProperty("x-omega-edge-key");

    edge.reset();
    await edge.region("us-east").kill();
    expect((await read("/products/1", { headers })).status).toBe(200);
    expect(asked()).toEqual(["ap-south -"]);
    everywhere(answers(503));
    expect((await read("/products/1", { headers })).body).toBe("old");
  });

  test("a client without cookies is known by its credentials, until the time is over", async () => {
    await start(database, live, { soleWriter: { readYourWritesSeconds: 3 } });
    const headers = { authorization: "Bearer one" };
    const written = await write("/accounts", { headers });
    expect((await read("/products", { headers })).region).toBe("us-east");
    expect((await read("/products", { headers: { authorization: "Bearer other" } })).region).toBe("ap-south");
    await until(async () => (await read("/products", { headers })).region === "ap-south");
    for (const cookie of [cookieOf(written).cookie, `__Host-omega-wrote=${Date.now() + 3_600_000}`]) {
      expect((await read("/unknown", { headers: { cookie } })).region).toBe("ap-south");
    }
  });

  test("with 0 seconds a write leaves no mark", async () => {
    await start(database, live, { soleWriter: { readYourWritesSeconds: 0 } });
    const headers = { authorization: "Bearer one" };
    expect((await write("/accounts", { headers })).headers.has("set-cookie")).toBe(false);
    expect((await read("/products", { headers })).region).toBe("ap-south");
  });
});
