import { execFileSync } from "node:child_process";
import { cp, rm } from "node:fs/promises";
import { join } from "node:path";
import { createConnection, type RowDataPacket } from "mysql2/promise";
import { serverOptions } from "../../cli/rehearsal/operators/vitess-settings";
import { isListening } from "../../cli/rehearsal/shared/ports";
import { provideTools } from "../../cli/rehearsal/toolchain";
import type { Workplace } from "./workplace";

/** Servers where tablets keep rows, reached by their sockets. */
export class MySqlServers {
  program = "";

  constructor(private readonly place: Workplace) {}

  /** Makes what every server begins with; @param initScript accounts, as a tablet's empty MySQL is given them */
  async prepare(initScript: string): Promise<void> {
    const { mysqld } = await provideTools(["mysqld"]);
    this.program = this.place.installed(mysqld);
    const script = this.place.file("first-mysql/init.sql", initScript);
    const data = join(this.place.folder("first-mysql"), "data");
    const first = ["--initialize-insecure", `--init-file=${script}`, `--datadir=${data}`];
    execFileSync(this.program, [...serverOptions, ...first], { stdio: "pipe", ...this.place.identity });
  }

  /** @returns the data folder of a new server */
  async emptyData(name: string): Promise<string> {
    const data = this.place.folder(`${name}/data`);
    await cp(join(this.place.folder("first-mysql"), "data"), data, { recursive: true });
    // Servers of one Vitess must differ in it.
    await rm(join(data, "auto.cnf"));
    this.place.own(data, true);
    return data;
  }

  /**
   * @param port of loopback, for clients that use no sockets
   * @param further options, e.g. `--ssl-cert=…`
   */
  async start(name: string, port?: number, further: readonly string[] = []): Promise<MySqlServer> {
    const data = await this.emptyData(name);
    const socket = join(this.place.folder(name), "socket");
    const tcp = port === undefined ? ["--skip-networking"] : ["--bind-address=127.0.0.1", `--port=${port}`];
    const network = [...tcp, "--mysqlx=OFF", `--socket=${socket}`];
    const start = () =>
      this.place.start(name, this.program, [...serverOptions, `--datadir=${data}`, ...network, ...further], () =>
        isListening(socket),
      );
    let running = await start();
    return new MySqlServer(socket, async (whileDown) => {
      await running.stop();
      await rm(socket, { force: true });
      await whileDown?.();
      running = await start();
    });
  }
}

export class MySqlServer {
  constructor(
    readonly socket: string,
    /** Ends all connections, as a crash does. */
    readonly restart: (whileDown?: () => Promise<unknown>) => Promise<void>,
  ) {}

  /** Behind the back of Vitess. */
  async query(query: string): Promise<RowDataPacket[]> {
    // A server listens before it has started, and answers only then.
    const connection = await createConnection({ socketPath: this.socket, user: "vt_dba", connectTimeout: 300_000 });
    try {
      const [rows] = await connection.query<RowDataPacket[]>(query);
      return rows;
    } finally {
      await connection.end();
    }
  }
}
