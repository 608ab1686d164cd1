/** Writes tests/operators/recorded from the cluster of KUBECONFIG. It changes Kafka's volumes: see tests/operators/README.md. */

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";
import type { types } from "@pulumi/kubernetes";
import type { Plan } from "../../cli/plan/plan";
import { messageOf } from "../../cli/shared/errors";
import { isRecord } from "../../cli/shared/records";
import {
  type Condition,
  inputOf,
  type Labels,
  type Named,
  type OperatorName,
  operators,
  planRecordedStack,
  type Pod,
  type Recording,
  recordingFile,
  resourcesFor,
} from "./recording";

type PodSpec = types.output.core.v1.PodSpec;

interface Live<Spec> {
  metadata: {
    name: string;
    namespace: string;
    generation: number;
    labels?: Labels;
    annotations?: Labels;
    deletionTimestamp?: string;
  };
  spec: Spec;
  status?: { conditions?: Condition[] };
}

const zoneLabel = "topology.kubernetes.io/zone";

const kubectl = (...words: string[]): string =>
  execFileSync("kubectl", words, { encoding: "utf8", maxBuffer: 2 ** 28 });
const get = <Spec = Record<string, unknown>>(...words: string[]) =>
  JSON.parse(kubectl("get", ...words, "-o", "json")) as Live<Spec>;
const list = <Spec = Record<string, unknown>>(...words: string[]) =>
  (JSON.parse(kubectl("get", ...words, "-o", "json")) as { items: Live<Spec>[] }).items.filter(
    ({ metadata }) => metadata.deletionTimestamp === undefined,
  );

function record(name: OperatorName, plan: Plan): Recording {
  const { namespace } = resourcesFor(name, plan)[0]?.props.metadata as { namespace: string };
  const input = inputOf(name, plan);
  for (const [object, spec] of Object.entries(input)) {
    if (!contains(get(...object.split(" "), "-n", namespace).spec, spec)) {
      throw new Error(`${object} differs from the plan: update the stack first`);
    }
  }
  const own = list<PodSpec>("pods", "-A", "-l", operators[name].own).find(
    ({ metadata }) => metadata.namespace !== namespace,
  );
  const container = own?.spec.containers.find(({ image }) => image.includes("operator"));
  if (own === undefined || container === undefined) throw new Error(`The operator of ${name} has no pod`);
  const made = <Spec = Record<string, unknown>>(kind: string) =>
    operators[name].made.flatMap((selector) => list<Spec>(kind, "-n", namespace, "-l", selector));
  const specs = (kind: string, ...fields: string[]): Named[] =>
    made(kind).map(({ metadata, spec }) => ({
      name: metadata.name,
      spec: Object.fromEntries(fields.map((field) => [field, spec[field]])),
    }));
  const jobs = made("Job").map(({ metadata }) => metadata.name);
  const zones = new Map(list("nodes").map(({ metadata }) => [metadata.name, metadata.labels?.[zoneLabel]]));
  return {
    operator: {
      version: /:v?([\d.]+)/.exec(container.image)?.[1] ?? "",
      namespace: own.metadata.namespace,
      labels: lasting(own.metadata.labels),
    },
    input,
    namespace,
    podSecurity: get("namespace", namespace).metadata.labels?.["pod-security.kubernetes.io/enforce"] ?? "",
    pods: withFlagsOnce(made<PodSpec>("Pod").map((pod) => trimmed(pod, zones.get(pod.spec.nodeName)))),
    jobs,
    services: specs("Service", "selector", "ports"),
    networkPolicies: specs("NetworkPolicy", "podSelector", "policyTypes", "ingress", "egress"),
    budgets: specs("PodDisruptionBudget", "selector", "minAvailable", "maxUnavailable"),
    claims: made<types.output.core.v1.PersistentVolumeClaimSpec>("PersistentVolumeClaim").map(({ metadata, spec }) => ({
      name: metadata.name,
      storage: spec.resources.requests.storage ?? "",
      storageClassName: spec.storageClassName,
    })),
    kafka:
      name === "strimzi"
        ? {
            versions:
              container.env.find((each) => each.name === "STRIMZI_KAFKA_IMAGES")?.value.match(/^[\d.]+(?==)/gm) ?? [],
            conditions: kafkaConditions(namespace),
          }
        : undefined,
  };
}

/** The API server adds defaults. */
function contains(live: unknown, given: unknown): boolean {
  if (Array.isArray(live) && Array.isArray(given)) {
    return live.length === given.length && given.every((item, index) => contains(live[index], item));
  }
  if (!isRecord(live) || !isRecord(given)) return isDeepStrictEqual(live, given);
  return Object.entries(given).every(([key, value]) => contains(live[key], value));
}

/** Without the labels that are new in each run. */
const lasting = (labels: Labels = {}): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([key]) => !/hash$|controller-uid$|job-name$/.test(key)));

const unlessEmpty = <Value extends object>(value: Value): Value | undefined =>
  Object.keys(value).length === 0 ? undefined : value;

function trimmed({ metadata, spec }: Live<PodSpec>, zone: string | undefined): Pod {
  const { topologySpreadConstraints = [], affinity, initContainers = [] } = spec as Partial<PodSpec>;
  const apart = affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  const spread = topologySpreadConstraints.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === "DoNotSchedule");
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === "Always");
  const annotations = Object.entries(metadata.annotations ?? {}).filter(([key]) => key.startsWith("karpenter.sh/"));
  return {
    name: metadata.name,
    labels: lasting(metadata.labels),
    annotations: unlessEmpty(Object.fromEntries(annotations)),
    isTask: spec.restartPolicy === "Always" ? undefined : true,
    zone,
    priority: spec.priority,
    zoneRules: unlessEmpty(
      [...spread, ...apart]
        .filter(({ topologyKey }) => topologyKey === zoneLabel)
        .map((rule) => ({
          selector: rule.labelSelector,
          minDomains: "minDomains" in rule ? rule.minDomains : undefined,
        })),
    ),
    containers: [...sidecars, ...spec.containers].map(({ name, ports = [], resources, args = [] }) => ({
      name,
      ports: unlessEmpty(Object.fromEntries(ports.map((port) => [port.name, port.containerPort]))),
      requests: resources.requests && { cpu: resources.requests.cpu, memory: resources.requests.memory },
      flags: unlessEmpty(args.filter((word) => word.startsWith("--"))),
    })),
  };
}

/** Pods with the same containers and the same keys of labels differ only in their flags' names of shards and zones. */
function withFlagsOnce(pods: Pod[]): Pod[] {
  const kinds = pods.map(({ labels, containers }) =>
    [...Object.keys(labels), ...containers.map(({ name }) => name)].join(),
  );
  return pods.map((pod, index) =>
    kinds.indexOf(kinds[index] ?? "") === index
      ? pod
      : { ...pod, containers: pod.containers.map((each) => ({ ...each, flags: undefined })) },
  );
}

/** What Strimzi reports about smaller volumes, and about larger ones of a StorageClass that can't expand them. */
function kafkaConditions(namespace: string): NonNullable<Recording["kafka"]>["conditions"] {
  const inNamespace = (...words: string[]) => kubectl("-n", namespace, ...words);
  const patch = (object: string, path: string, value: string) =>
    inNamespace("patch", object, "--type=json", "-p", JSON.stringify([{ op: "add", path, value }]));
  const sizePath = "/spec/storage/volumes/0/size";
  const conditionsAt = (gibibytes: number): Condition[] => {
    patch("kafkanodepool/broker", sizePath, `${gibibytes}Gi`);
    patch("kafka/omega", "/spec/kafka/template/persistentVolumeClaim/metadata/annotations/size", `${gibibytes}Gi`);
    const { generation } = get("kafka/omega", "-n", namespace).metadata;
    inNamespace("wait", "kafka/omega", `--for=jsonpath={.status.observedGeneration}=${generation}`, "--timeout=10m");
    const { conditions = [] } = get("kafka/omega", "-n", namespace).status ?? {};
    return conditions.map(({ type, status, reason }) => ({ type, status, reason }));
  };
  const { storage } = get<{ storage: { volumes: { size: string }[] } }>("kafkanodepool/broker", "-n", namespace).spec;
  const size = Number.parseInt(storage.volumes[0]?.size ?? "");
  const shrunk = conditionsAt(size - 1);
  const notExpandable = conditionsAt(size + 1);
  // The manual's way back.
  inNamespace("annotate", "kafka/omega", "strimzi.io/pause-reconciliation=true");
  inNamespace("wait", "kafka/omega", "--for=condition=ReconciliationPaused", "--timeout=10m");
  patch("kafkanodepool/broker", sizePath, `${size}Gi`);
  inNamespace("annotate", "strimzipodset/omega-broker", "strimzi.io/storage-");
  inNamespace("annotate", "kafka/omega", "strimzi.io/pause-reconciliation-");
  return { shrunk, notExpandable, applied: conditionsAt(size) };
}

/** One line for each object, so that the files stay short and a diff names the objects that changed. */
function written(recording: Recording): string {
  const lines = Object.entries(recording)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => {
      const items = Array.isArray(value) && value.length > 0 ? value.map((item) => JSON.stringify(item)) : undefined;
      return `  "${key}": ${items === undefined ? JSON.stringify(value) : `[\n    ${items.join(",\n    ")}\n  ]`}`;
    });
  return `{\n${lines.join(",\n")}\n}\n`;
}

async function main(chosen: string[]): Promise<void> {
  const all = Object.keys(operators) as OperatorName[];
  const names = all.filter((name) => chosen.includes(name));
  if (names.length === 0 || names.length < chosen.length) throw new Error(`Name some of: ${all.join(", ")}`);
  const plan = await planRecordedStack();
  for (const name of names) writeFileSync(recordingFile(name), written(record(name, plan)));
}

main(process.argv.slice(2)).catch((error: unknown) => {
  console.error(messageOf(error));
  process.exitCode = 1;
});
