import { circuitBreaker, type CircuitBreakerPolicy, ConsecutiveBreaker, handleWhen } from "cockatiel";
import { AdaptiveBreaker, type Thresholds } from "./adaptive-breaker";
import { CallerGoneError } from "./errors";

export interface Breaker {
  policy: CircuitBreakerPolicy;
  /** The current ones. */
  thresholds: Readonly<Thresholds>;
}

export function breakerOf(configured: Thresholds, isAdaptive: boolean): Breaker {
  const adaptive = isAdaptive ? new AdaptiveBreaker(configured) : undefined;
  const policy = circuitBreaker(
    handleWhen((error) => !(error instanceof CallerGoneError)),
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
  const lines = gauges.flatMap(([suffix, help, valueOf]) => {
    const name = `omega_breaker_${suffix}`;
    const samples = all.map(({ breaker, labels }) => `${name}{${labels}} ${valueOf(breaker)}`);
    return [`# HELP ${name} ${help}`, `# TYPE ${name} gauge`, ...samples];
  });
  return `${lines.join("\n")}\n`;
}
