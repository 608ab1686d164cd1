import { join } from "node:path";
import { Redis } from "ioredis";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import type { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import { ServiceCache } from "../../../runtime/service/cache";
import { sourceOf } from "../../harness/libraries";
import { Workplace } from "../../harness/workplace";
import { cacheSettings, simulateTime } from "../../runtime/service/cache/fixture";
import { brokenPromises } from "../../runtime/service/cache/model";
import { current, type Library, Simulation, type World } from "../../runtime/service/cache/simulation";
import { staleReads, TierSimulation } from "../../runtime/service/cache/tier-simulation";
import { startRedis } from "../runtime/redis";

// The cache's model on real Redis, with released libraries among the replicas.

jest.setTimeout(300_000);

const place = new Workplace();
let program: RunningProgram;
let client: Redis;
/** Another database of the same server, as the store of a second region. */
let farClient: Redis;
let advanceClock: (seconds: number) => void;

const cacheOf = (release: string): typeof ServiceCache =>
  jest.requireActual<{ ServiceCache: typeof ServiceCache }>(join(sourceOf(release), "service/cache.ts")).ServiceCache;

beforeAll(async () => {
  const port = await freePort();
  program = await startRedis(place.folder("redis"), port);
  client = new Redis(port, "127.0.0.1");
  farClient = new Redis(port, "127.0.0.1", { db: 1 });
  advanceClock = simulateTime();
});
afterAll(async () => {
  jest.restoreAllMocks();
  for (const each of [client, farClient]) each.disconnect();
  await program.stop();
  await place.remove();
});

/** Redis has its own clock, so its keys lose the skipped time from their TTLs. */
async function advance(seconds: number): Promise<void> {
  advanceClock(seconds);
  for (const store of [client, farClient]) {
    const shorten = async (key: string): Promise<void> => {
      const left = await store.pttl(key);
      if (left >= 0) await store.pexpire(key, left - 1_000 * seconds);
    };
    await Promise.all((await store.keys("*")).map(shorten));
  }
}

/** Redis answers in order, and a read takes at most ten round trips. */
async function settle(): Promise<void> {
  for (let trip = 0; trip < 10; trip += 1) await Promise.all([client.ping(), farClient.ping()]);
}

async function brokenWith(libraries: [Library, Library, Library]): Promise<string[]> {
  const world: World = { client, keys: () => client.keys("*"), advance, settle };
  const broken: string[] = [];
  for (let seed = 1; seed <= 5; seed += 1) {
    await client.flushall();
    const history = await new Simulation(world, libraries).run(seed);
    broken.push(...brokenPromises(history).map((text) => `seed ${seed}: ${text}`));
  }
  return broken;
}

test("no read is older than promised", async () => {
  expect(await brokenWith([current, current, current])).toEqual([]);
});

test("no read is older than promised with 0.5.0 among the replicas", async () => {
  const released = { Cache: cacheOf("0.5.0"), isReleased: true };
  expect(await brokenWith([current, current, released])).toEqual([]);
});

test("no read is older than promised with 0.6.0 among the replicas", async () => {
  const released = { Cache: cacheOf("0.6.0"), isReleased: false };
  expect(await brokenWith([current, current, released])).toEqual([]);
});

test.each([1, 2])(
  "no tier of two regions shows a change too late, with 0.6.0 among the replicas: seed %i",
  async (seed) => {
    await client.flushall();
    const released = { Cache: cacheOf("0.6.0"), isReleased: false };
    const reads = await new TierSimulation({ stores: [client, farClient], advance, settle }, released).run(seed);
    expect(staleReads(reads)).toEqual([]);
    expect(reads.filter(({ isHit, promised }) => isHit && promised > 0).length).toBeGreaterThan(10);
  },
);

test("the model finds the faults of 0.5.0, if it holds that release to today's promises", async () => {
  const judged = { Cache: cacheOf("0.5.0"), isReleased: false };
  const broken = (await brokenWith([judged, judged, judged])).join("\n");
  expect(broken).toContain("a forgotten value");
  expect(broken).toContain("an expired value");
});

test.each(["0.3.0", "0.5.0", "0.6.0"])(
  "%s and today's library read and forget each other's values",
  async (release) => {
    const Released = cacheOf(release);
    const old = new Released(cacheSettings, "catalog:1.0.0", client);
    const today = new ServiceCache(cacheSettings, "catalog:1.0.0", client);
    const directions = { up: [old, today], down: [today, old] } as const;
    for (const [direction, [writer, reader]] of Object.entries(directions)) {
      const key = `${release}-${direction}`;
      await writer.get(key, async () => 10);
      expect(await reader.get(key, async () => 11)).toBe(10);
      await writer.forget(key);
      await advance(cacheSettings.CACHE_GENERATION_SECONDS);
      expect(await reader.get(key, async () => 12)).toBe(12);
    }
  },
);
