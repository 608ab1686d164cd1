import { Kafka, type KafkaConfig, logLevel } from "kafkajs";
import type { KafkaConnection } from "./settings";

export interface LogLine {
  level: "debug" | "info" | "warning" | "error";
  message: string;
  [field: string]: unknown;
}

/** Receives lines for people. */
export type Log = (line: LogLine) => void;

export const toStandardOutput: Log = (line) => console.log(JSON.stringify(line));

/**
 * Added to the age of a sign-in before it is compared with the lifetime that the broker gave it: the client never renews one. The
 * broker closes the connection when its sign-in has expired, and the client repeats the request on a new one. Brokers refuse to
 * renew a sign-in under another name, and AWS gives each of a pod's credentials a new session name.
 */
const neverRenewed = -86_400_000;

/** @param clientId name of the service in the brokers' logs and metrics */
export const kafkaClient = (clientId: string, connection: KafkaConnection, log: Log): Kafka =>
  new Kafka(kafkaConfig(clientId, connection, log));

export function kafkaConfig(clientId: string, connection: KafkaConnection, log: Log): KafkaConfig {
  const { brokers, certificateAuthority, authentication } = connection;
  return {
    clientId,
    brokers,
    ssl: certificateAuthority === undefined ? true : { ca: certificateAuthority },
    sasl:
      typeof authentication === "function"
        ? { mechanism: "oauthbearer", oauthBearerProvider: authentication }
        : { mechanism: "scram-sha-512", ...authentication },
    // In milliseconds, like Kafka's own client. kafkajs gives up after one second, which a busy broker needs for TLS.
    connectionTimeout: 10_000,
    requestTimeout: 30_000,
    // A new leader is there within seconds, but the client's own longest wait is half a minute.
    retry: { maxRetryTime: 3_000 },
    reauthenticationThreshold: neverRenewed,
    logLevel: logLevel.WARN,
    logCreator: () => (entry) => {
      const { message, timestamp, logger, ...fields } = entry.log;
      log({
        level: entry.level <= logLevel.ERROR ? "error" : "warning",
        message,
        client: logger,
        timestamp,
        ...fields,
      });
    },
  };
}
