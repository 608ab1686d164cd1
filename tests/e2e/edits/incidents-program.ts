// A service with PostgreSQL, Kafka and a cache, with the edits that the variable EDITS names.

import { readFileSync } from "node:fs";
import * as kubernetes from "@pulumi/kubernetes";
import * as random from "@pulumi/random";
import { ApiGateway, Database, EventStream, Mesh, Service, TieredCache } from "../../../components";

const has = (edit: string): boolean => (process.env.EDITS ?? "").split(",").includes(edit);

// It stands for a cluster of the same program, whose kubeconfig is unknown in the first preview.
const created = new random.RandomPassword("cluster", { length: 16 });
const kubeconfig = created.result.apply(() => readFileSync(process.env.KUBECONFIG ?? "", "utf8"));
const cluster = new kubernetes.Provider("cluster", {
  kubeconfig,
  enableConfigMapMutable: true,
  enableSecretMutable: true,
});

const protectData = !has("unprotected");
const mesh = new Mesh("shop", { defaultsVersion: "0.6.0", protectData }, { providers: [cluster] });
const database = new Database("database", { mesh, engine: "postgres", keyspaces: [{ name: "shop" }] });
const cache = new TieredCache("cache", { mesh });
const events = new EventStream("events", { mesh, topics: [{ name: "orders", events: ["order.*"] }] });

const rolloutSeconds = has("impatient") ? 5 : undefined;
const stock = new Service("stock", {
  mesh,
  image: "registry.example.com/stock:1.0.0",
  uses: [database, cache, events.with({ publishes: ["order.*"] })],
  rolloutSeconds,
});
const web = new Service("web", {
  mesh,
  image: `registry.example.com/web:${process.env.VERSION}`,
  uses: has("stores") ? [database, cache, events.with({ consumes: ["order.created"] })] : [],
  rolloutSeconds,
});
const routed = has("route") ? { stock, web } : { stock };
new ApiGateway("gateway", {
  mesh,
  hosts: ["www.shop.example"],
  acme: { email: "admin@shop.example" },
  routes: Object.entries(routed).map(([name, service]) => ({ path: `/${name}`, service, isPublic: true })),
});
