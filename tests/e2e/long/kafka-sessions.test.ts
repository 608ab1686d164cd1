import { setTimeout as sleep } from "node:timers/promises";
import { waitFor } from "../../../cli/rehearsal/cluster/api/wait";
import { KafkaCluster } from "../../../cli/rehearsal/operators/kafka/cluster";
import { EventConsumer, EventPublisher, type EventRoutes, type Subscription } from "../../../runtime/events";
import type { TokenProvider } from "../../../runtime/events/aws-token";
import { DeadLetterTask } from "../../../runtime/events/dead-letters";
import { handleDeadLetters } from "../../../runtime/events/redrive";
import { orderCreated, schemas } from "../kafka/services";

jest.setTimeout(600_000);

/** Brokers that let a sign-in expire, as MSK does, and credentials whose session has another name each time, as Pod Identity's. */
const listener = "listener.name.clients";
const sessionMilliseconds = 10_000;
const configuration = {
  [`${listener}.sasl.enabled.mechanisms`]: "OAUTHBEARER",
  [`${listener}.oauthbearer.sasl.jaas.config`]:
    'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker";',
  [`${listener}.oauthbearer.connections.max.reauth.ms`]: sessionMilliseconds,
  "allow.everyone.if.no.acl.found": true,
  ...{ "offsets.topic.replication.factor": 1, "transaction.state.log.replication.factor": 1 },
  "transaction.state.log.min.isr": 1,
};

const subscription: Subscription = {
  ...{ topic: "orders", types: ["order.created"], group: "payment.orders" },
  retryTopics: [{ topic: "orders.payment.retry-1", delayMilliseconds: 10 }],
  deadLetterTopic: "orders.payment.dead-letter",
};
const routes: EventRoutes = { publishes: { "order.*": "orders" }, subscriptions: [subscription] };

let cluster: KafkaCluster;
const running: { stop(): Promise<void> }[] = [];
const sessions = new Set<string>();

const part = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");
const authentication: TokenProvider = async () => {
  const session = `payment/session-${sessions.size + 1}`;
  sessions.add(session);
  const now = Date.now() / 1000;
  return { value: `${part({ alg: "none" })}.${part({ sub: session, iat: now, exp: now + 900 })}.` };
};
const common = (service: string) => ({
  ...{ service, schemas, routes, log: () => undefined },
  connection: { ...cluster.connection({ username: "", password: "" }), authentication },
});

// A broker for each test. A member that couldn't leave its group delays the next join for longer than these sign-ins last.
beforeEach(async () => {
  cluster = await KafkaCluster.start(configuration, new Map([["nobody", "unused"]]), 1);
  const admin = cluster.client().admin();
  await admin.connect();
  const topics = [subscription.topic, "orders.payment.retry-1", subscription.deadLetterTopic];
  await admin.createTopics({ topics: topics.map((topic) => ({ topic, numPartitions: 1, replicationFactor: 1 })) });
  await admin.disconnect();
});
afterEach(async () => {
  await Promise.all(running.splice(0).map((each) => each.stop()));
  await cluster.stop();
});

async function consumer(handler: (id: string) => Promise<void>, onFailure: (error: Error) => void): Promise<void> {
  const handlers = { "order.created": ({ id }: { id: string }) => handler(id) };
  const made = new EventConsumer({ ...common("payment"), handlers, onFailure });
  running.push(made);
  await made.start();
}

async function publisher(): Promise<EventPublisher> {
  const made = new EventPublisher(common("order"));
  running.push(made);
  await made.start();
  return made;
}

test("events are published and handled while credentials change their name", async () => {
  const [handled, failures]: [string[], Error[]] = [[], []];
  await consumer(
    async (id) => void handled.push(id),
    (error) => failures.push(error),
  );
  const orders = await publisher();
  const published: string[] = [];
  const before = sessions.size;
  // Each connection is replaced several times.
  for (const end = Date.now() + 3 * sessionMilliseconds; Date.now() < end; await sleep(50)) {
    published.push((await orders.publish(orderCreated("order-1"))).id);
  }
  await waitFor("all events", async () => handled.length >= published.length, 300);
  expect(handled).toEqual(published);
  expect(failures).toEqual([]);
  expect(sessions.size).toBeGreaterThan(before + 1);
});

async function letters(): Promise<number> {
  const admin = cluster.client().admin();
  await admin.connect();
  const [{ low, high } = { low: 0, high: 0 }] = await admin.fetchTopicOffsets(subscription.deadLetterTopic);
  await admin.disconnect();
  return Number(high) - Number(low);
}

test("a job with dead letters ends its work though it takes longer than a sign-in is valid", async () => {
  let isClosed = true;
  const handled = new Set<string>();
  await consumer(async (id) => {
    if (isClosed) throw new Error("the bank is closed");
    handled.add(id);
  }, console.error);
  const orders = await publisher();
  const failed = await Promise.all(Array.from({ length: 20 }, () => orders.publish(orderCreated("order-1"))));
  await waitFor("the dead letters", async () => (await letters()) === failed.length, 300);
  isClosed = false;
  const before = sessions.size;
  const task = DeadLetterTask.Redrive;
  const { connection } = common("operator");
  // Each line takes its time, so the job outlives several sign-ins.
  const log = ({ message }: { message: string }) => {
    if (message === "dead letter is sent again") Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 800);
  };
  const counts = await handleDeadLetters({ operator: "operator", connection, subscription, task, log });
  expect(counts).toMatchObject({ there: failed.length, sent: failed.length, deleted: failed.length });
  await waitFor("the events", async () => handled.size === failed.length, 300);
  expect(await letters()).toBe(0);
  expect(sessions.size).toBeGreaterThan(before + 1);
});
