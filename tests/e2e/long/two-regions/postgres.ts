import { execFile } from "node:child_process";
import { renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { Client } from "pg";
import { waitFor } from "../../../../cli/rehearsal/cluster/api/wait";
import type { RunningProgram } from "../../../../cli/rehearsal/shared/processes";
import type { SqlStep } from "./planned";
import { kill, type Site } from "./site";

/** Aurora's readers are at most so far behind their cluster's writer. */
const readerLagMilliseconds = 100;

/** A PostgreSQL server. In place of IAM sign-in it trusts each role. */
export class Postgres {
  private readonly program: string;
  private running: RunningProgram | undefined;

  constructor(
    private readonly site: Site,
    private readonly name: string,
    readonly port: number,
  ) {
    this.program = site.place.installed(site.tools.postgres);
  }

  /** Starts empty, with the roles that Aurora has. */
  async startAsAurora(): Promise<void> {
    await this.tool("initdb", "--username=postgres", "--auth=trust", "--locale=C", "--encoding=UTF8");
    await this.start();
    await this.query("CREATE ROLE rds_iam; CREATE ROLE rdswriteforwarduser");
  }

  async migrate(steps: readonly SqlStep[]): Promise<void> {
    for (const { database, sql, unless } of steps) {
      const found = unless === undefined ? [] : await this.query(unless, database);
      if (found.length === 0) await this.query(sql, database);
    }
  }

  /** Replaces its files with those of a running server. */
  async copy(source: Postgres): Promise<void> {
    rmSync(this.data, { recursive: true, force: true });
    await this.tool("pg_basebackup", "--dbname", connectionOf(source.port), "--checkpoint=fast");
  }

  /** Takes over the files of a server that has ended. */
  takeFiles(source: Postgres): void {
    renameSync(source.data, this.data);
  }

  /** As a standby of the server at that port. */
  async follow(port: number, isReader = false): Promise<void> {
    this.site.place.file(`${this.name}/data/standby.signal`, "");
    const lag = isReader ? readerLagMilliseconds : 0;
    await this.start(`primary_conninfo=${connectionOf(port)}`, `recovery_min_apply_delay=${lag}`);
  }

  async start(...further: string[]): Promise<void> {
    const { certificates } = this.site;
    const settings = [
      `port=${this.port}`,
      "listen_addresses=127.0.0.1",
      "unix_socket_directories=",
      "ssl=on",
      `ssl_cert_file=${join(certificates, "tls.crt")}`,
      `ssl_key_file=${join(certificates, "tls.key")}`,
      "max_connections=200",
      "shared_buffers=32MB",
      // Only processes are killed, so the kernel keeps what they wrote.
      "fsync=off",
      // A killed server can't remove its shared memory.
      "dynamic_shared_memory_type=mmap",
      "wal_keep_size=1GB",
      "wal_retrieve_retry_interval=500",
      "hot_standby_feedback=on",
      ...further,
    ];
    const args = ["-D", this.data, ...settings.flatMap((setting) => ["-c", setting])];
    this.running = this.site.start({ name: this.name, command: this.program, args, isUnprivileged: true });
    await this.running.until(() => this.query("SELECT 1").then(Boolean, () => false));
  }

  /** Its standbys get all that it wrote. */
  async shutDown(): Promise<void> {
    const pid = this.running?.pid;
    if (pid !== undefined) process.kill(pid, "SIGINT");
    await waitFor(`${this.name} to shut down`, async () => this.running?.pid === undefined, 120);
  }

  kill(): Promise<void> {
    return kill(this.running);
  }

  get isRunning(): boolean {
    return this.running?.pid !== undefined;
  }

  async query<Row extends object = Record<string, unknown>>(sql: string, database = "postgres"): Promise<Row[]> {
    const client = new Client({ host: "127.0.0.1", port: this.port, user: "postgres", database });
    await client.connect();
    try {
      return (await client.query<Row>(sql)).rows;
    } finally {
      await client.end();
    }
  }

  private get data(): string {
    return join(this.site.place.folder(this.name), "data");
  }

  private async tool(name: string, ...args: string[]): Promise<void> {
    const { identity, root } = this.site.place;
    const argv = ["--pgdata", this.data, "--no-sync", ...args];
    await promisify(execFile)(join(dirname(this.program), name), argv, { ...identity, cwd: root, env: {} });
  }
}

const connectionOf = (port: number): string => `host=127.0.0.1 port=${port} user=postgres sslmode=disable`;
