import { basename, dirname } from "node:path/posix";
import { parseAnswer } from "../../programs/json";
import type { System } from "../../programs/system";
import { variable } from "../../programs/variables";

/** Arguments of vtctldclient that take a backup on a replica of the shard that follows them. Its default timeout is an hour. */
export const backupArgs = (seconds: number): string[] => [
  "--action-timeout",
  `${seconds}s`,
  "BackupShard",
  "--upgrade-safe",
];

/** Seconds since 1970, from a name such as `2026-01-31.060000.<tablet>`. Undefined for other names. */
export function timeOfBackup(name: string): number | undefined {
  const [, day, ...clock] = /^(\d{4}-\d\d-\d\d)\.(\d\d)(\d\d)(\d\d)\./.exec(name) ?? [];
  if (day === undefined) return undefined;
  const milliseconds = Date.parse(`${day}T${clock.join(":")}Z`);
  return Number.isNaN(milliseconds) ? undefined : milliseconds / 1000;
}

export interface StoredBackup {
  /** Its prefix in the bucket, which ends with a slash. */
  folder: string;
  /** `<keyspace>/<shard>` */
  shard: string;
  takenAt: number;
  /** Whether it has a MANIFEST. vtctld can't tell: it lists unfinished backups like complete ones. */
  isComplete: boolean;
}

/** A line of the file that list-backups.sh writes. */
interface Page {
  folders?: string[] | null;
  manifests?: string[] | null;
  isLast?: boolean;
}

/** The backups that an init container has found in the bucket, the newest first. Folders with other names are left out. */
export function storedBackups(system: System): StoredBackup[] {
  const lines = system
    .readFile(`${variable(system, "HOME")}/backups`)
    .trim()
    .split("\n");
  const pages = lines.map((line) => parseAnswer<Page>(line, (page) => Object.keys(page).length > 0));
  if (pages.at(-1)?.isLast !== true) throw new Error("the list of backups is incomplete");
  const manifests = new Set(pages.flatMap((page) => page.manifests ?? []));
  const folders = new Set(pages.flatMap((page) => page.folders ?? []));
  const backups = [...folders].flatMap((folder): StoredBackup[] => {
    const takenAt = timeOfBackup(basename(folder));
    if (takenAt === undefined) return [];
    const shard = dirname(folder).split("/").slice(-2).join("/");
    return [{ folder, shard, takenAt, isComplete: manifests.has(`${folder}MANIFEST`) }];
  });
  return backups.sort((one, other) => other.takenAt - one.takenAt);
}
