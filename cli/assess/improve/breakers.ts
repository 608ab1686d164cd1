import { type Advice, advice, type Setting, smallStep } from "./advice";
import type { Prometheus } from "./prometheus";
import { countOf, daysOf, increase, type Period, quantile, select, to, total } from "./queries";
import type { BreakerSettings } from "./settings";

export const ejections = "envoy_cluster_outlier_detection_ejections_active";

/** Calls to a service, judged ten minutes at a time. */
export interface MeasuredBreaker extends Setting {
  /** Calls that an open breaker refused, in ten minutes in which most calls got through. */
  refusedBriefly: number;
  /** And in the others, which are outages. */
  refusedInOutages: number;
  /** Failed calls in ten minutes in which nearly all failed, and no breaker opened. */
  unprotected: number;
  /** Share of the calls that fail in typical ten minutes, without refused ones. */
  usualErrors: number;
  consecutiveFailures: number;
}

/** Share of calls that a breaker may get wrong. */
const tolerable = 0.001;
/** A run of failures that opens a breaker should be this unlikely while the service is as usual. */
const chance = 1e-5;
/** A breaker is meant to let one or two failures pass. */
const fewestFailures = 3;
/** Proxies look this often whether an ejection is over, so a shorter one gains little. */
const shortestSeconds = 10;

/** Failures in a row that the usual errors don't explain. A service that usually fails is down, and its errors are no noise. */
const unlikelyRun = ({ usualErrors }: MeasuredBreaker): number =>
  usualErrors >= 0.5 ? 0 : Math.ceil(Math.log(chance) / Math.log(usualErrors));

const opensTooOften = ({ refusedBriefly, refusedInOutages, samples }: MeasuredBreaker): boolean =>
  refusedBriefly > tolerable * samples && refusedBriefly > refusedInOutages;

const percent = (share: number): string => `${Number((100 * share).toPrecision(2))} %`;

/** More failures for a breaker that the usual errors open, and fewer for one that stays closed in outages. */
export function failuresAdvice(breaker: MeasuredBreaker): Advice | undefined {
  const { value, samples, refusedBriefly, unprotected, usualErrors } = breaker;
  const wanted = Math.max(fewestFailures, unlikelyRun(breaker));
  if (opensTooOften(breaker)) {
    const effect = `its usual ${percent(usualErrors)} of errors open it less often: it refuses ${percent(refusedBriefly / samples)} of the calls`;
    return unlikelyRun(breaker) > value ? advice(breaker, smallStep(value, wanted), effect) : undefined;
  }
  const effect = `it opens sooner: ${percent(unprotected / samples)} of the calls failed in outages in which it stayed closed`;
  return unprotected > tolerable * samples && wanted < value
    ? advice(breaker, smallStep(value, wanted), effect)
    : undefined;
}

/** Less time for a breaker that short bursts of errors open. */
export function ejectionAdvice(breaker: MeasuredBreaker): Advice | undefined {
  const { value, samples, refusedBriefly, consecutiveFailures } = breaker;
  if (!opensTooOften(breaker) || unlikelyRun(breaker) > consecutiveFailures || value <= shortestSeconds)
    return undefined;
  const effect = `calls get through sooner after short outages: it refuses ${percent(refusedBriefly / samples)} of them`;
  return advice(breaker, smallStep(value, shortestSeconds), effect);
}

export async function measureBreaker(
  prometheus: Prometheus,
  breaker: BreakerSettings,
  key: "consecutiveFailures" | "ejectionSeconds",
  period: Period,
): Promise<MeasuredBreaker | undefined> {
  const { service, path, of, consecutiveFailures } = breaker;
  const requests = (...further: string[]): string =>
    select("istio_requests_total", { reporter: "source", ...to(service) }, ...further);
  const calls = (...further: string[]): string => increase(requests(...further), "", "10m");
  const windowDays = await daysOf(prometheus, increase(requests()), period);
  if (windowDays === undefined) return undefined;
  // UH: the proxy had no healthy replica. That is the breaker's doing only while it has ejected some.
  const noReplica = '"(.+,)?UH(,.+)?"';
  const [refused, sent] = [`response_flags=~${noReplica}`, `response_flags!~${noReplica}`];
  const ejected = `max(max_over_time(${select(ejections, to(service))}[10m]))`;
  const failed = calls(sent, 'response_code=~"5.."');
  const refusedIf = (comparison: string): string =>
    total(`${calls(refused)} ${comparison} ${calls()} / 4 and ${ejected} > 0`, period, "10m");
  const queries = {
    refusedBriefly: refusedIf("<"),
    refusedInOutages: refusedIf(">="),
    unprotected: total(`${failed} > 0.9 * ${calls()} and ${ejected} == 0`, period, "10m"),
    usualErrors: quantile(0.5, `(${failed} or 0 * ${calls()}) / (${calls(sent)} > 0)`, period),
  };
  const [samples, refusedBriefly, refusedInOutages, unprotected, usualErrors = 0] = await Promise.all([
    countOf(prometheus, total(increase(requests()), period)),
    countOf(prometheus, queries.refusedBriefly),
    countOf(prometheus, queries.refusedInOutages),
    countOf(prometheus, queries.unprotected),
    prometheus.value(queries.usualErrors),
  ]);
  return {
    ...{ path: `${path}.${key}`, of, value: breaker[key], consecutiveFailures, windowDays, samples },
    ...{ refusedBriefly, refusedInOutages, unprotected, usualErrors },
    queries: [
      ...(refusedBriefly > 0 ? [queries.refusedBriefly] : []),
      ...(unprotected > 0 ? [queries.unprotected] : []),
      queries.usualErrors,
    ],
  };
}
