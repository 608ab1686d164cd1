import { parseArgs } from "node:util";
import type { Cluster, GlobalDatabase } from "./aurora";
import type { Bed } from "./bed";
import type { Region } from "./region";

const text = { type: "string" } as const;
const options = {
  "allow-data-loss": { type: "boolean" },
  database: text,
  "db-cluster-identifier": text,
  filters: text,
  "format-records-as": text,
  "global-cluster-identifier": text,
  output: text,
  query: text,
  region: text,
  "resource-arn": text,
  "secret-arn": text,
  sql: text,
  "target-db-cluster-identifier": text,
} as const;

type Options = ReturnType<typeof parseArgs<{ options: typeof options }>>["values"];

interface Secret {
  namePrefix: string;
  replicas?: { region: string }[];
}

/** Stands in for the `aws` command, as far as the runbook uses it. It knows only one region's resources, and fails in a lost one. */
export class Aws {
  private readonly region: Region;

  /** @param awsRegion as in AWS_REGION */
  constructor(
    private readonly bed: Bed,
    private readonly awsRegion: string,
  ) {
    const region = bed.regions.find(({ planned }) => planned.services[0]?.variables.AWS_REGION === awsRegion);
    if (region?.gateway === undefined) throw new Error(`Could not connect to the endpoint in "${awsRegion}".`);
    this.region = region;
  }

  /** @returns what it prints */
  async run(args: string[]): Promise<string> {
    const { positionals, values } = parseArgs({ args, options, allowPositionals: true });
    const { region = this.awsRegion } = values;
    if (region !== this.awsRegion) return new Aws(this.bed, region).run(args);
    let result: unknown = await this.answer(positionals.join(" "), values);
    for (const key of values.query?.match(/\w+/g) ?? [])
      result = (result as Record<string, unknown> | undefined)?.[key];
    return values.output === "text" ? String(result ?? "None") : JSON.stringify(result);
  }

  private async answer(command: string, values: Options): Promise<object> {
    switch (command) {
      case "rds describe-db-clusters": {
        const { identifier } = this.clusterAt(this.arnOf(`cluster:${values["db-cluster-identifier"]}`));
        return { DBClusters: [{ DBClusterArn: this.arnOf(`cluster:${identifier}`) }] };
      }
      case "rds failover-global-cluster":
        if (values["allow-data-loss"] !== true) throw new Error("Without --allow-data-loss it is a switchover.");
        await this.databaseOf(values).failOver();
        return {};
      case "rds switchover-global-cluster":
        await this.switchOver(values);
        return {};
      case "secretsmanager list-secrets": {
        const prefix = /^Key=name,Values=(.+)$/.exec(values.filters ?? "")?.[1] ?? "";
        const names = this.secrets.filter((name) => name.startsWith(prefix));
        return { SecretList: names.map((name) => ({ ARN: this.arnOf(`secret:${name}`) })) };
      }
      case "rds-data execute-statement":
        return this.execute(values);
      default:
        throw new Error(`The bed has nothing in place of aws ${command}.`);
    }
  }

  /** The request goes to the primary's region, and the target's ARN names the other one. */
  private async switchOver(values: Options): Promise<void> {
    const targetRegion = values["target-db-cluster-identifier"]?.split(":")[3] ?? "";
    const database = new Aws(this.bed, targetRegion).databaseOf(values);
    const hasPrimary = this.region.clusters.includes(database.primary);
    if (!hasPrimary) throw new Error(`The primary of ${database.identifier} is not in ${this.awsRegion}.`);
    await database.switchOver();
  }

  /** The Data API needs a writer, and the password of that Global Database. */
  private async execute(values: Options): Promise<object> {
    const cluster = this.clusterAt(values["resource-arn"]);
    const database = this.bed.databases.find(({ primary }) => primary === cluster);
    if (database === undefined) throw new Error(`${cluster.identifier} has no writer.`);
    const own = this.secrets.filter((name) => database.clusters.some(({ identifier }) => name.startsWith(identifier)));
    const hasPassword = own.some((name) => this.arnOf(`secret:${name}`) === values["secret-arn"]);
    if (!hasPassword) throw new Error(`${values["secret-arn"]} is no Secret of ${database.identifier} in this region.`);
    const rows = await cluster.main.query(String(values.sql), values.database);
    return { formattedRecords: JSON.stringify(rows) };
  }

  /** Names of the region's planned Secrets, and of those that are replicated into it. */
  private get secrets(): string[] {
    const isReplicated = ({ replicas = [] }: Secret) => replicas.some(({ region }) => region === this.awsRegion);
    const secrets = this.bed.regions.flatMap((region) =>
      region.planned
        .all<Secret>("secretsmanager/secret:Secret")
        .filter((each) => region === this.region || isReplicated(each)),
    );
    return secrets.map(({ namePrefix }) => namePrefix);
  }

  private databaseOf(values: Options): GlobalDatabase {
    const target = this.clusterAt(values["target-db-cluster-identifier"]);
    const database = this.bed.databases.find(({ identifier }) => identifier === values["global-cluster-identifier"]);
    if (database?.secondary === target) return database;
    throw new Error(`${target.identifier} is no secondary cluster of ${values["global-cluster-identifier"]}.`);
  }

  private clusterAt(arn: string | undefined): Cluster {
    const cluster = this.region.clusters.find(({ identifier }) => this.arnOf(`cluster:${identifier}`) === arn);
    if (cluster === undefined) throw new Error(`There is no ${arn} in ${this.awsRegion}.`);
    return cluster;
  }

  private arnOf(resource: string): string {
    const service = resource.startsWith("secret:") ? "secretsmanager" : "rds";
    return `arn:aws:${service}:${this.awsRegion}:123456789012:${resource}`;
  }
}
