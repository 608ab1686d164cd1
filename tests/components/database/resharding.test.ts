import * as pulumi from "@pulumi/pulumi";
import { type Keyspace, ReshardStep, ShardedDatabase, TenantIsolation } from "../../../components";
import { databaseProblems } from "../../../components/database/problems";
import type { RuleGroup } from "../../../components/observability/prometheus-operator";
import { planProgram } from "../../../cli/plan/plan";
import { propsByName } from "../props";
import { aurora, build, graph, ordersTable, vitess } from "./fixture";

// What the Job does is tested on real Vitess, in tests/e2e/long/resharding.test.ts.

const { Copy, Switch, Complete, Cancel } = ReshardStep;
const [job, cluster] = ["database-reshard-orders-job", "database-cluster"];

const withOrders = (change: Partial<Keyspace>) => ({
  ...vitess,
  keyspaces: vitess.keyspaces.map((keyspace) => (keyspace.name === "orders" ? { ...keyspace, ...change } : keyspace)),
});
const planOf = async (change: Partial<Keyspace>) => (await build(withOrders(change))).resources;
const withoutJob = async (change: Partial<Keyspace>) => graph(await planOf(change)).filter(({ name }) => name !== job);

test("reshardTo alone starts no Job", async () => {
  expect((await planOf({})).filter(({ name }) => name.includes("reshard"))).toEqual([]);
});

test.each([
  [Complete, 4],
  [Cancel, 2],
])("after %s, the keys can be removed without a change to the database", async (reshardStep, shards) => {
  expect(await withoutJob({ reshardStep })).toEqual(await withoutJob({ shards, reshardTo: undefined }));
});

test.each([
  [Copy, "-80", "-40"],
  [Switch, "-40", "-80"],
])(
  "at %s both sets of shards exist, and only %s must have a primary that serves",
  async (reshardStep, serving, idle) => {
    const props = propsByName(await planOf({ reshardStep }));
    expect(props[`VitessCluster/${cluster}`]).toMatchObject({
      spec: { keyspaces: [{ partitionings: [{ equal: { parts: 2 } }, { equal: { parts: 4 } }] }, {}] },
    });
    const { groups } = props["PrometheusRule/database-alerts"]?.spec as { groups: RuleGroup[] };
    const { expr } = groups[0]?.rules[0] ?? {};
    expect(expr).toContain(`keyspace="orders", shard="${serving}"`);
    expect(expr).not.toContain(`keyspace="orders", shard="${idle}"`);
  },
);

test.each([
  [Copy, job, cluster],
  [Switch, job, cluster],
  [Complete, cluster, job],
  [Cancel, cluster, job],
])("at %s, %s waits for %s", async (reshardStep, later, earlier) => {
  const named = new Map<string, pulumi.ResourceTransformationArgs>();
  const note = (args: pulumi.ResourceTransformationArgs) => void named.set(args.name, args);
  const program = async () =>
    void new ShardedDatabase("database", withOrders({ reshardStep }), { transformations: [note] });
  await planProgram(program, "test", { config: {}, secrets: [] });
  expect([named.get(later)?.opts.dependsOn].flat().includes(named.get(earlier)?.resource)).toBe(true);
});

test("each step has another Job, which fails at once if it refuses, and which the next update replaces then", async () => {
  const names = new Set<string>();
  for (const reshardStep of Object.values(ReshardStep)) {
    const props = propsByName(await planOf({ reshardStep }))[`Job/${job}`];
    names.add(JSON.stringify(props?.metadata));
    expect(props).toMatchObject({
      metadata: { annotations: { "pulumi.com/replaceUnready": "true" } },
      // Pulumi sees a failure only by the backoff limit or the deadline.
      spec: { backoffLimit: 0, podFailurePolicy: { rules: [{ action: "Ignore" }] } },
    });
  }
  expect(names.size).toBe(4);
});

test("one Job takes the databases of all tenants", async () => {
  const args = withOrders({ reshardStep: Copy, tenantIsolation: TenantIsolation.DatabasePerTenant });
  const { resources } = await build({ ...args, tenants: ["acme", "big-corp"] });
  const env = expect.arrayContaining([{ name: "KEYSPACES", value: "orders_acme orders_big_corp" }]);
  expect(propsByName(resources)[`Job/${job}`]).toMatchObject({
    spec: { template: { spec: { containers: [{ env }] } } },
  });
});

test.each([
  ["needs reshardTo", withOrders({ reshardStep: Copy, reshardTo: undefined })],
  ["needs a table", withOrders({ reshardStep: Copy, tables: [] })],
  ["must be one of copy, switch, complete, cancel", withOrders({ reshardStep: "move" as ReshardStep })],
  [
    "only for the engine vitess",
    { ...aurora, keyspaces: [{ name: "orders", tables: [ordersTable], reshardStep: Copy }] },
  ],
])("reshardStep: %s", (reason, args) => {
  expect(databaseProblems(args)).toEqual([
    { path: "keyspaces[0].reshardStep", reason: expect.stringContaining(reason) },
  ]);
});
