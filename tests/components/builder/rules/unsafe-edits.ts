/** The table of edits that are refused once `shop` is deployed. */

import { ColumnType, type TableDefinition } from "../../../../components/database/tables";
import { type Sketch, withService } from "../front-ends";

const orders = { name: "orders", events: ["order.*"], partitions: 24 };
export const table = (name: string): TableDefinition => ({
  name,
  columns: [{ name: "id", type: ColumnType.Identifier }],
  primaryKey: ["id"],
});
export const keyspace = { name: "app", shards: 2, tables: [table("books")] };
export const shop: Sketch = {
  namespace: "shop",
  database: { engine: "vitess", folder: "first", keyspaces: [keyspace] },
  events: { topics: [orders], brokers: { gibibytes: 20 } },
  cache: { gibibytes: 2, snapshots: {} },
  services: [
    { name: "web", keyspace: "app", cache: true, publishes: ["order.*"] },
    { name: "mail", consumes: ["order.created"] },
    { name: "files", volume: "/data" },
  ],
};
const strict: Sketch = { ...shop, allowDataRenames: false };

export const withKeyspace = (change: object, sketch = shop): Sketch => ({
  ...sketch,
  database: { ...shop.database!, keyspaces: [{ ...keyspace, ...change }] },
});
export const atStep = (reshardStep: string): Sketch => withKeyspace({ reshardTo: 4, reshardStep });
export const renamedKeyspace = (sketch: Sketch): Sketch =>
  withService(withKeyspace({ name: "notes" }, sketch), "web", { keyspace: "notes" });

/** The paths are those in a stack file, and in a program. */
export const unsafeEdits: [edit: string, sketch: Sketch, paths: [string, string], reason: string][] = [
  [
    "more shards in place",
    withKeyspace({ shards: 4 }),
    ["database.keyspaces[0].shards", 'Database "database": keyspaces[0].shards'],
    "was 2 and can't be changed in place, which would drop its rows: keep it, set reshardTo: 4",
  ],
  [
    "a resharding that begins with its last step",
    atStep("complete"),
    ["database.keyspaces[0].reshardStep", 'Database "database": keyspaces[0].reshardStep'],
    "is complete, which needs a successful update with reshardStep: switch first",
  ],
  [
    "fewer partitions",
    { ...shop, events: { ...shop.events, topics: [{ ...orders, partitions: 6 }] } },
    ["events.topics[0].partitions", 'EventStream "events": topics[0].partitions'],
    `gives "orders" 6 partitions, but it already has 24, and Kafka can't remove any`,
  ],
  [
    "smaller volumes for the brokers",
    { ...shop, events: { topics: [orders], brokers: { gibibytes: 10 } } },
    ["events.brokers.gibibytes", 'EventStream "events": brokers.gibibytes'],
    "is 10, but the volumes have 20 GiB and can't shrink",
  ],
  [
    "another class for the brokers' volumes",
    { ...shop, events: { topics: [orders], brokers: { gibibytes: 20, storageClassName: "fast" } } },
    ["events.brokers.storageClassName", 'EventStream "events": brokers.storageClassName'],
    "can't change once the volumes exist. Strimzi would ignore this",
  ],
  [
    "a cache that outgrows its snapshots' volumes",
    { ...shop, cache: { gibibytes: 4, snapshots: {} } },
    ["cache.gibibytes", 'TieredCache "cache": gibibytes'],
    "is 4, which needs 8 GiB for snapshots, but Dragonfly's operator would leave the volumes at 4",
  ],
  [
    "another class for the snapshots' volumes",
    { ...shop, cache: { snapshots: { storageClassName: "fast" } } },
    ["cache.snapshots.storageClassName", 'TieredCache "cache": snapshots.storageClassName'],
    "can't change once the volumes exist. Dragonfly's operator would ignore it: leave it out",
  ],
  [
    "a renamed consumer",
    withService(shop, "mail", { name: "post" }),
    ["events", 'EventStream "events"'],
    '"post" takes the place of the consumer "mail", whose dead letters are in the topic orders.mail.dead-letter',
  ],
  [
    "a renamed keyspace in a new project",
    renamedKeyspace(strict),
    ["database.keyspaces", 'Database "database": keyspaces'],
    `no longer has "app". Its rows would stay in the database, out of the services' reach`,
  ],
  [
    "another namespace in a new project",
    { ...strict, namespace: "store" },
    ["namespace", 'Mesh "mesh": namespace'],
    'was "shop", and data depends on that name: the volume "files-data", the database "database" in "shop-database", Kafka in "shop-events"',
  ],
  [
    "another namespace for the database in a new project",
    { ...strict, database: { ...shop.database!, namespace: "data" } },
    ["database.namespace", 'Database "database": namespace'],
    'was "shop-database", which holds the data of the database "database"',
  ],
  [
    "another folder for backups in a new project",
    { ...strict, database: { ...shop.database!, folder: "second" } },
    ["database.vitess.backups.buckets.default.folder", 'Database "database": vitess.backups.folder'],
    'was "first", which holds the backups of the database "database"',
  ],
  [
    "a renamed topic in a new project",
    { ...strict, events: { ...shop.events, topics: [{ ...orders, name: "sales" }] } },
    ["events.topics", 'EventStream "events": topics'],
    'no longer has "orders", which holds events',
  ],
  [
    "a renamed service with a volume in a new project",
    withService(strict, "files", { name: "uploads" }),
    ["services[2].volumes[0]", 'Service "uploads": volumes[0]'],
    'would be the new, empty volume "uploads-data", while "files-data" has the files',
  ],
];
