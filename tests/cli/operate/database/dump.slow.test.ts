import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { openDump } from "../../../../cli/operate/database/dump-format";
import { DumpSql } from "../../../../cli/operate/database/dump-sql";

// tests/e2e/runtime/database-load.test.ts loads what the real pg_dump writes. Here are the cases that it can't write.

const dumpOf = (sql: string) =>
  `--\n-- PostgreSQL database dump\n--\n${sql}--\n-- PostgreSQL database dump complete\n--\n`;

function adapted(dump: string, size = Infinity): string {
  const [sql, bytes, parts] = [new DumpSql(), Buffer.from(dump), [] as Buffer[]];
  for (let at = 0; at < bytes.length; at += size) parts.push(sql.take(bytes.subarray(at, at + size)));
  sql.end();
  return Buffer.concat(parts).toString();
}

const kept = `CREATE FUNCTION public."it's"() RETURNS void AS $_$
BEGIN
GRANT ALL ON notes TO PUBLIC; -- $$
COMMIT;
END $_$;
COMMENT ON TABLE public.a$b$ IS 'it''s;
DROP TABLE notes;
';
ALTER TABLE public.notes ADD CONSTRAINT c CHECK (text <> ' OWNER TO x');
COPY public.notes (text) FROM stdin;
GRANT 'é heroku_ext.citext;
\\\\.

-- PostgreSQL database dump complete
\\.
`;

test("rows, strings and functions pass unchanged, wherever chunks end, also with Windows' line ends", () => {
  const dump = dumpOf(`${kept}GRANT ALL ON TABLE public.notes TO app;\n`);
  for (const size of [1, 2, 3, 7, 64, Infinity]) {
    expect([adapted(dump, size), adapted(dump.replaceAll("\n", "\r\n"), size)]).toEqual([kept, kept]);
  }
});

test("a dump that ends anywhere before its last comment is refused", () => {
  const dump = dumpOf(kept);
  for (let length = 0; length < dump.length - "\n--\n".length; length += 1) {
    expect(() => adapted(dump.slice(0, length))).toThrow("cut short");
  }
  expect(() => adapted(`${dump}SET row_security = off;\n`)).toThrow("cut short");
});

test.each([
  "SET transaction_timeout = 0;",
  "SET default_tablespace = fast;",
  "SELECT * FROM pg_catalog.pg_restore_relation_stats(\n\t'version', '180000'::integer\n);",
  "COPY public.spatial_ref_sys (srid) FROM stdin;\n\\.",
  'ALTER TABLE public.notes OWNER TO "the ""old"" one";',
  "\\! date",
])("another version's or server's %j is left out", (statement) => {
  expect(adapted(dumpOf(`${statement}\n`))).toBe("");
});

const open = (...parts: (string | Buffer)[]) => openDump(Readable.from(parts.map((part) => Buffer.from(part))));

test("gzip and a byte order mark are taken off", async () => {
  const { isArchive, bytes } = await open(gzipSync(`\uFEFF${dumpOf(kept)}`));
  expect([isArchive, String(await buffer(bytes))]).toEqual([false, dumpOf(kept)]);
});

test("an archive of version 17 needs that client", async () => {
  const headers = await Promise.all([15, 16].map((minor) => open("PG", "DMP", Buffer.of(1, minor, 0))));
  expect(headers.map(({ leastVersion }) => leastVersion)).toEqual([0, 17]);
});

test.each([
  ["is empty", ""],
  ["UTF-16", Buffer.from(`\uFEFF${dumpOf("")}`, "utf16le")],
  ["pg_dumpall", "--\n-- PostgreSQL database cluster dump\n--\n"],
  ["before its beginning", "Password: PGDMP"],
  ["database shell", "CREATE TABLE notes ();\n"],
  ["cut short", gzipSync(dumpOf(kept)).subarray(0, -4)],
])("what load can't take is named: %s", async (message, input) => {
  await expect(open(input)).rejects.toThrow(message);
});
