import { isPage, isUploaded } from "./assets";
import type { SweptStores } from "./bindings";

/** Keys in the tenants' store. */
export const fileKeys = {
  /** The digest of the folder, before the first upload of an update. */
  started: "files:started",
  /** A FileList, after its last upload. */
  finished: "files:finished",
  /** Since when each file has been missing from the list, in milliseconds since 1970. Only the Worker writes it. */
  retired: "files:retired",
} as const;

export interface FileList {
  digest: string;
  keys: string[];
}

/** R2 deletes this many objects in one call. The next sweep takes the rest. */
const mostDeletions = 1000;
/** Longer than an entry takes to reach a data centre, and shorter than the time between two sweeps. */
const leastMilliseconds = 600_000;
const dayMilliseconds = 86_400_000;

/**
 * Deletes files that left the folder `keepDays` ago. Pages go sooner, because no other file needs them. Objects that somebody else
 * has put into the bucket stay.
 */
export async function sweepFiles({ TENANTS, ASSETS }: SweptStores, keepDays: number, now: number): Promise<void> {
  const [started, finished, before] = await Promise.all([
    TENANTS.get<string>(fileKeys.started, "json"),
    TENANTS.get<FileList>(fileKeys.finished, "json"),
    TENANTS.get<Record<string, number>>(fileKeys.retired, "json"),
  ]);
  // An update is running or has failed, so pages of either version may be in the bucket.
  if (finished === null || started !== finished.digest) return;
  const [current, known] = [new Set(finished.keys), new Map(Object.entries(before ?? {}))];
  const retired = new Map<string, number>();
  for (let cursor: string | undefined, isLast = false; !isLast;) {
    const listed = await ASSETS.list({ cursor, include: ["customMetadata"] });
    for (const { key, uploaded } of listed.objects.filter(isUploaded)) {
      const since = known.get(key) ?? 0;
      // A rollback between two sweeps has uploaded it again.
      if (!current.has(key)) retired.set(key, since > uploaded.getTime() ? since : now);
    }
    [cursor, isLast] = [listed.cursor, !listed.truncated];
  }
  const keptFor = (key: string) => (isPage(key) ? leastMilliseconds : keepDays * dayMilliseconds);
  const due = [...retired].flatMap(([key, since]) => (now - since >= keptFor(key) ? [key] : []));
  if (due.length > 0) await ASSETS.delete(due.slice(0, mostDeletions));
  if (retired.size + known.size > 0) await TENANTS.put(fileKeys.retired, JSON.stringify(Object.fromEntries(retired)));
}
