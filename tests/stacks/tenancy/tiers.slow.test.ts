import * as pulumi from "@pulumi/pulumi";
import { ApiGateway, Edge, Mesh, Service } from "../../../components";
import { limiterConfiguration, tierLimits } from "../../../components/gateway/rate-limits";
import { valueAt } from "../../../components/shared/stored-state";
import { emptyLayout } from "../../../stacks/configuration/previous";
import { validate } from "../../../stacks/validation";
import { type Update, updateOf } from "../../components/builder/next-update";
import { accountId, api, host, location, planSections, rates, tenants, zone } from "./plans";

const authentication = {
  issuer: "https://id.plans.example",
  audiences: ["api"],
  jwksUri: "https://id.plans.example/keys",
};
const sections = planSections(authentication);

const errorsOf = (change: object): string[] =>
  validate(JSON.parse(JSON.stringify({ ...sections, ...change })), [], emptyLayout).errors.map(
    ({ path, reason }) => `${path}: ${reason}`,
  );

/** All entries of the edge's stores whose keys begin so, as one object. */
function stored({ resources }: Update, prefix: string): Record<string, unknown> {
  const entries = resources.filter(({ props }) => String(props.keyName).startsWith(prefix));
  return Object.assign({}, ...entries.map(({ props }) => JSON.parse(String(props.value))));
}

function expectOwnRates(update: Update): void {
  const limits = Object.entries(rates).map(([tier, requestsPerMinute]) => ({ tier, requestsPerMinute }));
  const records = stored(update, "part:");
  expect(tenants.map(({ id }) => records[`tenant:${id}`])).toMatchObject(limits);
  const files = update.resources.find(({ name }) => name.endsWith("rate-limiter-configuration"))?.props.data;
  expect(Object.values(files ?? {})).toEqual([limiterConfiguration(limits)]);
}

test("a stack file's tiers reach the edge, the gateway, flags, pools and the database", async () => {
  const update = await updateOf({
    ...sections,
    tenancy: {
      tiers: { starter: { computeUnits: 500, gibibytes: 7 }, business: { computeUnits: 900, features: ["exports"] } },
    },
    database: { engine: "postgres", keyspaces: [{ name: "app", tenantIsolation: "shared-database" }] },
    services: [
      {
        ...api,
        database: { connectionsPerReplica: 4 },
        replicas: 2,
        tierPools: { business: { replicas: { max: 2 } }, starter: { replicas: { max: 2 } } },
      },
    ],
  });
  expectOwnRates(update);
  expect(stored(update, "flags").flags).toEqual({
    "feature-exports": expect.objectContaining({ tiers: { business: "on" } }),
  });
  const priorities = ["starter", "business"].map((tier) => update.named(`tiers-standard-${tier}`)?.props.value);
  expect(priorities).toEqual([10_100, 10_200]);
  const podOf = (name: string): unknown =>
    valueAt(update.named(`${name}-deployment`)?.props, "spec", "template", "spec");
  expect(podOf("api-business")).toMatchObject({ priorityClassName: "omega-standard-business" });
  expect(valueAt(podOf("api"), "containers", 0, "env")).toEqual(
    expect.arrayContaining([
      { name: "DATABASE_TENANT_GIBIBYTES", value: '{"starter":7}' },
      { name: "DATABASE_POOL_BY_TIER", value: '{"hobby":1,"starter":1,"Team_Annual":1,"business":1}' },
    ]),
  );
});

test("a program's tiers reach the edge, the gateway and flags, also from an Output", async () => {
  const update = await updateOf(() => {
    const mesh = new Mesh("shop", { defaultsVersion: "0.6.0" });
    const routes = [{ path: "/", service: new Service("api", { mesh, image: api.image }) }];
    const rateLimits = { requestsPerMinute: pulumi.output(rates) };
    const gateway = new ApiGateway("gateway", {
      mesh,
      hosts: [host],
      certificateSecretName: "tls",
      routes,
      authentication,
      rateLimits,
    });
    new Edge("edge", {
      gateway,
      accountId,
      zone,
      location,
      tenants,
      flags: { exports: { tiers: { business: "on" } } },
    });
  });
  expectOwnRates(update);
  expect(stored(update, "flags").flags).toMatchObject({ exports: { tiers: { business: "on" } } });
});

test("the default tiers go only with the new defaults and a name of one's own", () => {
  const onPro = { tenants: [{ id: "acme", tier: "pro", dataRegion: "eu" }] };
  expect(errorsOf(onPro)).toEqual([expect.stringContaining('tenants[0].tier: "pro" must be one of hobby, starter')]);
  expect(errorsOf({ ...onPro, defaultsVersion: undefined })).toEqual([]);
  expect(tierLimits({ pro: 1200 }, true).map(({ tier }) => tier)).toEqual(["free", "pro", "enterprise"]);
});

test("without a gateway, tenancy names the tiers", () => {
  const tiers = Object.fromEntries(tenants.map(({ tier }) => [tier, {}]));
  expect(
    errorsOf({ gateway: undefined, edge: undefined, services: [{ ...api, routes: [] }], tenancy: { tiers } }),
  ).toEqual([]);
});

test("allowances and pools need a tier that exists, and pools a quota and a DNS label", () => {
  const services = [{ ...api, tierPools: { gold: {}, hobby: {}, Team_Annual: {} } }];
  expect(errorsOf({ services, tenancy: { tiers: { hoby: {} } } })).toEqual([
    expect.stringContaining('tenancy.tiers.hoby: "hoby" must be one of hobby'),
    expect.stringContaining('services[0].tierPools.gold: "gold" must be one of hobby'),
    "services[0].tierPools.hobby: needs a quota: set tenancy.tiers.hobby.computeUnits",
    expect.stringContaining("services[0].tierPools.Team_Annual: becomes part of a service's name"),
  ]);
});
