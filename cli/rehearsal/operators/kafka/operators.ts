import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
  AclOperationTypes,
  AclPermissionTypes,
  AclResourceTypes,
  type Admin,
  ConfigResourceTypes,
  type Kafka,
  ResourcePatternTypes,
} from "kafkajs";
import { z } from "zod";
import { type AdministratorConnection, deletePasswords, setQuotas } from "./accounts";
import { KafkaCluster } from "./cluster";

/** Strict: a field that is not translated here is an error, so that nothing declared counts as tried that wasn't. */
const topic = z.strictObject({
  topicName: z.string().optional(),
  partitions: z.int(),
  replicas: z.int(),
  config: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])).default({}),
});

const acl = z.strictObject({
  resource: z.strictObject({
    type: z.enum(["topic", "group", "transactionalId"]),
    name: z.string(),
    patternType: z.enum(["literal", "prefix"]).default("literal"),
  }),
  operations: z.array(
    z.enum(["Alter", "AlterConfigs", "Create", "Delete", "Describe", "DescribeConfigs", "Read", "Write"]),
  ),
});

const user = z.strictObject({
  authentication: z.strictObject({
    type: z.literal("scram-sha-512"),
    // Of a service in a namespace of its own; what is in that Secret a plan doesn't know, so that one is drawn here too.
    password: z
      .strictObject({
        valueFrom: z.strictObject({ secretKeyRef: z.strictObject({ name: z.string(), key: z.string() }) }),
      })
      .optional(),
  }),
  authorization: z.strictObject({ type: z.literal("simple"), acls: z.array(acl) }),
  quotas: z
    .strictObject({ producerByteRate: z.number().optional(), consumerByteRate: z.number().optional() })
    .optional(),
});

/** A Kubernetes object as a stack declares it. */
export interface DeclaredObject {
  kind: string;
  metadata: { name: string };
  spec?: unknown;
}

export type TopicSpec = z.infer<typeof topic>;
type UserSpec = z.infer<typeof user>;

const namedTopic = z.object({ topicName: z.string() });

/** The name in Kafka of a KafkaTopic. */
export const topicNameOf = ({ metadata, spec }: DeclaredObject): string =>
  namedTopic.safeParse(spec).data?.topicName ?? metadata.name;

/** A right as Kafka has it. */
export interface Right {
  principal: string;
  resourceType: number;
  resourceName: string;
  resourcePatternType: number;
  operation: number;
  permissionType: number;
  host: string;
}

const resourceTypes = {
  topic: AclResourceTypes.TOPIC,
  group: AclResourceTypes.GROUP,
  transactionalId: AclResourceTypes.TRANSACTIONAL_ID,
};
const patternTypes = { literal: ResourcePatternTypes.LITERAL, prefix: ResourcePatternTypes.PREFIXED };
const operations = {
  Alter: AclOperationTypes.ALTER,
  AlterConfigs: AclOperationTypes.ALTER_CONFIGS,
  Create: AclOperationTypes.CREATE,
  Delete: AclOperationTypes.DELETE,
  Describe: AclOperationTypes.DESCRIBE,
  DescribeConfigs: AclOperationTypes.DESCRIBE_CONFIGS,
  Read: AclOperationTypes.READ,
  Write: AclOperationTypes.WRITE,
};

export function topicsIn(objects: readonly DeclaredObject[]): Map<string, TopicSpec> {
  return new Map(ofKind(objects, "KafkaTopic").map((object) => [topicNameOf(object), topic.parse(object.spec)]));
}

/** Configuration of the brokers that a Kafka object declares, which Strimzi hands on. */
export function brokerConfigurationIn(objects: readonly DeclaredObject[]): Record<string, unknown> {
  const kafka = z.object({ kafka: z.object({ config: z.record(z.string(), z.unknown()) }) });
  return Object.assign({}, ...ofKind(objects, "Kafka").map(({ spec }) => kafka.parse(spec).kafka.config));
}

export function usersIn(objects: readonly DeclaredObject[]): Map<string, UserSpec> {
  return new Map(ofKind(objects, "KafkaUser").map(({ metadata, spec }) => [metadata.name, user.parse(spec)]));
}

const ofKind = (objects: readonly DeclaredObject[], kind: string) => objects.filter((object) => object.kind === kind);

export function rightsIn(objects: readonly DeclaredObject[]): Right[] {
  return [...usersIn(objects)].flatMap(([name, { authorization }]) =>
    authorization.acls.flatMap(({ resource, operations: names }) =>
      names.map((operation) => ({
        principal: `User:${name}`,
        resourceType: resourceTypes[resource.type],
        resourceName: resource.name,
        resourcePatternType: patternTypes[resource.patternType],
        operation: operations[operation],
        permissionType: AclPermissionTypes.ALLOW,
        host: "*",
      })),
    ),
  );
}

/**
 * Starts brokers with the topics, users, rights and quotas that Strimzi's objects declare. A translation of ours of what its
 * operators would do: these are in no registry.
 * @returns passwords by user, as the user operator makes them.
 */
export async function startStrimzi(
  objects: readonly DeclaredObject[],
  { hasOwnController, javaOptions }: { hasOwnController?: boolean; javaOptions?: string[] } = {},
): Promise<{ cluster: KafkaCluster; passwords: ReadonlyMap<string, string> }> {
  console.log("Topics and users are applied by a translation of ours, in place of Strimzi's operators.");
  const passwords = new Map([...usersIn(objects).keys()].map((name) => [name, randomBytes(24).toString("base64url")]));
  const cluster = await KafkaCluster.start(brokerConfigurationIn(objects), passwords, 3, hasOwnController, javaOptions);
  try {
    await applyObjects({ client: cluster.client(), connection: cluster.administrator }, objects);
  } catch (error) {
    await cluster.stop();
    throw error;
  }
  return { cluster, passwords };
}

/** Both ways to the brokers. */
export interface Administrator {
  client: Kafka;
  connection: AdministratorConnection;
}

/**
 * Creates or changes topics, and gives users exactly their rights and quotas. Other topics and users stay as they are.
 *
 * @returns why a topic can't become what is declared, by its name
 */
export async function applyObjects(
  { client, connection }: Administrator,
  objects: readonly DeclaredObject[],
): Promise<Map<string, string>> {
  const users = usersIn(objects);
  const refusals = await withAdmin(client, async (admin) => {
    await setRights(admin, [...users.keys()], rightsIn(objects));
    return applyTopics(admin, topicsIn(objects));
  });
  if (users.size === 0) return refusals;
  const quotas = new Map([...users].map(([name, user]) => [name, user.quotas ?? {}]));
  await setQuotas(connection, quotas);
  // Brokers learn of rights a moment after the controller has stored them. Until then they refuse the users.
  await sleep(5_000);
  return refusals;
}

/** Deletes topics with their records, and the rights, passwords and quotas of users. */
export async function deleteObjects(
  { client, connection }: Administrator,
  objects: readonly DeclaredObject[],
): Promise<void> {
  const users = ofKind(objects, "KafkaUser").map(({ metadata }) => metadata.name);
  const topics = ofKind(objects, "KafkaTopic").map(topicNameOf);
  await withAdmin(client, async (admin) => {
    await setRights(admin, users, []);
    await deleteTopics(admin, topics);
  });
  if (users.length === 0) return;
  await deletePasswords(connection, users);
  await setQuotas(connection, new Map(users.map((name) => [name, {}])));
}

/** Connects for the time of the work. */
export async function withAdmin<Result>(client: Kafka, work: (admin: Admin) => Promise<Result>): Promise<Result> {
  const admin = client.admin();
  await admin.connect();
  try {
    return await work(admin);
  } finally {
    await admin.disconnect();
  }
}

/** The rights of all users, as the brokers have them. */
export async function rightsOnBrokers(admin: Admin): Promise<Right[]> {
  const { resources } = await admin.describeAcls({
    resourceType: AclResourceTypes.ANY,
    resourcePatternType: ResourcePatternTypes.ANY,
    operation: AclOperationTypes.ANY,
    permissionType: AclPermissionTypes.ANY,
  });
  return resources.flatMap(({ acls, ...resource }) => acls.map((entry) => ({ ...resource, ...entry })));
}

/** Afterwards the users have these rights and no others. A right that stays is never interrupted. */
async function setRights(admin: Admin, users: readonly string[], rights: Right[]): Promise<void> {
  if (users.length === 0) return;
  const principals = new Set(users.map((name) => `User:${name}`));
  const declared = new Set(rights.map(keyOf));
  const existing = await rightsOnBrokers(admin);
  const revoked = existing.filter((right) => principals.has(right.principal) && !declared.has(keyOf(right)));
  if (rights.length > 0) await admin.createAcls({ acl: rights });
  if (revoked.length > 0) await admin.deleteAcls({ filters: revoked });
}

function keyOf(right: Right): string {
  const { principal, host, resourceType, resourceName, resourcePatternType, operation, permissionType } = right;
  return JSON.stringify([principal, host, resourceType, resourceName, resourcePatternType, operation, permissionType]);
}

/** @returns the reasons of refusals, by topic */
async function applyTopics(admin: Admin, topics: Map<string, TopicSpec>): Promise<Map<string, string>> {
  const refusals = new Map<string, string>();
  if (topics.size === 0) return refusals;
  const existing = new Set(await admin.listTopics());
  const added = new Map([...topics].filter(([name]) => !existing.has(name)));
  if (added.size > 0) await createTopics(admin, added);
  for (const [name, spec] of topics) {
    if (added.has(name)) continue;
    const refusal = await changeTopic(admin, name, spec);
    if (refusal !== undefined) refusals.set(name, refusal);
  }
  return refusals;
}

/** @returns the reason if it is refused */
async function changeTopic(admin: Admin, name: string, spec: TopicSpec): Promise<string | undefined> {
  const { topics } = await admin.fetchTopicMetadata({ topics: [name] });
  const partitions = topics.flatMap((found) => found.partitions);
  if (spec.partitions < partitions.length) return "Decreasing partitions not supported";
  // Strimzi leaves that to Cruise Control, which doesn't run here.
  if (spec.replicas !== partitions[0]?.replicas.length) return "A change of replicas isn't rehearsed";
  // This request replaces the whole configuration, so a key that is left out gets its default again.
  const resource = { type: ConfigResourceTypes.TOPIC, name, configEntries: entriesOf(spec) };
  await admin.alterConfigs({ validateOnly: false, resources: [resource] });
  if (spec.partitions > partitions.length) {
    await admin.createPartitions({ topicPartitions: [{ topic: name, count: spec.partitions }] });
  }
  return undefined;
}

async function deleteTopics(admin: Admin, names: readonly string[]): Promise<void> {
  if (names.length === 0) return;
  const remaining = async (): Promise<string[]> => (await admin.listTopics()).filter((name) => names.includes(name));
  const topics = await remaining();
  if (topics.length > 0) await admin.deleteTopics({ topics });
  // Otherwise a new topic of the same name would be taken for the old one.
  while ((await remaining()).length > 0) await sleep(200);
}

function entriesOf({ config }: TopicSpec): { name: string; value: string }[] {
  return Object.entries(config).map(([name, value]) => ({ name, value: String(value) }));
}

async function createTopics(admin: Admin, topics: Map<string, TopicSpec>): Promise<void> {
  await admin.createTopics({
    waitForLeaders: false,
    topics: [...topics].map(([name, spec]) => ({
      topic: name,
      numPartitions: spec.partitions,
      replicationFactor: spec.replicas,
      configEntries: entriesOf(spec),
    })),
  });
  // A broker that hasn't heard of a new topic yet denies it, and the client's own wait takes that for an answer.
  while (!(await haveLeaders(admin, [...topics.keys()]))) await sleep(200);
}

async function haveLeaders(admin: Admin, names: string[]): Promise<boolean> {
  try {
    const { topics } = await admin.fetchTopicMetadata({ topics: names });
    return topics.every(({ partitions }) => partitions.every(({ leader }) => leader >= 0));
  } catch {
    return false;
  }
}
