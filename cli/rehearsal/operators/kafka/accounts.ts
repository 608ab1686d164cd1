import { pbkdf2Sync, randomBytes } from "node:crypto";
import { once } from "node:events";
import { connect, type ConnectionOptions } from "node:tls";

/**
 * What kafkajs has no requests for: passwords and quotas of users. Kafka's own tool takes a process of Java for each of them. The
 * messages are in https://kafka.apache.org/protocol.
 */

/** A broker, and the administrator's certificates. */
export interface AdministratorConnection extends ConnectionOptions {
  host: string;
  port: number;
}

export interface Quotas {
  producerByteRate?: number | undefined;
  consumerByteRate?: number | undefined;
}

const scramSha512 = 2;
const iterations = 4096;
const resourceNotFound = 91;

/** Creates users for SCRAM-SHA-512, or changes their passwords. */
export async function setPasswords(
  connection: AdministratorConnection,
  passwords: ReadonlyMap<string, string>,
): Promise<void> {
  const users = [...passwords].map(([name, password]) => {
    const salt = randomBytes(24);
    const salted = pbkdf2Sync(password, salt, iterations, 64, "sha512");
    return structure(text(name), int8(scramSha512), int32(iterations), compactBytes(salt), compactBytes(salted));
  });
  await alterPasswords(connection, structure(array([]), array(users)));
}

/** Nobody can sign in as these users afterwards. Their open connections stay. */
export async function deletePasswords(connection: AdministratorConnection, names: readonly string[]): Promise<void> {
  const users = names.map((name) => structure(text(name), int8(scramSha512)));
  await alterPasswords(connection, structure(array(users), array([])));
}

async function alterPasswords(connection: AdministratorConnection, body: Buffer): Promise<void> {
  const answer = await ask(connection, { api: 51, version: 0, body });
  answer.skip(4);
  answer.refuseErrors(() => {
    const user = answer.text();
    const { code, reason } = answer.outcome();
    // A password that is to be deleted may be gone already.
    return { what: `the password of ${user}`, code: code === resourceNotFound ? 0 : code, reason };
  });
}

/** Replaces the quotas of users. One without a rate isn't limited. */
export async function setQuotas(
  connection: AdministratorConnection,
  quotas: ReadonlyMap<string, Quotas>,
): Promise<void> {
  const entries = [...quotas].map(([name, { producerByteRate, consumerByteRate }]) => {
    const rates = { producer_byte_rate: producerByteRate, consumer_byte_rate: consumerByteRate };
    const changes = Object.entries(rates).map(([key, rate]) =>
      structure(text(key), float64(rate ?? 0), int8(Number(rate === undefined))),
    );
    return structure(array([structure(text("user"), text(name))]), array(changes));
  });
  const answer = await ask(connection, { api: 49, version: 1, body: structure(array(entries), int8(0)) });
  answer.skip(4);
  answer.refuseErrors(() => {
    const outcome = answer.outcome();
    const names = answer.array(() => {
      answer.text();
      const name = answer.text();
      answer.skip(1);
      return name;
    });
    return { what: `the quotas of ${names.join()}`, ...outcome };
  });
}

interface Request {
  api: number;
  version: number;
  body: Buffer;
}

async function ask(connection: AdministratorConnection, { api, version, body }: Request): Promise<Reader> {
  const socket = connect(connection);
  try {
    await once(socket, "secureConnect");
    // An older text for the client's name, which is none.
    const header = Buffer.concat([int16(api), int16(version), int32(1), int16(-1), noTags]);
    socket.write(Buffer.concat([int32(header.length + body.length), header, body]));
    let received = Buffer.alloc(0);
    for await (const chunk of socket) {
      received = Buffer.concat([received, chunk as Buffer]);
      if (received.length >= 4 && received.length >= 4 + received.readInt32BE()) {
        // Its length, the request's number, and no tags.
        return new Reader(received.subarray(9));
      }
    }
    throw new Error(`Kafka at ${connection.host}:${connection.port} closed the connection without an answer.`);
  } finally {
    socket.destroy();
  }
}

const number = (length: number, write: (buffer: Buffer) => void): Buffer => {
  const buffer = Buffer.alloc(length);
  write(buffer);
  return buffer;
};
const int8 = (value: number) => number(1, (buffer) => buffer.writeInt8(value));
const int16 = (value: number) => number(2, (buffer) => buffer.writeInt16BE(value));
const int32 = (value: number) => number(4, (buffer) => buffer.writeInt32BE(value));
const float64 = (value: number) => number(8, (buffer) => buffer.writeDoubleBE(value));
const noTags = int8(0);

/** Seven bits in each byte, the lowest first. */
function unsigned(value: number): Buffer {
  const bytes: number[] = [];
  for (let rest = value; ; rest >>>= 7) {
    if (rest < 128) return Buffer.from([...bytes, rest]);
    bytes.push((rest & 127) | 128);
  }
}

/** Lengths are one more than they are, because 0 stands for null. */
const compactBytes = (bytes: Buffer): Buffer => Buffer.concat([unsigned(bytes.length + 1), bytes]);
const text = (value: string): Buffer => compactBytes(Buffer.from(value));
const array = (items: Buffer[]): Buffer => Buffer.concat([unsigned(items.length + 1), ...items]);
const structure = (...fields: Buffer[]): Buffer => Buffer.concat([...fields, noTags]);

class Reader {
  private at = 0;

  constructor(private readonly bytes: Buffer) {}

  skip(length: number): void {
    this.at += length;
  }

  text(): string {
    const length = Math.max(0, this.unsigned() - 1);
    this.at += length;
    return this.bytes.toString("utf8", this.at - length, this.at);
  }

  array<Item>(read: () => Item): Item[] {
    return Array.from({ length: Math.max(0, this.unsigned() - 1) }, read);
  }

  /** Kafka's number of an error, 0 for none, and its reason. */
  outcome(): { code: number; reason: string } {
    const code = this.bytes.readInt16BE(this.at);
    this.at += 2;
    return { code, reason: this.text() };
  }

  refuseErrors(read: () => { what: string; code: number; reason: string }): void {
    const results = this.array(() => {
      const result = read();
      this.skip(1);
      return result;
    });
    const failed = results.filter(({ code }) => code !== 0);
    if (failed.length === 0) return;
    throw new Error(failed.map(({ what, code, reason }) => `Kafka refuses ${what}: ${reason || code}`).join("\n"));
  }

  private unsigned(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.bytes[this.at++] ?? 0;
      value |= (byte & 127) << shift;
      if (byte < 128) return value;
    }
  }
}
