import { spawn } from "node:child_process";
import { once } from "node:events";
import { Bulkhead, ColumnType, DatabaseEngine, type Keyspace, ShardedDatabase } from "../../../../components";
import { IssuerKind } from "../../../../components/certificates/certificates";
import { ReshardStep, shardRanges } from "../../../../components/database/shards";
import type { VitessClusterArgs } from "../../../../components/database/vitess/vitess-cluster";
import { planProgram } from "../../../../plan/plan";
import { declaredDatabase } from "../../../../rehearsal/operators/vitess/declared";
import type { Outcome } from "../../../../rehearsal/shared/outcome";
import { Vitess } from "../../../harness/vitess";
import { documentedTables, serviceTables } from "../../kafka/databases";

export const keyspace = "shop";

/** Where tenants share no tables, its unique column needs a lookup table, which is sharded in another way. */
const orders = {
  name: "orders",
  columns: [
    { name: "id", type: ColumnType.Identifier },
    { name: "code", type: ColumnType.Identifier },
  ],
  primaryKey: ["id"],
  indexes: [{ columns: ["code"], isUnique: true }],
};

const program = (change: Partial<Keyspace>) => (): void => {
  const tables = [orders, ...documentedTables(), ...serviceTables];
  new ShardedDatabase("database", {
    ...{ engine: DatabaseEngine.Vitess, namespace: "database", clientsNamespace: "shop" },
    ...{ region: "us-east-1", regions: ["us-east-1"], protectData: false },
    keyspaces: [{ name: keyspace, shards: 2, tables, ...change }],
    clients: [{ service: keyspace, keyspace, replicas: 2, bulkhead: Bulkhead.Standard }],
    issuer: { kind: IssuerKind.ClusterIssuer, name: "stores" },
    vitess: {
      zones: ["us-east-1a", "us-east-1b", "us-east-1c"],
      backups: { bucket: "backups", region: "us-east-1", intervalHours: 6, retentionDays: 30 },
    },
  });
};

interface Container {
  command: [string, ...string[]];
  env: { name: string; value: string }[];
}

/** A Job's container while it runs. */
export interface RunningJob {
  readonly output: string;
  readonly hasEnded: boolean;
  /** With all its processes, and without warning. */
  kill(): void;
}

/** Takes two shards to four. It stands in for Pulumi and the operator, and runs the command that the planned Job has. */
export class Updates {
  private control = { CONTROL: "", PATH: "" };

  private constructor(
    readonly vitess: Vitess,
    private readonly settings: Partial<Keyspace>,
  ) {}

  static async of(settings: Partial<Keyspace>): Promise<Updates> {
    // The operator would restart the gateways with these flags at the first step.
    const { gatewayFlags } = await declaredDatabase(
      program({ ...settings, reshardTo: 4, reshardStep: ReshardStep.Copy }),
    );
    return new Updates(new Vitess({ ...(await declaredDatabase(program(settings))), gatewayFlags }), settings);
  }

  async start(): Promise<void> {
    await this.vitess.start();
    await this.vitess.migrate();
    this.control = await this.vitess.startControl();
  }

  /** Job and cluster change in the order of their dependency. @param meanwhile runs beside the Job */
  async take(reshardStep: ReshardStep, meanwhile?: (job: RunningJob) => Promise<void>): Promise<Outcome> {
    const declare = program({ ...this.settings, reshardTo: 4, reshardStep });
    const file = { config: {}, secrets: [] };
    const { resources } = await planProgram(() => Promise.resolve(declare()), "vitess", file, false);
    const job = resources.find(({ name }) => name === `database-reshard-${keyspace}-job`);
    const cluster = resources.find(({ name }) => name === "database-cluster");
    if (job === undefined || cluster === undefined) throw new Error("the plan lacks the Job or the cluster");
    const [planned] = (cluster.props.spec as VitessClusterArgs["spec"]).keyspaces;
    const shards = planned?.partitionings.flatMap(({ equal }) => shardRanges(equal.parts)) ?? [];
    const [container] = (job.props.spec as { template: { spec: { containers: [Container] } } }).template.spec
      .containers;
    // A resource is registered after those that it depends on.
    const isJobFirst = resources.indexOf(job) < resources.indexOf(cluster);
    if (!isJobFirst) await this.vitess.setShards(keyspace, shards);
    const outcome = await this.run(container, meanwhile);
    process.stderr.write(`--- ${reshardStep} ended with ${outcome.code}\n${outcome.output}`);
    if (isJobFirst && outcome.code === 0) await this.vitess.setShards(keyspace, shards);
    return outcome;
  }

  private async run({ command, env }: Container, meanwhile?: (job: RunningJob) => Promise<void>): Promise<Outcome> {
    const [file, ...args] = command;
    const variables = Object.fromEntries(env.map(({ name, value }) => [name, value]));
    const child = spawn(file, args, {
      env: { ...variables, ...this.control, HOME: this.control.PATH },
      detached: true,
    });
    const job = {
      output: "",
      hasEnded: false,
      kill: () => void (job.hasEnded || child.pid === undefined || process.kill(-child.pid, "SIGKILL")),
    };
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (job.output += String(text)));
    child.on("exit", () => (job.hasEnded = true));
    const closed = once(child, "close");
    const limit = setTimeout(job.kill, 240_000);
    try {
      await meanwhile?.(job);
      await closed;
    } catch (error) {
      job.kill();
      throw new Error(`The job printed:\n${job.output}`, { cause: error });
    } finally {
      clearTimeout(limit);
    }
    return { code: child.exitCode ?? 137, output: job.output };
  }
}
