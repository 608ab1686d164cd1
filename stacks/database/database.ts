import * as pulumi from "@pulumi/pulumi";
import {
  type InternalAuthority,
  type ShardedDatabase,
  type ShardedDatabaseArgs,
  type StoreConnection,
  type TableDefinition,
} from "../../components";
import { excessOf } from "../../components/database/pools";
import { databaseProblems, type DatabaseShape } from "../../components/database/problems";
import { reshardErrors } from "../../components/database/shards";
import { tierLimits } from "../../components/gateway/rate-limits";
import { bulkheads } from "../../components/mesh/bulkheads";
import { isSingle } from "../../components/service/autoscaling";
import { podsInRollout } from "../../components/service/availability";
import { listPlaces, placed } from "../../components/shared/arguments";
import { databaseClients, type DatabaseWiring, defaultPool, wireDatabase } from "../../components/wiring/database";
import type { RegionCloud } from "../foundation/cluster";
import { clientNamespaces } from "../namespaces";
import type { EngineSections } from "./engine";
import { stackEngineOf } from "./engines";
import { type DatabasePart, databaseParts } from "./parts";
import { regionLabels } from "../configuration/isolation";
import { isJob, scheduleOf } from "../configuration/job-sections";
import { isMonitored } from "../configuration/operator-needs";
import type { PlatformConfig } from "../configuration/platform-config";
import type { ConfigurationError } from "../configuration/configuration-error";
import type { DataLayout, LayoutOutput } from "../configuration/previous";
import { vitessBucket } from "../configuration/vitess-bucket";
import { contentErrors, keyspacesOf, reshardingsOf, shardLayout } from "./shard-layout";
import { apartTenants, isolationsOf } from "../tenancy/lifecycle";
import { withStorageTables } from "../tenancy/storage";
import { allowancesOf } from "../tenancy/tier-pools";
import { protectsData } from "../protection";
import {
  ClusterSource,
  type DatabaseSection,
  type PlatformSections,
  type RegionSection,
  Scope,
  type Workload,
} from "../schema";

type DatabaseService = Pick<Workload, "name" | "isolation" | "ofTeam" | "replicas" | "bulkhead" | "database" | "pool">;

/** Tables from other sections, such as entities, by keyspace. */
export type FurtherTables = Readonly<Record<string, readonly TableDefinition[]>>;

type DatabaseSections = EngineSections &
  Pick<PlatformSections, "region" | "gateway" | "namespace" | "database" | "services" | "tenants" | "tenancy">;

/** Services that use the database, in their original order. */
const usersOf = (services: readonly DatabaseService[]) =>
  services.flatMap((service, index) =>
    service.database === undefined ? [] : [{ ...service, database: service.database, index }],
  );

/** Arguments of the component, from the section and the services' own settings. */
function shapeOf(
  section: DatabaseSection,
  sections: EngineSections & Pick<PlatformSections, "gateway" | "tenants"> & { services: readonly DatabaseService[] },
  region: string,
  further: FurtherTables,
): DatabaseShape {
  const { scope, regions, services, gateway, tenants } = sections;
  const { engine, size, gibibytes, drillDays, storageClassName } = section;
  return {
    engine,
    size,
    gibibytes,
    drillDays,
    region,
    tenants: apartTenants({ tenants, database: section }),
    tenantIsolations: isolationsOf({ tenants, database: section }),
    storageClassName,
    // A stack with the scope `single` has one region, even if the file names more.
    regions: scope === Scope.Single ? [region] : regions.map(({ name }) => name),
    keyspaces: section.keyspaces.map((keyspace) => ({
      ...keyspace,
      tables: [...keyspace.tables, ...(further[keyspace.name] ?? [])],
    })),
    clients: databaseClients(section, usersOf(services)),
    tiers: tierLimits(gateway?.rateLimits.requestsPerMinute),
    ...stackEngineOf(section).argsOf(section, sections, region),
  };
}

/** Rules of the database, also together with the services and the last update. */
export function databaseErrors(
  sections: DatabaseSections & Pick<PlatformSections, "entities" | "observability">,
  previous: DataLayout,
  further: FurtherTables = {},
): ConfigurationError[] {
  const { database, services, scope, region, regions } = sections;
  if (database === undefined) {
    return usersOf(services).map(({ index }) => ({
      path: `services[${index}].database`,
      reason: "needs the section database, which is missing",
    }));
  }
  const engine = stackEngineOf(database);
  const judged = scope === Scope.Region ? regions.filter(({ name }) => name === region) : regions;
  const tables = withStorageTables(further, sections);
  const errors = databaseParts(database, sections).flatMap((part) => {
    const places = placesOf(part, services);
    return judged.flatMap(({ name }) => {
      const shape = shapeOf(part.section, { ...sections, services: part.services }, name, tables);
      const problems = [...databaseProblems(shape), ...contentErrors(previous, shape)];
      return placed({ ...places, ...engine.placesOf?.(name) }, problems);
    });
  });
  errors.push(...placed("database", reshardErrors(keyspacesOf(previous), database.keyspaces)));
  errors.push(...(engine.errors?.(database, sections) ?? []), ...replicationErrors(database, sections, previous));
  const words = errors.map((error) => JSON.stringify(error));
  return errors.filter((_, index) => words.indexOf(words[index] ?? "") === index);
}

/** The update would create an empty Global Database beside the cluster that has the rows. */
function replicationErrors(
  database: DatabaseSection,
  sections: DatabaseSections,
  { singleRegion = [] }: DataLayout,
): ConfigurationError[] {
  const engine = stackEngineOf(database);
  return databaseParts(database, sections)
    .filter(({ name, section }) => singleRegion.includes(name) && engine.isGlobal?.(section.keyspaces, sections))
    .map(({ name, section }) => ({
      path: "database.keyspaces",
      reason:
        `"${name}" was created for one region, and an update can't make it a Global Database: set spansRegions: false in ` +
        `${section.keyspaces.map((keyspace) => keyspace.name).join(", ")}, so that each region has its own rows, or move the rows to a new stack`,
    }));
}

/** Warns of pools that are too small for the services, or too large for the database. */
export function poolWarnings(sections: DatabaseSections): string[] {
  const { database, services, cluster } = sections;
  if (database === undefined) return [];
  return databaseParts(database, sections).flatMap((part) =>
    [...smallPoolWarnings(part), ...rolloutWarnings(part, cluster.source === ClusterSource.Eks)].map(
      (reason) => `${placesOf(part, services).budget}: ${reason}`,
    ),
  );
}

/** A replica needs a connection for each class of requests. */
function smallPoolWarnings({ section, services }: DatabasePart): string[] {
  const connections = defaultPool(section, usersOf(services));
  const [largest] = usersOf(services)
    .filter(({ database }) => database.connectionsPerReplica === undefined)
    .sort((one, other) => other.replicas.max - one.replicas.max);
  if (largest === undefined || connections >= bulkheads.length) return [];
  return [
    `leaves each replica only ${connections} of the database's connections, because ` +
      `${largest.name} may have ${largest.replicas.max} replicas: lower its replicas.max, or take a larger size`,
  ];
}

/** A rollout starts new pods before old ones stop. If the database refuses them, it never ends. */
function rolloutWarnings({ section, services }: DatabasePart<Workload>, isOnAws: boolean): string[] {
  const limit = stackEngineOf(section).connectionLimit?.(section, isOnAws);
  if (limit === undefined) return [];
  const byDefault = defaultPool(section, usersOf(services));
  const demands = services
    // Other jobs run before or after the rollouts.
    .filter((workload) => !isJob(workload) || scheduleOf(workload.job) !== undefined)
    .map(({ name, replicas, database }) => ({
      service: name,
      replicas: isSingle(replicas) ? 1 : podsInRollout(replicas.max),
      connectionsPerReplica: database?.connectionsPerReplica ?? byDefault,
    }));
  const excess = excessOf(demands, limit);
  return excess === undefined ? [] : [`allows ${limit} connections, and in a rollout at replicas.max ${excess}`];
}

/** Places of a part's arguments in the stack file. */
function placesOf({ section, services, keyspaceIndexes }: DatabasePart, all: readonly { name: string }[]) {
  const users = usersOf(services);
  const useOf = (user: { name: string }) => `services[${all.findIndex(({ name }) => name === user.name)}].database`;
  const sized = users.find(({ database }) => database.size !== undefined);
  const ofSize = sized === undefined ? "database.size" : `${useOf(sized)}.size`;
  return {
    "": "database",
    budget: section.external === undefined ? ofSize : "database.external.connectionBudget",
    ...listPlaces(
      "keyspaces",
      keyspaceIndexes.map((index) => `database.keyspaces[${index}]`),
    ),
    ...listPlaces("clients", users.map(useOf)),
  };
}

/** Only services can measure how much data a tenant has. */
function tenantEnvironment(
  name: string,
  { keyspaces }: DatabaseSection,
  { tenants, tenancy }: PlatformConfig,
): Record<string, string> {
  const keyspace = keyspaces.find((each) => each.name === name);
  if (keyspace?.tenantIsolation === undefined || tenants.length === 0) return {};
  const limits = Object.entries(allowancesOf(tenancy)).map(([tier, { gibibytes }]) => [tier, gibibytes]);
  return { DATABASE_TENANT_GIBIBYTES: JSON.stringify(Object.fromEntries(limits)) };
}

interface DatabaseContext {
  authority: InternalAuthority;
  /** For resources in the cluster. */
  inCluster: pulumi.ComponentResourceOptions;
  /** Resources that must exist before: the services' namespace, and operators. */
  dependsOn: pulumi.Resource[];
  cloud?: RegionCloud;
}

/** Connection for a service that uses the database. Undefined for others. */
export interface RegionDatabase {
  /** The shared database, or a dedicated one if there is no other. */
  component: ShardedDatabase;
  /** Undefined for a service without one. */
  databaseOf(service: DatabaseService): ShardedDatabase | undefined;
  keyspaces: ShardedDatabaseArgs["keyspaces"];
  /** For the stack's layout. */
  layout: Pick<LayoutOutput, "shards" | "reshardings" | "singleRegion">;
  connectionOf(service: DatabaseService): StoreConnection | undefined;
}

/** Creates a region's databases: the shared one, and one for each dedicated service. */
export function buildDatabases(
  section: DatabaseSection,
  config: PlatformConfig,
  region: RegionSection,
  context: DatabaseContext,
  further: FurtherTables = {},
): RegionDatabase {
  const parts = databaseParts(section, config);
  const built = parts.map((part) => ({
    users: part.services.map(({ name }) => name),
    ...buildDatabase(part, config, region, context, withStorageTables(further, config)),
  }));
  const [first] = built;
  if (first === undefined) throw new pulumi.RunError("database: has no keyspaces");
  const databaseOf: RegionDatabase["databaseOf"] = ({ name, database: used }) =>
    used && built.find(({ users }) => users.includes(name))?.component;
  const reshardings = built.flatMap((part) => Object.entries(part.reshardings));
  const singleRegion = parts
    .filter((part) => stackEngineOf(section).isGlobal?.(part.section.keyspaces, config) === false)
    .map(({ name }) => name);
  return {
    component: first.component,
    databaseOf,
    keyspaces: first.keyspaces,
    layout: {
      shards: shardLayout(section),
      ...(reshardings.length === 0 ? {} : { reshardings: Object.fromEntries(reshardings) }),
      ...(singleRegion.length === 0 ? {} : { singleRegion }),
    },
    connectionOf: (service) => {
      const { name, database: used, pool } = service;
      const connection = databaseOf(service)?.connectionOf(name);
      if (used === undefined || connection === undefined) return undefined;
      const { DATABASE_POOL_BY_TIER: byTier, ...environment } = connection.environment;
      return {
        ...connection,
        environment: {
          ...environment,
          // A tier's own pool has only its tenants, so nothing is divided.
          ...(byTier === undefined || pool !== undefined ? {} : { DATABASE_POOL_BY_TIER: byTier }),
          ...tenantEnvironment(used.keyspace, section, config),
        },
      };
    },
  };
}

function buildDatabase(
  part: DatabasePart,
  config: PlatformConfig,
  region: RegionSection,
  { authority, inCluster, dependsOn, cloud }: DatabaseContext,
  further: FurtherTables,
): Pick<RegionDatabase, "component" | "keyspaces"> & Required<Pick<LayoutOutput, "reshardings">> {
  const { name, section, services, clientsNamespace } = part;
  const shape = shapeOf(section, { ...config, services }, region.name, further);
  const accessKeyId = vitessBucket(config)?.accessKeyId;
  const wiring: DatabaseWiring = {
    args: {
      ...shape,
      namespace: section.namespace,
      clientsNamespace,
      ...clientNamespaces({ namespace: config.namespace, services }),
      protectData: protectsData(config),
      isMonitored: isMonitored(config),
      runbooksUrl: config.observability?.runbooksUrl,
    },
    authority,
    labels: regionLabels(config.environment, region.name),
    bucketKey:
      accessKeyId === undefined ? undefined : { accessKeyId, secretAccessKey: config.secrets.databaseBackupKey ?? "" },
    dependsOn,
    onAws:
      cloud && ((args, namespace) => stackEngineOf(section).buildOnAws?.({ part, config, args, cloud, namespace })),
  };
  const { database: component } = wireDatabase(name, wiring, inCluster);
  return { component, keyspaces: shape.keyspaces, reshardings: reshardingsOf(shape, component) };
}
