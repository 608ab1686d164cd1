/** One process of a benchmark: `<work> <contender>`. It is compiled with each version of the library. */

import { randomUUID } from "node:crypto";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { CompressionTypes, Kafka, logLevel, Partitioners } from "kafkajs";
import { createService } from "omega-platform/runtime";
import {
  EventConsumer,
  type EventEnvelope,
  type EventHandler,
  EventInbox,
  EventOutbox,
  EventPublisher,
  eventSettings,
  readEventSchemas,
} from "omega-platform/runtime/events";
import { Pool } from "pg";
import { count, most, ready, watch } from "./meter";

const { SCHEMAS = "", PEERS = "", STORE = "{}", KAFKA_USERNAME: service = "", PORT, TENANT } = process.env;
const peer = createRequire(`${PEERS}/package.json`);
const log = (): void => undefined;
const pool = () => new Pool({ ...JSON.parse(STORE), max: 10 }).on("error", log).on("connect", log);
const common = () => ({ service, schemas: readEventSchemas(SCHEMAS), log, ...eventSettings(process.env) });
const topic = (): string => Object.values(common().routes.publishes)[0] ?? "";

const price = { amountMinor: 4_200, currency: "EUR" };
function order(id: string = randomUUID()) {
  const data = { id, customerId: service, items: [{ productId: "cup", quantity: 1, unitPrice: price }], total: price };
  return { type: "order.created", version: 1, aggregateId: id, data };
}

/** What a plain client must do for an event, without validation. */
function record(id?: string) {
  const { aggregateId: key, ...event } = order(id);
  const envelope = { id: randomUUID(), timestamp: new Date().toISOString(), source: service, metadata: {} };
  return { key, value: JSON.stringify({ ...envelope, correlationId: randomUUID(), ...event }) };
}

const callers = (number: number, work: () => Promise<unknown>, each = 1) =>
  Array.from({ length: number }, async () => {
    for (; ; count("done", each)) await work();
  });

async function publisher(): Promise<EventPublisher> {
  const made = new EventPublisher(common());
  await made.start();
  return made;
}

async function consume(handler: EventHandler): Promise<void> {
  const onFailure = (error: Error) => void console.error(error);
  const handlers = { "order.created": handler, "payment.failed": handler };
  await new EventConsumer({ ...common(), handlers, onFailure }).start();
}

function plainClient() {
  const { brokers, certificateAuthority: ca, authentication } = common().connection;
  return { brokers, ca, login: authentication as { username: string; password: string } };
}

function platformatic() {
  const { Producer, Consumer, stringSerializers: serializers, stringDeserializers } = peer("@platformatic/kafka");
  const { brokers, ca, login } = plainClient();
  const options = {
    ...{ clientId: service, bootstrapBrokers: brokers, tls: { ca }, sasl: { mechanism: "SCRAM-SHA-512", ...login } },
    ...{ retries: 1_000, retryDelay: 250 },
  };
  const producer = new Producer({ ...options, serializers, idempotent: true, acks: -1, compression: "gzip" });
  const to = topic();
  return {
    send: (records: object[]) => producer.send({ messages: records.map((each) => ({ ...each, topic: to })) }),
    consume: async (handler: EventHandler) => {
      const [{ group = "", topic: from = "" } = {}] = common().routes.subscriptions;
      const consumer = new Consumer({ ...options, groupId: group, deserializers: stringDeserializers });
      const subscription = { topics: [from], mode: "committed", fallbackMode: "earliest", autocommit: 1_000 };
      const stream = await consumer.consume({ ...subscription, sessionTimeout: 30_000, heartbeatInterval: 1_000 });
      const read = async () => {
        for await (const { value } of stream) await handler(JSON.parse(value));
      };
      read().catch((error: unknown) => console.error(`@platformatic/kafka has stopped: ${String(error)}`));
    },
  };
}

/** Twenty events a second. It counts those that come back, each once. */
async function stream(publish: () => Promise<unknown>, read: (handler: EventHandler) => Promise<void>) {
  const seen = new Set<string>();
  await read(async ({ id, source, timestamp }: EventEnvelope) => {
    if (source !== service || seen.has(id)) return;
    seen.add(id);
    count("done");
    most("longestWait", Date.now() - Date.parse(timestamp));
  });
  const send = () => {
    count("sent");
    publish().then(
      () => count("confirmed"),
      () => count("failed"),
    );
  };
  let timer: NodeJS.Timeout | undefined;
  // The second `go` ends it.
  ready(() => (timer === undefined ? (timer = setInterval(send, 50)) : clearInterval(timer)));
}

const hello = JSON.stringify({ hello: "world" });
const answer: Parameters<typeof createServer>[1] = (_, response) => {
  count("done");
  response.writeHead(200, { "content-type": "application/json" }).end(hello);
};

async function cached(keyOf: () => string): Promise<void> {
  const own = await createService({ log }).start();
  await sleep(500);
  ready(() => callers(1, () => own.within({}, () => own.cached(keyOf(), async () => price))));
}

const works: Record<string, () => Promise<unknown>> = {
  "publish library": async () => {
    const own = await publisher();
    ready(() => callers(100, () => own.publish(order())));
  },
  "publish kafkajs": async () => {
    const { brokers, ca, login } = plainClient();
    const sasl = { mechanism: "scram-sha-512" as const, ...login };
    const kafka = new Kafka({ brokers, ssl: { ca }, sasl, connectionTimeout: 10_000, logLevel: logLevel.NOTHING });
    const producer = kafka.producer({ idempotent: true, createPartitioner: Partitioners.DefaultPartitioner });
    await producer.connect();
    const batch = { topic: topic(), compression: CompressionTypes.GZIP };
    const send = () => producer.send({ ...batch, messages: Array.from({ length: 100 }, () => record()) });
    ready(() => callers(1, send, 100));
  },
  "publish platformatic": async () => {
    const { send } = platformatic();
    ready(() => callers(1, () => send(Array.from({ length: 100 }, () => record())), 100));
  },
  "fetch library": async () => ready(() => consume(async () => count("done"))),
  "fetch platformatic": async () => {
    const client = platformatic();
    ready(() => client.consume(async () => count("done")));
  },
  "backlog library": async () => ready(() => consume(() => sleep(10).then(() => count("done")))),
  "inbox library": async () => {
    const handler = new EventInbox({ service: randomUUID(), database: { pool: pool() } }).once(async ({ id }, sql) => {
      await sql.query("INSERT INTO effects (id, event_id) VALUES ($1, $2)", [randomUUID(), id]);
      count("done");
    });
    await consume(handler);
    ready();
  },
  "drain library": async () => {
    watch(EventPublisher.prototype, "send", (sent) => void (sent as Promise<void>).then(() => count("done")));
    const outbox = new EventOutbox({ publisher: await publisher(), database: { pool: pool() }, log });
    ready(() => outbox.start());
  },
  "drain graphile-worker": async () => {
    const { run, Logger } = peer("graphile-worker");
    const options = { pgPool: pool(), concurrency: 10, logger: new Logger(() => log), noHandleSignals: true };
    ready(() => run({ ...options, taskList: { event: () => count("done") } }));
  },
  "latency library": async () => {
    let handled = log;
    const own = await createService({
      schemas: SCHEMAS,
      log,
      handlers: { "order.created": async () => handled() },
    }).start();
    const write = async () => {
      await sleep(100 + 200 * Math.random());
      const began = performance.now();
      const arrived = new Promise<void>((resolve) => (handled = resolve));
      await Promise.all([arrived, own.within({ tenant: TENANT }, () => own.publish(order()))]);
      count("milliseconds", performance.now() - began);
    };
    ready(() => callers(1, write));
  },
  "route library": () =>
    createService({ log })
      .start(answer)
      .then(() => ready()),
  "route node:http": async () => createServer(answer).listen(Number(PORT), "127.0.0.1", () => ready()),
  "route fastify": async () => {
    const application = peer("fastify")().get("/", async () => {
      count("done");
      return { hello: "world" };
    });
    await application.listen({ port: Number(PORT), host: "127.0.0.1" });
    ready();
  },
  "hit library": () => cached(() => "price"),
  "miss library": () => cached(randomUUID),
  "stream library": async () => {
    const own = await publisher();
    await stream(() => own.publish(order()), consume);
  },
  "stream platformatic": async () => {
    const client = platformatic();
    await stream(() => client.send([record()]), client.consume);
  },
  "shop library": async () => {
    const { SHOP_SERVICE = "" } = process.env;
    console.log = (line: string) => void (/"level":"(error|warning)"/.test(line) && count("warnings"));
    peer(SHOP_SERVICE);
    ready();
  },
};

void works[process.argv.slice(2).join(" ")]?.();
