import { databaseShape, defaultPool, type RegionDatabase } from "../../components/builder/database";
import { shardChangeProblems } from "../../components/builder/guards/layout";
import type { DatabaseModel } from "../../components/builder/model";
import { DatabaseEngine } from "../../components/database/capabilities";
import { engineFacts } from "../../components/database/engines";
import { excessOf } from "../../components/database/pools";
import { databaseProblems } from "../../components/database/problems";
import { reshardingsOf, shardLayout } from "../../components/database/shard-layout";
import { bulkheads } from "../../components/mesh/bulkheads";
import { isSingle } from "../../components/service/autoscaling";
import { podsInRollout } from "../../components/service/availability";
import { listPlaces, placed } from "../../components/shared/arguments";
import type { ConfigurationError } from "../configuration/configuration-error";
import { isJob } from "../configuration/job-sections";
import type { PlatformConfig } from "../configuration/platform-config";
import type { DataLayout, LayoutOutput } from "../configuration/previous";
import { vitessBucket } from "../configuration/vitess-bucket";
import { eventDeclarations } from "../entities";
import {
  ClusterSource,
  type DatabaseSection,
  type PlatformSections,
  type RegionSection,
  Scope,
  type Workload,
} from "../schema";
import { apartTenants, isolationsOf } from "../tenancy/lifecycle";
import { withStorageTables } from "../tenancy/storage";
import { type TierSections, tiersOf } from "../tenancy/tiers";
import { ownClusterErrors } from "./aurora";
import type { EngineSections } from "./engine";
import { stackEngineOf } from "./engines";
import { type DatabasePart, databaseParts } from "./parts";
import { scheduleOf } from "../../components/builder/job-order";

type DatabaseService = Pick<Workload, "name" | "isolation" | "ofTeam" | "replicas" | "bulkhead" | "database" | "pool">;

type FurtherTables = DatabaseModel["furtherTables"];

type DatabaseSections = EngineSections &
  TierSections &
  Pick<PlatformSections, "region" | "namespace" | "database" | "services" | "tenants">;

/** Services that use the database, in their original order. */
const usersOf = (services: readonly DatabaseService[]) =>
  services.flatMap((service, index) =>
    service.database === undefined ? [] : [{ ...service, database: service.database, index }],
  );

/** One database of a region, from its part of the section. */
function modelOf(
  { name, section, services, clientsNamespace }: DatabasePart<DatabaseService>,
  sections: DatabaseSections & Pick<PlatformSections, "entities" | "events" | "sagas">,
  region: string,
  furtherTables: FurtherTables,
): DatabaseModel {
  const { scope, regions, tenants } = sections;
  const { engine, size, gibibytes, drillDays, storageClassName, keyspaces, namespace } = section;
  const settings = {
    engine,
    size,
    gibibytes,
    drillDays,
    region,
    tenants: apartTenants({ tenants, database: section }),
    tenantIsolations: isolationsOf({ tenants, database: section }),
    storageClassName,
    // A stack with the scope `single` has one region, even if the file names more.
    regions: scope === Scope.Single ? [region] : regions.map((each) => each.name),
    keyspaces,
    tiers: tiersOf(sections),
    ...stackEngineOf(section).argsOf(section, sections, region),
  };
  const { eventTables: hasEventTables = false } = section;
  const contracts = sections.events === undefined ? [] : eventDeclarations(sections).contracts;
  const withEvents = contracts.filter(({ publishes, consumes }) => publishes.length + consumes.length > 0);
  const users = usersOf(services).map((user) => ({
    ...user,
    usesEvents: withEvents.some((contract) => contract.name === user.name),
    coordinatesSaga: sections.sagas.some((saga) => saga.service === user.name),
    hasOneTier: user.pool !== undefined,
    environment: tenantEnvironment(user.database.keyspace, section, sections),
  }));
  return { name, namespace, clientsNamespace, settings, users, furtherTables, hasEventTables };
}

/** Rules of the database, also together with the services and the last update. */
export function databaseErrors(
  sections: DatabaseSections & Pick<PlatformSections, "entities" | "events" | "sagas">,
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
      const shape = databaseShape(modelOf(part, sections, name, tables));
      const problems = [...databaseProblems(shape), ...shardChangeProblems(previous, shape)];
      return placed({ ...places, ...engine.placesOf?.(name) }, problems);
    });
  });
  errors.push(...(engine.errors?.(database, sections) ?? []));
  errors.push(...ownClusterErrors(database, sections));
  const words = errors.map((error) => JSON.stringify(error));
  return errors.filter((_, index) => words.indexOf(words[index] ?? "") === index);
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

const choiceOf = (section: DatabaseSection): Parameters<typeof engineFacts>[0] => ({
  ...section,
  instanceClass: section.aurora.instanceClass,
});

/** A replica needs a connection for each class of requests. */
function smallPoolWarnings({ section, services }: DatabasePart): string[] {
  const connections = defaultPool(choiceOf(section), usersOf(services));
  const [largest] = usersOf(services)
    .filter(({ database }) => database.connectionsPerReplica === undefined)
    .sort((one, other) => other.replicas.max - one.replicas.max);
  if (largest === undefined || connections >= bulkheads.length) return [];
  const fixes = ["lower its replicas.max", engineFacts(choiceOf(section)).moreConnections ?? []].flat();
  return [
    `leaves each replica only ${connections} of the database's connections, because ` +
      `${largest.name} may have ${largest.replicas.max} replicas: ${fixes.join(", or ")}`,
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
  const excess = excessOf(demands, limit, engineFacts(section).moreConnections);
  return excess === undefined ? [] : [`allows ${limit} connections, and in a rollout at replicas.max ${excess}`];
}

/** Places of a part's arguments in the stack file. */
function placesOf({ section, services, keyspaceIndexes }: DatabasePart, all: readonly { name: string }[]) {
  const users = usersOf(services);
  const useOf = (user: { name: string }) => `services[${all.findIndex(({ name }) => name === user.name)}].database`;
  const sized = users.find(({ database }) => database.size !== undefined);
  const ofSize = sized === undefined ? "database.size" : `${useOf(sized)}.size`;
  const ofClass =
    section.keyspaces[0]?.ownCluster?.instanceClass === undefined
      ? "database.aurora.instanceClass"
      : `database.keyspaces[${keyspaceIndexes[0]}].ownCluster.instanceClass`;
  const hasClass = section.engine === DatabaseEngine.Aurora && section.aurora.instanceClass !== undefined;
  const ofInstances = hasClass ? ofClass : ofSize;
  return {
    "": "database",
    instanceClass: ofClass,
    budget: section.external === undefined ? ofInstances : "database.external.connectionBudget",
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
  sections: DatabaseSections,
): Record<string, string> {
  const keyspace = keyspaces.find((each) => each.name === name);
  if (keyspace?.tenantIsolation === undefined || sections.tenants.length === 0) return {};
  const limits = tiersOf(sections).map(({ tier, gibibytes }) => [tier, gibibytes]);
  return { DATABASE_TENANT_GIBIBYTES: JSON.stringify(Object.fromEntries(limits)) };
}

/** A region's databases: the shared one, and those that dedicated services and keyspaces have for themselves. */
export function databaseModels(
  section: DatabaseSection,
  config: PlatformConfig,
  region: RegionSection,
  further: FurtherTables,
): DatabaseModel[] {
  const tables = withStorageTables(further, config);
  const accessKeyId = vitessBucket(config)?.accessKeyId;
  const secretAccessKey = config.secrets.databaseBackupKey ?? "";
  const bucketKey = accessKeyId === undefined ? undefined : { accessKeyId, secretAccessKey };
  const isOnAws = config.cluster.source === ClusterSource.Eks;
  return databaseParts(section, config).map((part) => {
    const model = modelOf(part, config, region.name, tables);
    const ofAws = isOnAws ? stackEngineOf(section).onAws?.(part, config, model.settings) : undefined;
    return { ...model, bucketKey, ...ofAws };
  });
}

/** How the databases are divided, for the stack's layout. */
export function databaseLayout(
  config: PlatformConfig,
  built: readonly RegionDatabase[],
): Pick<LayoutOutput, "shards" | "reshardings" | "singleRegion"> {
  const { database: section } = config;
  if (section === undefined) return { shards: {} };
  const reshardings = built.flatMap(({ shape, component }) => Object.entries(reshardingsOf(shape, component)));
  const singleRegion = databaseParts(section, config)
    .filter((part) => stackEngineOf(section).isGlobal?.(part.section.keyspaces, config) === false)
    .map(({ name }) => name);
  return {
    shards: shardLayout(section.keyspaces),
    ...(reshardings.length === 0 ? {} : { reshardings: Object.fromEntries(reshardings) }),
    ...(singleRegion.length === 0 ? {} : { singleRegion }),
  };
}
