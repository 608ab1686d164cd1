import type { Invocation, KeyValueStore } from "./bindings";
import { Memory } from "./memory";

/** A store failed, and there is no older value. */
export class StoreUnavailable extends Error {}

/** Reads a key-value store, with a cache in the isolate's memory. */
export class Lookup<Value> {
  private readonly known: Memory<{ value: Value | null; until: number }>;
  private readonly reading = new Set<string>();

  /**
   * @param seconds for which a value is used without reading again, also the fact that there is none
   * @param most number of keys
   * @param cacheTtl seconds for which the data centre keeps a value too. Default: Cloudflare's 60
   */
  constructor(
    private readonly seconds: number,
    most: number,
    private readonly cacheTtl?: number,
  ) {
    this.known = new Memory(most);
  }

  /**
   * An expired value is still returned for as long again as it was valid, and read anew in the background. Nobody waits for
   * the store except the first reader, and the first one after a pause.
   *
   * @returns null if the store has no such key
   * @throws StoreUnavailable if the store fails and nothing is known
   */
  async get(store: KeyValueStore, key: string, { waitUntil }: Pick<Invocation, "waitUntil">): Promise<Value | null> {
    const now = Date.now();
    const fresh = this.known.get(key, now);
    if (fresh !== undefined) return fresh.value;
    const last = this.known.last(key);
    if (last === undefined) return this.load(store, key);
    if (now > last.until + 1000 * this.seconds) {
      // If the store fails, an old value is better than none.
      return this.load(store, key).catch(() => last.value);
    }
    if (!this.reading.has(key)) {
      this.reading.add(key);
      // After a failure the next request reads the store again.
      waitUntil(
        this.load(store, key)
          .catch(() => undefined)
          .finally(() => this.reading.delete(key)),
      );
    }
    return last.value;
  }

  private async load(store: KeyValueStore, key: string): Promise<Value | null> {
    const { cacheTtl } = this;
    const value = await store
      .get<Value>(key, cacheTtl === undefined ? "json" : { type: "json", cacheTtl })
      .catch((error: unknown) => {
        throw new StoreUnavailable(`${key}: ${String(error)}`);
      });
    const until = Date.now() + 1000 * this.seconds;
    this.known.set(key, { value, until }, until);
    return value;
  }
}
