import { readFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../../../cli/rehearsal/shared/outcome";
import { freePort, isListening } from "../../../../cli/rehearsal/shared/ports";
import type { RunningProgram } from "../../../../cli/rehearsal/shared/processes";
import { agentEnvironment, signalServer, smallServer } from "../../../harness/mysql-agent";
import { provideTools, type ToolName } from "../../../harness/tools";
import { flags, loopback } from "../../../harness/vitess";
import type { DeclaredDatabase, DeclaredKeyspace } from "../../../harness/vitess-declared";
import { mountVolumes, operatorGatewayFlags, operatorTabletFlags } from "../../../harness/vitess-pods";
import { Workplace } from "../../../harness/workplace";
import type { EtcdService } from "./etcd-service";

/** One address for all, as a Service has. The path is relative, so it leads to the socket of each process' own zone. */
export const etcdAddress = "unix:../etcd.sock";
const topology = [
  "--topo-implementation=etcd2",
  `--topo-global-server-address=${etcdAddress}`,
  "--topo-global-root=/vitess/database/global",
];

/** The processes of one zone, with the planned flags and the operator's. */
export class Zone {
  gatewayPort = 0;
  private readonly place = new Workplace();
  private readonly data = this.place.folder("data");
  private readonly programs: RunningProgram[] = [];

  constructor(
    readonly cell: string,
    private readonly declared: DeclaredDatabase,
  ) {}

  /** @param peers the addresses at which the members reach each other, by their cells */
  async startEtcd(peers: ReadonlyMap<string, string>, service: EtcdService): Promise<void> {
    const port = await freePort();
    const args = flags({
      name: this.cell,
      "listen-client-urls": `http://127.0.0.1:${port}`,
      "advertise-client-urls": `http://127.0.0.1:${port}`,
      "listen-peer-urls": peers.get(this.cell) ?? "",
      "initial-advertise-peer-urls": peers.get(this.cell) ?? "",
      "initial-cluster": [...peers].map(([cell, address]) => `${cell}=${address}`).join(","),
    });
    await this.start("etcd", args, () => this.logOf("etcd").includes("ready to serve client requests"));
    service.members.set(this.cell, port);
    await service.listen(this.cell, join(this.place.root, "etcd.sock"));
  }

  async startTablet(keyspace: DeclaredKeyspace, uid: number): Promise<void> {
    const { place } = this;
    const variables = await agentEnvironment(place, this.data);
    variables.EXTRA_MY_CNF = place.file("extra.cnf", keyspace.configOverrides + smallServer);
    const agentSocket = join(place.root, "agent.sock");
    const ofAgent = flags({
      "tablet-uid": String(uid),
      "mysql-port": String(await freePort()),
      "bind-address": "127.0.0.1",
      "socket-file": agentSocket,
      "init-db-sql-file": place.file("init.sql", this.declared.initScript),
    });
    await this.start("mysqlctld", ofAgent, () => isListening(agentSocket), variables);

    const planned = flags(mountVolumes(place, "vttablet", keyspace));
    const own = flags({
      "tablet-path": `${this.cell}-${uid}`,
      "tablet-hostname": "127.0.0.1",
      "init-keyspace": keyspace.name,
      "init-db-name-override": keyspace.databaseName,
      "init-shard": "-",
      "init-tablet-type": "replica",
      "mysqlctl-socket": agentSocket,
    });
    const grpc = await freePort();
    const args = [...topology, ...loopback(await freePort(), grpc), ...operatorTabletFlags, ...own, ...planned];
    await this.start("vttablet", args, () => isListening(grpc), variables);
  }

  async startOrchestrator(keyspace: DeclaredKeyspace): Promise<void> {
    const port = await freePort();
    const args = [...topology, `--port=${port}`, "--bind-address=127.0.0.1", `--clusters-to-watch=${keyspace.name}/-`];
    await this.start("vtorc", args, () => isListening(port));
  }

  async startGateway(cells: readonly string[]): Promise<void> {
    this.gatewayPort = await freePort();
    const own = flags({
      cell: this.cell,
      cells_to_watch: cells.join(","),
      "mysql-server-port": String(this.gatewayPort),
      "mysql-server-bind-address": "127.0.0.1",
      "mysql-auth-server-static-file": this.place.file("users.json", this.declared.users),
      ...this.declared.gatewayFlags,
    });
    const args = [...topology, ...loopback(await freePort(), await freePort()), ...operatorGatewayFlags, ...own];
    await this.start("vtgate", args, () => isListening(this.gatewayPort));
  }

  /** Runs vtctldclient in this zone. @returns what it printed @throws if it fails */
  async control(...command: string[]): Promise<string> {
    const { vtctldclient } = await provideTools(["vtctldclient"]);
    const options = { cwd: this.place.folder("control"), env: this.place.environment("control") };
    const { code, output } = await run(vtctldclient, ["--server=internal", ...topology, ...command], options);
    if (code !== 0) throw new Error(`vtctldclient ${command.join(" ")} ended with ${code}: ${output}`);
    return output;
  }

  /** After SIGSTOP the zone is silent: its connections stay open, and nothing answers. */
  signal(signal: "SIGSTOP" | "SIGCONT"): void {
    signalServer(this.data, signal);
    for (const { pid } of this.programs) {
      if (pid !== undefined) process.kill(pid, signal);
    }
  }

  logOf(tool: ToolName): string {
    return readFileSync(join(this.place.root, `${tool}.log`), "utf8");
  }

  remove(): Promise<void> {
    signalServer(this.data, "SIGKILL");
    return this.place.remove();
  }

  private async start(
    tool: ToolName,
    args: string[],
    isReady: () => boolean | Promise<boolean>,
    variables?: Record<string, string>,
  ): Promise<void> {
    const tools = await provideTools([tool]);
    this.programs.push(await this.place.start(tool, this.place.program(tools[tool]), args, isReady, variables));
  }
}
