import { context, trace } from "@opentelemetry/api";
import { node, tracing } from "@opentelemetry/sdk-node";
import { boundedListener } from "../../../runtime/service/requests";
import { patientLimits, Servers } from "./fixture";

const servers = new Servers();
// A context manager belongs to the process, so an earlier test file may have left one.
beforeEach(() => context.disable());
afterEach(async () => {
  await servers.stop();
  trace.disable();
  context.disable();
});

test("once an SDK is registered, a request has a span even if its listener never reads the scope", async () => {
  const settings = { name: "order", bulkhead: "standard", accepts: { standard: patientLimits } };
  const options = { settings, userOf: undefined, log: () => undefined };
  const url = await servers.start(
    boundedListener((_, response) => response.end(trace.getActiveSpan()?.spanContext().spanId), options),
  );
  const activeSpan = async () => (await fetch(url)).text();
  expect(await activeSpan()).toBe("");
  const exporter = new tracing.InMemorySpanExporter();
  new node.NodeTracerProvider({ spanProcessors: [new tracing.SimpleSpanProcessor(exporter)] }).register({
    propagator: null,
  });
  const id = await activeSpan();
  expect(exporter.getFinishedSpans().map((span) => [span.name, span.spanContext().spanId])).toEqual([
    ["GET order", id],
  ]);
});
