import { type Advice, advice, type Setting, smallStep } from "./advice";
import type { Prometheus } from "./prometheus";
import { countOf, daysOf, increase, type Period, quantile, select, to, total } from "./queries";
import type { BreakerSettings, Place } from "./settings";

export const ejections = "envoy_cluster_outlier_detection_ejections_active";
export const endpoints = "envoy_cluster_membership_total";

/** Calls to a service, judged ten minutes at a time. */
export interface MeasuredBreaker extends Setting {
  /** Calls in panic mode, where no bad replica is isolated, in ten minutes in which most calls succeeded. */
  inNeedlessPanic: number;
  /** And in the others, which are outages. */
  inOutagePanic: number;
  /** Failed calls in ten minutes in which nearly all failed, and no breaker opened. */
  unprotected: number;
  /** Share of the calls that fail in typical ten minutes, of those that found a replica. */
  usualErrors: number;
  consecutiveFailures: number;
}

/** Share of calls that a breaker may get wrong. */
const tolerable = 0.001;
/** A service that fails this share of its calls is down. */
const outageErrors = 0.5;
/** A run of failures that opens a breaker should be this unlikely while the service is as usual. */
const chance = 1e-5;
/** A breaker is meant to let one or two failures pass. */
const fewestFailures = 3;
/** Proxies look this often whether an ejection is over, so a shorter one gains little. */
const shortestSeconds = 10;

/** Failures in a row that the usual errors don't explain. A service that usually fails is down, and its errors are no noise. */
const unlikelyRun = ({ usualErrors }: MeasuredBreaker): number =>
  usualErrors >= outageErrors ? 0 : Math.ceil(Math.log(chance) / Math.log(usualErrors));

const opensTooOften = ({ inNeedlessPanic, inOutagePanic, samples }: MeasuredBreaker): boolean =>
  inNeedlessPanic > tolerable * samples && inNeedlessPanic > inOutagePanic;

const percent = (share: number): string => `${Number((100 * share).toPrecision(2))} %`;

/** More failures for a breaker that the usual errors open, and fewer for one that stays closed in outages. */
export function failuresAdvice(breaker: MeasuredBreaker): Advice | undefined {
  const { value, samples, inNeedlessPanic, unprotected, usualErrors } = breaker;
  const wanted = Math.max(fewestFailures, unlikelyRun(breaker));
  if (opensTooOften(breaker)) {
    const effect = `its usual ${percent(usualErrors)} of errors open it less often: most replicas were ejected during ${percent(inNeedlessPanic / samples)} of the calls`;
    return unlikelyRun(breaker) > value ? advice(breaker, smallStep(value, wanted), effect) : undefined;
  }
  const effect = `it opens sooner: ${percent(unprotected / samples)} of the calls failed in outages in which it stayed closed`;
  return unprotected > tolerable * samples && wanted < value
    ? advice(breaker, smallStep(value, wanted), effect)
    : undefined;
}

/** Less time for a breaker that short bursts of errors open. */
export function ejectionAdvice(breaker: MeasuredBreaker): Advice | undefined {
  const { value, samples, inNeedlessPanic, consecutiveFailures } = breaker;
  if (!opensTooOften(breaker) || unlikelyRun(breaker) > consecutiveFailures || value <= shortestSeconds)
    return undefined;
  const effect = `replicas return sooner after short outages: most were ejected during ${percent(inNeedlessPanic / samples)} of the calls`;
  return advice(breaker, smallStep(value, shortestSeconds), effect);
}

/**
 * Average share of the replicas that a proxy had ejected, in ten minutes in which it ejected more than half at once. Fewer
 * ejections don't count, because a breaker is meant to isolate single replicas.
 */
function shareEjectedInPanic(service: Place): string {
  const ejected = `${select(ejections, to(service))}[10m]`;
  const replicas = `max_over_time(${select(endpoints, to(service))}[10m])`;
  return `max(avg_over_time(${ejected}) / ${replicas} and max_over_time(${ejected}) > ${replicas} / 2)`;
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
  // A call with the flag UH found no ready replica, so no breaker counts its failure.
  const sent = 'response_flags!~"(.+,)?UH(,.+)?"';
  const serverError = 'response_code=~"5.."';
  const ejected = `max(max_over_time(${select(ejections, to(service))}[10m]))`;
  const failed = calls(sent, serverError);
  const inPanic = `${calls()} * ${shareEjectedInPanic(service)}`;
  const isOutage = `${calls(serverError)} >= ${outageErrors} * ${calls()}`;
  const queries = {
    inNeedlessPanic: total(`${inPanic} unless ${isOutage}`, period, "10m"),
    inOutagePanic: total(`${inPanic} and ${isOutage}`, period, "10m"),
    unprotected: total(`${failed} > 0.9 * ${calls()} and ${ejected} == 0`, period, "10m"),
    usualErrors: quantile(0.5, `(${failed} or 0 * ${calls()}) / (${calls(sent)} > 0)`, period),
  };
  const [samples, inNeedlessPanic, inOutagePanic, unprotected, usualErrors = 0] = await Promise.all([
    countOf(prometheus, total(increase(requests()), period)),
    countOf(prometheus, queries.inNeedlessPanic),
    countOf(prometheus, queries.inOutagePanic),
    countOf(prometheus, queries.unprotected),
    prometheus.value(queries.usualErrors),
  ]);
  return {
    path: `${path}.${key}`,
    of,
    value: breaker[key],
    consecutiveFailures,
    windowDays,
    samples,
    inNeedlessPanic,
    inOutagePanic,
    unprotected,
    usualErrors,
    queries: [
      ...(inNeedlessPanic > 0 ? [queries.inNeedlessPanic] : []),
      ...(unprotected > 0 ? [queries.unprotected] : []),
      queries.usualErrors,
    ],
  };
}
