/** Protocol and SQL of a database's clients. */
export enum Dialect {
  MySql = "mysql",
  PostgreSql = "postgresql",
}

export const dialectPort: Record<Dialect, number> = { [Dialect.MySql]: 3306, [Dialect.PostgreSql]: 5432 };

/** A name in quotes, safe with all characters. */
export function quoted(dialect: Dialect, name: string): string {
  const mark = dialect === Dialect.MySql ? "`" : '"';
  return mark + name.replaceAll(mark, mark + mark) + mark;
}
