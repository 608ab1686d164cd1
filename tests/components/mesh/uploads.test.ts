import { Bulkhead, inboundLimits, Protocol } from "../../../components/mesh/bulkheads";
import type { EnvoyPatch } from "../../../components/mesh/istio";
import { createUploadPoolPatches } from "../../../components/mesh/uploads";

function createPatches(concurrency: number, podPorts: number[], applyTo: EnvoyPatch["applyTo"]): EnvoyPatch[] {
  const limits = inboundLimits([Bulkhead.Standard], concurrency);
  const patches = createUploadPoolPatches({ limits, protocol: Protocol.Http1, podPorts });
  return patches.filter((patch) => patch.applyTo === applyTo);
}

describe("createUploadPoolPatches", () => {
  test.each([
    [1, 51, 1],
    [79, 158, 79],
    [80, 160, 160],
    [1000, 2000, 2000],
  ])("with a concurrency of %i admits %i uploads, and runs %i at once", (concurrency, admitted, running) => {
    const [limiter] = createPatches(concurrency, [8080], "HTTP_FILTER");
    expect(limiter?.patch.value.typed_config.gradient_controller_config).toMatchObject({
      concurrency_limit_params: { max_concurrency_limit: admitted },
      min_rtt_calc_params: { min_concurrency: admitted },
    });
    const [pool] = createPatches(concurrency, [8080], "CLUSTER");
    expect(pool?.patch.value.circuit_breakers.thresholds).toMatchObject([
      { priority: "HIGH", max_connections: running, max_pending_requests: admitted, max_requests: admitted },
    ]);
  });

  test("routes the uploads of each pod port to that port", () => {
    const routes = createPatches(80, [3000, 9000], "HTTP_ROUTE");
    expect(routes.map(({ match, patch }) => [match?.routeConfiguration.name, patch.value.route.cluster])).toEqual([
      ["inbound|3000||", "inbound|3000||"],
      ["inbound|9000||", "inbound|9000||"],
    ]);
  });
});
