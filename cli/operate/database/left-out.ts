const name = String.raw`(?:"(?:[^"]|"")+"|[^\s"';]+)`;

const setting = new RegExp(
  `^ALTER (?:DATABASE|ROLE (?<role>${name}) IN DATABASE) ${name} SET (?<key>${name}) TO (?<value>[^]*);$`,
);
const right = new RegExp(
  `^(?:ALTER DEFAULT PRIVILEGES [^]*?)?(?:GRANT|REVOKE) [^]* (?:TO|FROM) (${name})(?: WITH GRANT OPTION)?;$`,
);
const tableOwner = new RegExp(`^ALTER TABLE [^]* OWNER TO (${name});$`);

/** Statements for operating the old server, which need a superuser. */
export const privileged =
  /^(?:CREATE (?:EXTENSION (?:IF NOT EXISTS )?(?="?pg_stat_statements\b)|EVENT TRIGGER |PUBLICATION |SUBSCRIPTION )[^\s;]+|SECURITY LABEL [^]*?(?= IS ))/;

const unquoted = (text: string): string => text.replace(/^"|"$/g, "");

/** Collects what a user must know of the statements that a load leaves out. */
export class LeftOut {
  private readonly lines: string[] = [];
  private readonly grantees = new Set<string>();
  private readonly owners = new Set<string>();

  add(statement: string): void {
    const beginning = privileged.exec(statement)?.[0];
    if (beginning !== undefined) this.lines.push(`Left out, because it needs a superuser: ${beginning}`);
    const grantee = right.exec(statement)?.[1];
    if (grantee !== undefined) this.grantees.add(unquoted(grantee));
    const owner = tableOwner.exec(statement)?.[1];
    if (owner !== undefined) this.owners.add(unquoted(owner));
    const groups = setting.exec(statement)?.groups;
    if (groups !== undefined) this.addSetting(groups);
  }

  /** Whether the dump says that this role had all tables. */
  wasOwner(role: string): boolean {
    return this.owners.size === 1 && this.owners.has(role);
  }

  get report(): string[] {
    if (this.grantees.size === 0) return this.lines;
    const roles = [...this.grantees].sort().join(", ");
    return [
      ...this.lines,
      `Left out: rights granted to or revoked from ${roles}. The services may read and change everything.`,
    ];
  }

  private addSetting({ role, key = "", value }: Record<string, string | undefined>): void {
    // An application's own setting, such as app.jwt_secret, may be a secret.
    const shown = key.includes(".") ? "<its value>" : value;
    const of = role === undefined ? "the database" : `the role ${role}`;
    this.lines.push(`Left out: a setting of ${of}. To keep it: ALTER DATABASE <keyspace> SET ${key} TO ${shown}`);
  }
}
