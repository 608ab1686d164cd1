import { z } from "zod";
import { lenient } from "../../../stacks/configuration/lenient";
import { sections } from "../../../stacks/schema";
import { tenancySchema, tenantsSchema } from "../../../stacks/schema/tenants";
import { hostKey, partKey } from "../../../components/tenancy/tenant";
import { type EdgeContext, tenantArgs, tenantErrors } from "../../../stacks/tenancy/tenants";
import { recorded } from "../../components/tenancy/recorded";
import { TenantDirectory } from "../../../components";

const { regions, gateway, database, entities } = sections;
const schema = z.strictObject({ tenants: tenantsSchema, tenancy: tenancySchema, regions, gateway, database, entities });
const acme = { id: "acme", tier: "pro", dataRegion: "us-east" };
const dev = { regions: [{ name: "us-east" }, { name: "eu-west" }], tenants: [acme] };
const edge: EdgeContext = { zone: "shop.example", hosts: ["api.shop.example"] };
const shop = {
  engine: "vitess",
  keyspaces: [{ name: "shop", tenantIsolation: "shared-database" }],
};
const told = (input: object, at: EdgeContext | undefined = edge) =>
  tenantErrors(lenient(schema).parse({ ...dev, ...input }), at).map(({ path, reason }) => `${path}: ${reason}`);

test("a tenant is three words", () => {
  const { tenants, tenancy } = schema.parse(dev);
  expect(tenants).toEqual([
    {
      ...acme,
      ...{ isolation: "shared-database", staysInRegion: false, suspended: false, customDomains: [], features: [] },
    },
  ]);
  expect(tenancy).toEqual({ storageQuota: "warn", tiers: {} });
  expect(told({})).toEqual([]);
  expect(told({ tenancy: { domain: "shop.example", customDomainTarget: "customers.shop.example" } })).toEqual([]);
});

test.each<[string, object]>([
  ["an id that is no DNS label", { tenants: [{ ...acme, id: "Acme" }] }],
  ["an unknown isolation", { tenants: [{ ...acme, isolation: "none" }] }],
  ["a domain with capitals", { tenancy: { domain: "Shop.example" } }],
])("%s has the wrong form", (_, change) => {
  expect(schema.safeParse({ ...dev, ...change }).success).toBe(false);
});

test.each(["org_9yB", "9188040d-6c67-4c5b-b112-36a304b66dad"])("%s is no id, but an external one", (name) => {
  const { error } = tenantsSchema.safeParse([{ ...acme, id: name }]);
  expect(error?.message).toMatch(/begin with a letter.*externalId/);
  expect(told({ tenants: [{ ...acme, externalId: name }] })).toEqual([]);
});

test("what tenants must go together with is told all at once", () => {
  const tenants = [
    { ...acme, dataRegion: "mars", customDomains: ["acme-tenant.net", "api.shop.example"] },
    { ...acme, id: "globex", customDomains: ["acme-tenant.net"], isolation: "schema-per-tenant" },
    { ...acme, id: "api" },
  ];
  expect(told({ tenants, tenancy: { domain: "shop.example" }, database: shop })).toEqual([
    "tenancy.customDomainTarget: is missing: the custom domains of tenants[0] need a host to point to",
    'tenants[0].dataRegion: "mars" must be one of us-east, eu-west',
    "tenants[0].customDomains[1]: api.shop.example is in shop.example, where each tenant has only <id>.shop.example",
    "tenants[0].customDomains[1]: api.shop.example belongs to the platform itself",
    'tenants[1].customDomains[0]: acme-tenant.net belongs to tenant "acme"',
    "tenants[2].id: api.shop.example belongs to the platform itself",
    "tenants[1].isolation: is schema-per-tenant, which no keyspace of the database allows: shared-database",
  ]);
});

test.each<[string, object, string[]]>([
  [
    "a tenant without a place in the database",
    {
      tenants: [{ ...acme, isolation: "schema-per-tenant" }],
      database: { ...shop, keyspaces: [{ name: "shop", tenantIsolation: "schema-per-tenant" }], tenants: [] },
    },
    ["tenants[0].isolation: is schema-per-tenant: add acme to database.tenants, or remove database.tenants"],
  ],
  [
    "tenants that say themselves where they are",
    {
      tenants: [acme, { ...acme, id: "globex", isolation: "database-per-tenant" }],
      database: { ...shop, keyspaces: [{ name: "shop", tenantIsolation: "by-tenant" }], tenants: undefined },
    },
    [],
  ],
  [
    "a place in the database without a tenant",
    { database: { ...shop, tenants: ["acme", "globex"] } },
    [
      'database.tenants[0]: "acme" must be a tenant with a schema or database of its own',
      'database.tenants[1]: "globex" must be a tenant with a schema or database of its own',
    ],
  ],
  [
    "one who shares, where a keyspace has only places of their own",
    {
      database: {
        ...shop,
        keyspaces: [
          { name: "shop", tenantIsolation: "shared-database" },
          { name: "files", tenantIsolation: "database-per-tenant" },
        ],
      },
    },
    [
      'tenants[0].isolation: is shared-database, and keyspace "files" is database-per-tenant for all: make it by-tenant',
    ],
  ],
  [
    "tenants in a database that keeps none apart",
    { database: { ...shop, keyspaces: [{ name: "shop" }] } },
    ["tenants[0].isolation: is shared-database, which no keyspace of the database allows: none separates tenants"],
  ],
  [
    "both where they belong",
    {
      tenants: [{ ...acme, isolation: "database-per-tenant" }],
      database: { ...shop, keyspaces: [{ name: "shop", tenantIsolation: "database-per-tenant" }], tenants: ["acme"] },
    },
    [],
  ],
  ["no tenants, whatever the database divides", { tenants: [], database: { ...shop, tenants: ["acme"] } }, []],
])("%s", (_, change, expected) => expect(told(change)).toEqual(expected));

test("hosts of tenants need an edge", () => {
  const { tenants, tenancy, ...rest } = lenient(schema).parse({
    ...dev,
    tenants: [{ ...acme, customDomains: ["acme-tenant.net"] }],
    tenancy: { domain: "shop.example" },
  });
  const errors = tenantErrors({ tenants, tenancy, ...rest }, undefined).map(({ path, reason }) => `${path}: ${reason}`);
  expect(errors).toEqual([
    "tenancy.domain: needs the section edge, which is missing",
    "tenants[0].customDomains: need the section edge, which is missing",
  ]);
});

test("they go to a directory, with the gateway's limits", async () => {
  const config = schema.parse({
    ...{ ...dev, tenancy: { domain: "shop.example" } },
    gateway: {
      ...{ hosts: ["api.shop.example"], sources: ["10.0.0.0/8"] },
      rateLimits: { requestsPerMinute: { pro: 700 } },
    },
  });
  const place = { accountId: "0".repeat(32), zone: { id: "1".repeat(32), name: "shop.example" }, hosts: edge.hosts };
  const resources = await recorded(() => void new TenantDirectory("tenants", { ...tenantArgs(config), ...place }));
  const key = hostKey("acme.shop.example");
  const entry = resources.find(({ inputs }) => inputs.keyName === partKey(key))?.inputs;
  expect(JSON.parse(String(entry?.value))).toMatchObject({ [key]: { id: "acme", requestsPerMinute: 700 } });
});
