import { ApiGateway, Database, Edge, EventStream, Mesh, Service, TieredCache } from "../../../../components";

const image = "registry.example.com/app:1.0.0";
const other = new Mesh("other", { operators: { install: false } });
const stranger = new Service("stranger", { mesh: other, image });

const mesh = new Mesh("shop");
const database = new Database("database", { mesh, engine: "postgres", keyspaces: [{ name: "one" }, { name: "two" }] });
const cache = new TieredCache("cache", { mesh, namespace: "shop", tiers: { originSeconds: 7200 } });
const events = new EventStream("events", { mesh, topics: [{ name: "orders", events: ["order.*"] }] });
const worker = new Service("worker", { mesh, image, port: 0, uses: [events.with({ consumes: ["ordre.created"] })] });
new Service("web", { mesh, image, uses: [database, cache, cache, stranger, worker] });
const gateway = new ApiGateway("gateway", {
  mesh,
  hosts: ["www.shop.example"],
  routes: [{ path: "/", service: worker }],
});
new Edge("edge", {
  gateway,
  accountId: "",
  zone: { id: "", name: "books.example" },
  location: { latitude: 0, longitude: 0 },
});

void Promise.resolve().then(() => new Service("late", { mesh: other, image }));
