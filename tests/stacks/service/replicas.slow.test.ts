import { evaluate } from "../../policies/evaluate";
import { plannedFullStack } from "../planned";
import { fullStack } from "../full-stack";

test("services with callers, routes and stores can be stopped too", async () => {
  const services = fullStack().config["omega:services"] as { name: string }[];
  const { resources } = await plannedFullStack({
    "omega:services": services.map((each) => ({ ...each, replicas: 0 })),
  });
  const names = resources.map(({ name }) => name);
  for (const { name } of services) expect(names).not.toContain(`${name}-deployment`);
  const withoutPrograms = resources.filter(({ name }) => !name.endsWith("-programs"));
  expect(JSON.stringify(withoutPrograms)).not.toMatch(/NaN|Infinity|perCalleeReplica\\":\s*null/);
  // Experiments rightly lack their targets.
  expect(evaluate(resources).filter(({ resource }) => !resource.startsWith("chaos-"))).toEqual([]);
});
