import type { System } from "../../programs/system";
import { numberVariable, variable } from "../../programs/variables";
import { type StoredBackup, storedBackups } from "./backups";

/** So many complete backups of each shard stay, however old they are. */
const alwaysKept = 2;

/** Writes the folders of expired backups to a file, for delete-backups.sh. */
export async function chooseExpired(system: System): Promise<void> {
  const expiry = system.now() - numberVariable(system, "OMEGA_BACKUP_RETENTION_DAYS") * 86_400;
  const backups = storedBackups(system);
  const expired = expiredOf(backups, expiry);
  system.writeFile(`${variable(system, "HOME")}/expired`, expired.map(({ folder }) => `${folder}\n`).join(""));
  system.log(`${expired.length} of ${backups.length} backups have expired`);
}

/** The files of an unfinished backup expire like others, but it never counts as one to keep. */
function expiredOf(newestFirst: StoredBackup[], expiry: number): StoredBackup[] {
  const newerByShard = new Map<string, number>();
  const expired: StoredBackup[] = [];
  for (const backup of newestFirst) {
    const newer = newerByShard.get(backup.shard) ?? 0;
    if (newer >= alwaysKept && backup.takenAt < expiry) expired.push(backup);
    if (backup.isComplete) newerByShard.set(backup.shard, newer + 1);
  }
  return expired;
}
