// Kafka's wire protocol, TLS and SASL, from kafkajs. Only this file and answers.ts know its internals, which is why its version is pinned.
import { promisify } from "node:util";
import { gzip, gzipSync, unzip, unzipSync } from "node:zlib";
import {
  type Broker as PublicBroker,
  CompressionCodecs,
  CompressionTypes,
  type GroupMember,
  type GroupMemberAssignment,
  type GroupState,
  type KafkaConfig,
  type Logger,
} from "kafkajs";
// @ts-expect-error It has no types.
import UntypedBroker from "kafkajs/src/broker/index.js";
// @ts-expect-error It has no types.
import ConnectionPool from "kafkajs/src/network/connectionPool.js";
// @ts-expect-error It has no types.
import socketFactory from "kafkajs/src/network/socketFactory.js";
import { epochExchange, epochRequest, type Exchange, type Fetched, withOwnReader } from "./answers";
import { assertCommonVersion, type BrokerVersions, hasVersion } from "./versions";

export interface Address {
  host: string;
  port: number;
}

export interface ProducerId {
  producerId: number;
  producerEpoch: number;
}

interface Member {
  groupId: string;
  memberId: string;
}

/** The requests that one broker takes. */
export interface Broker extends Pick<PublicBroker, "metadata" | "produce" | "offsetCommit"> {
  connect(): Promise<void>;
  isConnected(): boolean;
  /** Requests that are under way fail. */
  close(): void;
  initProducerId(request: { transactionalId: null; transactionTimeout: number }): Promise<ProducerId>;
  fetch(request: Parameters<PublicBroker["fetch"]>[0]): Promise<Fetched>;
  /** Whether it answers `endOfEpoch`. Kafka does from 2.3 on. */
  knowsEpochs(): boolean;
  /** The offset after the epoch's last record, or -1 if the partition hasn't reached that epoch. */
  endOfEpoch(topic: string, partition: number, epoch: number): Promise<{ endOffset: number }>;
  listOffsets(request: {
    topics: { topic: string; partitions: { partition: number; timestamp: number }[] }[];
  }): Promise<{ responses: { topic: string; partitions: { partition: number; offset: string }[] }[] }>;
  findGroupCoordinator(request: { groupId: string; coordinatorType: 0 }): Promise<{ coordinator: Address }>;
  joinGroup(
    request: Member & { sessionTimeout: number; rebalanceTimeout: number; groupProtocols: GroupState[] },
  ): Promise<{ generationId: number; leaderId: string; memberId: string; members: GroupMember[] }>;
  syncGroup(
    request: Member & { generationId: number; groupAssignment: GroupMemberAssignment[] },
  ): Promise<{ memberAssignment: Buffer }>;
  offsetFetch(request: Parameters<PublicBroker["offsetFetch"]>[0]): Promise<{
    responses: { topic: string; partitions: { partition: number; offset: string; metadata: string | null }[] }[];
  }>;
  heartbeat(request: Member & { groupGenerationId: number }): Promise<unknown>;
  leaveGroup(request: Member): Promise<unknown>;
}

interface Connection {
  socket?: { destroy(): void };
  requestQueue: { pending: unknown[]; scheduleCheckPendingRequests: () => void };
  connect: () => Promise<unknown>;
  rejectRequests(error: Error): void;
  disconnect(): Promise<unknown>;
}

/**
 * kafkajs opens a socket for each request that finds the connection closed, and remembers only the last one. The others would keep
 * the process running after SIGTERM.
 *
 * @param closing forbids further sockets
 */
function limitToOneSocket(connection: Connection, closing: AbortSignal): void {
  const connect = connection.connect.bind(connection);
  let connecting: Promise<unknown> | undefined;
  connection.connect = async () => {
    closing.throwIfAborted();
    connecting ??= connect().finally(() => (connecting = undefined));
    return connecting;
  };
}

/** It isn't connected yet. */
export function brokerAt(address: Address, config: KafkaConfig, logger: Logger): Broker {
  const connectionPool = new ConnectionPool({ ...config, ...address, logger, socketFactory: socketFactory() });
  const connections = connectionPool.pool as Connection[];
  for (const { requestQueue: queue } of connections) {
    // kafkajs runs this timer every millisecond, also if no request waits: https://github.com/tulios/kafkajs/issues/1556
    const schedule = queue.scheduleCheckPendingRequests.bind(queue);
    queue.scheduleCheckPendingRequests = () => (queue.pending.length > 0 ? schedule() : undefined);
  }
  const closing = new AbortController();
  for (const connection of connections) limitToOneSocket(connection, closing.signal);
  const close = (): void => {
    const error = new Error("The connection was closed.");
    closing.abort(error);
    for (const connection of connections) {
      connection.rejectRequests(error);
      connection.socket?.destroy();
      void connection.disconnect();
    }
  };
  const send: (exchange: Exchange) => Promise<unknown> = connectionPool.send.bind(connectionPool);
  connectionPool.send = (exchange: Exchange) => send(withOwnReader(exchange));
  const endOfEpoch = (topic: string, partition: number, epoch: number) => send(epochExchange(topic, partition, epoch));
  const broker = new UntypedBroker({ connectionPool, logger, allowAutoTopicCreation: false });
  const connectUnchecked: () => Promise<void> = broker.connect.bind(broker);
  const connect = async (): Promise<void> => {
    await connectUnchecked();
    broker.lookupRequest = checkedLookup(`${address.host}:${address.port}`, broker.versions, broker.lookupRequest);
  };
  const knowsEpochs = (): boolean => hasVersion(broker.versions, epochRequest.apiKey, epochRequest.apiVersion);
  return Object.assign(broker, { connect, close, knowsEpochs, endOfEpoch });
}

/** Finds the encoder for a kind of request. */
type Lookup = (apiKey: number, definition: { versions: string[] }) => unknown;

/** kafkajs takes the newest common version, also if that lacks fields, or if there is none. */
function checkedLookup(broker: string, versions: BrokerVersions, lookup: Lookup): Lookup {
  return (apiKey, definition) => {
    assertCommonVersion(broker, versions, apiKey, Math.max(...definition.versions.map(Number)));
    return lookup(apiKey, definition);
  };
}

/** Up to this size, handing a batch to another thread costs more than gzip itself. */
const inlineBytes = 131_072;
const [gzipLater, unzipLater] = [promisify(gzip), promisify(unzip)];

CompressionCodecs[CompressionTypes.GZIP] = () => ({
  compress: async ({ buffer }: { buffer: Buffer }) =>
    buffer.length <= inlineBytes ? gzipSync(buffer) : gzipLater(buffer),
  decompress: async (buffer: Buffer) => (buffer.length <= inlineBytes ? unzipSync(buffer) : unzipLater(buffer)),
});
