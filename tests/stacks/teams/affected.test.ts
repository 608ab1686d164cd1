import { validate } from "../../../stacks/validation";
import { affectedBy, definitionsOf } from "../../../stacks/teams/affected";
import { noRelatedStacks } from "../../../stacks/teams/related-stacks";
import { region } from "./sections";

const topic = { name: "orders", events: ["order.*"] };
const table = { name: "products", columns: [{ name: "id", type: "text" }], primaryKey: ["id"] };
const keyspace = { name: "shop", tables: [table] };
const [ofAssortment, ofOrdering] = region.teams;
const shared = {
  ...region,
  services: [],
  events: { topics: [topic, { name: "carts", events: ["cart.*"] }] },
  database: {
    engine: "vitess",
    keyspaces: [keyspace],
    vitess: {
      zones: { east: ["a", "b", "c"] },
      backups: { buckets: { east: { bucket: "backups", region: "us-east-1" } } },
    },
  },
  cache: {},
  teams: [
    { ...ofAssortment, clients: [{ service: "catalog", database: { keyspace: "shop" }, cache: {} }] },
    { ...ofOrdering, clients: [{ service: "order", publishes: ["order.placed"] }] },
  ],
};

const sectionsOf = (input: Record<string, unknown>) => {
  const { sections, errors } = validate(input, []);
  if (sections === undefined) throw new Error(JSON.stringify(errors));
  return sections;
};
const relatedStacks = {
  ...noRelatedStacks,
  contracts: { ordering: { services: {}, routes: [{ path: "/orders", isPublic: false }] } },
};

const before = definitionsOf(sectionsOf(shared), relatedStacks);
const affected = (change: Record<string, unknown>, formerDefinitions = before) =>
  affectedBy(sectionsOf({ ...shared, ...change }), { ...relatedStacks, formerDefinitions });

test("nobody is affected without a change, by what is new, or by what nobody uses", () => {
  expect(affected({})).toEqual([]);
  expect(affected({}, {})).toEqual([]);
  expect(affected({ events: { topics: [topic, { name: "carts", events: ["cart.*"], partitions: 12 }] } })).toEqual([]);
});

test.each([
  ["a topic", { events: { topics: [{ ...topic, partitions: 12 }] } }, ["topic orders: order of the team ordering"]],
  [
    "a table",
    {
      database: {
        ...shared.database,
        keyspaces: [{ ...keyspace, tables: [{ ...table, indexes: [{ columns: ["id"] }] }] }],
      },
    },
    ["table shop.products: catalog of the team assortment"],
  ],
  ["the cache", { cache: { gibibytes: 3 } }, ["cache: catalog of the team assortment"]],
  ["the gateway", { gateway: { ...region.gateway, replicas: { min: 4 } } }, ["gateway: the team ordering"]],
  [
    "what a team may use",
    { teams: [shared.teams[0], { ...shared.teams[1], quota: { cpu: 40 } }] },
    ["omega:teams of ordering: the team ordering"],
  ],
])("a change of %s names those who use it", (_, change, lines) => {
  expect(affected(change)).toEqual(lines);
});

test("a new version of an event names its publishers and consumers", () => {
  const older = { ...before, "event order.placed": "another", "event cart.updated": "another" };
  expect(affected({}, older)).toEqual(["event order.placed: order of the team ordering"]);
});
