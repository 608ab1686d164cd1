import {
  ApiGateway,
  Database,
  Edge,
  EventStream,
  Mesh,
  type MeshArgs,
  Service,
  TieredCache,
} from "../../../components";
import { objectsOf, resourcesOf, workerSettingsOf } from "./planned";
import { updateOf } from "../builder/next-update";

const image = "registry.example.com/web:1.0.0";
const aws = { environment: "dev", regions: [{ name: "home", aws: "eu-west-1", cidrBlock: "10.0.0.0/16" }] };

function withStores(args: MeshArgs): void {
  const mesh = new Mesh("books", args);
  const database = new Database("database", { mesh, engine: "postgres", keyspaces: [{ name: "books" }] });
  const events = new EventStream("events", { mesh, topics: [{ name: "orders", events: ["order.*"] }] });
  const cache = new TieredCache("cache", { mesh });
  const stock = new Service("stock", { mesh, image, uses: [events.with({ consumes: ["order.created"] })] });
  new Service("web", { mesh, image, uses: [stock, database, cache, events.with({ publishes: ["order.*"] })] });
}

test("without sidecars, services with PostgreSQL, Kafka and a cache have no object of Istio", async () => {
  const resources = await resourcesOf(() => withStores({ sidecars: false }));
  expect(resources.filter(({ type, name }) => /istio/.test(type + name)).map(({ urn }) => urn)).toEqual([]);
  expect(objectsOf(resources, "Deployment")).toHaveLength(2);
});

test("a cluster that others use too gets no priorities", async () => {
  const resources = await resourcesOf(() => withStores({ ownsCluster: false }));
  expect(objectsOf(resources, "PriorityClass")).toEqual([]);
  expect(JSON.stringify(resources.map(({ props }) => props))).not.toMatch(/"priorityClassName":"omega-/);
});

test("on AWS the engine postgres is RDS, and all objects have the providers of the new cluster", async () => {
  const resources = await resourcesOf(() => withStores({ aws }));
  expect(resources.find(({ type }) => type === "aws:rds/instance:Instance")?.props.identifier).toBe(
    "dev-home-postgres",
  );
  const objects = resources.filter(({ type, isComponent }) => !isComponent && /^(aws|kubernetes):/.test(type));
  expect(
    objects
      .filter(({ provider }) => !/:providers:(aws::aws|kubernetes::kubernetes)$/.test(provider))
      .map(({ urn }) => urn),
  ).toEqual([]);
});

test("charts changes a release's values, and a chart that isn't installed is refused", async () => {
  const values = { global: { platform: "k3s" } };
  const resources = await resourcesOf(() => new Mesh("books", { charts: { "istio-cni": { values } } }));
  expect(objectsOf(resources, "Release").find(({ name }) => name === "istio-cni")?.values).toMatchObject(values);
  await expect(updateOf(() => new Mesh("books", { charts: { keda: { values } } }))).rejects.toThrow(
    `Mesh "books": charts.keda: isn't installed by this stack`,
  );
});

test("a root image gets a namespace that admits it", async () => {
  const resources = await resourcesOf(() => {
    const mesh = new Mesh("books");
    new Service("web", { mesh, image, podSecurity: "baseline" });
  });
  const namespace = objectsOf(resources, "Namespace").find(({ metadata }) => metadata.name === "books");
  expect(namespace?.metadata.labels["pod-security.kubernetes.io/enforce"]).toBe("baseline");
});

test("what needs AWS or Istio is refused without it, all at once", async () => {
  const planning = updateOf(() => {
    const mesh = new Mesh("books", { sidecars: false });
    new Database("database", { mesh, engine: "aurora", keyspaces: [{ name: "books" }] });
    new EventStream("events", { mesh, engine: "msk", topics: [{ name: "orders", events: ["order.*"] }] });
    new TieredCache("cache", { mesh, engine: "elasticache" });
    const web = new Service("web", { mesh, image, externalHosts: [{ host: "api.psp.example" }] });
    new ApiGateway("gateway", {
      mesh,
      hosts: ["www.books.example"],
      routes: [{ path: "/", service: web, isPublic: true }],
    });
  });
  const message = await planning.then(String, (error: Error) => error.message);
  for (const engine of ["aurora", "msk", "elasticache"])
    expect(message).toMatch(new RegExp(`engine: .*${engine}.* only on AWS`));
  expect(message).toContain('Service "web": externalHosts: it needs Istio');
  expect(message).toContain('ApiGateway "gateway": mesh: it needs Istio');
});

test("a region that the platform lacks, and a Global Database without a primary region, are refused", async () => {
  const regions = [...aws.regions, { name: "far", aws: "us-east-1", cidrBlock: "10.1.0.0/16" }];
  const planning = updateOf(() => {
    const mesh = new Mesh("books", { aws: { ...aws, regions } });
    new Database("database", { mesh, engine: "aurora", keyspaces: [{ name: "books" }] });
  });
  await expect(planning).rejects.toThrow(
    /aurora.primaryRegion: is missing.*\n.*region: must be one of the regions: home, far/,
  );
});

test("a second mesh with aws is refused, and the error names the first", async () => {
  const planning = updateOf(() => [new Mesh("books", { aws }), new Mesh("music", { aws })]);
  await expect(planning).rejects.toThrow(/Mesh "music": aws: Mesh "books" has it already.*a stack of its own/);
});

test("an edge before a server that exists needs no mesh, and caches its shared route", async () => {
  const resources = await resourcesOf(() => {
    const regions = [{ name: "home", address: "203.0.113.7", latitude: 53, longitude: -8 }];
    const services = [{ name: "web", routes: [{ path: "/", isPublic: true }], cache: { profile: "shared" as const } }];
    const zone = { id: "1".repeat(32), name: "books.example" };
    new Edge("edge", { accountId: "0".repeat(32), zone, origins: { hosts: ["www.books.example"], regions, services } });
  });
  expect(resources.filter(({ type }) => type.startsWith("kubernetes:"))).toEqual([]);
  expect(workerSettingsOf(resources).routes).toMatchObject([{ path: "/", cached: true }]);
  expect(JSON.stringify(objectsOf(resources, "DnsRecord"))).toContain("203.0.113.7");
});
