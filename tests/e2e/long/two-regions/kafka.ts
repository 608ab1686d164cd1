import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { type AclEntry, AclOperationTypes, AclPermissionTypes, AclResourceTypes } from "kafkajs";
import { type Admin, ResourcePatternTypes } from "kafkajs";
import { administratorClient } from "../../../../cli/rehearsal/operators/kafka/cluster";
import { brokerProperties, javaOptions, propertiesOf } from "../../../../cli/rehearsal/operators/kafka/properties";
import { freePort } from "../../../../cli/rehearsal/shared/ports";
import type { RunningProgram } from "../../../../cli/rehearsal/shared/processes";
import { run } from "../../../../cli/rehearsal/toolchain/command";
import { Link } from "./link";
import type { Planned, Statement } from "./planned";
import { kill, password, type Site } from "./site";

const operations: Record<string, AclOperationTypes | undefined> = {
  "kafka-cluster:DescribeTopic": AclOperationTypes.DESCRIBE,
  "kafka-cluster:ReadData": AclOperationTypes.READ,
  "kafka-cluster:WriteData": AclOperationTypes.WRITE,
  "kafka-cluster:DescribeGroup": AclOperationTypes.DESCRIBE,
  "kafka-cluster:AlterGroup": AclOperationTypes.READ,
};

/** Stands in for a region's MSK: one broker with the planned topics. In place of IAM it has SCRAM, and the roles' statements as ACLs. */
export class Broker {
  ports!: Record<"client" | "replication" | "controller", number>;
  /** For the other region's mirror. */
  link!: Link;
  private running: RunningProgram | undefined;

  /** @param advertised the `host:port` that it tells services. Default: where it listens */
  constructor(
    private readonly site: Site,
    private readonly name: string,
    private readonly advertised?: string,
  ) {}

  async create(planned: Planned): Promise<void> {
    const services = planned.services.map(({ name }) => name);
    await this.format(services);
    await this.start();
    await this.asAdministrator(async (admin) => {
      await admin.createAcls({ acl: services.flatMap((name) => aclsOf(name, planned.statementsOf(name))) });
      const topics = planned.topics.map(({ name, partitionCount, configs }) => ({
        topic: name,
        numPartitions: partitionCount,
        configEntries: Object.entries(JSON.parse(configs) as object).map(([key, value]) => ({ name: key, value })),
      }));
      await admin.createTopics({ topics, timeout: 60_000, waitForLeaders: false });
    });
  }

  async start(): Promise<void> {
    const [command = "", ...args] = this.java("kafka.Kafka", "server.properties");
    this.running = this.site.start({ name: this.name, command, args });
    const hasBroker = async (admin: Admin) => (await admin.describeCluster()).brokers.length > 0;
    await this.running.until(() => this.asAdministrator(hasBroker).catch(() => false));
  }

  kill(): Promise<void> {
    return kill(this.running);
  }

  /** Numbers of events in the topics of such names. Empty topics are left out. */
  counts(pattern: RegExp): Promise<Record<string, number>> {
    return this.asAdministrator(async (admin) => {
      const counts: Record<string, number> = {};
      for (const topic of (await admin.listTopics()).filter((name) => pattern.test(name))) {
        const partitions = await admin.fetchTopicOffsets(topic);
        const count = partitions.reduce((sum, { high }) => sum + Number(high), 0);
        if (count > 0) counts[topic] = count;
      }
      return counts;
    });
  }

  /** Number of events that a group hasn't committed. */
  lagOf(groupId: string, topics: string[]): Promise<number> {
    return this.asAdministrator(async (admin) => {
      let lag = 0;
      for (const { topic, partitions } of await admin.fetchOffsets({ groupId, topics })) {
        for (const { high } of await admin.fetchTopicOffsets(topic)) lag += Number(high);
        for (const { offset } of partitions) lag -= Math.max(0, Number(offset));
      }
      return lag;
    });
  }

  private async asAdministrator<Result>(work: (admin: Admin) => Promise<Result>): Promise<Result> {
    const { authority: ca, certificate: cert, key } = this.site.identity;
    const admin = administratorClient([`127.0.0.1:${this.ports.replication}`], { ca, cert, key }).admin();
    try {
      await admin.connect();
      return await work(admin);
    } finally {
      await admin.disconnect();
    }
  }

  private async format(users: readonly string[]): Promise<void> {
    const { site, name } = this;
    this.ports = { client: await freePort(), replication: await freePort(), controller: await freePort() };
    const remote = await freePort();
    this.link = new Link(site, await freePort(), remote);
    const node = { id: 1, address: "127.0.0.1", host: "127.0.0.1", ports: this.ports };
    const usual = brokerProperties(node, [node], site.certificates);
    const own = `127.0.0.1:${this.ports.client}`;
    const advertised = String(usual["advertised.listeners"]).replace(own, this.advertised ?? own);
    const properties = {
      ...usual,
      listeners: `${String(usual.listeners)},REMOTE://127.0.0.1:${remote}`,
      "advertised.listeners": `${advertised},REMOTE://127.0.0.1:${this.link.port}`,
      "listener.security.protocol.map": `${String(usual["listener.security.protocol.map"])},REMOTE:SSL`,
      "listener.name.remote.ssl.client.auth": "required",
      "auto.create.topics.enable": false,
      "offsets.topic.replication.factor": 1,
      "transaction.state.log.replication.factor": 1,
      "log.cleaner.dedupe.buffer.size": 2 ** 22,
      "log.index.size.max.bytes": 2 ** 16,
    };
    site.place.file(`${name}/server.properties`, propertiesOf(properties));
    const scram = users.map((user) => `--add-scram=SCRAM-SHA-512=[name=${user},password=${password}]`);
    const cluster = `--cluster-id=${randomBytes(16).toString("base64url")}`;
    const [command = "", ...args] = this.java(
      "kafka.tools.StorageTool",
      "format",
      cluster,
      "--config=server.properties",
    );
    await run(command, [...args, ...scram], { folder: site.place.folder(name) });
  }

  private java(...argv: string[]): string[] {
    const { tools } = this.site;
    return [join(tools["java-runtime"], "bin/java"), ...javaOptions, "-cp", join(tools.kafka, "*"), ...argv];
  }
}

function aclsOf(service: string, statements: readonly Statement[]): AclEntry[] {
  return statements.flatMap(({ Action, Resource }) =>
    Action.flatMap((action) => operations[action] ?? []).flatMap((operation) =>
      Resource.map((arn) => ({
        resourceType: arn.includes(":group/") ? AclResourceTypes.GROUP : AclResourceTypes.TOPIC,
        resourceName: arn.slice(arn.lastIndexOf("/") + 1),
        resourcePatternType: ResourcePatternTypes.LITERAL,
        principal: `User:${service}`,
        host: "*",
        operation,
        permissionType: AclPermissionTypes.ALLOW,
      })),
    ),
  );
}
