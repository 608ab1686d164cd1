import type { Sketch } from "./front-ends";
import { frontEnds, sketchUpdate } from "./next-update";

const shop: Sketch = {
  namespace: "shop",
  cache: { tiers: { staleIfErrorSeconds: 600 } },
  services: [{ name: "web", cache: true }],
};

test.each(frontEnds)("the cache's dated defaults reach the library in a %s", async (frontEnd) => {
  const deploymentOf = async (sketch: Sketch): Promise<string> => {
    const update = await sketchUpdate(frontEnd, sketch);
    return JSON.stringify(update.named("web-deployment")!.props);
  };
  const dated = await deploymentOf({ ...shop, defaultsVersion: "0.6.0" });
  expect(dated).toContain('{"name":"CACHE_JSON_VALUES","value":"true"}');
  expect(dated).toContain('{"name":"CACHE_STALE_IF_ERROR_SECONDS","value":"600"}');
  expect(await deploymentOf(shop)).not.toMatch(/CACHE_JSON_VALUES|CACHE_STALE_IF_ERROR_SECONDS/);
});
