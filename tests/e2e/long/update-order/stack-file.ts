import { stringify } from "yaml";
import { ownRegistry } from "../../../../cli/rehearsal/cluster/nodes/registries";

/** Name of the stack, and of its services' namespace. */
export const stackName = "order";
export const host = "order.example";

/** Tags of the one image that all services have. The pods of `crashing` exit at their start. */
export const releases = ["1", "2", "3", "crashing"] as const;
export type Release = (typeof releases)[number];
export const imageOf = (release: Release): string => `${ownRegistry}/order/service:${release}`;

export interface Service {
  release: Release;
  /** Of its route. */
  path: string;
  /** It publishes each type for every request. */
  publishes?: string[];
  consumes?: string[];
  /** It calls each service for every request. */
  calls?: string[];
}

/** By name. */
export type Services = Readonly<Record<string, Service>>;

const subjects = ["sale", "refund", "receipt"];
const schema = { type: "object", required: ["id"], properties: { id: { type: "string" } } };

/** Each subject has a topic of its own, because Kafka's rights are per topic. */
export const events = {
  brokers: { size: "small" },
  topics: subjects.map((subject) => ({ name: `${subject}s`, events: [`${subject}.*`] })),
  schemas: Object.fromEntries(subjects.map((subject) => [`${subject}.made`, [schema]])),
};

/** A slow answer on a busy machine is no failure. */
const timeoutMilliseconds = 30_000;

function entryOf(name: string, { release, path, publishes = [], consumes = [], calls = [] }: Service): object {
  return {
    name,
    image: imageOf(release),
    // One pod, and a second one during a rollout. Without metrics-server the autoscaler keeps the minimum.
    replicas: { min: 1, max: 2 },
    resources: { cpu: "50m" },
    health: { readinessPath: "/health/ready" },
    ...(release === "crashing" ? { rolloutSeconds: 30 } : {}),
    routes: [{ path, isPublic: true, timeoutMilliseconds }],
    publishes,
    consumes,
    dependencies: calls.map((service) => ({ service, timeoutMilliseconds })),
    configuration: { NAME: name, PUBLISHES: publishes.join(), CALLS: calls.join() },
  };
}

export function stackFileOf(services: Services): string {
  const config = {
    "omega:operators": { highlyAvailable: false, metricsServer: false },
    "omega:gateway": {
      hosts: [host],
      sources: ["10.0.0.0/8"],
      size: "small",
      rateLimits: { requestsPerMinute: { free: 60_000, pro: 60_000, enterprise: 60_000 } },
    },
    "omega:events": events,
    "omega:services": Object.entries(services).map(([name, service]) => entryOf(name, service)),
  };
  return stringify({ config }, { aliasDuplicateObjects: false });
}
