import { listedViolations } from "../../../../cli/rehearsal/pulumi/violations";

test("a policy's description stands once, above all its findings", () => {
  const violations = [
    { policy: "edge-failover", message: "Every load balancer has several pools.\nwww: has 1 pool" },
    { policy: "kept-data", message: "Stores are protected.\norders: is unprotected" },
    { policy: "edge-failover", message: "Every load balancer has several pools.\napi: has 1 pool\nFix: add a pool" },
  ];
  expect(listedViolations(violations)).toEqual([
    "  edge-failover: Every load balancer has several pools.",
    "    www: has 1 pool",
    "    api: has 1 pool",
    "    Fix: add a pool",
    "  kept-data: Stores are protected.",
    "    orders: is unprotected",
  ]);
});
