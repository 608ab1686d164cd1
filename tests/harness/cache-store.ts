import { createServer as createTlsServer, type Server } from "node:tls";
import { mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Redis, type RedisOptions } from "ioredis";
import { freePort, isListening } from "../../cli/rehearsal/shared/ports";
import { provideTools } from "./tools";
import { CertificateAuthority } from "../../cli/rehearsal/shared/certificates";
import { RunningProgram } from "../../cli/rehearsal/shared/processes";
import { redisArguments } from "../../cli/rehearsal/operators/dragonfly-flags";

/** A regional cache as a stack declares it, and the environment of the services that use it. */
export interface DeclaredCache {
  /** Dragonfly's own. */
  flags: Record<string, string>;
  /** Names of its certificate. */
  dnsNames: string[];
  password: string;
  /** A service's environment variables, with its secrets. */
  environment: Record<string, string>;
}

/**
 * Redis in the place of Dragonfly, which is in no registry: the same protocol, with what the component declares, in the words
 * that Redis has for it. TLS is in front of it, with a certificate for the names that are declared.
 */
export class StandInStore {
  readonly authority: CertificateAuthority;
  private readonly folder = mkdtempSync(join(tmpdir(), "omega-cache-"));
  private readonly entrance: Server;
  private program: RunningProgram | undefined;
  private port = 0;
  private entrancePort = 0;

  /** @param maxmemory in place of the declared one, for tests that fill it */
  constructor(
    private readonly declared: DeclaredCache,
    private readonly maxmemory?: string,
  ) {
    this.authority = new CertificateAuthority(this.folder);
    const { certificate, key } = this.authority.issue(declared.dnsNames.map((name) => `DNS:${name}`).join(","));
    this.entrance = createTlsServer({ cert: certificate, key, minVersion: "TLSv1.2" }, (client) => {
      const server = connect(this.port, "127.0.0.1");
      for (const socket of [client, server]) socket.on("error", () => void [client.destroy(), server.destroy()]);
      client.pipe(server).pipe(client);
    });
    // Clients that give up are part of the tests.
    this.entrance.on("tlsClientError", () => undefined);
  }

  async start(): Promise<this> {
    const { "redis-server": command } = await provideTools(["redis-server"]);
    this.port = await freePort();
    const { maxmemory, ...flags } = this.declared.flags;
    const declared = redisArguments({ ...flags, maxmemory: this.maxmemory ?? maxmemory ?? "" });
    const own = ["--port", String(this.port), "--bind", "127.0.0.1", "--requirepass", this.declared.password];
    this.program = new RunningProgram({
      command,
      args: [...declared, ...own],
      folder: this.folder,
      logFile: join(this.folder, "log"),
    });
    await this.program.until(() => isListening(this.port));
    this.entrancePort = await freePort();
    await new Promise<void>((resolve) => this.entrance.listen(this.entrancePort, "127.0.0.1", resolve));
    return this;
  }

  /** Of loopback, where it speaks TLS. */
  get tlsPort(): number {
    return this.entrancePort;
  }

  /** Connects as a service does, by its environment. @param changes options that differ from the service's */
  async connect(changes: Pick<RedisOptions, "username" | "password" | "tls"> = {}): Promise<Redis> {
    const { CACHE_HOST, CACHE_USERNAME, CACHE_PASSWORD } = this.declared.environment;
    const client = new Redis({
      // The address of CACHE_HOST here.
      host: "127.0.0.1",
      port: this.entrancePort,
      username: CACHE_USERNAME ?? "",
      password: CACHE_PASSWORD ?? "",
      tls: { ca: this.authority.certificate, servername: CACHE_HOST ?? "" },
      lazyConnect: true,
      retryStrategy: () => null,
      maxRetriesPerRequest: 0,
      enableOfflineQueue: false,
      ...changes,
    });
    let failure: unknown;
    client.on("error", (error: unknown) => (failure = error));
    try {
      await client.connect();
      return client;
    } catch (error) {
      client.disconnect();
      throw failure ?? error;
    }
  }

  async remove(): Promise<void> {
    this.entrance.close();
    await this.program?.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
