import fc from "fast-check";
import { type ConsumerSettings, type TopicDeclaration, TopicKind } from "../../../components";
import { eventProblems } from "../../../components/events/event-plan";
import { eventTypeForm } from "../../../components/events/event-types";
import envelope from "../../../components/events/schemas/envelope.json";
import { subscriptionOf } from "../../../components/events/subscriptions";
import { replicatedNameProblem, topicNameProblem } from "../../../components/events/topic-names";
import { isDnsSubdomain, objectNameFor } from "../../../components/kubernetes/names";

function problemsOf(topic: Partial<TopicDeclaration>, consumer?: ConsumerSettings): string[] {
  const { events = ["invoice.*"] } = topic;
  const topics = [
    { name: "audit.log", events: ["audit.*"] },
    { name: "invoices", events, ...topic },
  ];
  const problems = eventProblems(topics, [{ name: "billing", publishes: events, consumes: events, consumer }]);
  return problems.map(({ path, reason }) => `${path}: ${reason}`);
}

test.each(["invoice.payment_failed", "customer.subscription.*", "com.example.s3.ObjectCreated.v2", "OrderCreated"])(
  "a topic can carry %s",
  (type) => expect(problemsOf({ events: [type] })).toEqual([]),
);

test("the envelope takes the same types as the stack", () => {
  expect(envelope.properties.type.pattern).toBe(eventTypeForm.source);
});

test.each<[Partial<TopicDeclaration>, string]>([
  [{ name: "__consumer_offsets" }, "must begin with a letter or digit"],
  [{ name: "a".repeat(174) }, "may have 173"],
  [{ name: "orders.mail.dead-letter" }, "choose another ending"],
  [{ name: "schema-registry.journal" }, "choose another beginning"],
  [{ name: "audit_log" }, "only in dots and underscores"],
  [{ events: ["invoice.*.failed"] }, "must be an event type"],
  [{ events: ["audit.login.*"] }, "no type has two topics"],
  [{ config: { "retention.ms": 1 } }, "set retentionHours instead"],
  [{ config: { retentionBytes: 1 } }, "such as retention.bytes"],
  [{ config: { "retention.bytes": 1 }, kind: TopicKind.EventStore }, "an event store keeps all"],
])("a topic with %j is refused", (topic, reason) => {
  expect(problemsOf(topic)).toEqual([expect.stringContaining(reason)]);
});

test.each<[ConsumerSettings, string]>([
  [{ retryDelaysSeconds: [] }, "retryDelaysSeconds: is empty"],
  [{ retryDelaysSeconds: [1, 0] }, "retryDelaysSeconds[1]: is 0"],
  [{ retryDelaysSeconds: Array.from({ length: 11 }, () => 1) }, "retryDelaysSeconds: has 11 delays"],
  [{ timeoutSeconds: 601 }, "timeoutSeconds: is 601"],
])("a consumer with %j is refused", (consumer, problem) => {
  expect(problemsOf({}, consumer)).toEqual([expect.stringContaining(`services[0].consumer.${problem}`)]);
});

test("replication refuses the names that it would skip", () => {
  const names = ["eu.orders", "shop.us.orders", "orders.internal", "orders.eu", "eu"];
  expect(names.filter((name) => replicatedNameProblem(name, ["eu", "us"]) === undefined)).toEqual(["orders.eu", "eu"]);
});

test("every valid name leaves room for its dead letters, and gives an object of its own", () => {
  fc.assert(
    fc.property(fc.stringMatching(/^a[aB1_.-]{0,172}$/, { size: "max" }), (name) => {
      expect(topicNameProblem(name)).toBeUndefined();
      const { deadLetterTopic } = subscriptionOf("c".repeat(63), name, []);
      expect(deadLetterTopic.length).toBeLessThanOrEqual(249);
      expect([name, deadLetterTopic].map(objectNameFor).every(isDnsSubdomain)).toBe(true);
      expect(objectNameFor(name)).not.toBe(objectNameFor(name.toUpperCase()));
    }),
    { seed: 1 },
  );
});
