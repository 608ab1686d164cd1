import { stores } from "./data-stores";
import { hasReason, kindOf, namespaceOf, objectName, ofKind } from "./kubernetes";
import { pathStep, withAlternative } from "./requirements";
import type { Finding, Resource } from "./resource";
import {
  type Answer,
  append,
  at,
  equal,
  every,
  isMissing,
  list,
  parsedJson,
  some,
  textOf,
  unknown,
  type Value,
} from "./values";

/** `<topic>.<consumer>.retry-<attempt>` */
export const retryName = /^(.+)\.retry-\d+$/;

/** `<topic>.<consumer>.dead-letter` */
const deadLetterName = /\.dead-letter$/;

export function isRetry({ name }: Topic): Answer {
  return name === unknown ? unknown : retryName.test(textOf(name));
}

export function isDeadLetter({ name }: Topic): Answer {
  return name === unknown ? unknown : deadLetterName.test(textOf(name));
}

/** Settings of a topic or of brokers, from an object, from JSON or from a properties file. */
export interface KafkaSettings {
  resource: Resource;
  valueOf(key: string): Value;
  /** Reports a setting at its place, with a correct value. */
  finding(key: string, reason: string, right: string | number, unless?: string): Finding;
}

export interface Topic {
  resource: Resource;
  name: Value;
  namePath: string;
  /** Identifies its cluster: Strimzi's label or an ARN. */
  cluster: Value;
  replicas: Value;
  replicasPath: string;
  settings: KafkaSettings;
}

export function topicsOf(resources: readonly Resource[]): Topic[] {
  return ofKind(resources, stores.kafkaTopic, stores.mskTopic).map((resource) => {
    if (kindOf(resource) === stores.mskTopic) {
      const { props } = resource;
      return {
        resource,
        name: at(props, "name") ?? unknown,
        namePath: "name",
        cluster: at(props, "clusterArn"),
        replicas: at(props, "replicationFactor"),
        replicasPath: "replicationFactor",
        settings: writtenSettings(resource, "configs", parsedJson(at(props, "configs"))),
      };
    }
    const topicName = at(resource.props, "spec", "topicName");
    return {
      resource,
      name: topicName ?? objectName(resource),
      namePath: isMissing(topicName) ? "metadata.name" : "spec.topicName",
      cluster: clusterOf(resource),
      replicas: at(resource.props, "spec", "replicas"),
      replicasPath: "spec.replicas",
      settings: objectSettings(resource, "spec.config", at(resource.props, "spec", "config")),
    };
  });
}

/** Strimzi's objects name their cluster in a label. */
export function clusterOf(resource: Resource): Value {
  return at(resource.props, "metadata", "labels", "strimzi.io/cluster");
}

/** Brokers' settings in a Kafka object or an MSK configuration. */
export function brokerSettings(resource: Resource): KafkaSettings[] {
  const [known] = ofKind([resource], stores.kafka, stores.mskConfiguration);
  switch (known && kindOf(known)) {
    case stores.kafka: {
      const path = "spec.kafka.config";
      return [objectSettings(resource, path, at(resource.props, ...path.split(".")))];
    }
    case stores.mskConfiguration: {
      const path = "serverProperties";
      return [writtenSettings(resource, path, parsedProperties(at(resource.props, path)))];
    }
    default:
      return [];
  }
}

function objectSettings(resource: Resource, path: string, settings: Value): KafkaSettings {
  return {
    resource,
    valueOf: (key) => at(settings, key),
    finding: (key, reason, right, unless) => {
      const place = `${path}${pathStep(key)}`;
      return { resource, path: place, reason, fix: withAlternative(`set ${place}: ${right}`, unless) };
    },
  };
}

/** Settings in a string, which has one path for all of them. */
function writtenSettings(resource: Resource, path: string, settings: Value): KafkaSettings {
  return {
    resource,
    valueOf: (key) => at(settings, key),
    finding: (key, reason, right, unless) => ({
      resource,
      path,
      reason: `${key} ${reason}`,
      fix: withAlternative(`set ${key} to ${right} in ${path}`, unless),
    }),
  };
}

function parsedProperties(text: Value): Value {
  if (typeof text !== "string") return text;
  const lines = text.split("\n").map((line) => /^\s*([\w.]+)\s*[=:]\s*(.*?)\s*$/.exec(line) ?? []);
  return Object.fromEntries(lines.flatMap(([, key, value]) => (key === undefined ? [] : [[key, value]])));
}

/** An ACL of a KafkaUser. Strimzi's default is to allow. */
export interface AccessRule {
  path: string;
  acl: Value;
  isAllowed: Answer;
}

export function accessRulesOf(user: Resource): AccessRule[] {
  return list(at(user.props, "spec", "authorization", "acls")).map((acl, index) => ({
    path: `spec.authorization.acls[${index}]`,
    acl,
    isAllowed: equal(at(acl, "type") ?? "allow", "allow"),
  }));
}

/** Whether an ACL allows an operation on a resource with this type and name. */
export function allowsOperation({ acl, isAllowed }: AccessRule, operation: string, type: string, name: string): Answer {
  const granted = at(acl, "resource", "name");
  const isPrefix = equal(at(acl, "resource", "patternType"), "prefix");
  return every([
    isAllowed,
    equal(at(acl, "resource", "type"), type),
    includesOperation(acl, operation, "All"),
    some([
      equal(granted, name),
      equal(granted, "*"),
      every([isPrefix, granted === unknown ? unknown : typeof granted === "string" && name.startsWith(granted)]),
    ]),
  ]);
}

function includesOperation(acl: Value, ...wanted: string[]): Answer {
  const operations = at(acl, "operations");
  if (operations === unknown) return unknown;
  return some(list(operations).flatMap((operation) => wanted.map((each) => equal(operation, each))));
}

/** A consumer of a topic, recognised by the name of its group: `<consumer>.<topic>`. */
export interface Subscription {
  user: Resource;
  /** Path of the group's name. */
  path: string;
  group: string;
  consumer: string;
  topic: string;
}

/** Subscriptions to the given topics, from the groups that users may join. Groups with other names aren't subscriptions. */
export function subscriptionsOf(resources: readonly Resource[], topics: readonly Topic[]): Subscription[] {
  const isOwn = ({ props }: Resource): boolean => hasReason(at(props, "metadata", "annotations"), "external") !== true;
  const users = ofKind(resources, stores.kafkaUser).filter(isOwn);
  return users.flatMap((user) =>
    accessRulesOf(user).flatMap(({ path, acl, isAllowed }): Subscription[] => {
      const group = at(acl, "resource", "name");
      const joins = isAllowed === true && includesOperation(acl, "Read", "All") === true;
      const isGroup = joins && at(acl, "resource", "type") === "group";
      if (!isGroup || typeof group !== "string") return [];
      const [, consumer, topic] = /^([^.]+)\.(.+)$/.exec(group) ?? [];
      // The platform's job reads dead letters in the group `event-operator.{consumer}.{topic}`, whose end may be a topic's name too.
      if (consumer === "event-operator") return [];
      const isTopic = topicsNamed(topicsBeside(topics, user, clusterOf(user)), topic).length > 0;
      if (consumer === undefined || topic === undefined || !isTopic) return [];
      return [{ user, path: `${path}.resource.name`, group, consumer, topic }];
    }),
  );
}

/** A cache for each list of topics, which saves comparing all with all. */
const topicsByName = new WeakMap<readonly Topic[], Map<Value, Topic[]>>();

function topicsNamed(topics: readonly Topic[], name: Value): readonly Topic[] {
  const index = topicsByName.get(topics) ?? new Map<Value, Topic[]>();
  if (!topicsByName.has(topics)) for (const topic of topics) append(index, topic.name, topic);
  topicsByName.set(topics, index);
  return index.get(name) ?? [];
}

/** Whether the cluster has a topic with this name. */
export function hasTopic(topics: readonly Topic[], name: string, cluster: Value): Answer {
  const candidates = [...topicsNamed(topics, name), ...topicsNamed(topics, unknown)];
  return some(candidates.map((topic) => every([equal(topic.name, name), equal(topic.cluster, cluster)])));
}

/**
 * Strimzi's label names a cluster without its namespace. So of several objects with the right name, those in the resource's own
 * namespace are meant, if there are any: an operator may also watch another namespace than its cluster's.
 */
export function nearestTo(resource: Resource, namesakes: readonly Resource[]): readonly Resource[] {
  const isNear = (each: Resource): Answer => equal(namespaceOf(each), namespaceOf(resource));
  return some(namesakes.map(isNear)) === true ? namesakes.filter((each) => isNear(each) !== false) : namesakes;
}

/** A cache for each list of topics, by cluster and namespace. */
const topicsByPlace = new WeakMap<readonly Topic[], Map<string, readonly Topic[]>>();

/** The topics that may be in the cluster of a user or of another topic. */
export function topicsBeside(topics: readonly Topic[], resource: Resource, cluster: Value): readonly Topic[] {
  const known = topicsByPlace.get(topics) ?? new Map<string, readonly Topic[]>();
  topicsByPlace.set(topics, known);
  const place = `${textOf(namespaceOf(resource))} ${textOf(cluster)}`;
  const before = known.get(place);
  if (before !== undefined) return before;
  const named = topics.filter((topic) => equal(topic.cluster, cluster) !== false);
  const near = new Set(
    nearestTo(
      resource,
      named.map((topic) => topic.resource),
    ),
  );
  const beside = named.filter((topic) => near.has(topic.resource));
  known.set(place, beside);
  return beside;
}
