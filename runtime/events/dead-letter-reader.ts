import { type EachBatchPayload, type Kafka, KafkaJSConnectionError, type KafkaMessage } from "kafkajs";
import { GroupMember } from "./group-member";

export type DeadLetter = KafkaMessage & { topic: string; partition: number };

/** By partition, the offset after the last record. */
export type Ends = ReadonlyMap<number, number>;

export interface DeadLetterReading {
  kafka: Kafka;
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

/** Brokers close a connection when its sign-in has expired. The next heartbeat uses a new one. */
const unlessClosed = (error: unknown): void => {
  if (!(error instanceof KafkaJSConnectionError)) throw error;
};

class Reading {
  private readonly waiting: Map<number, number>;
  /** Once true, no more records are handled, even if the client still fetches some. */
  private isOver = false;
  private hasBegun = false;

  constructor(private readonly reading: DeadLetterReading) {
    this.waiting = new Map(reading.ends);
  }

  async run(): Promise<void> {
    const { kafka, groupId, topic, idleMilliseconds, signal } = this.reading;
    let timer: NodeJS.Timeout | undefined;
    let member: GroupMember | undefined;
    try {
      signal?.throwIfAborted();
      await new Promise<void>((resolve, reject) => {
        const end = (error?: unknown) => {
          this.isOver = true;
          clearTimeout(timer);
          if (error === undefined) resolve();
          else reject(error instanceof Error ? error : new Error(String(error)));
        };
        const causes =
          "another job reads it too, or the brokers are unavailable. Run it again later: no letter is lost";
        const giveUp = () => end(new Error(`Nothing was read of ${topic} for ${idleMilliseconds} ms: ${causes}`));
        const wait = () => {
          clearTimeout(timer);
          if (!this.isOver) timer = setTimeout(giveUp, idleMilliseconds);
        };
        wait();
        signal?.addEventListener("abort", () => end(signal.reason), { once: true });
        const eachBatch = async (payload: EachBatchPayload) => {
          clearTimeout(timer);
          try {
            await this.batch(payload);
            if (this.waiting.size === 0) end();
          } catch (error) {
            end(error);
          }
          wait();
        };
        member = new GroupMember(kafka, {
          consumer: { groupId },
          topics: [topic],
          run: { autoCommit: false, eachBatchAutoResolve: false, eachBatch },
          onCrash: (error, restarts) => {
            // It would start again from the beginning, and give handled letters a second time.
            if (!restarts || this.hasBegun) end(error);
          },
        });
        member.start().catch(end);
      });
    } finally {
      // This waits for the current batch.
      await member?.stop();
    }
  }

  private async batch({ batch, heartbeat, pause, resolveOffset }: EachBatchPayload): Promise<void> {
    const { topic, partition } = batch;
    const end = this.waiting.get(partition) ?? 0;
    const meant = batch.messages.filter(({ offset }) => Number(offset) < end);
    let before = 0;
    try {
      for (const message of meant) {
        if (this.isOver) return;
        this.hasBegun = true;
        await this.reading.handle({ ...message, topic, partition });
        before = Number(message.offset) + 1;
        resolveOffset(message.offset);
        await heartbeat().catch(unlessClosed);
      }
    } finally {
      if (before > 0) await this.reading.handled?.(partition, before);
    }
    if (meant.length < batch.messages.length || before >= end) this.waiting.delete(partition);
    // Newer records aren't touched.
    if (!this.waiting.has(partition)) pause();
  }
}
