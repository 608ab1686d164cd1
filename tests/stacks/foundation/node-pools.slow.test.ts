import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Plan } from "../../../cli/plan/plan";
import { valueAtPath } from "../../../cli/shared/property-path";
import { stackIn } from "../../../cli/plan/stack-file";
import { buildsOf } from "../../../stack-file/builds";
import { evaluate } from "../../policies/evaluate";
import { plannedSections } from "../planned";
import { cheap, plannedWithPools, service } from "./node-pools-fixture";

const capacity = "omega-platform/capacity";

/** By workload: the capacity that its pods ask for. */
function capacities({ resources }: Plan): Record<string, unknown> {
  const found = resources.flatMap(({ type, name, props }) => {
    if (!/:(Deployment|Job)$/.test(type)) return [];
    const { nodeSelector, topologySpreadConstraints = [] } = valueAtPath(props, "spec.template.spec") as {
      nodeSelector?: Record<string, string>;
      topologySpreadConstraints?: { topologyKey: string; whenUnsatisfiable: string }[];
    };
    const spread = topologySpreadConstraints.find(({ topologyKey }) => topologyKey === capacity);
    return [
      [
        name.split("-")[0],
        spread?.whenUnsatisfiable === "DoNotSchedule" ? "half" : (nodeSelector?.[capacity] ?? "usual"),
      ],
    ];
  });
  return Object.fromEntries(found) as Record<string, unknown>;
}

const workloads = {
  services: [
    service("web"),
    service("brave", { allOnSpot: true }),
    service("single", { replicas: 1 }),
    service("store", { replicas: 1, volumes: [{ path: "/data", gibibytes: 1 }] }),
    service("steady", { nodePool: "arm" }),
    service("usual", { nodePool: undefined }),
  ],
  jobs: [
    { name: "migrate", like: "brave", runs: "before-update" },
    { name: "batch", like: "web", runs: "once", allOnSpot: true },
  ],
};
const everywhere = {
  brave: "spot",
  store: "on-demand",
  steady: "on-demand",
  usual: "usual",
  migrate: "on-demand",
  batch: "spot",
};

test("in production only what says so has all its pods on Spot, and the policies object to nothing of the pools", async () => {
  const plan = await plannedWithPools(workloads);
  expect(capacities(plan)).toEqual({ ...everywhere, web: "half", single: "on-demand" });
  const pools = plan.resources
    .filter(({ type }) => type.endsWith(":NodePool"))
    .map(({ props }) => [
      valueAtPath(props, "metadata.name"),
      valueAtPath(props, "spec.template.spec.requirements[0].values"),
      valueAtPath(props, "spec.template.spec.requirements[1].values"),
      valueAtPath(props, "spec.limits.cpu"),
    ]);
  expect(pools.sort()).toEqual([
    ["arm-on-demand", ["on-demand"], ["arm64"], "8"],
    ["cheap-on-demand", ["on-demand"], ["arm64"], "64"],
    ["cheap-spot", ["spot", "on-demand"], ["arm64"], "64"],
  ]);
  const ofPools = evaluate(plan.resources).filter(({ urn }) => /NodePool|web|brave|steady|batch/.test(urn));
  expect(ofPools.map(({ message }) => message)).toEqual([]);
});

test("elsewhere services are all on Spot, and jobs and volumes still aren't", async () => {
  const plan = await plannedWithPools({ ...workloads, environment: "staging" });
  expect(capacities(plan)).toEqual({ ...everywhere, web: "spot", single: "spot" });
});

test("a stack on the cluster of another one creates no pools, and its halves are as binding", async () => {
  const cluster = { source: "existing", nodePools: [cheap] };
  const plan = await plannedSections("prod", { cluster, services: [service("web")] });
  expect(capacities(plan)).toEqual({ web: "half" });
  expect(plan.resources.filter(({ type }) => type.endsWith(":NodePool"))).toEqual([]);
});

const forArm = service("web", { image: "ghcr.io/acme/web:1", build: "." });

test("an image for the pool's processor serves the service and its job", async () => {
  const plan = await plannedWithPools({ services: [forArm], jobs: [{ name: "migrate", like: "web", runs: "once" }] });
  expect(capacities(plan)).toEqual({ web: "half", migrate: "on-demand" });
});

test("build takes the pool's processor, also in a preview", () => {
  const folder = mkdtempSync(join(tmpdir(), "omega-pools-"));
  const write = (stack: string, config: object) =>
    writeFileSync(join(folder, `Pulumi.${stack}.yaml`), JSON.stringify({ config }));
  writeFileSync(join(folder, "Pulumi.yaml"), "name: notes\nruntime: nodejs\n");
  const services = [forArm, { name: "other", build: "." }];
  write("prod", { "omega:cluster": { source: "eks", nodePools: [cheap] }, "omega:services": services });
  write("preview", { "omega:inherits": "prod", "omega:preview": true });
  const platforms = ["prod", "pr-1"].map((stack) =>
    buildsOf(stackIn(folder, stack)).builds.map(({ platform }) => platform),
  );
  rmSync(folder, { recursive: true });
  expect(platforms).toEqual(Array(2).fill(["linux/arm64", "linux/amd64"]));
});

test.each([
  [{ services: [service("web", { nodePool: "chep" })] }, 'services[0].nodePool: "chep" must be the name of an entry'],
  [
    { services: [service("web", { nodePool: "arm", allOnSpot: true })] },
    "services[0].allOnSpot: needs a nodePool whose",
  ],
  [
    { services: [service("web", { isolation: "dedicated" })] },
    "services[0].nodePool: must be left out: with isolation",
  ],
  [
    { services: [service("web")], chaos: { targets: [{ service: "web" }] } },
    "Chaos Mesh doesn't run on a pool's nodes",
  ],
  [
    { services: [{ ...forArm, build: { platforms: ["linux/amd64"] } }] },
    'nodes are arm64, and its image is built for linux/amd64: set build.platforms of "web"',
  ],
  [
    { services: [forArm], jobs: [{ name: "migrate", image: "ghcr.io/acme/web:1", runs: "once" }] },
    "jobs[0].nodePool: its nodes are amd64, and its image is built for linux/arm64",
  ],
  [
    { services: [service("web", { replicas: 2, resources: { cpu: "40" } })] },
    "has a cpuLimit of 64, and replicas.min requests 80",
  ],
  [{ cluster: { source: "eks", nodePools: [cheap, cheap] } }, 'cluster.nodePools[1].name: "cheap" is also the name of'],
  [
    { cluster: { source: "eks", nodePools: [{ name: "a".repeat(54) }] } },
    "cluster.nodePools[0].name: must be at most 53",
  ],
])("%j is refused", async (sections, error) => {
  await expect(plannedWithPools(sections)).rejects.toThrow(error);
});

test.each([
  ["prod", 2],
  ["dev", undefined],
])("in %s the replicas of a pool need %s zones", async (environment, zones) => {
  const { resources } = await plannedWithPools({ environment, services: [service("web", { nodePool: "arm" })] });
  const { props } = resources.find(({ name }) => name === "web-deployment") ?? {};
  expect(valueAtPath(props, "spec.template.spec.topologySpreadConstraints[0].minDomains")).toBe(zones);
});
