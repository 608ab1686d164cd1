import timers from "node:timers/promises";
import type { Redis } from "ioredis";
import type { CacheSettings } from "../../../../runtime/service/settings";

export const cacheSettings = {
  CACHE_HOST: "127.0.0.1",
  CACHE_PORT: 0,
  CACHE_TLS: false,
  CACHE_CLUSTERED: false,
  CACHE_TTL_SECONDS: 60,
  CACHE_STALE_SECONDS: 10,
  CACHE_STALE_IF_ERROR_SECONDS: 60,
  CACHE_LOCK_MILLISECONDS: 5_000,
  CACHE_JITTER_PERCENT: 0,
  CACHE_EARLY_REFRESH: 0,
  CACHE_ORIGIN_TTL_SECONDS: 30,
  CACHE_GENERATION_SECONDS: 5,
  CACHE_JSON_VALUES: true,
  CACHE_BROWSER_CONTROL: "",
  CACHE_EDGE_CONTROL: "",
} satisfies CacheSettings;

/** Stops `Date.now`, until the mocks are restored. @returns a function that advances it by seconds */
export function stopClock(): (seconds: number) => void {
  let now = Date.UTC(2026, 0);
  jest.spyOn(Date, "now").mockImplementation(() => now);
  return (seconds) => {
    now += 1_000 * seconds;
  };
}

/**
 * Like `stopClock`, but a replica that waits for a lock asks again at once. A real pause would last for as many simulated seconds as
 * the machine gets through meanwhile.
 */
export function simulateTime(): (seconds: number) => void {
  jest.spyOn(timers, "setTimeout").mockImplementation(() => timers.setImmediate());
  return stopClock();
}

/** One replica's connection, whose commands fail while it is cut off. It has no events. */
export function connection(client: Redis, isCutOff: () => boolean): Redis {
  return new Proxy(client, {
    get(target, name) {
      if (name === "on") return () => undefined;
      return async (...args: unknown[]) => {
        if (isCutOff()) throw new Error("the store is away");
        return Reflect.apply(Reflect.get(target, name), target, args);
      };
    },
  });
}
