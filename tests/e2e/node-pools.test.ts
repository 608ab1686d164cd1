import { AutoModeDefaults, NodeArchitecture, NodeCapacity } from "../../components";
import { waitFor } from "../../cli/rehearsal/cluster/api/wait";
import { definitionsOf } from "../../cli/rehearsal/cluster/definitions";
import { plannedWithPools, service } from "../stacks/foundation/node-pools-fixture";
import { TestRehearsal } from "./support";

jest.setTimeout(600_000);

const rehearsal = new TestRehearsal();
afterAll(() => rehearsal.remove());

const itemsOf = <Item>(query: string): Item[] =>
  (JSON.parse(rehearsal.kubectl(`get ${query} -o json`)) as { items: Item[] }).items;

/** The NodePool of each pod's node, sorted. */
function poolsOf(name: string): string[] {
  const nodes = itemsOf<{ metadata: { name: string; labels: Record<string, string> } }>("nodes");
  return itemsOf<{ spec: { nodeName?: string } }>(`pods -n shop -l app.kubernetes.io/name=${name}`)
    .map(({ spec }) => nodes.find(({ metadata }) => metadata.name === spec.nodeName))
    .map((node) => (node === undefined ? "pending" : (node.metadata.labels["karpenter.sh/nodepool"] ?? "usual")))
    .sort();
}

async function expectPools(name: string, pools: string[]): Promise<void> {
  await waitFor(`${name} on ${pools.join(", ")}`, async () => poolsOf(name).join() === pools.join(), 120);
  expect(poolsOf(name)).toEqual(pools);
}

test("Karpenter's CRD takes the pools, and the scheduler keeps half of a production's pods off Spot", async () => {
  const services = [
    service("web", { replicas: 4 }),
    service("brave", { allOnSpot: true, replicas: 2 }),
    service("usual", { nodePool: undefined, replicas: 2 }),
  ];
  const { resources } = await plannedWithPools({ services });
  await rehearsal.startClusters(["east"], [definitionsOf("karpenter")]);
  const nodePools = [{ name: "cheap", capacity: NodeCapacity.Spot, architecture: NodeArchitecture.Arm64 }];
  const stack = await rehearsal.stack("pools", async () => void new AutoModeDefaults("auto-mode", { nodePools }));
  await stack.up();

  // As before Karpenter has started an on-demand node.
  rehearsal.kubectl("cordon -l karpenter.sh/nodepool=cheap-on-demand");
  for (const kind of [/:(Namespace|PriorityClass)$/, /:ServiceAccount$/, /:Deployment$/]) {
    const items = resources
      .filter(({ type }) => type.startsWith("kubernetes:") && kind.test(type))
      .map(({ props }) => props);
    rehearsal.kubectl("apply --server-side -f -", { apiVersion: "v1", kind: "List", items });
  }
  await expectPools("brave", ["cheap-spot", "cheap-spot"]);
  await expectPools("usual", ["usual", "usual"]);
  await expectPools("web", ["cheap-spot", "pending", "pending", "pending"]);

  rehearsal.kubectl("uncordon -l karpenter.sh/nodepool=cheap-on-demand");
  await expectPools("web", ["cheap-on-demand", "cheap-on-demand", "cheap-spot", "cheap-spot"]);
});
