import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Admin, type Message, Partitioners, type Producer, type ProducerConfig } from "kafkajs";
import { waitFor } from "../../../../cli/rehearsal/cluster/api/wait";
import { KafkaCluster } from "../../../../cli/rehearsal/operators/kafka/cluster";
import { certificatesIn, javaOptions, propertiesOf } from "../../../../cli/rehearsal/operators/kafka/properties";
import { RunningProgram } from "../../../../cli/rehearsal/shared/processes";
import {
  EventConsumer,
  type EventEnvelope,
  EventPublisher,
  type KafkaConnection,
  type LogLine,
  type Token,
  type TokenProvider,
} from "../../../../runtime/events";
import { envelopeOf } from "../../../../runtime/events/envelope";
import { provideTools } from "../../../harness/tools";
import { orderCreated, schemas } from "../../kafka/services";

const configuration = {
  "listener.name.clients.sasl.enabled.mechanisms": "OAUTHBEARER",
  "listener.name.clients.oauthbearer.sasl.jaas.config":
    'org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker";',
  "allow.everyone.if.no.acl.found": true,
  "auto.create.topics.enable": false,
  "transaction.state.log.num.partitions": 1,
  "log.cleaner.backoff.ms": 1_000,
  "log.cleaner.dedupe.buffer.size": 8 * 2 ** 20,
};

export async function token(validSeconds = 3_600): Promise<Token> {
  const part = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");
  const now = Date.now() / 1_000;
  return { value: `${part({ alg: "none" })}.${part({ sub: "shop", iat: now - 600, exp: now + validSeconds })}.` };
}

/** Each event has a number. */
export const eventOf = (number: number, key = String(number)) => ({ ...orderCreated(`n${number}`), aggregateId: key });
export const recordOf = (number: number, partition = 0): Message => ({
  key: String(number),
  value: JSON.stringify(envelopeOf(eventOf(number), "order")),
  partition,
});
const numbersIn = (text: string): number[] => [...text.matchAll(/"id":"n(\d+)"/g)].map((match) => Number(match[1]));

export interface Reader {
  /** Numbers of its events so far. */
  read(): number[];
}

/** Three brokers, the library, and Kafka's own consumer. Broker 1 is each coordinator, so tests kill the others. */
export class Bed {
  cluster!: KafkaCluster;
  private readonly folder = mkdtempSync(join(tmpdir(), "omega-reference-"));
  private readonly clients: { stop(): Promise<void> }[] = [];

  async start(): Promise<void> {
    this.cluster = await KafkaCluster.start(configuration, new Map([["nobody", "unused"]]), 3, true);
    await this.createTopic("__consumer_offsets", [[1], [1], [1]]);
    await this.createTopic("__transaction_state", [[1]]);
    const { ca, cert, key } = this.cluster.administrator;
    writeFileSync(join(this.folder, "ca.crt"), ca);
    writeFileSync(join(this.folder, "broker.pem"), key + cert);
    const settings = {
      ...certificatesIn(this.folder),
      "security.protocol": "SSL",
      "partition.assignment.strategy": "org.apache.kafka.clients.consumer.RoundRobinAssignor",
      "session.timeout.ms": 300_000,
    };
    writeFileSync(join(this.folder, "consumer.properties"), propertiesOf(settings));
  }

  async administer<Result>(work: (admin: Admin) => Promise<Result>): Promise<Result> {
    const admin = this.cluster.client().admin();
    await admin.connect();
    return work(admin).finally(() => admin.disconnect());
  }

  /** Waits for a state of the cluster, which may not answer meanwhile. */
  async until(what: string, holds: (admin: Admin) => Promise<boolean>): Promise<void> {
    await waitFor(what, () => this.administer(holds).catch(() => false), 180);
  }

  /** @param assignment the brokers of each partition */
  async createTopic(topic: string, assignment = [[1]], settings: Record<string, string> = {}): Promise<string> {
    const replicaAssignment = assignment.map((replicas, partition) => ({ partition, replicas }));
    const configEntries = Object.entries(settings).map(([name, value]) => ({ name, value }));
    const topics = [{ topic, replicaAssignment, configEntries }];
    await this.administer((admin) => admin.createTopics({ topics, waitForLeaders: false, timeout: 60_000 }));
    await this.until(topic, async (admin) => (await admin.fetchTopicOffsets(topic)).length === assignment.length);
    return topic;
  }

  async producer(config: ProducerConfig = {}): Promise<Producer> {
    const retry = { retries: 30, maxRetryTime: 1_000 };
    const producer = this.cluster
      .client()
      .producer({ createPartitioner: Partitioners.DefaultPartitioner, retry, ...config });
    this.clients.push({ stop: () => producer.disconnect() });
    await producer.connect();
    return producer;
  }

  async put(topic: string, numbers: number[], partitions = 1): Promise<void> {
    const producer = await this.producer();
    await producer.send({ topic, messages: numbers.map((number) => recordOf(number, number % partitions)) });
    await producer.disconnect();
  }

  async publisher(topic: string, authentication: TokenProvider = token): Promise<EventPublisher> {
    const routes = { publishes: { "order.*": topic }, subscriptions: [] };
    const publisher = new EventPublisher({ ...this.common(authentication), routes, log: () => undefined });
    this.clients.push(publisher);
    await publisher.start();
    return publisher;
  }

  async library(topic: string, group = `${topic}.library`, authentication: TokenProvider = token) {
    const numbers: number[] = [];
    const log: LogLine[] = [];
    const subscription = { topic, group, types: ["order.created"], retryTopics: [], deadLetterTopic: "" };
    const handle = async ({ data }: EventEnvelope) => void numbers.push(...numbersIn(JSON.stringify(data)));
    const consumer = new EventConsumer({
      ...this.common(authentication),
      routes: { publishes: {}, subscriptions: [subscription] },
      handlers: { "order.created": handle },
      handlerMilliseconds: 1_000,
      log: (line) => log.push(line),
      onFailure: console.error,
    });
    this.clients.push(consumer);
    await consumer.start();
    return { consumer, log, read: () => numbers };
  }

  async java(topic: string, group = `${topic}.java`): Promise<Reader & { signal(name: NodeJS.Signals): void }> {
    const tools = await provideTools(["kafka-tools", "java-runtime"]);
    const { host, port } = this.cluster.administrator;
    const main = ["-cp", join(tools["kafka-tools"], "*"), "org.apache.kafka.tools.consumer.ConsoleConsumer"];
    const connection = [`--bootstrap-server=${host}:${port}`, "--command-config=consumer.properties"];
    const reading = [`--topic=${topic}`, `--group=${group}`, "--from-beginning", "--isolation-level=read_committed"];
    const logFile = join(this.folder, `${group}.log`);
    const args = [...javaOptions, ...main, ...connection, ...reading];
    const program = new RunningProgram({
      command: join(tools["java-runtime"], "bin/java"),
      args,
      folder: this.folder,
      logFile,
    });
    this.clients.push(program);
    return {
      read: () => {
        const output = readFileSync(logFile, "utf8");
        if (program.pid === undefined) throw new Error(`Kafka's consumer has ended: ${output}`);
        return numbersIn(output);
      },
      signal: (name) => void (program.pid !== undefined && process.kill(program.pid, name)),
    };
  }

  async stopClients(): Promise<void> {
    await Promise.all(this.clients.splice(0).map((client) => client.stop()));
  }

  async stop(): Promise<void> {
    await this.cluster.stop();
    rmSync(this.folder, { recursive: true });
  }

  connection(authentication: TokenProvider): KafkaConnection {
    return { ...this.cluster.connection({ username: "", password: "" }), authentication };
  }

  private common(authentication: TokenProvider) {
    return { service: "shop", schemas, connection: this.connection(authentication) };
  }
}
