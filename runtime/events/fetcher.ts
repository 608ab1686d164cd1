import { setMaxListeners } from "node:events";
import { KafkaJSOffsetOutOfRange } from "kafkajs";
import { addTo } from "./lists";
import { type Brokers, byTopic, isRefusal } from "./brokers";
import type { Position, Reading } from "./group";
import type { PartitionQueue, QueueListeners } from "./partition-queue";
import { pause } from "./pause";
import { type Broker, committedRecords, type FetchedPartition } from "./protocol";

/** How long a broker may wait for records. An idle replica sends each broker one request in this time for each subscription. */
const idleMilliseconds = 2_000;
/** The same while one of the broker's queues is full, which can ask for more only with the next request. */
const busyMilliseconds = 100;
/** Compressed bytes that all partitions share, and the bounds of a share. They limit the queues' memory. */
const fetchBytes = { all: 1_048_576, least: 8_192, most: 8 * 1_048_576 };
const oldestRecord = -2;
const readCommitted = 1;

/** Fills the queues of a replica's partitions. Each record is fetched once, and a full queue holds up no other. */
export class Fetcher implements Reading {
  readonly positions: PartitionQueue[];
  private readonly share: number;
  /** Limits of partitions whose next batch is larger than their share. */
  private readonly limits = new Map<PartitionQueue, number>();
  private readonly busyLeaders = new Set<number>();
  private readonly fetching = new Set<PartitionQueue>();
  /** In a row, by broker. */
  private readonly failures = new Map<number, number>();
  private readonly stopping = new AbortController();

  constructor(
    private readonly brokers: Brokers,
    positions: readonly Position[],
    queueOf: (position: Position, listeners: QueueListeners) => PartitionQueue,
    private readonly onFailure: (error: unknown) => void,
  ) {
    this.positions = positions.map((each) => queueOf(each, { onRoom: () => this.fill(), onFailure }));
    this.share = Math.max(fetchBytes.least, Math.floor(fetchBytes.all / positions.length));
    // One for each broker that is waited for.
    setMaxListeners(0, this.stopping.signal);
    this.fill();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await Promise.all(this.positions.map((queue) => queue.stop()));
  }

  private fill(): void {
    if (this.stopping.signal.aborted) return;
    const byLeader = new Map<number, PartitionQueue[]>();
    for (const queue of this.positions) addTo(byLeader, this.brokers.leaderOf(queue), queue);
    for (const [leader, all] of byLeader) {
      if (this.busyLeaders.has(leader)) continue;
      const queues = all.filter((queue) => queue.hasRoom && !this.fetching.has(queue));
      if (queues.length === 0) continue;
      void this.fillFrom(leader, queues, queues.length < all.length ? busyMilliseconds : idleMilliseconds);
    }
  }

  private async fillFrom(leader: number, queues: readonly PartitionQueue[], maxWaitTime: number): Promise<void> {
    this.busyLeaders.add(leader);
    for (const queue of queues) this.fetching.add(queue);
    try {
      await this.brokers.ask(leader, (broker) => this.fetch(broker, queues, maxWaitTime));
      this.failures.delete(leader);
    } catch (error) {
      if (!this.stopping.signal.aborted) await this.recover(error, leader, queues).catch(this.onFailure);
    }
    this.busyLeaders.delete(leader);
    for (const queue of queues) this.fetching.delete(queue);
    this.fill();
  }

  private async fetch(broker: Broker, queues: readonly PartitionQueue[], maxWaitTime: number): Promise<void> {
    const unplaced = queues.filter(({ fetchOffset }) => fetchOffset === undefined);
    if (unplaced.length > 0) await findOldest(broker, unplaced);
    const topics = byTopic(queues, (queue) => ({
      partition: queue.partition,
      fetchOffset: queue.fetchOffset ?? "0",
      maxBytes: this.limits.get(queue) ?? this.share,
    }));
    const { responses } = await broker.fetch({ topics, maxWaitTime, isolationLevel: readCommitted });
    if (this.stopping.signal.aborted) return;
    let hasRecords = false;
    for (const { topicName, partitions } of responses) {
      for (const fetched of partitions) {
        const queue = find(queues, topicName, fetched.partition);
        if (queue !== undefined) this.receive(queue, fetched);
        hasRecords ||= fetched.messages.length > 0;
      }
    }
    // Compaction can leave an empty batch, which a broker sends at once, again and again.
    if (!hasRecords && queues.some((queue) => this.limits.has(queue))) await pause(busyMilliseconds);
  }

  private receive(queue: PartitionQueue, fetched: FetchedPartition): void {
    const first = BigInt(queue.fetchOffset ?? 0);
    const last = fetched.messages.at(-1);
    if (last === undefined) {
      // Brokers exceed a partition's limit only for the first batch of their answer.
      const larger = Math.min(fetchBytes.most, 4 * (this.limits.get(queue) ?? this.share));
      if (BigInt(fetched.lastStableOffset) > first) this.limits.set(queue, larger);
      return;
    }
    this.limits.delete(queue);
    // A batch can begin before the offset. After compaction it can also end there.
    const records = committedRecords(fetched).filter(({ offset }) => BigInt(offset) >= first);
    queue.add(records, String((BigInt(last.offset) > first ? BigInt(last.offset) : first) + 1n));
  }

  /** @throws a refusal */
  private async recover(error: unknown, leader: number, queues: readonly PartitionQueue[]): Promise<void> {
    if (error instanceof KafkaJSOffsetOutOfRange) {
      // Retention has deleted the next record.
      const queue = find(queues, error.topic, error.partition);
      if (queue !== undefined) queue.fetchOffset = undefined;
      return;
    }
    if (isRefusal(error)) throw error;
    const failures = (this.failures.get(leader) ?? 0) + 1;
    this.failures.set(leader, failures);
    await this.brokers.waitAfter(error, failures, this.stopping.signal);
    if (this.stopping.signal.aborted) return;
    const topics = new Set(queues.map(({ topic }) => topic));
    await Promise.allSettled([...topics].map((topic) => this.brokers.refresh(topic)));
  }
}

const find = (queues: readonly PartitionQueue[], topic: string, partition: number): PartitionQueue | undefined =>
  queues.find((queue) => queue.partition === partition && queue.topic === topic);

async function findOldest(broker: Broker, queues: readonly PartitionQueue[]): Promise<void> {
  const topics = byTopic(queues, ({ partition }) => ({ partition, timestamp: oldestRecord }));
  for (const { topic, partitions } of (await broker.listOffsets({ topics })).responses) {
    for (const { partition, offset } of partitions) {
      const queue = find(queues, topic, partition);
      if (queue !== undefined) queue.fetchOffset = offset;
    }
  }
}
