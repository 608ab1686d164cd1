import type { DatabaseUser } from "../content/steps";
import type { KeyspaceContent } from "../tables";
import { vitessContent } from "./content";
import { databasesOf, TenantIsolation } from "../tenancy";
import { sharedTableRules } from "./query-rules";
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
  /** Only where tenants share tables. */
  queryRules?: ReturnType<typeof sharedTableRules>;
}

/** Where each tenant has its own keyspace, a service has a user for each tenant, which reaches only that keyspace. */
export function userNames(user: DatabaseUser, keyspace: KeyspaceContent, tenants: readonly string[]): string[] {
  if (keyspace.tenantIsolation !== TenantIsolation.DatabasePerTenant) return [user.name];
  return tenants.map((tenant) => `${user.name}.${tenant}`);
}

/** Only migrations change tables, and they don't come through the gateways. */
export function accessRules(
  keyspaces: readonly KeyspaceContent[],
  tenants: readonly string[],
  users: readonly DatabaseUser[],
): DatabaseAccessRules[] {
  return keyspaces.flatMap((keyspace) => {
    const own = users.filter((user) => user.keyspace === keyspace.name);
    return databasesOf(keyspace, tenants).map((database, index): DatabaseAccessRules => {
      const isShared = keyspace.tenantIsolation === TenantIsolation.SharedDatabase;
      const names = own.flatMap((user) => {
        const all = userNames(user, keyspace, tenants);
        return all.length === 1 ? all : all.slice(index, index + 1);
      });
      const [content] = vitessContent([keyspace], tenants).slice(index);
      const tables = Object.keys(content?.vschema.tables ?? {});
      return {
        keyspace: database,
        tables: {
          table_groups: tables.map((table) => ({
            name: table,
            table_names_or_prefixes: [table],
            readers: names,
            writers: names,
            admins: [migrationsCaller],
          })),
        },
        queryRules: isShared ? sharedTableRules(tables) : undefined,
      };
    });
  });
}

/** Names of the files in each keyspace's folder. */
export const accessFiles = { tables: "acl.json", queryRules: "rules.json" };
export const accessFolder = "/etc/omega/access";
