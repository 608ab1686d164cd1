import { setImmediate } from "node:timers/promises";
import { FakeRedis } from "./fake-redis";
import { cacheSettings, simulateTime } from "./fixture";
import { brokenPromises, type Read, secondsPastExpiry } from "./model";
import { current, Simulation, type World } from "./simulation";

// tests/e2e/long/released-cache runs the same on real Redis.

afterEach(() => jest.restoreAllMocks());

test("no read is older than promised, under writes, errors, outages, evictions and a rollout", async () => {
  const advance = simulateTime();
  const reads: Read[] = [];
  for (let seed = 1; seed <= 20; seed += 1) {
    const { client, entries } = new FakeRedis();
    const world: World = {
      client,
      keys: async () => [...entries.keys()],
      advance: async (seconds) => advance(seconds),
      settle: () => setImmediate(),
    };
    const history = await new Simulation(world, [current, current, current]).run(seed);
    expect({ seed, broken: brokenPromises(history) }).toEqual({ seed, broken: [] });
    reads.push(...history.reads);
  }

  // A cache that keeps nothing would break no promise either.
  const hits = reads.filter(({ load, step }) => load.outcome === "value" && load.step < step);
  const stale = hits.filter((read) => secondsPastExpiry(read) > cacheSettings.CACHE_STALE_SECONDS);
  expect(hits.length).toBeGreaterThan(reads.length / 5);
  expect(stale.length).toBeGreaterThan(10);
});
