import { addTo } from "./lists";
import type { Log } from "./kafka";
import { type Lease, leaseMilliseconds, type OutboxTable, type Tenant, type Unpublished } from "./outbox-table";
import { orTimeout, pause } from "./pause";
import type { EventPublisher } from "./publisher";
import type { Series } from "./record-store";
import type { Wait } from "./stalls";

/** Events of one round. */
const batchSize = 100;
/** In a backlog, replicas choose their batches among so many of the oldest events. */
const windowSize = 8 * batchSize;
/** Tenants whose rounds run at the same time. A round has a connection only during its statements. */
const concurrency = 4;
/** Between two sweeps, which find what killed replicas have written. Each tenant adds to a sweep's cost. */
const sweepMilliseconds = { least: 1_000, perTenant: 3, most: 3_000 };
/** After a write in a transaction of the service's own, whose commit isn't seen, it reads so often for so long. */
const polling = { everyMilliseconds: 100, forMilliseconds: 5_000 };
/** Before it asks again for aggregates that another replica has. It doubles each time. After the longest, sweeps take over. */
const leasedMilliseconds = { first: 10, longest: 640 };
/** Before an event that brokers have refused is tried again. It doubles each time, so that many of them don't starve the others. */
const refusedMilliseconds = { first: 1_000, longest: 60_000 };
/** For which stopping waits for the brokers. Unpublished events wait for the next start. */
const stopMilliseconds = 5_000;

/** What is to be published of one tenant. */
interface Work {
  /** Undefined if the table must say which have events. */
  aggregates: Set<string> | undefined;
  /** Milliseconds until the next try, if another replica has them. */
  patience: number;
}

/**
 * Publishes an outbox in rounds: it leases some aggregates, reads their events, sends and deletes them. A commit starts a round at
 * once. What is committed during a round goes into the next one, so batches grow with the load.
 */
export class Relay {
  private readonly due = new Map<Tenant, Work>();
  private readonly rounds = new Map<Tenant, Promise<void>>();
  /** Until when each tenant is polled. */
  private readonly expected = new Map<Tenant, number>();
  /** Aggregates whose next event was refused, with the time of the next try and the wait before it. */
  private readonly refusals = new Map<string, { until: number; wait: number }>();
  private state: "stopped" | "running" | "draining" = "stopped";
  private stopping = new AbortController();
  private stopped: Promise<void> = Promise.resolve();
  private published = 0;
  /** Since when a tenant's rounds haven't succeeded, and since when sweeps haven't. */
  private readonly roundsSince = new Map<Tenant, number>();
  private sweepsSince: number | undefined;
  /** Until when other replicas are taken to work on the same backlog. */
  private sharedUntil = 0;

  constructor(
    private readonly table: OutboxTable,
    private readonly publisher: Pick<EventPublisher, "send">,
    private readonly log: Log,
  ) {}

  get waits(): Wait[] {
    const rounds = [...this.roundsSince].map(([tenant, since]) => ({
      work: `events of ${tenant ?? "the service"}`,
      since,
    }));
    return this.sweepsSince === undefined
      ? rounds
      : [...rounds, { work: "search for events", since: this.sweepsSince }];
  }

  start(): void {
    if (this.state !== "stopped") return;
    this.state = "running";
    this.stopping = new AbortController();
    void this.sweepRegularly(this.stopping.signal);
  }

  stop(): Promise<void> {
    if (this.state !== "running") return this.stopped;
    this.state = "draining";
    this.stopping.abort();
    this.stopped = orTimeout(stopMilliseconds, this.drain()).then(() => {
      this.state = "stopped";
      this.due.clear();
    });
    return this.stopped;
  }

  /** After the commit of an aggregate's event. */
  wake(tenant: Tenant, aggregate: string): void {
    this.add(tenant, [aggregate], leasedMilliseconds.first);
  }

  /** After the write of an event that may be committed soon. */
  expect(tenant: Tenant): void {
    if (this.state !== "running") return;
    const isPolling = this.expected.size > 0;
    this.expected.set(tenant, performance.now() + polling.forMilliseconds);
    if (!isPolling) void this.poll(this.stopping.signal);
  }

  private async poll(signal: AbortSignal): Promise<void> {
    while (this.expected.size > 0) {
      await pause(polling.everyMilliseconds, signal);
      for (const [tenant, until] of this.expected) {
        this.add(tenant, undefined, Infinity);
        if (signal.aborted || performance.now() > until) this.expected.delete(tenant);
      }
    }
  }

  private async sweepRegularly(signal: AbortSignal): Promise<void> {
    const { least, perTenant, most } = sweepMilliseconds;
    while (!signal.aborted) await pause(Math.min(most, Math.max(least, perTenant * (await this.sweep()))), signal);
  }

  /** @returns the number of tenants */
  private async sweep(): Promise<number> {
    try {
      this.sweepsSince ??= performance.now();
      const { found, tenants } = await this.table.sweep();
      this.sweepsSince = undefined;
      for (const tenant of this.roundsSince.keys()) {
        // Another replica has published them.
        if (!this.rounds.has(tenant) && !found.includes(tenant)) this.roundsSince.delete(tenant);
      }
      for (const tenant of found) this.add(tenant, undefined, Infinity);
      return tenants;
    } catch (error) {
      this.report(error);
      return 0;
    }
  }

  /** Only a sweep that began after the last write shows that nothing is left. */
  private async drain(): Promise<void> {
    for (let before = -1; this.published > before && this.state === "draining";) {
      before = this.published;
      await this.sweep();
      while (this.rounds.size > 0) await Promise.all(this.rounds.values());
    }
  }

  private add(tenant: Tenant, aggregates: readonly string[] | undefined, patience: number): void {
    if (this.state === "stopped") return;
    this.table.watch(tenant);
    const work = this.due.get(tenant) ?? { aggregates: new Set(), patience };
    for (const aggregate of aggregates ?? []) work.aggregates?.add(aggregate);
    if (aggregates === undefined || (work.aggregates?.size ?? 0) > batchSize) work.aggregates = undefined;
    work.patience = Math.min(work.patience, patience);
    this.due.set(tenant, work);
    // After the other events of the same commit.
    queueMicrotask(() => this.startRounds());
  }

  private addLater(tenant: Tenant, aggregates: readonly string[] | undefined, patience: number): void {
    if (patience > leasedMilliseconds.longest) return;
    setTimeout(() => this.add(tenant, aggregates, 2 * patience), patience * (0.5 + Math.random())).unref();
  }

  private startRounds(): void {
    for (const [tenant, work] of this.due) {
      if (this.rounds.size >= concurrency) return;
      if (this.rounds.has(tenant)) continue;
      this.due.delete(tenant);
      if (!this.roundsSince.has(tenant)) this.roundsSince.set(tenant, performance.now());
      const round = this.round(tenant, work)
        .then(() => void this.roundsSince.delete(tenant))
        .catch((error: unknown) => this.report(error))
        .finally(() => {
          this.rounds.delete(tenant);
          this.startRounds();
        });
      this.rounds.set(tenant, round);
    }
  }

  private async round(tenant: Tenant, { aggregates, patience }: Work): Promise<void> {
    const held = this.held();
    const { wanted, last, hasMore } =
      aggregates === undefined
        ? await this.choose(tenant, patience, [...held])
        : {
            wanted: [...aggregates].filter((each) => !held.has(each)),
            last: Number.MAX_SAFE_INTEGER,
            hasMore: false,
          };
    if (wanted.length === 0) return;
    const lease = await this.table.lease(tenant, wanted);
    const own = new Set(lease.aggregates);
    const lost = wanted.filter((aggregate) => !own.has(aggregate));
    const published: Unpublished[] = [];
    let read = 0;
    const renewal = setInterval(() => {
      if (this.state !== "stopped") this.table.renew(lease).catch((error: unknown) => this.report(error));
    }, leaseMilliseconds / 4).unref();
    try {
      if (own.size > 0) {
        // Otherwise two busy replicas could keep an aggregate from each other for ever.
        if (lost.length > 0) await this.table.renew(lease);
        const events = await this.table.read(lease, batchSize, last);
        read = events.length;
        const byAggregate = new Map<string, Unpublished[]>();
        for (const event of events) addTo(byAggregate, event.aggregate, event);
        await Promise.all([...byAggregate.values()].map((each) => this.publish(lease, each, published)));
      }
    } finally {
      clearInterval(renewal);
      await this.table.release(lease, published);
    }
    this.published += published.length;
    if (lost.length > 0) this.sharedUntil = performance.now() + leaseMilliseconds;
    if (hasMore || read === batchSize) this.add(tenant, undefined, leasedMilliseconds.first);
    else if (lost.length > 0) this.addLater(tenant, lost, patience);
  }

  /** Takes the oldest events that no other replica has. Beside others it takes one of the oldest batches, so that they rarely meet. */
  private async choose(
    tenant: Tenant,
    patience: number,
    without: readonly string[],
  ): Promise<{ wanted: string[]; last: number; hasMore: boolean }> {
    const limit = performance.now() < this.sharedUntil ? windowSize : batchSize;
    const [waiting, leased] = await this.table.peek(tenant, limit, without);
    const free = waiting.filter(({ aggregate }) => !leased.has(aggregate));
    if (free.length < waiting.length) {
      this.sharedUntil = performance.now() + leaseMilliseconds;
      // Others wait behind the leased ones.
      if (free.length === 0 && waiting.length === limit) return this.choose(tenant, patience, [...without, ...leased]);
    }
    if (leased.size > 0 && (free.length < waiting.length || without.length > 0))
      this.addLater(tenant, undefined, patience);
    const first = batchSize * Math.floor(Math.random() * Math.floor(free.length / batchSize));
    const batch = free.slice(first, first + batchSize);
    return {
      wanted: [...new Set(batch.map(({ aggregate }) => aggregate))],
      last: batch.at(-1)?.microseconds ?? 0,
      hasMore: waiting.length === limit || free.length > batch.length,
    };
  }

  /**
   * Sends one aggregate's events. Those of one type go together, because they have one partition. If brokers refuse one, the later
   * ones wait.
   */
  private async publish(lease: Lease, events: readonly Unpublished[], published: Unpublished[]): Promise<void> {
    const series: Series = {};
    let refused: Unpublished | undefined;
    const send = async (row: Unpublished): Promise<void> => {
      try {
        await this.publisher.send(row.event, row.aggregate, series);
        published.push(row);
      } catch (error) {
        if (refused !== undefined) return;
        refused = row;
        const {
          event: { id, type },
          aggregate: aggregateId,
        } = row;
        this.log({ level: "error", message: "event is not published", id, type, aggregateId, error: String(error) });
        this.hold(aggregateId);
      }
    };
    let sending: Promise<void>[] = [];
    for (const [index, row] of events.entries()) {
      if (index > 0 && row.event.type !== events[index - 1]?.event.type) {
        await Promise.all(sending);
        sending = [];
      }
      // After the lease another replica may have sent later events.
      if (refused !== undefined || performance.now() > lease.until) break;
      sending.push(send(row));
    }
    await Promise.all(sending);
  }

  private hold(aggregate: string): void {
    const { first, longest } = refusedMilliseconds;
    const wait = Math.min(longest, 2 * (this.refusals.get(aggregate)?.wait ?? first / 2));
    this.refusals.set(aggregate, { until: performance.now() + wait, wait });
  }

  /** Aggregates that wait after a refusal. */
  private held(): Set<string> {
    const now = performance.now();
    const held = new Set<string>();
    for (const [aggregate, { until }] of this.refusals) {
      if (until > now) held.add(aggregate);
      else if (until + refusedMilliseconds.longest < now) this.refusals.delete(aggregate);
    }
    return held;
  }

  private report(error: unknown): void {
    this.log({ level: "error", message: "outbox is not published", error: String(error) });
  }
}
