import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { isIP } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { Redis } from "ioredis";
import { dropOldest } from "./bounded";
import { type CacheCounts, CacheMetrics } from "./cache-metrics";
import { missing } from "./missing";
import type { CacheSettings } from "./settings";

interface Entry {
  value: unknown;
  /** Milliseconds since 1970 at which it expires. */
  expires: number;
  /** Milliseconds that loading it took. */
  took: number;
  /** Of its key when the load began. Undefined without the store. */
  generation: string | undefined;
}

/** The right to load a value. Both are undefined without the store. */
interface Claim {
  generation?: string;
  /** Releases the lock. */
  holder?: string;
}

/** One caller's question. */
interface Wanted {
  key: string;
  load: () => Promise<unknown>;
  counts: CacheCounts;
}

interface Copy extends Entry {
  /** When the store was last asked. */
  seen: number;
  /** When its lifetime in this replica's memory ends. */
  heldUntil: number;
  counts: CacheCounts;
}

/** A miss had to wait until the value was loaded. */
type Answer = Entry & { isMiss?: boolean };

const headLength = 32;
/** Milliseconds between two reads while another replica loads the value. */
const pollMilliseconds = 50;
/** Milliseconds after which the store counts as unreachable, so that it can't delay answers. */
const storeMilliseconds = 500;
/** Milliseconds after which a silent connection is replaced. The store behind it may be gone. */
const silentMilliseconds = 5_000;

/**
 * Values that are slow to load. Of all callers in all replicas only one loads an expired value, while the others get the old one.
 * Each replica also has copies of its own. It asks the store only whether they are still valid, and uses them while the store is down.
 */
export class ServiceCache {
  private readonly copies = new Map<string, Copy>();
  private readonly counted = new CacheMetrics();
  /** Running reads, which all callers in this process share. */
  private readonly asking = new Map<string, Promise<Answer>>();
  private readonly loading = new Map<string, Promise<Entry>>();
  /** Keys that the store couldn't forget yet. */
  private readonly unforgotten = new Set<string>();
  private forgotten = 0;

  /** @param prefix of the keys: name and version of the service, because another version may write other values */
  constructor(
    private readonly settings: CacheSettings,
    private readonly prefix: string,
    private readonly store: Redis,
  ) {
    store.on("ready", () => void this.forgetRest().catch(() => undefined));
  }

  /**
   * @param name of such values in the metrics
   * @throws the error of `load`, if there is no older value
   */
  async get<Value>(key: string, load: () => Promise<Value>, name?: string): Promise<Value> {
    const counts = this.counted.of(name);
    const copy = this.copies.get(key);
    const now = Date.now();
    const asksAfter = 1_000 * this.settings.CACHE_GENERATION_SECONDS;
    if (copy !== undefined && now < copy.expires && now < copy.seen + asksAfter) {
      counts.hits += 1;
      return copy.value as Value;
    }
    let isMiss = true;
    try {
      const answer = await once(this.asking, key, () => this.ask({ key, load, counts }, copy));
      isMiss = answer.isMiss === true;
      return answer.value as Value;
    } catch (error) {
      if (copy === undefined) throw error;
      return copy.value as Value;
    } finally {
      counts[isMiss ? "misses" : "hits"] += 1;
      if (isMiss) counts.missSeconds += Math.max(0, Date.now() - now) / 1_000;
    }
  }

  /** In Prometheus' format. */
  get metrics(): string {
    return this.counted.text(this.copies.values());
  }

  /**
   * Makes the present value invalid, also one that is being loaded. Other replicas notice it within some seconds.
   *
   * @throws if the store can't be changed now. It forgets the value as soon as it can
   */
  async forget(key: string): Promise<void> {
    this.forgotten += 1;
    for (const known of [this.copies, this.asking, this.loading]) known.delete(key);
    await this.forgetInStore(key);
  }

  /** Drops this replica's copies. */
  clear(): void {
    this.copies.clear();
  }

  /** Writes, because a replica of the store answers reads too. */
  async check(): Promise<void> {
    await this.store.set(`${this.prefix}:check`, "", "EX", 60);
    await this.forgetRest();
  }

  stop(): void {
    this.store.disconnect();
  }

  private async ask(wanted: Wanted, copy: Copy | undefined): Promise<Answer> {
    const { key } = wanted;
    const { forgotten } = this;
    for (let isMiss = false; ; isMiss = true) {
      const stored = await this.read(key, isMiss ? undefined : copy).catch(() => undefined);
      // Without the store, this replica's copy must do.
      const known = stored === undefined ? copy : stored.entry;
      if (known !== undefined && this.isFresh(known)) return { ...this.keep(wanted, known, forgotten), isMiss };
      const claim: Claim | undefined = stored === undefined ? {} : await this.claim(key, stored.head);
      if (claim !== undefined) {
        // A copy of another generation was forgotten, so its lifetime didn't end it.
        const expiring = known ?? (copy?.generation === claim.generation ? copy : undefined);
        const loading = once(this.loading, key, () => this.load(wanted, claim, expiring));
        if (known === undefined || Date.now() > known.expires + 1_000 * this.settings.CACHE_STALE_SECONDS)
          return { ...(await loading), isMiss: true };
        loading.catch(() => undefined);
      }
      if (known !== undefined) return known;
      await sleep(pollMilliseconds);
    }
  }

  /** Shortly before a value expires, one of many callers loads it early (XFetch), so that it doesn't expire for all at once. */
  private isFresh({ expires, took }: Entry): boolean {
    return Date.now() - this.settings.CACHE_EARLY_REFRESH * took * Math.log(Math.random()) < expires;
  }

  private keep({ key, counts }: Wanted, entry: Entry | Copy, forgotten: number): Entry {
    if (forgotten !== this.forgotten) return entry;
    const seen = Date.now();
    const heldUntil =
      "heldUntil" in entry ? entry.heldUntil : seen + this.lifetimeOf(this.settings.CACHE_ORIGIN_TTL_SECONDS ?? 0);
    this.copies.delete(key);
    this.copies.set(key, { ...entry, seen, heldUntil, counts });
    dropOldest(this.copies);
    return entry;
  }

  /** In milliseconds, with jitter: values that were loaded together expire at different times. */
  private lifetimeOf(seconds: number): number {
    return Math.ceil(1_000 * seconds * (1 - (Math.random() * this.settings.CACHE_JITTER_PERCENT) / 100));
  }

  private async load(wanted: Wanted, { generation, holder }: Claim, expiring: Entry | undefined): Promise<Entry> {
    const { CACHE_TTL_SECONDS: seconds, CACHE_STALE_SECONDS: stale } = this.settings;
    const { forgotten } = this;
    const began = Date.now();
    let toStore: [text: string, milliseconds: number] = ["", 0];
    try {
      const value = await wanted.load();
      const lifetime = this.lifetimeOf(seconds);
      const entry = { expires: Date.now() + lifetime, generation, took: Date.now() - began, value };
      if (generation !== undefined) {
        if (expiring !== undefined) {
          wanted.counts[JSON.stringify(value) === JSON.stringify(expiring.value) ? "unchanged" : "changed"] += 1;
        }
        toStore = [JSON.stringify(entry), Math.ceil(lifetime + 1_000 * stale)];
      }
      return this.keep(wanted, entry, forgotten);
    } finally {
      if (generation !== undefined && holder !== undefined) {
        const keys = this.keysOf(wanted.key);
        await this.store.eval(storeScript, keys.length, ...keys, holder, generation, ...toStore).catch(() => undefined);
      }
    }
  }

  /** @returns also the first characters of the stored text, which has its expiry first. They tell one load from another */
  private async read(key: string, copy: Copy | undefined): Promise<{ entry: Entry | undefined; head: string }> {
    if (this.unforgotten.has(key)) await this.forgetInStore(key);
    const [name] = this.keysOf(key);
    // The copy is used until the next check, so its lifetime must reach that far.
    if (copy !== undefined && Date.now() + 1_000 * this.settings.CACHE_GENERATION_SECONDS <= copy.heldUntil) {
      const start = JSON.stringify({ expires: copy.expires, generation: copy.generation }).replace(/}$/, ',"took"');
      const isSame = (await this.store.getrange(name, 0, start.length - 1)) === start;
      if (isSame) return { entry: copy, head: start.slice(0, headLength) };
    }
    const stored = await this.store.get(name);
    if (stored === null) return { entry: undefined, head: "" };
    return { entry: JSON.parse(stored) as Entry, head: stored.slice(0, headLength) };
  }

  /** @returns undefined if another replica has the lock, or has stored a value since the read */
  private async claim(key: string, head: string): Promise<Claim | undefined> {
    const { CACHE_TTL_SECONDS: seconds, CACHE_STALE_SECONDS: stale, CACHE_LOCK_MILLISECONDS: lock } = this.settings;
    const holder = randomUUID();
    const keys = this.keysOf(key);
    const lifetime = Math.ceil(2 * (seconds + stale));
    try {
      const generation = await this.store.eval(claimScript, keys.length, ...keys, holder, lock, lifetime, head);
      return typeof generation === "string" ? { generation, holder } : undefined;
    } catch {
      return {};
    }
  }

  /** The braces keep them in one slot of a cluster, so that a script can use all. */
  private keysOf(key: string): [value: string, generation: string, lock: string] {
    const name = `${this.prefix}:{:${key}}`;
    return [`${name}:value`, `${name}:generation`, `${name}:lock`];
  }

  private async forgetInStore(key: string): Promise<void> {
    this.unforgotten.delete(key);
    try {
      await this.store.del(this.keysOf(key));
    } catch (error) {
      this.unforgotten.add(key);
      dropOldest(this.unforgotten);
      throw error;
    }
  }

  private async forgetRest(): Promise<void> {
    for (const key of this.unforgotten) await this.forgetInStore(key);
  }
}

/** Callers that come during a running read get its result. */
function once<Result>(all: Map<string, Promise<Result>>, key: string, start: () => Promise<Result>): Promise<Result> {
  const known = all.get(key);
  if (known !== undefined) return known;
  const started = start();
  all.set(key, started);
  const end = () => {
    if (all.get(key) === started) all.delete(key);
  };
  started.then(end, end);
  return started;
}

/**
 * Takes the lock if the value is still the one that was read, and returns the generation. A new generation is the holder's random id,
 * so a deleted one never comes back.
 */
const claimScript = `
if (redis.call("getrange", KEYS[1], 0, ${headLength - 1}) or "") ~= ARGV[4] then return false end
if not redis.call("set", KEYS[3], ARGV[1], "PX", ARGV[2], "NX") then return false end
local generation = redis.call("get", KEYS[2]) or ARGV[1]
redis.call("set", KEYS[2], generation, "EX", ARGV[3])
return generation`;

/** Stores the value unless it was forgotten during the load. Only the holder releases the lock, which may have expired. */
const storeScript = `
if ARGV[3] ~= "" and redis.call("get", KEYS[2]) == ARGV[2] then redis.call("set", KEYS[1], ARGV[3], "PX", ARGV[4]) end
if redis.call("get", KEYS[3]) == ARGV[1] then redis.call("del", KEYS[3]) end`;

export async function connectStore(settings: CacheSettings): Promise<Redis> {
  const { Redis, Cluster } = await import("ioredis").catch(missing("ioredis"));
  const { CACHE_HOST: host, CACHE_PORT: port, CACHE_CA_FILE: authority } = settings;
  // The mesh routes by the server's name (SNI), which ioredis doesn't send by itself. TLS forbids an IP address there.
  const servername = isIP(host) === 0 ? host : undefined;
  const options = {
    username: settings.CACHE_USERNAME,
    password: settings.CACHE_PASSWORD,
    tls: settings.CACHE_TLS ? { ca: authority && readFileSync(authority, "utf8"), servername } : undefined,
    commandTimeout: storeMilliseconds,
    socketTimeout: silentMilliseconds,
    // After a change of roles an old connection still leads to the server that was the primary.
    reconnectOnError: ({ message }: Error) => message.startsWith("READONLY"),
    // The caller has an older value, or loads one.
    enableOfflineQueue: false,
    maxRetriesPerRequest: 0,
  };
  const store = settings.CACHE_CLUSTERED
    ? (new Cluster([{ host, port }], {
        redisOptions: options,
        enableOfflineQueue: false,
        // Certificates have the host's name, not its address.
        dnsLookup: (name, callback) => callback(null, name),
      }) as unknown as Redis)
    : new Redis({ host, port, ...options });
  // The client reconnects by itself, and the health check shows whether it has.
  store.on("error", () => undefined);
  return store;
}
