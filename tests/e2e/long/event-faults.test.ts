import { createHash, randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import type { KafkaCluster } from "../../../cli/rehearsal/operators/kafka/cluster";
import { startStrimzi } from "../../../cli/rehearsal/operators/kafka/operators";
import { Workplace } from "../../harness/workplace";
import type { Library } from "../../harness/libraries";
import { declare } from "../kafka/declared";
import { recordsOf, Services } from "../kafka/services";
import { Pipeline, type Role } from "./event-faults/pipeline";

// Each service has two replicas as processes, with this library and released ones, on real Kafka, PostgreSQL and MySQL. A frozen
// process stands in for a lost node, and a restart for a failover.

jest.setTimeout(600_000);

const seed = Number(process.env.SEED ?? randomInt(2 ** 30));
/** The same for the same seed. */
const chosen = <Item>(what: string, items: readonly Item[]): Item =>
  items[createHash("sha256").update(`${seed} ${what}`).digest().readUInt32BE() % items.length] as Item;

const place = new Workplace();
const pipelines = (["postgresql", "mysql"] as const).map((dialect) => new Pipeline(dialect, place, seed));
const roles: Role[] = ["writer", "reader"];
const onBoth = (work: (pipeline: Pipeline) => Promise<unknown>) => Promise.all(pipelines.map(work));
let cluster: KafkaCluster;
let services: Services;
const pauses: string[] = [];

beforeAll(async () => {
  const { objects, routes } = await declare(
    pipelines.flatMap(({ topics }) => topics),
    pipelines.flatMap(({ contracts }) => contracts),
  );
  const started = await startStrimzi(objects, { hasOwnController: true });
  cluster = started.cluster;
  services = new Services(cluster, routes, started.passwords);
  await onBoth(async (pipeline) => {
    await pipeline.prepare(services);
    for (const role of [...roles, ...roles]) await pipeline.add(role, "current");
    pipeline.startPublishing();
  });
});

afterAll(async () => {
  console.log(
    [`SEED=${seed}. Longest seconds from writing to handler, on PostgreSQL and MySQL:`, ...pauses].join("\n"),
  );
  await onBoth((pipeline) => pipeline.stop());
  await Promise.all([cluster.stop(), place.remove()]);
});

/** Lets some more events be written, and waits for all so far. */
async function flow(pipeline: Pipeline): Promise<void> {
  await sleep(3_000);
  await pipeline.catchUp();
}

/** Under load. The fault ends only after `flow`, so the others must go on without what has failed. */
function survives(title: string, fault: () => Promise<unknown>): void {
  test(`no event is doubled, reordered or retried: ${title}`, async () => {
    await onBoth(flow);
    for (const pipeline of pipelines) pipeline.longestWait = 0;
    await fault();
    await onBoth(flow);
    pauses.push(`${title}: ${pipelines.map(({ longestWait }) => (longestWait / 1_000).toFixed(1)).join(", ")}`);
    for (const pipeline of pipelines) {
      const wrong = [...(await pipeline.copies())].filter(
        ([, copy]) => copy.disorders > 0 || copy.effects !== copy.last,
      );
      expect(wrong).toEqual([]);
      expect(pipeline.log).not.toContain("event failed");
      expect(roles.map((role) => pipeline.running(role).length)).toEqual([2, 2]);
    }
  });
}

/** One replica after the other. The first of each service is killed at work, and leaves its rows to the other version. */
async function update(pipeline: Pipeline, library: Library): Promise<void> {
  for (const role of roles) {
    const [first, second] = pipeline.running(role);
    await pipeline.add(role, library);
    await flow(pipeline);
    if (role === "reader") await first?.stop();
    else {
      first?.tell({ signal: "SIGKILL", at: "before-send" });
      await first?.reported("failing");
    }
    await pipeline.add(role, library);
    await second?.stop();
  }
}

describe.each(["0.2.0", "0.3.0"] as const)("a rolling update", (release) => {
  survives(`back to ${release}`, () => onBoth((pipeline) => update(pipeline, release)));
  survives(`from ${release}`, () => onBoth((pipeline) => update(pipeline, "current")));
});

for (const role of roles) {
  survives(`connections of a ${role} go silent`, () =>
    onBoth(async (pipeline) => {
      // One fault for each kind of statement, and the seed says at which of the next ones.
      for (const kind of [/./, /COMMIT/, /omega_(in|out)box/, /UPDATE/]) {
        const what = `${pipeline.dialect} ${role} ${kind.source}`;
        const loss = chosen(`${what} loss`, ["request", "answer"] as const);
        let left = chosen(what, [...Array(20).keys()]);
        const request = await pipeline.proxies[role].silence((sql) => kind.test(sql) && (left -= 1) < 0, loss);
        pauses.push(
          `  ${pipeline.dialect} lost the ${loss} of ${request.replace(/[^ -~]|SET LOCAL[^;]*; /g, "").slice(0, 70)}`,
        );
        // Until the fault is noticed, so that the next one doesn't add to its pause.
        await sleep(8_000);
        await flow(pipeline);
      }
    }),
  );
}

survives("nothing fails", () => sleep(5_000));

survives("the database is down for two minutes", () => onBoth(({ server }) => server.restart(() => sleep(120_000))));

async function areAllInSync(): Promise<boolean> {
  const admin = cluster.client().admin();
  await admin.connect();
  const { topics } = await admin.fetchTopicMetadata().finally(() => admin.disconnect());
  return topics.every(({ partitions }) => partitions.every(({ isr }) => isr.length === 3));
}

// One of the three is each group's coordinator.
for (const id of chosen("brokers", [
  [1, 2, 3],
  [2, 3, 1],
  [3, 1, 2],
])) {
  survives(`broker ${id} is killed`, async () => {
    await cluster.kill(id);
    await onBoth(flow);
    await cluster.startNode(id);
    await waitFor("all replicas to be in sync", () => areAllInSync().catch(() => false), 120);
  });
}

describe.each([
  ["a relay", "writer"],
  ["a consumer", "reader"],
] as const)("%s", (name, role) => {
  async function fail(pipeline: Pipeline, signal: "SIGKILL" | "SIGSTOP") {
    const what = `${pipeline.dialect} ${role} ${signal}`;
    const victim = chosen(what, pipeline.running(role));
    victim.tell({
      signal,
      at: role === "reader" ? "handler" : chosen(`${what} at`, ["before-send", "after-send"] as const),
    });
    await victim.reported("failing");
    await flow(pipeline);
    return victim;
  }

  survives(`${name} is killed`, () =>
    onBoth(async (pipeline) => {
      await fail(pipeline, "SIGKILL");
      await pipeline.add(role, "current");
    }),
  );

  survives(`${name} is frozen and thawed`, () =>
    onBoth(async (pipeline) => (await fail(pipeline, "SIGSTOP")).process.kill("SIGCONT")),
  );
});

test.each(pipelines)("on $dialect each event has had one effect, and none is left or dead", async (pipeline) => {
  await pipeline.stopWriting();
  await flow(pipeline);
  const versions = [...(await pipeline.versions())];
  const expected = versions.map(([id, version]) => [id, { last: version, effects: version, disorders: 0 }] as const);
  expect(await pipeline.copies()).toEqual(new Map(expected));
  const events = versions.reduce((sum, [, version]) => sum + version, 0);
  expect(events).toBeGreaterThan(1_000);
  pauses.push(`${pipeline.dialect}: ${events} events`);
  const { retryTopics, deadLetterTopic } = services.subscriptionOf(pipeline.nameOf("reader"));
  expect(await recordsOf(cluster, [deadLetterTopic, ...retryTopics.map(({ topic }) => topic)])).toEqual([]);
  const isEmpty = async () => (await pipeline.rows("id", "omega_outbox")).length === 0;
  await waitFor("an outbox without events and leases", isEmpty, 120);
});
