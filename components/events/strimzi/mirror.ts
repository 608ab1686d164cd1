import * as kubernetes from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { resourceRequirements } from "../../service/size";
import { type ClientQuotas, eventPorts, type MirrorRequest } from "../engine";
import { type DeepInput, derived, isPending, picked, type Plain } from "../../shared/inputs";
import { createPassword } from "../../shared/password";
import { disposable } from "../../shared/protection";
import { kafkaQuotas } from "./client";
import { heap, podTemplate, restrictedContainer } from "./cluster";
import { KafkaMirrorMaker2, type KafkaMirrorMaker2Args } from "./mirror-maker";
import type { Acl } from "./resources";
import type { StrimziUsers } from "./users";
import { literalPattern } from "../topic-names";

export interface StrimziMirrorArgs extends MirrorRequest {
  namespace: pulumi.Input<string>;
  users: StrimziUsers;
  kafka: pulumi.Resource;
  bootstrapServers: pulumi.Input<string>;
  /** Secret in the bus's own namespace with the CA of its brokers' certificates as `ca.crt`. */
  authoritySecretName: string;
  replicationFactor: number;
  /** The brokers' version of Kafka. */
  version: pulumi.Input<string>;
  /**
   * Quotas of each service. A mirror gets the sum for all whose messages it copies: with less, copies would fall behind forever.
   */
  quotas: DeepInput<ClientQuotas>;
  /** Whether other regions replicate this bus. They have a user for that. */
  isRead: boolean;
}

const mirrorName = "mirror";
/** Prefix that no declared topic has. */
const ownTopics = "_mirror-";
const readerName = "mirror-reader";

/**
 * MirrorMaker measures messages uncompressed, but a topic's limit is for compressed ones. A message that it can't send stops the
 * task with all its partitions.
 */
const largeMessages = {
  // The size of its producer's buffer.
  "producer.override.max.request.size": 33_554_432,
  // Compression that every client can read.
  "producer.override.compression.type": "gzip",
};

/** Strimzi reports metrics of connectors, not of their consumers, which show whether a source without messages is reachable. */
const reportingConsumer = {
  "consumer.metric.reporters": "io.strimzi.kafka.metrics.prometheus.ClientMetricsReporter",
  "consumer.prometheus.metrics.reporter.listener.enable": false,
};

/** MirrorMaker 2, in the region that it writes to. */
export class StrimziMirror extends pulumi.ComponentResource {
  readonly mirrorMaker: KafkaMirrorMaker2;

  constructor(name: string, args: StrimziMirrorArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:StrimziMirror", name, {}, options);
    const { namespace, users, sources } = args;
    const child = { parent: this };

    // The user operator and MirrorMaker need the same password, each in its own namespace.
    const password = createPassword(`${name}-password`, 32, child);
    const passwordSecretName = `${mirrorName}-password`;
    const places = users.areWithBrokers ? { brokers: namespace } : { clients: users.namespace, brokers: namespace };
    const passwords = Object.entries(places).map(
      ([whose, each]) =>
        new kubernetes.core.v1.Secret(
          `${name}-password-${isPending(each) ? whose : each}`,
          { metadata: { name: passwordSecretName, namespace: each }, stringData: { password } },
          { ...child, ...disposable },
        ),
    );
    const quotas = derived(picked(args, "quotas", "publishers"), (known) => mirrorQuotas({ ...known, sources }));
    const copied = copiedBy(args);
    const given = { name: passwordSecretName, secrets: passwords };
    const writer = { user: mirrorName, acls: mirrorAcls(sources.map(({ region }) => region)), quotas, given };
    const { user } = users.create(`${name}-user`, name, writer, child);
    if (args.isRead) {
      const acls = derived([args.topics, args.groups], (known) => readerAcls(...known));
      users.create(`${name}-reader`, `${name}-reader`, { user: readerName, acls, quotas }, child);
    }
    this.mirrorMaker = new KafkaMirrorMaker2(
      `${name}-maker`,
      // Pulumi doesn't wait for it: it isn't ready while a source is unreachable, and a lost region must not block this one.
      {
        metadata: { name: mirrorName, namespace },
        spec: derived(copied, (known) => mirrorSpec(known, passwordSecretName)),
      },
      { ...child, dependsOn: [user, args.kafka] },
    );
    new kubernetes.networking.v1.NetworkPolicy(
      `${name}-network-policy`,
      {
        metadata: { name: mirrorName, namespace },
        spec: {
          podSelector: { matchLabels: { "strimzi.io/cluster": mirrorName, "strimzi.io/kind": "KafkaMirrorMaker2" } },
          policyTypes: ["Egress"],
          egress: sources.map(({ cidrBlock = "0.0.0.0/0" }) => ({
            to: [{ ipBlock: { cidr: cidrBlock } }],
            ports: [{ port: eventPorts.regions, protocol: "TCP" }],
          })),
        },
      },
      { ...child, ...disposable },
    );
    this.registerOutputs({});
  }
}

/**
 * The mirror writes what the services of all sources may write, and each region reads as much. So it gets the quotas of so many
 * users. Anything above, such as catching up with a region, is delayed.
 */
export function mirrorQuotas({
  quotas,
  publishers,
  sources,
}: Plain<Pick<StrimziMirrorArgs, "quotas" | "publishers">> & Pick<StrimziMirrorArgs, "sources">) {
  const { producerByteRate, consumerByteRate } = kafkaQuotas(quotas);
  const users = Math.max(1, publishers) * sources.length;
  return { producerByteRate: users * producerByteRate, consumerByteRate: users * consumerByteRate };
}

/** Rights to its own topics and to the copies, by their prefixes. It creates both. */
export function mirrorAcls(sources: string[]): Acl[] {
  const prefixes = [ownTopics, "mm2-offset-syncs.", ...sources.map((region) => `${region}.`)];
  return [
    ...prefixes.map((prefix): Acl => ({
      resource: { type: "topic", name: prefix, patternType: "prefix" },
      operations: ["Alter", "AlterConfigs", "Create", "Describe", "DescribeConfigs", "Read", "Write"],
    })),
    { resource: { type: "group", name: mirrorName, patternType: "literal" }, operations: ["Read"] },
  ];
}

/** Rights of the user with which other regions read the topics. */
export function readerAcls(topics: string[], groups: string[]): Acl[] {
  return [
    ...topics.map((name): Acl => ({
      resource: { type: "topic", name, patternType: "literal" },
      operations: ["Describe", "DescribeConfigs", "Read"],
    })),
    ...groups.map((name): Acl => ({
      resource: { type: "group", name, patternType: "literal" },
      operations: ["Describe"],
    })),
  ];
}

function mirrorSpec(
  args: Plain<ReturnType<typeof copiedBy>>,
  passwordSecretName: string,
): KafkaMirrorMaker2Args["spec"] {
  const { region, sources, topics, groups, bootstrapServers, authoritySecretName, replicationFactor } = args;
  const authentication = (username: string, secretName: string) => ({
    type: "scram-sha-512" as const,
    username,
    passwordSecret: { secretName, password: "password" },
  });
  const trusting = (secretName: string) => ({ trustedCertificates: [{ secretName, certificate: "ca.crt" }] });
  const connector = (config: Record<string, string | number | boolean>) => ({
    tasksMax: 3,
    autoRestart: { enabled: true },
    config,
  });
  return {
    version: args.version,
    replicas: 2,
    target: {
      alias: region,
      bootstrapServers,
      groupId: mirrorName,
      configStorageTopic: `${ownTopics}config`,
      offsetStorageTopic: `${ownTopics}offset`,
      statusStorageTopic: `${ownTopics}status`,
      tls: trusting(authoritySecretName),
      authentication: authentication(mirrorName, passwordSecretName),
      config: Object.fromEntries(
        ["config", "offset", "status"].map((storage) => [`${storage}.storage.replication.factor`, replicationFactor]),
      ),
    },
    mirrors: sources.map((source) => ({
      source: {
        alias: source.region,
        bootstrapServers: `bootstrap.${source.domain}:${eventPorts.regions}`,
        tls: trusting(`${mirrorName}-${source.region}`),
        authentication: authentication(readerName, `${mirrorName}-${source.region}`),
      },
      sourceConnector: connector({
        "replication.factor": replicationFactor,
        "offset-syncs.topic.replication.factor": replicationFactor,
        // The source is only read.
        "offset-syncs.topic.location": "target",
        "sync.topic.acls.enabled": false,
        "refresh.topics.interval.seconds": 60,
        ...largeMessages,
        ...reportingConsumer,
      }),
      checkpointConnector: connector({
        "checkpoints.topic.replication.factor": replicationFactor,
        "offset-syncs.topic.location": "target",
        // The groups also work in this region, on its own topics. Their positions elsewhere are in the checkpoints.
        "sync.group.offsets.enabled": false,
        "emit.checkpoints.interval.seconds": 60,
        "refresh.groups.interval.seconds": 60,
      }),
      topicsPattern: anyOf(topics),
      groupsPattern: anyOf(groups),
    })),
    resources: resourceRequirements({ cpu: "250m", memory: "1Gi" }),
    jvmOptions: heap(512),
    metricsConfig: { type: "strimziMetricsReporter" },
    template: {
      pod: podTemplate({ "strimzi.io/cluster": mirrorName, "strimzi.io/kind": "KafkaMirrorMaker2" }),
      connectContainer: restrictedContainer,
      podDisruptionBudget: { maxUnavailable: 1 },
    },
  };
}

const copiedBy = (args: StrimziMirrorArgs) => ({
  ...picked(
    args,
    "region",
    "topics",
    "groups",
    "bootstrapServers",
    "authoritySecretName",
    "replicationFactor",
    "version",
  ),
  sources: args.sources.map(({ region, domain }) => ({ region, domain })),
});

const anyOf = (names: string[]): string => names.map(literalPattern).join("|");
