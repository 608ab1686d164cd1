import type { PlannedResource } from "../../../../../cli/plan/plan";
import { ProcessGroup } from "../../../../../cli/rehearsal/cluster/control-plane/processes";
import { addOnsFor, withEarlierAddOns } from "../../../../../cli/rehearsal/cluster/nodes/add-ons";
import { useSandbox } from "../../toolchain/sandbox";

const sandbox = useSandbox();

test.each<[type: string, spec: object, addOns: string[]]>([
  ["apps/v1:Deployment", {}, []],
  ["core/v1:Service", { type: "ClusterIP" }, []],
  ["core/v1:Service", { type: "LoadBalancer" }, ["kwok"]],
  ["core/v1:PersistentVolumeClaim", {}, ["kwok"]],
  ["apps/v1:StatefulSet", { volumeClaimTemplates: [{}] }, ["kwok"]],
  ["core/v1:Pod", { volumes: [{ ephemeral: { volumeClaimTemplate: {} } }] }, ["kwok"]],
  ["networking.k8s.io/v1:NetworkPolicy", {}, ["kube-router"]],
  ["helm.sh/v3:Release", {}, ["kwok", "kube-router"]],
  ["yaml/v2:ConfigFile", {}, ["kwok", "kube-router"]],
  ["external-secrets.io/v1:ExternalSecret", {}, ["kwok", "kube-router"]],
])("a %s with %j needs %j", (type, spec, addOns) => {
  const resource: Partial<PlannedResource> = { type: `kubernetes:${type}`, props: { spec } };
  expect(addOnsFor([resource as PlannedResource])).toEqual(addOns);
});

test("a stopped cluster gets its add-ons again, also for a stack that needs none", async () => {
  expect(withEarlierAddOns(sandbox.root, [])).toEqual([]);
  const processes = new ProcessGroup(sandbox.root);
  await processes.start({ name: "node-1-kube-router", command: "/bin/sleep", args: ["60"] });
  await processes.stop("node-1-kube-router");
  expect(withEarlierAddOns(sandbox.root, [])).toEqual(["kube-router"]);
  expect(withEarlierAddOns(sandbox.root, ["kwok"])).toEqual(["kwok", "kube-router"]);
});
