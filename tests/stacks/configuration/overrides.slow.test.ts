import { resolveChain } from "../../../stack-file/overrides";
import { planned, plannedSections } from "../planned";

const overrideServices = (sections: Record<string, unknown>) => resolveChain([{ stack: "dev", sections }]);

const services = [
  { name: "cart", image: "cart:1", replicas: { min: 2, max: 9 } },
  { name: "catalog", image: "catalog:1" },
];

test("a setting replaces the service's own, and nothing else changes", () => {
  const serviceOverrides = { cart: { image: "cart:2", replicas: 4 } };
  const { sections, errors } = overrideServices({ namespace: "shop", services, serviceOverrides });
  expect(errors).toEqual([]);
  expect(sections).toEqual({
    namespace: "shop",
    services: [{ name: "cart", image: "cart:2", replicas: 4 }, services[1]],
  });
});

test("without overrides the sections stay as they are", () => {
  expect(overrideServices({ services }).sections).toEqual({ services });
});

test.each([
  [{ catalogue: { image: "catalog:2" } }, "catalogue", "no service has this name: did you mean catalog?"],
  [{ payment: {} }, "payment", "no service has this name: the services are cart, catalog"],
  [{ cart: "cart:2" }, "cart", "must have settings of the service, e.g. image"],
  [{ cart: { name: "basket" } }, "cart.name", "can't be changed: leave it out"],
])("%j is one error", (serviceOverrides, path, reason) => {
  expect(overrideServices({ services, serviceOverrides }).errors).toEqual([
    { path: `serviceOverrides.${path}`, reason, distance: 0 },
  ]);
});

test("a wrong value is reported where the region's file has it", async () => {
  const wrong = planned("prod-us-east", { "omega:serviceOverrides": { catalog: { replicas: { min: -1 } } } });
  await expect(wrong).rejects.toThrow(/^ {2}serviceOverrides\.catalog\.replicas\.min: must be [^(]*$/m);
});

test("a stack can run another version than its parent", async () => {
  const image = `registry.example.com/podinfo:9.9.9@sha256:${"0".repeat(64)}`;
  const { resources } = await plannedSections("next", { inherits: "hello", serviceOverrides: { podinfo: { image } } });
  const pods = resources.flatMap(({ type, props }) => (type.endsWith(":Deployment") ? [JSON.stringify(props)] : []));
  expect(pods.filter((pod) => pod.includes(image))).toHaveLength(1);
});
