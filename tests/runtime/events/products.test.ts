import { Database } from "../../../runtime/events/database";
import { OutboxTable } from "../../../runtime/events/outbox-table";
import { lendLimited } from "../../../runtime/service/mysql-sessions";

// No external product runs in a test. These stand-ins have a product's version, and record what the library sends to it.

async function statementsFor(version: string): Promise<string> {
  const sent: string[] = [];
  const query = async (sql: string) => {
    sent.push(sql);
    return sql.split(";").map((one) => ({ rows: one.includes("version()") ? [{ version, idle: "0" }] : [] }));
  };
  const connection = { query, release: () => undefined };
  const database = new Database({ pool: { connect: async () => connection }, tenants: async () => ["acme", "globex"] });
  const table = new OutboxTable(database, "order", undefined);
  await table.sweep();
  await table.release(await table.lease("acme", ["o-1"]), []);
  await database.connected((lent) => database.transaction(lent, "acme", async () => true));
  return sent.join("\n");
}

// https://github.com/cockroachdb/cockroach/blob/03556f98c29c65e022d2c29cb03c99d0dc1b31b0/pkg/sql/unsupported_vars.go
test.each(["CockroachDB CCL v24.1.0", "PostgreSQL 15.2-YB-2.25.0.0-b0 on x86_64-pc-linux-gnu"])(
  "%s gets nothing that is meant for PostgreSQL's planner",
  async (version) => {
    const sent = await statementsFor(version);
    expect(new Set(sent.match(/(?<=SET LOCAL )\S+/g))).toEqual(
      new Set(["omega.tenant_id", "idle_in_transaction_session_timeout"]),
    );
    expect(sent).not.toMatch(/LATERAL|pg_backend_pid/);
    expect(sent).toContain("WHERE tenant_id = E'globex'");
  },
);

test("PostgreSQL gets its settings, and one sweep for all tenants", async () => {
  expect(await statementsFor("PostgreSQL 17.10 on x86_64-pc-linux-gnu")).toMatch(/LATERAL.*enable_sort/s);
});

test.each(["8.0.30-Vitess", "8.0.23-PlanetScale"])("%s works without transaction_timeout", async (version) => {
  const query = jest.fn(async (sql: string) => {
    if (sql.startsWith("SET")) throw Object.assign(new Error(), { sqlMessage: "unknown system variable" });
    return [[{ version }]];
  });
  const connection = { query, release: jest.fn(), destroy: jest.fn() };
  const limits = { totalMilliseconds: 20_000, idleMilliseconds: 30_000 };
  expect(await lendLimited({ getConnection: async () => connection }, limits)).toBe(connection);
  expect(query).toHaveBeenLastCalledWith("SET transaction_timeout = 20000");
});
