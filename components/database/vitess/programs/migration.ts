import { Refusal } from "../../programs/errors";
import type { System } from "../../programs/system";
import { listVariable, variable } from "../../programs/variables";
import { Obstacle, waitFor } from "../../programs/wait";
import { Control, pollSeconds } from "./control";
import { migrationsCaller } from "./names";
import { differingTables, type LiveTable } from "./table-comparison";

interface Shard {
  name: string;
  shard: { is_primary_serving: boolean };
}

interface ShardMigration {
  shard: string;
  table: string;
  status: string;
}

/** Vitess compares each table with its new description and changes it while it is in use. It keeps the old table for a week. */
const strategy = "vitess --declarative --retain-artifacts=168h";

/** The operator may still be creating the keyspace. */
const retrySeconds = 1800;

/** Applies the tables and the VSchema of each keyspace, from the files in `CONTENT`. */
export async function migrate(system: System): Promise<void> {
  const control = new Control(system, { retrySeconds });
  for (const keyspace of listVariable(system, "KEYSPACES")) {
    const stem = `${variable(system, "CONTENT")}/${keyspace}`;
    const ddl = system.readFile(`${stem}.sql`);
    const shards = await shardsOf(control, keyspace);
    if (ddl !== "" && (await needsTables(control, keyspace, shards, ddl))) {
      await applyTables(control, keyspace, shards, `${stem}.sql`);
    }
    await control.change(["ApplyVSchema", "--vschema-file", `${stem}.vschema.json`, keyspace]);
    system.log(`${keyspace}: the tables are as declared`);
  }
}

async function shardsOf(control: Control, keyspace: string): Promise<Shard[]> {
  const answer = await control.read<{ shards: Record<string, Shard> }>(
    ["FindAllShardsInKeyspace", keyspace],
    ({ shards = {} }) => Object.values(shards).some(({ shard }) => shard.is_primary_serving),
  );
  return Object.values(answer.shards);
}

/**
 * During a resharding the idle shards refuse every migration, even one that changes nothing. But this Job also runs then, for another
 * keyspace or a new image. So it compares the tables itself.
 */
async function needsTables(control: Control, keyspace: string, shards: Shard[], ddl: string): Promise<boolean> {
  const serving = shards.filter(({ shard }) => shard.is_primary_serving);
  if (serving.length === shards.length) return true;
  const differing = new Set<string>();
  for (const { name } of serving) {
    const schema = await control.read<{ table_definitions: LiveTable[] }>(
      ["GetSchema", "--table-schema-only", await control.primaryOf(keyspace, name)],
      (answer) => Array.isArray(answer.table_definitions),
    );
    for (const table of differingTables(ddl, schema.table_definitions)) differing.add(table);
  }
  if (differing.size === 0) return false;
  const { workflows } = await control.read<{ workflows: { workflow_type: string }[] }>(
    ["GetWorkflows", "--show-all", "--include-logs=false", keyspace],
    (answer) => Array.isArray(answer.workflows),
  );
  if (!workflows.some((workflow) => workflow.workflow_type === "Reshard")) return true;
  const names = [...differing].join(", ");
  throw new Refusal(`${keyspace}: tables can't change during a resharding: ${names}. Complete or cancel it first`);
}

async function applyTables(control: Control, keyspace: string, shards: Shard[], file: string): Promise<void> {
  const flags = ["--caller-id", migrationsCaller, "--ddl-strategy", strategy, "--sql-file", file];
  // This command has no JSON. It prints the id of each table's change.
  const output = await control.change(["ApplySchema", ...flags, keyspace]);
  const changes = output.match(/^[0-9a-f_]{36}$/gm);
  if (changes === null) throw new Error(`${keyspace}: Vitess names no change`);
  for (const change of changes) {
    await waitFor(control.system, () => changeObstacle(control, keyspace, shards, change), { pollSeconds });
  }
}

/** Each shard must say that it is done. Vitess leaves out a shard whose primary it doesn't find. */
async function changeObstacle(
  control: Control,
  keyspace: string,
  shards: Shard[],
  change: string,
): Promise<Obstacle | undefined> {
  const { migrations } = await control.read<{ migrations: ShardMigration[] }>(
    ["OnlineDDL", "show", "--json", keyspace, change],
    (answer) => Array.isArray(answer.migrations),
  );
  const failed = migrations.find(({ status }) => status === "FAILED" || status === "CANCELLED");
  if (failed !== undefined) {
    // Vitess' own message may quote a row.
    const fix = `See vtctldclient OnlineDDL show ${keyspace} ${change}`;
    throw new Error(`${keyspace}: the change of ${failed.table} failed on shard ${failed.shard}. ${fix}`);
  }
  const done = migrations.filter(({ status }) => status === "COMPLETE").map(({ shard }) => shard);
  const pending = shards.map(({ name }) => name).filter((name) => !done.includes(name));
  if (pending.length === 0) return undefined;
  return new Obstacle(`${keyspace}: shards haven't completed change ${change}`, Infinity, {
    detail: pending.join(" "),
  });
}
