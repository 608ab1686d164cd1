import { evaluate } from "../evaluate";
import { mutant } from "../fixture";
import { reports, testWeakened } from "../reports";

const written = (config: object): string => JSON.stringify(config);

testWeakened([
  ["bounded-stores", "KafkaTopic/orders", 'spec.config["retention.ms"]', -1, "-1", 367 * 86_400_000],
  ["bounded-stores", "KafkaTopic/orders.shipping.dead-letter", 'spec.config["retention.ms"]', 86_400_000],
  ["bounded-stores", "Topic/payments", "configs", written({ "retention.ms": "-1" })],
  ["bounded-stores", "Topic/payments.ledger.dead-letter", "configs", written({ "retention.ms": 1 })],
  ["bounded-stores", "KafkaUser/shipping", "spec.quotas.producerByteRate", undefined, 0],
  ["bounded-stores", "KafkaUser/shipping", "spec.quotas.consumerByteRate", undefined],
]);

test("a cluster's quotas are its users'", () => {
  const quotas = { type: "kafka", producerByteRate: 1, consumerByteRate: 1 };
  const bare = mutant("KafkaUser/shipping", "spec.quotas", undefined);
  expect(reports(bare, "bounded-stores")).toEqual([
    "KafkaUser/shipping spec.quotas.producerByteRate",
    "KafkaUser/shipping spec.quotas.consumerByteRate",
  ]);
  expect(evaluate(mutant("Kafka/omega", "spec.kafka.quotas", quotas, bare))).toEqual([]);
  const half = mutant("Kafka/omega", "spec.kafka.quotas", { producerByteRate: 1 }, bare);
  expect(reports(half, "bounded-stores")).toHaveLength(2);
});

test("a topic that is kept for ever says why, one of MSK by its cluster's tags", () => {
  const why = "omega-policies/kept-for-ever";
  const endless = mutant("KafkaTopic/orders", 'spec.config["retention.ms"]', -1);
  expect(reports(endless, "bounded-stores")).toHaveLength(1);
  expect(evaluate(mutant("KafkaTopic/orders", `metadata.annotations["${why}"]`, "an event store", endless))).toEqual(
    [],
  );
  const payments = mutant("Topic/payments", "configs", written({ "retention.ms": "-1" }));
  expect(evaluate(mutant("Cluster/events", `tags["${why}"]`, "event stores", payments))).toEqual([]);
  expect(reports(mutant("Cluster/events", `tags["${why}"]`, " ", payments), "bounded-stores")).toHaveLength(1);
  const elsewhere = mutant(
    "Topic/payments",
    "clusterArn",
    "arn:aws:kafka:us-east-1:111122223333:cluster/other/2",
    payments,
  );
  expect(evaluate(mutant("Cluster/events", `tags["${why}"]`, "event stores", elsewhere)).length).toBeGreaterThan(0);
});

const limits = "cacheUsageLimits";

testWeakened([
  ["bounded-stores", "Dragonfly/regional", "spec.args", ["--maxmemory=800mb"]],
  ["bounded-stores", "ServerlessCache/regional", `${limits}.dataStorage.maximum`, undefined],
  ["bounded-stores", "ServerlessCache/regional", `${limits}.ecpuPerSeconds`, undefined, []],
]);

test("a cache may be bounded by its container", () => {
  const bare = mutant("Dragonfly/regional", "spec.args", ["--cache_mode=true"]);
  expect(evaluate(bare).map(({ policy }) => policy)).toEqual(["bounded-stores", "bulkhead-limits"]);
  expect(evaluate(mutant("Dragonfly/regional", "spec.resources.limits.memory", "1Gi", bare))).toEqual([]);
});
