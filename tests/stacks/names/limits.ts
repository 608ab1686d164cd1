import { isRecord } from "../../../components/shared/records";
import type { Plan } from "../../../cli/plan/plan";
import { namedObject } from "../../../cli/plan/tables/mocks";

/* eslint-disable @typescript-eslint/no-explicit-any -- it reads any field */

// Limits that no schema has, so that an API server accepts the object and a webhook or a controller fails later.

type Limit = [what: string, text: string | undefined, most: number];

/** The label controller-revision-hash of a StatefulSet's pods is its name, a dash and ten characters. */
const ofStatefulSet = 52;

const derivedNames: Record<string, (name: string, spec: any) => Limit[]> = {
  StatefulSet: (name) => [["name", name, ofStatefulSet]],
  // cert-manager: internal/apis/certmanager/validation/certificate.go
  Certificate: (_, { commonName, secretName, dnsNames = [] }) => [
    ["commonName", commonName, 64],
    ["secretName", secretName, 253],
    ...dnsNames.flatMap(ofHost),
  ],
  // KEDA: verifyName in apis/keda/v1alpha1/scaledobject_webhook.go
  ScaledObject: (name, { advanced }) => [
    ["name", name, 63],
    ["autoscaler", advanced?.horizontalPodAutoscalerConfig?.name ?? `keda-hpa-${name}`, 63],
  ],
  // CloudNativePG: validateName in internal/webhook/v1/cluster_webhook.go
  Cluster: (name) => [["name", name, 50]],
  ScheduledBackup: (name) => [["label of its backups", name, 63]],
  Database: (_, { name, owner }) => [
    ["database", name, 63],
    ["owner", owner, 63],
  ],
  // Dragonfly's operator: internal/resources/resources.go
  Dragonfly: (name) => [["StatefulSet", name, ofStatefulSet]],
  // Vitess' operator shortens the names of objects, but not labels: pkg/controller/vitesscluster and vitessbackupschedule
  VitessCluster: (name, { cells, keyspaces, backup }) => [
    ...backup.schedules.map((each: any): Limit => ["label of backups", `${name}-vbsc-${each.name}-01234567`, 63]),
    ...[...cells, ...keyspaces].map((each: any): Limit => ["label of a cell or keyspace", each.name, 63]),
  ],
  // Strimzi: KafkaResources and KafkaMirrorMaker2Resources name the Services
  Kafka: (name, { kafka }) =>
    kafka.listeners.map((each: any): Limit => ["Service", `${name}-kafka-${each.name}-bootstrap`, 63]),
  KafkaMirrorMaker2: (name) => [["Service", `${name}-mirrormaker2-api`, 63]],
  KafkaTopic: (name, { topicName = name }) => [["topic", topicName, 249]],
  ServiceEntry: (_, { hosts }) => hosts.flatMap(ofHost),
};

const ofHost = (host: string): Limit[] => [
  ["host", host, 253],
  ...host.split(".").map((label): Limit => ["part of a host", label, 63]),
];

/** Labels in the selectors and templates of custom resources, and hosts of Services in any text. */
function within(value: unknown, field = ""): Limit[] {
  if (typeof value === "string") return (value.match(/[a-z0-9.-]+\.svc\b/g) ?? []).flatMap(ofHost);
  if (typeof value !== "object" || value === null) return [];
  const isLabels = /^(matchLabels|nodeSelector|podLabels|selector|labelSelectors)$/.test(field) && isRecord(value);
  return Object.entries(value).flatMap(([key, each]): Limit[] =>
    isLabels && typeof each === "string" ? [[`label ${key}`, each, 63]] : within(each, key),
  );
}

export const objectsIn = ({ resources }: Plan): any[] =>
  resources
    .filter(({ type, props }) => type.startsWith("kubernetes:") && "kind" in props)
    .map(({ name, props }) => namedObject(name, props));

/** What is too long for the operators. */
export const excesses = (plan: Plan): string[] =>
  objectsIn(plan).flatMap((object) => {
    const { kind, metadata, spec } = object;
    return [...(derivedNames[kind]?.(metadata.name, spec) ?? []), ...within(object)]
      .filter(([, text = "", most]) => text.length > most)
      .map(([what, text = "", most]) => `${kind} ${metadata.name}: ${what} has ${text.length} of ${most}: ${text}`);
  });
