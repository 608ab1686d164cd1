/** A database's tables after the last update. Every release has kept them in the files of its migration. */

import { lookupsIn, shardingColumnIn, type VSchema } from "../../database/vitess/programs/tables/vschema";
import { isRecord } from "../../shared/records";
import { textAt, valueAt } from "../../shared/stored-state";
import type { DatabaseModel } from "../model";
import type { History } from "./history";

export interface SqlColumn {
  /** In the engine's SQL. */
  type: string;
  isNullable: boolean;
}

/** Keys are lists of columns, such as `team, id`. */
export interface SqlTable {
  /** Its database, with a tenant's schema if it is in one. */
  place: string;
  name: string;
  columns: Map<string, SqlColumn>;
  primaryKey: string;
  uniqueKeys: string[];
  /** Only on Vitess. */
  shardingColumn: string | undefined;
}

const migrationsOf = ({ name }: DatabaseModel): string[] => [`${name}-migration`, `${name}-setup`];

export function formerTables(database: DatabaseModel, history: History): SqlTable[] {
  return migrationsOf(database).flatMap((migration) => {
    const files = valueAt(history.of(database).outputsOf("ConfigMap", `${migration}-content`), "data");
    return isRecord(files) ? tablesInFiles(files) : [];
  });
}

/** Then the tables may not be as the files say. */
export function hasMigrationFailed(database: DatabaseModel, history: History): boolean {
  return migrationsOf(database).some((migration) => {
    const status = valueAt(history.of(database).outputsOf("Job", `${migration}-job`), "status");
    return Number(valueAt(status, "failed")) > 0 && !valueAt(status, "succeeded");
  });
}

/** Reads the statements of database/content/ddl.ts. Lookup tables are left out. */
export function tablesInFiles(files: Record<string, unknown>): SqlTable[] {
  const tables = new Map<string, SqlTable>();
  const stems = Object.keys(files).flatMap((file) => /^(.+)\.sql$/.exec(file)?.[1] ?? []);
  for (const stem of stems.sort()) {
    const database = textAt(files, `${stem}.database`) ?? stem;
    const sql = (textAt(files, `${stem}.sql`) ?? "").replaceAll(/["`]/g, "");
    const json = textAt(files, `${stem}.vschema.json`);
    const vschema: VSchema | undefined = json === undefined ? undefined : JSON.parse(json);
    for (const [, name = "", body = ""] of sql.matchAll(/^CREATE TABLE (?:IF NOT EXISTS )?(\S+) \(([^;]+)/gm)) {
      tables.set(`${database}.${name}`, tableOf(`${database}.${name}`, body, vschema));
    }
    for (const [, name = "", key = ""] of sql.matchAll(/^CREATE UNIQUE INDEX .+ ON (\S+) \((.+)\)/gm)) {
      tables.get(`${database}.${name}`)?.uniqueKeys.push(key);
    }
    for (const { name } of vschema === undefined ? [] : lookupsIn(vschema)) tables.delete(`${database}.${name}`);
  }
  return [...tables.values()];
}

function tableOf(fullName: string, body: string, vschema: VSchema | undefined): SqlTable {
  const dot = fullName.lastIndexOf(".");
  const name = fullName.slice(dot + 1);
  const columns = new Map<string, SqlColumn>();
  for (const [, column = "", type = "", not] of body.matchAll(/^ +(\w+) (.+?) (NOT )?NULL,$/gm)) {
    columns.set(column, { type, isNullable: not === undefined });
  }
  return {
    place: fullName.slice(0, dot),
    name,
    columns,
    primaryKey: /PRIMARY KEY \((.+)\)/.exec(body)?.[1] ?? "",
    uniqueKeys: [...body.matchAll(/UNIQUE KEY \w+ \((.+)\)/g)].map(([, key = ""]) => key),
    shardingColumn: vschema && shardingColumnIn(vschema, name),
  };
}
