import * as pulumi from "@pulumi/pulumi";
import { KeyspaceIsolation, type ShardedDatabase, TenantIsolation } from "../../components";
import { engineFacts } from "../../components/database/engines";
import { isDividedByTenant } from "../../components/database/tenancy";
import type { KeyspaceContent } from "../../components/database/tables";
import { exportPlace } from "../../components/tenancy/tenant-jobs";
import { TenantOffboarding } from "../../components/tenancy/tenant-offboarding";
import type { ConfigurationError } from "../configuration/configuration-error";
import { type DataLayout, type LayoutOutput, type TenantPlace, TenantStage } from "../configuration/previous";
import { type DatabaseSection, type PlatformSections, Scope } from "../schema";
import { externalOf } from "../schema/database";
import type { TenantsSection } from "../schema/tenants";

type Tenant = TenantsSection[number];
type Sections = Pick<PlatformSections, "tenants" | "database">;
type Scoped = Sections & Pick<PlatformSections, "scope">;

/** Whether the database has rows that belong to tenants. */
const hasTenants = (database: DatabaseSection | undefined): database is DatabaseSection =>
  database?.keyspaces.some(({ tenantIsolation }) => tenantIsolation !== undefined) === true;

/** Whether the configuration deletes the tenant's data, now or earlier. */
const isDeleted = ({ offboarding }: Tenant): boolean => (offboarding?.deleteData ?? false) !== false;

/** A tenant that leaves counts as suspended until its entry is removed. */
export const isSuspended = ({ suspended, offboarding }: Pick<Tenant, "suspended" | "offboarding">): boolean =>
  suspended || offboarding !== undefined;

function stageOf(tenant: Tenant): TenantStage {
  if (tenant.offboarding === undefined) return tenant.suspended ? TenantStage.Suspended : TenantStage.Active;
  return isDeleted(tenant) ? TenantStage.Deleted : TenantStage.Offboarding;
}

/** Where a copy of its data is, by its entry. */
const placeOfCopy = ({ id, offboarding }: Tenant): string | undefined =>
  offboarding?.exportTo === undefined ? offboarding?.keptAt : exportPlace(id, offboarding.exportTo);

/** Tenants with schemas or databases of their own. */
export const apartTenants = ({ tenants, database }: Sections): string[] =>
  database?.tenants ??
  tenants
    .filter((tenant) => tenant.isolation !== TenantIsolation.SharedDatabase && !isDeleted(tenant))
    .map(({ id }) => id);

/** Isolation of each of these tenants. */
export const isolationsOf = (sections: Sections): Record<string, TenantIsolation> => {
  const apart = apartTenants(sections);
  return Object.fromEntries(
    sections.tenants.filter(({ id }) => apart.includes(id)).map(({ id, isolation }) => [id, isolation]),
  );
};

/** Changes of tenants that would lose data, or leave it where nobody looks. */
export function lifecycleErrors(sections: Scoped, { tenants: previous }: DataLayout): ConfigurationError[] {
  const { tenants } = sections;
  const forgotten = Object.entries(previous).flatMap(([id, { stage }]) =>
    stage === TenantStage.Deleted || tenants.some((tenant) => tenant.id === id)
      ? []
      : [
          {
            path: "tenants",
            reason:
              `lack "${id}", which still has data: set suspended, then offboarding, and then offboarding.deleteData, ` +
              "each in an update of its own, before you remove it (docs/guides/tenants.md)",
          },
        ],
  );
  return [
    ...forgotten,
    ...tenants.flatMap((tenant, index) => {
      const at = `tenants[${index}]`;
      const before = previous[tenant.id];
      return [
        ...(before === undefined ? [] : changeErrors(at, tenant, before)),
        ...offboardingErrors(at, tenant, stageBefore(previous, before), sections),
      ];
    }),
  ];
}

function changeErrors(at: string, tenant: Tenant, before: TenantPlace): ConfigurationError[] {
  if (before.stage === TenantStage.Deleted && !isDeleted(tenant)) {
    return [{ path: at, reason: `"${tenant.id}" was off-boarded, and its data is deleted: use another id` }];
  }
  const move = `an update doesn't move its data: onboard it under another id, load its export there, and off-board "${tenant.id}" (docs/guides/tenants.md)`;
  return [
    ...(["isolation", "dataRegion"] as const).flatMap((field) =>
      before[field] === tenant[field]
        ? []
        : [{ path: `${at}.${field}`, reason: `is ${tenant[field]}, and was ${before[field]}: ${move}` }],
    ),
    ...copyErrors(`${at}.offboarding.exportTo`, tenant, before),
  ];
}

/** An update that deletes data exports nothing, so another bucket would have no copy. */
function copyErrors(path: string, tenant: Tenant, { stage, keptAt }: TenantPlace): ConfigurationError[] {
  const place = placeOfCopy(tenant);
  if (tenant.offboarding?.exportTo === undefined || !isDeleted(tenant)) return [];
  if (keptAt === undefined || keptAt === place) return [];
  const again = "leave deleteData out of this update, which then exports to the new place";
  const ways = [
    ...(stage === TenantStage.Deleted ? [] : [again]),
    "set keptAt instead of exportTo if you moved it by hand",
  ];
  return [{ path, reason: `is ${place}, but the data was exported to ${keptAt}: set that, or ${ways.join(", or ")}` }];
}

/** Undefined before a stack's first update, and in a plan: then no tenant has data. */
function stageBefore(previous: DataLayout["tenants"], before: TenantPlace | undefined): TenantStage | undefined {
  return before?.stage ?? (Object.keys(previous).length > 0 ? TenantStage.Active : undefined);
}

function offboardingErrors(
  at: string,
  tenant: Tenant,
  before: TenantStage | undefined,
  { scope, database }: Scoped,
): ConfigurationError[] {
  const { offboarding } = tenant;
  if (offboarding === undefined) return [];
  const { exportTo, keptAt, deleteData } = offboarding;
  const path = `${at}.offboarding`;
  const errors: ConfigurationError[] = [];
  if ((exportTo === undefined) === (keptAt === undefined)) {
    errors.push({ path, reason: "must have either exportTo, or keptAt if you exported the data by hand" });
  }
  // The shared stack has no data and no layout. Each region refuses steps that come too early.
  const stage = scope !== Scope.Global && hasTenants(database) ? before : undefined;
  const obstacle = jobObstacle(database);
  if (exportTo !== undefined && obstacle !== undefined) {
    errors.push({ path: `${path}.exportTo`, reason: `${obstacle}: export its rows by hand, and set keptAt` });
  } else if (exportTo !== undefined && stage === TenantStage.Active) {
    const reason =
      "would miss what is written meanwhile: set suspended: true instead of offboarding, update, wait until the gateway " +
      "refuses its requests, end its open streams, and then export (docs/guides/tenants.md)";
    errors.push({ path: `${path}.exportTo`, reason });
  }
  if (deleteData === true && obstacle !== undefined) {
    errors.push({ path: `${path}.deleteData`, reason: `${obstacle}: delete its rows by hand, and set by-hand` });
  }
  if (deleteData !== false && (stage === TenantStage.Active || stage === TenantStage.Suspended)) {
    const reason = "must come in a later update, after the data was exported";
    errors.push({ path: `${path}.deleteData`, reason });
  }
  return errors;
}

/** Why no job can read or delete a tenant's rows. */
function jobObstacle(database: DatabaseSection | undefined): string | undefined {
  if (!hasTenants(database)) return "needs a database with tenants, and there is none";
  return engineFacts({ ...database, external: externalOf(database) }).tenantJobObstacle;
}

/** A database with tenants' data. */
interface Content {
  component: ShardedDatabase;
  keyspaces: KeyspaceContent[];
}

/**
 * Creates the jobs for tenants that leave and have their data in this region. Returns the layout of all tenants, with ids that
 * must not be used again.
 */
export function buildOffboarding(
  { tenants, database: section, previous }: Sections & { previous: DataLayout },
  region: string,
  database: Content | undefined,
  options: pulumi.ComponentResourceOptions,
): Pick<LayoutOutput, "tenants"> {
  if (!hasTenants(section)) return {};
  const places = tenants.map((tenant) => {
    const { id, isolation, dataRegion } = tenant;
    const keptAt = placeOfCopy(tenant);
    const place = { isolation, dataRegion, stage: stageOf(tenant), ...(keptAt === undefined ? {} : { keptAt }) };
    const job = database === undefined || dataRegion !== region ? undefined : offboard(tenant, database, options);
    // Known after the job has ended. If it fails, the last state stays.
    return [id, job === undefined ? place : job.isDone.apply(() => place)] as const;
  });
  const gone = Object.entries(previous.tenants).filter(([, { stage }]) => stage === TenantStage.Deleted);
  const all = [...gone, ...places];
  return all.length === 0 ? {} : { tenants: Object.fromEntries(all) };
}

function offboard(
  { id, isolation, offboarding }: Tenant,
  { component, keyspaces }: Content,
  options: pulumi.ComponentResourceOptions,
): TenantOffboarding | undefined {
  const { administration } = component;
  if (offboarding === undefined || administration === undefined) return undefined;
  const { exportTo, deleteData } = offboarding;
  if (exportTo === undefined && deleteData !== true) return undefined;
  if (deleteData === "by-hand") return undefined;
  return new TenantOffboarding(
    `offboarding-${id}`,
    {
      tenant: { id, isolation },
      keyspaces,
      administration,
      deleteData,
      exportTo,
    },
    pulumi.mergeOptions(options, { dependsOn: component }),
  );
}

/** A keyspace must have the isolation that a tenant asks for. */
export function tenantIsolationErrors({ tenants, database }: Sections): ConfigurationError[] {
  if (database === undefined || tenants.length === 0) return [];
  const offered = database.keyspaces.flatMap(({ tenantIsolation }) =>
    tenantIsolation === undefined
      ? []
      : tenantIsolation === KeyspaceIsolation.ByTenant
        ? Object.values(TenantIsolation)
        : [tenantIsolation],
  );
  const divided = database.keyspaces.find(isDividedByTenant);
  const listed = database.tenants;
  const errors = tenants.flatMap((tenant, index) => {
    const { id, isolation } = tenant;
    const path = `tenants[${index}].isolation`;
    if (!offered.includes(isolation)) {
      const choices = offered.length === 0 ? "none separates tenants" : [...new Set(offered)].join(", ");
      return [{ path, reason: `is ${isolation}, which no keyspace of the database allows: ${choices}` }];
    }
    if (isDeleted(tenant)) return [];
    if (isolation === TenantIsolation.SharedDatabase) {
      if (divided === undefined) return [];
      const reason = `is ${isolation}, and keyspace "${divided.name}" is ${divided.tenantIsolation} for all: make it by-tenant`;
      return [{ path, reason }];
    }
    if (listed === undefined || listed.includes(id)) return [];
    return [{ path, reason: `is ${isolation}: add ${id} to database.tenants, or remove database.tenants` }];
  });
  const strangers = (listed ?? []).flatMap((name, index) =>
    tenants.some(({ id, isolation }) => id === name && isolation !== TenantIsolation.SharedDatabase)
      ? []
      : [
          {
            path: `database.tenants[${index}]`,
            reason: `"${name}" must be a tenant with a schema or database of its own`,
          },
        ],
  );
  return [...errors, ...strangers];
}
