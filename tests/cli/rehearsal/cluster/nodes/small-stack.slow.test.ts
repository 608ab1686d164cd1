import { needBeyondNode } from "../../../../../cli/rehearsal/cluster/nodes/small-stack";
import { planned } from "../../../../stacks/planned";

const node = { cpu: 2, memory: 8 * 2 ** 30 };
const service = { name: "web", image: "registry.example.com/web:1" };

test("hello fits on a bare node, unless that is too small", async () => {
  const { resources } = await planned("hello");
  expect(needBeyondNode(resources, node)).toBeUndefined();
  expect(needBeyondNode(resources, { ...node, memory: 2 ** 27 })).toContain("memory");
});

test("dev needs more", async () => {
  expect(needBeyondNode((await planned("dev")).resources, node)).toBe("charts or operators");
});

test.each([
  [{ replicas: 40 }, "CPU"],
  [{ replicas: { min: 40, max: 50 } }, "CPU"],
])("a service with %j needs %s", async (settings, need) => {
  const { resources } = await planned("hello", {
    "omega:operators": { metricsServer: false },
    "omega:services": [{ ...service, ...settings }],
  });
  expect(needBeyondNode(resources, node)).toContain(need);
});
