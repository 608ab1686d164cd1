import type { ClientRequest, IncomingHttpHeaders, IncomingMessage } from "node:http";
import { Agent, request, type RequestOptions } from "node:https";
import type { Certificate } from "../../../cli/rehearsal/shared/certificates";
import { type Seen, seenHeader } from "./application";

export interface Answer {
  /** 0 if none came. */
  status: number;
  headers: IncomingHttpHeaders;
  text: string;
  /** Undefined if the answer isn't a service's. */
  seen?: Seen;
}

/** On loopback. */
export interface Listener {
  host: string;
  port: number;
}

/** Sends paths and headers as they are given, over TLS. It shows its certificate to a server that asks for one. */
export class Client {
  private agent = new Agent({ keepAlive: true });

  constructor(
    private readonly authority: string,
    private readonly identity: Certificate,
  ) {}

  open(listener: Listener, options: RequestOptions): ClientRequest {
    const { certificate: cert, key } = this.identity;
    // One certificate serves all hosts.
    const tls = { cert, key, ca: this.authority, checkServerIdentity: () => undefined };
    return request({ ...tls, agent: this.agent, ...options, ...listener });
  }

  async send(listener: Listener, options: RequestOptions, body?: string): Promise<Answer> {
    const sent = this.open(listener, options);
    try {
      return await answerTo(sent, body);
    } catch (error) {
      // A server may close a connection after it has refused a request.
      if (!sent.reusedSocket) throw error;
      return this.send(listener, options, body);
    }
  }

  closeConnections(): void {
    this.agent.destroy();
    this.agent = new Agent({ keepAlive: true });
  }
}

const patienceMilliseconds = 30_000;

function answerTo(sent: ClientRequest, body?: string): Promise<Answer> {
  return new Promise((resolve, reject) => {
    sent.on("error", reject);
    sent.setTimeout(patienceMilliseconds, () => {
      resolve({ status: 0, headers: {}, text: "no answer" });
      sent.destroy();
    });
    sent.on("upgrade", (response, socket) => {
      socket.destroy();
      resolve(answerOf(response, ""));
    });
    sent.on("response", (response) => {
      let text = "";
      response.on("data", (chunk) => (text += chunk));
      response.on("close", () => resolve(answerOf(response, text)));
    });
    sent.end(body);
  });
}

function answerOf({ statusCode: status = 0, headers }: IncomingMessage, text: string): Answer {
  const encoded = headers[seenHeader];
  if (typeof encoded !== "string") return { status, headers, text };
  const seen: Seen = JSON.parse(Buffer.from(encoded, "base64").toString());
  return { status, headers, text, seen };
}
