import { evaluate } from "./evaluate";
import { compliant } from "./fixture";

/** Each threshold, moved by one past what the compliant stack has, and back to where it fits. */
test.each<[policy: string, setting: string, strict: unknown, lenient: unknown]>([
  ["minimum-replicas", "minReplicas", 3, 1],
  ["health-probes", "probes", undefined, ["livenessProbe"]],
  [
    "bulkhead-limits",
    "classes",
    [{ subset: "any", inFlight: 19, queued: 1000 }],
    [{ subset: "any", inFlight: 20, queued: 1000 }],
  ],
  ["bulkhead-limits", "clusterDomain", undefined, "example.org"],
  ["circuit-breaker", "maxConsecutiveErrors", 4, 6],
  ["circuit-breaker", "minEjectionPercent", 51, 50],
  ["circuit-breaker", "minEjectionSeconds", 31, 29],
  ["circuit-breaker", "clusterDomain", "example.org", "cluster.local"],
  ["circuit-breaker", "serviceTypes", undefined, ["ClusterIP"]],
  ["zone-spread", "topologyKey", "example.com/rack", "topology.kubernetes.io/zone"],
  ["pinned-images", "requireDigest", true, false],
  ["request-timeouts", "maxRetries", 1, 2],
  ["request-timeouts", "maxTimeoutSeconds", 9, 10],
  ["request-timeouts", "clusterDomain", undefined, "cluster.local"],
  ["mutual-tls", "rootNamespace", undefined, "mesh"],
  ["default-deny", "rootNamespace", undefined, "mesh"],
  ["required-token", "rootNamespace", undefined, "mesh"],
  ["declared-egress", "rootNamespace", undefined, "mesh"],
  ["durable-topics", "minReplicas", 4, 2],
  ["durable-topics", "minInSyncReplicas", 3, 1],
  ["consumer-alerts", "lagMetric", "kafka_lag", "kafka_consumergroup_lag"],
  ["redundant-stores", "topologyKey", "example.com/rack", "topology.kubernetes.io/zone"],
  ["redundant-stores", "minBrokers", 4, 1],
  ["redundant-stores", "minZones", 4, 1],
  ["scheduled-backups", "minRetentionDays", 8, 7],
  ["recovery-objectives", "maxTimeSeconds", 59, 60],
  ["recovery-objectives", "maxPointSeconds", undefined, 0],
  ["kept-data", "stacks", undefined, ["production"]],
  ["bounded-stores", "maxRetentionDays", 13, 14],
  ["bounded-stores", "minDeadLetterDays", 15, 14],
])("%s can be configured: %s", (policy, setting, strict, lenient) => {
  const run = (value: unknown): Set<string> =>
    new Set(evaluate(compliant, { [policy]: { [setting]: value } }).map((each) => each.policy));
  expect(run(lenient)).toEqual(new Set());
  if (strict !== undefined) {
    expect(run(strict)).toEqual(new Set([policy]));
  }
});
