import type { Bindings, DurableStorage, EdgeSettings } from "./bindings";
import { LastingFailure } from "./lasting-failure";
import { purgeTags, requestsPerSecond, tagsPerRequest } from "./purge-api";
import { purgeDelays } from "./purge-delays";
import { anything, everything, scoped } from "./purge-tags";

/** More of one owner would take over five seconds. One tag then purges all of its answers. */
const mostTags = 1_000;
const mostPauseMilliseconds = 30_000;

const prefix = "purge:";

/** Keys sort by the second since 1970 at which their tags are due. Those that are overdue have the second 0. */
const startOf = (second: number): string => `${prefix}${String(second).padStart(12, "0")}:`;
const ownerIn = (key: string): string => key.slice(startOf(0).length);

function merged(known: readonly string[], added: readonly string[]): string[] {
  const all = new Set([...known, ...added]);
  return all.has(everything) || all.size > mostTags ? [everything] : [...all];
}

/** Tags that are yet to be purged. They leave the storage only after Cloudflare has confirmed their purge. */
export class PurgeQueue {
  readonly failure = new LastingFailure();
  private nextAttempt = 0;

  constructor(
    private readonly settings: EdgeSettings,
    private readonly storage: DurableStorage,
    private readonly bindings: Pick<Bindings, "PURGE_ZONE_ID" | "PURGE_TOKEN">,
  ) {}

  /** @param delaySeconds before the first of the tags' purges */
  async add(owner: string, tags: readonly string[], delaySeconds = 0): Promise<void> {
    // Never a second that `send` may be working on.
    const first = Math.floor(Date.now() / 1000) + 1 + Math.ceil(delaySeconds);
    for (const delay of purgeDelays(this.settings, owner)) {
      const key = startOf(first + delay) + owner;
      const known = (await this.storage.get<string[]>(key)) ?? [anything];
      await this.storage.put(key, merged(known, tags));
    }
  }

  async isEmpty(): Promise<boolean> {
    return (await this.storage.list({ prefix, limit: 1 })).size === 0;
  }

  /** Sends one second's share of the tags that are due. */
  async send(): Promise<void> {
    const due = await this.gatherDue();
    // The owners take turns, so that one's import doesn't hold up the others.
    const waiting = [...due]
      .flatMap(([owner, tags]) => tags.map((tag, turn) => ({ owner, tag, turn })))
      .sort((one, other) => one.turn - other.turn);
    if (waiting.length === 0 || Date.now() < this.nextAttempt) return;
    for (let request = 0; request < requestsPerSecond && waiting.length > 0; request++) {
      const batch = waiting.slice(0, tagsPerRequest).map(({ owner, tag }) => scoped(owner, tag));
      if (!(await this.purged(batch))) break;
      waiting.splice(0, batch.length);
    }
    for (const owner of due.keys()) {
      const left = waiting.filter((each) => each.owner === owner).map(({ tag }) => tag);
      if (left.length === 0) await this.storage.delete(startOf(0) + owner);
      else await this.storage.put(startOf(0) + owner, left);
    }
  }

  /** Merges each owner's tags that are due into one entry. */
  private async gatherDue(): Promise<Map<string, string[]>> {
    const entries = await this.storage.list<string[]>({ prefix, end: startOf(Math.floor(Date.now() / 1000) + 1) });
    const due = new Map<string, string[]>();
    for (const [key, tags] of entries) {
      const owner = ownerIn(key);
      const all = merged(due.get(owner) ?? [], tags);
      due.set(owner, all);
      if (key.startsWith(startOf(0))) continue;
      await this.storage.put(startOf(0) + owner, all);
      await this.storage.delete(key);
    }
    return due;
  }

  private async purged(tags: readonly string[]): Promise<boolean> {
    const failure = await purgeTags(tags, this.bindings);
    if (failure === undefined) {
      this.failure.succeeded();
      return true;
    }
    this.failure.failed({ problem: "purge-failed", reason: failure.reason });
    // Each pause is as long as all before it.
    const pause = Math.min(this.failure.milliseconds, mostPauseMilliseconds);
    this.nextAttempt = Date.now() + Math.max(pause, 1000 * failure.retrySeconds);
    return false;
  }
}
