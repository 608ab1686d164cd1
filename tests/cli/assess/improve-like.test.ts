import { isSharedByLike } from "../../../cli/assess/improve/settings";

const services = [
  { name: "web", replicas: { min: 2, max: 9 }, database: { keyspace: "notes" } },
  { name: "worker", like: "web", database: { keyspace: "jobs" } },
  { name: "search" },
];

test.each([
  // The worker's own replicas would replace the bound that it takes.
  ["services[1].replicas.min", true],
  // The worker would change too.
  ["services[0].replicas.max", true],
  ["services[0].database.poolSize", false],
  ["services[1].database.poolSize", false],
  ["services[2].replicas.max", false],
])("%s is shared by like: %s", (path, isShared) => {
  expect(isSharedByLike(services, path)).toBe(isShared);
});
