import { chartImages } from "../../stacks/foundation/mirror";
import type { PlannedResource } from "../../cli/plan/plan";
import { planned } from "./planned";

const mirror = "registry.example.com/mirror";
const cartImage = "registry.example.com/shop/cart:1.0.0";

let resources: PlannedResource[];

beforeAll(async () => {
  const plan = await planned("dev", { "omega:mirror": mirror, "omega:images": { "shop/cart": cartImage } });
  resources = plan.resources.filter(({ type }) => type.startsWith("kubernetes:"));
});

const registries =
  /(?<![\w.-])((docker|quay|ghcr|gcr)\.io|(registry\.k8s|registry\.istio|docker\.dragonflydb)\.io|public\.ecr\.aws)\//g;

test("each chart and image of the platform comes from the mirror, under its whole address", () => {
  const text = JSON.stringify(resources.map(({ name, props }) => [name, props]));
  const found = [...text.matchAll(registries)].map(({ 0: registry, index }) => ({
    registry,
    before: text.slice(index - mirror.length - 1, index),
  }));
  expect(found.length).toBeGreaterThan(20);
  expect(found.filter(({ before }) => before !== `${mirror}/`)).toEqual([]);
});

test("charts of a repository come from the registry too", () => {
  const releases = resources.filter(({ type }) => type.endsWith("v3:Release"));
  const charts = releases.map(({ props }) => String(props.chart)).filter((chart) => !chart.startsWith("/"));
  expect(charts).toContain(`oci://${mirror}/kedacore.github.io/charts/keda`);
  expect(charts).toContain(`oci://${mirror}/quay.io/jetstack/charts/cert-manager`);
  expect(charts.filter((chart) => !chart.startsWith(`oci://${mirror}/`))).toEqual([]);
  expect(releases.filter(({ props }) => props.repositoryOpts !== undefined)).toEqual([]);
  // Istio's definitions have no image.
  const named = charts.map((chart) => chart.split("/").at(-1) ?? "").filter((chart) => chart !== "base");
  expect(Object.keys(chartImages)).toEqual(expect.arrayContaining(named));
});

test("images that the stack file names stay as they are", () => {
  const cart = resources.find(({ type, name }) => type.endsWith(":Deployment") && name === "cart-deployment");
  expect(cart?.props).toMatchObject({
    spec: { template: { spec: { containers: [{ image: cartImage }] } } },
  });
});

test("Istio's images are those of Docker Hub, the only place that has them since 1.31", () => {
  const istiod = resources.find(({ props }) => String(props.chart).endsWith("/istiod"));
  expect(istiod?.props.values).toMatchObject({ global: { hub: `${mirror}/docker.io/istio` } });
});

test("a file whose name has the word image keeps its text", async () => {
  const files = [{ path: "/etc/app/image-sizes.conf", text: "root /srv/data" }];
  const services = [{ name: "app", image: "registry.example.com/app:1", files }];
  const plan = await planned("hello", { "omega:mirror": mirror, "omega:services": services });
  const texts = plan.resources.flatMap(({ props }) => Object.values(props.data ?? {}));
  expect(texts).toContain("root /srv/data");
});

test("an address with a protocol is refused", async () => {
  const refused = planned("dev", { "omega:mirror": `https://${mirror}` });
  await expect(refused).rejects.toThrow(
    /mirror: must be an address without protocol, e.g. registry.example.com\/mirror/,
  );
});
