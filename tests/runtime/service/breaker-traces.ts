import type { Thresholds } from "../../../runtime/service/adaptive-breaker";
import { breakerOf } from "../../../runtime/service/breaker";

/** Seconds, and the share of calls that fail at their start and at their end. */
type Phase = [seconds: number, from: number, to?: number];
type Between = (least: number, most: number) => number;

/** One round of each shape. A trace repeats it, with other lengths each time. */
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
    [between(120, 300), 1, 0],
  ],
  // The rules were chosen without looking at the following ones, except for flapping.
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
} satisfies Record<string, (between: Between) => Phase[]>;

function seeded(seed: number): () => number {
  let state = Math.imul(seed, 2_654_435_761);
  return () => (state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
}

/** Calls at random times, and for each whether the service is down and whether it would fail. */
export function traceOf(shape: keyof typeof shapes, seed: number, hours: number, perSecond: number) {
  const random = seeded(seed);
  const calls: { at: number; isDown: boolean; fails: boolean }[] = [];
  for (let start = 0; start < 3_600 * hours;) {
    for (const [seconds, from, to = from] of shapes[shape](
      (least, most) => least + random() * (most - least),
    ) as Phase[]) {
      for (let at = 0; (at -= Math.log(1 - random()) / perSecond) < seconds;) {
        const share = from + ((to - from) * at) / seconds;
        calls.push({ at: 1_000 * (start + at), isDown: share === 1, fails: random() < share });
      }
      start += seconds;
    }
  }
  return calls;
}

/** Sends a trace through the library's breaker, on a simulated clock. */
export async function replay(
  calls: ReturnType<typeof traceOf>,
  isAdaptive: boolean,
  watch?: (thresholds: Thresholds) => void,
) {
  const [{ now }, { stackTraceLimit }] = [Date, Error];
  Error.stackTraceLimit = 0;
  const { policy, thresholds } = breakerOf({ consecutiveFailures: 5, ejectionSeconds: 30 }, isAdaptive);
  const counts = { failed: 0, sentWhileDown: 0 };
  const error = new Error("failed");
  try {
    for (const { at, isDown, fails } of calls) {
      Date.now = () => at;
      const send = () => {
        if (isDown) counts.sentWhileDown += 1;
        if (fails) throw error;
      };
      await policy.execute(send).catch(() => (counts.failed += 1));
      watch?.(thresholds);
    }
  } finally {
    Date.now = now;
    Error.stackTraceLimit = stackTraceLimit;
  }
  return counts;
}
