/**
 * What measurements of a running system say about the settings of its stack file. These functions only compute: measuring is
 * elsewhere.
 */

/** How a number was measured. */
export interface Evidence {
  /** PromQL queries. The new value comes from the first one. */
  queries: string[];
  windowDays: number;
  /** Number of requests or calls in this time. */
  samples: number;
}

export interface Advice extends Evidence {
  /** Path in the stack file, e.g. `services[1].dependencies[0].timeoutMilliseconds`. */
  path: string;
  /** Subject of the setting, e.g. `cart → catalog`. */
  of: string;
  old: number;
  new: number;
  effect: string;
  /** Whether there were too few measurements to act on. */
  isPreliminary: boolean;
}

export const enough = { days: 7, samples: 10_000 };

export const isPreliminary = ({ windowDays, samples }: Omit<Evidence, "queries">): boolean =>
  windowDays < enough.days || samples < enough.samples;

/** Advice that is no number of the stack file, so that the patch doesn't have it. */
export interface Suggestion extends Evidence, Pick<Advice, "path" | "of" | "isPreliminary"> {
  /** What to do, and why. */
  text: string;
}

export function suggestion(about: Omit<Setting, "value">, text: string): Suggestion {
  const rounded = { ...about, windowDays: Math.round(about.windowDays) };
  return { ...rounded, text, isPreliminary: isPreliminary(rounded) };
}

export function advice(setting: Setting, value: number, effect: string): Advice | undefined {
  const { path, of, value: old, queries, windowDays, samples } = setting;
  if (value === old) return undefined;
  return { path, of, old, new: value, effect, queries, windowDays, samples, isPreliminary: isPreliminary(setting) };
}

/** A setting with its measurements. */
export interface Setting extends Evidence {
  path: string;
  of: string;
  value: number;
}

/** Changes a value by half of it at most, so that the measurements show each change before the next one. */
export const smallStep = (old: number, wanted: number): number =>
  Math.min(Math.max(wanted, Math.ceil(old / 2)), Math.max(old + 1, Math.floor(old * 1.5)));

export interface MeasuredTimeout extends Setting {
  /** Milliseconds within which 99.9 % of the answers came, not counting missing ones. */
  p999: number;
  /** Tries that share the timeout equally. An answer must fit into one of them. */
  tries: number;
  /** Share of calls that ended at the timeout, from 0 to 1. */
  ended: number;
  /** Whether the called service refuses or queues calls, or has no CPU left. */
  isCalleeOverloaded: boolean;
}

const tolerableTimeouts = 0.001;

/**
 * Raises a timeout that ends calls too early, and lowers one that only makes callers wait. An overloaded service never gets a
 * longer one, because that would add waiting calls.
 */
export function timeoutAdvice(call: MeasuredTimeout): Advice | undefined {
  // One and a half times the slowest useful answer, in tens of milliseconds.
  const wanted = Math.max(10, Math.ceil((call.p999 * call.tries * 1.5) / 10) * 10);
  const cutsOff = call.ended > tolerableTimeouts;
  if (cutsOff && wanted > call.value && !call.isCalleeOverloaded) {
    const share = (100 * call.ended).toPrecision(2);
    return advice(call, smallStep(call.value, wanted), `answers arrive that are cut off now: ${share} % of the calls`);
  }
  if (!cutsOff && wanted * 2 < call.value) {
    return advice(call, smallStep(call.value, wanted), "callers wait less for an answer that won't come");
  }
  return undefined;
}

export interface MeasuredRetries extends Setting {
  /** Number of tries after the first one. */
  repeated: number;
  /** Number of those that succeeded. */
  successful: number;
}

/** Retries that rarely help only add load. */
export function retryAdvice(call: MeasuredRetries): Advice | undefined {
  if (call.value === 0 || call.repeated < 100 || call.successful / call.repeated >= 0.1) return undefined;
  const spared = Math.round((100 * call.repeated) / Math.max(1, call.samples));
  return advice(call, call.value - 1, `up to ${spared} % fewer calls, of which hardly any succeeded`);
}

export interface MeasuredReplicas extends Setting {
  /** Replicas in the quietest and in the busiest twentieth of the time. */
  quiet: number;
  busy: number;
}

/**
 * Advice for the minimum. If more replicas always run, they should be there from the start, so that a failed one matters less.
 * Scaling to zero stays: it costs nothing while the service is busy.
 */
export const minReplicasAdvice = (service: MeasuredReplicas): Advice | undefined =>
  service.value > 0 && service.quiet > service.value
    ? advice(service, smallStep(service.value, service.quiet), "no wait for replicas that are always needed")
    : undefined;

/** Advice for the maximum. If the service reaches it, it can't grow further. */
export const maxReplicasAdvice = (service: MeasuredReplicas): Advice | undefined =>
  service.busy >= service.value
    ? advice(service, smallStep(service.value, Math.ceil(service.busy * 1.5)), "room for the busiest hours")
    : undefined;

export interface MeasuredPool extends Setting {
  /** Open connections of a replica in the quietest and in the busiest twentieth of the time. */
  quiet: number;
  busy: number;
}

/**
 * Advice for a replica's connections: as many as it opens, and a quarter more. A pool that always keeps all of them open doesn't
 * show its need.
 */
export function poolAdvice(pool: MeasuredPool): Advice | undefined {
  const wanted = Math.max(1, Math.ceil(pool.busy * 1.25));
  if (pool.quiet >= pool.value) return undefined;
  if (pool.busy >= pool.value) {
    return advice(pool, smallStep(pool.value, wanted), "fewer requests wait for a connection");
  }
  return wanted * 2 < pool.value
    ? advice(pool, smallStep(pool.value, wanted), "connections for other services")
    : undefined;
}
