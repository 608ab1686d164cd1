import { chmodSync, readFileSync, symlinkSync } from "node:fs";
import { basename, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { type Connection, type ConnectionOptions, createConnection } from "mysql2/promise";
import { freePort, isListening } from "../../cli/rehearsal/shared/ports";
import { shell } from "../../cli/rehearsal/cluster/nodes/engine-images";
import { provideTools } from "./tools";
import { CertificateAuthority } from "../../cli/rehearsal/shared/certificates";
import { run } from "../../cli/rehearsal/shared/outcome";
import type { RunningProgram } from "../../cli/rehearsal/shared/processes";
import type { DeclaredDatabase, DeclaredKeyspace } from "./vitess-declared";
import { MySqlServer, MySqlServers } from "./mysql";
import { Workplace } from "./workplace";
import { waitFor } from "../../cli/rehearsal/cluster/api/wait";
import { mountFiles, mountVolumes, operatorGatewayFlags, operatorTabletFlags, readMySqlOptions } from "./vitess-pods";
import { type ManagedMySql, startManagedMySql } from "./vitess-replica";

const cell = "cell";
const accounts = ["app", "dba", "allprivs", "filtered", "repl"] as const;

/** The variables by which a job finds vtctld and its client. */
export interface ControlVariables {
  CONTROL: string;
  TOPOLOGY: string;
  PATH: string;
}

/** A tablet that manages its MySQL. It may have become the primary. */
interface Replica {
  shard: string;
  uid: number;
  mysql: ManagedMySql;
  server: MySqlServer;
  /** Those that the stack doesn't declare. */
  flags: string[];
  tablet?: RunningProgram;
}

/**
 * Vitess with what a stack declares of it: a gateway, a tablet a shard, and etcd for what they know of each other. In the
 * place of the operator, which starts them in a cluster, stands this class; each shard starts with its primary only.
 */
export class Vitess {
  /** By `<keyspace>/<shard>`. */
  readonly servers = new Map<string, MySqlServer>();
  /** Ports of the tablets' metrics, by the same names. */
  readonly metricsPorts = new Map<string, number>();
  /** Whether servers start in the version of the older defaults. */
  isFormerVersion = false;
  private readonly place = new Workplace();
  private readonly authority = new CertificateAuthority(this.place.folder("certificates"));
  readonly stores = new MySqlServers(this.place);
  readonly tablets = new Map<string, RunningProgram>();
  /** The keyspace of each tablet, by the name of its folder. */
  private readonly tabletKeyspaces = new Map<string, string>();
  private readonly replicas: Replica[] = [];
  private controlServer?: { program: RunningProgram; start: () => Promise<RunningProgram>; address: string };
  private topologyAddress = "";
  private lastUid = 0;
  private topology: string[] = [];
  private control = "";
  private gateway?: RunningProgram;
  private gatewayPort = 0;

  /** @param bucket how vtctld and replicas reach the backups */
  constructor(
    private declared: DeclaredDatabase,
    private readonly bucket: { flags: string[]; environment: Record<string, string> } = { flags: [], environment: {} },
  ) {}

  async start(): Promise<void> {
    const { keyspaces, initScript } = this.declared;
    await Promise.all([this.stores.prepare(initScript), this.startTopology()]);
    for (const { name } of keyspaces) await this.controlled("CreateKeyspace", "--durability-policy", "none", name);
    await Promise.all(keyspaces.flatMap((keyspace) => keyspace.shards.map((each) => this.startShard(keyspace, each))));
    await this.startGateway();
  }

  /** In place of `start`: each shard has replicas, one of which must have each write. Also starts vtctld. */
  async startReplicated(tabletsPerShard: number): Promise<ControlVariables> {
    const { keyspaces, initScript } = this.declared;
    await Promise.all([this.stores.prepare(initScript), this.startTopology()]);
    const control = await this.startControl();
    for (const { name, shards } of keyspaces) {
      await this.vtctld("CreateKeyspace", "--durability-policy", "semi_sync", name);
      for (const path of shards.map((shard) => `${name}/${shard}`)) {
        for (let count = 0; count < tabletsPerShard; count += 1) await this.startReplica(path);
        await this.reparent(path);
      }
    }
    await this.startGateway();
    return control;
  }

  /** Restarts the servers from `startReplicated`, one tablet at a time. A primary comes last, and hands over first. MySQL keeps running. */
  async rollOut(declared: DeclaredDatabase): Promise<void> {
    this.declared = declared;
    await this.loseControl();
    for (const [path, primaryServer] of this.servers) {
      const ofShard = this.replicas.filter(({ shard }) => shard === path);
      const primary = ofShard.find(({ server }) => server === primaryServer)!;
      for (const replica of [...ofShard.filter((each) => each !== primary), primary]) {
        if (replica === primary) await this.reparent(path);
        await replica.tablet?.stop();
        await this.startTabletOf(replica);
        await this.awaitReplica(path);
      }
    }
    await this.gateway?.stop();
    await this.startGateway();
  }

  /** Makes a replica the shard's primary, as planned. */
  async reparent(path: string): Promise<void> {
    await this.vtctld("PlannedReparentShard", path);
    await this.findPrimary(path);
  }

  /** Kills the tablet and the MySQL of a primary from `startReplicated`. */
  async killPrimary(path: string): Promise<void> {
    const primary = this.replicas.find(({ server }) => server === this.servers.get(path))!;
    this.replicas.splice(this.replicas.indexOf(primary), 1);
    primary.mysql.kill();
    await primary.tablet?.stop();
  }

  /** Does what VTOrc and the operator do for a dead primary: promotes a replica, and replaces the tablet. */
  async failOver(path: string): Promise<void> {
    const dead = await this.primaryAlias(path);
    await this.vtctld("EmergencyReparentShard", path);
    await this.vtctld("DeleteTablets", "--allow-primary", dead);
    await this.findPrimary(path);
    await this.addReplica(path);
  }

  /** Creates the keyspaces that are new, without shards. Restarts the gateway at its address if its flags have changed. */
  async redeclare(declared: DeclaredDatabase): Promise<void> {
    const before = this.declared;
    this.declared = declared;
    const added = declared.keyspaces.filter(({ name }) => before.keyspaces.every((each) => each.name !== name));
    for (const { name } of added) await this.controlled("CreateKeyspace", "--durability-policy", "none", name);
    if (isDeepStrictEqual(before.gatewayFlags, declared.gatewayFlags)) return;
    await this.gateway?.stop();
    await this.startGateway();
  }

  /** Starts the shards that are missing, and removes the others. @throws if one of those serves */
  async setShards(name: string, shards: readonly string[]): Promise<void> {
    const keyspace = this.keyspace(name);
    const wanted = shards.map((shard) => `${name}/${shard}`);
    for (const [shard, tablet] of this.tablets) {
      if (!shard.startsWith(`${name}/`) || wanted.includes(shard)) continue;
      await this.controlled("DeleteShards", "--recursive", shard);
      await tablet.stop();
      await this.servers.get(shard)?.query("SHUTDOWN");
      for (const known of [this.tablets, this.servers, this.metricsPorts]) known.delete(shard);
    }
    const missing = shards.filter((shard) => !this.servers.has(`${name}/${shard}`));
    await Promise.all(missing.map((shard) => this.startShard(keyspace, shard)));
  }

  /** Starts vtctld, for jobs whose commands must outlive them. */
  async startControl(): Promise<ControlVariables> {
    const [web, grpc] = [await freePort(), await freePort()];
    const args = [
      ...this.topology,
      "--service-map=grpc-vtctl,grpc-vtctld",
      ...loopback(web, grpc),
      ...this.bucket.flags,
    ];
    const isReady = () => isListening(grpc);
    const start = async () =>
      this.place.start("vtctld", await this.program("vtctld"), args, isReady, this.bucket.environment);
    this.controlServer = { program: await start(), start, address: `127.0.0.1:${grpc}` };
    // Only the programs that these jobs may call.
    const folder = this.place.folder(`path-${grpc}`);
    symlinkSync(this.control, join(folder, "vtctldclient"));
    const ofReleasedScripts = ["/usr/bin/base64", "/usr/bin/curl"];
    for (const path of [...Object.values(shell), ...ofReleasedScripts, "/usr/bin/cp", process.execPath])
      symlinkSync(path, join(folder, basename(path)));
    return { CONTROL: this.controlServer.address, TOPOLOGY: this.topologyAddress, PATH: folder };
  }

  /** Kills vtctld without warning, and starts another at its address. */
  async loseControl(): Promise<void> {
    if (this.controlServer === undefined) throw new Error("vtctld doesn't run");
    await this.controlServer.program.stop();
    this.controlServer.program = await this.controlServer.start();
  }

  /** A command of vtctldclient, by the running vtctld. @returns what it printed @throws if it fails */
  async vtctld(...command: string[]): Promise<string> {
    const { code, output } = await run(this.control, [`--server=${this.controlServer?.address}`, ...command]);
    if (code !== 0) throw new Error(`vtctldclient ${command.join(" ")} ended with ${code}: ${output}`);
    return output;
  }

  /** Starts a replica that can take backups, and waits until it has caught up. @param path `<keyspace>/<shard>` */
  async addReplica(
    path: string,
    further: string[] = [],
  ): Promise<{ alias: string; server: MySqlServer; log: () => string }> {
    const { uid, server } = await this.startReplica(path, further);
    await this.awaitReplica(path);
    const alias = `${cell}-${String(uid).padStart(10, "0")}`;
    return { alias, server, log: () => readFileSync(join(this.place.root, `vttablet-${uid}.log`), "utf8") };
  }

  /** Waits until the shard's replicas have what its primary has now. */
  async awaitReplica(path: string): Promise<void> {
    const primary = this.servers.get(path);
    const [position] = (await primary?.query("SELECT @@gtid_executed AS done")) ?? [];
    const query = `SELECT 1 FROM DUAL WHERE GTID_SUBSET('${position?.done}', @@gtid_executed)`;
    for (const { server } of this.replicas.filter((each) => each.shard === path && each.server !== primary)) {
      const isThere = async () =>
        (await server.query("SHOW REPLICA STATUS"))[0]?.Replica_IO_Running === "Yes" &&
        (await server.query(query)).length > 0;
      await waitFor("a replica", () => isThere().catch(() => false), 400);
    }
  }

  /** Runs the stack's migration job; gives what it printed. @throws if it fails */
  async migrate({ script, variables, files } = this.declared.migration): Promise<string> {
    for (const [name, text] of Object.entries(files)) this.place.file(`content/${name}`, text);
    // Without a vtctld the client needs the address of the topology.
    const topology = this.controlServer === undefined ? this.topology : [];
    const client = `#!/bin/sh\nexec "${this.control}" ${topology.join(" ")} "$@"\n`;
    chmodSync(this.place.file("content/vtctldclient", client), 0o755);
    const folder = join(this.place.root, "content");
    const mounts = { HOME: folder, CONTENT: folder, PROGRAMS: folder, TOOLS: folder };
    const env = { ...variables, ...mounts, PATH: process.env.PATH, CONTROL: this.controlServer?.address ?? "internal" };
    const { code, output } = await run("/bin/sh", ["-ceu", script], { env });
    if (code !== 0) throw new Error(`the migration ended with ${code}: ${output}`);
    return output;
  }

  /** Updates the mounted files of a keyspace's tablets, as the kubelet does after a change of a ConfigMap. */
  remount(keyspace: DeclaredKeyspace): void {
    for (const [name, keyspaceName] of this.tabletKeyspaces) {
      if (keyspaceName === keyspace.name) mountVolumes(this.place, name, keyspace);
    }
  }

  /** @param database e.g. `shop`, `shop:-80`, `shop@replica` */
  connect(user: string, database: string, options: { password?: string; isPlain?: boolean } = {}): Promise<Connection> {
    return createConnection(this.login(user, database, options));
  }

  login(user: string, database: string, options: { password?: string; isPlain?: boolean } = {}): ConnectionOptions {
    const users = JSON.parse(this.declared.users) as Record<string, { Password: string }[]>;
    return {
      host: "127.0.0.1",
      port: this.gatewayPort,
      user,
      password: options.password ?? users[user]?.[0]?.Password ?? "",
      database,
      ssl: options.isPlain === true ? undefined : { ca: this.authority.certificate, minVersion: "TLSv1.2" },
    };
  }

  /** Where services reach it, and the authority of its certificate. */
  get address(): { host: string; port: number; certificateAuthority: string } {
    return { host: "127.0.0.1", port: this.gatewayPort, certificateAuthority: this.authority.certificate };
  }

  remove(): Promise<void> {
    for (const { mysql } of this.replicas) mysql.kill();
    return this.place.remove();
  }

  private keyspace(name: string): DeclaredKeyspace {
    const keyspace = this.declared.keyspaces.find((each) => each.name === name);
    if (keyspace === undefined) throw new Error(`there is no keyspace ${name}`);
    return keyspace;
  }

  private async startTopology(): Promise<void> {
    const { etcd, vtctldclient } = await provideTools(["etcd", "vtctldclient"]);
    const [clients, peers] = [await freePort(), await freePort()];
    const urls = { client: `http://127.0.0.1:${clients}`, peer: `http://127.0.0.1:${peers}` };
    const args = [
      "--data-dir=data",
      `--listen-client-urls=${urls.client}`,
      `--advertise-client-urls=${urls.client}`,
      `--listen-peer-urls=${urls.peer}`,
      `--initial-advertise-peer-urls=${urls.peer}`,
      `--initial-cluster=default=${urls.peer}`,
    ];
    await this.place.start("etcd", this.place.program(etcd), args, () => isListening(clients));
    const address = `127.0.0.1:${clients}`;
    this.control = vtctldclient;
    this.topologyAddress = address;
    this.topology = [
      "--topo-implementation=etcd2",
      `--topo-global-server-address=${address}`,
      "--topo-global-root=/vitess/database/global",
    ];
    await this.controlled("AddCellInfo", "--root", `/vitess/${cell}`, "--server-address", address, cell);
  }

  private async startShard(keyspace: DeclaredKeyspace, shard: string): Promise<void> {
    const uid = (this.lastUid += 100);
    const podOptions = await readMySqlOptions(keyspace);
    // Vitess starts MySQL read-only, and an unmanaged tablet doesn't change that.
    const options = [...podOptions, `server-id=${uid}`, "super-read-only=OFF"].map((option) => `--${option}`);
    const server = await this.stores.start(`mysql-${uid}`, await freePort(), options);
    this.servers.set(`${keyspace.name}/${shard}`, server);
    await server.query(`CREATE DATABASE \`${keyspace.databaseName}\``);
    // The operator's tablets have a server of their own, whose start and replication they see to.
    const { tablet, web } = await this.startTablet(keyspace, shard, uid, [
      "--unmanaged",
      `--db-socket=${server.socket}`,
    ]);
    this.tablets.set(`${keyspace.name}/${shard}`, tablet);
    this.metricsPorts.set(`${keyspace.name}/${shard}`, web);
    await this.controlled("TabletExternallyReparented", `${cell}-${uid}`);
  }

  private async startReplica(path: string, further: string[] = []): Promise<Replica> {
    const uid = (this.lastUid += 100);
    const [name = ""] = path.split("/");
    const podOptions = await readMySqlOptions(this.keyspace(name));
    const mysql = await startManagedMySql(this.place, this.stores, uid, podOptions);
    const server = new MySqlServer(mysql.socket, () => Promise.reject(new Error("only its tablet restarts it")));
    const flags = [...mysql.flags, ...this.bucket.flags, ...further];
    const replica: Replica = { shard: path, uid, mysql, server, flags };
    this.replicas.push(replica);
    await this.startTabletOf(replica);
    return replica;
  }

  private async startTabletOf(replica: Replica): Promise<void> {
    const { uid, mysql, flags } = replica;
    const [name = "", shard = ""] = replica.shard.split("/");
    const variables = { ...mysql.environment, ...this.bucket.environment };
    const { tablet } = await this.startTablet(this.keyspace(name), shard, uid, flags, variables);
    replica.tablet = tablet;
  }

  private async program(name: "vtctld" | "vtgate" | "vttablet"): Promise<string> {
    const tool = this.isFormerVersion ? (`former-${name}` as const) : name;
    const tools = await provideTools([tool]);
    return this.place.program(tools[tool]);
  }

  private async primaryAlias(path: string): Promise<string> {
    const { shard } = JSON.parse(await this.vtctld("GetShard", path));
    return `${cell}-${shard.primary_alias.uid}`;
  }

  private async findPrimary(path: string): Promise<void> {
    const alias = await this.primaryAlias(path);
    this.servers.set(path, this.replicas.find(({ uid }) => alias === `${cell}-${uid}`)!.server);
  }

  private async startTablet(
    keyspace: DeclaredKeyspace,
    shard: string,
    uid: number,
    further: string[],
    variables: Record<string, string> = {},
  ): Promise<{ tablet: RunningProgram; web: number }> {
    const vttablet = await this.program("vttablet");
    const [web, grpc] = [await freePort(), await freePort()];
    const name = `vttablet-${uid}`;
    this.tabletKeyspaces.set(name, keyspace.name);
    const noPasswords = Object.fromEntries(accounts.map((account) => [`vt_${account}`, [""]]));
    const args = [
      ...this.topology,
      `--tablet-path=${cell}-${uid}`,
      `--init-keyspace=${keyspace.name}`,
      `--init-shard=${shard}`,
      "--init-tablet-type=replica",
      `--init-db-name-override=${keyspace.databaseName}`,
      ...operatorTabletFlags,
      ...loopback(web, grpc),
      "--tablet-hostname=127.0.0.1",
      ...further,
      ...accounts.map((account) => `--db-${account}-user=vt_${account}`),
      `--db-credentials-file=${this.place.file(`${name}/credentials.json`, JSON.stringify(noPasswords))}`,
      ...flags(mountVolumes(this.place, name, keyspace)),
    ];
    const isReady = () => isListening(grpc);
    return { tablet: await this.place.start(name, vttablet, args, isReady, variables), web };
  }

  private async startGateway(): Promise<void> {
    const vtgate = await this.program("vtgate");
    const web = await freePort();
    const grpc = await freePort();
    const mysql = this.gatewayPort || (await freePort());
    const { certificate, key } = this.authority.issue("IP:127.0.0.1");
    const usersVolume = mountFiles(this.place, "vtgate/users", { "users.json": this.declared.users });
    const tlsVolume = mountFiles(this.place, "vtgate/tls", { "tls.crt": certificate, "tls.key": key });
    const args = [
      ...this.topology,
      `--cell=${cell}`,
      `--cells_to_watch=${cell}`,
      ...operatorGatewayFlags,
      ...loopback(web, grpc),
      `--mysql-server-port=${mysql}`,
      "--mysql-server-bind-address=127.0.0.1",
      `--mysql-auth-server-static-file=${usersVolume}/users.json`,
      "--mysql-server-require-secure-transport",
      `--mysql-server-ssl-cert=${tlsVolume}/tls.crt`,
      `--mysql-server-ssl-key=${tlsVolume}/tls.key`,
      ...flags(this.declared.gatewayFlags),
    ];
    this.gateway = await this.place.start("vtgate", vtgate, args, () => isListening(mysql));
    this.gatewayPort = mysql;
  }

  private async controlled(...command: string[]): Promise<void> {
    const argv = ["--server=internal", ...this.topology, ...command];
    const { code, output } = await run(this.control, argv, { env: this.place.environment("control") });
    if (code !== 0) throw new Error(`vtctldclient ${command.join(" ")} ended with ${code}: ${output}`);
  }
}

export function loopback(web: number, grpc: number): string[] {
  const address = ["--bind-address=127.0.0.1", "--grpc-bind-address=127.0.0.1"];
  return [`--port=${web}`, `--grpc-port=${grpc}`, ...address];
}

export function flags(given: Record<string, string>): string[] {
  return Object.entries(given).map(([flag, value]) => `--${flag}=${value}`);
}
