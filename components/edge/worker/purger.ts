import type { Bindings, DurableStorage, EdgeSettings, Feed, Purger } from "./bindings";
import { PurgeFeeds } from "./purge-feeds";
import { PurgeQueue } from "./purge-queue";

const roundMilliseconds = 1_000;

/** The one place in the world that calls Cloudflare's API, so it can keep to the rate. It works in rounds, until nothing is left to do. */
export class StoredPurger implements Purger {
  private readonly queue: PurgeQueue;
  private readonly feeds: PurgeFeeds;
  private isInRound = false;

  constructor(
    private readonly settings: EdgeSettings,
    private readonly storage: DurableStorage,
    bindings: Pick<Bindings, "PURGE_ZONE_ID" | "PURGE_TOKEN">,
  ) {
    this.queue = new PurgeQueue(settings, storage, bindings);
    this.feeds = new PurgeFeeds(settings, storage, this.queue);
  }

  async purge(owner: string, tags: readonly string[]): Promise<void> {
    await this.queue.add(owner, tags);
    await this.wake();
  }

  async watch(feed: Feed): Promise<void> {
    await this.feeds.watch(feed);
    await this.wake();
  }

  /** For the alarm. */
  async round(): Promise<void> {
    // Purges have been switched off.
    if (this.settings.owners === undefined) return this.storage.deleteAll();
    this.isInRound = true;
    let hasWork = true;
    try {
      await this.queue.send();
      hasWork = (await this.feeds.readDue()) || !(await this.queue.isEmpty());
    } finally {
      this.isInRound = false;
      if (hasWork) await this.storage.setAlarm(Date.now() + roundMilliseconds);
    }
  }

  private async wake(): Promise<void> {
    if (this.isInRound || (await this.storage.getAlarm()) !== null) return;
    await this.storage.setAlarm(Date.now() + roundMilliseconds);
  }
}
