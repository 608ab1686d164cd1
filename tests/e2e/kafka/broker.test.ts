import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { CompressionCodecs, CompressionTypes, KafkaJSConnectionError } from "kafkajs";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { type EventRoutes, failureHeaders, type Subscription } from "../../../runtime/events";
import type { Broker } from "../../../runtime/events/protocol";
import { EventValidator } from "../../../runtime/events/schemas";
import type { KafkaCluster } from "../../../cli/rehearsal/operators/kafka/cluster";
import { gate } from "../../runtime/service/fixture";
import { declare } from "./declared";
import { startStrimzi } from "../../../cli/rehearsal/operators/kafka/operators";
import { orderCreated, recordsOf, schemas, Services } from "./services";

jest.setTimeout(600_000);

let cluster: KafkaCluster;
let passwords: ReadonlyMap<string, string>;
let services: Services;
let routes: ReadonlyMap<string, EventRoutes>;
let payments: Subscription;
let shipping: Subscription;

beforeAll(async () => {
  const declared = await declare();
  ({ routes } = declared);
  ({ cluster, passwords } = await startStrimzi(declared.objects));
  services = new Services(cluster, routes, passwords);
  payments = services.subscriptionOf("payment-service");
  shipping = services.subscriptionOf("shipping-service");
});

/** Holds handlers up, at the most until the end of a test. */
let held = gate();

afterEach(async () => {
  held.open();
  held = gate();
  await services.stop();
});

afterAll(() => cluster.stop());

test("an event that fails three times waits 2 s, then 4 s, and ends in the consumer's own dead-letter topic", async () => {
  const orders = await services.publisher("order-service");
  const failing = await orders.publish(orderCreated("order-1"));
  const behind = await orders.publish(orderCreated("order-1"));
  const paid: string[] = [];
  const shipped: string[] = [];
  await services.consumer({
    service: "payment-service",
    handler: async ({ id }) => {
      paid.push(id);
      if (id === failing.id) throw new Error("the bank is closed");
    },
  });
  await services.consumer({
    service: "shipping-service",
    handler: async ({ id }) => void shipped.push(id),
  });
  await waitFor("the dead letter", async () => (await recordsOf(cluster, [payments.deadLetterTopic])).length > 0, 60);
  const last = await orders.publish(orderCreated("order-1"));
  await waitFor("the last event", async () => [paid, shipped].every((ids) => ids.includes(last.id)), 60);
  await services.stop();

  expect(paid).toEqual([failing.id, behind.id, failing.id, failing.id, last.id]);
  expect(shipped).toEqual([failing.id, behind.id, last.id]);
  const [published] = await recordsOf(cluster, ["orders"]);
  const path = [...payments.retryTopics.map(({ topic }) => topic), payments.deadLetterTopic];
  const [first, second, dead] = (await recordsOf(cluster, path)).sort((one, other) => one.timestamp - other.timestamp);
  expect([first, second, dead].map((record) => record?.topic)).toEqual(path);
  expect((second?.timestamp ?? 0) - (first?.timestamp ?? 0)).toBeGreaterThanOrEqual(2_000);
  expect((dead?.timestamp ?? 0) - (second?.timestamp ?? 0)).toBeGreaterThanOrEqual(4_000);
  expect([dead?.key, dead?.value]).toEqual([published?.key, published?.value]);
  expect(new EventValidator(schemas).parse(dead?.value ?? "")).toEqual(failing);
  expect(dead?.headers).toEqual({
    [failureHeaders.attempt]: "3",
    [failureHeaders.error]: "Error: the bank is closed",
    [failureHeaders.reason]: "attempts-exhausted",
    [failureHeaders.origin]: expect.stringMatching(/^orders\/\d\/0$/),
  });
  const others = [...shipping.retryTopics.map(({ topic }) => topic), shipping.deadLetterTopic];
  expect(await recordsOf(cluster, others)).toEqual([]);
});

test("what was handled or forwarded counts as read, and comes to nobody again", async () => {
  const admin = cluster.client().admin();
  await admin.connect();
  const topics = [payments.topic, ...payments.retryTopics.map(({ topic }) => topic)];
  const read = async () =>
    (await admin.fetchOffsets({ groupId: payments.group, topics })).flatMap(({ topic, partitions }) =>
      partitions.filter(({ offset }) => offset !== "-1").map(({ partition, offset }) => [topic, partition, offset]),
    );
  const written: unknown[] = [];
  for (const topic of topics) {
    const ends = (await admin.fetchTopicOffsets(topic)).filter(({ high }) => high !== "0");
    written.push(...ends.map(({ partition, high }) => [topic, partition, high]));
  }
  // A handler has ended before its offset is stored.
  const isRead = async () => isDeepStrictEqual((await read()).sort(), written.sort());
  await waitFor("the offsets to be stored", isRead, 60);
  await admin.disconnect();
});

test("what is no event goes to each consumer's dead-letter topic at once", async () => {
  const producer = services.client("order-service").producer();
  await producer.connect();
  await producer.send({ topic: "orders", messages: [{ key: "order-2", value: "no event" }] });
  await producer.disconnect();
  const handler = async () => undefined;
  await services.consumer({ service: "payment-service", handler });
  await services.consumer({ service: "shipping-service", handler });
  for (const { retryTopics, deadLetterTopic } of [payments, shipping]) {
    const isDead = async () => (await recordsOf(cluster, [deadLetterTopic])).some(({ value }) => value === "no event");
    await waitFor("the dead letter", isDead, 60);
    const dead = (await recordsOf(cluster, [deadLetterTopic])).find(({ value }) => value === "no event");
    expect(dead?.headers).toMatchObject({ [failureHeaders.reason]: "invalid-event" });
    const retried = await recordsOf(
      cluster,
      retryTopics.map(({ topic }) => topic),
    );
    expect(retried.map(({ value }) => value)).not.toContain("no event");
  }
});

/** Snappy as Java's clients frame it, which needs no compression at all: one literal for each block. */
function snappy(content: Buffer): Buffer {
  const length = Buffer.from([
    0x80 | (content.length & 0x7f),
    0x80 | ((content.length >> 7) & 0x7f),
    content.length >> 14,
  ]);
  const size = Buffer.alloc(2);
  size.writeUInt16LE(content.length - 1);
  const block = Buffer.concat([length, Buffer.from([61 << 2]), size, content]);
  const header = Buffer.from([0x82, ...Buffer.from("SNAPPY"), 0, 0, 0, 0, 1, 0, 0, 0, 1]);
  const blockSize = Buffer.alloc(4);
  blockSize.writeInt32BE(block.length);
  return Buffer.concat([header, blockSize, block]);
}

test("an event that its producer compressed in a way that the library can't read is handled", async () => {
  const unreadable = async () => Promise.reject(new Error("Snappy can't be read here"));
  CompressionCodecs[CompressionTypes.Snappy] = () => ({
    compress: async ({ buffer }: { buffer: Buffer }) => snappy(buffer),
    decompress: unreadable,
  });
  const handled: string[] = [];
  await services.consumer({ service: "shipping-service", handler: async ({ id }) => void handled.push(id) });
  const orders = await services.publisher("order-service");
  const event = orders.envelope(orderCreated("order-4"));
  const producer = services.client("order-service").producer();
  await producer.connect();
  const messages = [{ key: "order-4", value: JSON.stringify(event) }];
  await producer.send({ topic: "orders", compression: CompressionTypes.Snappy, messages });
  await producer.disconnect();
  await waitFor("the event", async () => handled.includes(event.id), 60);
});

test("an event that fits only when it is compressed passes through the retries", async () => {
  const { data, ...created } = orderCreated("order-5");
  const [item] = data.items;
  const orders = await services.publisher("order-service");
  const items = Array.from({ length: 1_000 }, () => ({ ...item, note: "x".repeat(1_500) }));
  const event = await orders.publish({ ...created, data: { ...data, items } });
  expect(JSON.stringify(event).length).toBeGreaterThan(1_048_576);
  const attempts: string[] = [];
  await services.consumer({
    service: "payment-service",
    handler: async ({ id }) => {
      if (id !== event.id) return;
      attempts.push(id);
      if (attempts.length === 1) throw new Error("the bank is closed");
    },
  });
  await waitFor("the second attempt", async () => attempts.length === 2, 60);
});

test.each([
  ["order-service", "payments"],
  ["payment-service", "orders"],
])("%s may not publish to %s", async (service, topic) => {
  const publisher = await services.publisher(service, { "order.created": topic });
  await expect(publisher.publish(orderCreated("order-3"))).rejects.toThrow("Topic authorization failed");
});

test.each([
  ["in another service's group", () => ({ ...shipping, group: payments.group }), "Group authorization failed"],
  ["a topic that it may not read", () => ({ ...shipping, topic: "payments" }), "Topic authorization failed"],
])("nobody reads %s", async (_, subscription, reason) => {
  const told: unknown[] = [];
  const handled: unknown[] = [];
  const failure = new Promise<void>((resolve, reject) => {
    const reading = services.consumer({
      service: "shipping-service",
      subscription: subscription(),
      handler: async (event) => void handled.push(event),
      log: ({ error }) => told.push(error),
      onFailure: () => resolve(),
    });
    reading.catch(reject);
  });
  await failure.catch((error: unknown) => told.push(error));
  expect(told.map(String)).toContainEqual(expect.stringContaining(reason));
  expect(handled).toEqual([]);
});

test("a wrong password lets nobody in", async () => {
  const stranger = new Services(cluster, routes, new Map([["order-service", "guessed"]]));
  await expect(stranger.publisher("order-service")).rejects.toThrow("invalid credentials");
  await stranger.stop();
});

/** The client's own class, which has no types. */
async function clientsBroker(): Promise<Broker> {
  const file: string = "kafkajs/src/broker";
  return ((await import(file)) as { default: { prototype: Broker } }).default.prototype;
}

test("events that are published together are stored once each, though an answer is lost", async () => {
  const orders = await services.publisher("order-service");
  await orders.publish(orderCreated("before"));
  // No broker loses an answer when it is asked to.
  const prototype = await clientsBroker();
  const produce = prototype.produce;
  const lost = jest.spyOn(prototype, "produce").mockImplementationOnce(async function (this: Broker, request) {
    await produce.call(this, request);
    throw new KafkaJSConnectionError("the answer is lost");
  });
  const sent = await Promise.all(Array.from({ length: 30 }, () => orders.publish(orderCreated("together"))));
  expect(lost).toHaveBeenCalledTimes(2);
  lost.mockRestore();
  const stored = (await recordsOf(cluster, ["orders"])).filter(({ key }) => key === "together");
  expect(stored.map(({ value }) => String(JSON.parse(value).id))).toEqual(sent.map(({ id }) => id));
});

test("a backlog is fetched once, and an event that takes long holds up only its own partition", async () => {
  const orders = await services.publisher("order-service");
  const prototype = await clientsBroker();
  const requests = jest.spyOn(prototype, "produce");
  const slow = await orders.publish(orderCreated("backlog-0"));
  const all = Array.from({ length: 6_000 }, (_, index) => orders.publish(orderCreated(`backlog-${index}`)));
  const waiting = new Set((await Promise.all(all)).map(({ id }) => id));
  expect(requests.mock.calls.length).toBeLessThan(60);
  requests.mockRestore();

  const fetches = jest.spyOn(prototype, "fetch");
  const { opened, open } = held;
  await services.consumer({
    service: "shipping-service",
    handler: async ({ id }) => (id === slow.id ? opened : void waiting.delete(id)),
  });
  // Each of the six partitions has about 1,000.
  await waitFor("the other partitions", async () => waiting.size < 1_300, 60);
  expect(waiting.size).toBeGreaterThan(700);
  open();
  await waitFor("the rest", async () => waiting.size === 0, 60);
  await services.stop();
  const answers = await Promise.allSettled(
    fetches.mock.results.map(({ value }) => value as ReturnType<Broker["fetch"]>),
  );
  fetches.mockRestore();
  const unpacked = answers
    .flatMap((answer) => (answer.status === "fulfilled" ? answer.value.partitions : []))
    .flatMap(({ batches }) => batches.flatMap(({ records }) => records))
    .filter(({ key }) => String(key).startsWith("backlog-"));
  expect(unpacked).toHaveLength(6_001);
});

test("a replica that joins gets its partitions only when their handlers have ended, and repeats no event", async () => {
  const orders = await services.publisher("order-service");
  const admin = cluster.client().admin();
  await admin.connect();
  const { opened, open } = held;
  const handled: string[] = [];
  const replica = () =>
    services.consumer({
      service: "shipping-service",
      handler: async ({ id }) => {
        handled.push(id);
        await opened;
      },
    });
  const sent = await Promise.all(
    Array.from({ length: 60 }, (_, index) => orders.publish(orderCreated(`shared-${index}`))),
  );
  await replica();
  await waitFor("a handler for each partition", async () => handled.length === 6, 60);
  const second = replica();
  const state = async () => (await admin.describeGroups([shipping.group])).groups[0]?.state;
  await waitFor("the rebalance", async () => (await state()) === "PreparingRebalance", 60);
  await sleep(3_000);
  expect([await state(), handled.length]).toEqual(["PreparingRebalance", 6]);
  open();
  await second;
  await waitFor("all events", async () => handled.length >= sent.length, 60);
  await Promise.all([services.stop(), admin.disconnect()]);
  expect(handled.sort()).toEqual(sent.map(({ id }) => id).sort());
});

test("a consumer skips aborted transactions, and goes on after records that retention has deleted", async () => {
  const orders = await services.publisher("order-service");
  const [gone, aborted, committed] = [1, 2, 3].map(() => orders.envelope(orderCreated("kept-back")));
  const record = (event: unknown) => ({ topic: "orders", messages: [{ partition: 0, value: JSON.stringify(event) }] });
  const producer = cluster.client().producer({ transactionalId: "another-language", retry: { retries: 10 } });
  const admin = cluster.client().admin();
  await Promise.all([producer.connect(), admin.connect()]);
  for (const event of [gone, aborted, committed]) {
    const transaction = await producer.transaction();
    const [{ baseOffset } = {}] = await transaction.send(record(event));
    await (event === aborted ? transaction.abort() : transaction.commit());
    if (event !== gone) continue;
    await admin.fetchTopicOffsets("orders");
    await admin.deleteTopicRecords({
      topic: "orders",
      partitions: [{ partition: 0, offset: String(Number(baseOffset) + 1) }],
    });
  }
  await Promise.all([producer.disconnect(), admin.disconnect()]);
  const handled: string[] = [];
  await services.consumer({ service: "shipping-service", handler: async ({ id }) => void handled.push(id) });
  await waitFor("the committed event", async () => handled.length > 0, 60);
  expect(handled).toEqual([committed?.id]);
});

test("what was stored is there once after a broker is killed, and consumers go on", async () => {
  const orders = await services.publisher("order-service");
  const shipped = new Set<string>();
  await services.consumer({
    service: "shipping-service",
    handler: async ({ id }) => void shipped.add(id),
  });
  const stored: string[] = [];
  const publish = async (first: number, count: number) => {
    for (let index = first; index < first + count; index += 10) {
      const ten = Array.from({ length: 10 }, (_, offset) => orders.publish(orderCreated(`kept-${index + offset}`)));
      stored.push(...(await Promise.all(ten)).map(({ id }) => id));
    }
  };
  await publish(0, 100);
  const during = publish(100, 200);
  await cluster.kill(1);
  await during;
  await publish(300, 100);
  await waitFor("the consumer", async () => stored.every((id) => shipped.has(id)), 120);
  const kept = (await recordsOf(cluster, ["orders"])).filter(({ key }) => key.startsWith("kept-"));
  expect(kept.map(({ value }) => String(JSON.parse(value).id)).sort()).toEqual([...stored].sort());
});
