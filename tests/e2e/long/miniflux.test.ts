import { spawn } from "node:child_process";
import { once } from "node:events";
import { createWriteStream, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { stringify } from "yaml";
import { send } from "../../../examples/shop/run/http";
import { startControlPlanes } from "../../../cli/rehearsal/cluster";
import { obstacleOfMachine } from "../../../cli/rehearsal/cluster/nodes/choice";
import { importImages, realCluster } from "../../../cli/rehearsal/cluster/nodes/nodes";
import { provideNodeTools } from "../../../cli/rehearsal/cluster/nodes/tools";
import { controlPlaneOptions } from "../../../cli/rehearsal/environment";
import { Workplace } from "../../harness/workplace";
import { rehearsalPaths } from "../../../cli/rehearsal/shared/paths";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { provideTools } from "../../harness/tools";
import { startPostgres } from "../data-plane/postgres";
import { ProjectCopy, run, succeeded } from "../support";
import { backupKey, backups, startBucket } from "./bucket";

// Miniflux, a public feed reader, moves onto the engine postgres. Its image has one file, and it connects once, at its start. Each
// test goes on from the one before it.

jest.setTimeout(1_800_000);

const obstacle = obstacleOfMachine();
if (obstacle === undefined) describe("Miniflux on CloudNativePG", onNodes);
else test.skip(`Miniflux on CloudNativePG: ${obstacle}`, () => undefined);

const image = "omega.local/miniflux:1";
const account = { ADMIN_USERNAME: "reader", ADMIN_PASSWORD: "from-the-old-server" };
const services = [
  {
    ...{ name: "web", image, database: {}, health: { path: "/healthcheck" }, replicas: 1 },
    configuration: { PORT: "8080", DATABASE_MAX_CONNS: "$(DATABASE_POOL_SIZE)", DISABLE_SCHEDULER_SERVICE: "1" },
  },
  {
    ...{ name: "worker", like: "web", port: "none" },
    configuration: { DISABLE_SCHEDULER_SERVICE: "0", DISABLE_HTTP_SERVICE: "1" },
  },
];
const jobs = [{ name: "migrate", like: "web", runs: "before-update", command: ["/miniflux", "-migrate"] }];
const withoutOperators = { install: false };

/** Miniflux's API at a port of loopback. */
function api(port: number, headers: Record<string, string>) {
  return async (path: string, body?: object) => {
    const call = { path: `/v1${path}`, headers, method: body ? "POST" : "GET", body: body && JSON.stringify(body) };
    const answer = await send(port, call);
    if (answer.status >= 300) throw new Error(`${path} answers ${answer.status}: ${answer.body}`);
    return JSON.parse(answer.body);
  };
}

/**
 * Runs Miniflux on a server of its own, as Compose would, and dumps that database.
 *
 * @returns a key for its API
 */
async function dumpFromElsewhere(file: string): Promise<string> {
  const place = new Workplace();
  try {
    const { miniflux, postgres } = await provideTools(["miniflux", "postgres"]);
    const { host, port, user, password } = await startPostgres(place);
    const env = { ...process.env, PGHOST: host, PGPORT: String(port), PGUSER: user, PGPASSWORD: password };
    const client = (name: string, ...argv: string[]) => succeeded(run(join(dirname(postgres), name), argv, { env }));
    await client("psql", "-c", "CREATE ROLE feeds LOGIN PASSWORD 'old'", "-c", "CREATE DATABASE feeds OWNER feeds");
    const listening = await freePort();
    const settings = {
      ...{ ...account, CREATE_ADMIN: 1, RUN_MIGRATIONS: 1, DISABLE_SCHEDULER_SERVICE: 1 },
      LISTEN_ADDR: `127.0.0.1:${listening}`,
      DATABASE_URL: `postgres://feeds:old@${host}:${port}/feeds?sslmode=disable`,
    };
    const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
    const isUp = () => send(listening, { path: "/healthcheck" }).then(Boolean, () => false);
    await place.start("miniflux", place.program(miniflux), ["-c", place.file("miniflux.conf", lines.join(""))], isUp);
    const login = Buffer.from(Object.values(account).join(":")).toString("base64");
    const ask = api(listening, { authorization: `Basic ${login}` });
    await ask("/categories", { title: "Café\r\nnews" });
    const { token } = await ask("/api-keys", { description: "test" });
    await client("pg_dump", "--format=custom", "--file", file, "feeds");
    return token;
  } finally {
    await place.remove();
  }
}

function onNodes(): void {
  const project = new ProjectCopy();
  const paths = rehearsalPaths(project.rehearsal);
  const cluster = join(paths.controlPlanes, realCluster);
  const environment = { OMEGA_NODES: "real" };
  const file = (name: string) => join(project.root, name);
  let token = "";

  beforeAll(async () => {
    // They inherit from the sample's file with this name.
    for (const name of readdirSync(project.root)) if (name.startsWith("Pulumi.prod")) rmSync(file(name));
    token = await dumpFromElsewhere(file("old.dump"));
    const tools = await provideNodeTools();
    const { miniflux } = await provideTools(["miniflux"]);
    await startControlPlanes([realCluster], { ...(await controlPlaneOptions(paths)), nodes: { count: 3, tools } });
    importImages(cluster, [{ name: image, files: { "/miniflux": miniflux }, command: ["/miniflux"] }], tools);
    await startBucket(cluster, file("bucket"));
  });
  afterAll(() => project.remove());

  let hasFailed = false;
  /** After a failed step the others would only wait for their timeouts. */
  const step = (name: string, work: () => Promise<void>) =>
    test(name, async () => {
      if (hasFailed) throw new Error("An earlier step has failed.");
      hasFailed = true;
      await work();
      hasFailed = false;
    });

  async function writeStack(stack: string, sections: object): Promise<void> {
    const all = Object.entries({ ...sections, databaseBackupKey: { secure: "encrypted" } });
    const config = Object.fromEntries(all.map(([key, value]) => [`omega:${key}`, value]));
    writeFileSync(file(`Pulumi.${stack}.yaml`), stringify({ config }));
    const argv = ["set", "--secret", "omega:databaseBackupKey", backupKey];
    await succeeded(project.omega("config", { stack, argv }));
  }
  const database = (postgres: object) => ({ engine: "postgres", gibibytes: 5, postgres });
  const writeProduction = (postgres: object) =>
    writeStack("prod", { database: database(postgres), services, jobs, networkPolicy: { enabled: true } });

  /** @returns the API of its service */
  async function update(stack: string): Promise<ReturnType<typeof api>> {
    const output = await succeeded(project.update({ stack, environment }));
    return api(Number(/web: http:\/\/127\.0\.0\.1:(\d+)/.exec(output)?.[1]), { "x-auth-token": token });
  }

  const inProject = { cwd: project.root, env: project.environment(environment) };
  const rehearse = (...argv: string[]) => ["bin/omega-platform.js", "rehearse", ...argv];
  const omega = (...argv: string[]) => run(process.execPath, rehearse(...argv), inProject);
  const start = (...argv: string[]) => spawn(process.execPath, rehearse(...argv), inProject);

  /** Past the platform's own commands, which are under test. */
  async function sql(stack: string, statement: string): Promise<string> {
    const argv = ["-n", `${stack}-database`, "exec", "service/database-rw", "-c", "postgres", "--"];
    return (await project.kubectl(...argv, "psql", "-d", "app", "-Atc", statement)).trim();
  }

  /** A line for each table, with the count and a digest of its rows. Not of the sessions, which any visitor of the forwarded port adds. */
  const rowsOf = (stack: string) =>
    sql(
      stack,
      `SELECT tablename, xpath('//digest/text()', query_to_xml(format(
         $$SELECT count(*) || ' ' || md5(coalesce(string_agg(md5(t::text), '' ORDER BY md5(t::text)), '')) AS digest FROM %I t$$,
         tablename), false, false, ''))
       FROM pg_tables WHERE schemaname = 'public' AND tablename <> 'web_sessions' ORDER BY 1`,
    );
  const titlesOf = async (ask: typeof production): Promise<string[]> =>
    (await ask("/categories")).map(({ title }: { title: string }) => title).sort();

  let production: ReturnType<typeof api>;

  step("the first release works at the first try, as job, service and one-off command", async () => {
    await writeProduction({ backups, highAvailability: false });
    production = await update("prod");
    const columns = "custom-columns=:status.phase,:status.containerStatuses[0].restartCount";
    const pods = await project.kubectl("-n", "prod", "get", "pods", "--no-headers", "-o", columns);
    expect(pods.trim().replace(/ +/g, " ").split("\n").sort()).toEqual(["Running 0", "Running 0", "Succeeded 0"]);
    await succeeded(omega("run", "web", "--stack", "prod", "--", "/miniflux", "-flush-sessions"));
  });

  step("a dump from elsewhere replaces the new tables, on request only", async () => {
    const load = ["database", "load", "--stack", "prod", "--file", "old.dump"];
    expect(await omega(...load)).toEqual({ code: 1, output: expect.stringContaining("isn't empty") });
    await succeeded(omega(...load, "--replace"));
    expect(await titlesOf(production)).toEqual(["All", "Café\r\nnews"]);
    await production("/categories", { title: "after the move" });
    const owners = "SELECT DISTINCT tableowner FROM pg_tables WHERE schemaname = 'public'";
    expect(await sql("prod", owners)).toBe("owner_app");
  });

  step("a dump of over 200 MB reaches a slow reader whole, also under forced row-level security", async () => {
    // Digests can't be compressed.
    const icons = `INSERT INTO icons (hash, mime_type, content)
      SELECT icon, 'image/png', (SELECT string_agg(sha512(int8send(icon * 100000 + part)), '') FROM generate_series(1, 16000) part)
      FROM generate_series(1::bigint, 200) icon`;
    await succeeded(omega("database", "shell", "--stack", "prod", "--", "-c", icons));
    const hidden = `CREATE SCHEMA hidden; CREATE TABLE hidden.notes AS SELECT 1 AS id;
      ALTER TABLE hidden.notes ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY`;
    await succeeded(omega("database", "shell", "--stack", "prod", "--", "-c", hidden));
    const dump = start("database", "dump", "--stack", "prod");
    const [errors, exit] = [text(dump.stderr), once(dump, "exit")];
    /** Stops after each megabyte, and for long shortly before the end, where a closed connection would lose the rest. */
    async function* slowly(chunks: AsyncIterable<Buffer>) {
      let bytes = 0;
      for await (const chunk of chunks) {
        const [before, now] = [bytes, (bytes += chunk.length)].map((count) => Math.floor(count / 1e6));
        if (now !== before) await sleep(now === 228 ? 20_000 : 300);
        yield chunk;
      }
    }
    await pipeline(dump.stdout, slowly, createWriteStream(file("prod.dump")));
    expect({ code: (await exit)[0], errors: await errors }).toMatchObject({ code: 0 });
    expect(statSync(file("prod.dump")).size).toBeGreaterThan(200e6);
  });

  step("staging beside it loads that dump with equal rows, and archives into a folder of its own", async () => {
    await writeStack("staging", { inherits: "prod", operators: withoutOperators });
    const staging = await update("staging");
    await succeeded(omega("database", "load", "--stack", "staging", "--file", "prod.dump", "--replace"));
    const rows = await rowsOf("prod");
    expect(rows).toMatch(/^icons\|\{"200 /m);
    expect(await rowsOf("staging")).toBe(rows);
    await staging("/categories", { title: "only in staging" });
    await succeeded(omega("database", "backup", "--stack", "staging"));
    const listed = await succeeded(omega("database", "backups", "--stack", "staging"));
    process.stderr.write(listed);
    expect(listed).toMatch(/^database-manual-\d+ +completed /m);
    expect(listed).toContain("database can be restored from the folder staging, to any time from 20");
  });

  /** Titles whose commit Miniflux has confirmed. */
  const committed: string[] = [];

  step("one instance becomes three under writes, and no commit waits for a replica that isn't there", async () => {
    const blocked = `SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'
      AND NOT EXISTS (SELECT FROM pg_stat_replication WHERE sync_state IN ('quorum', 'sync'))`;
    const [failures, stalls] = [[] as string[], [] as string[]];
    let isUpdating = true;
    const repeat = async (pause: number, work: () => Promise<unknown>) => {
      while (isUpdating) await work().then(() => sleep(pause));
    };
    const writer = repeat(200, () => {
      const title = `row ${committed.length + failures.length}`;
      return production("/categories", { title }).then(
        () => committed.push(title),
        (error: unknown) => failures.push(String(error)),
      );
    });
    const watcher = repeat(
      2000,
      async () => (await sql("prod", blocked)) === "0" || stalls.push(committed.at(-1) ?? ""),
    );
    try {
      await writeProduction({ backups, highAvailability: true });
      await update("prod");
    } finally {
      isUpdating = false;
      await Promise.all([writer, watcher]);
    }
    expect({ failures, stalls }).toEqual({ failures: [], stalls: [] });
    expect(await sql("prod", "SELECT sync_state FROM pg_stat_replication")).toBe("quorum\nquorum");
    expect(await titlesOf(production)).toEqual(expect.arrayContaining(committed));
    expect(await succeeded(omega("status", "--stack", "prod"))).toMatch(/^database .*3\/3/m);
  });

  step("straight after the move to a new backup folder, a restore has the last committed row", async () => {
    await production("/categories", { title: "the last row" });
    await writeProduction({ backups: { ...backups, folder: "second" }, highAvailability: true });
    await update("prod");
    const restored = database({ backups, restore: { folder: "second" } });
    await writeStack("rescue", { database: restored, services: services.slice(0, 1), operators: withoutOperators });
    const rescue = await update("rescue");
    const titles = await titlesOf(rescue);
    expect(titles).toEqual(await titlesOf(production));
    expect(titles).toContain("the last row");
    expect(titles).not.toContain("only in staging");
  });

  step("a deleted row is copied back from the restored database, and later rows stay", async () => {
    const lost = "FROM categories WHERE title LIKE 'Caf%'";
    await production("/categories", { title: "after the restore" });
    const titles = await titlesOf(production);
    expect(await sql("prod", `DELETE ${lost}`)).toBe("DELETE 1");

    const source = start("database", "shell", "--stack", "rescue", "--", "-c", `COPY (SELECT * ${lost}) TO STDOUT`);
    source.stdin.end();
    const rows = await text(source.stdout);
    const target = start("database", "shell", "--stack", "prod", "--", "-c", "COPY categories FROM STDIN");
    target.stdin.end(rows);
    expect(await text(target.stdout)).toBe("COPY 1\n");
    expect(await titlesOf(production)).toEqual(titles);
  });
}
