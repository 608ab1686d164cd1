import { Database, Mesh, Service, TieredCache } from "omega-platform";

// A database that somebody else runs and a cache without users, in a cluster that has its operators.

const mesh = new Mesh("books", { operators: { install: false } });
const database = new Database("database", {
  mesh,
  engine: "external",
  keyspaces: [{ name: "books" }],
  external: {
    product: "other",
    dialect: "postgresql",
    writerHost: "db.example.com",
    username: "books",
    password: { name: "database", key: "password" },
    connectionBudget: 1000,
    adminSecretName: "database-admin",
  },
});
new TieredCache("cache", { mesh });
new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [database.with({ entities: ["book"] })] });
