import { liveTypeOf, type LiveTable } from "./comparison";
import type { LiveKeyspace } from "./keyspace";
import { belongsIn } from "./keyspace-id";
import { bytesOf, literalOf, pageRows, quoted } from "./pages";

/** Whether the shard has a row that a search by this sharding column would look for in another shard. */
export async function hasMisplacedRows(
  keyspace: LiveKeyspace,
  shard: string,
  table: LiveTable,
  column: string,
): Promise<boolean> {
  const key = table.primary_key_columns;
  const limit = pageRows(keyspace.control.system);
  const select = `SELECT ${[column, ...key].map(bytesOf).join(", ")} FROM ${quoted(table.name)}`;
  const order = `ORDER BY ${key.map(quoted).join(", ")} LIMIT ${limit}`;
  let condition = "TRUE";
  for (;;) {
    const rows = await keyspace.select(shard, `${select} WHERE ${condition} ${order}`);
    if (rows.some(([value]) => typeof value !== "string" || !belongsIn(value, shard))) return true;
    const last = rows[limit - 1];
    if (last === undefined) return false;
    condition = afterKey(table, last.slice(1));
    await keyspace.findPrimaries();
  }
}

/** MySQL would use no range of the index for `(a, b) > (1, 2)`. */
function afterKey(table: LiveTable, values: string[]): string {
  const equal: string[] = [];
  const alternatives: string[] = [];
  for (const [index, column] of table.primary_key_columns.entries()) {
    const value = literalOf(values[index] ?? "", liveTypeOf(table, column));
    alternatives.push([...equal, `${quoted(column)} > ${value}`].join(" AND "));
    equal.push(`${quoted(column)} = ${value}`);
  }
  return alternatives.join(" OR ");
}
