import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import { connectStore, ServiceCache } from "../../../runtime/service/cache";
import type { CacheSettings } from "../../../runtime/service/settings";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import type { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import { startRedis } from "./redis";

jest.setTimeout(120_000);

const folder = mkdtempSync(join(tmpdir(), "omega-runtime-cache-"));
let port: number;
let program: RunningProgram;
const replicas: ServiceCache[] = [];

async function startStore(): Promise<void> {
  program = await startRedis(folder, port);
}

const lifetimeSeconds = 600;
let skippedMilliseconds = 0;

/** All that was loaded until now expires. */
const expire = () => (skippedMilliseconds += 1_000 * (lifetimeSeconds + 1));

/** As the stack says it. */
const settings = (changes: Partial<CacheSettings> = {}): CacheSettings => ({
  ...{ CACHE_HOST: "127.0.0.1", CACHE_PORT: port, CACHE_TLS: false, CACHE_CLUSTERED: false },
  ...{
    CACHE_TTL_SECONDS: lifetimeSeconds,
    CACHE_STALE_SECONDS: 60,
    CACHE_LOCK_MILLISECONDS: 5_000,
    CACHE_JITTER_PERCENT: 0,
  },
  ...{ CACHE_EARLY_REFRESH: 0, CACHE_GENERATION_SECONDS: 0.2, CACHE_BROWSER_CONTROL: "", CACHE_EDGE_CONTROL: "" },
  ...changes,
});

async function replica(changes: Partial<CacheSettings> = {}, version = "1.0.0"): Promise<ServiceCache> {
  const store = await connectStore(settings(changes));
  const cache = new ServiceCache(settings(changes), `catalog:${version}`, store);
  replicas.push(cache);
  // On a busy machine it answers late.
  store.options.commandTimeout = 5_000;
  while (store.status !== "ready") await sleep(10);
  return cache;
}

beforeAll(async () => {
  const now = Date.now.bind(Date);
  jest.spyOn(Date, "now").mockImplementation(() => now() + skippedMilliseconds);
  port = await freePort();
  await startStore();
});
afterEach(() => replicas.splice(0).forEach((cache) => cache.stop()));
afterAll(async () => {
  await program.stop();
  rmSync(folder, { recursive: true, force: true });
});

/** A slow source that counts. */
function source() {
  const counted = { loads: 0, isDown: false };
  const load = async () => {
    if (counted.isDown) throw new Error("the database is away");
    const value = `value ${(counted.loads += 1)}`;
    await sleep(100);
    return value;
  };
  return { counted, load };
}

/** 1,000 callers at once, over all replicas. */
const askAll = (caches: ServiceCache[], key: string, load: () => Promise<string>) =>
  Promise.all(
    Array.from({ length: 1_000 }, async (_, index) => {
      const cache = caches[index % caches.length];
      return cache?.get(key, load);
    }),
  );

test("1,000 callers in four replicas cause one load, of what is missing and of what has expired", async () => {
  const caches = await Promise.all(Array.from({ length: 4 }, () => replica()));
  const { counted, load } = source();
  expect(new Set(await askAll(caches, "expiring", load))).toEqual(new Set(["value 1"]));
  expire();
  expect(new Set(await askAll(caches, "expiring", load))).toEqual(new Set(["value 1"]));
  // The next ones get what was loaded meanwhile.
  while ((await caches[0]?.get("expiring", load)) !== "value 2") await sleep(20);
  expect(counted.loads).toBe(2);
});

test("a replica doesn't load what another has stored between its read and its lock", async () => {
  const [slow, quick] = await Promise.all([replica(), replica()]);
  const { counted, load } = source();
  const { mget } = Redis.prototype;
  const read = jest.spyOn(Redis.prototype, "mget").mockImplementationOnce(async function (this: Redis, ...keys) {
    const found = await mget.apply(this, keys);
    await quick.get("overtaken", load);
    return found;
  });
  expect([await slow.get("overtaken", load), counted.loads]).toEqual(["value 1", 1]);
  read.mockRestore();
});

test("a replica keeps a value in memory for originSeconds, and then reads it from the store", async () => {
  const cache = await replica({ CACHE_ORIGIN_TTL_SECONDS: 300, CACHE_GENERATION_SECONDS: 5 });
  const load = jest.fn(async () => ({ title: "Emma" }));
  const first = await cache.get("held", load);
  for (const seconds of [100, 100]) {
    skippedMilliseconds += 1_000 * seconds;
    expect(await cache.get("held", load)).toBe(first);
  }
  skippedMilliseconds += 100_000;
  const fromStore = await cache.get("held", load);
  expect(fromStore).not.toBe(first);
  expect(fromStore).toEqual(first);
  expect(load).toHaveBeenCalledTimes(1);
});

test.each([false, true])(
  "forget reaches a copy in memory after generationSeconds (loaded again: %p)",
  async (isLoaded) => {
    const tiers = { CACHE_ORIGIN_TTL_SECONDS: 300, CACHE_GENERATION_SECONDS: 5 };
    const reader = await replica(tiers);
    const writer = await replica(tiers);
    const { load } = source();
    const key = `changed-${isLoaded}`;
    await reader.get(key, load);
    await writer.forget(key);
    if (isLoaded) await writer.get(key, load);
    skippedMilliseconds += 5_000;
    expect(await reader.get(key, load)).toBe("value 2");
  },
);

test("each version has its own values, and forget reaches all versions", async () => {
  const tiers = { CACHE_ORIGIN_TTL_SECONDS: 300, CACHE_GENERATION_SECONDS: 5 };
  const old = await replica(tiers);
  const next = await replica(tiers, "1.0.1");
  const { load } = source();
  expect([await old.get("rollout", load), await next.get("rollout", load)]).toEqual(["value 1", "value 2"]);
  await old.forget("rollout");
  skippedMilliseconds += 5_000;
  expect(await next.get("rollout", load)).toBe("value 3");
});

/** A command that is sent while another awaits its answer shares that round trip. */
async function roundTripsOf(work: () => Promise<unknown>): Promise<number> {
  const send = Reflect.get(Redis.prototype, "sendCommand");
  let trips = 0;
  const spy = jest.spyOn(Redis.prototype, "sendCommand").mockImplementation(function (this: Redis, command, stream) {
    if (this.commandQueue.length === 0) trips += 1;
    return send.call(this, command, stream);
  });
  await work().finally(() => spy.mockRestore());
  return trips;
}

test.each([0, 300])("a hit takes one round trip, and a miss three, with own copies for %i s", async (seconds) => {
  const cache = await replica({ CACHE_GENERATION_SECONDS: 0, CACHE_ORIGIN_TTL_SECONDS: seconds });
  const get = () => cache.get(`counted-${seconds}`, async () => "value");
  expect(await roundTripsOf(get)).toBe(3);
  expect(await roundTripsOf(get)).toBe(1);
});

test("hits, misses and whether an expired value had changed are counted by name, without keys", async () => {
  const [cache, other] = await Promise.all([replica(), replica()]);
  const read = (value: string) => cache.get("ann@example.com", async () => value, "profile");
  const counted = () => cache.metrics.match(/^omega_cache_(reads|refreshes|keys).+/gm);
  await read("old");
  await read("old");
  for (const [value, result] of [
    ["old", "unchanged"],
    ["new", "changed"],
  ] as const) {
    expire();
    await read(value);
    while (!cache.metrics.includes(`result="${result}"} 1`)) await sleep(20);
    // The store answers in order, so by the second answer the load has ended.
    for (let turn = 0; turn < 2; turn += 1) await cache.check();
  }
  // A forgotten value says nothing about lifetimes.
  await other.forget("ann@example.com");
  expire();
  await read("newest");
  expect(counted()).toEqual([
    'omega_cache_reads_total{name="profile",result="hit"} 3',
    'omega_cache_reads_total{name="profile",result="miss"} 2',
    'omega_cache_refreshes_total{name="profile",result="changed"} 1',
    'omega_cache_refreshes_total{name="profile",result="unchanged"} 1',
    'omega_cache_keys{name="profile"} 1',
  ]);
  expect(cache.metrics).not.toContain("ann@");
});

test("with the store dead all get the old answer, also while the source is away, and the new one afterwards", async () => {
  const caches = await Promise.all([replica(), replica()]);
  const { counted, load } = source();
  await askAll(caches, "surviving", load);
  await program.stop();
  expire();
  try {
    counted.isDown = true;
    expect(new Set(await askAll(caches, "surviving", load))).toEqual(new Set(["value 1"]));
    counted.isDown = false;
    expect(new Set(await askAll(caches, "surviving", load))).toEqual(new Set(["value 1"]));
    while ((await caches[0]?.get("surviving", load)) === "value 1") await sleep(20);
    // Each replica loads for itself: none can ask the others.
    expect(counted.loads).toBeLessThanOrEqual(3);
    // What nobody has is loaded.
    expect(await caches[0]?.get("unknown", async () => "loaded")).toBe("loaded");
  } finally {
    await startStore();
  }
});

test("what is forgotten comes back to nobody, not even by a load that had begun before", async () => {
  const [one, other] = await Promise.all([replica(), replica()]);
  let price = 1;
  const load = async () => {
    const read = price;
    await sleep(100);
    return read;
  };
  const slow = other.get("price", load);
  await sleep(50);
  price = 2;
  await one.forget("price");
  await slow;
  expect(await one.get("price", load)).toBe(2);
  await sleep(250);
  expect(await other.get("price", load)).toBe(2);
});

test("an error of the source reaches the caller where there is nothing older, and the next one tries again", async () => {
  const cache = await replica();
  const { counted, load } = source();
  counted.isDown = true;
  await expect(cache.get("failing", load)).rejects.toThrow("the database is away");
  counted.isDown = false;
  expect(await cache.get("failing", load)).toBe("value 1");
});
