// Both ends of a relation, in the smallest program that has them. order.slow.test.ts has all stores, and stack files.

import { type Sketch, withService } from "./front-ends";
import { sketchUpdate, type Update } from "./next-update";

const shop: Sketch = {
  namespace: "shop",
  cache: {},
  services: [
    { name: "stock", cache: true },
    { name: "web", calls: ["stock"], cache: true, paths: ["/"] },
  ],
};
const specOf = (update: Update, name: string): string => JSON.stringify(update.named(name)?.props.spec);

let first: Update;
let second: Update;
beforeAll(async () => {
  first = await sketchUpdate("program", shop);
  second = await sketchUpdate("program", withService(shop, "web", { calls: [], cache: false }), first);
});

test("only a service with a route admits the gateway", () => {
  expect(specOf(first, "web-network-policy")).toContain("shop-gateway");
  expect(specOf(first, "stock-network-policy")).not.toContain("shop-gateway");
});

test("the cache evicts keys, and the store of the rate limits doesn't", () => {
  expect(specOf(first, "cache-dragonfly")).toContain("--cache_mode=true");
  expect(specOf(first, "cache-counters-dragonfly")).not.toContain("--cache_mode=true");
});

test("a removed call is closed after the caller's rollout", () => {
  expect(specOf(second, "stock-network-policy")).not.toContain('"web"');
  expect(second.awaitedBy("stock-network-policy")).toContain("web-deployment");
});

test("the cache admits a leaving client for one more update", () => {
  expect(specOf(second, "cache-clients")).toContain('"web"');
});

test("a cache alone gets cert-manager", async () => {
  const update = await sketchUpdate("program", { ...shop, services: [{ name: "web", cache: true }] });
  expect(update.named("mesh-cert-manager")?.type).toBe("kubernetes:helm.sh/v3:Release");
});
