import { sum } from "../values";
import { type Advice, advice, type Setting, smallStep, type Suggestion, suggestion } from "./advice";
import type { Prometheus, Sample } from "./prometheus";
import { countOf, daysOf, increase, most, type Period, select, total } from "./queries";
import type { CacheUser, LifetimeSettings } from "./settings";

/** From the library's counters. `samples` are reads. */
export interface MeasuredLifetime extends Setting {
  /** For each service and name: loads of values whose lifetime ended, and those that found another value. */
  refreshes: { all: number; changed: number }[];
}

/** Fewer loads say little about a value. */
const fewestLoads = 100;

/**
 * The lifetime is the same for all values of the stack. So it grows only if none of them changes, and shrinks only while loads are
 * rare.
 */
export function lifetimeAdvice(cache: MeasuredLifetime): Advice | undefined {
  const { value, samples, refreshes } = cache;
  const [all, changed] = [sum(refreshes.map((each) => each.all)), sum(refreshes.map((each) => each.changed))];
  if (all < fewestLoads) return undefined;
  if (all >= 0.05 * samples && refreshes.every((each) => each.changed <= 0.01 * each.all)) {
    const effect = `fewer loads: ${Math.round((100 * all) / samples)} % of the reads load a value again, and hardly any has changed`;
    return advice(cache, smallStep(value, Infinity), effect);
  }
  if (all < 0.01 * samples && changed >= 0.5 * all) {
    const effect = `newer values: ${Math.round((100 * changed) / all)} % had changed by the time they expired`;
    return advice(cache, smallStep(value, 1), effect);
  }
  return undefined;
}

const ofUsers = (metric: string, users: readonly CacheUser[], ...further: string[]): string => {
  const anyOf = (key: "name" | "namespace"): string => [...new Set(users.map(({ service }) => service[key]))].join("|");
  return select(
    `omega_cache_${metric}`,
    {},
    `namespace=~"${anyOf("namespace")}"`,
    `service=~"${anyOf("name")}"`,
    ...further,
  );
};

const byName = " by (service, name) ";

/** Value of the series with the same service and name. */
const beside = ({ labels }: Sample, others: readonly Sample[]): number =>
  others.find((each) => each.labels.service === labels.service && each.labels.name === labels.name)?.value ?? 0;

export async function measureLifetime(
  prometheus: Prometheus,
  { path, of, seconds }: LifetimeSettings,
  users: readonly CacheUser[],
  period: Period,
): Promise<MeasuredLifetime | undefined> {
  const reads = increase(ofUsers("reads_total", users));
  const windowDays = await daysOf(prometheus, reads, period);
  if (windowDays === undefined) return undefined;
  const loads = (...further: string[]): string =>
    total(increase(ofUsers("refreshes_total", users, ...further), byName), period);
  const queries = [loads('result="changed"'), loads(), total(reads, period)] as const;
  const [changed, all, samples] = await Promise.all([
    prometheus.query(queries[0]),
    prometheus.query(queries[1]),
    countOf(prometheus, queries[2]),
  ]);
  const refreshes = all.map((each) => ({ all: each.value, changed: beside(each, changed) }));
  return { path, of, value: seconds, queries: [...queries], windowDays, samples, refreshes };
}

/** A value is worth preloading if this share of its reads wait this long for it, and if it has no more keys. */
const preloading = { missShare: 0.01, waitSeconds: 0.1, keys: 1_000 };

/** Names of a service's values for which callers often wait, and that have few enough keys to load them all. */
export async function valuesToPreload(prometheus: Prometheus, user: CacheUser, period: Period): Promise<Suggestion[]> {
  const counted = (metric: string, ...further: string[]): string =>
    total(increase(ofUsers(metric, [user], ...further), byName), period);
  const queries = [
    counted("reads_total", 'result="miss"'),
    counted("reads_total"),
    counted("miss_seconds_total"),
    most(`max${byName}(${ofUsers("keys", [user])})`, period),
  ];
  const [misses = [], ...others] = await Promise.all(queries.map((query) => prometheus.query(query)));
  const found: Suggestion[] = [];
  for (const missed of misses) {
    const [reads = 0, seconds = 0, keys = 0] = others.map((samples) => beside(missed, samples));
    const [share, wait] = [missed.value / reads, seconds / missed.value];
    const isSlow = missed.value >= fewestLoads && share >= preloading.missShare && wait >= preloading.waitSeconds;
    if (!isSlow || keys > preloading.keys) continue;
    const windowDays = (await daysOf(prometheus, increase(ofUsers("reads_total", [user])), period)) ?? 0;
    const text =
      `preload the cached values "${String(missed.labels.name)}", up to ${keys} keys: ` +
      `${Math.round(100 * share)} % of their reads wait ${Math.round(1_000 * wait)} ms for a load`;
    found.push(suggestion({ path: user.path, of: user.of, queries, windowDays, samples: Math.round(reads) }, text));
  }
  return found;
}
