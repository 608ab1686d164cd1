import * as pulumi from "@pulumi/pulumi";
import { Database, EventStream, Mesh, Service, TieredCache, TopicKind } from "../../../components";
import { readReleasedPlans, storedOf } from "../../../scripts/upgrades/released-plans";
import { type Sketch, withService } from "./front-ends";
import { frontEnds, sketchCheck, sketchUpdate, type Update, updateOf } from "./next-update";

// The edits that are always refused are in rules/unsafe-edits.ts.

const orders = { name: "orders", events: ["order.*"], partitions: 24 };
const shop: Sketch = {
  namespace: "shop",
  database: { engine: "postgres", keyspaces: [{ name: "app" }] },
  events: { topics: [orders] },
  services: [
    { name: "web", keyspace: "app", publishes: ["order.*"] },
    { name: "mail", consumes: ["order.created"] },
  ],
};
const withKeyspace = withService({ ...shop, database: { engine: "postgres", keyspaces: [{ name: "notes" }] } }, "web", {
  keyspace: "notes",
});

describe.each(frontEnds)("in a %s", (frontEnd) => {
  let first: Update;
  beforeAll(async () => {
    first = await sketchUpdate(frontEnd, shop);
  });
  const next = (sketch: Sketch) => sketchCheck(frontEnd, sketch, first);

  test.each<[string, Sketch, string]>([
    ["keyspace", withKeyspace, 'keyspaces: no longer has "app"'],
    ["namespace", { ...shop, namespace: "store" }, 'namespace: was "shop", and data depends on that name'],
  ])("a renamed %s gets a warning, and is refused with allowDataRenames: false", async (_, sketch, message) => {
    expect((await next(sketch)).warnings).toContain(message);
    await expect(next({ ...sketch, allowDataRenames: false })).rejects.toThrow(message);
  });

  test("a renamed consumer is refused until allowDataRenames is true", async () => {
    const renamed = withService(shop, "mail", { name: "post" });
    await expect(next(renamed)).rejects.toThrow("orders.mail.dead-letter");
    expect((await next({ ...renamed, allowDataRenames: true })).warnings).toContain("orders.mail.dead-letter");
  });

  test("a removed consumer, a further keyspace and a further topic are no renames", async () => {
    const database = { engine: "postgres" as const, keyspaces: [{ name: "app" }, { name: "notes" }] };
    const events = { topics: [orders, { name: "carts", events: ["cart.*"] }] };
    const sketch = { ...shop, database, events, services: shop.services.slice(0, 1), allowDataRenames: false };
    expect((await next(sketch)).warnings).toContain("the topic orders.mail.dead-letter goes with its subscription");
  });

  test("a topic may become an event store, and the way back gets a warning", async () => {
    const asStore = { ...shop, events: { topics: [{ ...orders, kind: TopicKind.EventStore }] } };
    const store = await sketchUpdate(frontEnd, { ...asStore, allowDataRenames: false }, first);
    expect(store.warnings).not.toContain("This change puts");
    expect((await sketchCheck(frontEnd, shop, store)).warnings).toContain(
      "kind: was event-store, and Kafka would delete",
    );
  });
});

test("another primaryRegion is refused in the region that owns the Global Database, and another writerRegion isn't", async () => {
  const location = { latitude: 50, longitude: 0 };
  const regions = [
    { name: "east", aws: "us-east-1", cidrBlock: "10.0.0.0/16", location },
    { name: "west", aws: "eu-west-1", cidrBlock: "10.1.0.0/16", location },
  ];
  const withAurora = (aurora: object) => () => {
    const mesh = new Mesh("books", { region: "east", aws: { environment: "dev", regions } });
    const database = new Database("database", { mesh, engine: "aurora", aurora, keyspaces: [{ name: "books" }] });
    new Service("web", {
      mesh,
      image: "registry.example.com/web:1.0.0",
      replicas: 2,
      uses: [database.with({ consistency: "eventual" })],
    });
  };
  const first = await updateOf(withAurora({ primaryRegion: "east" }));
  await expect(updateOf(withAurora({ primaryRegion: "west" }), first)).rejects.toThrow(
    "aurora.primaryRegion: was this region",
  );
  const failedOver = await updateOf(withAurora({ primaryRegion: "east", writerRegion: "west" }), first);
  expect(failedOver.named("database-global")).toBeDefined();
});

/** The state that a program of tests/upgrades/programs has after an update by 0.4.0. */
function releasedState(folder: string): Pick<Update, "state" | "outputs"> {
  const plan = readReleasedPlans("78ea29ac").find((project) => project.folder === folder)!.plans.dev!;
  // A recorded plan shortens long texts, so its migrations' files can't be read.
  const readable = Object.entries(storedOf(plan)).filter(([urn]) => !urn.endsWith("-migration-content"));
  return { state: Object.fromEntries(readable), outputs: {} };
}

test("a resharding whose Job of 0.4.0 hasn't succeeded keeps both sets of shards", async () => {
  const program = () => {
    const vitess = { zones: ["a", "b", "c"], backups: { bucket: "backups", region: "eu-west-1" } };
    new Database("data", { mesh: new Mesh("books"), keyspaces: [{ name: "books", shards: 4 }], vitess });
  };
  await expect(updateOf(program, releasedState("vitess"))).rejects.toThrow(
    'Database "data": keyspaces[0].shards: a resharding is under way: keep shards: 2 and reshardTo: 4',
  );
});

test("a StorageClass that is an Output is checked too", async () => {
  const program = () => {
    const mesh = new Mesh("main", { namespace: "books" });
    const cache = new TieredCache("store", { mesh, snapshots: { storageClassName: pulumi.output("fast") } });
    new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [cache] });
  };
  await expect(updateOf(program, releasedState("postgres"))).rejects.toThrow(
    `TieredCache "store": snapshots.storageClassName: can't change once the volumes exist`,
  );
});

test("each of two meshes is compared with its own topics", async () => {
  const program = () => {
    for (const [name, partitions] of [
      ["east", 24],
      ["west", 6],
    ] as const) {
      const mesh = new Mesh(name, { namespace: "shop", allowDataRenames: false });
      new EventStream(`${name}-events`, { mesh, nameOverride: "events", topics: [{ ...orders, partitions }] });
    }
  };
  const first = await updateOf(program);
  expect((await updateOf(program, first)).state).toEqual(first.state);
});
