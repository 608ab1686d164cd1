import { createReadStream, createWriteStream, fstatSync, openSync, renameSync, rmSync, statSync } from "node:fs";
import { finished } from "node:stream/promises";
import { messageOf, UserError } from "../../shared/errors";
import { ownOutput, sinkOf } from "../pipe";
import { hasTerminal } from "../session";
import type { Target } from "../targets";
import { connected, onPrimary, withClient } from "./client";
import { openDump } from "./dump-format";
import { psqlCommand, roleForDump } from "./dump-role";
import { loadDump } from "./load";
import { rowSecurityChoices } from "./row-security";
import { databaseNamed, serversIn } from "./servers";

/** The keyspace may be left out before the client's options, which begin with a dash. */
function chosen(target: Target, further: readonly string[]) {
  const named = further[0]?.startsWith("-") === false ? 1 : 0;
  const database = databaseNamed(named === 0 ? undefined : further[0], serversIn(target.resources));
  return { ...database, options: further.slice(named) };
}

/** `psql` as the keyspace's owner, so that services may use what it creates. */
export async function shell(target: Target, further: string[]): Promise<void> {
  const { server, name, owner, options } = chosen(target, further);
  await withClient(target, server, async (session) => {
    const psql = connected({ database: name, role: owner }, ["psql", ...options]);
    process.exitCode = await session.attach(psql, { stdin: true, tty: hasTerminal() });
  });
}

/** @param file undefined: standard output */
export async function dump(target: Target, further: string[], file: string | undefined): Promise<void> {
  const { server, options, ...database } = chosen(target, further);
  if (options.some((option) => /^(-f|--file\b|-Fd|--format=d)/.test(option))) {
    throw new UserError(
      "pg_dump would write into its pod, which is deleted: put --file before --, and use no directory format",
    );
  }
  const hasFormat = options.some((option) => /^(-F|--format\b)/.test(option));
  if (file === undefined && process.stdout.isTTY && !hasFormat) {
    throw new UserError("a dump is binary: name a file with --file, or redirect the output");
  }
  const needsAllRows = !options.some((option) => /^(--role\b|--enable-row-security$|--schema-only$|-s$)/.test(option));
  const asSuperuser =
    server.store.engine === "RDS" ? undefined : (sql: string) => onPrimary(target, server, psqlCommand(sql));
  const into = file === undefined ? undefined : partialFile(file);
  try {
    await withClient(target, server, async (session) => {
      const { output, errors } = ownOutput();
      const role = needsAllRows ? await roleForDump(session, { database, asSuperuser, errors }) : undefined;
      if (role !== undefined) console.error(`Row-level security is forced, so the role ${role} reads the rows.`);
      const command = connected({ database: database.name, role }, ["pg_dump", "--format=custom", ...options]);
      const code = await session.pipe(command, { output: into?.write ?? output, errors });
      if (code !== 0)
        throw new UserError(`pg_dump failed: ${into ? `${file} wasn't written` : "the output is no whole dump"}`);
      await into?.keep();
    });
  } finally {
    into?.remove();
  }
}

/** A private file that gets its name when it is whole. Until then an older one stays. */
function partialFile(file: string) {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() === false)
    throw new UserError(`--file: ${file} is no regular file`);
  const partial = `${file}.partial-${process.pid}`;
  const stream = createWriteStream(partial, { fd: opened(partial, "wx") });
  return {
    write: sinkOf(stream, file),
    keep: async (): Promise<void> => {
      await finished(stream.end());
      renameSync(partial, file);
    },
    remove: (): void => rmSync(partial, { force: true }),
  };
}

function opened(file: string, flags: string): number {
  try {
    return openSync(file, flags, 0o600);
  } catch (error) {
    throw new UserError(`--file: ${messageOf(error)}`);
  }
}

export interface LoadFlags {
  file: string | undefined;
  replace: boolean;
  rowSecurity?: string | undefined;
}

export async function load(target: Target, further: string[], flags: LoadFlags): Promise<void> {
  const { file, replace } = flags;
  const rowSecurity = rowSecurityChoices.find((choice) => choice === flags.rowSecurity);
  if (rowSecurity !== flags.rowSecurity) {
    throw new UserError(`--row-security is "${flags.rowSecurity}", must be ${rowSecurityChoices.join(" or ")}`);
  }
  const { server, name, owner, options } = chosen(target, further);
  if (options.length > 0) throw new UserError(`unexpected argument "${options[0]}": a dump is named with --file`);
  if (owner === undefined) {
    throw new UserError(
      `${name} has tenants, whose grants and policies a load would drop. Add rows with database shell`,
    );
  }
  if (file === undefined && process.stdin.isTTY)
    throw new UserError("which dump? Name it with --file, or redirect the input");
  const fd = file === undefined ? 0 : opened(file, "r");
  const stats = fstatSync(fd);
  if (stats.isDirectory()) {
    throw new UserError("the dump is a folder. Make one file of it: pg_restore --file dump.sql <folder>");
  }
  const input = file === undefined ? process.stdin : createReadStream(file, { fd });
  let read = 0;
  async function* counted(): AsyncIterable<Buffer> {
    for await (const chunk of input as AsyncIterable<Buffer>) {
      read += chunk.length;
      yield chunk;
    }
  }
  const megabytes = (bytes: number) => `${(bytes / 1e6).toFixed(1)} MB`;
  const total = stats.isFile() ? ` of ${megabytes(stats.size)}` : "";
  const progress = () =>
    console.error(
      input.readableEnded
        ? `${name}: all is read; writing rows and indexes`
        : `${name}: ${megabytes(read)}${total} read`,
    );
  let timer: NodeJS.Timeout | undefined;
  try {
    const given = await openDump(counted());
    await withClient(
      target,
      server,
      async (session) => {
        console.error(`Loading into ${name}, in one transaction`);
        timer = setInterval(progress, 5000);
        const leftOut = await loadDump(session, given, {
          database: name,
          owner,
          replace,
          rowSecurity,
          errors: ownOutput().errors,
        });
        clearInterval(timer);
        for (const line of leftOut) console.error(line);
        console.error(`Loaded ${megabytes(read)} into ${name}. All objects belong to ${owner}.`);
      },
      given.leastVersion,
    );
  } finally {
    clearInterval(timer);
    input.destroy();
  }
}
