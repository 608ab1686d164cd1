import type { DatabaseUser } from "../content/steps";
import type { KeyspaceContent } from "../tables";
import { lookupName } from "./content";
import { databasesOf, TenantIsolation } from "../tenancy";
import type { KeyspaceInVitess } from "./keyspaces";
import { type QueryRule, selectQueryRules } from "./query-rules";
import { migrationsCaller } from "./programs/names";

interface TableAccess {
  table_groups: {
    name: string;
    table_names_or_prefixes: string[];
    readers: string[];
    writers: string[];
    admins: string[];
  }[];
}

/** Access rules in a tablet's files. */
export interface DatabaseAccessRules {
  /** Keyspace of Vitess. */
  keyspace: string;
  tables: TableAccess;
  /** A tablet reloads `tables`, but reads these only at its start. */
  queryRules: QueryRule[];
}

/** Where each tenant has its own keyspace, a service has a user for each tenant, which reaches only that keyspace. */
export function userNames(user: DatabaseUser, keyspace: KeyspaceContent, tenants: readonly string[]): string[] {
  if (keyspace.tenantIsolation !== TenantIsolation.DatabasePerTenant) return [user.name];
  return tenants.map((tenant) => `${user.name}.${tenant}`);
}

/** Only the platform's migrations change declared tables, and they don't come through the gateways. */
export function accessRules(
  keyspaces: readonly Omit<KeyspaceInVitess, "shards" | "spansRegions">[],
  tenants: readonly string[],
  users: readonly DatabaseUser[],
): DatabaseAccessRules[] {
  return keyspaces.flatMap((keyspace) => {
    const own = users.filter((user) => user.keyspace === (keyspace.partOf ?? keyspace.name));
    if (keyspace.ownMigrations === true) return accessOfApplication(keyspace, own);
    return databasesOf(keyspace, tenants).map((database, index): DatabaseAccessRules => {
      const isShared = keyspace.tenantIsolation === TenantIsolation.SharedDatabase;
      const names = own.flatMap((user) => {
        const all = userNames(user, keyspace, tenants);
        return all.length === 1 ? all : all.slice(index, index + 1);
      });
      const tables = keyspace.tables.map(({ name }) => name);
      const lookups = isShared ? [] : possibleLookups(keyspace);
      const group = (name: string, members: string[]): TableAccess["table_groups"][number] => ({
        name,
        table_names_or_prefixes: members,
        readers: names,
        writers: names,
        admins: [migrationsCaller],
      });
      const groups = tables.map((table) => group(table, [table]));
      if (lookups.length > 0) groups.push(group("_lookups", lookups));
      return {
        keyspace: database,
        tables: { table_groups: groups },
        queryRules: selectQueryRules(keyspace),
      };
    });
  });
}

/** Its services may do everything with each table. A tablet has only one keyspace, so the rule reaches no other. */
function accessOfApplication(
  keyspace: Pick<KeyspaceInVitess, "name" | "ownMigrations" | "partOf">,
  users: readonly DatabaseUser[],
): DatabaseAccessRules {
  const names = users.map(({ name }) => name);
  const admins = [...names, migrationsCaller];
  const all = { name: "all", table_names_or_prefixes: ["%"], readers: names, writers: names, admins };
  return { keyspace: keyspace.name, tables: { table_groups: [all] }, queryRules: selectQueryRules(keyspace) };
}

/** Rules and VSchema change at different times. With a rule for each column's lookup, a unique index comes and goes without a denied write. */
function possibleLookups({ tables }: KeyspaceContent): string[] {
  const names = new Set(tables.flatMap((table) => table.columns.map(({ name }) => lookupName(table.name, name))));
  // A tablet refuses rules that name a table twice.
  for (const { name } of tables) names.delete(name);
  return [...names];
}

/** Names of the files in each keyspace's folder. */
export const accessFiles = { tables: "acl.json", queryRules: "rules.json" };
export const accessFolder = "/etc/omega/access";
