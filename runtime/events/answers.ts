// Answers that kafkajs can't read, or in which it lets one partition's error fail all: https://kafka.apache.org/protocol
import { CompressionCodecs, type CompressionTypes, KafkaJSNotImplemented } from "kafkajs";
// @ts-expect-error It has no types.
import UntypedDecoder from "kafkajs/src/protocol/decoder.js";
// @ts-expect-error It has no types.
import Encoder from "kafkajs/src/protocol/encoder.js";
// @ts-expect-error It has no types.
import { createErrorFromCode } from "kafkajs/src/protocol/error.js";
import { type AbortedTransaction, readBatches, type RecordBatch } from "./record-batches";

/** A request with the reader of its answer, as kafkajs' connections take it. */
export interface Exchange {
  request: { apiKey: number; apiVersion: number; apiName: string; encode(): Promise<unknown> };
  response: { decode(bytes: Buffer): Promise<unknown>; parse(decoded: unknown): Promise<unknown> };
}

interface Decoder {
  readInt16(): number;
  readInt32(): number;
  readInt64(): { toString(): string };
  readString(): string;
  readBytes(): Buffer | null;
  readArray<Item>(read: () => Item): Item[];
  forward(bytes: number): void;
}

export interface FetchedPartition {
  topic: string;
  partition: number;
  error: Error | undefined;
  lastStableOffset: number;
  aborted: AbortedTransaction[];
  batches: RecordBatch[];
}

export interface Fetched {
  /** kafkajs waits so many milliseconds before its next request. */
  clientSideThrottleTime: number;
  partitions: FetchedPartition[];
}

const fetchVersion = 11;
const unchanged = async (decoded: unknown): Promise<unknown> => decoded;
const errorOf = (code: number): Error | undefined => (code === 0 ? undefined : createErrorFromCode(code));
const offsetIn = (decoder: Decoder): number => Number(decoder.readInt64().toString());

function assertSuccess(code: number): void {
  const error = errorOf(code);
  if (error !== undefined) throw error;
}

export function withOwnReader(exchange: Exchange): Exchange {
  const { request, response } = exchange;
  if (request.apiName === "Metadata") return { ...exchange, response: { ...response, parse: checkTopics } };
  if (request.apiName !== "Fetch") return exchange;
  if (request.apiVersion !== fetchVersion)
    throw Object.assign(new KafkaJSNotImplemented(), { message: "The consumer needs Kafka 2.3 or newer." });
  return { ...exchange, response: { decode: readFetched, parse: unchanged } };
}

/** A partition with an error has the leader -1. */
async function checkTopics(decoded: unknown): Promise<unknown> {
  const { topicMetadata } = decoded as { topicMetadata: { topicErrorCode: number }[] };
  for (const { topicErrorCode } of topicMetadata) assertSuccess(topicErrorCode);
  return decoded;
}

const decompress = (codec: number, bytes: Buffer): Promise<Buffer> =>
  CompressionCodecs[codec as CompressionTypes.GZIP]().decompress(bytes);

async function readFetched(bytes: Buffer): Promise<Fetched> {
  const decoder: Decoder = new UntypedDecoder(bytes);
  const clientSideThrottleTime = decoder.readInt32();
  assertSuccess(decoder.readInt16());
  decoder.forward(4); // session_id
  const partitions: FetchedPartition[] = [];
  for (let topics = decoder.readInt32(); topics > 0; topics -= 1) {
    const topic = decoder.readString();
    for (let left = decoder.readInt32(); left > 0; left -= 1) partitions.push(await readPartition(decoder, topic));
  }
  return { clientSideThrottleTime, partitions };
}

async function readPartition(decoder: Decoder, topic: string): Promise<FetchedPartition> {
  const partition = decoder.readInt32();
  const error = errorOf(decoder.readInt16());
  decoder.forward(8); // high_watermark
  const lastStableOffset = offsetIn(decoder);
  decoder.forward(8); // log_start_offset
  const aborted = decoder.readArray(() => ({
    producerId: BigInt(decoder.readInt64().toString()),
    firstOffset: offsetIn(decoder),
  }));
  decoder.forward(4); // preferred_read_replica
  const batches = await readBatches(decoder.readBytes() ?? Buffer.alloc(0), decompress);
  return { topic, partition, error, lastStableOffset, aborted, batches };
}

/** Asks where a leader's epoch ends in one partition. */
export function epochExchange(topic: string, partition: number, epoch: number): Exchange {
  const consumer = -1;
  const anyCurrentEpoch = -1;
  const partitions = [new Encoder().writeInt32(partition).writeInt32(anyCurrentEpoch).writeInt32(epoch)];
  const topics = [new Encoder().writeString(topic).writeArray(partitions)];
  const encode = async (): Promise<unknown> => new Encoder().writeInt32(consumer).writeArray(topics);
  return {
    request: { apiKey: 23, apiVersion: 3, apiName: "OffsetForLeaderEpoch", encode },
    response: { decode: readEpochEnd, parse: unchanged },
  };
}

async function readEpochEnd(bytes: Buffer): Promise<{ endOffset: number }> {
  const decoder: Decoder = new UntypedDecoder(bytes);
  decoder.forward(8); // throttle_time_ms, and the number of topics
  decoder.readString();
  decoder.forward(4); // the number of partitions
  assertSuccess(decoder.readInt16());
  decoder.forward(8); // partition, leader_epoch
  return { endOffset: offsetIn(decoder) };
}
