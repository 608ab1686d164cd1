import { Refusal } from "../../../programs/errors";
import type { System } from "../../../programs/system";
import { numberVariable, variable } from "../../../programs/variables";
import { backupArgs, storedBackups } from "../backups";
import { controlPort, controlService } from "../names";
import type { Workflow } from "./workflow";

/** Refuses unless each new shard has a complete backup from after the switch. */
export async function requireBackups(system: System, workflows: Workflow[]): Promise<void> {
  const backups = storedBackups(system).filter(({ isComplete }) => isComplete);
  const missing: string[] = [];
  for (const workflow of workflows) {
    // The new shards' streams were last updated by the switch.
    const query = `SELECT MAX(time_updated) FROM _vt.vreplication WHERE workflow = '${workflow.name}'`;
    for (const shard of workflow.shards.new) {
      const switchedAt = await workflow.numberFrom(shard, query);
      const path = `${workflow.keyspace}/${shard}`;
      if (!backups.some((backup) => backup.shard === path && backup.takenAt >= switchedAt)) missing.push(path);
    }
  }
  if (missing.length === 0) return;
  const reason = "the old shards stay, because new ones have no complete backup from after the switch";
  throw new Refusal(`${reason}. Wait for the next scheduled one, or run:\n${backupCommand(system, missing)}`);
}

function backupCommand(system: System, shards: string[]): string {
  const args = backupArgs(numberVariable(system, "BACKUP_SECONDS")).join(" ");
  const loop = `for shard in ${shards.join(" ")}; do vtctldclient --server localhost:${controlPort} ${args} $shard; done`;
  return `kubectl -n ${variable(system, "NAMESPACE")} exec service/${controlService} -- sh -ec '${loop}'`;
}
