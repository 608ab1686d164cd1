import type { LiveSettings } from "../../../components/edge/worker/bindings";
import { sha256 } from "../../../components/edge/worker/tokens";
import { flagSet } from "../../../components/flags/flag-set";
import { TestEdge, until } from "./fixture";

jest.setTimeout(90_000);

const edge = new TestEdge();
const regionOf = async () => (await edge.fetch("https://shop.test/reports")).headers.get("x-region");

/** As the stable version of a canary: it was made before the update that wrote the entry. */
beforeAll(async () => {
  const settings = { drained: ["us-east"], flagTokens: [await sha256("removed")] };
  await edge.start({ flags: flagSet({ checkout: {} }), settings, storesFail: true });
  const live: LiveSettings = { drained: ["eu-west", "ap-south"], flagTokens: [await sha256("added")] };
  await (await edge.store("TENANTS")).put("worker:edge", JSON.stringify(live));
});
afterAll(() => edge.stop());

test("a version's own drained regions hold only until it can read the store", async () => {
  expect(await regionOf()).toBe("eu-west");
  await edge.storesFail(false);
  expect(await regionOf()).toBe("us-east");
});

test("a removed token of flags is refused, and an added one is accepted", async () => {
  const evaluate = async (token: string) => {
    const init = { method: "POST", body: "{}", headers: { authorization: `Bearer ${token}` } };
    return (await edge.fetch("https://flags.test/ofrep/v1/evaluate/flags/checkout", init)).status;
  };
  expect([await evaluate("removed"), await evaluate("added")]).toEqual([401, 200]);
});

test("a drained region gets neither a failover nor a queued write", async () => {
  edge.reset();
  for (const region of edge.regions) region.handler = (_, response) => response.writeHead(503).end();
  const write = { method: "POST", body: "{}", headers: { "idempotency-key": "1", "content-length": "2" } };
  expect((await edge.fetch("https://shop.test/orders?b&a", write)).status).toBe(202);
  await until(() => Promise.resolve(edge.seen.length >= 4));
  expect(new Set(edge.seen)).toEqual(new Set(["us-east /orders?b&a", "ap-north /orders?b&a"]));
});
