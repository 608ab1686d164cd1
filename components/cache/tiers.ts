import { applyDefaults, type ArgumentProblem, boundsProblems } from "../shared/arguments";
import { withEnums, type WithLiterals } from "../shared/literals";

/** Who may get the same copy of an answer. */
export enum CacheProfile {
  /** Everybody: all four levels keep it. */
  Shared = "shared",
  /** One user or tenant: region and service keep it, and browsers ask each time whether their copy is still valid. */
  Private = "private",
  /** Everybody, at an address that contains the version: browsers and edge keep it for a year. */
  Versioned = "versioned",
}

/** Lifetimes at the four levels of caches. If you set only `edgeSeconds`, no other level keeps a value longer than that. */
export interface TierSettings {
  /** Seconds that browsers keep a response. A purge can't remove it there. At most edgeSeconds. From 0 to 31,536,000. @default 3600 */
  browserSeconds?: number;
  /** Seconds that the edge keeps a response. From 1 to 31,536,000. @default 86,400 */
  edgeSeconds?: number;
  /** Seconds that the region's cache keeps a value. At most edgeSeconds. From 1 to 31,536,000. @default 3600 */
  regionalSeconds?: number;
  /** Seconds that a service keeps a value in its own memory. At most regionalSeconds. From 1 to 31,536,000. @default 300 */
  originSeconds?: number;
  /** Seconds after expiry in which edge and region still return the stale copy while one caller fetches a new one. From 1 to 86,400. @default 60 */
  staleSeconds?: number;
  /**
   * Seconds after expiry in which the edge still returns the stale copy if the service fails. With defaultsVersion 0.6.0 it also
   * limits the library's copy if a load fails. From 0 to 604,800.
   * @default 86,400
   */
  staleIfErrorSeconds?: number;
  /**
   * TTLs in region and service are shortened at random by up to this percentage, so that copies don't all expire at once. From 0 to 50.
   * @default 10
   */
  jitterPercent?: number;
  /**
   * How eagerly a copy is refreshed before it expires (beta of probabilistic early expiration). 0 waits until it has expired. From 0 to 10.
   * @default 1
   */
  earlyRefresh?: number;
  /**
   * Milliseconds for which only one caller may fetch a missing value while the others wait. At most staleSeconds. From 100 to 86,400,000.
   * @default 5000
   */
  lockMilliseconds?: number;
  /** Seconds after which a service checks again what was purged. At most originSeconds. From 1 to 3600. @default 5 */
  generationSeconds?: number;
}

/** What each level does with a profile's answers. Headers, cache rules and settings are all made from this. */
export interface CacheTiers {
  profile: CacheProfile;
  browser: BrowserTier;
  edge: EdgeTier;
  regional: RegionalTier;
  origin: OriginTier;
}

export interface BrowserTier {
  /** 0: the browser asks each time. */
  seconds: number;
  /** Value of the header Cache-Control, which browsers and all other proxies on the way obey. */
  cacheControl: string;
}

export interface EdgeTier {
  /** 0: the edge keeps no copy. */
  seconds: number;
  staleSeconds: number;
  staleIfErrorSeconds: number;
  /** Value of the header Cloudflare-CDN-Cache-Control, which only the edge reads. */
  cacheControl: string;
  rule: EdgeCacheRule;
}

/** Settings of a Cloudflare cache rule. */
export interface EdgeCacheRule {
  cache: boolean;
  edgeTtl?: { mode: "override_origin"; default: number };
  browserTtl?: { mode: "override_origin"; default: number };
  serveStale?: { disableStaleWhileUpdating: boolean };
}

export interface RegionalTier {
  /** Longest lifetime. Jitter only shortens it, so that staleness has a fixed bound. */
  seconds: number;
  /** Shortest lifetime, with all of the jitter. */
  leastSeconds: number;
  /** Seconds for which the store keeps it after that. */
  staleSeconds: number;
  jitterPercent: number;
  earlyRefresh: number;
  lockMilliseconds: number;
}

export interface OriginTier {
  seconds: number;
  leastSeconds: number;
  generationSeconds: number;
}

const year = 31_536_000;

export const tierBounds = {
  browserSeconds: [0, year],
  edgeSeconds: [1, year],
  regionalSeconds: [1, year],
  originSeconds: [1, year],
  staleSeconds: [1, 86_400],
  staleIfErrorSeconds: [0, 604_800],
  jitterPercent: [0, 50],
  lockMilliseconds: [100, 86_400_000],
  generationSeconds: [1, 3600],
} as const;

/** Unlike the others, it needn't be a whole number. */
export const earlyRefreshBounds = [0, 10] as const;

export const defaultTiers: Required<TierSettings> = {
  browserSeconds: 3600,
  edgeSeconds: 86_400,
  regionalSeconds: 3600,
  originSeconds: 300,
  staleSeconds: 60,
  staleIfErrorSeconds: 86_400,
  jitterPercent: 10,
  earlyRefresh: 1,
  lockMilliseconds: 5000,
  generationSeconds: 5,
};

/** Each default is at most what `tierProblems` allows it. */
function filledTiers(settings: TierSettings): Required<TierSettings> {
  const values = applyDefaults(defaultTiers, settings);
  // A bound that is itself out of range has its own error.
  const upTo = (name: keyof TierSettings, bound: number): number =>
    settings[name] ?? (bound >= 1 ? Math.min(defaultTiers[name], bound) : defaultTiers[name]);
  const regionalSeconds = upTo("regionalSeconds", values.edgeSeconds);
  const originSeconds = upTo("originSeconds", regionalSeconds);
  const staleSeconds = upTo("staleSeconds", regionalSeconds);
  return {
    ...values,
    browserSeconds: upTo("browserSeconds", values.edgeSeconds),
    regionalSeconds,
    originSeconds,
    staleSeconds,
    lockMilliseconds: upTo("lockMilliseconds", 1000 * staleSeconds),
    generationSeconds: upTo("generationSeconds", originSeconds),
  };
}

/** Lifetimes of a profile at the four levels. */
export function cacheTiers(name: WithLiterals<CacheProfile>, settings: TierSettings = {}): CacheTiers {
  const profile = withEnums<CacheProfile>(name);
  const values = filledTiers(settings);
  const { regionalSeconds, originSeconds, staleSeconds, jitterPercent, generationSeconds } = values;
  const least = (seconds: number) => Math.floor(seconds * (1 - jitterPercent / 100));
  return {
    profile,
    ...browserAndEdgeTiers(profile, values),
    regional: {
      seconds: regionalSeconds,
      leastSeconds: least(regionalSeconds),
      staleSeconds,
      jitterPercent,
      earlyRefresh: values.earlyRefresh,
      lockMilliseconds: values.lockMilliseconds,
    },
    origin: { seconds: originSeconds, leastSeconds: least(originSeconds), generationSeconds },
  };
}

/**
 * Only the edge gets a header with the edge's lifetime: an `s-maxage` or `stale-while-revalidate` for everybody would also be
 * obeyed by browsers and by proxies that nobody can purge.
 */
function browserAndEdgeTiers(
  profile: CacheProfile,
  values: Required<TierSettings>,
): Pick<CacheTiers, "browser" | "edge"> {
  if (profile === CacheProfile.Private) {
    return {
      browser: { seconds: 0, cacheControl: "private, no-cache" },
      edge: { seconds: 0, staleSeconds: 0, staleIfErrorSeconds: 0, cacheControl: "no-store", rule: { cache: false } },
    };
  }
  const isVersioned = profile === CacheProfile.Versioned;
  const seconds = isVersioned ? year : values.edgeSeconds;
  const browserSeconds = isVersioned ? year : values.browserSeconds;
  const { staleSeconds, staleIfErrorSeconds } = values;
  const edge = [
    `public, max-age=${seconds}`,
    `stale-while-revalidate=${staleSeconds}`,
    `stale-if-error=${staleIfErrorSeconds}`,
  ];
  return {
    browser: {
      seconds: browserSeconds,
      cacheControl: `public, max-age=${browserSeconds}, ${isVersioned ? "immutable" : "must-revalidate"}`,
    },
    edge: {
      seconds,
      staleSeconds,
      staleIfErrorSeconds,
      cacheControl: edge.join(", "),
      rule: {
        cache: true,
        edgeTtl: { mode: "override_origin", default: seconds },
        browserTtl: { mode: "override_origin", default: browserSeconds },
        serveStale: { disableStaleWhileUpdating: false },
      },
    },
  };
}

/**
 * Lifetimes must fit together. Browsers can't be purged, so they keep a copy no longer than the edge. And each level keeps it no
 * longer than the level that asks it, so that a refresh brings something newer.
 */
export function tierProblems(path: string, settings: TierSettings): ArgumentProblem[] {
  const values = filledTiers(settings);
  const { browserSeconds, edgeSeconds, regionalSeconds, originSeconds } = values;
  const { staleSeconds, lockMilliseconds, generationSeconds, earlyRefresh } = values;
  const at = (field: string) => `${path}.${field}`;
  const problems = boundsProblems(`${path}.`, values, tierBounds);
  const [least, most] = earlyRefreshBounds;
  if (!(earlyRefresh >= least && earlyRefresh <= most)) {
    problems.push({ path: at("earlyRefresh"), reason: `is ${earlyRefresh}, must be from ${least} to ${most}` });
  }
  const atMost = (field: string, value: number, [than, bound]: [string, number], why: string) => {
    if (!(value > bound)) return;
    problems.push({ path: at(field), reason: `is ${value}, must be at most ${than}, which is ${bound}: ${why}` });
  };
  const edge: [string, number] = ["edgeSeconds", edgeSeconds];
  const regional: [string, number] = ["regionalSeconds", regionalSeconds];
  atMost("browserSeconds", browserSeconds, edge, "no purge reaches a browser, and the edge's copy can be purged");
  atMost("regionalSeconds", regionalSeconds, edge, "the edge would ask again and get the copy that it had");
  atMost("originSeconds", originSeconds, regional, "a service would keep what the region has dropped");
  atMost("staleSeconds", staleSeconds, regional, "copies would be expired for longer than they were fresh");
  atMost(
    "lockMilliseconds",
    lockMilliseconds,
    ["staleSeconds in milliseconds", 1000 * staleSeconds],
    "a caller that died with the lock would leave the others with nothing to answer",
  );
  atMost(
    "generationSeconds",
    generationSeconds,
    ["originSeconds", originSeconds],
    "a service's copy would be over before it learns of a purge",
  );
  return problems;
}
