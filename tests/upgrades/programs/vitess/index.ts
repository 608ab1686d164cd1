import * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Database, Edge, Mesh, Service, TieredCache } from "omega-platform";

// Vitess during a resharding, and an edge with tenants and flags.

const mesh = new Mesh("books");
const database = new Database("data", {
  mesh,
  keyspaces: [{ name: "books", shards: 2, reshardTo: 4, reshardStep: "copy" }],
  vitess: {
    zones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
    backups: {
      bucket: "books-backups",
      region: "eu-west-1",
      key: { accessKeyId: "made-up", secretAccessKey: pulumi.secret("made-up") },
    },
  },
});
const cache = new TieredCache("cache", { mesh });
const web = new Service("web", {
  mesh,
  image: "registry.example.com/web:1.0.0",
  uses: [database.with({ entities: ["book"] }), cache.with({ profile: "shared" })],
});
const gateway = new ApiGateway("front", {
  mesh,
  hosts: ["www.books.example"],
  acme: { email: "admin@books.example", cloudflareToken: pulumi.secret("made-up") },
  routes: [{ path: "/", service: web, isPublic: true }],
});
new Edge("cdn", {
  gateway,
  accountId: "0123456789abcdef0123456789abcdef",
  zone: { id: "fedcba9876543210fedcba9876543210", name: "books.example" },
  location: { latitude: 53, longitude: -8 },
  uncachedPaths: ["/account"],
  tenants: [{ id: "acme", tier: "pro" }],
  flags: {},
});
