/** What real operators made of the platform's resources, as tests/operators keeps it. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Plan, type PlannedResource, planProgram } from "../../cli/plan/plan";
import { projectRoot } from "../../cli/shared/paths";
import { readStackFile } from "../../cli/plan/stack-file";
import { platform } from "../../stacks";

export const recordingsFolder = join(projectRoot, "tests/operators");

/** Each with its resources' group, and with selectors of its own pod and of what it makes. */
export const operators = {
  strimzi: {
    group: "kafka.strimzi.io",
    own: "strimzi.io/kind=cluster-operator",
    made: ["app.kubernetes.io/managed-by=strimzi-cluster-operator"],
  },
  vitess: {
    group: "planetscale.com",
    own: "app=vitess-operator",
    made: ["planetscale.com/cluster", "etcd.planetscale.com/lockserver,!planetscale.com/cluster"],
  },
  dragonfly: {
    group: "dragonflydb.io",
    own: "app.kubernetes.io/name=dragonfly-operator",
    made: ["app.kubernetes.io/part-of=dragonfly"],
  },
};
export type OperatorName = keyof typeof operators;

export type Labels = Record<string, string>;

export interface Selector {
  matchLabels?: Labels;
  matchExpressions?: { key: string; operator: string; values?: string[] }[];
}

export interface Container {
  name: string;
  ports?: Record<string, number>;
  requests?: { cpu?: string; memory?: string };
  /** Only in the first pod of its kind. */
  flags?: string[];
}

export interface Pod {
  name: string;
  labels: Labels;
  annotations?: Labels;
  /** Whether it ends by itself. */
  isTask?: true;
  zone?: string;
  priority: number;
  /** Selectors of the pods that the scheduler must spread it from, over zones. */
  zoneRules?: { selector: Selector; minDomains?: number }[];
  containers: Container[];
}

export interface Named<Spec = Record<string, unknown>> {
  name: string;
  spec: Spec;
}

export interface Condition {
  type: string;
  status: string;
  reason?: string;
}

export interface Recording {
  operator: { version: string; namespace: string; labels: Labels };
  /** The specs that it was given, by kind and name. */
  input: Record<string, unknown>;
  namespace: string;
  /** The Pod Security Standard under which the API server admitted the pods. */
  podSecurity: string;
  pods: Pod[];
  jobs: string[];
  services: Named[];
  networkPolicies: Named[];
  budgets: Named[];
  claims: { name: string; storage: string; storageClassName?: string }[];
  /** Strimzi only. */
  kafka?: { versions: string[]; conditions: Record<"applied" | "shrunk" | "notExpandable", Condition[]> };
}

export const recordingFile = (name: OperatorName): string => join(recordingsFolder, "recorded", `${name}.json`);

export const readRecording = (name: OperatorName): Recording =>
  JSON.parse(readFileSync(recordingFile(name), "utf8")) as Recording;

/** Plans tests/operators/Pulumi.operators.yaml. */
export const planRecordedStack = (): Promise<Plan> =>
  planProgram(() => platform(projectRoot), "operators", readStackFile(recordingsFolder, "operators"), false);

/** Topics, users and templates of rebalances lead to no objects in the cluster. */
const withoutObjects = /:Kafka(Topic|User|Rebalance)$/;

export const resourcesFor = (name: OperatorName, { resources }: Plan): PlannedResource[] =>
  resources.filter(({ type }) => type.startsWith(`kubernetes:${operators[name].group}/`) && !withoutObjects.test(type));

/** Fields whose values an operator only passes on to the servers. They may change without a new recording. */
const passedOn = ["image", "images", "version", "config", "configOverrides", "jvmOptions", "schedule", "cron"];

/** The specs that a plan gives an operator, as far as they decide what it makes. */
export function inputOf(name: OperatorName, plan: Plan): Record<string, unknown> {
  const specs = resourcesFor(name, plan).map(({ props }) => {
    const { kind, metadata, spec } = props as { kind: string; metadata: { name: string }; spec: unknown };
    return [`${kind} ${metadata.name}`, spec];
  });
  const text = JSON.stringify(Object.fromEntries(specs), (key, value: unknown) =>
    passedOn.includes(key) ? undefined : value,
  );
  return JSON.parse(text) as Record<string, unknown>;
}
