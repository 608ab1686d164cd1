import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { buildSync } from "esbuild";
import {
  Bulkhead,
  ColumnType,
  DatabaseEngine,
  type Keyspace,
  ShardedDatabase,
  type ShardedDatabaseArgs,
} from "../../../../components";
import { IssuerKind } from "../../../../components/certificates/certificates";
import { programFile } from "../../../../components/database/program-bundle";
import { ReshardStep, shardRanges } from "../../../../components/database/shards";
import type { VitessClusterArgs } from "../../../../components/database/vitess/vitess-cluster";
import { type PlannedResource, planProgram } from "../../../../cli/plan/plan";
import { declaredDatabase } from "../../../harness/vitess-declared";
import type { Outcome } from "../../../../cli/rehearsal/shared/outcome";
import { type ControlVariables, Vitess } from "../../../harness/vitess";
import { documentedTables, serviceTables } from "../../kafka/databases";
import { Bucket } from "./bucket";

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

/** For the migration, which compares tables during a resharding. */
const allTypes = {
  name: "all_types",
  columns: Object.values(ColumnType).flatMap((type, index) => [
    { name: `required_${index}`, type },
    { name: `optional_${index}`, type, isNullable: true },
  ]),
  primaryKey: ["required_0"],
  indexes: [{ columns: ["optional_0", "required_0"] }],
};

const recordings = join(__dirname, "../../../components/database/programs/recorded");

const program =
  (bucket: Bucket, change: Partial<Keyspace>, further: Partial<ShardedDatabaseArgs> = {}) =>
  (): void => {
    const tables = [orders, allTypes, ...documentedTables(), ...serviceTables];
    new ShardedDatabase("database", {
      ...{ engine: DatabaseEngine.Vitess, namespace: "database", clientsNamespace: "shop" },
      ...{ region: "us-east-1", regions: ["us-east-1"], protectData: false },
      keyspaces: [{ name: keyspace, shards: 2, tables, ...change }],
      clients: [{ service: keyspace, keyspace, replicas: 2, bulkhead: Bulkhead.Standard }],
      issuer: { kind: IssuerKind.ClusterIssuer, name: "stores" },
      vitess: {
        zones: ["us-east-1a", "us-east-1b", "us-east-1c"],
        backups: bucket.settings,
      },
      ...further,
    });
  };

export interface Container {
  command: [string, ...string[]];
  args?: string[];
  env: { name: string; value: string }[];
}

/** A Job's container while it runs. */
export interface RunningJob {
  readonly output: string;
  readonly hasEnded: boolean;
  /** With all its processes, and without warning. */
  kill(): void;
}

export async function printed(job: RunningJob, text: string): Promise<void> {
  while (!job.hasEnded && !job.output.includes(text)) await sleep(2);
}

export interface RunOptions {
  /** With `RECORD=true` the program's calls are saved under this name, for the tests that make each of them fail. */
  recordAs?: string;
  /** Replaces that of the last container. */
  script?: string;
  /** Runs beside the last container. */
  meanwhile?: (job: RunningJob) => Promise<unknown>;
  /** Replace those of the plan. */
  variables?: Record<string, string>;
}

interface JobSpec {
  jobTemplate?: { spec: JobSpec };
  template: { spec: { initContainers: Container[]; containers: Container[] } };
}

export function containersIn(resources: PlannedResource[], name: string): Container[] {
  const spec = resources.find((each) => each.name === name && each.type.endsWith("Job"))?.props.spec as
    | JobSpec
    | undefined;
  if (spec === undefined) throw new Error(`the plan lacks ${name}`);
  const pod = (spec.jobTemplate?.spec ?? spec).template.spec;
  return [...pod.initContainers, ...pod.containers];
}

async function withPrimaries(vitess: Vitess): Promise<ControlVariables> {
  await vitess.start();
  return vitess.startControl();
}

/** Stands in for Pulumi and the operator, and runs the commands that the planned Jobs have. Reshardings go from two shards to four. */
export class Updates {
  private constructor(
    readonly vitess: Vitess,
    readonly bucket: Bucket,
    private readonly settings: Partial<Keyspace>,
    private readonly further: Partial<ShardedDatabaseArgs>,
    readonly control: ControlVariables,
  ) {}

  static async start(
    settings: Partial<Keyspace>,
    further: Partial<ShardedDatabaseArgs> = {},
    start = withPrimaries,
  ): Promise<Updates> {
    const bucket = new Bucket();
    let vitess: Vitess | undefined;
    try {
      await bucket.start();
      // The operator would restart the gateways with these flags at the first step.
      const { gatewayFlags } = await declaredDatabase(
        program(bucket, { ...settings, reshardTo: 4, reshardStep: ReshardStep.Copy }, further),
      );
      vitess = new Vitess({ ...(await declaredDatabase(program(bucket, settings, further))), gatewayFlags }, bucket);
      const control = await start(vitess);
      symlinkSync(bucket.client, join(control.PATH, "aws"));
      mkdirSync(join(control.PATH, "tools"));
      const updates = new Updates(vitess, bucket, settings, further, control);
      expect(await updates.migrate({})).toEqual({ code: 0, output: expect.any(String) });
      return updates;
    } catch (error) {
      await Promise.all([vitess?.remove(), bucket.remove()]);
      throw error;
    }
  }

  async remove(): Promise<void> {
    await Promise.all([this.vitess.remove(), this.bucket.remove()]);
  }

  /** Job and cluster change in the order of their dependency. */
  async take(reshardStep: ReshardStep, options?: RunOptions): Promise<Outcome> {
    const resources = await this.plan({ reshardTo: 4, reshardStep });
    const job = `database-reshard-${keyspace}-job`;
    const cluster = resources.find(({ name }) => name === "database-cluster");
    if (cluster === undefined) throw new Error("the plan lacks the cluster");
    const [planned] = (cluster.props.spec as VitessClusterArgs["spec"]).keyspaces;
    const shards = planned?.partitionings.flatMap(({ equal }) => shardRanges(equal.parts)) ?? [];
    // A resource is registered after those that it depends on.
    const isJobFirst = resources.findIndex(({ name }) => name === job) < resources.indexOf(cluster);
    if (!isJobFirst) await this.vitess.setShards(keyspace, shards);
    const outcome = await this.run(containersIn(resources, job), options);
    process.stderr.write(`--- ${reshardStep} ended with ${outcome.code}\n${outcome.output}`);
    if (isJobFirst && outcome.code === 0) await this.vitess.setShards(keyspace, shards);
    return outcome;
  }

  async migrate(change: Partial<Keyspace>): Promise<Outcome> {
    return this.run(containersIn(await this.plan(change), "database-migration-job"));
  }

  /** Of a Job or a CronJob, the init containers first. */
  async containersOf(name: string, further?: Partial<ShardedDatabaseArgs>): Promise<Container[]> {
    return containersIn(await this.plan({}, further), name);
  }

  /** One after another, as in a pod. */
  async run([first, ...rest]: Container[], options: RunOptions = {}): Promise<Outcome> {
    if (first === undefined) throw new Error("there is no container");
    if (rest.length === 0) return this.runOne(first, options);
    const outcome = await this.runOne(first, { variables: options.variables, recordAs: options.recordAs });
    return outcome.code === 0 ? this.run(rest, options) : outcome;
  }

  async plan(change: Partial<Keyspace>, further?: Partial<ShardedDatabaseArgs>): Promise<PlannedResource[]> {
    const declare = program(this.bucket, { ...this.settings, ...change }, { ...this.further, ...further });
    const file = { config: {}, secrets: [] };
    const { resources } = await planProgram(() => Promise.resolve(declare()), "vitess", file, false);
    const mounted = resources.filter(({ name }) => ["database-programs", "database-migration-content"].includes(name));
    const files = mounted.flatMap(({ props }) => Object.entries(props.data as Record<string, string>));
    for (const [name, text] of files) writeFileSync(join(this.control.PATH, name), text);
    return resources;
  }

  /** Variables with the folders that a pod would mount. */
  private mounts(recordAs?: string): Record<string, string> {
    const folder = this.control.PATH;
    const mounts = { HOME: folder, CONTENT: folder, PROGRAMS: folder, TOOLS: join(folder, "tools") };
    if (recordAs === undefined || process.env.RECORD !== "true") return mounts;
    const recorder = join(folder, "recorder");
    const outfile = join(recorder, programFile);
    buildSync({ entryPoints: [join(__dirname, "recorder.ts")], outfile, bundle: true, platform: "node" });
    return { ...mounts, PROGRAMS: recorder, RECORDING: join(recordings, `${recordAs}.json`) };
  }

  private async runOne({ command, env }: Container, options: RunOptions): Promise<Outcome> {
    const { meanwhile, variables, recordAs, script } = options;
    const [file, ...args] = command;
    if (script !== undefined) args.splice(-1, 1, script);
    const planned = Object.fromEntries(env.map(({ name, value }) => [name, value]));
    const child = spawn(file, args, {
      env: { ...planned, ...this.control, ...this.bucket.environment, ...this.mounts(recordAs), ...variables },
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
    const limit = setTimeout(job.kill, 1_200_000);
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
