import { metricText } from "../events/metrics";

/** Each name adds series to every replica. */
const maxNames = 50;
const validName = /^[\w.-]{1,63}$/;

const nothing = { hits: 0, misses: 0, missSeconds: 0, changed: 0, unchanged: 0, storeDown: 0, loadFailed: 0 };

/** What happened to the cached values of one name. */
export type CacheCounts = typeof nothing & { readonly name: string };

/** Counts by the names that the code gives its values. Keys are never labels, because they hold tenants and ids. */
export class CacheMetrics {
  private readonly byName = new Map<string, CacheCounts>();

  /** Names that can't be labels, and those past the limit, count as `other`. */
  of(given = "unnamed"): CacheCounts {
    const known = this.byName.get(given);
    if (known !== undefined) return known;
    const name = validName.test(given) && this.byName.size < maxNames ? given : "other";
    const counts = this.byName.get(name) ?? { name, ...nothing };
    this.byName.set(name, counts);
    return counts;
  }

  /**
   * In Prometheus' format.
   *
   * @param copies the values in this replica's memory
   */
  text(copies: Iterable<{ counts: CacheCounts }>): string {
    const all = [...this.byName.values()];
    if (all.length === 0) return "";
    const keys = new Map<CacheCounts, number>();
    for (const { counts } of copies) keys.set(counts, (keys.get(counts) ?? 0) + 1);
    const metric = (suffix: string, help: string, values: (counts: CacheCounts) => Record<string, number>): string => {
      const samples = all.flatMap((counts) =>
        Object.entries(values(counts)).map(
          ([result, value]) => [`name="${counts.name}"${result === "" ? "" : `,result="${result}"`}`, value] as const,
        ),
      );
      return metricText(`omega_cache_${suffix}`, help, samples);
    };
    return [
      metric("reads_total", "Reads. A miss waits for a load.", ({ hits, misses }) => ({ hit: hits, miss: misses })),
      metric("miss_seconds_total", "Time that misses waited.", ({ missSeconds }) => ({ "": missSeconds })),
      metric("refreshes_total", "Loads of expiring values.", ({ changed, unchanged }) => ({ changed, unchanged })),
      metric("stale_total", "Reads that got an older copy because of an outage.", (counts) => ({
        store_down: counts.storeDown,
        load_failed: counts.loadFailed,
      })),
      metric("keys", "Keys in this replica's memory.", (counts) => ({ "": keys.get(counts) ?? 0 })),
    ].join("");
  }
}
