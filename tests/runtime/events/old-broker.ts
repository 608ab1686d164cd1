import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer, type TLSSocket } from "node:tls";
// @ts-expect-error It has no types.
import Decoder from "kafkajs/src/protocol/decoder.js";
// @ts-expect-error It has no types.
import Encoder from "kafkajs/src/protocol/encoder.js";
// @ts-expect-error It has no types.
import messageSet from "kafkajs/src/protocol/messageSet/index.js";
// @ts-expect-error It has no types.
import { RecordBatch } from "kafkajs/src/protocol/recordBatch/v0/index.js";
// @ts-expect-error It has no types.
import record from "kafkajs/src/protocol/recordBatch/record/v0/index.js";
import type { KafkaConnection } from "../../../runtime/events";
import { selfSigned } from "../../self-signed";

/** https://kafka.apache.org/protocol#protocol_api_keys */
const keys = {
  ...{ Fetch: 1, ListOffsets: 2, Metadata: 3, OffsetCommit: 8, OffsetFetch: 9, FindCoordinator: 10, JoinGroup: 11 },
  ...{ Heartbeat: 12, LeaveGroup: 13, SyncGroup: 14, SaslHandshake: 17, ApiVersions: 18, InitProducerId: 22 },
  ...{ OffsetForLeaderEpoch: 23, SaslAuthenticate: 36 },
};
type Request = keyof typeof keys;
/** The oldest and the newest version. Undefined: the broker doesn't know the request. */
export type Versions = Partial<Record<Request, [number, number] | undefined>>;

/** Those of its answers. Only Fetch is answered in others too. */
const usual: Versions = {
  ...{ Fetch: [4, 11], ListOffsets: [1, 1], Metadata: [1, 1], OffsetCommit: [2, 2], OffsetFetch: [1, 1] },
  ...{ FindCoordinator: [0, 0], JoinGroup: [1, 1], Heartbeat: [0, 0], LeaveGroup: [0, 0], SyncGroup: [0, 0] },
  ...{ SaslHandshake: [1, 1], ApiVersions: [0, 2], InitProducerId: [0, 0], SaslAuthenticate: [0, 0] },
};

const write = () => new Encoder();
const ofPartition = (fields: unknown) =>
  write().writeArray([
    write()
      .writeString("orders")
      .writeArray([write().writeInt32(0).writeEncoder(fields)]),
  ]);

/**
 * A mock of a broker with one partition of `orders`, and a group of one. Each fetch gets the next value, in a new leader epoch. Like
 * a real one, it closes the connection at a request that it hasn't announced.
 */
export class OldBroker {
  private readonly certificate = selfSigned();
  private readonly sockets: TLSSocket[] = [];
  private readonly server = createServer(this.certificate, (socket) => this.serve(socket));
  private readonly versions: Versions;
  private fetches = 0;

  /** @param format of records: 2 is today's */
  constructor(
    versions: Versions,
    private readonly values: string[] = [],
    private readonly format: 0 | 1 | 2 = 2,
  ) {
    this.versions = { ...usual, ...versions };
  }

  async start(): Promise<KafkaConnection> {
    await new Promise<void>((resolve) => this.server.listen(0, "localhost", resolve));
    const authentication = async () => ({ value: "made-up" });
    return { brokers: [`localhost:${this.port}`], certificateAuthority: this.certificate.cert, authentication };
  }

  async stop(): Promise<void> {
    for (const socket of this.sockets) socket.destroy();
    await new Promise((resolve) => this.server.close(resolve));
  }

  /** How many it has accepted. */
  get connections(): number {
    return this.sockets.length;
  }

  /** As after `connections.max.idle.ms`. Returns when the client has noticed. */
  async closeFirstConnection(): Promise<void> {
    const [socket] = this.sockets;
    if (socket === undefined) throw new Error("No client has connected.");
    socket.end();
    await once(socket, "close");
  }

  private get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  private serve(socket: TLSSocket): void {
    this.sockets.push(socket);
    let waiting: Buffer = Buffer.alloc(0);
    socket.on("error", () => undefined);
    socket.on("data", (chunk: Buffer) => {
      waiting = Buffer.concat([waiting, chunk]);
      while (waiting.length >= 4 && waiting.length >= 4 + waiting.readInt32BE(0)) {
        const end = 4 + waiting.readInt32BE(0);
        void this.receive(socket, waiting.subarray(4, end));
        waiting = waiting.subarray(end);
      }
    });
  }

  private async receive(socket: TLSSocket, bytes: Buffer): Promise<void> {
    const body = new Decoder(bytes);
    const [key, version, id] = [body.readInt16(), body.readInt16(), body.readInt32()];
    body.readString();
    const request = (Object.keys(keys) as Request[]).find((name) => keys[name] === key);
    const [oldest, newest] = (request && this.versions[request]) ?? [0, -1];
    if (request === undefined || version < oldest || version > newest) return void socket.destroy();
    const answer = request === "Fetch" ? await this.fetched(version) : this.answerTo(request, body);
    if (answer !== undefined)
      socket.write(write().writeBytes(write().writeInt32(id).writeEncoder(answer).buffer).buffer);
  }

  private answerTo(request: Request, body: typeof Decoder): unknown {
    const success = write().writeInt16(0);
    switch (request) {
      case "ApiVersions": {
        const ranges = Object.entries(this.versions).flatMap(([name, range]) =>
          range === undefined
            ? []
            : write()
                .writeInt16(keys[name as Request])
                .writeInt16(range[0])
                .writeInt16(range[1]),
        );
        return success.writeArray(ranges).writeInt32(0);
      }
      case "SaslHandshake":
        return success.writeArray(["OAUTHBEARER"], "string");
      case "SaslAuthenticate":
        return success.writeString(null).writeBytes(Buffer.alloc(0));
      case "InitProducerId":
        return write().writeInt32(0).writeInt16(0).writeInt64(1).writeInt16(0);
      case "Metadata": {
        const broker = write().writeInt32(0).writeString("localhost").writeInt32(this.port).writeString(null);
        const partition = write()
          .writeInt16(0)
          .writeInt32(0)
          .writeInt32(0)
          .writeArray([0], "int32")
          .writeArray([0], "int32");
        const topic = success.writeString("orders").writeBoolean(false).writeArray([partition]);
        return write().writeArray([broker]).writeInt32(0).writeArray([topic]);
      }
      case "FindCoordinator":
        return success.writeInt32(0).writeString("localhost").writeInt32(this.port);
      case "JoinGroup": {
        body.readString(); // group
        body.forward(8); // timeouts
        body.readString(); // member
        body.readString(); // type of protocol
        body.forward(4); // number of protocols
        success.writeInt32(1).writeString(body.readString()).writeString("one").writeString("one");
        return success.writeArray([write().writeString("one").writeBytes(body.readBytes())]);
      }
      case "SyncGroup":
        body.readString(); // group
        body.forward(4); // generation
        body.readString(); // member
        body.forward(4); // number of assignments
        body.readString(); // member
        return success.writeBytes(body.readBytes());
      case "OffsetFetch":
        return ofPartition(write().writeInt64(-1).writeString("").writeInt16(0));
      case "OffsetCommit":
        return ofPartition(success);
      case "ListOffsets":
        return ofPartition(success.writeInt64(-1).writeInt64(0));
      default:
        return success;
    }
  }

  /** @returns undefined when all values have been fetched */
  private async fetched(version: number): Promise<unknown> {
    const offset = this.fetches++;
    const value = this.values[offset];
    if (value === undefined) return undefined;
    const partition = write().writeInt16(0).writeInt64(this.values.length).writeInt64(this.values.length);
    if (version >= 5) partition.writeInt64(0);
    partition.writeArray([]);
    if (version >= 11) partition.writeInt32(-1);
    const records =
      this.format === 2
        ? await RecordBatch({
            firstOffset: offset,
            partitionLeaderEpoch: offset,
            records: [record({ key: "order-1", value })],
          })
        : messageSet({ messageVersion: this.format, entries: [{ key: "order-1", value }] });
    const bytes: Buffer = records.buffer;
    bytes.writeBigInt64BE(BigInt(offset));
    const answer = write().writeInt32(0);
    if (version >= 7) answer.writeInt16(0).writeInt32(0);
    return answer.writeEncoder(ofPartition(partition.writeBytes(bytes)));
  }
}
