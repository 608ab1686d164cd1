import { Mesh, Service } from "../../../components";
import type { ConnectionPool, DestinationRuleArgs, VirtualServiceArgs } from "../../../components/mesh/istio";
import { type ServiceSettings, serviceSettings } from "../../../runtime/service/settings";
import { evaluate } from "../../policies/evaluate";
import { type FrontEnd, frontEnds, type Update, updateOf } from "./next-update";

const image = "registry.example.com/app:1.0.0";

interface Choices {
  version?: { defaultsVersion: "0.6.0" };
  api?: {
    containerConcurrency?: number;
    protocol?: "tcp";
    breaker?: { consecutiveFailures: number; ejectionSeconds: number };
  };
  call?: { bulkhead?: "background"; maxConcurrentCalls?: number };
}

/** `web` calls `api`. */
function planOf(frontEnd: FrontEnd, { version, api, call = {} }: Choices): Promise<Update> {
  if (frontEnd === "stack file") {
    const web = { name: "web", image, dependencies: [{ service: "api", ...call }] };
    return updateOf({ ...version, services: [{ name: "api", image, ...api }, web] });
  }
  return updateOf(() => {
    const mesh = new Mesh("shop", { ...version });
    const called = new Service("api", { mesh, image, ...api });
    new Service("web", { mesh, image, uses: [called.with(call)] });
  });
}

function specOf<Spec>({ resources }: Update, kind: string, name = "api"): Spec {
  const found = resources.find(
    ({ props }) => props.kind === kind && (props.metadata as { name: string }).name === name,
  );
  return found?.props.spec as Spec;
}

const limitsOf = (pool?: ConnectionPool) => ({
  inFlight: pool?.tcp?.maxConnections,
  queued: pool?.http?.http1MaxPendingRequests,
});
const ofSidecar = (plan: Update) =>
  limitsOf(specOf<{ inboundConnectionPool: ConnectionPool }>(plan, "Sidecar").inboundConnectionPool);
const ruleOf = (plan: Update) => specOf<DestinationRuleArgs["spec"]>(plan, "DestinationRule");

/** Of the subset to which the route of `web` leads. */
function ofCall(plan: Update): object {
  const subset = specOf<VirtualServiceArgs["spec"]>(plan, "VirtualService").http?.[0]?.route[0]?.destination.subset;
  return limitsOf(ruleOf(plan).subsets?.find(({ name }) => name === subset)?.trafficPolicy.connectionPool);
}

function ofLibrary(plan: Update, service: string): ServiceSettings {
  type Deployment = { template: { spec: { containers: [{ env: { name: string; value: string }[] }] } } };
  const [{ env }] = specOf<Deployment>(plan, "Deployment", service).template.spec.containers;
  return serviceSettings(Object.fromEntries(env.map(({ name, value }) => [name, value])));
}

const violationsOf = ({ resources }: Update, ofLimits: object = {}, ofBreaker: object = {}): string[] =>
  evaluate(resources, {
    all: "disabled",
    "bulkhead-limits": { enforcementLevel: "mandatory", ...ofLimits },
    "circuit-breaker": { enforcementLevel: "mandatory", ...ofBreaker },
  }).map(({ message }) => message);

const classes = [
  { subset: "standard", inFlight: 10, queued: 50 },
  { subset: "background", inFlight: 5, queued: 1000 },
];
const strictBreaker = { maxConsecutiveErrors: 5, minEjectionSeconds: 30, minEjectionPercent: 100 };

describe.each(frontEnds)("in a %s", (frontEnd) => {
  test("a released stack keeps its limits for each replica, and passes a team's maxima", async () => {
    const plan = await planOf(frontEnd, { call: { bulkhead: "background" } });
    expect(ofSidecar(plan)).toEqual({ inFlight: 15, queued: 1050 });
    expect(ofLibrary(plan, "api").accepts).toMatchObject({ standard: { inFlight: 10 }, background: { inFlight: 5 } });
    expect(limitsOf(ruleOf(plan).trafficPolicy.connectionPool)).toEqual({ inFlight: 10_000, queued: 10_000 });
    expect(ruleOf(plan).trafficPolicy.outlierDetection).toMatchObject({ minHealthPercent: 50 });
    expect(violationsOf(plan, { classes }, strictBreaker)).toEqual([]);

    const withoutSidecars = { ...plan, resources: plan.resources.filter(({ props }) => props.kind !== "Sidecar") };
    expect(violationsOf(withoutSidecars, { classes }).join()).toContain("allows 10000 requests in flight");
  });

  test("the dated default is 80 in sidecar and library, and a call from each request may wait", async () => {
    const plan = await planOf(frontEnd, { version: { defaultsVersion: "0.6.0" } });
    expect(ofSidecar(plan)).toEqual({ inFlight: 80, queued: 80 });
    expect(ofLibrary(plan, "api").accepts.standard).toMatchObject(ofSidecar(plan));
    expect(ofCall(plan)).toEqual({ inFlight: 10, queued: 80 });
    expect(ofLibrary(plan, "web").calls).toMatchObject([ofCall(plan)]);
  });

  test("the keys reach proxies and library, and only a team's own maxima refuse them", async () => {
    const api = { containerConcurrency: 300, breaker: { consecutiveFailures: 1000, ejectionSeconds: 1 } };
    const plan = await planOf(frontEnd, { api, call: { bulkhead: "background", maxConcurrentCalls: 40 } });
    expect(ofSidecar(plan).inFlight).toBe(300);
    expect(ofLibrary(plan, "api").accepts).toMatchObject({
      standard: { inFlight: 300 },
      background: { inFlight: 150 },
    });
    expect(ofCall(plan)).toEqual({ inFlight: 40, queued: 1000 });
    expect(ofLibrary(plan, "web").calls).toMatchObject([ofCall(plan)]);
    expect(violationsOf(plan)).toEqual([]);

    const refusals = violationsOf(plan, { classes }, strictBreaker).join();
    for (const part of ["allows 300", "allows 40", "raise classes", "maxConsecutiveErrors", "minEjectionSeconds"]) {
      expect(refusals).toContain(part);
    }
  });

  test.each([{ containerConcurrency: 0 }, { containerConcurrency: 5, protocol: "tcp" }] as const)(
    "%j is refused",
    async (api) => {
      await expect(planOf(frontEnd, { api })).rejects.toThrow("containerConcurrency");
    },
  );
});
