import { setImmediate } from "node:timers/promises";
import { InvalidationFeed } from "../../../../runtime/service/invalidation-feed";
import { InvalidationFollower } from "../../../../runtime/service/invalidation-follower";
import { FakeRedis } from "./fake-redis";
import { simulateTime } from "./fixture";
import { current } from "./simulation";
import { staleReads, type TierRead, TierSimulation } from "./tier-simulation";

// tests/e2e/long/released-cache runs the same on real Redis, and with 0.6.0 among the replicas.

jest.setTimeout(300_000);

afterEach(() => jest.restoreAllMocks());

async function readsOf(seed: number): Promise<TierRead[]> {
  const advance = simulateTime();
  const settle = async (): Promise<void> => {
    for (let turn = 0; turn < 3; turn += 1) await setImmediate();
  };
  const stores = [new FakeRedis().client, new FakeRedis().client] satisfies [unknown, unknown];
  return new TierSimulation({ stores, advance: async (seconds) => advance(seconds), settle }, current).run(seed);
}

test("no tier shows a change later than promised, under lag, evictions, a 429 and a region that is away", async () => {
  const reads: TierRead[] = [];
  for (let seed = 1; seed <= 4; seed += 1) {
    const ofSeed = await readsOf(seed);
    expect({ seed, stale: staleReads(ofSeed) }).toEqual({ seed, stale: [] });
    reads.push(...ofSeed);
  }

  // An edge that keeps nothing would break no promise either.
  const judgedHits = reads.filter(({ isHit, promised }) => isHit && promised > 0);
  expect(judgedHits.length).toBeGreaterThan(reads.length / 20);
});

test("a seed gives the same reads each time", async () => {
  expect(await readsOf(2)).toEqual(await readsOf(2));
});

test.each([
  ["follows no outbox", () => jest.spyOn(InvalidationFollower.prototype, "round").mockResolvedValue(), /replica 1/],
  ["tells the edge nothing", () => jest.spyOn(InvalidationFeed.prototype, "add").mockResolvedValue(), /edge/],
])("the model finds a library that %s", async (_, breakLibrary, reader) => {
  breakLibrary();
  expect(staleReads(await readsOf(1)).map(({ by }) => by)).toContainEqual(expect.stringMatching(reader));
});
