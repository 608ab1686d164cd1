import { readFileSync } from "node:fs";
import { z } from "zod";
import { awsTokenProvider, type TokenProvider } from "./aws-token";

const retryTopic = z.object({ topic: z.string(), delayMilliseconds: z.int().positive() });

const subscription = z.object({
  topic: z.string(),
  types: z.array(z.string()).min(1),
  group: z.string(),
  retryTopics: z.array(retryTopic),
  deadLetterTopic: z.string(),
  /** Whether an event in a retry topic starts the consumer. */
  scalesToZero: z.boolean().optional(),
});

const events = z.object({
  publishes: z.record(z.string(), z.string()),
  /** By topic. The publisher doesn't check the size of events for other topics. */
  maxMessageBytes: z.record(z.string(), z.int().positive()).optional(),
  subscriptions: z.array(subscription),
  /** From the service's `consumer` in the stack. */
  handlerMilliseconds: z.int().positive().optional(),
  concurrency: z.int().positive().optional(),
});

/** A subscription to a topic, with the topics for failed events. */
export type Subscription = z.infer<typeof subscription>;

/** The topic of each event type, or `<subject>.*`, that the service publishes, and its subscriptions. */
export type EventRoutes = z.infer<typeof events>;

export interface Credentials {
  username: string;
  password: string;
}

/** Connection to the brokers, always with TLS. */
export interface KafkaConnection {
  /** `host:port` */
  brokers: string[];
  /** CA of the brokers' certificates, as PEM. Default: Node's own list. */
  certificateAuthority?: string;
  /** By SCRAM-SHA-512, or by OAUTHBEARER. */
  authentication: Credentials | TokenProvider;
}

const variables = z.object({
  KAFKA_BOOTSTRAP_SERVERS: z.string().min(1),
  KAFKA_SECURITY_PROTOCOL: z.literal("SASL_SSL"),
  KAFKA_SASL_MECHANISM: z.enum(["SCRAM-SHA-512", "OAUTHBEARER"]),
  KAFKA_USERNAME: z.string().optional(),
  KAFKA_PASSWORD: z.string().optional(),
  KAFKA_SSL_CA_LOCATION: z.string().optional(),
  AWS_REGION: z.string().min(1).optional(),
  OMEGA_EVENTS: z.string().transform((text, context) => {
    try {
      return events.parse(JSON.parse(text));
    } catch (error) {
      const problem = error instanceof z.ZodError ? z.prettifyError(error) : "is no JSON";
      context.addIssue({ code: "custom", message: problem });
      return z.NEVER;
    }
  }),
});

export interface EventSettings {
  connection: KafkaConnection;
  routes: EventRoutes;
}

/**
 * Reads the platform's settings from a service's environment.
 *
 * @param token for brokers with OAUTHBEARER. Default: tokens of AWS IAM for `AWS_REGION`, which the platform sets on MSK
 * @throws with all errors
 *
 * @example
 * const { connection, routes } = eventSettings(process.env);
 */
export function eventSettings(environment: NodeJS.ProcessEnv, token?: TokenProvider): EventSettings {
  const parsed = variables.safeParse(environment);
  if (!parsed.success)
    throw new Error(`The environment has no valid event settings:\n${z.prettifyError(parsed.error)}`);
  const { data } = parsed;
  const { KAFKA_SSL_CA_LOCATION: location } = data;
  return {
    connection: {
      brokers: data.KAFKA_BOOTSTRAP_SERVERS.split(","),
      certificateAuthority: location === undefined ? undefined : readFileSync(location, "utf8"),
      authentication:
        data.KAFKA_SASL_MECHANISM === "OAUTHBEARER" ? (token ?? tokensOf(data.AWS_REGION)) : credentials(data),
    },
    routes: data.OMEGA_EVENTS,
  };
}

function credentials(data: z.infer<typeof variables>): Credentials {
  return {
    username: required("KAFKA_USERNAME", data.KAFKA_USERNAME),
    password: required("KAFKA_PASSWORD", data.KAFKA_PASSWORD),
  };
}

const tokensOf = (region: string | undefined): TokenProvider =>
  awsTokenProvider(required("AWS_REGION, or a token provider,", region));

function required<Value>(name: string, value: Value | undefined): Value {
  if (value === undefined) throw new Error(`The environment has no valid event settings: ${name} is missing.`);
  return value;
}
