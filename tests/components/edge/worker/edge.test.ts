import { edgeSettings } from "../../../../components/edge/edge-settings";
import type { Bindings, Invocation } from "../../../../components/edge/worker/bindings";
import { Edge } from "../../../../components/edge/worker/edge";

// With mocks of Cloudflare's queue and cache, which are down.

const down = (): Promise<never> => Promise.reject(new Error("down"));

async function statusOf(regionStatus: number, init?: RequestInit): Promise<number> {
  jest.spyOn(console, "log").mockImplementation(() => undefined);
  jest.spyOn(console, "error").mockImplementation(() => undefined);
  jest.spyOn(globalThis, "fetch").mockResolvedValue(new Response(null, { status: regionStatus }));
  const settings = edgeSettings({
    zone: { name: "shop.test" },
    hosts: ["shop.test"],
    regions: [{ name: "here", latitude: 0, longitude: 0 }],
    routes: [{ path: "/", cached: true, readsNearest: true, queuesWrites: true }],
  });
  const bindings = { TENANTS: { get: async () => null }, RETRIES: { send: down } } as unknown as Bindings;
  const edge = new Edge({ ...settings, version: "1" }, bindings, { match: down, put: down, delete: down });
  const invocation = { waitUntil: () => undefined } as unknown as Invocation;
  return (await edge.answer(new Request("https://shop.test/", init), invocation)).status;
}

afterEach(() => jest.restoreAllMocks());

test("a region answers while the data centre's cache is down", async () => {
  expect(await statusOf(200)).toBe(200);
});

test("a write that neither a region nor the queue takes gets 503", async () => {
  expect(await statusOf(502, { method: "POST", headers: { "idempotency-key": "o-1" } })).toBe(503);
});
