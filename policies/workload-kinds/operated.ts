/** Custom resources whose operator runs one set of pods, and gives them its own probes. */

import { stores } from "../resources/data-stores";
import type { Resource } from "../resources/resource";
import { hasUnknown, list, textOf } from "../resources/values";
import { field, inAnnotations } from "./fields";
import { type Check, checkWarmMinimum, exempt, passed, unknownValue, type WorkloadKind } from "./kind";
import { checkMemoryLimit } from "./pod-bulkhead";

const checkMemory: Check = (resource, context) =>
  checkMemoryLimit(resource, field(resource, "spec.resources.limits.memory"), context);

const isOnEachNode = (resource: Resource): boolean => field(resource, "spec.mode").value === "DaemonSet";

/** @param standard the operator's number of pods if the path isn't set */
function operated(titles: WorkloadKind["titles"], path = "spec.replicas", standard = 1): WorkloadKind {
  return {
    titles,
    since: "0.6.0",
    exceptions: inAnnotations,
    replicas: (resource, context) =>
      isOnEachNode(resource)
        ? exempt("one on each node")
        : checkWarmMinimum(resource, field(resource, path), standard, context),
    health: () => passed("by its operator"),
    bulkhead: checkMemory,
  };
}

export const monitoring = operated({
  "monitoring.coreos.com:Alertmanager": "Alertmanager",
  "monitoring.coreos.com:Prometheus": "Prometheus",
  "monitoring.coreos.com:PrometheusAgent": "PrometheusAgent",
  "monitoring.coreos.com:ThanosRuler": "ThanosRuler",
});

export const postgresCluster = operated({ [stores.postgresCluster]: "PostgreSQL cluster" }, "spec.instances");

export const kafkaConnect = operated(
  { "kafka.strimzi.io:KafkaConnect": "KafkaConnect", "kafka.strimzi.io:KafkaMirrorMaker2": "KafkaMirrorMaker2" },
  "spec.replicas",
  3,
);

export const dragonfly: WorkloadKind = {
  ...operated({ [stores.dragonfly]: "Dragonfly" }),
  bulkhead: (resource, context) => {
    const outcome = checkMemory(resource, context);
    if (outcome.status !== "failed") return outcome;
    const { value: options } = field(resource, "spec.args");
    if (hasUnknown(options)) return unknownValue;
    const limitsItself = list(options).some((option) => /^--maxmemory(=(?!0$)|$)/.test(textOf(option)));
    return limitsItself ? passed("memory") : outcome;
  },
};
