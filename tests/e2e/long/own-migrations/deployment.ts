import type { Connection } from "mysql2/promise";
import type { PlannedResource } from "../../../../cli/plan/plan";
import type { Outcome } from "../../../../cli/rehearsal/shared/outcome";
import { Bulkhead, ColumnType, type Keyspace, type ShardedDatabaseArgs } from "../../../../components";
import { caFile } from "../../../../components/database/engine";
import { shardRanges } from "../../../../components/database/shards";
import { gatewayHost, gatewayPort } from "../../../../components/database/vitess/objects";
import type { VitessClusterArgs } from "../../../../components/database/vitess/vitess-cluster";
import { isObject } from "../../../../examples/shop/run/objects";
import type { Vitess } from "../../../harness/vitess";
import { databaseIn } from "../../../harness/vitess-declared";
import { Workplace } from "../../../harness/workplace";
import { containersIn, type RunOptions, Updates } from "../resharding/updates";

const ledger = { name: "ledger", columns: [{ name: "id", type: ColumnType.Integer }], primaryKey: ["id"] };

/** Each has one service of the same name. The first one's tables are declared, and Vitess takes it for statements without a table. */
function databaseWith(app: Partial<Keyspace>, hasNeighbours: boolean): Partial<ShardedDatabaseArgs> {
  const all = [
    { name: "accounts", tables: [ledger] },
    { name: "app", ownMigrations: true, tables: [ledger], ...app },
    { name: "forge", ownMigrations: true, tables: [] },
    { name: "tools", ownMigrations: true, tables: [] },
  ];
  const keyspaces = all.filter(({ name }) => hasNeighbours || name === "app");
  const clients = keyspaces.map(({ name }) => ({
    service: name,
    keyspace: name,
    replicas: 2,
    bulkhead: Bulkhead.Standard,
  }));
  return { keyspaces, clients };
}

const movingJobs = ["database-move-tables-job", "database-reshard-app-sharded-job"];

/** A database with keyspaces of applications. It stands in for Pulumi and the operator when the keyspace `app` is edited. */
export class Deployment {
  readonly vitess: Vitess;
  readonly place = new Workplace();
  private resources: PlannedResource[] = [];

  private constructor(
    readonly updates: Updates,
    private readonly hasNeighbours: boolean,
  ) {
    this.vitess = updates.vitess;
  }

  static async start(): Promise<Deployment> {
    const deployment = new Deployment(await Updates.start({}, databaseWith({}, true)), true);
    await deployment.update({});
    return deployment;
  }

  /** Only the keyspace `app`. Each shard has a primary and two replicas. Updates can't add or remove shards. */
  static async startReplicated(app: Partial<Keyspace>): Promise<Deployment> {
    const updates = await Updates.start({}, databaseWith(app, false), (vitess) => vitess.startReplicated(3));
    const deployment = new Deployment(updates, false);
    await deployment.update(app);
    return deployment;
  }

  /** Changes the cluster and runs the Jobs that move rows, in the order of the plan. Ends at the first that fails. */
  async update(app: Partial<Keyspace>, options?: RunOptions): Promise<Outcome> {
    this.resources = await this.updates.plan({}, databaseWith(app, this.hasNeighbours));
    let output = "";
    for (const { name, props } of this.resources) {
      if (name === "database-cluster") await this.changeCluster(props.spec as VitessClusterArgs["spec"]);
      if (!movingJobs.includes(name)) continue;
      const outcome = await this.updates.run(containersIn(this.resources, name), options);
      process.stderr.write(`--- ${name} ended with ${outcome.code}\n${outcome.output}`);
      output += outcome.output;
      if (outcome.code !== 0) return { code: outcome.code, output };
    }
    return { code: 0, output };
  }

  private async changeCluster({ keyspaces }: VitessClusterArgs["spec"]): Promise<void> {
    await this.vitess.redeclare(databaseIn(this.resources.map(({ props }) => props).filter(isObject)));
    for (const { name, partitionings } of keyspaces) {
      const shards = partitionings.flatMap(({ equal }) => shardRanges(equal.parts));
      await this.vitess.setShards(name, shards);
    }
  }

  /** The planned variables of a service. Only the gateway's address and the path of its CA differ from a pod's. */
  variablesOf(service: string): { DATABASE_URL: string; JDBC_DATABASE_URL: string; DATABASE_CA_FILE: string } {
    const { host, port, certificateAuthority } = this.vitess.address;
    const authority = this.place.file("ca.crt", certificateAuthority);
    const secret = this.resources.find(
      ({ name, type }) => name === `database-password-${service}` && type.endsWith(":Secret"),
    );
    const values = secret?.props.stringData as Record<string, string>;
    const local = (url = ""): string =>
      url.replace(`${gatewayHost("database")}:${gatewayPort}`, `${host}:${port}`).replace(caFile, authority);
    return {
      DATABASE_URL: local(values.url),
      JDBC_DATABASE_URL: local(values["jdbc-url"]),
      DATABASE_CA_FILE: authority,
    };
  }

  /** Runs statements in one session. Returns the rows of the last. */
  async query(service: string, ...statements: string[]): Promise<Record<string, unknown>[]> {
    const connection: Connection = await this.vitess.connect(service, service);
    try {
      let rows: unknown;
      for (const statement of statements) [rows] = await connection.query(statement);
      return rows as Record<string, unknown>[];
    } finally {
      connection.destroy();
    }
  }

  /** Takes a backup of each shard, on a new replica. */
  async backUp(keyspace: string, shards: number): Promise<void> {
    for (const shard of shardRanges(shards)) {
      await this.vitess.addReplica(`${keyspace}/${shard}`);
      await this.vitess.vtctld("BackupShard", `${keyspace}/${shard}`);
    }
  }

  containersOf(name: string): ReturnType<typeof containersIn> {
    return containersIn(this.resources, name);
  }

  async remove(): Promise<void> {
    await Promise.all([this.updates.remove(), this.place.remove()]);
  }
}
