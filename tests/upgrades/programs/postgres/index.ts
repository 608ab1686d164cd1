import { Database, EventStream, Mesh, Service, TieredCache } from "omega-platform";

// Two PostgreSQL databases, a cache with snapshots and Kafka with KEDA, in namespaces that the program names.

const mesh = new Mesh("main", { namespace: "books", isMonitored: true, protectData: false });
const orders = new Database("orders", {
  mesh,
  engine: "postgres",
  namespace: "order-data",
  keyspaces: [{ name: "orders" }, { name: "reports" }],
  postgres: { backups: { bucket: "books-backups", folder: "books", credentialsSecretName: "bucket-key" } },
});
const users = new Database("users", { mesh, engine: "postgres", keyspaces: [{ name: "users" }] });
const cache = new TieredCache("store", { mesh, snapshots: {}, protectData: true });
const events = new EventStream("kafka", {
  mesh,
  topics: [{ name: "orders", events: ["order.*"], partitions: 12 }],
  redriveImage: "registry.example.com/redrive:1.0.0",
});
new Service("checkout", {
  mesh,
  image: "registry.example.com/checkout:1.0.0",
  uses: [orders.with({ keyspace: "orders", entities: ["order"] }), cache, events.with({ publishes: ["order.*"] })],
});
new Service("reports", {
  mesh,
  image: "registry.example.com/reports:1.0.0",
  replicas: { min: 0, max: 4 },
  uses: [orders.with({ keyspace: "reports" }), events.with({ consumes: ["order.created"], consumerLag: {} })],
});
new Service("accounts", { mesh, image: "registry.example.com/accounts:1.0.0", uses: [users] });

export const writerHost = orders.writerHost;
