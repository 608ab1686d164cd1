/** The classes behave like other Pulumi resources. */

import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Database, EventStream, Mesh, Service, TieredCache } from "../../../components";
import { type Update, updateOf } from "../builder/next-update";
import { findingsOf, objectsOf } from "./planned";

const image = "registry.example.com/app:1.0.0";

test("arguments that change after the constructor change nothing, and get a warning", async () => {
  const program = (isChanged: boolean) => () => {
    const labels = { team: "books" };
    const mesh = new Mesh("shop", { labels });
    const keyspace = { name: "app" };
    const database = new Database("database", { mesh, engine: "postgres", keyspaces: [keyspace] });
    const topics = [{ name: "orders", events: ["order.*"] }];
    new EventStream("events", { mesh, topics });
    const args = { mesh, image, configuration: { MODE: "first" }, uses: [database] };
    const web = new Service("web", args);
    const routes = [{ path: "/", service: web, isPublic: true }];
    new ApiGateway("gateway", { mesh, hosts: ["shop.example"], routes });
    if (!isChanged) return;
    labels.team = "other";
    keyspace.name = "other";
    topics.push({ name: "carts", events: ["cart.*"] });
    args.image = "registry.example.com/other:1.0.0";
    args.configuration.MODE = "second";
    routes.push({ path: "/other", service: web, isPublic: true });
  };
  const changed = await updateOf(program(true));
  const unchanged = await updateOf(program(false));
  expect(changed.state).toEqual(unchanged.state);
  const late = /\w+ "\w+": .+(?=: was changed after the constructor)/g;
  expect(changed.warnings.match(late)).toEqual([
    'Mesh "shop": labels.team',
    'Database "database": keyspaces[0].name',
    'EventStream "events": topics[1]',
    'Service "web": image, configuration.MODE',
    'ApiGateway "gateway": routes[1]',
  ]);
  expect(unchanged.warnings).not.toMatch(late);
});

test("arguments from getters and from a prototype plan what plain ones do", async () => {
  class Port {
    get port() {
      return 9898;
    }
  }
  const database = { engine: "postgres" as const, keyspaces: [{ name: "app" }], namespace: "data" };
  const inheriting = await updateOf(() => {
    const mesh = new Mesh("shop");
    const uses = [new Database("database", Object.assign(Object.create(database), { mesh }))];
    new Service("web", Object.assign(new Port(), { mesh, image, uses }));
  });
  const plain = await updateOf(() => {
    const mesh = new Mesh("shop");
    const uses = [new Database("database", { ...database, mesh })];
    new Service("web", { mesh, image, uses, port: 9898 });
  });
  expect(inheriting.state).toEqual(plain.state);
  expect(inheriting.warnings).not.toContain("was changed after the constructor");
});

test("a name among spread arguments renames no store and no service", async () => {
  const program = (further: object) => () => {
    const mesh = new Mesh("shop");
    const database = new Database("database", { mesh, engine: "postgres", keyspaces: [{ name: "app" }], ...further });
    const cache = new TieredCache("cache", { mesh, ...further });
    const events = new EventStream("events", { mesh, topics: [{ name: "orders", events: ["order.*"] }], ...further });
    const uses = [database, cache, events.with({ publishes: ["order.*"] })];
    new Service("web", { mesh, image, uses, ...further });
  };
  expect((await updateOf(program({ name: "other" }))).state).toEqual((await updateOf(program({}))).state);
});

test("dependsOn a component waits for its children, which the builder creates later", async () => {
  const update = await updateOf(() => {
    const wrapper = new pulumi.ComponentResource("acme:index:Backend", "backend");
    new Service("web", { mesh: new Mesh("shop"), image }, { parent: wrapper });
    new kubernetes.core.v1.ConfigMap("own", {}, { dependsOn: [wrapper] });
  });
  expect(update.awaitedBy("own")).toContain("web-deployment");
});

test("a component with another provider than its mesh gets a warning", async () => {
  const { warnings } = await updateOf(() => {
    const provider = new kubernetes.Provider("prod", { context: "prod" });
    const mesh = new Mesh("shop");
    new Service("api", { mesh, image }, { provider });
    new Service("web", { mesh, image });
  });
  expect(warnings).toMatch(/Service "api": the Kubernetes provider isn't that of Mesh "shop"/);
  expect(warnings).not.toContain('"web"');
});

describe("meshes with the same names in several clusters", () => {
  const regions =
    (...names: string[]) =>
    () => {
      for (const region of names) {
        const providers = [new kubernetes.Provider(region, { context: region })];
        const mesh = new Mesh(region, { namespace: "shop" }, { providers });
        const cache = new TieredCache(`${region}-cache`, { mesh, nameOverride: "cache" });
        const database = new Database(`${region}-data`, {
          mesh,
          nameOverride: "data",
          engine: "postgres",
          keyspaces: [{ name: "app" }],
        });
        const events = new EventStream(`${region}-events`, {
          mesh,
          nameOverride: "events",
          topics: [{ name: "orders", events: ["order.*"] }],
        });
        const uses = [cache, database, events.with({ publishes: ["order.*"] })];
        const api = new Service(`${region}-api`, { mesh, nameOverride: "api", image, uses });
        const routes = [{ path: "/", service: api, isPublic: true }];
        new ApiGateway(`${region}-gateway`, { mesh, namespace: "gateway", hosts: ["shop.example"], routes });
      }
    };
  const inCluster = ({ resources }: Update, region: string) =>
    resources.filter(({ provider }) => provider.endsWith(`::${region}`));
  const urnsOf = (update: Update, region: string) =>
    inCluster(update, region)
      .map(({ urn }) => urn)
      .sort();
  let both: Update;
  beforeAll(async () => {
    both = await updateOf(regions("east", "west"));
  });

  test("have the same objects in each cluster, and the findings of each cluster alone", async () => {
    const namesIn = (region: string) =>
      ["Deployment", "Cluster", "Kafka", "Dragonfly", "KafkaUser", "Namespace"].flatMap((kind) =>
        objectsOf(inCluster(both, region), kind).map(
          ({ metadata }) => `${kind} ${metadata.namespace}/${metadata.name}`,
        ),
      );
    expect(namesIn("east")).toEqual(expect.arrayContaining(["Deployment shop/api", "Cluster shop-data/data"]));
    expect(namesIn("west").sort()).toEqual(namesIn("east").sort());
    const alone = [await updateOf(regions("east")), await updateOf(regions("west"))];
    const policiesOf = ({ resources }: Update) => findingsOf(resources).map((finding) => finding.split(":")[0]);
    expect(policiesOf(both).sort()).toEqual(alone.flatMap(policiesOf).sort());
    expect(policiesOf(both)).not.toContain("open-paths");
  });

  test("keep their URNs when a mesh is added before them, removed or moved", async () => {
    const added = await updateOf(regions("north", "west", "east"), both);
    for (const region of ["east", "west"]) expect(urnsOf(added, region)).toEqual(urnsOf(both, region));
    expect(added.resources.flatMap(({ formerUrns }) => formerUrns).filter((urn) => urn in both.state)).toEqual([]);
    expect(added.warnings).toBe("");
    expect(urnsOf(await updateOf(regions("west"), both), "west")).toEqual(urnsOf(both, "west"));
  });
});

test("a service that gets a new name in the stack, and keeps the one in Kubernetes, keeps its objects", async () => {
  const program = (resourceName: string) => () =>
    new Service(resourceName, { mesh: new Mesh("shop"), nameOverride: "web", image });
  const before = await updateOf(program("web"));
  const after = await updateOf(program("east-web"), before);
  const formerUrns = after.resources.flatMap((resource) => [resource.urn, ...resource.formerUrns]);
  expect(before.resources.filter(({ urn, isComponent }) => !isComponent && !formerUrns.includes(urn))).toEqual([]);
});
