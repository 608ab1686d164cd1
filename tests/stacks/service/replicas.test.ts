import { evaluate } from "../../policies/evaluate";
import { plannedFile } from "../planned";

const api = { name: "api", image: "registry.example.com/api:1.0.0" };
const ownCluster = { "omega:scope": "single", "omega:environment": "dev", "omega:regions": [{ name: "here" }] };

async function objectsOf(service: object, sections: object = {}) {
  const config = { ...sections, "omega:services": [{ ...api, ...service }] };
  const { resources } = await plannedFile("dev", { config, secrets: [] });
  const own = resources.filter(({ name, type }) => name.startsWith("api-") && type.startsWith("kubernetes:"));
  return { resources, kinds: Object.fromEntries(own.map(({ props }) => [String(props.kind), props])) };
}

test("a fixed number has no autoscaler, also in a cluster of the platform's own, and passes the pack", async () => {
  const { resources, kinds } = await objectsOf({ replicas: 3 }, ownCluster);
  expect(kinds).toHaveProperty("Deployment.spec.replicas", 3);
  expect(kinds).not.toHaveProperty("HorizontalPodAutoscaler");
  expect(evaluate(resources)).toEqual([]);
});

test("replicas: 0 keeps a service's address and volumes, and nothing that has pods", async () => {
  const { resources, kinds } = await objectsOf({ replicas: 0, volumes: [{ path: "/data", gibibytes: 1 }] });
  expect(Object.keys(kinds).sort()).toEqual(["PersistentVolumeClaim", "Service", "ServiceAccount"]);
  expect(evaluate(resources)).toEqual([]);
});

test("the pack doesn't count a number that only the state has from before the autoscaler", async () => {
  const { resources } = await objectsOf({ replicas: { min: 2, max: 4 } });
  const violations = (ignoreChanges: string[]) =>
    evaluate(
      resources.map((each) => {
        const props = { ...each.props, spec: { ...(each.props.spec as object), replicas: 1 } };
        return each.name === "api-deployment" ? { ...each, props, ignoreChanges } : each;
      }),
      { "rolling-updates": "mandatory" },
    ).map(({ policy }) => policy);
  expect(violations([])).toEqual(expect.arrayContaining(["minimum-replicas", "rolling-updates"]));
  expect(violations(["spec.replicas"])).toEqual([]);
});
