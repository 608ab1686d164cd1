import * as pulumi from "@pulumi/pulumi";
import { TenantIsolation } from "../../../components";
import { TenantTier } from "../../../components/shared/tenant-tier";
import { type Tenant, type TenantRecord } from "../../../components/tenancy/tenant";
import { TenantDirectory, type TenantDirectoryArgs } from "../../../components/tenancy/tenant-directory";
import { recorded, type RecordedResource } from "./recorded";

const acme: Tenant = {
  ...{ id: "acme", tier: TenantTier.Enterprise, dataRegion: "eu-west", staysInRegion: true },
  ...{ isolation: TenantIsolation.DatabasePerTenant, customDomains: ["shop.acme-tenant.net"] },
};
const globex: Tenant = {
  ...{ id: "globex", tier: TenantTier.Free, dataRegion: "us-east", isolation: TenantIsolation.SharedDatabase },
};

const args: TenantDirectoryArgs = {
  accountId: "0".repeat(32),
  title: "prod-tenants",
  zone: { id: "1".repeat(32), name: "shop.example" },
  regions: ["us-east", "eu-west"],
  hosts: ["api.shop.example"],
  domain: "shop.example",
  customDomainTarget: "customers.shop.example",
  tenants: [acme, globex],
};
const made = (change: Partial<TenantDirectoryArgs> = {}) =>
  recorded(() => void new TenantDirectory("tenants", { ...args, ...change }));
const ofType = (resources: RecordedResource[], type: string) => resources.filter((each) => each.type.endsWith(type));
/** Records by their keys. */
const recordsOf = (resources: RecordedResource[]) =>
  Object.assign(
    {},
    ...ofType(resources, "WorkersKv").map(({ inputs }) => JSON.parse(String(inputs.value)) as object),
  ) as Record<string, TenantRecord>;
const withoutHosts = (): TenantDirectoryArgs => {
  const rest: TenantDirectoryArgs = { ...args, tenants: [globex] };
  delete rest.domain;
  delete rest.customDomainTarget;
  return rest;
};

test("a tenant is found by its id and by each of its hosts", async () => {
  const resources = await made();
  const records = recordsOf(resources);
  expect(Object.keys(records).sort()).toEqual([
    ...["host:acme.shop.example", "host:globex.shop.example", "host:shop.acme-tenant.net"],
    ...["tenant:acme", "tenant:globex"],
  ]);
  const found = { id: "acme", tier: "enterprise", isolation: "database-per-tenant", staysInRegion: true };
  expect(records["host:shop.acme-tenant.net"]).toMatchObject({
    ...found,
    dataRegion: "eu-west",
    requestsPerMinute: 6000,
  });
  expect(records["tenant:globex"]).toMatchObject({ id: "globex", tier: "free", suspended: false });
});

test("hosts of tenants come to the Worker, and a domain of a customer has a certificate by TLS 1.2 or newer", async () => {
  const resources = await made();
  expect(ofType(resources, "DnsRecord").map(({ inputs }) => [inputs.name, inputs.proxied])).toEqual(
    expect.arrayContaining([
      ["*.shop.example", true],
      ["customers.shop.example", true],
    ]),
  );
  expect(ofType(resources, "CustomHostname").map(({ inputs }) => inputs)).toEqual([
    expect.objectContaining({
      hostname: "shop.acme-tenant.net",
      ssl: expect.objectContaining({ wildcard: false, settings: expect.objectContaining({ minTlsVersion: "1.2" }) }),
    }),
  ]);
  expect(ofType(resources, "CustomHostnameFallbackOrigin")[0]?.inputs.origin).toBe("customers.shop.example");
});

test("limits are the architecture's with those that are given in their place", async () => {
  const limitsOf = async (requestsPerMinute?: Record<string, number>) =>
    Object.entries(recordsOf(await made(requestsPerMinute === undefined ? {} : { requestsPerMinute })))
      .filter(([key]) => key.startsWith("tenant:"))
      .sort()
      .map(([, record]) => record.requestsPerMinute);
  expect(await limitsOf()).toEqual([6000, 60]);
  expect(await limitsOf({ free: 10 })).toEqual([6000, 10]);
});

test("a domain below the zone's first level has a certificate of its own", async () => {
  expect(ofType(await made(), "CertificatePack")).toEqual([]);
  const [certificate] = ofType(await made({ domain: "tenants.shop.example" }), "CertificatePack");
  expect(certificate?.inputs).toMatchObject({
    hosts: ["shop.example", "tenants.shop.example", "*.tenants.shop.example"],
    type: "advanced",
  });
});

test("without a domain and custom domains there are no hosts at all", async () => {
  const resources = await recorded(() => void new TenantDirectory("tenants", withoutHosts()));
  expect(resources.map(({ type }) => type.split(":").at(-1))).toEqual(["WorkersKvNamespace", "WorkersKv"]);
  expect(Object.keys(recordsOf(resources))).toEqual(["tenant:globex"]);
});

test("a thousand tenants need few calls of Cloudflare's API, and their order makes no difference", async () => {
  const tenants = Array.from({ length: 1000 }, (_, index) => ({ ...globex, id: `tenant-${index}` }));
  const entries = ofType(await made({ tenants }), "WorkersKv");
  expect(entries.length).toBeLessThanOrEqual(64);
  expect(Object.keys(recordsOf(entries))).toHaveLength(2000);
  expect(ofType(await made({ tenants: tenants.reverse() }), "WorkersKv")).toEqual(entries);
});

test("beside a Worker of release 0.1 each tenant and host keeps its own entry", async () => {
  const entries = ofType(await made({ hasSingleEntries: true }), "WorkersKv");
  const single = entries.filter(({ inputs }) => !String(inputs.keyName).startsWith("part:"));
  expect(single.map(({ name, inputs }) => [name, inputs.keyName])).toEqual([
    ["tenants-host-acme.shop.example", "host:acme.shop.example"],
    ["tenants-host-globex.shop.example", "host:globex.shop.example"],
    ["tenants-host-shop.acme-tenant.net", "host:shop.acme-tenant.net"],
    ["tenants-tenant-acme", "tenant:acme"],
    ["tenants-tenant-globex", "tenant:globex"],
  ]);
  expect(JSON.parse(String(single.at(-1)?.inputs.value))).toMatchObject({ id: "globex", requestsPerMinute: 60 });
});

test("the Worker is told which store it is", async () => {
  let namespaceId: pulumi.Output<string> | undefined;
  await recorded(() => {
    ({ namespaceId } = new TenantDirectory("tenants", args));
  });
  expect(await new Promise((resolve) => namespaceId?.apply(resolve))).toBe("tenants-namespace");
});

test("every problem is reported, each with its path, and nothing is made", () => {
  const wrong: TenantDirectoryArgs = {
    ...args,
    domain: "tenants.elsewhere.example",
    customDomainTarget: "api.shop.example",
    tenants: [{ ...acme, dataRegion: "mars" }, { ...globex, dataRegion: "mars" }, acme],
  };
  let refused: unknown;
  try {
    new TenantDirectory("tenants", wrong);
  } catch (error) {
    refused = error;
  }
  const { errors } = refused as pulumi.InputPropertiesError;
  expect(errors?.map(({ propertyPath, reason }) => `${propertyPath}: ${reason}`)).toEqual([
    "domain: tenants.elsewhere.example must be a host name in the zone shop.example",
    "customDomainTarget: api.shop.example is already a host of the platform: choose another one",
    'tenants[0].dataRegion: "mars" must be one of us-east, eu-west',
    'tenants[1].dataRegion: "mars" must be one of us-east, eu-west',
    'tenants[2].id: "acme" is another tenant\'s too',
  ]);
});

test.each<[string, TenantDirectoryArgs, string]>([
  [
    "custom domains that are CNAMEs of nothing",
    { ...withoutHosts(), tenants: args.tenants },
    "customDomainTarget: is missing: the custom domains of tenants[0] need a host to point to",
  ],
  [
    "the zone itself as what they are CNAMEs of",
    { ...args, customDomainTarget: "shop.example" },
    "customDomainTarget: shop.example is already a host of the platform: choose another one",
  ],
  [
    "a tenant whose host is what they are CNAMEs of",
    { ...args, tenants: [{ ...globex, id: "customers" }] },
    "tenants[0].id: customers.shop.example belongs to the platform itself",
  ],
])("%s: refused", (_, wrong, problem) => expect(() => new TenantDirectory("tenants", wrong)).toThrow(problem));
