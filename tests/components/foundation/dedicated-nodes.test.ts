import { DedicatedNodes, type DedicatedNodesArgs, dedicatedPlacement } from "../../../components";
import { planProgram } from "../../../cli/plan/plan";

const settings = { roleName: "nodes", subnetIds: ["subnet-1"], clusterGroupId: "sg-1", ownGroupId: "sg-2" };

async function made(args: Pick<DedicatedNodesArgs, "service" | "cpuLimit">, kind = "NodePool") {
  const program = () => {
    new DedicatedNodes("shop-payment", { ...settings, ...args });
    return Promise.resolve({});
  };
  const { resources } = await planProgram(program, "test", { config: {}, secrets: [] }, false);
  return resources.find(({ type }) => type.endsWith(`:${kind}`))?.props;
}

test("its nodes have the label that the service's pods select, and the taint that they alone tolerate", async () => {
  const { nodeSelector, tolerations } = dedicatedPlacement("payment");
  const [toleration] = tolerations;
  expect(await made({ service: "payment" })).toMatchObject({
    metadata: { name: "payment" },
    spec: {
      template: {
        metadata: { labels: nodeSelector },
        spec: { taints: [{ key: toleration?.key, value: toleration?.value, effect: toleration?.effect }] },
      },
      limits: { cpu: "64" },
    },
  });
});

test("they are in the cluster's security group, and in one by which stores know them", async () => {
  expect(await made({ service: "payment" })).toMatchObject({
    spec: { template: { spec: { nodeClassRef: { group: "eks.amazonaws.com", kind: "NodeClass", name: "payment" } } } },
  });
  expect(await made({ service: "payment" }, "NodeClass")).toMatchObject({
    metadata: { name: "payment" },
    spec: {
      role: "nodes",
      subnetSelectorTerms: [{ id: "subnet-1" }],
      securityGroupSelectorTerms: [{ id: "sg-1" }, { id: "sg-2" }],
    },
  });
});

test("a pool of Auto Mode's own and a bound out of range are refused together", async () => {
  await expect(made({ service: "system", cpuLimit: 1 })).rejects.toThrow(
    /service: "system" names a node pool of EKS Auto Mode's own; cpuLimit: is 1/,
  );
});
