import fc from "fast-check";
import { type GatewayRoute, Size } from "../../../components";
import { gatewayPodSpec, proxyConfiguration, statusPort, tlsPort } from "../../../components/gateway/proxy";
import { leavingSeconds, rollout, targetsPods } from "../../../components/gateway/rollout";

const seconds = (duration: string) => Number(/^(\d+)s$/.exec(duration)?.[1]);
const routes: fc.Arbitrary<GatewayRoute[]> = fc
  .array(fc.option(fc.integer({ min: 10, max: 600_000 }), { nil: undefined }), { maxLength: 5 })
  .map((timeouts) =>
    timeouts.map((timeoutMilliseconds, index) => ({
      ...{ name: `route${index}`, path: `/${index}`, backends: [{ service: "order" }] },
      timeoutMilliseconds,
    })),
  );
const limits = fc.record(
  { headerSeconds: fc.integer({ min: 1, max: 60 }), requestSeconds: fc.integer({ min: 1, max: 3600 }) },
  { requiredKeys: [] },
);
const configurations = fc.record({ routes, limits, trustedProxies: fc.nat(10) });

test("every wait for a caller ends, and none before what was asked for", () => {
  fc.assert(
    fc.property(configurations, (args) => {
      // The proxy reads it from an annotation.
      const { connectionSettings: settings } = JSON.parse(JSON.stringify(proxyConfiguration(args)));
      expect(seconds(settings.httpRequestHeadersTimeout)).toBe(args.limits.headerSeconds ?? 10);
      expect(seconds(settings.httpRequestTimeout)).toBe(args.limits.requestSeconds ?? 60);
      for (const { timeoutMilliseconds = 10_000 } of args.routes) {
        expect(seconds(settings.httpStreamIdleTimeout) * 1000).toBeGreaterThan(timeoutMilliseconds);
      }
    }),
  );
});

test("a route more or less restarts no pod, unless it is the only stream", () => {
  fc.assert(
    fc.property(configurations, ({ routes: some, ...others }) => {
      expect(proxyConfiguration({ routes: some, ...others })).toEqual(proxyConfiguration({ routes: [], ...others }));
    }),
  );
});

test("it closes idle connections before AWS's load balancers forget them", () => {
  const { connectionSettings } = proxyConfiguration({ routes: [], limits: {}, trustedProxies: 1 });
  expect(seconds(connectionSettings.httpIdleTimeout)).toBeLessThan(350);
});

test("a caller's address is the one that the trusted proxies saw, and its certificate never a forwarded one", () => {
  fc.assert(
    fc.property(configurations, (args) => {
      const { gatewayTopology, concurrency } = proxyConfiguration(args);
      expect(gatewayTopology).toEqual({
        numTrustedProxies: args.trustedProxies,
        forwardClientCertDetails: "SANITIZE",
      });
      // Each worker has limits of its own.
      expect(concurrency).toBe(1);
    }),
  );
});

test("a pod is not killed before its requests had the time to end, and needs no privilege", () => {
  fc.assert(
    fc.property(configurations, fc.constantFrom(...Object.values(Size)), (args, size) => {
      const pod = gatewayPodSpec({
        name: "gateway",
        serviceAccountName: "gateway",
        size,
        leavingSeconds: leavingSeconds(false),
      });
      const [container] = JSON.parse(JSON.stringify(pod.containers));
      const drain = container.lifecycle.preStop.sleep.seconds;
      const terminationDrain = seconds(proxyConfiguration(args).terminationDrainDuration);
      expect(pod.terminationGracePeriodSeconds).toBeGreaterThan(drain + terminationDrain);
      // Load balancers have left it, whose checks ask for its readiness, before it stops.
      const { periodSeconds, failureThreshold } = container.readinessProbe;
      expect(drain).toBeGreaterThanOrEqual(periodSeconds * failureThreshold);
      expect(Math.min(tlsPort, statusPort)).toBeGreaterThan(1024);
      expect(container.securityContext.capabilities).toEqual({ drop: ["ALL"] });
    }),
  );
});

test("where AWS sends to the pods, none leaves before a new one has had the time to be registered", () => {
  const targetType = "service.beta.kubernetes.io/aws-load-balancer-nlb-target-type";
  const pods = targetsPods({ annotations: { [targetType]: "ip" } }) === true;
  // AWS takes up to five minutes for either.
  expect(leavingSeconds(pods)).toBeGreaterThanOrEqual(300);
  const {
    minReadySeconds = 0,
    progressDeadlineSeconds = 0,
    strategy,
  } = rollout(pods) as { minReadySeconds?: number; progressDeadlineSeconds?: number; strategy: unknown };
  expect(minReadySeconds).toBeGreaterThanOrEqual(300);
  expect(progressDeadlineSeconds).toBeGreaterThan(minReadySeconds);
  expect(strategy).toMatchObject({ rollingUpdate: { maxUnavailable: 0 } });
  const nodes = { annotations: { [targetType]: "instance" } };
  for (const other of [undefined, {}, nodes]) expect(targetsPods(other)).toBe(false);
  expect(rollout(false)).not.toHaveProperty("minReadySeconds");
});
