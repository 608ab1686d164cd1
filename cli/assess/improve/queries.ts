import type { Prometheus } from "./prometheus";
import type { Place } from "./settings";

export const daySeconds = 86_400;

/** Whole days, in UTC. */
export interface Period {
  days: number;
  /** Seconds since 1970. */
  end: number;
}

export const dateOf = (seconds: number): string => new Date(seconds * 1000).toISOString().slice(0, 10);

export type Labels = Record<string, string>;

const matchers = (labels: Labels): string[] => Object.entries(labels).map(([name, value]) => `${name}="${value}"`);
export const select = (metric: string, labels: Labels, ...further: string[]): string =>
  `${metric}{${[...matchers(labels), ...further].join(", ")}}`;

/** A proxy's own labels are the caller's, and these are the callee's. */
export const to = ({ namespace, name }: Place): Labels => ({
  destination_service_namespace: namespace,
  destination_service_name: name,
});

/** Labels of what a service's pods report. */
export const ownOf = ({ namespace, name }: Place): Labels => ({ namespace, service: name });
export const from = (caller: Place): Labels => ({ reporter: "source", ...ownOf(caller) });

type Step = "1h" | "10m";

/**
 * Evaluates step by step, so that Prometheus needs only an hour of a series in memory. The query contains its time, so it has the
 * same result tomorrow.
 */
const over = (step: Step, expression: string, { days, end }: Period): string =>
  `(${expression})[${days}d:${step}] @ ${end}`;
export const total = (expression: string, period: Period, step: Step = "1h"): string =>
  `sum_over_time(${over(step, expression, period)})`;
export const most = (expression: string, period: Period): string => `max_over_time(${over("1h", expression, period)})`;
export const quantile = (share: number, expression: string, period: Period): string =>
  `quantile_over_time(${share}, ${over("10m", expression, period)})`;

export const increase = (selected: string, by = "", step: Step = "1h"): string =>
  `sum${by}(increase(${selected}[${step}]))`;

/** Days on which an expression has values. Undefined if there are none. */
export async function daysOf(prometheus: Prometheus, expression: string, period: Period): Promise<number | undefined> {
  const hours = await prometheus.value(`count_over_time(${over("1h", expression, period)})`);
  return hours === undefined ? undefined : hours / 24;
}

/** Result of a query that counts. */
export const countOf = async (prometheus: Prometheus, query: string): Promise<number> =>
  Math.round((await prometheus.value(query)) ?? 0);
