import { type DatabaseKeyspace, ReshardStep } from "../../../components";
import type { VitessClusterArgs } from "../../../components/database/vitess/vitess-cluster";
import type { Sketch } from "./front-ends";
import { frontEnds, sketchUpdate, sketchVerdict, type Update } from "./next-update";

const notes = { name: "notes_note", shardingColumn: "id" };
const withKeyspace = (change: Partial<DatabaseKeyspace>): Sketch => ({
  namespace: "shop",
  defaultsVersion: "0.7.0",
  database: { engine: "vitess", keyspaces: [{ name: "app", ownMigrations: true, ...change }, { name: "orders" }] },
  services: [
    { name: "web", keyspace: "app" },
    { name: "order", keyspace: "orders" },
  ],
});
const copying = withKeyspace({ shards: 2, shardedTables: [{ ...notes, moveStep: ReshardStep.Copy }] });

const clusterIn = (update: Update) => update.named("database-cluster")?.props.spec as VitessClusterArgs["spec"];
const shardsIn = (update: Update) =>
  clusterIn(update).keyspaces.map(({ name, partitionings }) => [
    name,
    ...partitionings.map(({ equal }) => equal.parts),
  ]);

function podOf({ resources }: Update, service: string): string {
  const deployment = resources.find(({ type, name }) => type.endsWith(":Deployment") && name.startsWith(service));
  return JSON.stringify(deployment?.props.spec);
}

describe.each(frontEnds)("in a %s", (frontEnd) => {
  let first: Update;
  let second: Update;
  beforeAll(async () => {
    first = await sketchUpdate(frontEnd, withKeyspace({}));
    second = await sketchUpdate(frontEnd, copying, first);
  });
  const refusalOf = async (sketch: Sketch, last: Update) => (await sketchVerdict(frontEnd, sketch, last)).refusal;

  test("only the services of a keyspace with ownMigrations get URLs", () => {
    for (const variable of ["DATABASE_URL", "JDBC_DATABASE_URL", "SPRING_DATASOURCE_URL"]) {
      expect(podOf(first, "web")).toContain(`"${variable}"`);
      expect(podOf(first, "order")).not.toContain(`"${variable}"`);
    }
    expect(clusterIn(first).cells[0]?.gateway.extraFlags).not.toHaveProperty("no-scatter");
  });

  test("sharded tables get shards beside the first, with backups and a drill, and the service keeps its settings", () => {
    expect(shardsIn(first)).toEqual([
      ["app", 1],
      ["orders", 1],
    ]);
    expect(shardsIn(second)).toEqual([
      ["app", 1],
      ["app_sharded", 2],
      ["orders", 1],
    ]);
    const backups = clusterIn(second).backup.schedules[0]?.strategies.map(
      ({ keyspace, shard }) => `${keyspace}/${shard}`,
    );
    expect(backups).toEqual(["app/-", "app_sharded/-80", "app_sharded/80-", "orders/-"]);
    expect(second.named("database-restore-drill-app-sharded")).toBeDefined();
    expect(second.awaitedBy("database-move-tables-job")).toContain("database-cluster");
    expect(podOf(second, "web")).toBe(podOf(first, "web"));
  });

  test("these shards change by a resharding", async () => {
    const inPlace = withKeyspace({ shards: 4, shardedTables: [notes] });
    expect(await refusalOf(inPlace, second)).toContain("was 2 and can't be changed in place");
    const resharding = withKeyspace({ shards: 2, shardedTables: [notes], reshardTo: 4, reshardStep: ReshardStep.Copy });
    expect(shardsIn(await sketchUpdate(frontEnd, resharding, second))).toContainEqual(["app_sharded", 2, 4]);
  });

  test("they go only with consent", async () => {
    expect(await refusalOf(withKeyspace({}), second)).toContain("with these shards go the rows of all sharded tables");
    expect(await refusalOf({ ...withKeyspace({}), allowDataRenames: true }, second)).toBe("");
  });

  test("ownMigrations can't change", async () => {
    const declared = withKeyspace({ ownMigrations: false });
    expect(await refusalOf(declared, first)).toContain("keyspaces[0].ownMigrations: was true");
    const before = await sketchUpdate(frontEnd, declared);
    expect(await refusalOf(withKeyspace({}), before)).toContain("keyspaces[0].ownMigrations: was false");
  });
});

test.each([
  [withKeyspace({ shards: 2 }), "these 2 shards stay empty"],
  [copying, "its first update needs no moveStep"],
])("a new stack file is warned: %#", async (sketch, warning) => {
  expect((await sketchVerdict("stack file", sketch)).warnings).toContain(warning);
});
