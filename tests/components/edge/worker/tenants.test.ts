import { array, assert, asyncProperty, constantFrom, oneof, option, string, stringMatching } from "fast-check";
import type { Bindings } from "../../../../components/edge/worker/bindings";
import { problemOf } from "../../../../components/edge/worker/problems";
import { Tenants } from "../../../../components/edge/worker/tenants";
import { TenantTier } from "../../../../components/shared/tenant-tier";
import { hostKey, partKey, type Tenant, tenantEntries, tenantParts } from "../../../../components/tenancy/tenant";
import { TenantIsolation } from "../../../../components/database/tenancy";

const acme: Tenant = {
  ...{ id: "acme", tier: TenantTier.Pro, isolation: TenantIsolation.SharedDatabase, dataRegion: "eu-west" },
  customDomains: ["www.acme.example"],
};
const entries = tenantEntries([acme, { ...acme, id: "gone", suspended: true, customDomains: [] }], "tenants.test", {
  free: 60,
  pro: 600,
  enterprise: 6000,
});
const records = new Map(entries.map(({ key, value }) => [key, value]));
const asked: string[] = [];
const callerOf = (
  host: string,
  headers = new Headers(),
  stored: ReadonlyMap<string, unknown> = tenantParts(entries),
) => {
  const store = {
    get: <Value>(key: string): Promise<Value | null> => {
      asked.push(key);
      // The store's own promise: its values are written by the program alone.
      return Promise.resolve((stored.get(key) ?? null) as Value | null);
    },
  };
  const request = new Request("https://x.test/", { headers });
  const demand = { waitUntil: () => undefined, isPatient: false };
  return new Tenants(["shop.test"], undefined).callerOf(
    request,
    { host, path: "/" },
    { TENANTS: store } as unknown as Bindings,
    demand,
  );
};

test("whatever host and token come: a tenant is found by a host of its own alone, and a token that nobody checks names none", async () => {
  const host = oneof(
    constantFrom("shop.test", "acme.tenants.test", "www.acme.example", "gone.tenants.test"),
    constantFrom(
      "acme",
      "tenant:acme",
      "acme.tenants.test.evil.test",
      "acme.tenants.test.",
      "__proto__",
      "constructor",
    ),
    string(),
    array(stringMatching(/^[a-z0-9-]{1,10}$/), { maxLength: 4 }).map((labels) => labels.join(".")),
  );
  const visible = stringMatching(/^[!-~]{0,40}$/);
  const authorization = option(
    oneof(
      visible,
      visible.map((text) => `Bearer ${text}`),
    ),
    { nil: undefined },
  );
  await assert(
    asyncProperty(host, authorization, async (name, given) => {
      const headers = new Headers(given === undefined ? {} : { authorization: given });
      const caller = await callerOf(name, headers);
      const expected = records.get(hostKey(name));
      if (caller instanceof Response) {
        const problem = problemOf(caller);
        if (problem === "unknown-host") return expect([name === "shop.test", expected]).toEqual([false, undefined]);
        return expect([problem, expected?.suspended]).toEqual(["suspended", true]);
      }
      expect(caller.tenant).toEqual(expected);
      expect(expected?.suspended ?? false).toBe(false);
      expect(name === "shop.test" || expected !== undefined).toBe(true);
    }),
    { numRuns: 1000 },
  );
  // By hosts alone: what a visitor sends is never another kind of key.
  expect(asked.every((key) => /^(host:|part:\d+$)/.test(key))).toBe(true);
});

test("while a stack of release 0.1 is updated, a tenant is found by its own entry or by the one that it shares", async () => {
  const host = "acme.tenants.test";
  const shared = tenantParts(entries).get(partKey(hostKey(host)));
  for (const stored of [records, new Map([[partKey(hostKey(host)), shared]])]) {
    expect(await callerOf(host, undefined, stored)).toMatchObject({ tenant: { id: "acme" } });
  }
});
