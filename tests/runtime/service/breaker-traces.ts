import { setImmediate } from "node:timers/promises";
import { CircuitState } from "cockatiel";
import type { Thresholds } from "../../../runtime/service/adaptive-breaker";
import { breakerOf } from "../../../runtime/service/breaker";

/** A constant, or a function of the phase's progress from 0 to 1. */
type Course = number | ((progress: number) => number);
type Phase = [seconds: number, errorRate: Course, medianMilliseconds?: Course];
type Between = (least: number, most: number) => number;

/** Times are in milliseconds. */
interface Call {
  at: number;
  takes: number;
  fails: boolean;
}

export interface Counts {
  /** As callers see it, so with the calls that the breaker refuses. */
  failed: number;
  sentAndFailed: number;
}

const timeoutMilliseconds = 1_000;

/** One round of each shape. A trace repeats it, and draws its lengths anew each time. */
export const shapes = {
  "short bursts": (between) => [
    [between(60, 180), 0],
    [between(1, 5), 1],
  ],
  "long outages": (between) => [
    [between(300, 900), 0],
    [between(300, 900), 1],
  ],
  "slow recoveries": (between) => [
    [between(300, 900), 0],
    [between(60, 180), 1],
    [between(120, 300), (progress) => 1 - progress],
  ],
  "outages of 5 to 60 s": (between) => [
    [between(60, 300), 0],
    [between(5, 60), 1],
  ],
  "a quarter of calls fail": (between) => [
    [between(300, 900), 0.25],
    [between(60, 300), 0],
  ],
  flapping: (between) => [
    [between(5, 20), 0],
    [between(5, 20), 1],
  ],
  "bursts, then an outage": (between) => [
    ...Array.from({ length: 12 }, (): Phase[] => [
      [between(60, 180), 0],
      [between(1, 5), 1],
    ]).flat(),
    [between(60, 180), 0],
    [between(300, 900), 1],
  ],
  "10 s out in every 60 s": () => [
    [50, 0],
    [10, 1],
  ],
  "2 s out in every 45 s": () => [
    [43, 0],
    [2, 1],
  ],
  "a third of calls fail": () => [[3_600, 1 / 3]],
  "half of the calls fail": () => [[3_600, 0.5]],
  // The median latency rises to twice the timeout, and falls again.
  brownouts: () => [
    [600, 0],
    [600, 0, (progress) => 50 * 40 ** (1 - Math.abs(2 * progress - 1))],
  ],
  "a fifth fail, with hangs": (between) => [
    [between(600, 1_200), 0.2],
    [between(60, 180), 1, 5_000],
  ],
} satisfies Record<string, (between: Between) => Phase[]>;

export type Shape = keyof typeof shapes;

function seeded(seed: number): () => number {
  let state = Math.imul(seed, 2_654_435_761);
  return () => (state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
}

/** Calls at random times with log-normal latency, and for each whether it would fail or time out. */
export function traceOf(shape: Shape, seed: number, hours: number, perSecond: number): Call[] {
  const random = seeded(seed);
  const roundOf: (between: Between) => Phase[] = shapes[shape];
  const calls: Call[] = [];
  for (let start = 0; start < 3_600 * hours;) {
    for (const [seconds, errorRate, median = 50] of roundOf((least, most) => least + random() * (most - least))) {
      for (let at = 0; (at -= Math.log(1 - random()) / perSecond) < seconds;) {
        const valueOf = (course: Course): number => (typeof course === "number" ? course : course(at / seconds));
        const normal = Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
        const takes = Math.min(valueOf(median) * Math.exp(normal / 2), timeoutMilliseconds);
        const fails = random() < valueOf(errorRate) || takes === timeoutMilliseconds;
        calls.push({ at: 1_000 * (start + at), takes, fails });
      }
      start += seconds;
    }
  }
  return calls;
}

/** Sends a trace through the library's breaker, on a simulated clock. Calls overlap. */
export async function replay(
  calls: readonly Call[],
  isAdaptive: boolean,
  watch?: (thresholds: Thresholds) => void,
): Promise<Counts> {
  const [{ now }, { stackTraceLimit }] = [Date, Error];
  const { policy, thresholds } = breakerOf({ consecutiveFailures: 5, ejectionSeconds: 30 }, isAdaptive);
  const counts: Counts = { failed: 0, sentAndFailed: 0 };
  const error = new Error("failed");
  /** In the order of their ends. */
  const inFlight: { end: number; finish: () => Promise<unknown> }[] = [];
  let time = 0;

  function start({ takes, fails }: Call): void {
    const send = (): Promise<void> =>
      new Promise((resolve, reject) => {
        if (fails) counts.sentAndFailed += 1;
        const finish = (): Promise<unknown> => {
          if (fails) reject(error);
          else resolve();
          return handled;
        };
        inFlight.push({ end: time + takes, finish });
        inFlight.sort((a, b) => a.end - b.end);
      });
    const handled: Promise<unknown> = policy.execute(send).catch(() => (counts.failed += 1));
  }

  async function advanceTo(until: number): Promise<void> {
    for (let first; (first = inFlight[0]) && first.end <= until;) {
      inFlight.shift();
      time = first.end;
      const isProbing = policy.state === CircuitState.HalfOpen;
      await first.finish();
      // The calls that waited for the probe must go on before the clock does.
      if (isProbing) await setImmediate();
      watch?.(thresholds);
    }
    time = until;
  }

  Date.now = () => time;
  Error.stackTraceLimit = 0;
  try {
    for (const call of calls) {
      await advanceTo(call.at);
      start(call);
    }
    // A call may wait for a probe before it is sent.
    await advanceTo(time + 2 * timeoutMilliseconds);
    await setImmediate();
  } finally {
    Date.now = now;
    Error.stackTraceLimit = stackTraceLimit;
  }
  return counts;
}
