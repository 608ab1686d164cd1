import type { ResourceUnderTest } from "../../../policies/rules";
import { changed, type Stack, tables, why, without } from "../cases";
import { one } from "../defects";
import { resource } from "../fixture";
import { consumerPolicy, object, subscriptions } from "../reliability-fixture";
import { testBroken, testSound } from "../reports";

const letters = tables("dead-letters", subscriptions);
const onFailure = "destinationConfig.onFailure.destinationArn";
letters.accepts("dead letters on each engine", subscriptions);
letters.catches("MSK without the topic", without("Topic/failed", subscriptions), "RolePolicy/mail policy");
letters.bad("RolePolicy/mail", "policy", consumerPolicy("orders.mail.retry-1"));
letters.good("RolePolicy/mail", "policy", consumerPolicy("orders.mail.*"));
letters.bad("TopicSubscription/mail", "redrivePolicy", undefined, "");
letters.goodWith(
  ["TopicSubscription/mail", "redrivePolicy", undefined],
  ["TopicSubscription/mail", "protocol", "email"],
);
letters.bad("EventTarget/mail", "deadLetterConfig.arn", undefined);
letters.goodWith(
  ["EventTarget/mail", "deadLetterConfig", undefined],
  ["EventTarget/mail", "arn", "arn:aws:sns:eu-west-1:1:alarms"],
);
letters.bad("EventSourceMapping/mail", onFailure, undefined);
letters.goodWith(
  ["EventSourceMapping/mail", onFailure, undefined],
  ["EventSourceMapping/mail", "eventSourceArn", "arn:aws:sqs:eu-west-1:1:mail"],
);

/** An account of Kafka, in a cluster with the topics that it names, and with the topic `audit`. */
interface Account {
  group?: string;
  reads: string[];
  writes: string[];
}

const topicsOf = ({ reads, writes }: Account): string[] =>
  [...new Set([...reads, ...writes, "audit"])].filter((name) => name !== "*");

function inStrimzi(account: Account, namespace = "shop"): Stack {
  const acl = (type: string, operation: string) => (name: string) => ({
    resource: { type, name },
    operations: [operation],
  });
  const { group = "billing", reads, writes } = account;
  const acls = [acl("group", "Read")(group), ...reads.map(acl("topic", "Read")), ...writes.map(acl("topic", "Write"))];
  return [
    ...topicsOf(account).map((name) => object("kafka.strimzi.io/v1:KafkaTopic", name, {}, namespace)),
    object("kafka.strimzi.io/v1:KafkaUser", "billing", { spec: { authorization: { acls } } }),
  ];
}

function inMsk(account: Account): Stack {
  const arn = (type: string): string => `arn:aws:kafka:eu-west-1:111122223333:${type}/events/1`;
  const allow = (action: string, type: string, names: string[]) => ({
    Effect: "Allow",
    Action: `kafka-cluster:${action}`,
    Resource: names.map((name) => `${arn(type)}/${name}`),
  });
  const { group = "billing", reads, writes } = account;
  const Statement = [
    allow("AlterGroup", "group", [group]),
    allow("ReadData", "topic", reads),
    allow("WriteData", "topic", writes),
  ];
  return [
    ...topicsOf(account).map((name) => one("aws:msk/topic:Topic", name, { name, clusterArn: arn("cluster") })),
    one("aws:iam/policy:Policy", "billing", { policy: JSON.stringify({ Statement }) }),
  ];
}

const reads = ["orders", "payments"];
const ofUser = "KafkaUser/billing spec.authorization.acls[0].resource.name";
const conventional: Account = { group: "billing.orders", reads: ["orders"], writes: ["orders.billing.dead-letter"] };

for (const [engine, stackOf, place] of [
  ["Strimzi", inStrimzi, ofUser],
  ["MSK", inMsk, "Policy/billing policy"],
] as const) {
  const titleOf = (account: Account): string => `${JSON.stringify(account)} in ${engine}`;
  const broken: Account[] = [
    { reads, writes: ["orders-dlq"] },
    { reads, writes: ["orders.DLT"] },
    { reads, writes: ["dlq.orders"] },
    { reads, writes: ["orders.dead-letters"] },
    { reads: ["orders", "orders-archive"], writes: ["orders-archive-dlq"] },
    { reads: ["orders", "orders.v2"], writes: ["orders.v2.dlq"] },
    { ...conventional, reads },
  ];
  const sound: Account[] = [
    { reads, writes: ["orders-dlq", "payments-dlq"] },
    { reads, writes: ["billing-dlq"] },
    { reads, writes: ["orders-service-dlq"] },
    { reads, writes: ["orders-dlq", "payments"] },
    { reads: ["*"], writes: ["orders", "orders-dlq"] },
    { ...conventional, reads, writes: [...conventional.writes, "payments.billing.dead-letter"] },
  ];
  for (const account of broken) letters.adds(titleOf(account), stackOf(account), place);
  for (const account of sound) letters.accepts(titleOf(account), stackOf(account));
}

const partly = inStrimzi({ reads, writes: ["orders-dlq"] });
letters.accepts(
  "a compacted topic without dead letters",
  changed([["KafkaTopic/payments", 'spec.config["cleanup.policy"]', "compact"]], partly),
);
letters.accepts(
  "a consumer that says why it skips messages",
  changed([["KafkaUser/billing", why("no-dead-letters"), "it only counts"]], partly),
);
letters.accepts("topics in another namespace than their users", inStrimzi(conventional, "kafka"));
letters.finds(
  "dead letters that only a cluster of the same name in another namespace has",
  changed([["KafkaTopic/orders.billing.dead-letter", "metadata.namespace", "staging"]], inStrimzi(conventional)),
  ofUser,
);

const queueArn = (region: string): string => `arn:aws:sqs:${region}:111122223333:parked`;
const queues = (region: string): Stack => [
  one("aws:sqs/queue:Queue", "mail", {
    name: "mail",
    redrivePolicy: JSON.stringify({ deadLetterTargetArn: queueArn("eu-west-1") }),
  }),
  one("aws:sqs/queue:Queue", "parked", { name: "parked", arn: queueArn(region) }),
];
letters.accepts("a queue that gets another's dead letters", queues("eu-west-1"));
letters.finds(
  "a queue whose namesake in another region gets dead letters",
  queues("us-east-1"),
  "Queue/parked redrivePolicy",
);

const topics = ["orders", "orders-dlq", "invoices"];
const acl = (type: string, name: string, operation: string) => ({ resource: { type, name }, operations: [operation] });

function strimziConsumer(writes: string): ResourceUnderTest[] {
  const acls = [acl("group", "billing-v2", "Read"), acl("topic", "orders", "Read"), acl("topic", writes, "Write")];
  return [
    ...topics.map((name) => resource("kafka.strimzi.io/v1:KafkaTopic", name, {})),
    resource("kafka.strimzi.io/v1:KafkaUser", "billing", { authorization: { acls } }),
  ];
}

function mskConsumer(writes: string): ResourceUnderTest[] {
  const arn = (type: string): string => `arn:aws:kafka:eu-west-1:111122223333:${type}/events/1`;
  const allow = (action: string, Resource: string) => ({
    Effect: "Allow",
    Action: `kafka-cluster:${action}`,
    Resource,
  });
  const Statement = [
    allow("AlterGroup", `${arn("group")}/billing-v2`),
    allow("ReadData", `${arn("topic")}/orders`),
    allow("WriteData", `${arn("topic")}/${writes}`),
  ];
  return [
    ...topics.map((name) => one("aws:msk/topic:Topic", name, { name, clusterArn: arn("cluster") })),
    one("aws:iam/policy:Policy", "billing", { policy: JSON.stringify({ Statement }) }),
  ];
}

testBroken([
  ["dead-letters", "a group of any name in Strimzi", strimziConsumer("invoices")],
  ["dead-letters", "a group of any name in MSK", mskConsumer("invoices")],
]);

testSound([
  ["dead-letters", "a topic of any usual name in Strimzi", strimziConsumer("orders-dlq")],
  ["dead-letters", "a topic of any usual name in MSK", mskConsumer("orders-dlq")],
]);

letters.accepts("the job for dead letters, beside a topic that is named like a consumer's group", [
  ...inStrimzi({ group: "event-operator.mail.orders", reads: ["orders.mail.dead-letter"], writes: [] }),
  object("kafka.strimzi.io/v1:KafkaTopic", "mail.orders", {}, "shop"),
]);
