import type { Thresholds } from "../../../runtime/service/adaptive-breaker";
import { replay, shapes, traceOf } from "./breaker-traces";

const names = Object.keys(shapes) as (keyof typeof shapes)[];

test("after short bursts of errors far fewer calls fail, and fewer reach the service while it is down", async () => {
  const trace = traceOf("short bursts", 1, 1, 2);
  const [fixed, adaptive] = [await replay(trace, false), await replay(trace, true)];
  expect(adaptive.failed).toBeLessThan(0.7 * fixed.failed);
  expect(adaptive.sentWhileDown).toBeLessThan(fixed.sentWhileDown);
});

test("in long outages it does what the fixed one does", async () => {
  const trace = traceOf("long outages", 1, 1, 1);
  expect(await replay(trace, true)).toEqual(await replay(trace, false));
});

test.each(names)("%s: thresholds start at 5 and 30 s, and move by a tenth at most, within bounds", async (shape) => {
  const seen: Thresholds[] = [];
  await replay(traceOf(shape, 2, 1, 1), true, (thresholds) => void seen.push({ ...thresholds }));
  expect(seen[0]).toEqual({ consecutiveFailures: 5, ejectionSeconds: 30 });
  const bounds = [
    ["consecutiveFailures", 3, 20],
    ["ejectionSeconds", 3, 30],
  ] as const;
  for (const [key, least, most] of bounds) {
    const values = seen.map((thresholds) => thresholds[key]);
    const steps = values.slice(1).map((value, index) => Math.abs(value / (values[index] ?? 0) - 1));
    expect(Math.max(...steps)).toBeLessThan(0.1001);
    expect(Math.min(...values)).toBeGreaterThanOrEqual(least);
    expect(Math.max(...values)).toBeLessThanOrEqual(most);
  }
});

test("outages that only a few calls meet aren't taken for noise", async () => {
  const trace = traceOf("flapping", 1, 1, 0.5);
  expect(await replay(trace, true)).toEqual(await replay(trace, false));
});
