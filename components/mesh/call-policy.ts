import { applyDefaults, type ArgumentProblem, boundsProblems } from "../shared/arguments";
import { type Bulkhead, concurrencyBounds, defaultTimeoutMilliseconds } from "./bulkheads";
import type { HttpRoute } from "./istio";

/** Time limits and retries for calls of one class to one host. */
export interface CallPolicyArgs {
  /** Class of these calls. Each class has its own connections, so that a slow one doesn't hold up the others. */
  bulkhead: Bulkhead;
  /** Calls that one replica of the caller has in flight. Further ones wait. From 1 to 10,000. @default 20 critical, 10 standard, 5 background */
  maxConcurrentCalls?: number;
  /** Milliseconds for queue, all tries and the answer. @default 2,000 critical, 5,000 standard, 60,000 background */
  timeoutMilliseconds?: number;
  /** Most retries of a failed call. From 0 to 5. @default 2 */
  retries?: number;
  /** Timeout in milliseconds for each try. From 10 to 600,000. @default equal parts of the timeout if idempotent, otherwise all of it */
  perTryMilliseconds?: number;
  /** true: the call has the same effect if it arrives twice. Only then is it retried after a timeout or an error. @default false */
  idempotent?: boolean;
}

export interface CallPolicy extends Required<Omit<CallPolicyArgs, "perTryMilliseconds" | "maxConcurrentCalls">> {
  /** Undefined: a slow call isn't repeated, so one try may take the whole timeout. */
  perTryMilliseconds: number | undefined;
}

export const callDefaults = { retries: 2, idempotent: false };
const callMilliseconds = [10, 600_000] as const;
export const callBounds = {
  timeoutMilliseconds: callMilliseconds,
  maxConcurrentCalls: concurrencyBounds,
  retries: [0, 5],
  perTryMilliseconds: callMilliseconds,
} as const;

export function callPolicy(args: CallPolicyArgs): CallPolicy {
  const { bulkhead, retries, idempotent } = applyDefaults(callDefaults, args);
  const timeoutMilliseconds = args.timeoutMilliseconds ?? defaultTimeoutMilliseconds(bulkhead);
  const share = idempotent && retries > 0 ? Math.floor(timeoutMilliseconds / (retries + 1)) : undefined;
  return { bulkhead, timeoutMilliseconds, retries, idempotent, perTryMilliseconds: args.perTryMilliseconds ?? share };
}

export function callPolicyProblems(args: CallPolicyArgs, path: string): ArgumentProblem[] {
  const { timeoutMilliseconds, retries, perTryMilliseconds } = callPolicy(args);
  const problems = boundsProblems(`${path}.`, { ...args, timeoutMilliseconds }, callBounds);
  const needed = (perTryMilliseconds ?? 0) * (retries + 1);
  if (needed > timeoutMilliseconds) {
    const reason = `is ${timeoutMilliseconds}, must be at least ${needed}: ${retries + 1} tries of ${perTryMilliseconds} ms`;
    problems.push({ path: `${path}.timeoutMilliseconds`, reason });
  }
  return problems;
}

/** Errors before a request reached the service, which can always be repeated. The headers are in `unreachedPatches`. */
export const unreached = ["connect-failure", "refused-stream", "reset-before-request", "retriable-headers"];
/**
 * Errors after which the service may have done the work: `unavailable` and `cancelled` are gRPC statuses that a service itself
 * can answer.
 */
const doubtful = ["gateway-error", "reset", "unavailable", "cancelled"];

/** Timeout and retries of a route. By default Istio has no timeout. */
export function timeBounds(policy: CallPolicy): Pick<HttpRoute, "timeout" | "retries"> {
  const { timeoutMilliseconds, retries, perTryMilliseconds, idempotent } = policy;
  const retryOn = [...unreached, ...(idempotent ? doubtful : [])].join(",");
  return {
    timeout: `${timeoutMilliseconds}ms`,
    retries:
      retries === 0
        ? { attempts: 0 }
        : {
            attempts: retries,
            retryOn,
            perTryTimeout: perTryMilliseconds === undefined ? undefined : `${perTryMilliseconds}ms`,
          },
  };
}

/**
 * Timeouts when hosts are tried one after the other: the first one has t, fallback i has (i + 2) × t, because a fallback may be
 * slower. The mesh enforces each of them, and the caller tries the hosts in turn.
 */
export function escalation(primaryMilliseconds: number, fallbacks: number): number[] {
  return [1, ...Array.from({ length: fallbacks }, (_, index) => index + 2)].map(
    (factor) => factor * primaryMilliseconds,
  );
}
