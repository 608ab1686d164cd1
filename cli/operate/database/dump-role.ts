import { UserError } from "../../shared/errors";
import type { Sink } from "../pipe";
import type { Session } from "../session";
import { connected } from "./client";
import type { Database } from "./servers";

/** Has no login. If the administrator itself bypassed policies, its views and functions would too. */
const dumpRole = "omega_dump";

const hasHiddenRows = "SELECT EXISTS (SELECT FROM pg_class WHERE relrowsecurity AND row_security_active(oid))";

/** Only their owner can read large objects. */
const creation = (administrator: string, owner: string | undefined): string => `SET client_min_messages = warning;
DO $$ BEGIN
  IF to_regrole('${dumpRole}') IS NULL THEN CREATE ROLE ${dumpRole} NOLOGIN BYPASSRLS; END IF;
END $$;
GRANT pg_read_all_data${owner === undefined ? "" : `, "${owner}"`} TO ${dumpRole};
GRANT ${dumpRole} TO ${administrator} WITH INHERIT FALSE, SET TRUE`;

export const psqlCommand = (sql: string): string[] => ["psql", "--no-psqlrc", "-Atq", `--command=${sql}`];

export interface DumpRoleArgs {
  database: Database;
  /** Runs SQL as a superuser. Default: the administrator may create such a role itself. */
  asSuperuser?: ((sql: string) => Promise<unknown>) | undefined;
  /** For the messages of psql. */
  errors: Sink;
}

/**
 * Forced row-level security hides rows from the administrator too, and pg_dump then fails. For such a database this creates a role
 * that sees all rows.
 *
 * @returns that role, or undefined if the administrator sees all rows
 */
export async function roleForDump(session: Pick<Session, "pipe">, args: DumpRoleArgs): Promise<string | undefined> {
  const { database, errors } = args;
  const ask = async (sql: string): Promise<string> => {
    let answer = "";
    const output: Sink = async (bytes) => void (answer += String(bytes));
    const code = await session.pipe(connected({ database: database.name }, psqlCommand(sql)), { output, errors });
    if (code !== 0) throw new UserError(`psql can't make sure that pg_dump sees all rows of ${database.name}`);
    return answer.trim();
  };
  if ((await ask(hasHiddenRows)) !== "t") return undefined;
  const administrator = await ask("SELECT quote_ident(session_user)");
  await (args.asSuperuser ?? ask)(creation(administrator, database.owner));
  return dumpRole;
}
