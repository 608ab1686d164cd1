import * as pulumi from "@pulumi/pulumi";
import type { RegionDatabase } from "../builder/database";
import type { DatabaseModel } from "../builder/model";
import type { Region } from "../builder/region";
import type { DataNamespace } from "../data/data-namespace";
import { type BackupArgs, backupDefaults, type BucketKey } from "../database/backups";
import { DatabaseEngine } from "../database/capabilities";
import { completed, type ShardedDatabaseArgs } from "../database/database-args";
import type { Keyspace } from "../database/engine";
import { engineFacts } from "../database/engines";
import type { ShardedDatabase } from "../database/sharded-database";
import type { TableDefinition } from "../database/tables";
import type { VitessSettings } from "../database/vitess/settings";
import { etcdMembers } from "../database/vitess/topology";
import { entityTable } from "../entities/expansion";
import { Egress } from "../service/egress";
import type { Size } from "../service/size";
import { applyDefaults, type ArgumentProblem } from "../shared/arguments";
import type { Defaults } from "../shared/dated-defaults";
import { isPending } from "../shared/inputs";
import type { WithLiterals } from "../shared/literals";
import type { DeclaredService } from "./declarations";
import { MeshComponent } from "./member";
import type { StoreArgs } from "./mesh";
import { argumentNames } from "./argument-names";
import { ownArguments } from "./own-arguments";
import { present } from "./present";
import { inMesh, nameProblems, relationsOf } from "./relations";
import { assertRequired } from "./required";
import type { DatabaseUse, Use } from "./uses";
import {
  auroraSettings,
  type DatabaseAurora,
  nightOf,
  rdsIdentifier,
  type RegionOfStore,
  soleWriter,
  spansRegions,
} from "../builder/aws/stores";
import type { RdsPostgresArgs } from "../database/postgres/rds/rds-postgres";
import type { PostgresSettings } from "../database/postgres/settings";
import { assertPlain } from "./plain";
import { isProduction } from "./mesh-defaults";

export interface DatabaseArgs
  extends
    StoreArgs,
    Pick<ShardedDatabaseArgs, "gibibytes" | "storageClassName" | "drillDays" | "recovery" | "external"> {
  /**
   * vitess: sharded MySQL. postgres: CloudNativePG, or RDS in a mesh with `aws`. aurora: Aurora PostgreSQL, over all of the mesh's regions. external:
   * a database that somebody else runs. Changing it replaces the data.
   * @default vitess
   */
  engine?: DatabaseEngine;
  /** Databases of the services. Each service uses one. */
  keyspaces: DatabaseKeyspace[];
  /** Size of each instance, which also decides how many connections it accepts. @default small */
  size?: Size;
  /** Zones and backups. Required with the engine vitess. */
  vitess?: DatabaseVitessArgs;
  /** Settings of the engine postgres. */
  postgres?: DatabasePostgres;
  /** Settings of the engine aurora. */
  aurora?: DatabaseAurora;
}

export interface DatabasePostgres extends PostgresSettings, Pick<RdsPostgresArgs, "instanceClass" | "minorVersion"> {}

export interface DatabaseKeyspace extends Pick<
  Keyspace,
  "name" | "ownMigrations" | "shardedTables" | "shards" | "reshardTo" | "reshardStep" | "spansRegions" | "extensions"
> {
  /** Tables beside those that the services' entities and events need. @default none */
  tables?: TableDefinition[];
}

export interface DatabaseVitessArgs extends Omit<VitessSettings, "zones" | "backups" | "etcdAcrossZones"> {
  /** Zones of the cluster, each with gateways and replicas of its own. Required unless the Mesh creates a VPC. @default the three zones of that VPC */
  zones?: pulumi.Input<pulumi.Input<string>[]>;
  /** Whether each of etcd's three members must have a zone of its own. @default true with three zones or more, unless the whole list is an Output */
  etcdAcrossZones?: boolean;
  /** A bucket that must exist. New replicas start from it. */
  backups: DatabaseBackups;
}

/** The former name of `DatabaseVitessArgs`. */
export interface DatabaseVitess extends Omit<DatabaseVitessArgs, "zones"> {
  /** Untyped, because programs for 0.5.0 read it as required, and those for 0.6.0 leave it out. */
  // oxlint-disable-next-line typescript/no-explicit-any
  zones?: any;
}

export interface DatabaseBackups extends Omit<
  BackupArgs,
  "intervalHours" | "retentionDays" | "deleteExpired" | "folder"
> {
  /** Folder in the bucket. Changing it hides the earlier backups. @default `<project>-<stack>` */
  folder?: string;
  /** Access key of the bucket, from which the Secret for `credentials` is made. @default none */
  key?: BucketKey;
  /** Hours between two backups. Must divide a day. @default 6 */
  intervalHours?: number;
  /** Days after which a backup expires. The newest two complete ones of each shard stay. @default 30 */
  retentionDays?: number;
  /** Whether a daily job deletes expired backups. @default true */
  deleteExpired?: boolean;
}

/**
 * The sharded database. A service that has it in `uses` gets an account for one keyspace, a pool that fits, the path through both
 * network policies, the CA and the variables `DATABASE_*`.
 *
 * Creates a namespace, the servers with their backups, and a job for the tables.
 *
 * @example
 * import { Database, Mesh, Service } from "omega-platform";
 *
 * const mesh = new Mesh("books", { defaultsVersion: "0.7.1" });
 * const database = new Database("database", {
 *   mesh,
 *   keyspaces: [{ name: "orders", shards: 2 }],
 *   vitess: {
 *     zones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"],
 *     backups: { bucket: "books-backups", region: "eu-west-1" },
 *   },
 * });
 * new Service("web", { mesh, image: "registry.example.com/web:1.0.0", uses: [database.with({ entities: ["order"] })] });
 */
export class Database extends MeshComponent {
  /** Host for writes. */
  readonly writerHost: pulumi.Output<string>;
  /** TCP port at that host. */
  readonly port: pulumi.Output<number>;
  /** Its namespace. */
  readonly namespace: pulumi.Output<DataNamespace>;
  /** The servers, accounts and jobs. */
  readonly shardedDatabase: pulumi.Output<ShardedDatabase>;

  constructor(name: string, args: WithLiterals<DatabaseArgs>, options?: pulumi.ComponentResourceOptions);
  constructor(resourceName: string, given: DatabaseArgs, options?: pulumi.ComponentResourceOptions) {
    const title = `Database "${resourceName}"`;
    assertPlain(title, given, plainKeys);
    assertRequired(title, given, { keyspaces: [{ name: "app" }] });
    super("omega:index:Database", resourceName, {}, inMesh(given.mesh, options));
    const { nameOverride: name = resourceName, ...args } = ownArguments(title, given, argumentNames.Database);
    const relations = relationsOf(args.mesh);
    const { engine = DatabaseEngine.Vitess, namespace = `${relations.mesh.namespace}-${name}` } = args;
    const chosen = { ...args, name, engine, namespace };
    const model = (): DatabaseModel => databaseModel(withAvailability(chosen), relations.usersOf(this));
    const { usualMaxReplicas } = engineFacts(
      { ...chosen, instanceClass: args.aurora?.instanceClass },
      relations.mesh.aws !== undefined,
    );
    const output = relations.join(this, {
      title,
      args,
      problems: () => [
        ...nameProblems({ name, namespace }),
        ...(engine === DatabaseEngine.External && relations.usersOf(this).some(hasPublicEgress)
          ? relations.needsIstio("engine", "external, for a service with the egress public,")
          : []),
        ...undecidedUsers(args, relations.usersOf(this)),
      ],
    });
    const writer = soleWriterOf(chosen);
    relations.databases.push({
      resource: this,
      resourceName,
      name,
      model,
      namespace,
      usualMaxReplicas,
      soleWriter: writer,
    });
    const built = ({ stores }: Region): RegionDatabase =>
      present(stores.databases.find((each) => each.model.namespace === namespace));
    this.namespace = output((region) => built(region).namespace);
    this.shardedDatabase = output((region) => built(region).component);
    this.writerHost = this.shardedDatabase.apply(({ writerEndpoint }) => pulumi.output(writerEndpoint.host));
    this.port = this.shardedDatabase.apply(({ writerEndpoint }) => pulumi.output(writerEndpoint.port));
    this.registerOutputs({ writerHost: this.writerHost, mesh: relations.mesh.resourceName, name });
  }

  /** The database with a service's own settings, for its `uses`. */
  with(settings: WithLiterals<DatabaseUse>): Use;
  with(settings: DatabaseUse): Use {
    return { kind: "database", targets: [this], settings };
  }
}

const plainKeys = [
  "nameOverride",
  "namespace",
  "engine",
  "keyspaces",
  "size",
  "vitess.backups.folder",
  "vitess.backups.endpoint",
  "aurora.primaryRegion",
  "aurora.writerRegion",
  "aurora.writeForwarding",
  "aurora.instanceClass",
  "aurora.instances",
];

type ChosenArgs = DatabaseArgs & Required<Pick<DatabaseArgs, "engine" | "namespace">> & { name: string };

/** A production's PostgreSQL has replicas, as in a stack file. */
function withAvailability(chosen: ChosenArgs): ChosenArgs {
  const { mesh } = relationsOf(chosen.mesh);
  if (chosen.engine !== DatabaseEngine.Postgres || !mesh.defaults.sameInBothFrontEnds || !isProduction(mesh))
    return chosen;
  const { highAvailability = true } = chosen.postgres ?? {};
  return { ...chosen, postgres: { ...chosen.postgres, highAvailability } };
}

function databaseModel(chosen: ChosenArgs, services: readonly DeclaredService[]): DatabaseModel {
  const { mesh, name, namespace, aurora, ...args } = chosen;
  const site = relationsOf(mesh).awsSite();
  const clientsNamespace = relationsOf(mesh).mesh.namespace;
  const existing = relationsOf(mesh).existingWorkloads.map(({ workload }) => workload);
  const users = services.map(({ workload, database, events }) => ({
    name: workload.name,
    replicas: workload.replicas,
    bulkhead: workload.bulkhead,
    database: { ...database, keyspace: database?.keyspace ?? args.keyspaces[0]?.name ?? "" },
    // An existing workload doesn't get the library's settings, so it has no outbox.
    usesEvents: events !== undefined && !existing.includes(workload),
  }));
  const entityTables = args.keyspaces.map((keyspace) => {
    const own = users.filter(({ database }) => database.keyspace === keyspace.name);
    const entities = own.flatMap(({ database }) => database.entities ?? []);
    return [keyspace.name, entities.map((entity) => entityTable({ name: entity }))] as const;
  });
  const ofRegions = site && { region: site.region, regions: site.regions.map((region) => region.name) };
  const takesZonesOfVpc = site !== undefined && createsVpc(site) && args.vitess?.zones === undefined;
  const vitess = args.vitess && vitessOf(args.vitess, relationsOf(mesh).mesh.defaults, takesZonesOfVpc);
  return {
    name,
    namespace,
    clientsNamespace,
    settings: {
      ...completed({ ...args, ...ofRegions, vitess, namespace, clientsNamespace, clients: [] }),
      size: args.size,
      instanceClass: aurora?.instanceClass,
      isOnAws: site !== undefined,
      takesZonesOfVpc,
    },
    ...(site && settingsOnAws(chosen, site)),
    auroraChoices: site && auroraOf(chosen, site),
    users,
    furtherTables: Object.fromEntries(entityTables),
    hasEventTables: true,
    bucketKey: args.vitess?.backups.key,
  };
}

const createsVpc = ({ region, regions }: RegionOfStore): boolean =>
  regions.find(({ name }) => name === region)?.network === undefined;

const isGlobal = ({ engine, keyspaces }: ChosenArgs, { regions }: RegionOfStore): boolean =>
  engine === DatabaseEngine.Aurora && spansRegions({ regions, keyspaces });

/** With the defaults of a program. */
function auroraOf({ aurora = {} }: ChosenArgs, { regions }: RegionOfStore): DatabaseAurora {
  const others = regions.map(({ name }) => name).filter((name) => name !== aurora.primaryRegion);
  return { ...aurora, writeForwarding: aurora.writeForwarding ?? false, failoverOrder: aurora.failoverOrder ?? others };
}

function soleWriterOf(args: ChosenArgs): string | undefined {
  const site = relationsOf(args.mesh).awsSite();
  return site !== undefined && isGlobal(args, site) ? soleWriter(auroraOf(args, site)) : undefined;
}

function settingsOnAws(args: ChosenArgs, site: RegionOfStore): Pick<DatabaseModel, "aurora" | "rds"> {
  const { name, engine, postgres, size, gibibytes } = args;
  if (engine === DatabaseEngine.Aurora)
    return { aurora: auroraSettings(name, auroraOf(args, site), isGlobal(args, site), site) };
  if (engine !== DatabaseEngine.Postgres) return {};
  const identifier = rdsIdentifier(site.environment, site.region, name);
  return { rds: { ...postgres, identifier, size, gibibytes, ...site.deletion, night: nightOf(site) } };
}

function vitessOf(
  { backups: { key: _key, ...backups }, zones = [], ...vitess }: DatabaseVitessArgs,
  defaults: Defaults,
  takesZonesOfVpc: boolean,
): VitessSettings {
  // Two stacks that shared a folder would restore each other's rows.
  const folder = `${pulumi.getProject()}-${pulumi.getStack()}`;
  const hasEnoughZones = takesZonesOfVpc || (!isPending(zones) && zones.length >= etcdMembers);
  // The class has both switches on in every version. As dated defaults they are left to the builder, which spares a deployed store.
  const etcdAcrossZones = defaults.etcdAcrossZones ? undefined : hasEnoughZones;
  const deleteExpired = defaults.deleteExpired ? undefined : true;
  return {
    ...vitess,
    zones,
    etcdAcrossZones: vitess.etcdAcrossZones ?? etcdAcrossZones,
    backups: applyDefaults({ ...backupDefaults, folder, deleteExpired }, backups),
  };
}

/** Only a sidecar can tell an external database from the private addresses that such a service must not reach. */
const hasPublicEgress = ({ workload }: DeclaredService): boolean => workload.settings.egress === Egress.Public;

function undecidedUsers({ keyspaces }: DatabaseArgs, users: readonly DeclaredService[]): ArgumentProblem[] {
  const undecided = keyspaces.length > 1 ? users.filter(({ database }) => database?.keyspace === undefined) : [];
  const reason = "is missing, and there are several: choose one by with({ keyspace })";
  return undecided.map(({ workload }) => ({ path: `${workload.name}.keyspace`, reason }));
}
