import { randomBytes } from "node:crypto";
import { PassThrough } from "node:stream";
import { UserError } from "../../shared/errors";
import { type Sink, sinkOf } from "../pipe";
import type { Session } from "../session";
import { connected } from "./client";
import type { Dump } from "./dump-format";
import { DumpSql } from "./dump-sql";
import { accessChecks, type RowSecurity } from "./row-security";

export interface LoadArgs {
  database: string;
  /** The role that gets all objects. */
  owner: string;
  /** Whether what the database has is dropped first. Otherwise it must be empty. */
  replace: boolean;
  rowSecurity?: RowSecurity | undefined;
  /** For the messages of psql and pg_restore. */
  errors: Sink;
}

/** Tables, types, functions and all else in the users' schemas, without extensions and their parts. */
const content = `SELECT own.classid, own.objid FROM pg_depend own JOIN pg_namespace space ON space.oid = own.refobjid
    WHERE own.refclassid = 'pg_namespace'::regclass AND own.deptype = 'n' AND own.classid <> 'pg_extension'::regclass
      AND space.nspname !~ '^(pg_|information_schema$)'
      AND NOT EXISTS (SELECT FROM pg_depend part
        WHERE (part.classid, part.objid, part.objsubid) = (own.classid, own.objid, 0) AND part.deptype IN ('e', 'i'))`;

const refuseContent = `DO $$
DECLARE
  names text[] := ARRAY(SELECT identity FROM (${content}) own, pg_identify_object(classid, objid, 0) ORDER BY type <> 'table', 1);
BEGIN
  IF cardinality(names) > 0 OR EXISTS (SELECT FROM pg_largeobject_metadata) THEN
    RAISE 'the database % isn''t empty: it has %', current_database(),
      coalesce(nullif(array_to_string(names[1:5], ', '), ''), 'large objects') || CASE WHEN cardinality(names) > 5 THEN ' and more' ELSE '' END
      USING HINT = 'A migration may have made that. With --replace, load drops all of it first, and keeps it if the load fails.';
  END IF;
END $$;`;

/** Extensions stay: only a superuser could create some of them again. */
const dropContent = `DO $$
DECLARE
  item record;
  object record;
BEGIN
  FOR item IN ${content} LOOP
    SELECT * INTO object FROM pg_identify_object(item.classid, item.objid, 0);
    -- It may have gone with an earlier one.
    IF object.identity IS NOT NULL THEN
      EXECUTE format('DROP %s %s CASCADE', replace(object.type, 'statistics object', 'statistics'), object.identity);
    END IF;
  END LOOP;
  FOR item IN SELECT nspname FROM pg_namespace space WHERE nspname !~ '^(pg_|information_schema$|public$)'
    AND pg_has_role(nspowner, 'USAGE')
    AND NOT EXISTS (SELECT FROM pg_depend WHERE (refclassid, refobjid) = ('pg_namespace'::regclass, space.oid) AND deptype = 'n')
    AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid) = ('pg_namespace'::regclass, space.oid) AND deptype = 'e')
  LOOP
    EXECUTE format('DROP SCHEMA %I', item.nspname);
  END LOOP;
  PERFORM lo_unlink(oid) FROM pg_largeobject_metadata;
END $$;`;

const psql = [
  "psql",
  "--no-psqlrc",
  "--quiet",
  "--set=ON_ERROR_STOP=1",
  "--set=SHOW_CONTEXT=never",
  "--output=/dev/null",
];

/**
 * Loads a dump in one transaction. COMMIT is sent last, and only after the dump's last line. So whatever ends the input early, the
 * server rolls back. psql's own --single-transaction would commit at any end of its input.
 *
 * @returns lines that say what was left out
 */
export async function loadDump(session: Pick<Session, "pipe">, dump: Dump, args: LoadArgs): Promise<string[]> {
  const { database, owner, replace, errors } = args;
  const sql = new DumpSql();
  let mayHaveCommitted = false;
  async function* script(): AsyncIterable<Buffer> {
    yield Buffer.from(
      [
        // From here on psql refuses its backslash commands, so a dump can't start a program beside the administrator's password.
        `\\restrict ${randomBytes(16).toString("hex")}`,
        "BEGIN;\nSET client_min_messages = warning;",
        // As administrator, who also owns the tables that the stack file declares.
        replace ? dropContent : refuseContent,
        `SET ROLE "${owner}";\n`,
      ].join("\n"),
    );
    for await (const chunk of dump.isArchive ? restored(session, dump, errors) : dump.bytes) yield sql.take(chunk);
    yield sql.end();
    // With the same owner as before, the services see the same rows.
    const rowSecurity = args.rowSecurity ?? (sql.leftOut.wasOwner(owner) ? "bypass" : undefined);
    yield Buffer.from(`${accessChecks(rowSecurity).join("\n")}\n`);
    mayHaveCommitted = true;
    // ANALYZE would warn of each catalog that isn't the owner's.
    yield Buffer.from("SET client_min_messages = error;\nANALYZE;\nCOMMIT;\n");
  }
  const unchanged = `Nothing was loaded: ${database} is as it was`;
  const code = await session
    .pipe(connected({ database }, psql), { input: script(), output: errors, errors })
    .catch((error: unknown) => {
      if (!(error instanceof UserError)) throw error;
      throw new UserError(`${error.message}\n${mayHaveCommitted ? unsure(database) : unchanged}`);
    });
  if (code === 0 && mayHaveCommitted) return sql.leftOut.report;
  // 3 is a statement's error. A connection may have been lost during COMMIT.
  throw new UserError(code === 3 || !mayHaveCommitted ? unchanged : unsure(database));
}

const unsure = (database: string): string =>
  `The end of the load wasn't confirmed: ${database} has all of the dump or none of it. Look with database shell`;

/** An archive's SQL. It comes back to this process, so that all formats are adapted in one way. */
async function* restored(session: Pick<Session, "pipe">, dump: Dump, errors: Sink): AsyncIterable<Buffer> {
  const sql = new PassThrough();
  const streams = { input: dump.bytes, output: sinkOf(sql, "the load"), errors };
  // Only with --create does it print the database's settings.
  session.pipe(["pg_restore", "--create", "--no-tablespaces", "--file=-"], streams).then(
    (code) =>
      code === 0 ? sql.end() : sql.destroy(new UserError("pg_restore can't read the dump: it is cut short or damaged")),
    (error: Error) => sql.destroy(error),
  );
  yield* sql;
}
