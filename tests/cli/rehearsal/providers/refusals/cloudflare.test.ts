import { AssetStore } from "../../../../../components/edge/asset-store";
import { EdgeLoadBalancer } from "../../../../../components/edge/edge-load-balancer";
import { EdgeWorker } from "../../../../../components/edge/edge-worker";
import { RetryQueue } from "../../../../../components/edge/retry-queue";
import { refusalOf } from "../../../../../cli/rehearsal/providers/refusals";
import type { Properties } from "../../../../../cli/shared/properties";
import { accountId, made, ofType, regions, zone } from "../../../../components/edge/fixture";
import { tokenOf } from "../../../plan/tables/cloudflare";

type ExistingResources = Record<string, { id: string; properties: Properties }[]>;
const refusal = (type: string, inputs: Properties, existing: ExistingResources = {}) =>
  refusalOf(tokenOf(type), { inputs, settings: {} }, (token) => existing[token.split(":")[2] ?? ""] ?? []);

const routes = Array.from({ length: 100 }, (_, index) => ({
  ...{ path: `/route-${index}`, cached: true, readsNearest: true, queuesWrites: false },
}));
const hosts = ["api.shop.example"];
/** What the components emit. */
const emitted = async (type: string): Promise<Properties> => {
  const resources = await made(() => {
    const retries = new RetryQueue("retries", { accountId, queueName: "prod-retries" });
    const assetsBucket = new AssetStore("assets", { accountId, bucketName: "prod-assets" }).bucketName;
    const stores = { tenantsNamespaceId: "2".repeat(32), flagsNamespaceId: "3".repeat(32), assetsBucket };
    const args = { accountId, zone, hosts, regions };
    new EdgeWorker("edge", { ...args, ...stores, retries, routes, scriptName: "prod-edge" });
    new EdgeLoadBalancer("edge", args);
  });
  const [found] = ofType(resources, type);
  if (found === undefined) throw new Error(`no ${type}`);
  return found.props;
};

/** Release 0.1's. */
const limiter = {
  workerId: "worker",
  exports: { TenantLimiter: { type: "durable-object", storage: "sqlite" } },
  bindings: [{ name: "LIMITERS", type: "durable_object_namespace", className: "TenantLimiter" }],
};
const pool = { accountId, name: "edge-us-east", monitor: "4".repeat(32), latitude: 38.9, longitude: -77.4 };

test.each<[what: string, type: string, refused: Properties, reason: string]>([
  ["a Durable Object that is bound before its class was deployed", "WorkerVersion", limiter, "100406: Durable Object"],
  [
    ...(["a variable over 5 KB", "WorkerVersion"] as const),
    { bindings: [{ name: "SETTINGS", type: "json", json: JSON.stringify({ routes }) }] },
    "the variable SETTINGS has more than 5120 bytes",
  ],
  ["a pool that all data centers check", "LoadBalancerPool", pool, "1002: Probing from every data centre"],
])("%s is refused, and not what the components emit", async (_, type, refused, reason) => {
  expect(refusal(type, refused)).toContain(reason);
  expect(refusal(type, await emitted(type))).toBeUndefined();
});

test("a Durable Object may be bound once a version with its class was deployed", () => {
  const existing = {
    Worker: [{ id: "worker", properties: { name: "prod-edge" } }],
    WorkerVersion: [{ id: "first", properties: { exports: limiter.exports } }],
    WorkersDeployment: [{ id: "d", properties: { scriptName: "prod-edge", versions: [{ versionId: "first" }] } }],
  };
  expect(refusal("WorkerVersion", limiter, existing)).toBeUndefined();
  expect(refusal("WorkerVersion", limiter, { ...existing, WorkersDeployment: [] })).toContain("100406");
});
