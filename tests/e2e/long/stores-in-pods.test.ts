import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { ProjectCopy, run, succeeded } from "../support";

// On nodes that run containers. Stand-ins for the operators start the real engines in pods.

jest.setTimeout(1_800_000);

const sections = {
  events: { topics: [{ name: "orders", events: ["order.*"] }] },
  cache: { gibibytes: 1 },
  database: {
    engine: "vitess",
    keyspaces: [
      {
        name: "shop",
        tables: [{ name: "orders", columns: [{ name: "id", type: "identifier" }], primaryKey: ["id"] }],
      },
    ],
    vitess: {
      zones: { default: ["local-1a", "local-1b", "local-1c"] },
      backups: { buckets: { default: { bucket: "unused", region: "us-east-1" } } },
    },
  },
  services: [
    {
      ...{ name: "keeper", image: "ghcr.io/stefanprodan/podinfo:6.7.1", port: 9898 },
      ...{ publishes: ["order.*"], database: { keyspace: "shop" }, cache: {} },
    },
  ],
};

const project = new ProjectCopy();
afterAll(() => project.remove());

test("Kafka, Vitess and a cache start for their custom resources", async () => {
  const config = Object.fromEntries(Object.entries(sections).map(([key, value]) => [`omega:${key}`, value]));
  writeFileSync(join(project.root, "Pulumi.stores.yaml"), stringify({ config }));
  await succeeded(project.omega("up", { stack: "stores", environment: { OMEGA_NODES: "real" } }));
  const kubectl = (namespace: string, ...argv: string[]) => project.kubectl("-n", namespace, ...argv);
  const brokers = await kubectl("stores-kafka", "get", "pods", "-l", "strimzi.io/broker-role=true", "-o", "name");
  expect(brokers.trim().split("\n")).toHaveLength(3);
  const control = ["exec", "database-vtctld-0", "--", "vtctldclient", "--server", "localhost:15999"];
  expect(await kubectl("stores-database", ...control, "GetTablets")).toContain(" shop - primary ");
  // The migration ran in a pod of its own.
  const log = await kubectl("stores-database", "logs", "-l", "app.kubernetes.io/name=database-migration");
  expect(log).toContain("shop: the tables are as declared");
  expect(await kubectl("stores-database", ...control, "GetSchema", "local1a-100")).toContain("orders");
  await kubectl("stores-cache", "wait", "--for=condition=Ready", "pod/cache-0");
});

test("`status --wait` finds them healthy, although the emulated operators start fewer pods", async () => {
  const argv = ["bin/omega-platform.js", "rehearse", "status", "--stack=stores", "--wait", "--timeout=2m"];
  const output = await succeeded(run(process.execPath, argv, { cwd: project.root, env: project.environment() }));
  expect(output).toMatch(/ Dragonfly +1\/3 ready /);
  expect(output).toMatch(/ Vitess +1\/4 ready /);
  expect(output).toMatch(/^controller .* 0\/3 ready /m);
});
