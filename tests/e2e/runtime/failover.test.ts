import { fork } from "node:child_process";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { join } from "node:path";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { CertificateAuthority } from "../../../cli/rehearsal/shared/certificates";
import { Workplace } from "../../harness/workplace";
import type { SqlConnection } from "../../../runtime/events";
import { ServiceDatabase } from "../../../runtime/service/database";
import { withScope } from "../../../runtime/service/scope";
import type { DatabaseSettings } from "../../../runtime/service/settings";
import { scopeOf } from "../../runtime/service/fixture";
import { type DatabaseServer, mySqlServer, postgreSqlServer, prepareMySql } from "./servers";

jest.setTimeout(600_000);

const place = new Workplace();
const authority = new CertificateAuthority(place.folder("authority"));
const authorityFile = place.file("authority.crt", authority.certificate);
const databases: ServiceDatabase[] = [];
const relays: Server[] = [];

afterAll(async () => {
  await Promise.all(databases.map((database) => database.stop()));
  for (const relay of relays) relay.close();
  await place.remove();
});

function settingsOf(server: DatabaseServer, changes: Partial<DatabaseSettings> = {}): DatabaseSettings {
  const { dialect, port, user, password, database } = server;
  return {
    ...{ DATABASE_DIALECT: dialect, DATABASE_USERNAME: user, DATABASE_PASSWORD: password },
    ...{ DATABASE_WRITER_HOST: "localhost", DATABASE_WRITER_PORT: port, DATABASE_NAME: database },
    ...{ DATABASE_READER_HOST: "localhost", DATABASE_READER_PORT: port, DATABASE_READER_NAME: database },
    ...{ DATABASE_TLS: true, DATABASE_CA_FILE: authorityFile, DATABASE_POOL_SIZE: 5, DATABASE_POOL_BY_BULKHEAD: {} },
    ...changes,
  };
}

function serviceOn(server: DatabaseServer, changes: Partial<DatabaseSettings> = {}): ServiceDatabase {
  const opened = new ServiceDatabase(settingsOf(server, changes), () => []);
  databases.push(opened);
  return opened;
}

let written = 0;
const insert = (connection: SqlConnection) => connection.query(`INSERT INTO written (id) VALUES ('${(written += 1)}')`);
const write = (database: ServiceDatabase, work: (connection: SqlConnection) => Promise<unknown> = insert) =>
  withScope(scopeOf(), () => database.transaction(work));
const failureOf = (work: Promise<unknown>) =>
  work.then(
    () => undefined,
    (error: Error) => error,
  );

/** A host name that leads to another server after a failover. Open connections stay where they are. */
async function movingAddress(first: number): Promise<{ port: number; moveTo(port: number): void }> {
  let target = first;
  const relay = createServer((client) => {
    const server = connect(target, "127.0.0.1");
    const end = () => [client, server].forEach((socket: Socket) => socket.destroy());
    for (const socket of [client, server]) socket.on("error", end).on("close", end);
    client.pipe(server).pipe(client);
  });
  relays.push(relay);
  await new Promise<void>((resolve) => relay.listen(0, "127.0.0.1", resolve));
  const moveTo = (port: number) => {
    target = port;
  };
  return { port: (relay.address() as AddressInfo).port, moveTo };
}

describe.each(["postgresql", "mysql"])("on %s", (dialect) => {
  let start: (names: string) => Promise<DatabaseServer>;
  let server: DatabaseServer;

  beforeAll(async () => {
    const prepared = dialect === "mysql" ? await prepareMySql(place) : undefined;
    start = (names) => {
      const certificate = authority.issue(names);
      return prepared === undefined ? postgreSqlServer(place, certificate) : mySqlServer(place, certificate, prepared);
    };
    server = await start("DNS:localhost");
  });

  test("a service connects only to the host that its certificate names", async () => {
    await serviceOn(server).check();
    await expect(serviceOn(server, { DATABASE_CA_FILE: undefined }).check()).rejects.toThrow("certificate");
    const other = await start("DNS:some-other-service");
    await expect(serviceOn(other).check()).rejects.toThrow("does not match certificate's altnames");
  });

  test("a service outlives restarts of its database", async () => {
    const service = fork(join(__dirname, "busy-service.ts"), {
      execArgv: ["--require", "tsx/cjs"],
      env: { ...process.env, SETTINGS: JSON.stringify(settingsOf(server)) },
      stdio: "ignore",
    });
    let committed = 0;
    service.on("message", () => (committed += 1));
    const works = async () => {
      const before = committed;
      const isDone = async () => committed > before + 20 || service.exitCode !== null;
      await waitFor("the service to write", isDone, 120);
    };
    await works();
    for (let restart = 0; restart < 3; restart += 1) {
      await server.restart();
      await works();
    }
    expect(service.exitCode).toBeNull();
    service.kill("SIGKILL");
  });

  test("after a failover a service leaves the old writer", async () => {
    const next = await start("DNS:localhost");
    const { port, moveTo } = await movingAddress(server.port);
    const database = serviceOn(server, { DATABASE_WRITER_PORT: port, DATABASE_READER_PORT: port });
    await Promise.all(Array.from({ length: 5 }, () => write(database)));
    await database.check();
    await server.refuseWrites(true);
    // PostgreSQL reads its new settings a little later.
    await waitFor("the server to refuse", async () => (await failureOf(database.check())) !== undefined, 30);
    await expect(database.check()).rejects.toThrow("accepts no writes");
    moveTo(next.port);
    // Each of the old connections fails once at most.
    const failures = [];
    for (let attempt = 0; attempt < 10; attempt += 1) failures.push(await failureOf(write(database)));
    expect(failures.slice(5)).toEqual(Array(5).fill(undefined));
    await database.check();
    await server.refuseWrites(false);
  });
});

test("a transaction of which PostgreSQL committed nothing fails, even if its error was caught", async () => {
  const database = serviceOn(await postgreSqlServer(place, authority.issue("DNS:localhost")));
  const swallowing = write(database, async (connection) => {
    await insert(connection);
    await connection.query("SELECT 1 / 0").catch(() => undefined);
  });
  await expect(swallowing).rejects.toThrow("Nothing was committed");
});

describe("where one region at a time takes writes", () => {
  const inEurope = { DATABASE_REGION: "eu-west", DATABASE_FAILOVER_REGIONS: ["us-east", "eu-west"] };
  let writer: DatabaseServer;
  let replica: DatabaseServer;

  beforeAll(async () => {
    writer = await postgreSqlServer(place, authority.issue("DNS:localhost"));
    replica = await postgreSqlServer(place, authority.issue("DNS:localhost"));
  });

  const portOfRead = async (database: ServiceDatabase, consistency?: "strong") => {
    const sql = "SELECT inet_server_port() AS port";
    const [row] = await withScope(scopeOf({ consistency }), () => database.read(sql, []));
    return row?.port;
  };

  test("a read goes to the replica, unless its caller asks for strong consistency", async () => {
    const database = serviceOn(writer, { ...inEurope, DATABASE_READER_PORT: replica.port });
    expect([await portOfRead(database), await portOfRead(database, "strong")]).toEqual([replica.port, writer.port]);
    // Elsewhere no edge removes that header from a visitor's request.
    expect(await portOfRead(serviceOn(writer, { DATABASE_READER_PORT: replica.port }), "strong")).toBe(replica.port);
  });

  test("while only the host for writes fails, a region can't write, and keeps its connections for reads", async () => {
    const closing = createServer((client) => client.destroy());
    relays.push(closing);
    await new Promise<void>((resolve) => closing.listen(0, "127.0.0.1", resolve));
    const { port } = closing.address() as AddressInfo;
    const database = serviceOn(replica, { ...inEurope, DATABASE_WRITER_PORT: port });
    const session = () => withScope(scopeOf(), () => database.read("SELECT pg_backend_pid()", []));
    const before = await session();
    expect(await database.canWrite()).toBe(false);
    expect(await failureOf(write(database))).toMatchObject({ status: 503 });
    await expect(database.check()).rejects.toThrow();
    database.reconnect();
    expect(await session()).toEqual(before);
    const withoutReader = serviceOn(replica, { ...inEurope, DATABASE_WRITER_PORT: port, DATABASE_READER_NAME: "none" });
    await expect(withoutReader.canWrite()).rejects.toThrow("does not exist");
  });

  test("a reading region is healthy and answers writes with 503, until it is promoted", async () => {
    const database = serviceOn(writer, { ...inEurope, DATABASE_READER_PORT: replica.port });
    await writer.refuseWrites(true);
    await waitFor("the region to only read", async () => !(await database.isWriter()), 30);
    await database.check();
    expect(await failureOf(write(database))).toMatchObject({ status: 503, message: expect.stringMatching(/eu-west/) });
    await writer.refuseWrites(false);
    await waitFor("the region to write", () => database.isWriter(), 30);
    await write(database);
  });
});
