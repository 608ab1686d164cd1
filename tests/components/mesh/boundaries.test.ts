import { ExternalHost, Protocol, ServiceTraffic, TcpBoundary } from "../../../components";
import { Bulkhead } from "../../../components/mesh/bulkheads";
import type { DestinationRuleArgs, SidecarArgs } from "../../../components/mesh/istio";
import { planProgram } from "../../../cli/plan/plan";

async function specsOf<Spec>(kind: string, program: () => void): Promise<Spec[]> {
  const { resources } = await planProgram(() => Promise.resolve(program()), "test", { config: {}, secrets: [] });
  return resources.filter(({ type }) => type.endsWith(`:${kind}`)).map(({ props }) => props.spec as Spec);
}

test("a store's only endpoint is never left out: it would stay unreachable after it has recovered", async () => {
  const boundary = { namespace: "shop", host: "cache.data.svc.cluster.local", connectionsPerProxy: 10 };
  const [rule] = await specsOf<DestinationRuleArgs["spec"]>(
    "DestinationRule",
    () => void new TcpBoundary("cache", boundary),
  );
  // Envoy leaves an endpoint out if the share of those that are out stays within this.
  expect(rule?.trafficPolicy.outlierDetection?.maxEjectionPercent).toBeLessThan(100);
});

test("connections to a host outside don't outlive its own and a NAT gateway's patience, whatever the class", async () => {
  const calls = [{ bulkhead: Bulkhead.Critical }, { bulkhead: Bulkhead.Background }];
  const host = { namespace: "shop", host: "api.example.com", callers: [{ service: "order", calls }] };
  const [rule] = await specsOf<DestinationRuleArgs["spec"]>(
    "DestinationRule",
    () => void new ExternalHost("psp", host),
  );
  const policies = [rule?.trafficPolicy, ...(rule?.subsets ?? []).map(({ trafficPolicy }) => trafficPolicy)];
  expect(policies.map((policy) => policy?.connectionPool?.http?.idleTimeout)).toEqual(Array(4).fill("50s"));
});

test("nor do those of a service's proxy to the service itself", async () => {
  const [sidecar] = await specsOf<SidecarArgs["spec"]>("Sidecar", () => {
    new ServiceTraffic("order", {
      ...{ namespace: "shop", service: "order", port: 8080, protocol: Protocol.Http1, bulkhead: Bulkhead.Standard },
      ...{ callers: [], dependencies: [], externalHosts: [] },
    });
  });
  expect(sidecar?.inboundConnectionPool?.http?.idleTimeout).toBe("1s");
});
