import fc from "fast-check";
import {
  minReplicasAdvice,
  maxReplicasAdvice,
  poolAdvice,
  retryAdvice,
  type Setting,
  timeoutAdvice,
} from "../../../cli/assess/improve/advice";
import { ejectionAdvice, failuresAdvice } from "../../../cli/assess/improve/breakers";
import { lifetimeAdvice } from "../../../cli/assess/improve/caches";

const seen: Setting = { path: "x", of: "a", value: 1000, queries: ["q"], windowDays: 7, samples: 10_000 };
const options = { seed: 11, numRuns: 500 };
const whole = (most: number) => fc.integer({ min: 1, max: most });

test("an overloaded callee never gets more time, and nobody gets more than half as much again", () => {
  const calls = fc.record({
    value: whole(60_000),
    p999: whole(120_000),
    tries: whole(6),
    ended: fc.double({ min: 0, max: 1, noNaN: true }),
    isCalleeOverloaded: fc.boolean(),
  });
  fc.assert(
    fc.property(calls, (call) => {
      const advice = timeoutAdvice({ ...seen, ...call });
      if (advice === undefined) return;
      expect(advice.new).not.toBe(call.value);
      expect(advice.new).toBeLessThanOrEqual(Math.max(call.value + 1, call.value * 1.5));
      expect(advice.new).toBeGreaterThanOrEqual(call.value / 2);
      if (call.isCalleeOverloaded) expect(advice.new).toBeLessThan(call.value);
    }),
    options,
  );
});

test("a timeout follows the answers: up where it cuts them off, down where none takes so long", () => {
  const call = { ...seen, p999: 900, tries: 1, ended: 0.02, isCalleeOverloaded: false };
  expect(timeoutAdvice(call)).toMatchObject({ old: 1000, new: 1350, queries: ["q"], isPreliminary: false });
  expect(timeoutAdvice({ ...call, isCalleeOverloaded: true })).toBeUndefined();
  expect(timeoutAdvice({ ...call, ended: 0, p999: 200 })).toMatchObject({ new: 500 });
  expect(timeoutAdvice({ ...call, ended: 0 })).toBeUndefined();
  // Three tries that share a second have a third of it each.
  expect(timeoutAdvice({ ...call, ended: 0, p999: 100 })).toMatchObject({ new: 500 });
  expect(timeoutAdvice({ ...call, ended: 0, p999: 100, tries: 3 })).toMatchObject({ new: 500 });
  expect(timeoutAdvice({ ...call, ended: 0, p999: 120, tries: 3 })).toBeUndefined();
});

test("below 7 days or 10,000 requests advice is preliminary", () => {
  const call = { ...seen, p999: 900, tries: 1, ended: 0.02, isCalleeOverloaded: false };
  expect(timeoutAdvice({ ...call, windowDays: 6 })?.isPreliminary).toBe(true);
  expect(timeoutAdvice({ ...call, samples: 9_999 })?.isPreliminary).toBe(true);
});

test("retries go one by one, and only where hardly any helps", () => {
  const call = { ...seen, value: 2, repeated: 1000, successful: 20 };
  expect(retryAdvice(call)).toMatchObject({
    old: 2,
    new: 1,
    effect: "up to 10 % fewer calls, of which hardly any succeeded",
  });
  expect(retryAdvice({ ...call, value: 1 })).toMatchObject({ new: 0 });
  expect(retryAdvice({ ...call, successful: 500 })).toBeUndefined();
  expect(retryAdvice({ ...call, repeated: 50, successful: 0 })).toBeUndefined();
  expect(retryAdvice({ ...call, value: 0 })).toBeUndefined();
});

test("replicas follow what runs", () => {
  expect(minReplicasAdvice({ ...seen, value: 2, quiet: 3, busy: 6 })).toMatchObject({ new: 3 });
  expect(minReplicasAdvice({ ...seen, value: 3, quiet: 3, busy: 6 })).toBeUndefined();
  expect(maxReplicasAdvice({ ...seen, value: 8, quiet: 3, busy: 8 })).toMatchObject({ new: 12 });
  expect(maxReplicasAdvice({ ...seen, value: 8, quiet: 3, busy: 7 })).toBeUndefined();
});

test("a pool grows where it is full at times, and gives back what it doesn't use", () => {
  expect(poolAdvice({ ...seen, value: 5, quiet: 2, busy: 5 })).toMatchObject({ new: 7 });
  expect(poolAdvice({ ...seen, value: 5, quiet: 2, busy: 4 })).toBeUndefined();
  expect(poolAdvice({ ...seen, value: 20, quiet: 2, busy: 4 })).toMatchObject({ new: 10 });
  // It keeps all of them open, used or not.
  expect(poolAdvice({ ...seen, value: 5, quiet: 5, busy: 5 })).toBeUndefined();
});

test("a breaker changes one threshold at a time, and none for ejections in outages", () => {
  const calls = fc.nat(2_000);
  const breakers = fc.record({
    inNeedlessPanic: calls,
    inOutagePanic: calls,
    unprotected: calls,
    consecutiveFailures: whole(30),
    usualErrors: fc.constantFrom(0, 0.001, 0.1, 0.3, 0.5, 1),
  });
  fc.assert(
    fc.property(breakers, whole(120), (breaker, seconds) => {
      const failures = failuresAdvice({ ...seen, ...breaker, value: breaker.consecutiveFailures });
      const ejection = ejectionAdvice({ ...seen, ...breaker, value: seconds });
      expect([failures, ejection]).toContain(undefined);
      expect(failures?.new ?? 3).toBeGreaterThanOrEqual(Math.min(3, breaker.consecutiveFailures + 1));
      expect(ejection?.new ?? 10).toBeGreaterThanOrEqual(10);
      if (breaker.inOutagePanic < breaker.inNeedlessPanic) return;
      expect(ejection).toBeUndefined();
      expect(failures?.new ?? 0).toBeLessThan(breaker.consecutiveFailures);
    }),
    options,
  );
});

test("the cache's lifetime grows only if no value changes, and shrinks only while loads are rare", () => {
  const lifetime = (...refreshes: [all: number, changed: number][]) =>
    lifetimeAdvice({ ...seen, samples: 100_000, refreshes: refreshes.map(([all, changed]) => ({ all, changed })) })
      ?.new;
  expect(lifetime([10_000, 20])).toBe(1500);
  expect(lifetime([10_000, 20], [10, 5])).toBeUndefined();
  expect(lifetime([500, 0])).toBeUndefined();
  expect(lifetime([500, 400])).toBe(500);
  expect(lifetime([5_000, 4_000])).toBeUndefined();
});
