import { applyDefaults } from "../shared/arguments";
import type { OutlierDetection } from "./istio";

/** When a caller's proxy stops sending requests to an endpoint. */
export interface BreakerArgs {
  /** Failures in a row (5xx, refused connections, resets, timeouts) after which a replica gets no more calls. From 1 to 1000. @default 5 */
  consecutiveFailures?: number;
  /** Seconds until it gets calls again. They are multiplied by how often this has happened. From 1 to 3600. @default 30 */
  ejectionSeconds?: number;
}

export const breakerDefaults = { consecutiveFailures: 5, ejectionSeconds: 30 };
export const breakerBounds = { consecutiveFailures: [1, 1000], ejectionSeconds: [1, 3600] } as const;

export const filledBreaker = (args: BreakerArgs): Required<BreakerArgs> => applyDefaults(breakerDefaults, args);

/** May leave no endpoint, which suits only a host that its callers can do without. Istio's default is 10 %, which is none of two. */
export function outlierDetection(args: BreakerArgs): OutlierDetection {
  const { consecutiveFailures, ejectionSeconds } = filledBreaker(args);
  return {
    consecutive5xxErrors: consecutiveFailures,
    interval: "10s",
    baseEjectionTime: `${ejectionSeconds}s`,
    maxEjectionPercent: 100,
  };
}

/**
 * Always leaves at least half of the endpoints. If more than half fail, the cause is an overload, a broken path or a lost store,
 * and all endpoints get requests again: Envoy's panic mode. `maxEjectionPercent: 50` would halve an overloaded service instead,
 * because a full replica's refusals and timeouts count as failures.
 */
export function minorityOutlierDetection(args: BreakerArgs): OutlierDetection {
  return { ...outlierDetection(args), minHealthPercent: 50 };
}
