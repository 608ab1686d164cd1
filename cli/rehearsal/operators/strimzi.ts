import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Kafka } from "kafkajs";
import { z } from "zod";
import { writePrivateFile } from "../../shared/files";
import { CertificateAuthority } from "../shared/certificates";
import { setPasswords } from "./kafka/accounts";
import { administratorClient } from "./kafka/cluster";
import { type Administrator, applyObjects, deleteObjects } from "./kafka/operators";
import { type Broker, brokerName, brokerProperties, javaOptions, propertiesOf } from "./kafka/properties";
import {
  type ClusterObject,
  fromOperator,
  isReady,
  type OperatedCluster,
  restrictedContainer,
  storePod,
} from "./cluster";
import { kafkaImage } from "../cluster/nodes/engine-images";

const apiVersion = "kafka.strimzi.io/v1";

/** What is read of a Kafka object. Its one listener is that of the services. */
const kafkaSpec = z.object({
  kafka: z.object({
    config: z.record(z.string(), z.unknown()),
    listeners: z.tuple([
      z.object({
        name: z.string(),
        port: z.int(),
        configuration: z.object({
          brokerCertChainAndKey: z.object({ secretName: z.string(), certificate: z.string(), key: z.string() }),
        }),
        networkPolicyPeers: z.array(z.unknown()),
      }),
    ]),
  }),
  entityOperator: z.object({ userOperator: z.object({ secretPrefix: z.string() }) }),
});

interface NodePoolSpec {
  replicas: number;
  roles: string[];
}

interface UserSpec {
  authentication: { password?: { valueFrom: { secretKeyRef: { name: string; key: string } } } };
}

const accessFile = "administrator.json";

interface Access {
  brokers: string[];
  ssl: { ca: string; cert: string; key: string };
}

/**
 * The client of the brokers' administrator, for a program in the network of the cluster's first node.
 *
 * @param folder the stand-in's
 */
export function administratorIn(folder: string): Kafka {
  const { brokers, ssl } = JSON.parse(readFileSync(join(folder, accessFile), "utf8")) as Access;
  return administratorClient(brokers, ssl);
}

interface ManagedKafka extends Administrator {
  /** Topics and users that the brokers may have, by their UID. */
  known: Map<string | undefined, ClusterObject>;
}

const ports = { replication: 9091, controller: 9090 };
const configurationFolder = "/etc/kafka";
const user = 1001;

/**
 * In the place of Strimzi's operators, which are in no registry: starts brokers in pods for a Kafka object, and gives them the topics
 * and users that are declared. The names of Services, pods, Secrets and their labels are Strimzi's. Each broker is a controller too,
 * and its data lives as long as its pod. Topics and users follow their objects at once, also when that takes a right or a topic
 * from a running pod. Of a changed Kafka object only the listener's peers are applied.
 */
export class Strimzi {
  private readonly administrators = new Map<string, ManagedKafka>();

  /** @param folder gets the authority of the brokers' certificates */
  constructor(
    private readonly cluster: OperatedCluster,
    private readonly folder: string,
    private readonly log: (line: string) => void,
  ) {}

  async reconcile(): Promise<void> {
    for (const kafka of await this.cluster.list(apiVersion, "Kafka")) {
      // One of an earlier process is ready, but this one can't call it yet.
      if (!isReady(kafka) || !this.administrators.has(kafka.metadata.name)) await this.startBrokers(kafka);
      const administrator = this.administrators.get(kafka.metadata.name);
      if (administrator !== undefined) await this.applyDeclared(kafka, administrator);
    }
  }

  private async startBrokers(kafka: ClusterObject): Promise<void> {
    const { cluster } = this;
    const { name, namespace } = kafka.metadata;
    const spec = kafkaSpec.parse(kafka.spec).kafka;
    const [listener] = spec.listeners;
    const { secretName, certificate, key } = listener.configuration.brokerCertChainAndKey;
    const secret = await cluster.secret(namespace, secretName);
    if (secret === undefined) return;
    const pools = await cluster.list<NodePoolSpec>(apiVersion, "KafkaNodePool");
    const pool = pools.find(
      ({ metadata, spec: { roles } }) =>
        metadata.labels?.["strimzi.io/cluster"] === name &&
        metadata.namespace === namespace &&
        roles.includes("broker"),
    );
    if (pool === undefined) return;
    const statefulSet = `${name}-${pool.metadata.name}`;
    const brokersHost = `${name}-kafka-brokers`;
    if (!this.administrators.has(name)) {
      const domain = `${brokersHost}.${namespace}.svc`;
      const authority = new CertificateAuthority(this.folder, 365);
      const own = authority.issue(`DNS:*.${domain}`, `/${brokerName}`);
      const brokers = Array.from({ length: pool.spec.replicas }, (_, id): Broker => ({
        id,
        address: "0.0.0.0",
        host: `${statefulSet}-${id}.${domain}`,
        ports: { ...ports, client: listener.port },
      }));
      const files = {
        "ca.crt": authority.certificate,
        "broker.pem": own.key + own.certificate,
        "clients.pem": `${secret[key]}${secret[certificate]}`,
        ...Object.fromEntries(
          brokers.map((broker) => [
            `broker-${broker.id}.properties`,
            propertiesOf({
              ...spec.config,
              ...brokerProperties(broker, brokers, configurationFolder),
              "log.dirs": "/var/lib/kafka/data",
              "listener.name.clients.ssl.keystore.location": `${configurationFolder}/clients.pem`,
            }),
          ]),
        ),
      };
      await cluster.apply(kafka, [
        ...brokerObjects(kafka, { statefulSet, brokersHost, replicas: brokers.length, port: listener.port, files }),
        fromOperator(cluster, `${name}-kafka`, podLabels(name)),
      ]);
      const ssl = { ca: authority.certificate, cert: own.certificate, key: own.key };
      const [first] = brokers;
      const access: Access = { brokers: brokers.map(({ host }) => `${host}:${ports.replication}`), ssl };
      writePrivateFile(join(this.folder, accessFile), JSON.stringify(access));
      this.administrators.set(name, {
        client: administratorIn(this.folder),
        connection: { host: first?.host ?? "", servername: first?.host ?? "", port: ports.replication, ...ssl },
        known: new Map(),
      });
      this.log(`Kafka ${name}: ${brokers.length} brokers are starting`);
    }
    // New services are new peers.
    await cluster.apply(kafka, [networkPolicy(name, { port: listener.port, peers: listener.networkPolicyPeers })]);
    if (!(await cluster.areReady(namespace, statefulSet))) return;
    await cluster.setReady(kafka);
    this.log(`Kafka ${name}: ready`);
  }

  /** What was declared, changed or deleted since the last time, all at once. */
  private async applyDeclared(kafka: ClusterObject, managed: ManagedKafka): Promise<void> {
    if (!isReady(kafka)) return;
    const { name } = kafka.metadata;
    const declared = [
      ...(await this.cluster.list(apiVersion, "KafkaTopic")),
      ...(await this.cluster.list(apiVersion, "KafkaUser")),
    ].filter((object) => object.metadata.labels?.["strimzi.io/cluster"] === name);
    // Deletions come first, because a new object may have the name of a deleted one.
    await this.applyDeletions(kafka, managed, declared);
    for (const object of declared) managed.known.set(object.metadata.uid, object);
    const changed = declared.filter(({ metadata, status }) => status?.observedGeneration !== metadata.generation);
    if (changed.length > 0) await this.applyChanges(kafka, managed, changed);
  }

  private async applyDeletions(kafka: ClusterObject, managed: ManagedKafka, declared: ClusterObject[]): Promise<void> {
    const present = new Set(declared.map(({ metadata }) => metadata.uid));
    const deleted = [...managed.known.values()].filter(({ metadata }) => !present.has(metadata.uid));
    if (deleted.length === 0) return;
    await deleteObjects(managed, deleted);
    for (const { metadata } of deleted) managed.known.delete(metadata.uid);
    this.log(`Kafka ${kafka.metadata.name}: deleted ${namesOf(deleted)}`);
  }

  private async applyChanges(kafka: ClusterObject, managed: ManagedKafka, changed: ClusterObject[]): Promise<void> {
    const { secretPrefix } = kafkaSpec.parse(kafka.spec).entityOperator.userOperator;
    const users = changed.filter((object): object is ClusterObject<UserSpec> => object.kind === "KafkaUser");
    const passwords = new Map<string, string>();
    for (const each of users) passwords.set(each.metadata.name, await this.passwordOf(each, secretPrefix));
    if (passwords.size > 0) await setPasswords(managed.connection, passwords);
    const refusals = await applyObjects(managed, changed);
    for (const object of changed) {
      const refusal = object.kind === "KafkaTopic" ? refusals.get(object.metadata.name) : undefined;
      if (refusal === undefined) await this.cluster.setReady(object);
      else await this.cluster.setNotReady(object, "NotSupported", refusal);
    }
    this.log(`Kafka ${kafka.metadata.name}: reconciled ${namesOf(changed)}`);
  }

  /** The one that the user's object names, or one of its own in the Secret that its service reads. */
  private async passwordOf(owner: ClusterObject<UserSpec>, secretPrefix: string): Promise<string> {
    const { name, namespace } = owner.metadata;
    const given = owner.spec.authentication.password?.valueFrom.secretKeyRef;
    const secretName = secretPrefix + name;
    const known = await this.cluster.secret(namespace, given?.name ?? secretName);
    const password = known?.[given?.key ?? "password"] ?? randomBytes(24).toString("base64url");
    const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: secretName }, stringData: { password } };
    await this.cluster.apply(owner, [secret]);
    return password;
  }
}

const namesOf = (objects: readonly ClusterObject[]): string =>
  objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`).join(", ");

const podLabels = (name: string) => ({ "strimzi.io/cluster": name, "strimzi.io/name": `${name}-kafka` });

interface BrokerObjects {
  statefulSet: string;
  brokersHost: string;
  replicas: number;
  port: number;
  files: Record<string, string>;
}

function brokerObjects(
  { metadata: { name, uid = "" } }: ClusterObject,
  { statefulSet, brokersHost, replicas, port, files }: BrokerObjects,
): object[] {
  const labels = { ...podLabels(name), "strimzi.io/kind": "Kafka" };
  const selector = podLabels(name);
  const served = [
    { name: "tcp-replication", port: ports.replication },
    { name: "tcp-clients", port },
  ];
  const configuration = `${statefulSet}-configuration`;
  const java = (script: string, ...parameters: string[]) => [
    "/opt/java/bin/java",
    ...javaOptions,
    "-cp",
    "/opt/kafka/*",
    script,
    ...parameters,
  ];
  const own = `${configurationFolder}/broker-$(POD_INDEX).properties`;
  const clusterId = Buffer.from(uid.replaceAll("-", ""), "hex").toString("base64url");
  const container = {
    image: kafkaImage,
    env: [
      {
        name: "POD_INDEX",
        valueFrom: { fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" } },
      },
    ],
    securityContext: restrictedContainer,
    resources: { requests: { cpu: "300m", memory: "512Mi" }, limits: { memory: "1Gi" } },
    volumeMounts: [
      { name: "configuration", mountPath: configurationFolder, readOnly: true },
      { name: "data", mountPath: "/var/lib/kafka" },
      { name: "tmp", mountPath: "/tmp" },
    ],
  };
  return [
    { apiVersion: "v1", kind: "Secret", metadata: { name: configuration }, stringData: files },
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: `${name}-kafka-bootstrap`, labels },
      spec: { selector: { ...selector, "strimzi.io/broker-role": "true" }, ports: served },
    },
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: brokersHost, labels },
      spec: {
        clusterIP: "None",
        publishNotReadyAddresses: true,
        selector,
        ports: [{ name: "tcp-ctrlplane", port: ports.controller }, ...served],
      },
    },
    {
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      metadata: { name: statefulSet, labels },
      spec: {
        serviceName: brokersHost,
        replicas,
        podManagementPolicy: "Parallel",
        selector: { matchLabels: selector },
        template: {
          metadata: {
            labels: {
              ...labels,
              "strimzi.io/broker-role": "true",
              "strimzi.io/controller-role": "true",
              "strimzi.io/pool-name": statefulSet.slice(name.length + 1),
            },
          },
          spec: {
            ...storePod(user),
            initContainers: [
              {
                ...container,
                name: "format",
                command: java(
                  "kafka.tools.StorageTool",
                  "format",
                  "--ignore-formatted",
                  `--cluster-id=${clusterId}`,
                  "--config",
                  own,
                ),
              },
            ],
            containers: [
              {
                ...container,
                name: "kafka",
                command: java("kafka.Kafka", own),
                ports: served.map((each) => ({ name: each.name, containerPort: each.port })),
                readinessProbe: { tcpSocket: { port }, periodSeconds: 2 },
              },
            ],
            volumes: [
              { name: "configuration", secret: { secretName: configuration } },
              { name: "data", emptyDir: {} },
              { name: "tmp", emptyDir: {} },
            ],
          },
        },
      },
    },
  ];
}

/** Brokers reach each other, and clients their listener. */
function networkPolicy(name: string, { port, peers }: { port: number; peers: unknown[] }): object {
  const between = [ports.replication, ports.controller].map((each) => ({ port: each, protocol: "TCP" }));
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: `${name}-network-policy-kafka` },
    spec: {
      podSelector: { matchLabels: podLabels(name) },
      policyTypes: ["Ingress"],
      ingress: [
        { from: [{ podSelector: { matchLabels: podLabels(name) } }], ports: between },
        { from: peers, ports: [{ port, protocol: "TCP" }] },
      ],
    },
  };
}
