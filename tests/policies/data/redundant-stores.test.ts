import { type Stack, tables } from "../cases";
import { one } from "../defects";
import { reported } from "../shared-causes";

const redundancy = tables("redundant-stores");

const instancesIn = (...regions: string[]): Stack => [
  one("aws:rds/cluster:Cluster", "orders", { clusterIdentifier: "orders", region: "eu-west-1" }),
  ...regions.map((region, index) =>
    one("aws:rds/clusterInstance:ClusterInstance", `orders-${index}`, { clusterIdentifier: "orders", region }),
  ),
];
redundancy.accepts("a cluster with two instances in its region", instancesIn("eu-west-1", "eu-west-1"));
redundancy.finds(
  "a cluster whose second instance is its namesake's in another region",
  instancesIn("eu-west-1", "us-east-1"),
  "Cluster/orders clusterIdentifier",
);

test("a cache without failover and without a second zone has one violation", () => {
  const cache = one("aws:elasticache/replicationGroup:ReplicationGroup", "cache", { engine: "redis" });
  expect(reported("redundant-stores", [cache])).toMatchObject([
    { parts: [{ path: "automaticFailoverEnabled" }, { path: "multiAzEnabled" }] },
  ]);
});
