import { ruleWarnings } from "../../../stacks/rule-warnings";

const image = "registry.example.com/app:1.0.0";
const schemas = [{ type: "object", properties: { text: { type: "string" } } }];
const note = { name: "note", owner: "web", keyspace: "app", schemas };
const web = { name: "web", image, database: {}, routes: [{ path: "/notes", isPublic: true }] };
const tenants = [{ id: "acme", tier: "pro", dataRegion: "here" }];
const authentication = { issuer: "https://id.example.com", audiences: ["web"], jwksUri: "https://id.example.com/keys" };
const gateway = { hosts: ["api.example.com"], sources: ["internet"], authentication };
const steps = [
  { name: "create", service: "web", emits: "order.created", finality: "pivot", finalityReason: "it is never undone" },
  {
    name: "pay",
    on: "order.created",
    service: "payment",
    emits: "payment.completed",
    finality: "retriable",
    finalityReason: "it is repeated",
  },
];
const events = {
  topics: [
    { name: "orders", events: ["order.*"] },
    { name: "payments", events: ["payment.*"] },
  ],
};

const stack = {
  scope: "single",
  environment: "dev",
  regions: [{ name: "here", location: { latitude: 0, longitude: 0 } }],
  gateway,
  events,
  database: { engine: "postgres", eventTables: true },
  services: [web],
  entities: [note],
};

const withDatabase = (settings: object) => ({ database: { ...stack.database, ...settings } });
const isolated = (tenantIsolation: string) => withDatabase({ keyspaces: [{ name: "app", tenantIsolation }] });
const withoutTables = withDatabase({ eventTables: false });

const payment = { name: "payment", image, port: "none", publishes: ["payment.*"], consumes: ["order.created"] };
const coordinator = { ...web, publishes: ["order.*"], consumes: ["order.created", "payment.completed"] };
const coordinating = {
  entities: [],
  sagas: [{ name: "order", service: "web", key: "id", steps }],
  services: [coordinator, payment],
};

const warningsOf = (change: object): string[] =>
  ruleWarnings(JSON.parse(JSON.stringify({ ...stack, ...change })), /library|table of the entity/);

test.each<[string, object, string]>([
  [
    "shared-database without tenants",
    isolated("shared-database"),
    "database.keyspaces[0].tenantIsolation: needs tenants, and there are none, so the library answers 403 in web",
  ],
  [
    "tenants that no request can name",
    { ...isolated("shared-database"), tenants, gateway: { ...gateway, authentication: undefined } },
    "database.keyspaces[0].tenantIsolation: needs each request's tenant, and the gateway names none",
  ],
  [
    "an isolation that the library refuses",
    { ...isolated("schema-per-tenant"), tenants: [{ ...tenants[0], isolation: "schema-per-tenant" }] },
    "database.keyspaces[0].tenantIsolation: is schema-per-tenant, with which the library doesn't start in web",
  ],
  ["entities without an outbox", withoutTables, "database.keyspaces[0].tables: lacks omega_outbox, so"],
  [
    "a saga without its tables",
    { ...coordinating, ...withoutTables },
    "database.keyspaces[0].tables: lacks omega_outbox, omega_inbox, omega_sagas, so",
  ],
  [
    "entities without a database",
    { services: [{ ...web, database: undefined }] },
    "services[0].database: is missing, so the library can't store the entities of web",
  ],
  [
    "a saga without a database",
    { ...coordinating, services: [{ ...coordinator, database: undefined }, payment] },
    "services[0].database: is missing, so the library can't store the open sagas of web",
  ],
  [
    "an entity in another keyspace",
    {
      ...withDatabase({ keyspaces: [{ name: "app" }, { name: "other" }] }),
      entities: [{ ...note, keyspace: "other" }],
    },
    'services[0].database.keyspace: is "app", and the table of the entity note is in another one',
  ],
])("the rules warn of %s", (_, change, warning) => {
  expect(warningsOf(change)).toEqual([expect.stringContaining(warning)]);
});

test.each<[string, object]>([
  ["a saga with eventTables", coordinating],
  ["tenants that tokens name", { ...isolated("shared-database"), tenants }],
  [
    "a service with neither entities nor a saga",
    {
      ...withDatabase({ eventTables: false, keyspaces: [{ name: "app", tenantIsolation: "shared-database" }] }),
      entities: [],
      services: [{ ...web, publishes: ["order.*"] }],
    },
  ],
])("the rules say nothing of %s", (_, change) => {
  expect(warningsOf(change)).toEqual([]);
});
