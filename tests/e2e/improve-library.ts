import { CacheMetrics, type CacheCounts } from "../../runtime/service/cache-metrics";
import { ServiceCalls } from "../../runtime/service/calls";
import { callTo, scopeOf } from "../runtime/service/fixture";

// What the library prints at /metrics after ten minutes.

/** Ten calls to `broken`, which always fails. So does its fallback `spare`, and the one in the code answers. */
export async function fallbackMetrics(): Promise<string> {
  const urls = ["broken", "spare"].map((name) => `http://${name}.shop.svc.cluster.local:8080`);
  const calls = new ServiceCalls("front", [callTo(urls, { service: "broken" })]);
  const network = jest.spyOn(globalThis, "fetch").mockImplementation(async () => new Response("", { status: 500 }));
  try {
    const fallbacks = [async () => new Response("old")];
    for (let index = 0; index < 10; index += 1) await calls.call(scopeOf(), "broken", "/", { fallbacks });
  } finally {
    network.mockRestore();
  }
  return calls.metrics;
}

/** @param values by their names */
export function cacheMetrics(values: Record<string, Partial<CacheCounts> & { keys: number }>): string {
  const metrics = new CacheMetrics();
  const copies = Object.entries(values).flatMap(([name, { keys, ...counted }]) => {
    const counts = Object.assign(metrics.of(name), counted);
    return Array.from({ length: keys }, () => ({ counts }));
  });
  return metrics.text(copies);
}
