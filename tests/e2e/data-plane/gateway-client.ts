import type { ClientRequest } from "node:http";
import { type Agent, request } from "node:https";
import { createServer, type Server } from "node:net";
import { connect, type SecureVersion, type TLSSocket } from "node:tls";
import { type Answer, answerTo, type Call } from "../../../examples/shop/run/http";

/** What every answer has. */
export const securityHeaders = {
  "strict-transport-security": "max-age=31536000",
  "x-content-type-options": "nosniff",
  "x-frame-options": "SAMEORIGIN",
};

/** And what every refusal of the gateway has. */
export const refusalHeaders = {
  ...securityHeaders,
  "content-security-policy": "default-src 'none'; frame-ancestors 'none'",
  "referrer-policy": "no-referrer",
};

/** How a caller of the gateway meets it. */
export interface GatewayCall extends Call {
  /** Name that it asks for, in TLS and in the request. Default the client's. */
  host?: string;
  /** Signed by a `TokenIssuer`. Default none. */
  token?: string;
  /** Shown in TLS. Default none. */
  identity?: { certificate: string; key: string };
}

/**
 * Whoever stands outside the gateway: each request has a connection of its own, so it meets the newest listener, unless an
 * agent is given.
 */
export class GatewayClient {
  constructor(
    private readonly address: string,
    private readonly port: number,
    private readonly host: string,
    /** PEM of the authority that the client trusts. */
    private readonly authority: string,
  ) {}

  send(call: GatewayCall = {}, agent?: Agent): Promise<Answer> {
    return answerTo(this.begin(call, agent), call.body);
  }

  /** The request, whose body is still to come. */
  begin(call: GatewayCall = {}, agent?: Agent): ClientRequest {
    const { host = this.host, path = "/", method = "GET", headers = {}, token, identity } = call;
    const authorization = token === undefined ? {} : { authorization: `Bearer ${token}` };
    return request({
      ...{ host: this.address, port: this.port, servername: host, ca: this.authority, agent: agent ?? false },
      ...(identity === undefined ? {} : { cert: identity.certificate, key: identity.key }),
      ...{ path, method, headers: { host, ...authorization, ...headers } },
    });
  }

  /** Whether the gateway speaks this version of TLS. */
  negotiates(version: SecureVersion): Promise<boolean> {
    return new Promise((resolve) => {
      const socket = this.connect({ minVersion: version, maxVersion: version, ciphers: "DEFAULT@SECLEVEL=0" });
      socket.on("secureConnect", () => resolve(socket.getProtocol() === version));
      socket.on("secureConnect", () => socket.destroy());
      socket.on("error", () => resolve(false));
    });
  }

  /** Sends text and waits: what came until the gateway ended the connection. */
  unfinished(text: string): Promise<string> {
    return new Promise((resolve) => {
      const socket = this.connect({});
      let answer = "";
      socket.on("data", (chunk: Buffer) => (answer += chunk.toString()));
      socket.on("error", () => undefined);
      socket.on("close", () => resolve(answer));
      socket.write(text);
    });
  }

  /** A server that adds TLS and the host's name, because workerd knows neither the test's CA nor that name. */
  tunnel(host: string): Server {
    const withHost = (chunk: Buffer): Buffer =>
      Buffer.from(chunk.toString("latin1").replace(/^Host: 127.*/im, `Host: ${host}`), "latin1");
    return createServer((socket) => {
      const secure = this.connect({});
      for (const event of ["error", "close"]) socket.on(event, () => secure.destroy());
      secure.on("error", () => socket.destroy());
      socket.on("data", (chunk: Buffer) => secure.write(withHost(chunk)));
      secure.setNoDelay().pipe(socket.setNoDelay());
    });
  }

  private connect(options: { minVersion?: SecureVersion; maxVersion?: SecureVersion; ciphers?: string }): TLSSocket {
    return connect({ host: this.address, port: this.port, servername: this.host, ca: this.authority, ...options });
  }
}
