import { join } from "node:path";

/** As small and as quick to start as can be. */
export const javaOptions = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dlog4j2.level=WARN"];

/** In the certificates of brokers and of the administrator, who may do anything. */
export const brokerName = "CN=kafka";

/** A node of KRaft. */
export interface Broker {
  id: number;
  /** Default: both. */
  role?: "broker" | "controller";
  /** Of its own, where it listens. */
  address: string;
  /** Where others reach it. */
  host: string;
  ports: { client: number; replication: number; controller: number };
}

/**
 * Settings of a broker as Strimzi makes them: clients come by TLS and SCRAM-SHA-512, brokers and the administrator by certificates,
 * and nobody may do what no ACL allows.
 *
 * @param brokers all of them
 * @param folder with the certificates, see `certificatesIn`
 */
export function brokerProperties(
  { id, role, address, host, ports }: Broker,
  brokers: readonly Broker[],
  folder: string,
): Record<string, unknown> {
  const { client, replication, controller } = ports;
  const listeners = (at: string) => `REPLICATION://${at}:${replication},CLIENTS://${at}:${client}`;
  const controlling = role === "broker" ? [] : [`CONTROLLER://${address}:${controller}`];
  const voters = brokers.filter((each) => each.role !== "broker");
  return {
    "node.id": id,
    "broker.rack": `zone-${id}`,
    "process.roles": role ?? "broker,controller",
    "controller.quorum.voters": voters.map((each) => `${each.id}@${each.host}:${each.ports.controller}`).join(),
    listeners: [...controlling, ...(role === "controller" ? [] : [listeners(address)])].join(),
    "advertised.listeners": role === "controller" ? `CONTROLLER://${host}:${controller}` : listeners(host),
    "listener.security.protocol.map": "CONTROLLER:SSL,REPLICATION:SSL,CLIENTS:SASL_SSL",
    "controller.listener.names": "CONTROLLER",
    "inter.broker.listener.name": "REPLICATION",
    ...certificatesIn(folder),
    "listener.name.controller.ssl.client.auth": "required",
    "listener.name.replication.ssl.client.auth": "required",
    "sasl.enabled.mechanisms": "SCRAM-SHA-512",
    "listener.name.clients.scram-sha-512.sasl.jaas.config":
      "org.apache.kafka.common.security.scram.ScramLoginModule required;",
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": `User:${brokerName}`,
    "log.dirs": "data",
    // So that groups start sooner.
    "group.initial.rebalance.delay.ms": 0,
    "offsets.topic.num.partitions": 3,
    // On a busy machine processes pause for seconds, which must not count as their end.
    "controller.quorum.fetch.timeout.ms": 10_000,
  };
}

/** A broker's key with its certificate, and the authority that it trusts. */
export function certificatesIn(folder: string): Record<string, string> {
  return {
    "ssl.keystore.type": "PEM",
    "ssl.keystore.location": join(folder, "broker.pem"),
    "ssl.truststore.type": "PEM",
    "ssl.truststore.location": join(folder, "ca.crt"),
  };
}

export function propertiesOf(values: Record<string, unknown>): string {
  return Object.entries(values)
    .map(([name, value]) => `${name}=${String(value)}\n`)
    .join("");
}
