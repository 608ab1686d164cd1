import { once } from "node:events";
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect as connectHttp2,
  type OutgoingHttpHeaders,
} from "node:http2";
import type { Socket } from "node:net";
import { connect, type ConnectionOptions } from "node:tls";

/** A gateway's listener on loopback, the host to ask for, and the CA of its certificate. */
export type Target = Required<Pick<ConnectionOptions, "host" | "port" | "servername" | "ca">>;

export interface UnfinishedRequest {
  protocol: "http1" | "http2";
  /** @default POST */
  method?: string;
  /** @default / */
  path?: string;
  headers?: Record<string, string>;
  /** The start of the body, as it is sent. @default none */
  bodyStart?: string;
}

/** Below the gateway's limit for one connection. */
const streamsPerSession = 50;

/** Clients that begin requests and don't finish them. */
export class SlowClients {
  /** The responses so far: each one's gRPC status if it has one, and otherwise its HTTP status. */
  readonly statuses: number[] = [];
  private readonly connections: (Socket | ClientHttp2Session)[] = [];
  private readonly target: ConnectionOptions & Target;

  constructor(target: Target) {
    // The tests' certificates don't name the hosts of previews.
    this.target = { ...target, checkServerIdentity: () => undefined };
  }

  /** Begins this request `count` times. */
  async open(count: number, request: UnfinishedRequest): Promise<void> {
    if (request.protocol === "http2") return this.openHttp2(count, request);
    for (let index = 0; index < count; index++) await this.openHttp1(request);
  }

  /** Begins an HTTP/1.1 request on a connection of its own, and returns that connection. */
  async openHttp1({ method = "POST", path = "/", headers, bodyStart = "" }: UnfinishedRequest): Promise<Socket> {
    const socket = connect(this.target);
    this.connections.push(socket);
    await once(socket, "secureConnect");
    socket.on("error", () => undefined);
    socket.on("data", (chunk: Buffer) => {
      const status = /^HTTP\/1\.1 ([2-5]\d\d)/m.exec(chunk.toString())?.[1];
      if (status !== undefined) this.statuses.push(Number(status));
    });
    const fields = Object.entries({ host: this.target.servername, ...headers });
    const lines = fields.map(([name, value]) => `${name}: ${value}\r\n`);
    socket.write(`${method} ${path} HTTP/1.1\r\n${lines.join("")}\r\n${bodyStart}`);
    return socket;
  }

  /** Begins an HTTP/2 request, and returns its stream. @param session default: a new connection */
  openStream(request: UnfinishedRequest, session: ClientHttp2Session = this.connectHttp2()): ClientHttp2Stream {
    const { method = "POST", path = "/", bodyStart } = request;
    const headers: OutgoingHttpHeaders = { ":method": method, ":path": path, ...request.headers };
    const stream = session.request(headers, { endStream: false });
    stream.on("error", () => undefined);
    stream.on("response", (response) => this.statuses.push(Number(response["grpc-status"] ?? response[":status"])));
    if (bodyStart !== undefined) stream.write(bodyStart);
    return stream;
  }

  /** Ends all connections, and forgets their responses. */
  close(): void {
    for (const connection of this.connections.splice(0)) connection.destroy();
    this.statuses.length = 0;
  }

  private openHttp2(count: number, request: UnfinishedRequest): void {
    let session: ClientHttp2Session | undefined;
    for (let index = 0; index < count; index++) {
      if (index % streamsPerSession === 0) session = this.connectHttp2();
      this.openStream(request, session);
    }
  }

  private connectHttp2(): ClientHttp2Session {
    const createConnection = (): Socket => connect({ ...this.target, ALPNProtocols: ["h2"] });
    const session = connectHttp2(`https://${this.target.servername}`, { createConnection });
    session.on("error", () => undefined);
    this.connections.push(session);
    return session;
  }
}
