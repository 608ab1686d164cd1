import { TenantIsolation } from "../../../components";
import { type Plan, planProgram } from "../../../cli/plan/plan";
import { readStackFile } from "../../../cli/plan/stack-file";
import { projectRoot } from "../../../cli/shared/paths";
import { currentStack, readConfiguration } from "../../../stacks/read";
import { hostKey, partKey, tenantKey } from "../../../components/tenancy/tenant";
import { buildPlatform } from "../../../stacks/platform";
import { type DataLayout, emptyLayout, TenantStage } from "../../../stacks/configuration/previous";
import { validate } from "../../../stacks/validation";

// Each plan takes seconds, and minutes beside other work.
jest.setTimeout(600_000);

const { config, secrets } = readStackFile(projectRoot, "saas-dev");
type Tenant = Record<string, unknown> & { id: string };
const tenants = config["omega:tenants"] as Tenant[];

/** All tenants with one changed, or left out. */
const withTenant = (id: string, change: object | undefined): Tenant[] =>
  tenants.flatMap((tenant) => (tenant.id !== id ? [tenant] : change === undefined ? [] : [{ ...tenant, ...change }]));

/** What an update with these tenants would be. */
function planOf(given: Tenant[], previous: DataLayout, change: object = {}): Promise<Plan> {
  const program = () =>
    Promise.resolve({ ...buildPlatform(readConfiguration(currentStack(projectRoot), previous)) } as Record<
      string,
      unknown
    >);
  return planProgram(program, "saas-dev", { config: { ...config, "omega:tenants": given, ...change }, secrets });
}

interface Difference {
  added: string[];
  removed: string[];
  changed: string[];
}

function difference(before: Plan, after: Plan): Difference {
  const short = ({ type, name }: Plan["resources"][number]) => `${type.split(":").at(-1)} ${name}`;
  const [old, next] = [before, after].map((plan) => new Map(plan.resources.map((each) => [each.engineUrn, each])));
  const missingIn = (plan: Plan, there: typeof old) =>
    plan.resources.filter(({ engineUrn }) => !there?.has(engineUrn)).map(short);
  return {
    added: missingIn(after, old).sort(),
    removed: missingIn(before, next).sort(),
    changed: after.resources
      .filter(
        ({ engineUrn, props }) =>
          old?.has(engineUrn) && JSON.stringify(old.get(engineUrn)?.props) !== JSON.stringify(props),
      )
      .map(short)
      .sort(),
  };
}

let base: Plan;
let layout: DataLayout;
beforeAll(async () => {
  base = await planOf(tenants, emptyLayout);
  // Nobody leaves, so all of it is known in a preview too.
  layout = { ...emptyLayout, ...(base.outputs["layout"] as DataLayout) };
});

/** The layout, with acme so far on its way. */
const acmeAt = (stage: TenantStage, keptAt?: string): DataLayout => ({
  ...layout,
  tenants: {
    ...layout.tenants,
    acme: {
      ...{ isolation: TenantIsolation.DatabasePerTenant, dataRegion: "eu-west", stage },
      ...(keptAt === undefined ? {} : { keptAt }),
    },
  },
});

const differenceOf = async (given: Tenant[], previous = layout) => difference(base, await planOf(given, previous));
const told = (given: Tenant[], previous: DataLayout, change: object = {}) => {
  const sections = Object.fromEntries(
    Object.entries({ ...config, "omega:tenants": given, ...change })
      .filter(([key]) => key.startsWith("omega:"))
      .map(([key, value]) => [key.slice("omega:".length), value]),
  );
  return validate(sections, [], previous).errors.map(({ path, reason }) => `${path}: ${reason}`);
};

const partOf = (key: string) => `tenants-${partKey(key).replace(":", "-")}`;
/** Parts of the edge's directory that have the tenant. */
const entries = (id: string, ...hosts: string[]) =>
  [...new Set([tenantKey(id), ...hosts.map(hostKey)].map((key) => `WorkersKv ${partOf(key)}`))].sort();
/** Those of a tenant that comes: some have others already. */
function newEntries(id: string, ...hosts: string[]): Pick<Difference, "added" | "changed"> {
  const there = (entry: string) => base.resources.some(({ name }) => entry === `WorkersKv ${name}`);
  const all = entries(id, ...hosts);
  return { added: all.filter((entry) => !there(entry)), changed: all.filter(there) };
}

/** They have the tier of each tenant. */
const withTiers = ["ConfigMap tenants", "EnvoyFilter gateway-requests", "PrometheusRule tenant-storage"];

test("a new tenant that shares its data is an entry at edge and gateway and in the services' list, and nothing else changes", async () => {
  const initech = { id: "initech", tier: "pro", dataRegion: "eu-west" };
  const edge = newEntries("initech", "initech.workplace.example");
  expect(await differenceOf([...tenants, initech])).toEqual({
    added: edge.added,
    changed: [...withTiers, ...edge.changed],
    removed: [],
  });
});

test("one whose data is apart gets its place, and those services alone are told that have it", async () => {
  const initech = { id: "initech", tier: "enterprise", dataRegion: "eu-west", isolation: "database-per-tenant" };
  const { added, removed, changed } = await differenceOf([...tenants, initech]);
  const edge = newEntries("initech", "initech.workplace.example");
  expect(added).toEqual(edge.added);
  expect(removed).toEqual([]);
  expect(changed).toEqual([
    "ConfigMap database-migration-content",
    "ConfigMap tenants",
    "Deployment document-deployment",
    "Deployment document-enterprise-deployment",
    "EnvoyFilter gateway-requests",
    // Its content is in its name: the engine makes another job.
    "Job database-migration-job",
    "PrometheusRule tenant-storage",
    "ResourceQuota tiers-enterprise-quota",
    ...edge.changed,
  ]);
});

test("an upgrade changes what the edge knows and the tier's quota, and replaces nothing", async () => {
  expect(await differenceOf(withTenant("globex", { tier: "enterprise" }))).toEqual({
    ...{ added: [], removed: [] },
    changed: [
      ...withTiers,
      ...entries("globex", "globex.workplace.example"),
      "ResourceQuota tiers-enterprise-quota",
    ].sort(),
  });
});

test("a suspension changes the gateway, the edge and the tenants' files, and restarts no pod", async () => {
  expect(await differenceOf(withTenant("globex", { suspended: true }))).toEqual({
    ...{
      added: [],
      removed: [],
      changed: ["ConfigMap tenants", "EnvoyFilter gateway-requests", ...entries("globex", "globex.workplace.example")],
    },
  });
});

const exportTo = {
  ...{ bucket: "workplace-exports", region: "eu-west-1" },
  credentials: { name: "export-credentials", key: "credentials" },
};

describe("the ConfigMap tenants", () => {
  const readFiles = ({ resources }: Plan): Record<string, string> =>
    resources.find(({ type, name }) => type.endsWith(":ConfigMap") && name === "tenants")?.props["data"] as Record<
      string,
      string
    >;

  test("has no list of suspended tenants while all are active", async () => {
    const plan = await planOf(withTenant("hooli", { suspended: false }), layout);
    expect(Object.keys(readFiles(plan))).not.toContain("suspended-tenants.json");
  });

  test.each([{ suspended: true }, { offboarding: { exportTo } }])(
    "lists a tenant with %j as suspended, and keeps the file that older libraries read",
    async (change) => {
      const files = readFiles(await planOf(withTenant("acme", change), acmeAt(TenantStage.Suspended)));
      expect(files["suspended-tenants.json"]).toBe('["hooli","acme"]');
      expect(files["tenants.json"]).toBe(readFiles(base)["tenants.json"]);
    },
  );
});

describe("a tenant that leaves", () => {
  const leaving = withTenant("acme", { offboarding: { exportTo } });
  const deleted = withTenant("acme", { offboarding: { exportTo, deleteData: true } });
  const suspended = () => acmeAt(TenantStage.Suspended);

  test("is suspended first, or its export would lack what is written meanwhile", async () => {
    expect(told(leaving, layout)).toEqual([
      expect.stringMatching(/^tenants\[4\]\.offboarding\.exportTo: would miss .*: set suspended: true/),
    ]);
    const { outputs } = await planOf(withTenant("acme", { suspended: true }), layout);
    expect(outputs["layout"]).toMatchObject({ tenants: suspended().tenants });
    expect(told(leaving, suspended())).toEqual([]);
  });

  test("is refused at the edge and exported; its data stays", async () => {
    const { added, removed, changed } = await differenceOf(leaving, suspended());
    expect(added).toEqual([
      "ConfigMap offboarding-acme-export-content",
      "Job offboarding-acme-export-job",
      "NetworkPolicy offboarding-acme-export-network",
      "TenantOffboarding offboarding-acme",
    ]);
    expect(removed).toEqual([]);
    expect(changed).toEqual([...withTiers, ...entries("acme", "acme.workplace.example", "work.acme-tenant.net")]);
    const { resources } = await planOf(leaving, suspended());
    const key = hostKey("work.acme-tenant.net");
    const entry = resources.find(({ name }) => name === partOf(key));
    expect(JSON.parse(String(entry?.props["value"]))).toMatchObject({ [key]: { suspended: true } });
  });

  test("loses its data in a later update alone, and its entry after that", async () => {
    expect(told(deleted, suspended())).toEqual([
      "tenants[4].offboarding.deleteData: must come in a later update, after the data was exported",
    ]);
    const exported = acmeAt(TenantStage.Offboarding);
    expect(told(deleted, exported)).toEqual([]);
    const { added, changed } = await differenceOf(deleted, exported);
    expect(added).toContain("Job offboarding-acme-removal-job");
    expect(added).not.toContain("Job offboarding-acme-export-job");
    expect(changed).toContain("ConfigMap database-migration-content");

    const without = withTenant("acme", undefined);
    const flags = { "omega:flags": {} };
    expect(told(without, exported, flags)).toEqual([
      expect.stringMatching(/^tenants: lack "acme", which still has data/),
    ]);
    const gone = acmeAt(TenantStage.Deleted);
    expect(told(without, gone, flags)).toEqual([]);
    expect(told(tenants, gone)).toEqual([expect.stringMatching(/^tenants\[4\]: "acme" was off-boarded/)]);
    // Its id stays spent when its entry is left out.
    const { outputs } = await planOf(without, gone, flags);
    expect(outputs["layout"]).toMatchObject({ tenants: { acme: gone.tenants["acme"] } });
  });

  test("loses its data after all services were told that it has none", async () => {
    const { resources } = await planOf(deleted, acmeAt(TenantStage.Offboarding));
    const types = resources.map(({ type }) => type.split(":").at(-1));
    const removal = resources.findIndex(({ name }) => name === "offboarding-acme-removal-job");
    expect(types.filter((type) => type === "AgenticService")).toHaveLength(5);
    expect(removal).toBeGreaterThan(types.lastIndexOf("Deployment"));
  });

  test("loses no data whose copy is elsewhere than its entry says", async () => {
    const keptAt = "s3://workplace-exports/tenants/acme/";
    const exported = acmeAt(TenantStage.Offboarding, keptAt);
    const endpoint = "https://0.r2.cloudflarestorage.com";
    const elsewhere = (change: object) =>
      withTenant("acme", { offboarding: { exportTo: { ...exportTo, endpoint }, ...change } });
    expect(told(deleted, exported)).toEqual([]);
    expect(told(elsewhere({}), exported)).toEqual([]);
    expect(told(elsewhere({ deleteData: true }), exported)).toEqual([
      `tenants[4].offboarding.exportTo: is ${endpoint}/workplace-exports/tenants/acme/, but the data was exported to ${keptAt}: ` +
        "set that, or leave deleteData out of this update, which then exports to the new place, or set keptAt instead of exportTo if you moved it by hand",
    ]);
    expect(told(elsewhere({ deleteData: true }), acmeAt(TenantStage.Deleted, keptAt))).toEqual([
      expect.stringMatching(/: set that, or set keptAt instead of exportTo if you moved it by hand$/),
    ]);
    const moved = withTenant("acme", { offboarding: { keptAt: "vault 7", deleteData: "by-hand" } });
    expect(told(moved, exported)).toEqual([]);
    const { outputs } = await planOf(moved, exported);
    expect(outputs["layout"]).toMatchObject({ tenants: { acme: { stage: TenantStage.Deleted, keptAt: "vault 7" } } });
  });

  test("may come back as long as its data is there", () => {
    expect(told(tenants, acmeAt(TenantStage.Offboarding))).toEqual([]);
  });
});

test("data that would be left behind is told of, with the way", () => {
  const moved = withTenant("stark", { isolation: "database-per-tenant" });
  expect(told(moved, layout)).toEqual([
    expect.stringMatching(/^tenants\[3\]\.isolation: is database-per-tenant, and was schema-per-tenant: .*another id/),
  ]);
  const regions = [{ name: "eu-west", location: { latitude: 53.3, longitude: -6.3 } }];
  const elsewhere = { isolation: TenantIsolation.SharedDatabase, dataRegion: "us-east", stage: TenantStage.Active };
  const before = { ...layout, tenants: { globex: elsewhere } };
  expect(told(tenants, before, { "omega:regions": regions })).toEqual([
    expect.stringMatching(/^tenants\[2\]\.dataRegion: is eu-west, and was us-east: .*docs\/guides\/tenants\.md/),
  ]);
  expect(told(withTenant("umbrella", undefined), layout)).toEqual([
    expect.stringMatching(/^tenants: lack "umbrella", which still has data: set suspended, then offboarding/),
  ]);
});

test.each<[string, object, RegExp]>([
  ["neither a bucket nor a place", {}, /offboarding: must have either exportTo, or keptAt/],
  ["both", { exportTo, keptAt: "a safe" }, /offboarding: must have either exportTo, or keptAt/],
])("an off-boarding with %s is refused", (_, offboarding, reason) => {
  expect(told(withTenant("acme", { offboarding }), acmeAt(TenantStage.Suspended))).toEqual([
    expect.stringMatching(reason),
  ]);
});

test("what no Job can do is said to be done by hand", () => {
  const database = config["omega:database"] as { external: Record<string, unknown> };
  const external = { ...database.external };
  delete external["admin"];
  const change = { "omega:database": { ...database, external } };
  const leaving = withTenant("acme", { offboarding: { exportTo } });
  expect(told(leaving, layout, change)).toEqual([
    expect.stringMatching(/^tenants\[4\]\.offboarding\.exportTo: needs database\.external\.admin: export .* by hand/),
  ]);
  const byHand = withTenant("acme", { offboarding: { keptAt: "vault 7", deleteData: "by-hand" } });
  expect(told(byHand, acmeAt(TenantStage.Offboarding), change)).toEqual([]);
});
