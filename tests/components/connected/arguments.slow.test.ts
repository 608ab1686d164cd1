import * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Database, Edge, Job, Mesh, Service, TieredCache } from "../../../components";
import { listAt } from "../../../components/shared/stored-state";
import { updateOf } from "../builder/next-update";

jest.setTimeout(300_000);

const image = "registry.example.com/app:1.0.0";
const smallMesh = (further: object = {}): Mesh => new Mesh("shop", { operators: { install: false }, ...further });

test("the pods of a Service and of a Job wait for the stores, services and addresses in dependsOn", async () => {
  const update = await updateOf(() => {
    const mesh = smallMesh();
    const database = new Database("books", { mesh, engine: "postgres", keyspaces: [{ name: "app" }] });
    const uses = [database, new TieredCache("pages", { mesh }), new Service("stock", { mesh, image })];
    new Service("web", { mesh, image, uses, replicas: 2, dependsOn: ["database", "pages", "stock", "db:3306"] });
    new Job("seed", { mesh, image, uses, runs: "before-update", dependsOn: ["books", "cache", "stock", "db:3306"] });
  });
  for (const name of ["web-deployment", "seed-run"]) {
    const awaited = listAt(update.named(name)?.props, "spec", "template", "spec", "initContainers", 0, "args");
    expect(awaited.join(" ")).toMatch(/^books\S+:5432 .*pages\S+:6379 stock\.shop\S+ db:3306$/);
  }
});

test("dependsOn can't name a store or a service that is missing from uses", async () => {
  const planning = updateOf(() => {
    const mesh = smallMesh();
    new Service("stock", { mesh, image, dependsOn: ["database"] });
    new Service("web", { mesh, image, dependsOn: ["stock"] });
  });
  await expect(planning).rejects.toThrow(
    /"stock": dependsOn\[0\]: "database" must.*\n.*"web": dependsOn\[0\]: "stock" can't be reached/,
  );
});

test("a component in the argument dependsOn is sent to Pulumi's option", async () => {
  const planning = updateOf(() => {
    const mesh = smallMesh();
    const stock = new Service("stock", { mesh, image });
    new Service("web", { mesh, image, dependsOn: [stock as never] });
  });
  await expect(planning).rejects.toThrow("dependsOn[0]: must be a name. To order resources, pass Pulumi's option");
});

test("a route without a service is refused by its path", async () => {
  const routes = [{ path: "/", isPublic: true } as never];
  const planning = updateOf(() => new ApiGateway("gateway", { mesh: smallMesh(), hosts: ["shop.example"], routes }));
  await expect(planning).rejects.toThrow("routes[0].service: is missing");
});

test("a program's own key platform gets a warning, and a subclass may assign outputs", async () => {
  let outputs: unknown;
  const update = await updateOf(() => {
    ({ outputs } = Object.assign(smallMesh({ platform: "gke" }), { outputs: { own: true } }));
  });
  expect(outputs).toEqual({ own: true });
  expect(update.warnings).toContain('Mesh "shop": platform: has no effect');
  expect(update.state).toEqual((await updateOf(() => smallMesh())).state);
});

test.each([
  [{ platform: "platform/dev" }, "platform: must be the result of await readPlatform"],
  [{ platform: Promise.resolve({}) }, "platform: must be the result of await readPlatform"],
  [{ aws: { profile: "shop" } }, "aws.regions: must be a list"],
])("a mesh with %j is refused", async (further, message) => {
  await expect(updateOf(() => smallMesh(further))).rejects.toThrow(message);
});

test("cors.origins takes Outputs, and their values are checked", async () => {
  const site = "https://www.shop.example";
  const withOrigins = (origins: () => pulumi.Output<string[]> | pulumi.Input<string>[]) =>
    updateOf(() => {
      const mesh = smallMesh();
      const service = new Service("web", { mesh, image });
      const routes = [{ path: "/", service, isPublic: true, cors: { origins: origins() } }];
      const gateway = new ApiGateway("gateway", {
        mesh,
        hosts: ["api.shop.example"],
        routes,
        certificateSecretName: "tls",
      });
      const zone = { id: "0".repeat(32), name: "shop.example" };
      new Edge("edge", { gateway, zone, accountId: "1".repeat(32), location: { latitude: 50, longitude: 8 } });
    });
  const { state } = await withOrigins(() => [site]);
  expect((await withOrigins(() => [pulumi.output(site)])).state).toEqual(state);
  expect((await withOrigins(() => pulumi.output([site]))).state).toEqual(state);
  await expect(withOrigins(() => [pulumi.output("shop")])).rejects.toThrow('cors.origins[0]: "shop" must be an origin');
});
