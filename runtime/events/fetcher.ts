import { setMaxListeners } from "node:events";
import type { FetchedPartition } from "./answers";
import { isRefusal, typeOf } from "./broker-errors";
import { type Brokers, byTopic } from "./brokers";
import type { Position, Reading } from "./group";
import { addTo } from "./lists";
import { divergence, type FetchPosition, oldestOffset, type Reset, resetOf } from "./offsets";
import type { Broker } from "./protocol";
import { committedRecords, type FetchedRecord } from "./record-batches";
import type { Wait } from "./stalls";

/** Takes the records of one partition. */
export interface Queue extends Position, FetchPosition {
  readonly hasRoom: boolean;
  /** By `performance.now()`, since when its first record is due. */
  readonly waitingSince?: number | undefined;
  /** @param next offset after the fetched records, some of which may be left out */
  add(records: readonly FetchedRecord[], next: string): void;
  /** Returns when the running handler has ended. */
  stop(): Promise<void>;
}

export interface QueueListeners {
  /** The queue wants more records. */
  onRoom: () => void;
  onFailure: (error: unknown) => void;
}

export interface FetcherOptions {
  queueOf: (position: Position, listeners: QueueListeners) => Queue;
  onFailure: (error: unknown) => void;
  /** Called before the position changes. */
  onReset?: (position: FetchPosition, reset: Reset) => void;
}

/** How long a broker may wait for records. An idle replica sends each broker one request in this time for each subscription. */
const idleMilliseconds = 2_000;
/** The same while one of the broker's queues is full, which can ask for more only with the next request. */
const busyMilliseconds = 100;
/** Compressed bytes that all partitions share, and the bounds of a share. They limit the queues' memory. */
const fetchBytes = { all: 1_048_576, least: 8_192, most: 8 * 1_048_576 };
const readCommitted = 1;

/** Fills the queues of a replica's partitions. Each record is fetched once, and a full queue holds up no other. */
export class Fetcher implements Reading {
  readonly positions: Queue[];
  private readonly share: number;
  /** Limits of partitions whose next batch is larger than their share. */
  private readonly limits = new Map<Queue, number>();
  private readonly busyLeaders = new Set<number>();
  private readonly fetching = new Set<Queue>();
  /** Those that wait after a failure. */
  private readonly resting = new Set<Queue>();
  /** Failures in a row, and the time of the first. */
  private readonly failures = new Map<Queue, { count: number; since: number }>();
  /** The broker with which each position was last checked. */
  private readonly checkedBy = new Map<Queue, Broker>();
  private readonly stopping = new AbortController();

  constructor(
    private readonly brokers: Brokers,
    positions: readonly Position[],
    private readonly options: FetcherOptions,
  ) {
    const { queueOf, onFailure } = options;
    this.positions = positions.map((each) => queueOf(each, { onRoom: () => this.fill(), onFailure }));
    this.share = Math.max(fetchBytes.least, Math.floor(fetchBytes.all / positions.length));
    // One for each broker that is waited for.
    setMaxListeners(0, this.stopping.signal);
    this.fill();
  }

  get waits(): Wait[] {
    return this.positions.flatMap((queue) => {
      const since = queue.waitingSince ?? this.failures.get(queue)?.since;
      return since === undefined ? [] : { work: `${queue.topic}/${queue.partition}`, since };
    });
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await Promise.all(this.positions.map((queue) => queue.stop()));
  }

  private fill(): void {
    if (this.stopping.signal.aborted) return;
    const byLeader = new Map<number, Queue[]>();
    for (const queue of this.positions) addTo(byLeader, this.brokers.leaderOf(queue), queue);
    for (const [leader, all] of byLeader) {
      if (this.busyLeaders.has(leader)) continue;
      const queues = all.filter((queue) => queue.hasRoom && !this.fetching.has(queue) && !this.resting.has(queue));
      if (queues.length === 0) continue;
      void this.fillFrom(leader, queues, queues.length < all.length ? busyMilliseconds : idleMilliseconds);
    }
  }

  private async fillFrom(leader: number, queues: readonly Queue[], maxWaitTime: number): Promise<void> {
    this.busyLeaders.add(leader);
    for (const queue of queues) this.fetching.add(queue);
    try {
      await this.brokers.ask(leader, (broker) => this.fetch(broker, queues, maxWaitTime));
    } catch (error) {
      await this.recover(error, queues);
    }
    this.busyLeaders.delete(leader);
    for (const queue of queues) this.fetching.delete(queue);
    this.fill();
  }

  private async fetch(broker: Broker, queues: readonly Queue[], maxWaitTime: number): Promise<void> {
    const unplaced = queues.filter(({ fetchOffset }) => fetchOffset === undefined);
    await Promise.all(unplaced.map(async (queue) => (queue.fetchOffset = String(await oldestOffset(broker, queue)))));
    const topics = byTopic(queues, (queue) => ({
      partition: queue.partition,
      fetchOffset: queue.fetchOffset ?? "0",
      maxBytes: this.limits.get(queue) ?? this.share,
    }));
    const { partitions } = await broker.fetch({ topics, maxWaitTime, isolationLevel: readCommitted });
    const failed: Queue[] = [];
    let failure: Error | undefined;
    for (const fetched of partitions) {
      const queue = queues.find(({ topic, partition }) => partition === fetched.partition && topic === fetched.topic);
      if (queue === undefined) continue;
      if (typeOf(fetched.error) === "OFFSET_OUT_OF_RANGE") this.reset(queue, await resetOf(broker, queue));
      else if (isRefusal(fetched.error)) throw fetched.error;
      else if (fetched.error === undefined) await this.receive(broker, queue, fetched);
      else {
        failure = fetched.error;
        failed.push(queue);
      }
    }
    if (failure !== undefined) void this.recover(failure, failed);
  }

  private async receive(
    broker: Broker,
    queue: Queue,
    { batches, aborted, lastStableOffset }: FetchedPartition,
  ): Promise<void> {
    const isSameLog =
      batches[0] === undefined ? this.checkedBy.get(queue) === broker : batches[0].epoch === queue.fetchEpoch;
    const reset = isSameLog ? undefined : await divergence(broker, queue);
    if (this.stopping.signal.aborted) return;
    if (reset !== undefined) return this.reset(queue, reset);
    this.checkedBy.set(queue, broker);
    this.failures.delete(queue);
    const first = Number(queue.fetchOffset);
    const last = batches.at(-1);
    if (last === undefined) {
      // Brokers exceed a partition's limit only for the first batch of their answer.
      const larger = Math.min(fetchBytes.most, 4 * (this.limits.get(queue) ?? this.share));
      if (lastStableOffset > first) this.limits.set(queue, larger);
      return;
    }
    this.limits.delete(queue);
    // A batch can begin before the offset.
    const records = committedRecords(batches, aborted).filter(({ offset }) => Number(offset) >= first);
    queue.fetchEpoch = last.epoch;
    queue.add(records, String(last.lastOffset + 1));
  }

  private reset(queue: Queue, reset: Reset): void {
    if (this.stopping.signal.aborted) return;
    this.options.onReset?.(queue, reset);
    queue.fetchEpoch = undefined;
    queue.add([], String(reset.offset));
  }

  /** Lets the queues rest, and looks for their leaders. */
  private async recover(error: unknown, queues: readonly Queue[]): Promise<void> {
    const { signal } = this.stopping;
    if (signal.aborted) return;
    for (const queue of queues) this.resting.add(queue);
    if (isRefusal(error)) return this.options.onFailure(error);
    await this.brokers.waitAfter(error, Math.min(...queues.map((queue) => this.countFailure(queue))), signal);
    if (signal.aborted) return;
    const topics = new Set(queues.map(({ topic }) => topic));
    await Promise.allSettled([...topics].map((topic) => this.brokers.refresh(topic)));
    for (const queue of queues) this.resting.delete(queue);
    this.fill();
  }

  private countFailure(queue: Queue): number {
    const failures = this.failures.get(queue) ?? { count: 0, since: performance.now() };
    failures.count += 1;
    this.failures.set(queue, failures);
    return failures.count;
  }
}
