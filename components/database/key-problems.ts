/** Keys that an engine can't create, or by which it would miss rows. */

import type { ArgumentProblem } from "../shared/arguments";
import { DatabaseEngine } from "./capabilities";
import { Dialect } from "./dialect";
import type { DatabaseShape } from "./problems";
import { type ColumnDefinition, ColumnType, defaultTextLength, type TableDefinition } from "./tables";
import { TenantIsolation } from "./tenancy";
import { lookupsOf, shardingColumnOf } from "./vitess/content";
import { identifierLength, indexName, ownedByTenants } from "./content/ddl";

const mySqlLimits = { keyBytes: 3072, nameLength: 64 };

export function keyProblems({
  engine,
  external,
  keyspaces,
}: Pick<DatabaseShape, "engine" | "external" | "keyspaces">): ArgumentProblem[] {
  const isVitess = engine === DatabaseEngine.Vitess;
  const isMySql = isVitess || (engine === DatabaseEngine.External && external?.dialect === Dialect.MySql);
  return keyspaces.flatMap((keyspace, index) => {
    const isShared = keyspace.tenantIsolation === TenantIsolation.SharedDatabase;
    const tables = isShared ? keyspace.tables.map(ownedByTenants) : keyspace.tables;
    const reasons = [
      ...(isMySql ? tables.flatMap(longKeys) : sharedIndexNames(tables)),
      ...(isVitess ? [...tables.flatMap(ambiguousKeys), ...badLookupNames(tables)] : []),
    ];
    return reasons.map((reason) => ({ path: `keyspaces[${index}].tables`, reason }));
  });
}

/** Vitess hashes a value as the statement spells it, so 1.5 and 1.50 lead to different shards. */
function ambiguousKeys(table: TableDefinition): string[] {
  const hashed = [shardingColumnOf(table), ...lookupsOf(table).map(({ column }) => column)];
  return table.columns
    .filter(({ name, type }) => hashed.includes(name) && [ColumnType.Timestamp, ColumnType.Decimal].includes(type))
    .map(
      ({ name, type }) =>
        `${table.name}.${name} is a ${type}, which has several spellings, so Vitess would miss rows and accept duplicates: ` +
        "use an integer, an identifier or a text as a sharding column or a unique column",
    );
}

function bytesOf({ type, length = defaultTextLength }: ColumnDefinition): number {
  const bytes: Record<ColumnType, number> = {
    [ColumnType.Identifier]: identifierLength,
    [ColumnType.Text]: 4 * length,
    [ColumnType.LongText]: Infinity,
    [ColumnType.Integer]: 8,
    [ColumnType.Decimal]: 9,
    [ColumnType.Boolean]: 1,
    [ColumnType.Timestamp]: 7,
    [ColumnType.Json]: Infinity,
    [ColumnType.Binary]: 128,
  };
  return bytes[type];
}

function longKeys({ name, columns, primaryKey, indexes = [] }: TableDefinition): string[] {
  const keys = [primaryKey, ...indexes.map((index) => index.columns)];
  return keys.flatMap((key) => {
    const sizes = columns.filter((column) => key.includes(column.name)).map(bytesOf);
    if (sizes.reduce((sum, size) => sum + size, 0) <= mySqlLimits.keyBytes) return [];
    return (
      `the key (${key.join(", ")}) of ${name} is longer than MySQL's ${mySqlLimits.keyBytes} bytes, at 4 for each character of a text: ` +
      "lower a length, and index no long-text or json"
    );
  });
}

function badLookupNames(tables: readonly TableDefinition[]): string[] {
  const lookups = tables.flatMap(lookupsOf);
  const all = [...tables, ...lookups];
  const fix = "give the table or its unique column another name";
  return [...new Set(lookups.map(({ name }) => name))].flatMap((name) => {
    if (name.length > mySqlLimits.nameLength)
      return `the name of the lookup table ${name} has over ${mySqlLimits.nameLength} characters: ${fix}`;
    return all.filter((each) => each.name === name).length > 1
      ? `the name of the lookup table ${name} is taken: ${fix}`
      : [];
  });
}

/** PostgreSQL has one set of names for a schema, and would skip the second index as existing. */
function sharedIndexNames(tables: readonly TableDefinition[]): string[] {
  const indexes = tables.flatMap((table) =>
    (table.indexes ?? []).map((index) => ({
      name: indexName(table, index),
      title: `${table.name} (${index.columns.join(", ")})`,
    })),
  );
  return indexes.flatMap(({ name, title }) => {
    const first = indexes.find((each) => each.name === name)?.title ?? title;
    if (first === title) return [];
    return `the indexes of ${first} and ${title} have the same name, ${name}, so only one would exist: give a column another name`;
  });
}
