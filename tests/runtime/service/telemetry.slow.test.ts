import { ROOT_CONTEXT, trace } from "@opentelemetry/api";
import { startTelemetry } from "../../../runtime/service/telemetry";

const before = { ...process.env };
afterEach(() => {
  process.env = { ...before };
  trace.disable();
});

/** Of 400 spans, how many are recorded. @param traceFlags of the span above, if it began elsewhere */
async function recorded(traceSamplingPercent: number | undefined, traceFlags?: number): Promise<number> {
  // Nobody listens there.
  process.env.OTEL_EXPORTER_OTLP_TIMEOUT = "100";
  const settings = { name: "order", version: "1.0.0", telemetryUrl: "http://127.0.0.1:1", traceSamplingPercent };
  const stop = await startTelemetry(settings, () => undefined);
  const above = { traceId: "0af7651916cd43dd8448eb211c80319c", spanId: "b7ad6b7169203331", isRemote: true };
  const parent = traceFlags === undefined ? ROOT_CONTEXT : trace.setSpanContext(ROOT_CONTEXT, { ...above, traceFlags });
  const tracer = trace.getTracer("test");
  const spans = Array.from({ length: 400 }, () => tracer.startSpan("work", {}, parent));
  const count = spans.filter((span) => span.isRecording()).length;
  await stop();
  return count;
}

test.each([
  [0, 0, 0],
  [25, 40, 160],
  [100, 400, 400],
  [undefined, 400, 400],
])("with %p percent, of 400 traces that begin here %i to %i are recorded", async (percent, least, most) => {
  const count = await recorded(percent);
  expect(count).toBeGreaterThanOrEqual(least);
  expect(count).toBeLessThanOrEqual(most);
});

test.each([
  [0, 0],
  [1, 400],
])("what was decided where a trace began stays so: with flags %i, %i are recorded", async (flags, count) => {
  expect(await recorded(50, flags)).toBe(count);
});
