import { execFile, spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual, promisify } from "node:util";
import { Pool } from "pg";
import { KafkaCluster } from "../../../cli/rehearsal/operators/kafka/cluster";
import { Workplace } from "../../harness/workplace";
import { freePort } from "../../../cli/rehearsal/shared/ports";
import type { RunningProgram } from "../../../cli/rehearsal/shared/processes";
import { releases } from "../../../scripts/upgrades/releases";
import { bundleWith } from "../../harness/libraries";
import { callTo, patientLimits, settingsOf } from "../../runtime/service/fixture";
import { documentedTables, type Server, serviceTables, startPostgreSql } from "../kafka/databases";
import { schemas, Services } from "../kafka/services";
import { databaseSettings, databaseVariables } from "../runtime/database-settings";
import { cacheVariables, startRedis } from "../runtime/redis";
import { pageSchemas, storageTables } from "../runtime/storage";

// The same programs run with each release's library and with today's, on real Kafka, PostgreSQL and Redis.

jest.setTimeout(600_000);

/** By release, the cases in which it was wrong. The releases before it show the right results. */
const corrected: Record<string, string[]> = {
  e4d1193: ["the database's stricter idle limit", "a logged context has the token", "the trace's id without an SDK"],
};

type Results = Record<string, unknown>;

const place = new Workplace();
const passwords = new Map([["order", randomUUID()]]);
const programOf = (name: string): string => join(__dirname, "released-library", `${name}.ts`);
let cluster: KafkaCluster;
let server: Server;
let redis: RunningProgram;
let redisPort: number;
let today: Results;

beforeAll(async () => {
  cluster = await KafkaCluster.start(
    { "allow.everyone.if.no.acl.found": true, "offsets.topic.replication.factor": 1 },
    passwords,
    1,
  );
  server = await startPostgreSql(place, [...documentedTables(), ...serviceTables, ...storageTables], true);
  redisPort = await freePort();
  redis = await startRedis(place.folder("redis"), redisPort);
  today = { ...(await run("current", "events")), ...(await run("current", "service")) };
});
afterAll(async () => {
  await Promise.all([cluster.stop(), redis.stop()]);
  await place.remove();
});

async function newTopics(topic: string): Promise<Record<string, string>> {
  const retry = { topic: `${topic}.retry-1`, delayMilliseconds: 100 };
  const subscription = {
    topic,
    group: topic,
    types: ["order.cancelled"],
    retryTopics: [retry],
    deadLetterTopic: `${topic}.dead-letter`,
  };
  const topics = [topic, retry.topic, subscription.deadLetterTopic].map((name) => ({ topic: name }));
  const admin = cluster.client().admin();
  await admin.connect();
  await admin.createTopics({ topics, waitForLeaders: false, timeout: 60_000 }).finally(() => admin.disconnect());
  const routes = { publishes: { "order.*": topic, "page.*": topic }, subscriptions: [subscription] };
  return new Services(cluster, new Map([["order", routes]]), passwords).environmentOf("order", place.root);
}

async function run(library: string, program: string): Promise<Results> {
  const pool = new Pool({ ...server.connection, user: "postgres" });
  await pool.query("TRUNCATE pages, effects, omega_outbox").finally(() => pool.end());
  const port = await freePort();
  const calls = [callTo([`http://127.0.0.1:${port}`], { service: "cart" })];
  const env = {
    ...(await newTopics(`${program}-${library}`)),
    ...databaseVariables(databaseSettings(server)),
    ...cacheVariables({ redisPort }),
    CACHE_EARLY_REFRESH: "0",
    HOST: "127.0.0.1",
    OMEGA_SERVICE: JSON.stringify(
      settingsOf({ port, calls, accepts: { standard: patientLimits }, entities: { page: "pages" } }),
    ),
    OMEGA_TENANTS_FILE: place.file("tenants.json", '["acme", "globex"]'),
    SCHEMAS: JSON.stringify({
      envelope: schemas.envelope,
      data: { ...pageSchemas.data, "order.cancelled/1": schemas.data["order.cancelled/1"] },
    }),
    STORE: JSON.stringify(server.connection),
  };
  const options = { env, timeout: 180_000, killSignal: "SIGKILL" as const };
  return JSON.parse(
    (await promisify(execFile)(process.execPath, [bundleWith(library, programOf(program))], options)).stdout,
  );
}

/** Methods that the examples of a release's page call. */
function documentedCalls(release: string, page: string): string[] {
  const textIn = (folder: string): string =>
    spawnSync("git", ["show", `${release}:${folder}/${page}.md`], { encoding: "utf8" }).stdout;
  // The pages are in docs/guides since 0.4.0.
  const text = textIn("docs/guides") || textIn("docs");
  const examples = text.match(/^```ts\n.*?^```/gms)?.join("\n") ?? "";
  return examples.match(/\b(service|publisher|outbox)(\.\w+)+/g) ?? [];
}

test.each(releases)("programs by the manual of %s have the same results today", async (release) => {
  const calls = { events: documentedCalls(release, "outbox"), service: documentedCalls(release, "runtime") };
  for (const [program, documented] of Object.entries(calls)) {
    // Only the first release has neither page.
    if (release !== releases[0]) expect(documented).not.toEqual([]);
    const source = readFileSync(programOf(program), "utf8");
    expect(documented.filter((call) => !source.includes(call))).toEqual([]);
  }
  const then = { ...(await run(release, "events")), ...(calls.service.length > 0 && (await run(release, "service"))) };
  const wrong = corrected[release] ?? [];
  const names = Object.keys(then).filter((name) => !wrong.includes(name));
  const compared = (results: Results) => Object.fromEntries(names.map((name) => [name, results[name]]));
  expect(compared(today)).toEqual(compared(then));
  expect(wrong.filter((name) => isDeepStrictEqual(today[name], then[name]))).toEqual([]);
});
