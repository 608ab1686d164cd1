import fc from "fast-check";
import { KafkaJSProtocolError, type PartitionMetadata } from "kafkajs";
import { Brokers } from "../../../runtime/events/brokers";
import type { Broker } from "../../../runtime/events/protocol";
import { RecordStore, type RecordStoreOptions, type Series } from "../../../runtime/events/record-store";

type Request = Parameters<Broker["produce"]>[0];
type Fate = "stored" | "answer lost" | "request lost" | "leaders change" | "refused";

const refusal = (type: string) => new KafkaJSProtocolError(Object.assign(new Error(type), { type, retriable: false }));

/** Brokers that keep sequence numbers as Kafka does, and refuse the value `bad`. tests/e2e/kafka has the real ones. */
class Cluster extends Brokers {
  readonly logs: string[][];
  readonly requests: Request[] = [];
  readonly sequences = new Map<string, { first: number; next: number }>();
  /** Requests to these brokers wait. */
  readonly stalled = new Map<number, Promise<void>>();
  private shift = 0;
  private producers = 0;

  constructor(
    partitions: number,
    private readonly fates: Fate[] = [],
  ) {
    super("test", { brokers: [], authentication: { username: "", password: "" } }, () => undefined);
    this.logs = Array.from({ length: partitions }, () => []);
  }

  override partitionsOf() {
    return this.logs.map(
      (_, partitionId) => ({ partitionId, leader: (partitionId + this.shift) % 3 }) as PartitionMetadata,
    );
  }

  override async refresh(topic: string) {
    if (topic === "forbidden") throw refusal("TOPIC_AUTHORIZATION_FAILED");
  }

  override async waitAfter() {}

  override askAny<Answer>(request: (broker: Broker) => Promise<Answer>) {
    return this.ask(0, request);
  }

  override ask<Answer>(node: unknown, request: (broker: Broker) => Promise<Answer>) {
    const initProducerId = async () => ({ producerId: (this.producers += 1), producerEpoch: 0 });
    return request({
      initProducerId,
      produce: (each: Request) => this.produce(Number(node), each),
    } as unknown as Broker);
  }

  private async produce(node: number, request: Request) {
    this.requests.push(request);
    await this.stalled.get(node);
    const fate = this.fates.shift();
    if (fate === "leaders change") this.shift += 1;
    if (fate === "refused") throw refusal("TOPIC_AUTHORIZATION_FAILED");
    if (fate === "request lost") throw new Error(fate);
    const errors = request.topicData.flatMap(({ partitions }) =>
      partitions.flatMap(({ partition, firstSequence: first = 0, messages }) => {
        const values = messages.map(({ value }) => String(value));
        const name = `${request.producerId}/${partition}`;
        const last = this.sequences.get(name) ?? { first: -1, next: 0 };
        if (this.leaderOf({ topic: "", partition }) !== node) return new Error("not the leader");
        if (values.includes("bad")) return refusal("INVALID_RECORD");
        if (first === last.first && first + values.length === last.next) return [];
        if (first !== last.next) return refusal("OUT_OF_ORDER_SEQUENCE_NUMBER");
        this.sequences.set(name, { first, next: first + values.length });
        this.logs[partition]?.push(...values);
        return [];
      }),
    );
    if (fate === "answer lost") throw new Error(fate);
    if (errors[0] !== undefined) throw errors[0];
  }
}

function storeOn(cluster: Cluster, options?: RecordStoreOptions) {
  const records = new RecordStore(cluster, options);
  return (key: string, value: string, series?: Series, topic = "orders") =>
    records.store(topic, { key, value }, series);
}

const turn = () => new Promise((resolve) => setImmediate(resolve));
const outcomes = async (all: Promise<void>[]) => (await Promise.allSettled(all)).map(({ status }) => status);

test("whatever becomes of the requests, each record is stored once, and those of a key in order", async () => {
  const record = fc.record({ key: fc.nat(8), isBad: fc.nat(9).map((number) => number === 0), pauses: fc.boolean() });
  const fates = fc.array(fc.constantFrom<Fate>("stored", "answer lost", "request lost", "leaders change"));
  await fc.assert(
    fc.asyncProperty(fc.array(record, { maxLength: 40, size: "max" }), fates, async (records, all) => {
      const cluster = new Cluster(6, [...all]);
      const store = storeOn(cluster);
      const values = records.map(({ key, isBad }, index) => (isBad ? "bad" : `${key}/${index}`));
      const results: Promise<boolean>[] = [];
      for (const [index, { key, pauses }] of records.entries()) {
        results.push(
          store(String(key), values[index] ?? "").then(
            () => true,
            () => false,
          ),
        );
        if (pauses) await turn();
      }
      expect(await Promise.all(results)).toEqual(records.map(({ isBad }) => !isBad));
      const byKey = (list: string[]) => list.sort((one, other) => parseInt(one) - parseInt(other));
      expect(byKey(cluster.logs.flat())).toEqual(byKey(values.filter((value) => value !== "bad")));
    }),
  );
});

test("records that come together take one request for each broker", async () => {
  const cluster = new Cluster(24);
  const store = storeOn(cluster);
  await Promise.all(Array.from({ length: 200 }, (_, index) => store(`order-${index}`, "created")));
  expect(cluster.requests).toHaveLength(3);
});

test("a broker that doesn't answer holds up only its own partitions", async () => {
  const cluster = new Cluster(3);
  let resume = (): void => undefined;
  cluster.stalled.set(0, new Promise((resolve) => (resume = resolve)));
  const store = storeOn(cluster);
  const all = Array.from({ length: 30 }, (_, index) => store(`order-${index}`, "created"));
  await Promise.any(all);
  await turn();
  expect(cluster.logs.map(({ length }) => length > 0)).toEqual([false, true, true]);
  resume();
  await Promise.all(all);
});

test("no batch is larger than its topic takes", async () => {
  const cluster = new Cluster(1);
  const store = storeOn(cluster, { maxMessageBytes: { orders: 1_024 } });
  await Promise.all([300, 300, 300, 5_000, 300].map((bytes) => store("order-1", "x".repeat(bytes))));
  expect(cluster.requests.map(({ topicData }) => topicData[0]?.partitions[0]?.messages.length)).toEqual([2, 1, 1, 1]);
});

test("nothing of a series is stored after one that is refused", async () => {
  const cluster = new Cluster(1);
  const store = storeOn(cluster);
  const series = {};
  const all = [...["a", "bad", "b"].map((value) => store("order-1", value, series)), store("order-2", "other")];
  expect(await outcomes(all)).toEqual(["fulfilled", "rejected", "rejected", "fulfilled"]);
  expect(cluster.logs).toEqual([["a", "other"]]);
});

test("a topic that is refused holds up no other", async () => {
  const store = storeOn(new Cluster(1));
  expect(await outcomes([store("a", "a", undefined, "forbidden"), store("b", "b")])).toEqual(["rejected", "fulfilled"]);
});

test("a record isn't taken for a repetition of one that was stored and then refused", async () => {
  const cluster = new Cluster(1, ["answer lost", "refused"]);
  const store = storeOn(cluster);
  await expect(store("order-1", "a")).rejects.toThrow("TOPIC_AUTHORIZATION_FAILED");
  await store("order-1", "b");
  expect(cluster.logs).toEqual([["a", "b"]]);
});

test("closed brokers open no connection", async () => {
  const brokers = new Brokers(
    "test",
    { brokers: ["127.0.0.1:1"], authentication: { username: "", password: "" } },
    jest.fn(),
  );
  brokers.close();
  await expect(brokers.refresh("orders")).rejects.toThrow("The client is closed.");
});

test("it goes on after a broker has forgotten the producer, and after giving up on a record", async () => {
  const cluster = new Cluster(1, ["stored", "stored", "stored", "stored", "answer lost", "answer lost", "answer lost"]);
  const store = storeOn(cluster, { tries: 2 });
  await store("order-1", "a");
  cluster.sequences.clear();
  await store("order-1", "b");
  await expect(store("order-1", "c")).rejects.toThrow("answer lost");
  await store("order-1", "d");
  expect(cluster.logs).toEqual([["a", "b", "c", "d"]]);
});
