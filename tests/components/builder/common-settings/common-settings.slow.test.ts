/** All settings are in one stack, so that each front end plans once. */

import * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Database, Edge, EventStream, Mesh, Service, TieredCache } from "../../../../components";
import { isRecord } from "../../../../components/shared/records";
import { valueAt } from "../../../../components/shared/stored-state";
import { judge } from "../../../../policies/rules";
import { type Update, updateOf } from "../next-update";
import { type Parts, withKey, withoutWay, withPatch } from "./settings";

jest.setTimeout(300_000);

/** Joins lists and maps at any depth. */
function merged(one: unknown, other: unknown): unknown {
  if (Array.isArray(one) && Array.isArray(other)) return [...one, ...other];
  if (!isRecord(one) || !isRecord(other)) return other;
  const joined = Object.entries(other).map(([key, value]) => [key, merged(one[key], value)]);
  return { ...one, ...Object.fromEntries(joined) };
}

const types = ["article.published"];
const base = {
  gateway: { hosts: ["www.news.example"] },
  events: { topics: [{ name: "articles", events: types }] },
  database: { keyspaces: [{ name: "app", tenantIsolation: "shared-database" as const }] },
  tenants: [] as { id: string; tier: string }[],
};
const parts = withKey.map(([, own]) => own).reduce(merged, base) as typeof base & Required<Parts>;

const image = "registry.example.com/app:1.0.0";
const accountId = "0123456789abcdef0123456789abcdef";
const zone = { id: accountId, name: "news.example" };
const location = { latitude: 50, longitude: 8 };
const zones = ["a", "b", "c"];
const bucket = { bucket: "backups", region: "eu-west-1" };
const home = { path: "/", isPublic: true };

const buckets = { eu: { ...bucket, credentials: { secretName: "backups", key: "key" } } };
const sections = {
  defaultsVersion: "0.6.0",
  scope: "single",
  environment: "dev",
  namespace: "news",
  regions: [{ name: "eu", location }],
  cloudflareAccountId: accountId,
  edge: { zone, ...parts.edge },
  gateway: { sources: ["cloudflare"], certificateSecret: { secretName: "tls" }, ...parts.gateway },
  tenants: parts.tenants.map((tenant) => ({ ...tenant, dataRegion: "eu" })),
  cache: parts.cache,
  events: parts.events,
  database: {
    engine: "vitess",
    ...parts.database,
    vitess: { zones: { eu: zones }, ...parts.vitess, backups: { buckets, ...parts.backups } },
  },
  services: [
    { name: "api", image, routes: parts.routes, cache: { profile: "shared" }, consumes: types, ...parts.api },
    {
      name: "web",
      image,
      routes: [home],
      dependencies: [{ service: "api", ...parts.call }],
      database: { keyspace: "app" },
      publishes: types,
    },
  ],
  patches: withPatch.map(([, kind, name, path, value]) => ({ kind, name, patch: [{ op: "add", path, value }] })),
};

function program(): void {
  const mesh = new Mesh("news", { defaultsVersion: "0.6.0" });
  const cache = new TieredCache("cache", { mesh, ...parts.cache });
  const events = new EventStream("events", { mesh, ...parts.events });
  const backups = { ...bucket, key: { accessKeyId: "id", secretAccessKey: pulumi.secret("key") }, ...parts.backups };
  const database = new Database("database", { mesh, ...parts.database, vitess: { zones, ...parts.vitess, backups } });
  const api = new Service("api", {
    mesh,
    image,
    uses: [cache.with({ profile: "shared" }), events.with({ consumes: types })],
    ...parts.api,
  });
  const uses = [api.with(parts.call), database.with({ keyspace: "app" }), events.with({ publishes: types })];
  const web = new Service("web", { mesh, image, uses });
  const ofApi = parts.routes.map((route) => ({
    ...route,
    service: api,
    backends: route.backends?.map(({ service, weight }) => ({ service: service === "web" ? web : api, weight })),
  }));
  const routes = [{ ...home, service: web }, ...ofApi];
  const gateway = new ApiGateway("gateway", { mesh, certificateSecretName: "tls", routes, ...parts.gateway });
  new Edge("edge", { gateway, accountId, zone, location, tenants: parts.tenants, ...parts.edge });
}

/** The inputs of all resources, and the Worker's modules, without quotes. */
function textOf({ resources }: Update): string {
  const inputs = resources.filter(({ isComponent }) => !isComponent).map(({ props }) => props);
  const decoded = (key: string, value: unknown): unknown =>
    key === "contentBase64" ? Buffer.from(String(value), "base64").toString() : value;
  return JSON.stringify(inputs, decoded).replaceAll(/["\\]/g, "");
}

function expectKeysToWork(update: Update): void {
  const text = textOf(update);
  const missing = withKey.filter(([, , inPlan]) => !text.includes(inPlan)).map(([setting]) => setting);
  const refusals = judge(update.resources).verdicts.filter(({ level }) => level !== "advisory");
  expect({ missing, refusals: refusals.map(({ message }) => message) }).toEqual({ missing: [], refusals: [] });
}

test("at least 38 of the 48 settings have a key", () => {
  expect(withKey.length + withPatch.length + withoutWay.length).toBe(48);
  expect(withKey.length).toBeGreaterThanOrEqual(38);
});

test("a stack file plans each key and each patch, and the pack refuses none", async () => {
  const update = await updateOf(sections);
  expectKeysToWork(update);
  for (const [, kind, name, path, value] of withPatch) {
    const patched = update.resources.find(
      ({ props }) => props.kind === kind && valueAt(props, "metadata", "name") === name,
    );
    expect(patched?.props).toHaveProperty(path.split("/").slice(1), value);
  }
});

test("a program plans each key, and the pack refuses none", async () => {
  expectKeysToWork(await updateOf(program));
});
