import { messageOf } from "../../../programs/errors";
import { timeouts } from "../control";
import { isKeyspaceLocked, removeLostLocks } from "./locks";
import { readTraffic } from "./traffic";
import type { Workflow } from "./workflow";

const tooLate =
  "writes stay stopped, because it may be too late for a rollback. See If a switch is interrupted, in docs/components/vitess.md";

/**
 * Rolls back a switch that was interrupted while writes were stopped. Vitess 24 can't continue it: it first refreshes all tablets,
 * and a stopped primary never ends a refresh. A rollback is safe until the switch has written its journal, before which it creates
 * the streams of the opposite direction.
 */
export async function resumeWrites(workflow: Workflow): Promise<void> {
  // The locks are read first, or a switch could end between the two reads.
  const hasEnded = await hasSwitchEnded(workflow);
  const { writes, isStopped } = await readTraffic(workflow);
  if (!isStopped) return;
  workflow.log("an interrupted switch has stopped writes");
  if (!hasEnded) throw workflow.failure("can't tell whether that switch has ended");
  if (writes !== "old" && writes !== "new") throw workflow.refusal(tooLate);

  const sources = workflow.shards[writes];
  const oppositeStreams = `SELECT COUNT(*) FROM _vt.vreplication WHERE workflow LIKE '${workflow.name}%' AND NOT message <=> 'FROZEN'`;
  for (const shard of sources) {
    if ((await workflow.numberFrom(shard, oppositeStreams)) > 0) throw workflow.refusal(tooLate);
  }
  const running = writes === "old" ? workflow.name : `${workflow.name}_reverse`;
  await workflow.control.change(["Workflow", "--keyspace", workflow.keyspace, "start", "--workflow", running]);
  await allowWrites(workflow, sources);
  workflow.log(`the ${writes} shards take writes again`);
}

/** Only a rollback needs to know. All else works without access to etcd. */
async function hasSwitchEnded(workflow: Workflow): Promise<boolean> {
  try {
    await removeLostLocks(workflow);
    return !(await isKeyspaceLocked(workflow));
  } catch (error) {
    workflow.log(messageOf(error));
    return false;
  }
}

/** A failure is final: another try could find the routing in order, and overlook a tablet that still refuses writes. */
async function allowWrites(workflow: Workflow, shards: string[]): Promise<void> {
  const { control, keyspace } = workflow;
  const commands = [
    ...shards.map((shard) => ["SetShardTabletControl", `${keyspace}/${shard}`, "primary"]),
    ...shards.map((shard) => ["RefreshStateByShard", `${keyspace}/${shard}`]),
  ];
  try {
    for (const args of commands) await control.retry(() => control.change(args, timeouts.read));
  } catch (error) {
    workflow.log(messageOf(error));
    const fix = commands.map((args) => `vtctldclient ${args.join(" ")}`).join("; ");
    throw workflow.refusal(`writes may still be stopped. Before you update again, run: ${fix}`);
  }
}
