import type { ServiceDatabase } from "./database";
import type { CountedTable } from "./storage-settings";

/** What a number, a boolean or a time counts as. */
export const fixedBytes = 8;
const fixedTypes = ["integer", "decimal", "boolean", "timestamp"];

/** A statement reads about so many bytes, going by the rows before, and at most so many rows. */
const batch = { bytes: 8 * 2 ** 20, rows: 2_000, firstRows: 100 };

/** Where the scan of a tenant's rows in one table stands. It survives JSON. */
export interface Scan {
  /** Size of the rows so far. */
  bytes: number;
  /** Number of rows to read next. */
  rows: number;
  /** Primary key of the last row. */
  after?: StoredValue[];
  isDone?: boolean;
}

type StoredValue = { time: number } | { hex: string } | { value: unknown };

export const newScan: Scan = { bytes: 0, rows: batch.firstRows };

/** Adds up the sizes of the next rows, in the order of the primary key. The values themselves stay in the database. */
export async function scanNext(
  database: ServiceDatabase,
  tenant: string,
  table: CountedTable,
  scan: Scan,
): Promise<Scan> {
  const { isPostgreSql } = database;
  const quoted = (name: string): string => (isPostgreSql ? `"${name}"` : `\`${name}\``);
  const keys = table.primaryKey.map(quoted);
  const sizes = table.columns.map(({ name, type }) => {
    if (fixedTypes.includes(type)) return `${fixedBytes}`;
    const value = isPostgreSql && type === "json" ? `CAST(${quoted(name)} AS TEXT)` : quoted(name);
    return `COALESCE(OCTET_LENGTH(${value}), 0)`;
  });
  const [condition, values] =
    scan.after === undefined ? ["TRUE", []] : behind(keys, scan.after.map(restored), isPostgreSql);
  const sql = `SELECT ${keys.join(", ")}, ${sizes.join(" + ")} AS omega_bytes FROM ${quoted(table.name)}
    WHERE tenant_id = ? AND ${condition} ORDER BY ${keys.join(", ")} LIMIT ${Number(scan.rows)}`;
  const rows = await database.read(sql, [tenant, ...values]);
  const found = rows.reduce((sum, row) => sum + Number(row.omega_bytes), 0);
  const last = rows[scan.rows - 1];
  if (last === undefined) return { ...scan, bytes: scan.bytes + found, isDone: true };
  return {
    bytes: scan.bytes + found,
    rows: Math.min(batch.rows, Math.ceil((rows.length * batch.bytes) / found)),
    after: table.primaryKey.map((name) => stored(last[name])),
  };
}

/** The condition for rows behind a key, in the form for which the engine seeks in its index. */
export function behind(keys: readonly string[], values: unknown[], isPostgreSql: boolean): [string, unknown[]] {
  if (isPostgreSql) return [`(${keys.join(", ")}) > (${keys.map(() => "?").join(", ")})`, values];
  const ways = keys.map((key, index) =>
    [...keys.slice(0, index).map((before) => `${before} = ?`), `${key} > ?`].join(" AND "),
  );
  return [`(${ways.join(" OR ")})`, keys.flatMap((_, index) => values.slice(0, index + 1))];
}

function stored(value: unknown): StoredValue {
  if (value instanceof Date) return { time: value.getTime() };
  return Buffer.isBuffer(value) ? { hex: value.toString("hex") } : { value };
}

function restored(value: StoredValue): unknown {
  if ("time" in value) return new Date(value.time);
  return "hex" in value ? Buffer.from(value.hex, "hex") : value.value;
}
