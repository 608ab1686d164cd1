/** The library for services beside release 0.3.0 and its peers, in turns, on real Kafka, PostgreSQL and Redis. */

import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { Pool } from "pg";
import { rightsIn } from "../../../cli/rehearsal/operators/kafka/operators";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import { orderCreated } from "../../e2e/kafka/services";
import { databaseSettings, databaseVariables } from "../../e2e/runtime/database-settings";
import { cacheVariables } from "../../e2e/runtime/redis";
import { mountedFiles } from "../../e2e/runtime/storage";
import { settingsOf } from "../../runtime/service/fixture";
import { type Bed, startBed, streamers } from "./bed";
import type { Counts } from "./meter";
import type { Contender } from "./processes";
import { ask, load, runShop } from "./shop";

const libraries = ["current", "0.3.0"] as const;
const rounded = (value: number): string =>
  Number(value.toPrecision(3)).toLocaleString("en", { maximumFractionDigits: 3 });

/** @param per what the counts are divided by */
function print(title: string, counts: Counts, per: "done" | "seconds" = "done"): void {
  const { done = 0, seconds = 0, ...others } = counts;
  const each = Object.entries(others).filter(([, sum]) => sum > 0);
  const values = each.map(([name, sum]) => `${name} ${rounded(sum / (counts[per] ?? 0))}`);
  const rate = per === "done" ? `${done} at ${rounded(done / seconds)} a second; each: ` : "each second: ";
  console.log(`${title.padEnd(52)} ${rate}${values.join(", ")}`);
}

/** Prints the run with the median CPU time of three, in turns. */
async function inTurns(title: string, all: Contender[], run: (contender: Contender) => Promise<Counts>): Promise<void> {
  const runs = new Map<Contender, Counts[]>(all.map((contender) => [contender, []]));
  for (let round = 0; round < 3; round += 1) for (const [contender, own] of runs) own.push(await run(contender));
  const cost = ({ cpu = 0, done = 0 }: Counts): number => cpu / done;
  for (const [contender, own] of runs)
    print(`${title}, ${contender}`, own.sort((one, other) => cost(one) - cost(other))[1] ?? {});
}

async function steady(bed: Bed, work: string, contender: Contender, environment: object): Promise<Counts> {
  const processes = await bed.start(work, contender, [environment]);
  await processes.ask("go");
  // Until V8 has optimized the work.
  await processes.until(20_000, 6);
  return processes.during(() => sleep(3_000)).finally(() => processes.stop());
}

const environmentOf = (bed: Bed, service: string, delay = 0): object => ({
  ...bed.services.environmentOf(service, bed.place.root),
  ...{ STORE: JSON.stringify(bed.plain.connection), DELAY_MILLISECONDS: delay },
});

const serviceVariable = (changes: object): object => ({
  OMEGA_SERVICE: JSON.stringify(
    settingsOf({ accepts: { standard: { inFlight: 100, queued: 100, timeoutMilliseconds: 10_000 } }, ...changes }),
  ),
});

/** A process that has ended stays a member of its group for 30 s. So each one gets a group of its own. */
async function inNewGroup(bed: Bed, service: string): Promise<object> {
  const routes = bed.services.routesOf(service);
  const group = `${service}-${performance.now()}`;
  const admin = bed.cluster.client().admin();
  await admin.connect();
  const acls = [{ resource: { type: "group", name: group }, operations: ["Read"] }];
  const spec = { authentication: { type: "scram-sha-512" }, authorization: { type: "simple", acls } };
  await admin.createAcls({ acl: rightsIn([{ kind: "KafkaUser", metadata: { name: service }, spec }]) });
  await Promise.all([admin.disconnect(), sleep(1_000)]);
  return {
    OMEGA_EVENTS: JSON.stringify({
      ...routes,
      subscriptions: routes.subscriptions.map((each) => ({ ...each, group })),
    }),
  };
}

/** So that a new group has nothing to catch up on. */
async function empty(bed: Bed, topic: string): Promise<void> {
  const admin = bed.cluster.client().admin();
  await admin.connect();
  const partitions = await admin.fetchTopicOffsets(topic);
  await admin.deleteTopicRecords({ topic, partitions });
  await admin.disconnect();
}

async function fillBacklog(bed: Bed, events: number): Promise<void> {
  await empty(bed, "backlog");
  const publisher = await bed.services.publisher("reader");
  for (let sent = 0; sent < events; sent += 100) {
    await Promise.all(
      Array.from({ length: 100 }, (_, index) => publisher.publish(orderCreated(`order-${sent + index}`))),
    );
  }
  await bed.services.stop();
}

async function drain(
  bed: Bed,
  contender: Contender,
  rows: number,
  seconds: number,
  relays = 1,
  delay = 0,
): Promise<Counts> {
  const event = JSON.stringify((await bed.services.publisher("writer")).envelope(orderCreated("order-1")));
  const series = `FROM generate_series(1, ${rows}) n`;
  await bed.sql(bed.plain, "TRUNCATE omega_outbox; DROP SCHEMA IF EXISTS graphile_worker CASCADE");
  const administrator = { ...bed.plain.connection, user: "postgres" };
  if (contender === "graphile-worker") {
    const pgPool = new Pool(administrator).on("error", () => undefined).on("connect", () => undefined);
    const { runMigrations, Logger } = createRequire(`${bed.peersFolder}/package.json`)("graphile-worker");
    await runMigrations({ pgPool, logger: new Logger(() => () => undefined) }).finally(() => pgPool.end());
    const job = `ROW('event', '${event}', NULL, NULL, NULL, NULL, NULL, NULL)::graphile_worker.job_spec`;
    await bed.sql(bed.plain, `SELECT count(*) FROM graphile_worker.add_jobs(ARRAY(SELECT ${job} ${series})); ANALYZE`);
  } else {
    const time = `CAST(extract(epoch FROM now()) * 1000000 AS BIGINT) - ${rows} + n`;
    await bed.sql(
      bed.plain,
      `INSERT INTO omega_outbox SELECT gen_random_uuid(), 'order-' || n, 'writer', ${time}, '${event}' ${series}`,
    );
  }
  const environment = { ...environmentOf(bed, "writer", delay), STORE: JSON.stringify(administrator) };
  const processes = await bed.start(
    "drain",
    contender,
    Array.from({ length: relays }, () => environment),
  );
  const counts = await processes.during(() => processes.ask("go").then(() => processes.until(rows, seconds)));
  await Promise.all([processes.stop(), bed.services.stop()]);
  return counts;
}

const sections: Record<string, (bed: Bed) => Promise<void>> = {
  async publish(bed) {
    const run = (delay: number) => (contender: Contender) =>
      steady(bed, "publish", contender, environmentOf(bed, "writer", delay));
    // Until the JVM has optimized the brokers.
    const warming = await bed.start("publish", "0.3.0", [environmentOf(bed, "writer")]);
    await warming.ask("go").then(() => sleep(60_000));
    await warming.stop();
    await inTurns("publish", [...libraries, "kafkajs", "platformatic"], run(0));
    for (const library of libraries) print(`publish at 5 ms, ${library}`, await run(5)(library));
  },
  async fetch(bed) {
    const backlog = 100_000;
    await fillBacklog(bed, backlog);
    await inTurns("backlog with an empty handler", [...libraries, "platformatic"], async (contender) => {
      const reader = await bed.start("fetch", contender, [
        { ...environmentOf(bed, "reader"), ...(await inNewGroup(bed, "reader")) },
      ]);
      return reader.during(() => reader.ask("go").then(() => reader.until(backlog, 120))).finally(() => reader.stop());
    });
  },
  async consume(bed) {
    const backlog = 12_000;
    await fillBacklog(bed, backlog);
    const reader = async (work: string, library: Contender, delay: number) =>
      bed.start(work, library, [{ ...environmentOf(bed, "reader", delay), ...(await inNewGroup(bed, "reader")) }]);
    for (const library of libraries) {
      const slow = await reader("backlog", library, 0);
      print(
        `backlog with a handler of 10 ms, ${library}`,
        await slow.during(() => slow.ask("go").then(() => slow.until(backlog, 25))),
      );
      await slow.stop();
    }
    for (const delay of [0, 1, 5]) {
      await inTurns(`inbox and one INSERT, 6 partitions, ${delay} ms`, [...libraries], async (library) => {
        const inbox = await reader("inbox", library, delay);
        await sleep(1_000);
        return inbox.during(() => inbox.until(0.8 * backlog, 5)).finally(() => inbox.stop());
      });
    }
  },
  async outbox(bed) {
    for (const rows of [20_000, 200_000]) {
      await inTurns(`drain ${rows} rows`, [...libraries], (library) => drain(bed, library, rows, 300));
    }
    print("drain 200000 rows, graphile-worker", await drain(bed, "graphile-worker", 200_000, 15));
    for (const relays of [1, 3]) {
      for (const library of libraries) {
        print(`drain 200000 rows, ${relays} at 5 ms, ${library}`, await drain(bed, library, 200_000, 15, relays, 5));
      }
    }
  },
  async tenants(bed) {
    for (const library of libraries) {
      for (const count of [0, 1_000]) {
        const tenants = Array.from({ length: count }, (_, index) => `tenant-${index}`);
        const { DATABASE_TENANT_ISOLATION: _, ...plain } = databaseVariables(databaseSettings(bed.plain));
        const shared = () => ({
          ...databaseVariables(databaseSettings(bed.shared)),
          ...{ OMEGA_TENANTS_FILE: mountedFiles("here", tenants), TENANT: tenants[count / 2] },
        });
        const environment = {
          ...{
            ...environmentOf(bed, "echo"),
            ...(await inNewGroup(bed, "echo")),
            ...serviceVariable({ name: "pages" }),
          },
          ...(count === 0 ? plain : shared()),
        };
        await empty(bed, "echoes");
        const service = await bed.start("latency", library, [environment]);
        // Until each tenant's storage has been counted once.
        const isBusy = async () => ((await service.during(() => sleep(16_000))).sqlTrips ?? 0) > 1_000;
        while (count > 0 && (await isBusy()));
        print(`idle with ${count} tenants, ${library}`, await service.during(() => sleep(15_000)), "seconds");
        await service.ask("go");
        await service.until(5, 10);
        const { done = 0, milliseconds = 0, seconds = 0 } = await service.during(() => sleep(8_000));
        print(`write to handler with ${count} tenants, ${library}`, { done, milliseconds, seconds });
        await service.stop();
      }
    }
  },
  route: (bed) =>
    inTurns("a trivial route", [...libraries, "fastify", "node:http"], async (contender) => {
      const port = await freePort();
      const server = await bed.start("route", contender, [{ PORT: port, ...serviceVariable({ port }) }]);
      const visit = (seconds: number) => load(20, seconds, () => ask(port, "GET", "/"));
      // Until V8 has optimized the server.
      await visit(8);
      return server.during(() => visit(3)).finally(() => server.stop());
    }),
  async cache(bed) {
    for (const work of ["hit", "miss"]) {
      for (const library of libraries) {
        print(
          `a ${work} in Redis, ${library}`,
          await steady(bed, work, library, { ...cacheVariables(bed), ...serviceVariable({}) }),
        );
      }
    }
  },
  async shop(bed) {
    const customers = [10, 50];
    for (const [library, hasAllEvents] of [
      ["current", true],
      ["current", false],
      ["0.3.0", true],
    ] as const) {
      const name = `${library}${hasAllEvents ? ", all events" : ""}`;
      for (const [index, counts] of (await runShop(bed, library, customers, hasAllEvents)).entries()) {
        if (index < customers.length) print(`the shop with ${customers[index]} customers, ${name}`, counts);
        else print(`the idle shop, ${name}`, counts, "seconds");
      }
      // Until the groups have no members.
      if (library === "current") await sleep(25_000);
    }
  },
  /** Each broker is killed in turn, under all clients at once. */
  async clients(bed) {
    const contenders: Contender[] = [...libraries, "platformatic"];
    const all = await Promise.all(
      contenders.map((each, index) => bed.start("stream", each, [environmentOf(bed, streamers[index] ?? "")])),
    );
    await Promise.all(all.map((each) => each.ask("go")));
    for (const id of [1, 2, 3]) {
      await sleep(10_000);
      await bed.cluster.kill(id);
      await sleep(40_000);
      await bed.cluster.startNode(id);
    }
    await Promise.all(all.map((each) => each.ask("go")));
    await sleep(15_000);
    for (const [index, each] of all.entries()) {
      const { sent, confirmed, done, longestWait = 0 } = await each.ask();
      const counts = `${sent} sent, ${confirmed} confirmed, ${done} handled, longest wait ${rounded(longestWait / 1_000)} s`;
      console.log(`${`each broker killed, ${contenders[index]}`.padEnd(52)} ${counts}`);
      await each.stop();
    }
  },
};

async function main(only = Object.keys(sections).join()): Promise<void> {
  const unknown = only.split(",").filter((name) => !(name in sections));
  if (unknown.length > 0)
    throw new Error(`There is no section ${unknown.join(", ")}. Choose from ${Object.keys(sections).join(", ")}.`);
  const bed = await startBed();
  console.log("cpu: microseconds of the measured processes. machine: of all processes, with kafka and postgres.");
  try {
    for (const name of only.split(",")) await sections[name]?.(bed);
  } finally {
    await bed.stop();
  }
}

main(process.argv[2]).then(
  () => process.exit(),
  (error: unknown) => {
    console.error(error);
    process.exit(1);
  },
);
