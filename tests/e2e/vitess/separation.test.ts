import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { RowDataPacket } from "mysql2/promise";
import { projectRoot } from "../../../cli/shared/paths";
import {
  Bulkhead,
  ColumnType,
  DatabaseEngine,
  ShardedDatabase,
  type TableDefinition,
  TenantIsolation,
} from "../../../components";
import { IssuerKind } from "../../../components/certificates/certificates";
import { Vitess } from "../../harness/vitess";
import { type DeclaredDatabase, declaredDatabase } from "../../harness/vitess-declared";

jest.setTimeout(300_000);

const declareTable = (name: string): TableDefinition => ({
  name,
  columns: [
    { name: "id", type: ColumnType.Integer },
    { name: "cents", type: ColumnType.Integer },
  ],
  primaryKey: ["id"],
});

/** Plans a database with one keyspace of each kind. Each has a login of its own name. */
function planDatabase(sharedTables: string[]): Promise<DeclaredDatabase> {
  const keyspaces = [
    { name: "app", ownMigrations: true, tables: [] },
    { name: "bank", tables: [declareTable("accounts")] },
    { name: "shop", tenantIsolation: TenantIsolation.SharedDatabase, tables: sharedTables.map(declareTable) },
  ];
  return declaredDatabase(() => {
    new ShardedDatabase("database", {
      engine: DatabaseEngine.Vitess,
      namespace: "database",
      clientsNamespace: "shop",
      region: "us-east-1",
      regions: ["us-east-1"],
      keyspaces,
      clients: keyspaces.map(({ name }) => ({
        service: name,
        keyspace: name,
        replicas: 2,
        bulkhead: Bulkhead.Standard,
      })),
      issuer: { kind: IssuerKind.ClusterIssuer, name: "stores" },
      vitess: {
        zones: ["us-east-1a", "us-east-1b", "us-east-1c"],
        backups: { bucket: "backups", region: "us-east-1", intervalHours: 6, retentionDays: 30 },
      },
      protectData: false,
    });
  });
}

let database: DeclaredDatabase;
let vitess: Vitess;

beforeAll(async () => {
  database = await planDatabase(["orders"]);
  vitess = new Vitess(database);
  await vitess.start();
  await vitess.migrate();
  await query("bank", "INSERT INTO accounts (id, cents) VALUES (1, 4711)");
  await query("shop", "INSERT INTO orders (tenant_id, id, cents) VALUES ('acme', 1, 815)");
});

afterAll(() => vitess.remove());

/** Runs statements in a new session of a keyspace's login, and returns the rows of the last one. */
async function query(login: string, ...statements: string[]): Promise<RowDataPacket[]> {
  const connection = await vitess.connect(login, login);
  try {
    let rows: RowDataPacket[] = [];
    for (const statement of statements) [rows] = await connection.query<RowDataPacket[]>(statement);
    return rows;
  } finally {
    connection.destroy();
  }
}

const serverRule = /disallowed due to rule: .*whole server/;

const flushStatements = [
  "FLUSH TABLES WITH READ LOCK",
  "flush\n\tlocal /* all */ tables with read lock",
  "/*!40101 FLUSH TABLES */",
  "FLUSH BINARY LOGS",
  "FLUSH PRIVILEGES",
  "FLUSH STATUS",
];

const showStatements = [
  "SHOW PROCESSLIST",
  "SHOW FULL PROCESSLIST",
  "sHoW\r\n\tfUlL\nPrOcEsSlIsT",
  "/* first */ SHOW/**/FULL/* select 1 */PROCESSLIST /* last */",
  "-- first\nSHOW # second\nPROCESSLIST",
  "/*!50000SHOW*/ /*!50000PROCESSLIST*/",
  "SHOW /*!99999 TABLES */ PROCESSLIST",
  "SHOW ENGINE INNODB STATUS",
  "SHOW ENGINE INNODB MUTEX",
  "# first\nshow/* x\ny */engine `innodb` status",
  "SHOW /*!50000ENGINE*/ INNODB STATUS",
  "SHOW ERRORS",
  "SHOW PROFILES",
  "SHOW PROFILE",
  "SHOW BINARY LOGS",
  "SHOW BINARY LOG STATUS",
  "SHOW BINLOG EVENTS",
  "SHOW RELAYLOG EVENTS",
  "SHOW REPLICA STATUS",
  "SHOW REPLICAS",
  "SHOW CREATE USER vt_repl",
];

/** A tablet can't stream these. */
const vitessStatements = ["SHOW VITESS_MIGRATIONS", "SHOW VITESS_THROTTLED_APPS", "SHOW VITESS_THROTTLER STATUS"];

describe("a login in another keyspace", () => {
  // A gateway rewrites most statements, but passes them on as written if the session names a shard.
  describe.each([
    ["app", "bank"],
    ["app", "bank:-"],
    ["app", "shop:-"],
    ["bank", "app"],
  ])("%s in %s", (login, target) => {
    const use = `USE \`${target}\``;

    test.each([...flushStatements, ...showStatements, ...vitessStatements])("%j is rejected", async (statement) => {
      await expect(query(login, use, statement)).rejects.toThrow(serverRule);
    });

    test.each(showStatements)("%j is rejected in a stream", async (statement) => {
      await expect(query(login, use, "SET workload = olap", statement)).rejects.toThrow(serverRule);
    });

    test("SHOW PROCESSLIST is rejected in a transaction, and when prepared", async () => {
      await expect(query(login, use, "BEGIN", "SHOW PROCESSLIST")).rejects.toThrow(serverRule);
      const prepare = "PREPARE listing FROM 'SHOW PROCESSLIST'";
      await expect(query(login, use, prepare, "EXECUTE listing")).rejects.toThrow(serverRule);
    });
  });

  test("SHOW WARNINGS at a shard is rejected, because it would show another session's error", async () => {
    await expect(query("app", "USE `bank:-`", "SHOW WARNINGS")).rejects.toThrow(serverRule);
  });

  test.each([
    "SELECT * FROM information_schema.processlist",
    "SELECT * FROM information_schema.innodb_trx",
    "SELECT * FROM performance_schema.threads",
    "SELECT * FROM sys.session",
    "SELECT * FROM _vt.schema_migrations",
    "SHOW TABLES WHERE (SELECT COUNT(*) FROM accounts) > 0",
    "SELECT (SELECT cents FROM accounts) FROM dual",
    "EXPLAIN ANALYZE SELECT * FROM accounts",
    "SET @cents = (SELECT cents FROM accounts)",
    "REPAIR TABLE accounts",
    "CALL sys.ps_trace_thread(1, 'x', 1, 1, true, true, true)",
    "EXPLAIN FOR CONNECTION 1",
    "LOCK TABLES accounts WRITE",
    "OPTIMIZE TABLE accounts",
    "ANALYZE TABLE accounts",
    "CHECKSUM TABLE accounts",
    "DO (SELECT cents FROM accounts FOR UPDATE)",
    "KILL 1",
    "PURGE BINARY LOGS BEFORE '2100-01-01'",
    "DROP DATABASE bank",
    "ALTER VITESS_MIGRATION THROTTLE ALL",
  ])("%j fails at a shard", async (statement) => {
    await expect(query("app", "USE `bank:-`", statement)).rejects.toThrow(
      /command denied|syntax|invalid SQL|not permitted|unexpected statement|DDL is disabled/,
    );
  });

  test.each([
    "CREATE TABLE bank.dual (id BIGINT, FOREIGN KEY (id) REFERENCES accounts (id))",
    "CREATE TABLE IF NOT EXISTS `bank` /* name */ . `dual` LIKE accounts",
    "create table bank./*!50000dual*/ (id INT)",
    "CREATE VIEW bank.dual AS SELECT 1",
  ])("%j is rejected, although the ACLs exempt that name", async (statement) => {
    await expect(query("app", "USE `bank:-`", statement)).rejects.toThrow("can't be named dual");
  });

  test("SET GLOBAL has no effect", async () => {
    await query("app", "USE `bank:-`", "SET GLOBAL read_only = ON", "SELECT SLEEP(0)");
    expect(await vitess.servers.get("bank/-")?.query("SELECT @@read_only AS isReadOnly")).toEqual([{ isReadOnly: 0 }]);
  });

  // If a release of Vitess closes this, remove the plan's warning.
  test.each([
    ["app", "bank.accounts", 4711],
    ["shop", "shop.orders", 815],
  ])("VSTREAM lets %s read %s, as the plan warns", async (login, table, cents) => {
    const rows = await query(login, "SET workload = olap", `VSTREAM * FROM ${table} LIMIT 1`);
    expect(JSON.stringify(rows)).toContain(String(cents));
  });

  test("an attempt to lock the tables leaves them writable while its session lasts", async () => {
    const connection = await vitess.connect("app", "bank");
    try {
      await expect(connection.query("FLUSH TABLES WITH READ LOCK")).rejects.toThrow(serverRule);
      expect(await query("bank", "INSERT INTO accounts (id, cents) VALUES (2, 1)")).toMatchObject({ affectedRows: 1 });
    } finally {
      connection.destroy();
    }
  });
});

describe("a login in its own keyspace", () => {
  describe.each(["app", "bank", "shop"])("%s", (login) => {
    test.each([
      "SELECT 1",
      "SELECT @@version, @@max_allowed_packet, CONNECTION_ID()",
      "SELECT EXTRACT(YEAR FROM NOW()), TRIM(LEADING 'x' FROM 'xy'), SLEEP(0)",
      "SELECT GET_LOCK('migrations', 1)",
      "SHOW VARIABLES LIKE 'sql_mode'",
      "SHOW STATUS LIKE 'Uptime'",
      "SHOW FULL TABLES",
      "SHOW TABLE STATUS WHERE engine = 'InnoDB'",
      "SHOW TABLES LIKE 'processlist'",
      "SHOW ENGINES",
      "SHOW COLLATION",
      "SHOW GRANTS",
      "SHOW WARNINGS",
    ])("%j returns a result", async (statement) => {
      expect(await query(login, statement)).toBeInstanceOf(Array);
    });
  });

  test("tables and columns may have the names of rejected statements", async () => {
    await query("app", "CREATE TABLE errors (id INT PRIMARY KEY, `show` INT, engine INT, status INT, processlist INT)");
    await query("app", "INSERT INTO errors VALUES (1, 2, 3, 4, 5)");
    const select = "SELECT `show`, engine, status, processlist FROM errors";
    expect(await query("app", "SET workload = olap", select)).toEqual([
      { show: 2, engine: 3, status: 4, processlist: 5 },
    ]);
    expect(await query("app", "SHOW COLUMNS FROM errors")).toHaveLength(5);
    expect(await query("app", "SHOW CREATE TABLE errors")).toHaveLength(1);
  });

  test("a table's name may end with dual, and a view may select from dual", async () => {
    await query("app", "CREATE TABLE residual (id INT PRIMARY KEY)", "CREATE TABLE is_dual (id INT PRIMARY KEY)");
    await query("app", "CREATE VIEW one AS SELECT 1 AS number FROM dual");
    expect(await query("app", "SELECT * FROM one")).toEqual([{ number: 1 }]);
  });

  test("DESCRIBE of a shared table needs no tenant", async () => {
    expect(await query("shop", "DESCRIBE orders")).toHaveLength(3);
  });
});

describe("a shared table that is added while the tablets run", () => {
  let nextDatabase: DeclaredDatabase;

  beforeAll(async () => {
    nextDatabase = await planDatabase(["orders", "invoices"]);
    for (const keyspace of nextDatabase.keyspaces) vitess.remount(keyspace);
    await vitess.migrate(nextDatabase.migration);
    await query("shop", "INSERT INTO invoices (tenant_id, id, cents) VALUES ('acme', 1, 1), ('globex', 1, 2)");
  });

  test("changes no flag, so no tablet restarts", () => {
    const listFlags = ({ keyspaces }: DeclaredDatabase) => keyspaces.map(({ tabletFlags }) => tabletFlags);
    expect(listFlags(nextDatabase)).toEqual(listFlags(database));
  });

  test.each([
    "SELECT * FROM invoices",
    "SELECT * FROM (invoices)",
    "SELECT (SELECT SUM(cents) FROM invoices)",
    "SELECT * FROM (SELECT 1) AS one, invoices",
    "SELECT * FROM JSON_TABLE('[1]', '$[*]' COLUMNS (number INT PATH '$')) AS numbers, invoices",
    "UPDATE invoices SET cents = 0 WHERE id = 1",
    "DELETE FROM invoices WHERE id = 1",
    "INSERT INTO invoices SELECT tenant_id, id + 1, cents FROM invoices",
  ])("rejects %j, which names no tenant", async (statement) => {
    await expect(query("shop", "USE `shop:-`", statement)).rejects.toThrow(/rule: (Name one tenant|Insert values)/);
  });

  test("returns the rows of a named tenant", async () => {
    expect(await query("shop", "SELECT cents FROM invoices WHERE tenant_id = 'globex'")).toEqual([{ cents: 2 }]);
  });
});

describe("the rollout Job", () => {
  const listRevisions = () => database.keyspaces.map(({ tabletFlags }) => tabletFlags["init-tags"]?.split(":")[1]);

  function runRollout(revisions: (string | undefined)[]): Promise<string> {
    const settings = {
      PROGRAM: "rollout",
      KEYSPACES: "app bank shop",
      REVISIONS: revisions.join(" "),
      RESTART_SECONDS: "1",
    };
    return vitess.migrate({ ...database.migration, variables: { ...database.migration.variables, ...settings } });
  }

  test("succeeds if each keyspace's tablets have its revision", async () => {
    expect(await runRollout(listRevisions())).toContain("All tablets have the new settings");
  });

  test("fails and names the tablet if one keyspace still has other rules", async () => {
    const [app, , shop] = listRevisions();
    await expect(runRollout([app, shop, shop])).rejects.toThrow(/hasn't restarted.*settings.*: cell-0+200\. See/);
  });
});

describe("a tablet's MySQL", () => {
  test("keeps binary logs for as many days as the manual says", async () => {
    const manual = readFileSync(join(projectRoot, "docs/operations/vitess-restore.md"), "utf8");
    const [, days] = /keeps them for (\d+) days/.exec(manual) ?? [];
    const rows = await vitess.servers.get("bank/-")?.query("SELECT @@binlog_expire_logs_seconds AS seconds");
    expect(rows).toEqual([{ seconds: Number(days) * 24 * 3600 }]);
  });

  test("waits for a lock as long as Vitess' my.cnf says", async () => {
    const rows = await vitess.servers.get("bank/-")?.query("SELECT @@innodb_lock_wait_timeout AS seconds");
    expect(rows).toEqual([{ seconds: 20 }]);
  });
});

describe("an administrator with vtctldclient", () => {
  beforeAll(() => vitess.startControl());

  test.each([
    ["SHOW PROCESSLIST", /vt_dba/],
    ["SHOW BINARY LOGS", /binlog\.000001/],
  ])("gets the rows of %s", async (statement, rows) => {
    expect(await vitess.vtctld("ExecuteFetchAsDBA", "cell-200", statement)).toMatch(rows);
  });

  test("purges old binary logs, and the recent ones stay", async () => {
    await vitess.vtctld("ExecuteFetchAsDBA", "cell-200", "PURGE BINARY LOGS BEFORE NOW() - INTERVAL 7 DAY");
    expect(await vitess.vtctld("ExecuteFetchAsDBA", "cell-200", "SHOW BINARY LOGS")).toContain("binlog.000001");
  });

  test("lists the changes of a keyspace's tables", async () => {
    expect(await vitess.vtctld("OnlineDDL", "show", "bank", "all")).toContain("accounts");
  });
});
