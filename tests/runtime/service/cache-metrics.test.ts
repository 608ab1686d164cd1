import { CacheMetrics } from "../../../runtime/service/cache-metrics";

test("names can't add series without end, or break the format", () => {
  const metrics = new CacheMetrics();
  for (const name of ['a"}\nup 1', ...Array.from({ length: 1_000 }, (_, id) => `product-${id}`)]) {
    metrics.of(name).hits += 1;
  }
  const hits = [...metrics.text([]).matchAll(/^omega_cache_reads_total{name="(.+)",result="hit"} (\d+)$/gm)];
  expect(hits).toHaveLength(50);
  expect(hits[0]?.slice(1)).toEqual(["other", "952"]);
});
