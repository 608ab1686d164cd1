import * as pulumi from "@pulumi/pulumi";
import { parse } from "yaml";
import { CounterStore } from "../../../components/gateway/counter-store";
import { RateLimiter, type RateLimiterArgs } from "../../../components/gateway/rate-limiter";
import type { EnvoyPatch } from "../../../components/mesh/istio";
import { type PlannedResource, planProgram } from "../../../cli/plan/plan";
import { propsByName } from "../props";

const args: Omit<RateLimiterArgs, "redis"> = {
  namespace: "ingress",
  gateway: { labels: { "app.kubernetes.io/name": "gateway" }, serviceAccount: "gateway" },
};

async function make(given: Partial<RateLimiterArgs> = {}): Promise<PlannedResource[]> {
  const program = async () => {
    const { redis } = new CounterStore("counters", { namespace: args.namespace });
    new RateLimiter("limiter", { ...args, redis, ...given });
  };
  return (await planProgram(program, "test", { config: {}, secrets: [] })).resources;
}

function propsOf(resources: PlannedResource[], name: string): unknown {
  return resources.find((resource) => resource.name === name)?.props;
}

test("each tenant has the limit of its tier; where the limiter is lost, the gateway itself limits, more loosely", async () => {
  const props = propsByName(await make());
  const { spec } = props["EnvoyFilter/limiter-limits"] as { spec: { configPatches: EnvoyPatch[] } };
  const filter = (end: string) =>
    spec.configPatches.map(({ patch }) => patch.value).find(({ name }) => String(name).endsWith(end))?.typed_config;
  const byTenant = [
    { request_headers: { descriptor_key: "tier", header_name: "x-omega-tier" } },
    { request_headers: { descriptor_key: "tenant", header_name: "x-omega-tenant" } },
  ];
  expect(filter("http.ratelimit")).toMatchObject({
    ...{ failure_mode_deny: false, timeout: "0.025s", rate_limits: [{ actions: byTenant }] },
  });
  const bucket = (tier: string, perMinute: number) => ({
    entries: [{ key: "tier", value: tier }, { key: "tenant" }],
    token_bucket: { fill_interval: "60s", tokens_per_fill: perMinute, max_tokens: 2 * perMinute },
  });
  expect(filter("local_ratelimit")).toMatchObject({
    descriptors: [bucket("free", 60), bucket("pro", 600), bucket("enterprise", 6000)],
    token_bucket: { fill_interval: "1s", tokens_per_fill: 10_000 },
  });
  const { data } = props["ConfigMap/limiter-configuration"] as { data: Record<string, string> };
  const limit = (perMinute: number) => ({
    ...{ key: "tenant", rate_limit: { unit: "minute", requests_per_unit: perMinute } },
  });
  expect(parse(data["limits.yaml"] ?? "")).toEqual({
    domain: "omega-gateway",
    descriptors: [
      { key: "tier", value: "free", descriptors: [limit(60)] },
      { key: "tier", value: "pro", descriptors: [limit(600)] },
      { key: "tier", value: "enterprise", descriptors: [limit(6000)] },
      // An unknown tier, and none.
      { key: "tier", descriptors: [limit(60)] },
      limit(60),
    ],
  });
});

test("only the gateway reaches the limiter, and the limiter only its counters", async () => {
  const named = (name: string) => ({ podSelector: { matchLabels: { "app.kubernetes.io/name": name } } });
  const props = propsByName(await make());
  expect(props).toMatchObject({
    "AuthorizationPolicy/limiter-from-gateway": {
      spec: { rules: [{ from: [{ source: { principals: ["cluster.local/ns/ingress/sa/gateway"] } }] }] },
    },
    "HorizontalPodAutoscaler/limiter-autoscaler": { spec: { minReplicas: 2, maxReplicas: 10 } },
  });
  const { spec } = props["NetworkPolicy/limiter-network-policy"] as { spec: Record<"ingress" | "egress", object[]> };
  expect(spec.ingress).toContainEqual({ from: [named("gateway")], ports: [{ port: 8081, protocol: "TCP" }] });
  expect(spec.egress.at(-1)).toEqual({ to: [named("counter-store")], ports: [{ port: 6379, protocol: "TCP" }] });
});

test("other limits are other configuration, and so a rollout", async () => {
  const annotations = async (given: Partial<RateLimiterArgs>) => {
    const { spec } = propsOf(await make(given), "limiter-deployment") as {
      spec: { template: { metadata: { annotations: Record<string, string> } } };
    };
    return spec.template.metadata.annotations["omega-platform/configuration"];
  };
  const usual = await annotations({});
  expect(usual).toMatch(/^[0-9a-f]{16}$/);
  expect(await annotations({ requestsPerMinute: { free: 60 } })).toBe(usual);
  expect(await annotations({ requestsPerMinute: { free: 61 } })).not.toBe(usual);
});

test("a store elsewhere: its password comes from the Secret, and its port alone is open", async () => {
  const redis = {
    ...{ host: "cache.example.com", port: 6380, tls: true },
    passwordSecret: { secretName: "cache", key: "password" },
  };
  const resources = await make({ redis });
  const { spec: deployment } = propsOf(resources, "limiter-deployment") as {
    spec: { template: { spec: { containers: { env: object[] }[] } } };
  };
  expect(deployment.template.spec.containers[0]?.env).toEqual(
    expect.arrayContaining([
      { name: "REDIS_URL", value: "cache.example.com:6380" },
      { name: "REDIS_TLS", value: "true" },
      { name: "REDIS_AUTH", valueFrom: { secretKeyRef: { name: "cache", key: "password" } } },
    ]),
  );
  const { spec } = propsOf(resources, "limiter-network-policy") as { spec: { egress: object[] } };
  expect(spec.egress.at(-1)).toEqual({ ports: [{ port: 6380, protocol: "TCP" }] });
});

test("a store in the cluster with an authority of its own: its certificate is checked, and its pods alone are reached", async () => {
  const redis = {
    ...{ host: "counters.cache.svc.cluster.local", tls: true, authoritySecretName: "stores-trust" },
    ...{ podNamespace: "cache", podLabels: { app: "counters" } },
  };
  const resources = await make({ redis });
  const { spec: deployment } = propsOf(resources, "limiter-deployment") as {
    spec: { template: { spec: { containers: { env: object[]; volumeMounts: object[] }[]; volumes: object[] } } };
  };
  const [container] = deployment.template.spec.containers;
  expect(container?.env).toContainEqual({ name: "REDIS_TLS_CACERT", value: "/etc/omega/counters/ca.crt" });
  expect(container?.volumeMounts).toContainEqual({
    ...{ name: "authority", mountPath: "/etc/omega/counters", readOnly: true },
  });
  expect(deployment.template.spec.volumes).toContainEqual({
    name: "authority",
    secret: { secretName: "stores-trust", items: [{ key: "ca.crt", path: "ca.crt" }] },
  });
  const { spec } = propsOf(resources, "limiter-network-policy") as { spec: { egress: object[] } };
  expect(spec.egress.at(-1)).toEqual({
    to: [
      {
        namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "cache" } },
        podSelector: { matchLabels: { app: "counters" } },
      },
    ],
    ports: [{ port: 6379, protocol: "TCP" }],
  });
});

test("every problem of the arguments is reported, each with its path", () => {
  const wrong: RateLimiterArgs = {
    namespace: "ingress",
    gateway: { labels: {}, serviceAccount: "gateway" },
    redis: { host: "cache", port: 0 },
    requestsPerMinute: { free: 0 },
    backstopRequestsPerSecond: 0.5,
    replicas: { min: 1, max: 101 },
    breaker: { consecutiveFailures: 0, ejectionSeconds: 0 },
  };
  const thrown = (() => {
    try {
      return new RateLimiter("limiter", wrong);
    } catch (error) {
      return error;
    }
  })();
  if (!pulumi.InputPropertiesError.isInstance(thrown)) throw thrown;
  expect(thrown.errors.map(({ propertyPath }) => propertyPath)).toEqual([
    "requestsPerMinute.free",
    "backstopRequestsPerSecond",
    "gateway.labels",
    "redis.port",
    "replicas.min",
    "replicas.max",
    "breaker.consecutiveFailures",
    "breaker.ejectionSeconds",
  ]);
});

test("a Service named debug or statsd can't set the limiter's DEBUG_PORT or STATSD_PORT", async () => {
  const pod = "spec.template.spec.enableServiceLinks";
  expect(propsOf(await make(), "limiter-deployment")).toHaveProperty(pod, false);
});
