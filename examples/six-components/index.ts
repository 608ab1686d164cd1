import * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Database, Edge, EventStream, Mesh, Service, TieredCache } from "omega-platform";

const config = new pulumi.Config();
const registry = config.require("registry");

const mesh = new Mesh("books", { defaultsVersion: "0.7.1", hasZones: true });
const database = new Database("database", {
  mesh,
  keyspaces: [{ name: "books", shards: 2 }],
  vitess: { zones: config.requireObject("zones"), backups: config.requireObject("backups") },
});
const tiers = { browserSeconds: 60, edgeSeconds: 3600, regionalSeconds: 600, originSeconds: 30 };
const cache = new TieredCache("cache", { mesh, tiers });
const topics = [{ name: "books", events: ["book.*"] }];
const events = new EventStream("events", { mesh, topics });

const stock = new Service("stock", {
  mesh,
  image: `${registry}/stock:1.0.0`,
  health: { tcp: false }, // the probes ask for the library's paths
  uses: [events.with({ consumes: ["book.created"] })],
});
const web = new Service("web", {
  mesh,
  image: `${registry}/web:1.0.0`,
  health: { tcp: false },
  uses: [
    stock,
    database.with({ entities: ["book"] }),
    cache.with({ profile: "shared" }),
    events.with({ publishes: ["book.*"] }),
  ],
});

const gateway = new ApiGateway("gateway", {
  mesh,
  size: "small",
  hosts: ["www.books.example"],
  certificateSecretName: "books-certificate",
  routes: [{ path: "/books", service: web, isPublic: true }],
});
const zone = { id: config.require("zoneId"), name: "books.example" };
new Edge("edge", { gateway, zone, accountId: config.require("accountId"), location: { latitude: 53, longitude: -8 } });
