import { messageOf } from "../../../programs/errors";
import { Obstacle, waitFor } from "../../../programs/wait";
import { pollSeconds } from "../control";
import { migrationsCaller } from "../names";
import type { LiveKeyspace } from "./keyspace";

interface ShardMigration {
  shard: string;
  table: string;
  status: string;
  message?: string;
}

/** Vitess compares each table with its new description and changes it while it is in use. It keeps the old table for a week. */
const strategy = "vitess --declarative --retain-artifacts=168h";

/** New access rules reach a tablet after the kubelet's sync and a reload, usually within two minutes. */
const accessRules = { timeoutSeconds: 600, pollSeconds: 15 };

/** Ends when each shard has the tables of the file. */
export async function applyTables(keyspace: LiveKeyspace, file: string): Promise<void> {
  const { system } = keyspace.control;
  const output = await waitFor(system, () => submit(keyspace, file), { pollSeconds: accessRules.pollSeconds });
  // The command has no JSON. It prints the id of each table's change.
  const changes = output.match(/^[0-9a-f_]{36}$/gm);
  if (changes === null) throw new Error(`${keyspace.name}: Vitess names no change`);
  for (const change of changes) await waitFor(system, () => changeObstacle(keyspace, change), { pollSeconds });
}

/** It may be repeated, because a table that is as declared stays as it is. */
async function submit({ control, name }: LiveKeyspace, file: string): Promise<string | Obstacle> {
  const flags = ["--caller-id", migrationsCaller, "--ddl-strategy", strategy, "--sql-file", file];
  try {
    return await control.change(["ApplySchema", ...flags, name]);
  } catch (error) {
    const [, table] = /command denied to user .*? for table '(\w+)'/.exec(messageOf(error)) ?? [];
    if (table === undefined) throw error;
    const reason = `${name}: a tablet's access rules don't have a new table yet`;
    return new Obstacle(reason, accessRules.timeoutSeconds, { detail: table });
  }
}

/** Each shard must say that it is done. Vitess leaves out a shard whose primary it doesn't find. */
async function changeObstacle({ control, name, shards }: LiveKeyspace, change: string): Promise<Obstacle | undefined> {
  const { migrations } = await control.read<{ migrations: ShardMigration[] }>(
    ["OnlineDDL", "show", "--json", name, change],
    (answer) => Array.isArray(answer.migrations),
  );
  const failed = migrations.find(({ status }) => status === "FAILED" || status === "CANCELLED");
  if (failed !== undefined) {
    // Vitess' own message may quote a row.
    const cause = failed.message?.includes("Duplicate entry") ? ", because a new key has duplicates" : "";
    const fix = `See vtctldclient OnlineDDL show ${name} ${change}`;
    throw new Error(`${name}: the change of ${failed.table} failed on shard ${failed.shard}${cause}. ${fix}`);
  }
  const done = migrations.filter(({ status }) => status === "COMPLETE").map(({ shard }) => shard);
  const pending = shards.filter((shard) => !done.includes(shard));
  if (pending.length === 0) return undefined;
  return new Obstacle(`${name}: shards haven't completed change ${change}`, Infinity, { detail: pending.join(" ") });
}
