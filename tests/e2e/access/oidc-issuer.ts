import { generateKeyPairSync, type JsonWebKey } from "node:crypto";
import { once } from "node:events";
import { get, type ServerResponse } from "node:http";
import { createServer, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import type { Certificate } from "../../../cli/rehearsal/shared/certificates";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { RunningProgram } from "../../../cli/rehearsal/shared/processes";

export function signingKey(kid: string): JsonWebKey {
  const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  return { ...privateKey.export({ format: "jwk" }), kid };
}

/** A port with TLS before the provider, for one of its readers. */
export interface Front {
  port: number;
  fetches: number;
}

/** A real OpenID provider, which can change its keys, stop and hang. */
export class OidcIssuer {
  readonly name = "https://id.books.example";
  /** Whether its fronts take requests, and never answer them. */
  hangs = false;
  private port = 0;
  private program: RunningProgram | undefined;
  private readonly servers: Server[] = [];

  /** @param folder for its log */
  constructor(private readonly folder: string) {}

  /** Starts it anew. It signs with the first key. */
  async run(keys: JsonWebKey[]): Promise<void> {
    const port = await freePort();
    const program = new RunningProgram({
      command: process.execPath,
      args: ["--import=tsx", "oidc-server.mts"],
      folder: __dirname,
      logFile: join(this.folder, "provider.log"),
      environment: { ISSUER: this.name, KEYS: JSON.stringify(keys), PORT: String(port) },
    });
    await program.until(() =>
      fetch(`http://127.0.0.1:${port}/jwks`).then(
        ({ ok }) => ok,
        () => false,
      ),
    );
    this.port = port;
    await this.stop();
    this.program = program;
  }

  async token(tenant = "acme"): Promise<string> {
    const body = new URLSearchParams({ grant_type: "client_credentials", client_id: tenant, client_secret: "secret" });
    const response = await fetch(`http://127.0.0.1:${this.port}/token`, { method: "POST", body });
    const text = await response.text();
    if (!response.ok) throw new Error(text);
    return JSON.parse(text).access_token;
  }

  async front({ certificate: cert, key }: Certificate): Promise<Front> {
    const server = createServer({ cert, key });
    this.servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    const front: Front = { port: (server.address() as AddressInfo).port, fetches: 0 };
    server.on("request", ({ url }, response) => {
      front.fetches += 1;
      if (!this.hangs) this.passOn(url, response);
    });
    return front;
  }

  async stop(): Promise<void> {
    await this.program?.stop();
  }

  async remove(): Promise<void> {
    for (const server of this.servers) server.close().closeAllConnections();
    await this.stop();
  }

  private passOn(path: string | undefined, response: ServerResponse): void {
    const onward = get({ host: "127.0.0.1", port: this.port, path, agent: false });
    onward.on("error", () => response.destroy());
    onward.on("response", (answer) => answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)));
  }
}
