/** Valid settings with which `omega-platform/runtime` can serve nothing. */

import type { Keyspace } from "../../database/engine";
import { KeyspaceIsolation } from "../../database/tenancy";
import { inboxTable, outboxTable, sagaTable } from "../../entities/event-tables";
import { entityTable } from "../../entities/expansion";
import type { ArgumentProblem } from "../../shared/arguments";
import { Calls } from "../calls";
import { databaseShape } from "../database";
import { usesLibrary } from "../library";
import type { DatabaseModel, RegionModel, Workload } from "../model";
import type { Subject } from "./rule";

/** A keyspace with all its tables, and the services that reach it through the library. */
interface UsedKeyspace {
  path: string;
  keyspace: Keyspace;
  database: DatabaseModel;
  services: Workload[];
}

export function libraryWarnings({ model }: Subject): ArgumentProblem[] {
  // A tier's pool has the settings of its service.
  const services = model.workloads.filter((service) => usesLibrary(service) && service.poolOf === undefined);
  if (services.length === 0) return [];
  const keyspaces = usedKeyspaces(model, services);
  return [
    ...services.flatMap((service) => databaseWarnings(service, keyspaces, model)),
    ...keyspaces.flatMap((used) => [...tenantWarnings(used, model), ...tableWarnings(used, model)]),
  ];
}

function usedKeyspaces({ databases }: RegionModel, all: readonly Workload[]): UsedKeyspace[] {
  return databases.flatMap((database, index) =>
    databaseShape(database).keyspaces.flatMap((keyspace, position) => {
      const users = database.users.filter((user) => user.database.keyspace === keyspace.name);
      const services = all.filter(({ name }) => users.some((user) => user.name === name));
      const path = `databases[${index}].keyspaces[${position}]`;
      return services.length === 0 ? [] : { path, keyspace, database, services };
    }),
  );
}

/** A service without a database, or with another keyspace than its entities. */
function databaseWarnings(
  service: Workload,
  keyspaces: readonly UsedKeyspace[],
  { workloads }: RegionModel,
): ArgumentProblem[] {
  const path = `workloads[${workloads.indexOf(service)}].database`;
  const keyspace = keyspaces.find(({ services }) => services.includes(service))?.keyspace;
  if (keyspace === undefined) {
    if (service.foreignStores?.some(({ name }) => name === "database") === true) return [];
    const kept = service.entities.length > 0 ? "entities" : "open sagas";
    return [{ path, reason: `is missing, so the library can't store the ${kept} of ${service.name}: add it` }];
  }
  const elsewhere = service.entities.filter((entity) => !hasTable(keyspace, entityTable(entity).name));
  return elsewhere.map(({ name }) => ({
    path: `${path}.keyspace`,
    reason: `is "${keyspace.name}", and the table of the entity ${name} is in another one: give both the same keyspace`,
  }));
}

function tenantWarnings({ path, keyspace, services }: UsedKeyspace, model: RegionModel): ArgumentProblem[] {
  const warning = (reason: string): ArgumentProblem[] => [{ path: `${path}.tenantIsolation`, reason }];
  const isolation = keyspace.tenantIsolation;
  if (isolation === undefined) return [];
  if (isolation !== KeyspaceIsolation.SharedDatabase) {
    return warning(
      `is ${isolation}, with which the library doesn't start in ${namesOf(services)}: use shared-database`,
    );
  }
  if (services.every(({ library }) => library?.hasTenants !== true)) {
    return warning(
      `needs tenants, and there are none, so the library answers 403 in ${namesOf(services)}: ` +
        "list them in tenants, or remove this key before the first update",
    );
  }
  if (namesTenants(model)) return [];
  const calls = new Calls(model);
  const routed = services.filter((service) => calls.routesTo(service).length > 0);
  if (routed.length === 0) return [];
  return warning(
    `needs each request's tenant, and the gateway names none, so the library answers 403 in ${namesOf(routed)}: ` +
      "set gateway.authentication",
  );
}

/** The platform's gateway removes a client's own header. It takes the tenant from a token, or from an edge that it trusts. */
const namesTenants = ({ gateway }: RegionModel): boolean =>
  gateway === undefined ||
  gateway.settings.authentication !== undefined ||
  gateway.settings.clientAuthority !== undefined;

function tableWarnings({ path, keyspace, database, services }: UsedKeyspace, model: RegionModel): ArgumentProblem[] {
  const { external } = database.settings;
  // The platform creates no tables there.
  if (external !== undefined && external.adminSecretName === undefined) return [];
  const missingFor = (service: Workload): string[] =>
    neededTables(service, model).filter((table) => !hasTable(keyspace, table));
  const lacking = services.filter((service) => missingFor(service).length > 0);
  if (lacking.length === 0) return [];
  const missing = [...new Set(lacking.flatMap(missingFor))].join(", ");
  const reason = `lacks ${missing}, so the library's events fail in ${namesOf(lacking)}: set database.eventTables to true`;
  return [{ path: `${path}.tables`, reason }];
}

/** Names of the tables that the library uses for a service's events. */
function neededTables({ name, library }: Workload, { events }: RegionModel): string[] {
  const { publishes = [], consumes = [] } = events?.contracts.find((contract) => contract.name === name) ?? {};
  return [
    ...(publishes.length + consumes.length > 0 ? [outboxTable.name] : []),
    ...(consumes.length > 0 ? [inboxTable.name] : []),
    ...(library?.coordinatesSaga === true ? [sagaTable.name] : []),
  ];
}

const hasTable = ({ tables }: Keyspace, table: string): boolean => tables.some(({ name }) => name === table);

const namesOf = (services: readonly Workload[]): string => services.map(({ name }) => name).join(", ");
