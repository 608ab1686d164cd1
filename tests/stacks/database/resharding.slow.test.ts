import { emptyLayout } from "../../../stacks/configuration/previous";
import { vitessWarnings } from "../../../stacks/database/vitess";
import { Scope } from "../../../stacks/schema";
import { databaseSchema } from "../../../stacks/schema/database";
import { operatorsSchema } from "../../../stacks/schema/operators";
import { evaluate } from "../../policies/evaluate";
import { plannedFile } from "../planned";
import { fullStack } from "../full-stack";

const { config, secrets } = fullStack();
const { vitess } = config["omega:database"] as { vitess: object };
const column = (name: string) => ({ name, type: "identifier" });
const orders = { name: "orders", columns: [column("id")], primaryKey: ["id"] };
const kept = ["scope", "environment", "regions", "cluster", "namespace"].map((key) => `omega:${key}`);
const base = Object.fromEntries(Object.entries(config).filter(([key]) => kept.includes(key)));

/** An update after one that had this layout. */
function update(change: object, layout?: unknown, sections: object = {}) {
  const database = { engine: "vitess", vitess, keyspaces: [{ name: "shop", shards: 2, tables: [orders], ...change }] };
  const file = { config: { ...base, ...sections, "omega:database": database }, secrets };
  return plannedFile("dev", file, false, () => (layout === undefined ? undefined : { layout }));
}
const step = (reshardStep: string) => ({ reshardTo: 4, reshardStep });

test("each update takes one step after the one that the last has recorded, and breaks no policy", async () => {
  let { layout } = (await update({})).outputs;
  for (const name of ["copy", "switch", "complete"]) {
    await expect(update({ shards: 4 }, layout)).rejects.toThrow("database.keyspaces[0].shards");
    const { outputs, resources } = await update(step(name), layout);
    expect(outputs.layout).toMatchObject({ reshardings: { shop: { step: name } } });
    expect(evaluate(resources).map(({ message }) => message)).toEqual([]);
    ({ layout } = outputs);
  }
  expect((await update({ shards: 4 }, layout)).outputs.layout).toEqual({ partitions: {}, shards: { shop: 4 } });
});

test("tables can't change while rows move, also if the last step failed", async () => {
  const layout = (await update(step("copy"))).outputs.layout as { reshardings: { shop: { content: string } } };
  const failed = { ...layout, reshardings: { shop: { content: layout.reshardings.shop.content } } };
  const tables = [{ ...orders, columns: [column("id"), column("code")] }];
  for (const before of [layout, failed]) {
    await expect(update({ ...step("copy"), tables }, before)).rejects.toThrow("can't change during a resharding");
    await expect(update({}, before)).rejects.toThrow("a resharding is under way");
  }
});

test("the table in which tenants' storage is counted is no change of tables, unless it is new", async () => {
  const at = (name: string) => ({ ...step(name), tenantIsolation: "shared-database" });
  const counted = (storageQuota: string) => ({
    "omega:tenants": [{ id: "acme", tier: "pro", dataRegion: "us-east" }],
    "omega:tenancy": { storageQuota },
  });
  const { layout } = (await update(at("copy"), undefined, counted("enforce"))).outputs;
  const { outputs } = await update(at("switch"), layout, counted("enforce"));
  expect(outputs.layout).toMatchObject({ reshardings: { shop: { step: "switch" } } });

  const uncounted = (await update(at("copy"), undefined, counted("none"))).outputs.layout;
  await expect(update(at("switch"), uncounted, counted("enforce"))).rejects.toThrow("can't change during a resharding");
});

test("without an earlier update it warns of the operator, and that the order of steps isn't checked", () => {
  const database = databaseSchema.parse({
    engine: "vitess",
    vitess,
    keyspaces: [{ name: "shop", ...step("complete") }],
  });
  const sections = { scope: Scope.Services, database, operators: operatorsSchema.parse({}) };
  expect(vitessWarnings(sections, emptyLayout)).toEqual([
    expect.stringContaining("vitess needs its operator"),
    expect.stringContaining("keyspaces[0].reshardStep: the order of steps isn't checked"),
  ]);
  expect(vitessWarnings(sections, { ...emptyLayout, shards: { shop: 1 } })).toEqual([]);
});

test("the policy scheduled-backups reads the retention from the job that deletes backups", async () => {
  const { resources } = await update({});
  const findings = (minRetentionDays: number) =>
    evaluate(resources, { "scheduled-backups": { minRetentionDays } }).map(({ message }) => message);
  expect(findings(30)).toEqual([]);
  expect(findings(31)).toEqual([expect.stringContaining("must be at least 31 days")]);
});
