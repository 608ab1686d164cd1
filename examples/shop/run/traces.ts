import { promisify } from "node:util";
import { type MethodDefinition, Server, ServerCredentials } from "@grpc/grpc-js";
import { BinaryReader } from "google-protobuf";
import type { Certificate } from "../../../cli/rehearsal/shared/certificates";

/** One step of a trace. */
export interface Span {
  traceId: string;
  id: string;
  /** Empty at the first. */
  parentId: string;
  service: string;
  name: string;
  /** Epoch milliseconds. */
  start: number;
  end: number;
  hasFailed: boolean;
}

const longestMemory = 200;

const services = "/opentelemetry.proto.collector";

/** A method of the collectors' protocol, whose messages are taken as they are. */
function exportOf(signal: string): MethodDefinition<Buffer, Buffer> {
  const bytes = (value: Buffer) => value;
  return {
    ...{ path: `${services}.${signal}/Export`, requestStream: false, responseStream: false },
    ...{ requestSerialize: bytes, requestDeserialize: bytes, responseSerialize: bytes, responseDeserialize: bytes },
  };
}

type Call = { request: Buffer };
type Respond = (error: null, answer: Buffer) => void;

/** Takes the traces and logs that the platform's collector sends to its backend, and keeps the newest traces. */
export class TraceCollector {
  private readonly traces = new Map<string, Span[]>();
  private readonly server = new Server();

  async start(address: string, port: number, { certificate, key }: Certificate): Promise<void> {
    this.server.addService(
      { export: exportOf("trace.v1.TraceService") },
      {
        export: ({ request }: Call, respond: Respond) => {
          for (const span of spansOf(request)) this.keep(span);
          respond(null, Buffer.alloc(0));
        },
      },
    );
    this.server.addService(
      { export: exportOf("logs.v1.LogsService") },
      { export: (_: Call, respond: Respond) => respond(null, Buffer.alloc(0)) },
    );
    const pair = { cert_chain: Buffer.from(certificate), private_key: Buffer.from(key) };
    const bind = promisify(this.server.bindAsync.bind(this.server));
    await bind(`${address}:${port}`, ServerCredentials.createSsl(null, [pair]));
  }

  /** In the order in which they began. */
  spansOf(traceId: string): Span[] {
    return [...(this.traces.get(traceId) ?? [])].sort((one, other) => one.start - other.start);
  }

  private keep(span: Span): void {
    const spans = this.traces.get(span.traceId) ?? [];
    spans.push(span);
    this.traces.set(span.traceId, spans);
    const [oldest] = this.traces.keys();
    if (this.traces.size > longestMemory && oldest !== undefined) this.traces.delete(oldest);
  }
}

type Fields = Map<number, (Uint8Array | bigint)[]>;

/** Those of a protobuf message, by their numbers: messages, texts, bytes and numbers. */
function fieldsOf(message: Uint8Array): Fields {
  const fields: Fields = new Map();
  for (const reader = new BinaryReader(message); reader.nextField();) {
    const wireType = Number(reader.getWireType());
    const value =
      wireType === 2
        ? (reader.readBytes() as Uint8Array)
        : wireType === 1
          ? BigInt(reader.readFixed64String())
          : wireType === 0
            ? BigInt(reader.readUint64String())
            : undefined;
    if (value === undefined) reader.skipField();
    else fields.set(reader.getFieldNumber(), [...(fields.get(reader.getFieldNumber()) ?? []), value]);
  }
  return fields;
}

const messages = (fields: Fields, number: number): Fields[] =>
  (fields.get(number) ?? []).flatMap((value) => (value instanceof Uint8Array ? [fieldsOf(value)] : []));
const bytes = (fields: Fields, number: number): Buffer => {
  const [value] = fields.get(number) ?? [];
  return value instanceof Uint8Array ? Buffer.from(value) : Buffer.alloc(0);
};
const milliseconds = (fields: Fields, number: number): number =>
  Number((fields.get(number)?.[0] ?? 0n) as bigint) / 1e6;

/** https://github.com/open-telemetry/opentelemetry-proto/blob/main/opentelemetry/proto/trace/v1/trace.proto */
function spansOf(request: Uint8Array): Span[] {
  return messages(fieldsOf(request), 1).flatMap((resourceSpans) => {
    const attributes = messages(resourceSpans, 1).flatMap((resource) => messages(resource, 1));
    const named = attributes.find((attribute) => bytes(attribute, 1).toString() === "service.name");
    const service = messages(named ?? new Map(), 2).map((value) => bytes(value, 1).toString())[0] ?? "";
    return messages(resourceSpans, 2).flatMap((scopeSpans) =>
      messages(scopeSpans, 2).map((span) => ({
        traceId: bytes(span, 1).toString("hex"),
        id: bytes(span, 2).toString("hex"),
        parentId: bytes(span, 4).toString("hex"),
        service,
        name: bytes(span, 5).toString(),
        start: milliseconds(span, 7),
        end: milliseconds(span, 8),
        hasFailed: messages(span, 15).some((status) => status.get(3)?.[0] === 2n),
      })),
    );
  });
}
