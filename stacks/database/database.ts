import type { RegionDatabase } from "../../components/builder/database";
import type { DatabaseModel } from "../../components/builder/model";
import { reshardingsOf, shardLayout } from "../../components/database/shard-layout";
import type { StackSettings } from "../configuration/platform-config";
import type { LayoutOutput } from "../configuration/previous";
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
import type { EngineSections } from "./engine";
import { stackEngineOf } from "./engines";
import { type DatabasePart, databaseParts } from "./parts";

type DatabaseService = Pick<Workload, "name" | "isolation" | "ofTeam" | "replicas" | "bulkhead" | "database" | "pool">;

type FurtherTables = DatabaseModel["furtherTables"];

type DatabaseSections = EngineSections &
  TierSections &
  Pick<PlatformSections, "region" | "namespace" | "database" | "services" | "tenants">;

/** Services that use the database, in their original order. */
const usersOf = (services: readonly DatabaseService[]) =>
  services.flatMap((service) => (service.database === undefined ? [] : [{ ...service, database: service.database }]));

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
  return {
    name,
    namespace,
    clientsNamespace,
    settings,
    users,
    furtherTables,
    hasEventTables,
    auroraChoices: section.aurora,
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
  config: StackSettings,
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
  config: StackSettings,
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
