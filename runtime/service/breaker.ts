import { circuitBreaker, type CircuitBreakerPolicy, ConsecutiveBreaker, handleWhen } from "cockatiel";
import { metricText } from "../events/metrics";
import { AdaptiveBreaker, type Thresholds } from "./adaptive-breaker";

/** The caller left, or had spent most of the time before it sent the call. That says nothing about the dependency. */
export class CutShortError extends Error {}

export interface Breaker {
  policy: CircuitBreakerPolicy;
  /** The current ones. */
  thresholds: Readonly<Thresholds>;
}

export function breakerOf(configured: Thresholds, isAdaptive: boolean): Breaker {
  const adaptive = isAdaptive ? new AdaptiveBreaker(configured) : undefined;
  const policy = circuitBreaker(
    handleWhen((error) => !(error instanceof CutShortError)),
    {
      halfOpenAfter: adaptive ?? 1_000 * configured.ejectionSeconds,
      breaker: adaptive ?? new ConsecutiveBreaker(configured.consecutiveFailures),
    },
  );
  return { policy, thresholds: adaptive?.thresholds ?? configured };
}

const gauges: [name: string, help: string, valueOf: (breaker: Breaker) => number][] = [
  ["state", "0 closed, 1 open, 2 half-open.", ({ policy }) => policy.state],
  ["consecutive_failures", "Failures in a row that open it.", ({ thresholds }) => thresholds.consecutiveFailures],
  ["ejection_seconds", "Time from its opening to the next probe.", ({ thresholds }) => thresholds.ejectionSeconds],
];

/** In Prometheus' format. */
export function breakerMetrics(all: readonly { breaker: Breaker; labels: string }[]): string {
  if (all.length === 0) return "";
  const texts = gauges.map(([suffix, help, valueOf]) => {
    const samples = all.map(({ breaker, labels }) => [labels, valueOf(breaker)] as const);
    return metricText(`omega_breaker_${suffix}`, help, samples);
  });
  return texts.join("");
}
