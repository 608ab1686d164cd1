import { projectRoot } from "../../../cli/shared/paths";
import { readStackFile } from "../../../cli/plan/stack-file";
import { lenient } from "../../../stacks/configuration/lenient";
import { platformSchema } from "../../../stacks/schema";
import { storageErrors, storageFiles, withStorageTables } from "../../../stacks/tenancy/storage";
import { evaluate } from "../../../policies/rules";
import { planned } from "../planned";

const table = (name: string) => ({ name, columns: [{ name: "id", type: "identifier" }], primaryKey: ["id"] });
const keyspace = (name: string, tenantIsolation = "shared-database") => ({
  ...{ name, tenantIsolation },
  tables: [table(name), table("omega_outbox")],
});
const observability = { backend: { host: "otlp.example.com" } };
const enforce = { tenancy: { storageQuota: "enforce" } };
const sectionsOf = (change: object) =>
  lenient(platformSchema).parse({
    tenants: [
      { id: "acme", tier: "pro", dataRegion: "eu" },
      { id: "gone", tier: "free", dataRegion: "eu", offboarding: { keptAt: "nowhere" } },
    ],
    database: { keyspaces: [keyspace("orders"), keyspace("files", "by-tenant")] },
    services: ["orders", "files"].map((name) => ({ name: `${name}-api`, database: { keyspace: name } })),
    ...change,
  });

test.each<[string, object, string[]]>([
  ["without observability", {}, []],
  ["with it", { observability }, ["orders"]],
  ["without tenants", { observability, tenants: [] }, []],
  ["turned off", { observability, tenancy: { storageQuota: "none" } }, []],
  ["enforced", enforce, ["orders"]],
])("counted keyspaces %s", (_, change, counted) => {
  const sections = sectionsOf(change);
  expect(Object.keys(withStorageTables({}, sections))).toEqual(counted);
  expect(Object.keys(storageFiles(sections.services, sections))).toHaveLength(counted.length);
});

test("the library counts neither its own tables nor tenants that leave, and refuses nothing by default", () => {
  const sections = sectionsOf({ observability });
  expect(JSON.parse(storageFiles(sections.services, sections)["storage.json"] ?? "")).toEqual({
    isEnforced: false,
    tiers: { acme: "pro" },
    keyspaces: [{ name: "orders", services: ["orders-api"], tables: [expect.objectContaining({ name: "orders" })] }],
  });
});

test("a quota that couldn't be enforced is refused", () => {
  const told = (keyspaces: object[], change: object = {}) =>
    storageErrors(sectionsOf({ ...enforce, database: { keyspaces }, ...change })).map(({ reason }) => reason);
  const two = [keyspace("orders"), keyspace("carts")];
  expect(told([keyspace("orders")])).toEqual([]);
  expect(told(two, { observability })).toEqual([]);
  expect(told(two)).toEqual([expect.stringContaining("keyspaces orders, carts: add the section observability")]);
  expect(told([keyspace("files", "by-tenant")])).toEqual([expect.stringContaining("nothing to count")]);
});

test("with enforce, the services that count may ask for the totals, and others may not", async () => {
  const tenancy = readStackFile(projectRoot, "saas-dev").config["omega:tenancy"] as object;
  const { resources } = await planned("saas-dev", { "omega:tenancy": { ...tenancy, ...enforce.tenancy } });
  expect(evaluate(resources, { pack: { enforceVersion: "latest" } })).toEqual([]);
  const mentioning = (kind: string, text: string) =>
    resources
      .filter(({ type, props }) => type.endsWith(`:${kind}`) && JSON.stringify(props).includes(text))
      .map(({ props }) => (props.metadata as { name: string }).name)
      .sort();
  expect(mentioning("NetworkPolicy", "storage-totals")).toEqual(["billing", "storage-totals", "workspace"]);
  expect(mentioning("Sidecar", "monitoring/storage-totals.")).toEqual(["billing", "workspace"]);
  expect(mentioning("ConfigMap", "http://storage-totals.monitoring.svc")).toEqual(["tenants"]);
  expect(mentioning("ConfigMap", "omega_storage")).toHaveLength(1);
  expect(mentioning("PrometheusRule", `umbrella|hooli\\"} / ${2 ** 30}`)).toEqual(["omega-tenant-storage"]);
});
