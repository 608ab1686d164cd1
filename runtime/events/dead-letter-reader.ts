import type { Brokers } from "./brokers";
import { Fetcher, type Queue, type QueueListeners } from "./fetcher";
import { Group, type Position } from "./group";
import type { Log } from "./kafka";
import type { FetchedRecord } from "./record-batches";

export type DeadLetter = FetchedRecord & { topic: string; partition: number };

/** By partition, the offset after the last record. */
export type Ends = ReadonlyMap<number, number>;

export interface DeadLetterReading {
  /** They are closed at the end. */
  brokers: Brokers;
  log: Log;
  groupId: string;
  topic: string;
  /** Offsets at which it stops. Only these partitions are read. At least one. */
  ends: Ends;
  /** Milliseconds without a record after which it gives up. Time in handlers doesn't count. */
  idleMilliseconds: number;
  /** Stops after the current record. */
  signal?: AbortSignal | undefined;
  handle: (letter: DeadLetter) => Promise<void>;
  /** Called after each batch, also if a record in it failed, with the offset after the last handled record. */
  handled?: (partition: number, before: number) => Promise<void>;
}

/**
 * Reads records from the beginning to the given ends, one after the other. Commits nothing.
 *
 * @throws the error of a handler, after which no other is called
 */
export async function readDeadLetters(reading: DeadLetterReading): Promise<void> {
  await new Reading(reading).run();
}

/** Time to finish a batch when another job joins. */
const rebalanceMilliseconds = 60_000;

class Reading {
  /** Ends of the partitions that aren't finished. */
  private readonly waiting: Map<number, number>;
  /** By partition, where it goes on after a rebalance. */
  private readonly offsets = new Map<number, string>();
  /** Batches of all partitions take turns. */
  private lastBatch: Promise<void> = Promise.resolve();
  private idleTimer: NodeJS.Timeout | undefined;
  private failure: unknown;
  private isOver = false;
  private onEnd: (() => void) | undefined;

  constructor(private readonly reading: DeadLetterReading) {
    this.waiting = new Map(reading.ends);
  }

  async run(): Promise<void> {
    const { brokers, groupId, topic, signal, log } = this.reading;
    signal?.throwIfAborted();
    const onFailure = (error: unknown): void => this.end(error);
    const interrupt = (): void => this.end(signal?.reason);
    const queueOf = this.queueOf.bind(this);
    const read = (positions: Position[]) => new Fetcher(brokers, positions, { queueOf, onFailure });
    const group = new Group(brokers, { groupId, topics: [topic], rebalanceMilliseconds, read, onFailure, log });
    signal?.addEventListener("abort", interrupt);
    this.awaitRecords();
    group.start().catch(onFailure);
    await new Promise<void>((resolve) => (this.onEnd = resolve));
    signal?.removeEventListener("abort", interrupt);
    await this.lastBatch;
    await group.stop();
    if (this.failure !== undefined) throw this.failure;
  }

  private end(failure?: unknown): void {
    if (!this.isOver) this.failure = failure;
    this.isOver = true;
    clearTimeout(this.idleTimer);
    this.onEnd?.();
  }

  private awaitRecords(): void {
    if (this.isOver) return;
    const { topic, idleMilliseconds } = this.reading;
    const causes = "another job reads it too, or the brokers are unavailable. Run it again later: no letter is lost";
    const giveUp = () => this.end(new Error(`Nothing was read of ${topic} for ${idleMilliseconds} ms: ${causes}`));
    this.idleTimer = setTimeout(giveUp, idleMilliseconds);
  }

  /** It takes one batch at a time, and has no offset to commit. */
  private queueOf({ topic, partition }: Position, { onRoom, onFailure }: QueueListeners): Queue {
    const queue = {
      topic,
      partition,
      offset: undefined,
      fetchOffset: this.offsets.get(partition),
      fetchEpoch: undefined,
      hasRoom: this.waiting.has(partition),
      stop: () => this.lastBatch,
      add: (records: readonly FetchedRecord[], next: string): void => {
        queue.hasRoom = false;
        queue.fetchOffset = next;
        this.offsets.set(partition, next);
        const work = async (): Promise<void> => {
          await this.batch(partition, records, Number(next));
          queue.hasRoom = !this.isOver && this.waiting.has(partition);
          onRoom();
        };
        this.lastBatch = this.lastBatch.then(work).catch(onFailure);
      },
    };
    return queue;
  }

  private async batch(partition: number, records: readonly FetchedRecord[], next: number): Promise<void> {
    const { topic, handle, handled } = this.reading;
    const end = this.waiting.get(partition) ?? 0;
    let before = 0;
    clearTimeout(this.idleTimer);
    try {
      for (const record of records.filter(({ offset }) => Number(offset) < end)) {
        if (this.isOver) return;
        await handle({ ...record, topic, partition });
        before = Number(record.offset) + 1;
      }
    } finally {
      if (before > 0) await handled?.(partition, before);
    }
    if (next >= end) this.waiting.delete(partition);
    if (this.waiting.size === 0) this.end();
    this.awaitRecords();
  }
}
