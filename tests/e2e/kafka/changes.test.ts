import { ConfigResourceTypes, Kafka, logLevel } from "kafkajs";
import { setPasswords } from "../../../cli/rehearsal/operators/kafka/accounts";
import { KafkaCluster } from "../../../cli/rehearsal/operators/kafka/cluster";
import {
  type Administrator,
  applyObjects,
  type DeclaredObject,
  deleteObjects,
  rightsIn,
  rightsOnBrokers,
  withAdmin,
} from "../../../cli/rehearsal/operators/kafka/operators";
import { eventually } from "../week/project";

// What Strimzi's emulator does to a real broker when topics and users change.

jest.setTimeout(600_000);

let cluster: KafkaCluster;
let administrator: Administrator;

beforeAll(async () => {
  cluster = await KafkaCluster.start({}, new Map(), 1);
  administrator = { client: cluster.client(), connection: cluster.administrator };
});
afterAll(() => cluster.stop());

function user(name: string, topics: string[]): DeclaredObject {
  const acls = topics.map((each) => ({ resource: { type: "topic", name: each }, operations: ["Describe", "Write"] }));
  const spec = { authentication: { type: "scram-sha-512" }, authorization: { type: "simple", acls } };
  return { kind: "KafkaUser", metadata: { name }, spec };
}

function topic(name: string, spec: object): DeclaredObject {
  return { kind: "KafkaTopic", metadata: { name }, spec: { partitions: 2, replicas: 1, ...spec } };
}

async function rightsOf(name: string): Promise<Set<object>> {
  const rights = await withAdmin(administrator.client, rightsOnBrokers);
  return new Set(rights.filter(({ principal }) => principal === `User:${name}`));
}

async function canSignIn(username: string, password: string): Promise<boolean> {
  const { brokers, certificateAuthority: ca } = cluster.connection({ username, password });
  const client = new Kafka({
    brokers,
    ssl: { ca },
    sasl: { mechanism: "scram-sha-512", username, password },
    connectionTimeout: 30_000,
    retry: { retries: 0 },
    logLevel: logLevel.NOTHING,
  });
  return withAdmin(client, async () => true).catch(() => false);
}

async function partitionsOf(name: string): Promise<number | undefined> {
  const { topics } = await withAdmin(administrator.client, (admin) => admin.fetchTopicMetadata());
  return topics.find((found) => found.name === name)?.partitions.length;
}

async function settingsOf(name: string): Promise<Record<string, string>> {
  const request = { includeSynonyms: false, resources: [{ type: ConfigResourceTypes.TOPIC, name }] };
  const { resources } = await withAdmin(administrator.client, (admin) => admin.describeConfigs(request));
  const entries = resources.flatMap(({ configEntries }) => configEntries);
  return Object.fromEntries(entries.map(({ configName, configValue }) => [configName, configValue]));
}

test("a changed user has exactly its declared rights, and another user keeps its own", async () => {
  const other = user("other", ["orders"]);
  await applyObjects(administrator, [user("changed", ["orders", "payments"]), other]);
  const changed = user("changed", ["payments", "invoices"]);
  await applyObjects(administrator, [changed]);
  expect(await rightsOf("changed")).toEqual(new Set(rightsIn([changed])));
  expect(await rightsOf("other")).toEqual(new Set(rightsIn([other])));
});

test("a deleted user loses its rights and its password, and deleting it again is no error", async () => {
  const deleted = user("deleted", ["orders"]);
  await setPasswords(administrator.connection, new Map([["deleted", "password"]]));
  await applyObjects(administrator, [deleted]);
  expect(await canSignIn("deleted", "password")).toBe(true);
  await deleteObjects(administrator, [deleted]);
  await eventually("the end of its rights", async () => (await rightsOf("deleted")).size === 0);
  await eventually("a refused sign-in", async () => !(await canSignIn("deleted", "password")));
  await deleteObjects(administrator, [deleted]);
});

test("a changed topic gets more partitions and its new configuration, without the keys that were removed", async () => {
  await applyObjects(administrator, [
    topic("grown", { config: { "retention.ms": 1000, "cleanup.policy": "compact" } }),
  ]);
  const grown = topic("grown", { partitions: 3, config: { "retention.ms": 2000 } });
  expect(await applyObjects(administrator, [grown])).toEqual(new Map());
  await eventually("the third partition", async () => (await partitionsOf("grown")) === 3);
  expect(await settingsOf("grown")).toMatchObject({ "retention.ms": "2000", "cleanup.policy": "delete" });
});

test.each([
  ["shrunk", { partitions: 1 }, "Decreasing partitions not supported"],
  ["copied", { replicas: 2 }, "A change of replicas isn't rehearsed"],
])("the topic %s is refused %j", async (name, change, reason) => {
  await applyObjects(administrator, [topic(name, {})]);
  expect(await applyObjects(administrator, [topic(name, change)])).toEqual(new Map([[name, reason]]));
  expect(await partitionsOf(name)).toBe(2);
});

test("a deleted topic is gone, and its name can be used again", async () => {
  await applyObjects(administrator, [topic("deleted", {}), topic("kept", {})]);
  await deleteObjects(administrator, [topic("deleted", {})]);
  expect(await partitionsOf("deleted")).toBeUndefined();
  expect(await partitionsOf("kept")).toBe(2);
  await applyObjects(administrator, [topic("deleted", { partitions: 1 })]);
  expect(await partitionsOf("deleted")).toBe(1);
});
