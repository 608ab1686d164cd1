import { randomBytes } from "node:crypto";
import { gunzipSync } from "node:zlib";
import { z } from "zod";
import type { ClusterObject, OperatedCluster } from "./cluster";
import { setPasswords } from "./kafka/accounts";
import { type Administrator, applyObjects, deleteObjects, topicNameOf } from "./kafka/operators";

export const strimziApiVersion = "kafka.strimzi.io/v1";

const kafkaSpec = z.object({
  entityOperator: z.object({
    userOperator: z.object({ secretPrefix: z.string(), watchedNamespace: z.string().optional() }),
  }),
});

interface UserSpec {
  authentication: { password?: { valueFrom: { secretKeyRef: { name: string; key: string } } } };
}

type Secrets = ReadonlyMap<string, Record<string, string>>;

/** The user operator doesn't watch the Secret of a given password. It reads that so often. */
const periodMilliseconds = 120_000;

/** What the operators do to the brokers. */
export interface BrokerChanges {
  /** @returns why a topic can't become what is declared, by its name */
  apply(objects: ClusterObject[]): Promise<Map<string, string>>;
  delete(objects: ClusterObject[]): Promise<void>;
  setPassword(user: string, password: string): Promise<void>;
}

export const changesBy = (administrator: Administrator): BrokerChanges => ({
  apply: (objects) => applyObjects(administrator, objects),
  delete: (objects) => deleteObjects(administrator, objects),
  setPassword: (user, password) => setPasswords(administrator.connection, new Map([[user, password]])),
});

/** In the place of Strimzi's topic and user operators. Each sees the objects of one namespace, and no others. */
export class EntityOperator {
  /** Topics and users that the brokers may have, by kind and name. */
  private readonly applied = new Map<string, ClusterObject>();
  /** By user, what the brokers have. */
  private readonly passwords = new Map<string, string>();
  private periodEnd = 0;

  constructor(
    private readonly cluster: OperatedCluster,
    private readonly brokers: BrokerChanges,
    private readonly log: (line: string) => void,
  ) {}

  /** What was declared, changed or deleted since the last time, all at once. */
  async reconcile(kafka: ClusterObject): Promise<void> {
    const { secretPrefix, watchedNamespace = kafka.metadata.namespace } = userOperatorOf(kafka);
    const topics = await this.declared(kafka, "KafkaTopic", kafka.metadata.namespace);
    const users = await this.declared<UserSpec>(kafka, "KafkaUser", watchedNamespace);
    const secrets = await this.cluster.secrets(watchedNamespace);
    // Deletions come first, because a new object may have the name of a deleted one.
    await this.applyDeletions(kafka, [...topics, ...users]);
    const isPeriodic = performance.now() > this.periodEnd;
    if (isPeriodic) this.periodEnd = performance.now() + periodMilliseconds;
    const changed = topics.filter((topic) => this.hasChanged(topic));
    for (const user of users) {
      const hasChanged = this.hasChanged(user);
      const hasLostSecret = this.passwords.has(user.metadata.name) && !secrets.has(secretPrefix + user.metadata.name);
      if (!hasChanged && !hasLostSecret && !isPeriodic) continue;
      const hadPassword = this.passwords.has(user.metadata.name);
      const hasPassword = await this.applyPassword(user, secretPrefix, secrets);
      if (hasPassword && (hasChanged || !hadPassword)) changed.push(user);
    }
    if (changed.length > 0) await this.applyChanges(kafka, changed);
  }

  private async declared<Spec>(kafka: ClusterObject, kind: string, namespace: string): Promise<ClusterObject<Spec>[]> {
    const all = await this.cluster.list<Spec>(strimziApiVersion, kind);
    return all.filter(
      ({ metadata }) =>
        metadata.namespace === namespace && metadata.labels?.["strimzi.io/cluster"] === kafka.metadata.name,
    );
  }

  private hasChanged(object: ClusterObject): boolean {
    const before = this.applied.get(keyOf(object))?.metadata;
    return before?.uid !== object.metadata.uid || before?.generation !== object.metadata.generation;
  }

  /** A user stays if the operator finds one of its name in the namespace that it watches now. */
  private async applyDeletions(kafka: ClusterObject, declared: ClusterObject[]): Promise<void> {
    const present = new Map(declared.map((object) => [keyOf(object), object.metadata]));
    const deleted = [...this.applied.values()].filter((object) => {
      const now = present.get(keyOf(object));
      return now === undefined || (now.namespace === object.metadata.namespace && now.uid !== object.metadata.uid);
    });
    if (deleted.length === 0) return;
    await this.brokers.delete(deleted);
    for (const object of deleted) {
      this.applied.delete(keyOf(object));
      if (object.kind === "KafkaUser") this.passwords.delete(object.metadata.name);
    }
    this.log(`Kafka ${kafka.metadata.name}: deleted ${namesOf(deleted)}`);
  }

  private async applyChanges(kafka: ClusterObject, changed: ClusterObject[]): Promise<void> {
    const refusals = await this.brokers.apply(changed);
    for (const object of changed) {
      const refusal = object.kind === "KafkaTopic" ? refusals.get(topicNameOf(object)) : undefined;
      if (refusal === undefined) await this.cluster.setReady(object);
      else await this.cluster.setNotReady(object, "NotSupported", refusal);
      this.applied.set(keyOf(object), object);
    }
    this.log(`Kafka ${kafka.metadata.name}: reconciled ${namesOf(changed)}`);
  }

  /**
   * Gives the brokers and the user's Secret the password that its object names, or the one in that Secret, or a new one.
   *
   * @returns false if the named one is missing
   */
  private async applyPassword(user: ClusterObject<UserSpec>, secretPrefix: string, secrets: Secrets): Promise<boolean> {
    const { name } = user.metadata;
    const given = user.spec.authentication.password?.valueFrom.secretKeyRef;
    const secretName = secretPrefix + name;
    const password =
      given === undefined
        ? (secrets.get(secretName)?.password ?? randomBytes(24).toString("base64url"))
        : secrets.get(given.name)?.[given.key];
    if (password === undefined) {
      await this.cluster.setNotReady(user, "InvalidResourceException", `Secret ${given?.name} has no ${given?.key}`);
      this.passwords.delete(name);
      return false;
    }
    if (this.passwords.get(name) !== password) await this.brokers.setPassword(name, password);
    this.passwords.set(name, password);
    const jaas = `org.apache.kafka.common.security.scram.ScramLoginModule required username="${name}" password="${password}";`;
    const stringData = { password, "sasl.jaas.config": jaas };
    await this.cluster.apply(user, [{ apiVersion: "v1", kind: "Secret", metadata: { name: secretName }, stringData }]);
    return true;
  }
}

const userOperatorOf = (kafka: ClusterObject): z.infer<typeof kafkaSpec>["entityOperator"]["userOperator"] =>
  kafkaSpec.parse(kafka.spec).entityOperator.userOperator;

const keyOf = ({ kind, metadata }: ClusterObject): string => `${kind} ${metadata.name}`;
const namesOf = (objects: readonly ClusterObject[]): string => objects.map(keyOf).join(", ");

const variable = "STRIMZI_ENTITY_OPERATOR_WATCHED_NAMESPACE_ENABLED";

/** What is read of Helm's record of Strimzi's release. */
const releaseRecord = z.object({
  version: z.int(),
  config: z
    .object({ extraEnvs: z.array(z.object({ name: z.string(), value: z.unknown().optional() })).default([]) })
    .nullish(),
});

/** Why Strimzi, with the values of its release, would run no entity operator. Without a release its settings aren't known. */
export async function entityOperatorRefusal(
  cluster: Pick<OperatedCluster, "secrets">,
  kafka: ClusterObject,
): Promise<string | undefined> {
  const { namespace } = kafka.metadata;
  const { watchedNamespace = namespace } = userOperatorOf(kafka);
  if (watchedNamespace === namespace) return undefined;
  const records = [...(await cluster.secrets("strimzi"))]
    .filter(([name]) => name.startsWith("sh.helm.release.v1.strimzi-kafka-operator."))
    .map(([, { release = "" }]) =>
      releaseRecord.parse(JSON.parse(gunzipSync(Buffer.from(release, "base64")).toString())),
    );
  const [newest] = records.sort((one, other) => other.version - one.version);
  if (newest === undefined) return undefined;
  if (newest.config?.extraEnvs.some(({ name, value }) => name === variable && String(value) === "true") === true)
    return undefined;
  return `The user operator watches the namespace ${watchedNamespace}, but that feature is disabled: set ${variable}=true`;
}
