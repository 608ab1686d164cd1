import type { System } from "../../programs/system";
import { listVariable, numberVariable } from "../../programs/variables";
import { Obstacle, waitFor } from "../../programs/wait";
import { backupArgs, timeOfBackup } from "./backups";
import { aliasText, Control, pollSeconds, type Tablet, tabletTypes } from "./control";
import { revisionTag } from "./names";
import { withTries } from "./tries";

const servingTypes = [tabletTypes.primary, tabletTypes.replica, tabletTypes.rdonly];

/**
 * Waits until all tablets have restarted, and sees to it that the bucket has a backup of each shard. `REVISIONS` has the expected
 * revision of each of the `KEYSPACES`, in their order.
 */
export function rollOut(system: System): Promise<void> {
  const control = new Control(system);
  const keyspaces = listVariable(system, "KEYSPACES");
  return withTries(system, async () => {
    const tablets = await waitFor(system, () => restartedTablets(control, keyspaces), { pollSeconds, isFinal: true });
    for (const keyspace of keyspaces) {
      // A backup stops its tablet, so only shards with a replica can take one.
      const replicas = tablets.filter((tablet) => tablet.keyspace === keyspace && tablet.type === tabletTypes.replica);
      for (const shard of new Set(replicas.map((tablet) => tablet.shard))) await ensureBackup(control, keyspace, shard);
    }
    system.log("All tablets have the new settings");
  });
}

/** The operator restarts all shards at once, so they share one timeout. */
async function restartedTablets(control: Control, keyspaces: string[]): Promise<Tablet[] | Obstacle> {
  const revisions = listVariable(control.system, "REVISIONS");
  const timeout = numberVariable(control.system, "RESTART_SECONDS");
  const fix = "See kubectl describe vitessshards";
  const all = await control.tablets();
  const tablets = all.filter(({ keyspace, type = 0 }) => keyspaces.includes(keyspace) && servingTypes.includes(type));
  const empty = keyspaces.filter((keyspace) => !tablets.some((tablet) => tablet.keyspace === keyspace));
  if (empty.length > 0) return new Obstacle("keyspaces have no tablet", timeout, { detail: empty.join(" "), fix });
  const old = tablets.filter(({ keyspace, tags }) => tags?.[revisionTag] !== revisions[keyspaces.indexOf(keyspace)]);
  if (old.length === 0) return tablets;
  const detail = old.map(({ alias }) => aliasText(alias)).join(" ");
  return new Obstacle("the operator hasn't restarted tablets with the new settings", timeout, { detail, fix });
}

/**
 * A scheduled backup restores the one before it, and a new tablet does too. So an empty bucket would stay empty. vtctld can't
 * tell whether a backup is complete, but vtbackup starts one only after a successful restore, or for a new shard.
 */
async function ensureBackup(control: Control, keyspace: string, shard: string): Promise<void> {
  const { system } = control;
  const path = `${keyspace}/${shard}`;
  const staleBefore = system.now() - numberVariable(system, "STALE_HOURS") * 3600;
  const before = await backupNames(control, path);
  if (before.some((name) => name.includes(".vtbackup-") && (timeOfBackup(name) ?? 0) >= staleBefore)) return;

  // With two replicas stopped, none would acknowledge the primary's writes.
  const tablets = await control.tablets(`--keyspace=${keyspace}`, `--shard=${shard}`);
  if (tablets.some(({ type }) => type === tabletTypes.backup)) {
    throw new Error(`${keyspace}: shard ${shard} is taking a backup already: update again when it has ended`);
  }
  system.log(`${keyspace}: taking a backup of shard ${shard}, because the bucket has no recent scheduled one`);
  const seconds = numberVariable(system, "BACKUP_SECONDS");
  await control.change([...backupArgs(seconds), path], seconds);
  const after = await backupNames(control, path);
  if (after.every((name) => before.includes(name))) throw new Error(`the bucket lacks the new backup of ${path}`);
}

async function backupNames(control: Control, path: string): Promise<string[]> {
  const args = ["GetBackups", "--json", path];
  const answer = await control.read<{ backups: { name: string }[] }>(args, ({ backups }) => Array.isArray(backups));
  return answer.backups.map(({ name }) => name);
}
