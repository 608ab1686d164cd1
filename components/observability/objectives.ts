import { applyDefaults, type ArgumentProblem } from "../shared/arguments";
import { Bulkhead } from "../mesh/bulkheads";

/** What a service promises its callers, over any 30 days. */
export interface ServiceObjective {
  /** Name of the service. */
  service: string;
  /** Namespace that it is in. */
  namespace: string;
  /** Class of the service. No rule depends on it. @default standard */
  bulkhead?: Bulkhead;
  /** Percentage of requests that must not fail. From 95 to 99.999. @default 99.9 */
  availabilityPercent?: number;
  /** A request is fast enough if it takes at most this many milliseconds. The mesh measures only these values. @default 1000 */
  latencyMilliseconds?: number;
  /** Percentage of requests that must be fast enough. From 95 to 99.999. @default 99 */
  latencyPercent?: number;
}

/** Bounds of Envoy's default histogram buckets, in milliseconds. SLOs between two of them can't be measured. */
export const latencyBounds = [1, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000, 30_000, 60_000];

/** Below 95 % the fastest alert, at 14.4 times the budget, would need more than 100 % failed requests. */
export const objectiveBounds = [95, 99.999] as const;

export const objectiveDefaults = {
  bulkhead: Bulkhead.Standard,
  availabilityPercent: 99.9,
  latencyMilliseconds: 1000,
  latencyPercent: 99,
};

export function withDefaults(objective: ServiceObjective): Required<ServiceObjective> {
  return applyDefaults(objectiveDefaults, objective);
}

export function objectiveProblems(objectives: readonly ServiceObjective[]): ArgumentProblem[] {
  const [least, most] = objectiveBounds;
  return objectives.flatMap((objective, index) => {
    const path = `objectives[${index}]`;
    const { service, namespace, latencyMilliseconds, ...rest } = withDefaults(objective);
    const problems = (["availabilityPercent", "latencyPercent"] as const)
      .filter((key) => !(rest[key] >= least && rest[key] <= most))
      .map((key) => ({
        path: `${path}.${key}`,
        reason: `is ${rest[key]}, must be from ${least} to ${most}`,
      }));
    if (!latencyBounds.includes(latencyMilliseconds)) {
      const reason = `is ${latencyMilliseconds}, must be one of ${latencyBounds.join(", ")}`;
      problems.push({ path: `${path}.latencyMilliseconds`, reason });
    }
    const first = objectives.findIndex((other) => other.service === service && other.namespace === namespace);
    if (first !== index) {
      problems.push({ path, reason: `"${service}" in "${namespace}" has an SLO already: objectives[${first}]` });
    }
    return problems;
  });
}

/** Share of requests that may fail, from 0 to 1, without rounding errors. */
export function errorBudget(percentThatMustNot: number): number {
  return Number((1 - percentThatMustNot / 100).toFixed(7));
}
