/** A table in the answer of `GetSchema`. */
export interface LiveTable {
  name: string;
  /** As `SHOW CREATE TABLE` prints it. */
  schema: string;
  primary_key_columns: string[];
  fields: { name: string; type: string }[];
}

export const liveTypeOf = ({ fields }: LiveTable, column: string): string | undefined =>
  fields.find(({ name }) => name === column)?.type;

/** Names of the declared tables that are missing, or have other columns or indexes. @param ddl statements of `createMySqlTable` */
export function differingTables(ddl: string, tables: LiveTable[]): string[] {
  const statements = [...ddl.matchAll(/^CREATE TABLE `(.+)` \([^;]+/gm)];
  if (statements.length === 0) throw new Error("the migration's file declares no table");
  return statements.flatMap(([statement, name = ""]) => {
    const live = tables.find((table) => table.name === name);
    return live !== undefined && clausesOf(live.schema) === clausesOf(statement) ? [] : [name];
  });
}

/** Both forms have an indented line for each column and index. MySQL puts unique indexes first. */
function clausesOf(statement: string): string {
  const clauses = statement.split("\n").filter((line) => line.startsWith(" "));
  return clauses.map(normalized).sort().join("\n");
}

/** MySQL spells some defaults out, and leaves others away. */
const normalized = (clause: string): string =>
  clause
    .toLowerCase()
    .replace(/,$/, "")
    .replace(" boolean ", " tinyint(1) ")
    .replace(" character set utf8mb4", "")
    .replace(" collate utf8mb4_bin", "")
    .replace(/( default|(?<! not)) null$/, "")
    .replaceAll(" ", "");
