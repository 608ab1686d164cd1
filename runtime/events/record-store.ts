import { setMaxListeners } from "node:events";
import { CompressionTypes, type Message, Partitioners } from "kafkajs";
import { addTo } from "./lists";
import { asBrokerError, isRefusal, typeOf } from "./broker-errors";
import { type Brokers, byTopic, closeMilliseconds, startTries } from "./brokers";
import { orTimeout } from "./pause";
import type { ProducerId } from "./protocol";
import type { Wait } from "./stalls";

/** All in-sync replicas must have a record before it counts as stored. */
const acknowledgedByAll = -1;
/** Most bytes of a batch before compression, unless it has only one record. */
const batchBytes = 131_072;
/** The limit is on a record batch: its header has 61 bytes, and a record's own fields and gzip's frame have fewer than the rest. */
export const batchOverheadBytes = 128;
/** The broker has lost track of the sequence numbers, and has not stored the batch. */
const sequenceErrors = ["OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_PRODUCER_ID"];

/** Records of one key that must not overtake each other: once one is refused, the later ones are too. */
export interface Series {
  refusal?: unknown;
}

interface Waiting {
  message: Message;
  series: Series | undefined;
  /** After its batch was refused, to find the record that is at fault. */
  goesAlone?: boolean;
  resolve: () => void;
  reject: (error: unknown) => void;
}

interface Queue {
  topic: string;
  partition: number;
  waiting: Waiting[];
  /** A partition has one batch under way, so a repeated one can't be overtaken. */
  isSending: boolean;
  /** By `performance.now()`, when it became active or last had an answer. */
  since: number;
}

/** Brokers recognise a repeated batch by the producer's id and the batch's sequence number. */
interface Producer {
  id?: ProducerId;
  sequences: Map<Queue, number>;
}

interface Batch {
  topic: string;
  queue: Queue;
  records: Waiting[];
}

export interface RecordStoreOptions {
  /** By topic. */
  maxMessageBytes?: Readonly<Record<string, number>> | undefined;
  /** Tries of a record while brokers are down. Default: no limit. */
  tries?: number;
}

/**
 * Stores each record once, even if the broker's answer is lost, and keeps the order of a partition's records. It keeps trying
 * while brokers are down.
 *
 * Each broker gets one request at a time, with all that waits for its partitions. So batches grow with the load, and a single
 * record doesn't wait for others.
 */
export class RecordStore {
  private readonly partitionOf = Partitioners.DefaultPartitioner();
  private readonly queues = new Map<string, Queue[]>();
  /** Queues with records that wait or are under way. */
  private readonly active = new Set<Queue>();
  /** Records of topics whose partitions aren't known yet. */
  private readonly unplaced = new Map<string, Waiting[]>();
  /** Since when each of these topics is looked for. */
  private readonly searches = new Map<string, number>();
  private answers = 0;
  private readonly busyLeaders = new Set<number>();
  private producer: Producer = { sequences: new Map() };
  private stopping = new AbortController();
  private isScheduled = false;
  private onIdle: (() => void)[] = [];

  constructor(
    private readonly brokers: Brokers,
    private readonly options: RecordStoreOptions = {},
  ) {
    setMaxListeners(0, this.stopping.signal);
  }

  /** @throws if the brokers can't be reached, or refuse access */
  async connect(): Promise<void> {
    if (this.stopping.signal.aborted) setMaxListeners(0, (this.stopping = new AbortController()).signal);
    this.brokers.open();
    await this.brokers.retry(() => this.idOf(this.producer), startTries, this.stopping.signal);
  }

  get waits(): Wait[] {
    return [
      ...[...this.active].map(({ topic, partition, since }) => ({ work: `${topic}/${partition}`, since })),
      ...[...this.searches].map(([work, since]) => ({ work, since })),
    ];
  }

  /** Records that wait get one more try, while brokers answer. */
  async disconnect(): Promise<void> {
    this.stopping.abort();
    const idle = new Promise<true>((resolve) => this.onIdle.push(() => resolve(true)));
    this.schedule();
    for (let before = -1; before < this.answers;) {
      before = this.answers;
      if ((await orTimeout(closeMilliseconds, idle)) === true) break;
    }
    this.brokers.close();
  }

  /** Resolves once all in-sync replicas have it. */
  store(topic: string, message: Message, series?: Series): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.stopping.signal.aborted) throw asBrokerError(new Error("The producer is disconnected."));
      const record = { message, series, resolve, reject };
      if (this.queues.has(topic)) return this.enqueue(topic, record);
      if (!this.unplaced.has(topic)) void this.find(topic);
      addTo(this.unplaced, topic, record);
    });
  }

  private async find(topic: string): Promise<void> {
    this.searches.set(topic, performance.now());
    let place = (record: Waiting): void => this.enqueue(topic, record);
    try {
      await this.retry(() => this.brokers.refresh(topic));
      this.queues.set(topic, []);
    } catch (error) {
      place = (record) => refuse(record, error);
    }
    this.unplaced.get(topic)?.forEach(place);
    this.unplaced.delete(topic);
    this.searches.delete(topic);
    this.schedule();
  }

  private enqueue(topic: string, record: Waiting): void {
    const partitionMetadata = this.brokers.partitionsOf(topic);
    const partition = this.partitionOf({ topic, partitionMetadata, message: record.message });
    const queues = this.queues.get(topic) ?? [];
    const queue = (queues[partition] ??= { topic, partition, waiting: [], isSending: false, since: 0 });
    if (!this.active.has(queue)) queue.since = performance.now();
    queue.waiting.push(record);
    this.active.add(queue);
    this.schedule();
  }

  /** After this turn of the event loop, in which other callers may add their records. */
  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    setImmediate(() => {
      this.isScheduled = false;
      this.flush();
    });
  }

  private flush(): void {
    const requests = new Map<number, Batch[]>();
    for (const queue of this.active) {
      const leader = this.brokers.leaderOf(queue);
      if (queue.isSending || this.busyLeaders.has(leader)) continue;
      const records = this.take(queue);
      queue.isSending = records.length > 0;
      if (queue.isSending) addTo(requests, leader, { topic: queue.topic, queue, records });
      else this.active.delete(queue);
    }
    for (const [leader, batches] of requests) void this.send(leader, batches, this.producer);
    if (this.active.size === 0 && this.unplaced.size === 0) for (const resolve of this.onIdle.splice(0)) resolve();
  }

  private take({ topic, waiting }: Queue): Waiting[] {
    let room = Math.min(batchBytes, this.options.maxMessageBytes?.[topic] ?? Infinity);
    const records: Waiting[] = [];
    let taken = 0;
    for (const record of waiting) {
      const { message, series, goesAlone } = record;
      if (series?.refusal === undefined) {
        room -= goesAlone === true ? Infinity : Buffer.byteLength(message.value ?? "") + batchOverheadBytes;
        if (room < 0 && records.length > 0) break;
        records.push(record);
      } else record.reject(series.refusal);
      taken += 1;
    }
    waiting.splice(0, taken);
    return records;
  }

  private async send(leader: number, batches: Batch[], producer: Producer): Promise<void> {
    this.busyLeaders.add(leader);
    try {
      await this.produce(leader, batches, producer);
    } catch {
      // The error doesn't say which partition has failed, and one must not hold up the others.
      for (const batch of batches) void this.repeat(batch, producer);
    }
    this.busyLeaders.delete(leader);
    this.schedule();
  }

  /** With the same records and sequence number, because the broker may have stored them. */
  private async repeat(batch: Batch, producer: Producer): Promise<void> {
    const { topic, queue, records } = batch;
    try {
      await this.retry(async () => {
        // The leader may answer although no other broker does.
        await this.brokers.refresh(topic).catch(() => undefined);
        if (queue.partition >= this.brokers.partitionsOf(topic).length) this.placeAgain(batch);
        else await this.produce(this.brokers.leaderOf(queue), [batch], producer);
      });
    } catch (error) {
      // An earlier try may have been stored. The broker would then take the next batch for a repetition, and drop it.
      if (producer === this.producer) this.producer = { sequences: new Map() };
      if (sequenceErrors.includes(typeOf(error))) queue.waiting.unshift(...records);
      else if (isRefusal(error) && records.length > 1) {
        queue.waiting.unshift(...records.map((record) => ({ ...record, goesAlone: true })));
      } else for (const record of records) refuse(record, error);
      queue.isSending = false;
    }
    this.schedule();
  }

  /** The topic was made again, with fewer partitions. */
  private placeAgain({ topic, queue, records }: Batch): void {
    for (const record of [...records, ...queue.waiting.splice(0)]) this.enqueue(topic, record);
    queue.isSending = false;
  }

  private async produce(leader: number, batches: readonly Batch[], producer: Producer): Promise<void> {
    const { sequences } = producer;
    const id = await this.idOf(producer);
    const topicData = byTopic(batches, ({ queue, records }) => ({
      partition: queue.partition,
      firstSequence: sequences.get(queue) ?? 0,
      messages: records.map(({ message }) => message),
    }));
    // A record that came compressed may be too large for the next topic without it.
    const compression = CompressionTypes.GZIP;
    await this.brokers.ask(leader, (broker) =>
      broker.produce({ ...id, topicData, acks: acknowledgedByAll, compression }),
    );
    this.answers += 1;
    for (const { queue, records } of batches) {
      queue.since = performance.now();
      sequences.set(queue, ((sequences.get(queue) ?? 0) + records.length) % 2 ** 31);
      queue.isSending = false;
      for (const { resolve } of records) resolve();
    }
  }

  private async idOf(producer: Producer): Promise<ProducerId> {
    if (producer.id !== undefined) return producer.id;
    const { producerId, producerEpoch } = await this.brokers.askAny((broker) =>
      broker.initProducerId({ transactionalId: null, transactionTimeout: 60_000 }),
    );
    // Another request may have got one meanwhile.
    return (producer.id ??= { producerId, producerEpoch });
  }

  private retry(work: () => Promise<void>): Promise<void> {
    return this.brokers.retry(work, this.options.tries ?? Infinity, this.stopping.signal);
  }
}

function refuse({ series, reject }: Waiting, error: unknown): void {
  if (series !== undefined) series.refusal = error;
  reject(error);
}
