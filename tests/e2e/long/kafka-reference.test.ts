import { randomBytes } from "node:crypto";
import { Partitioners, type PartitionMetadata } from "kafkajs";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { type EventPublisher, isBrokerError } from "../../../runtime/events";
import { Brokers } from "../../../runtime/events/brokers";
import { gate } from "../../runtime/service/fixture";
import { Bed, eventOf, type Reader, recordOf, token } from "./kafka-reference/bed";

// The library's client beside Kafka's Java consumer, on the same topics. Both must give the same events.

jest.setTimeout(600_000);

const bed = new Bed();
beforeAll(() => bed.start());
afterEach(() => bed.stopClients());
afterAll(() => bed.stop());

const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, index) => from + index);
const onFirstBroker = (partitions: number): number[][] => range(0, partitions).map(() => [1]);
const both = (topic: string) => Promise.all([bed.library(topic), bed.java(topic)]);

async function expectRead(readers: readonly Reader[], numbers: number[]): Promise<void> {
  const hasAll = (reader: Reader) => reader.read().length >= numbers.length;
  // The comparison says more than a timeout.
  await waitFor("the events", async () => readers.every(hasAll), 240).catch(() => undefined);
  const read = readers.map((reader) => [...reader.read()].sort((one, other) => one - other));
  expect(read).toEqual(readers.map(() => numbers));
}

test.each([
  ["java", "library"],
  ["library", "java"],
] as const)("%s leads a group that %s joins", async (first, second) => {
  const topic = await bed.createTopic(`shared-${first}`, onFirstBroker(6));
  const leader = await bed[first](topic, topic);
  await bed.put(topic, range(0, 60), 6);
  await expectRead([leader], range(0, 60));
  const other = await bed[second](topic, topic);
  await bed.until("both members", async (admin) => {
    const [group] = (await admin.describeGroups([topic])).groups;
    return group?.state === "Stable" && group.members.length === 2;
  });
  await bed.put(topic, range(60, 120), 6);
  await expectRead([{ read: () => [...leader.read(), ...other.read()] }], range(0, 120));
  expect(other.read()).toHaveLength(30);
});

test("no event of overlapping aborted transactions is handled", async () => {
  const topic = await bed.createTopic("aborted");
  const begin = async (transactionalId: string, numbers: number[]) => {
    const producer = await bed.producer({ transactionalId, idempotent: true, maxInFlightRequests: 1 });
    const transaction = await producer.transaction();
    await transaction.send({ topic, messages: numbers.map((number) => recordOf(number)) });
    return transaction;
  };
  const outer = await begin("outer", range(0, 10));
  await (await begin("inner", range(10, 20))).abort();
  await (await begin("inner", range(20, 25))).commit();
  await outer.abort();
  await expectRead(await both(topic), range(20, 25));
});

test("reading goes on after a segment that compaction has ended with an empty batch", async () => {
  const settings = {
    "cleanup.policy": "compact",
    "segment.bytes": String(2 ** 20),
    "min.cleanable.dirty.ratio": "0.001",
  };
  const topic = await bed.createTopic("compacted", [[1]], settings);
  const old = await bed.publisher(topic);
  const next = await bed.publisher(topic);
  const fillSegment = (publisher: EventPublisher, number: number) =>
    publisher.send(
      {
        ...publisher.envelope(eventOf(number)),
        data: { ...eventOf(number).data, padding: randomBytes(600_000).toString("base64") },
      },
      String(number),
    );
  await fillSegment(old, 0);
  await old.publish(eventOf(1, "replaced"));
  await fillSegment(next, 2);
  await next.publish(eventOf(3, "replaced"));
  await fillSegment(next, 4);
  const brokers = new Brokers("test", bed.connection(token), jest.fn());
  const topics = [{ topic, partitions: [{ partition: 0, fetchOffset: "1", maxBytes: 10_000 }] }];
  const isEmptied = async () =>
    (await brokers.ask(1, (broker) => broker.fetch({ topics }))).partitions[0]?.batches[0]?.records.length === 0;
  await brokers.refresh(topic);
  await waitFor("the compaction", isEmptied, 120).finally(() => brokers.close());
  await expectRead(await both(topic), [0, 2, 3, 4]);
});

test("events that expire unread are logged and counted", async () => {
  const topic = await bed.createTopic("expired");
  await bed.put(topic, range(0, 100));
  await bed.administer(async (admin) => {
    for (const client of ["library", "java"]) {
      await admin.setOffsets({ groupId: `${topic}.${client}`, topic, partitions: [{ partition: 0, offset: "10" }] });
    }
  });
  await bed.administer(async (admin) => {
    await admin.fetchTopicOffsets(topic);
    await admin.deleteTopicRecords({ topic, partitions: [{ partition: 0, offset: "60" }] });
  });
  const [library, java] = await both(topic);
  await expectRead([library, java], range(60, 100));
  expect(library.log).toContainEqual(
    expect.objectContaining({ message: "events expired unread", topic, partition: 0, count: 50 }),
  );
  expect(library.consumer.metrics).toContain("omega_consumer_expired_events_total 50\n");
});

test("events that wait for a topic are stored when it comes back with fewer partitions", async () => {
  const topic = await bed.createTopic("recreated", onFirstBroker(12));
  const publisher = await bed.publisher(topic);
  const publish = (numbers: number[]) => Promise.all(numbers.map((number) => publisher.publish(eventOf(number))));
  await publish(range(0, 600));
  const running = await bed.library(topic, "running");
  await expectRead([running], range(0, 600));
  await bed.administer((admin) => admin.deleteTopics({ topics: [topic], timeout: 60_000 }));
  await waitFor("the deletion", async () => running.log.some(({ error }) => /does not host/.test(String(error))), 60);
  await Promise.all([publish(range(600, 660)), bed.createTopic(topic, onFirstBroker(6))]);
  await expectRead(await both(topic), range(600, 660));
  await expectRead([{ read: () => [...new Set(running.read())] }], range(0, 660));
});

test("a refused token is replaced, unless all are refused", async () => {
  const topic = await bed.createTopic("tokens");
  const refusedAt = (bad: number[]) => {
    let count = 0;
    return () => token(bad.includes((count += 1)) ? -60 : 3_600);
  };
  await (await bed.publisher(topic, refusedAt([1, 3]))).publish(eventOf(1));
  await expectRead([await bed.library(topic, topic, refusedAt([1, 3, 5]))], [1]);
  const error: unknown = await bed.publisher(topic, () => token(-60)).catch((thrown: unknown) => thrown);
  expect(isBrokerError(error) && [error.brokerReason, error.name]).toEqual(["unauthenticated", "KafkaJSProtocolError"]);
});

/** kafkajs' own client can't say that while a partition has no leader. */
async function untilBrokers(count: number): Promise<void> {
  const brokers = new Brokers("test", bed.connection(token), jest.fn());
  const hasCount = async () =>
    (await brokers.askAny((broker) => broker.metadata(["__consumer_offsets"]))).brokers.length === count;
  await waitFor(`${count} brokers`, hasCount, 120).finally(() => brokers.close());
}

test("a partition without a leader is reported, and holds up no other", async () => {
  const topic = await bed.createTopic("offline", [
    [3, 1],
    [3, 1],
    [1, 2],
  ]);
  const topics = [{ topic, partitionAssignment: [{ partition: 0, replicas: [3] }] }];
  await bed.administer((admin) => admin.alterPartitionReassignments({ topics, timeout: 60_000 }));
  const partitionMetadata = [{}, {}, {}] as PartitionMetadata[];
  const partitionOf = Partitioners.DefaultPartitioner();
  const elsewhere = range(1, 30).filter(
    (number) => partitionOf({ topic, partitionMetadata, message: { key: String(number), value: "" } }) > 0,
  );
  const publisher = await bed.publisher(topic);
  await publisher.publish(eventOf(0, String(elsewhere[0])));
  const [library, java] = await both(topic);
  await expectRead([library, java], [0]);
  await bed.cluster.kill(3);
  try {
    await Promise.all(elsewhere.map((number) => publisher.publish(eventOf(number))));
    await expectRead([library, java, await bed.library(topic, "new")], [0, ...elsewhere]);
    await waitFor("the report", async () => library.log.some(({ message }) => message === "consumer is stalled"), 90);
    expect(() => library.consumer.check()).toThrow(/no progress: offline\/0$/);
  } finally {
    await bed.cluster.startNode(3);
  }
  await waitFor(
    "the recovery",
    async () => library.consumer.metrics.includes("omega_consumer_stalled_seconds 0\n"),
    90,
  );
});

test("after an unclean election no event is skipped or repeated, with fewer, as many or more new ones than were lost", async () => {
  const { opened, open } = gate();
  let isHeld = false;
  const heldToken = () => (isHeld ? opened.then(() => token()) : token());
  const cases = await Promise.all(
    [5, 20, 30].map(async (count) => {
      const topic = await bed.createTopic(`truncated-${count}`, [[2, 3]], { "unclean.leader.election.enable": "true" });
      await bed.put(topic, range(0, 100));
      const running = await bed.library(topic, `${topic}.running`, heldToken);
      const [restarted, java] = await both(topic);
      return { topic, added: range(200, 200 + count), restarted, java, readers: [running, restarted, java] };
    }),
  );
  for (const { readers } of cases) await expectRead(readers, range(0, 100));
  await bed.cluster.kill(3);
  await untilBrokers(2);
  for (const { topic, readers, restarted, java } of cases) {
    await bed.put(topic, range(100, 120));
    await expectRead(readers, range(0, 120));
    await restarted.consumer.stop();
    java.signal("SIGSTOP");
  }
  // No consumer reaches the new leader before the new events do.
  isHeld = true;
  await bed.cluster.kill(2);
  await untilBrokers(1);
  await bed.cluster.startNode(3);
  for (const { topic, added } of cases) await bed.put(topic, added);
  open();
  for (const { added, readers, restarted, java } of cases) {
    java.signal("SIGCONT");
    await restarted.consumer.start();
    await expectRead(readers, [...range(0, 120), ...added]);
    expect(restarted.log).toContainEqual(
      expect.objectContaining({ message: "partition lost its last events", count: 20 }),
    );
  }
});
