/** Holds what the real operators made against the platform's own objects. README.md says how to renew it. */

import type { Situation } from "../../cli/assess/cost/charge";
import { claimedGigabytes, podsOf, specOf } from "../../cli/assess/cost/pods";
import { gibibytes } from "../../cli/assess/cost/sizes";
import { designOfPlan } from "../../cli/assess/stack";
import { at, groupBy, listAt, recordAt, sum, unique } from "../../cli/assess/values";
import { brokerVolumes } from "../../components/builder/history/volumes";
import { supportedKafkaVersions } from "../../components/events/strimzi/cluster";
import { charts } from "../../components/foundation/operators/charts";
import { Bulkhead, podPriority } from "../../components/mesh/bulkheads";
import type { Plan } from "../../cli/plan/plan";
import { quantity } from "../../components/kubernetes/quantity";
import { isMet, parseExpectation } from "../../cli/rehearsal/providers/kubernetes/jsonpath";
import { StoredState } from "../../components/shared/stored-state";
import {
  inputOf,
  type Labels,
  type OperatorName,
  planRecordedStack,
  type Pod,
  readRecording,
  resourcesFor,
  type Selector,
} from "../../scripts/operators/recording";
import { quietly } from "../stacks/planned";
import { connects, type Endpoint, type Policy, selects } from "./network";

const names: OperatorName[] = ["strimzi", "vitess", "dragonfly"];
const recorded = {
  strimzi: readRecording("strimzi"),
  vitess: readRecording("vitess"),
  dragonfly: readRecording("dragonfly"),
};
const namespaces = names.map((name) => recorded[name].namespace);

function roleOf({ labels }: Pod): string {
  const ofStrimzi = labels["strimzi.io/pool-name"] ?? labels["strimzi.io/component-type"];
  return (
    ofStrimzi ??
    labels["planetscale.com/component"] ??
    labels["planetscale.com/backup-method"] ??
    labels["app.kubernetes.io/name"] ??
    ""
  );
}
const pods = names.flatMap((name) =>
  recorded[name].pods.map((pod) => ({ ...pod, namespace: recorded[name].namespace, role: roleOf(pod) })),
);
const isReplica = (labels: Labels) => labels["planetscale.com/tablet-type"] === "replica";
const portsOf = ({ containers }: Pod) => containers.flatMap(({ ports = {} }) => Object.entries(ports));

/** A flag of the tablets that the recording lacks. The operator passes it on like the others. Remove this with the next recording. */
const unrecordedFlag = "filecustomrules";

/** The tablets' tag and etcd's address are only values of flags, which may change without a new recording. */
function withoutFlagValues(input: unknown): unknown {
  const ignoredKeys = ["cellInfoAddress", unrecordedFlag];
  const text = JSON.stringify(input, (key, value: unknown) => (ignoredKeys.includes(key) ? undefined : value));
  return JSON.parse(text.replaceAll(/(?<=omega_revision:)\w+/g, ""));
}

let plan: Plan;
beforeAll(async () => {
  plan = await quietly(planRecordedStack);
});

interface Found<Spec> {
  name: string;
  namespace: string;
  spec: Spec;
}

const planned = <Spec>(kind: string): Found<Spec>[] =>
  plan.resources
    .filter(({ type }) => type.startsWith("kubernetes:") && type.endsWith(`:${kind}`))
    .map(({ props }) => ({ ...(props.metadata as Omit<Found<Spec>, "spec">), spec: props.spec as Spec }));
const made = <Spec>(kind: "services" | "networkPolicies" | "budgets", by = names): Found<Spec>[] =>
  by.flatMap((name) =>
    recorded[name][kind].map((each) => ({ ...each, namespace: recorded[name].namespace }) as Found<Spec>),
  );
const ofStores = ({ namespace }: Endpoint) => namespaces.includes(namespace ?? "");
const selected = (namespace: string, selector: Selector) =>
  pods.filter((pod) => pod.namespace === namespace && selects(selector, pod.labels));

describe("the recordings are current", () => {
  test("each is of the operator's pinned version", () => {
    expect(names.map((name) => recorded[name].operator.version)).toEqual([
      charts.strimzi.version,
      charts.vitess.version,
      charts.dragonfly.version.slice(1),
    ]);
  });

  test.each(names)("%s was given what the platform plans today", (name) => {
    expect(withoutFlagValues(inputOf(name, plan))).toEqual(withoutFlagValues(recorded[name].input));
  });

  test.each(names)("the pods of %s were admitted under the planned Pod Security Standard", (name) => {
    const { namespace, podSecurity } = recorded[name];
    const own = plan.resources.find(
      ({ type, props }) => type.endsWith(":Namespace") && at(props, "metadata.name") === namespace,
    );
    expect(recordAt(own?.props, "metadata.labels")["pod-security.kubernetes.io/enforce"]).toBe(podSecurity);
  });

  test("no pod is missing", () => {
    const counts = [...groupBy(pods, ({ role }) => role)].map(([role, all]) => [role, all.length]);
    expect(Object.fromEntries(counts)).toEqual({
      ...{ broker: 3, controller: 3, "kafka-mirror-maker-2": 2 },
      ...{ "entity-operator": 1, "cruise-control": 1, "kafka-exporter": 1 },
      ...{ etcd: 3, vtctld: 6, vtgate: 6, vtorc: 6, vttablet: 8, vtbackup: expect.any(Number), "vbs-subcontroller": 1 },
      dragonfly: 3,
    });
  });
});

describe("NetworkPolicies", () => {
  const named = (namespace: string, name: string): Endpoint => ({
    namespace,
    labels: { "app.kubernetes.io/name": name },
  });
  const others: Record<string, Endpoint> = {
    prometheus: named("monitoring", "prometheus"),
    grafana: named("monitoring", "grafana"),
    keda: named(charts.keda.namespace, "keda-operator"),
    "another application": named("default", "prometheus"),
    "the other region": { address: "10.1.2.3" },
    "the API server": { address: "10.96.0.1" },
    "a bucket": { address: "203.0.113.1" },
    ...Object.fromEntries(names.map((name) => [`${name}'s operator`, recorded[name].operator])),
  };
  const workloads = (): (Endpoint & { name: string })[] =>
    ["Deployment", "Job", "CronJob"]
      .flatMap((kind) => planned(kind))
      .map(({ name, namespace, spec }) => ({
        name,
        namespace,
        labels: recordAt(at(spec, "jobTemplate.spec") ?? spec, "template.metadata.labels") as Labels,
      }));
  function endpoints(name: string): Endpoint[] {
    const found = [
      others[name] ?? [],
      pods.filter(({ role }) => role === name),
      workloads().filter((each) => each.name === name),
    ].flat();
    if (found.length === 0) throw new Error(`Nothing is called ${name}`);
    return found;
  }
  const policies = (by: OperatorName[]) => [
    ...planned<Policy["spec"]>("NetworkPolicy"),
    ...made<Policy["spec"]>("networkPolicies", by),
  ];
  const withoutStrimzis: OperatorName[] = ["vitess", "dragonfly"];

  const needed: [from: string[], to: string[], ports: number[]][] = [
    [["order", "keda"], ["broker"], [9093]],
    [["the other region"], ["broker"], [9094]],
    [["kafka-mirror-maker-2"], ["the other region"], [9094]],
    [["kafka-mirror-maker-2"], ["broker"], [9093]],
    [["broker", "controller"], ["controller"], [9090]],
    [["broker", "entity-operator", "cruise-control", "kafka-exporter"], ["broker"], [9091]],
    [["strimzi's operator"], ["broker"], [9091, 8443]],
    [["strimzi's operator"], ["controller"], [9090, 8443]],
    [["strimzi's operator", "entity-operator"], ["cruise-control"], [9090]],
    [["strimzi's operator", "kafka-mirror-maker-2"], ["kafka-mirror-maker-2"], [8083]],
    [["broker", "entity-operator", "vbs-subcontroller"], ["the API server"], [443]],
    [["order"], ["vtgate"], [3306]],
    [["vitess's operator", "vtgate", "vttablet", "vtorc", "vtctld", "vtbackup"], ["etcd"], [2379]],
    [["etcd"], ["etcd"], [2380]],
    [["vitess's operator", "vtgate", "vtorc", "vtctld", "vtbackup"], ["vttablet"], [15_999]],
    [["vttablet", "vtbackup"], ["vttablet"], [3306]],
    [["vttablet", "vtbackup", "vtctld", "vbs-subcontroller"], ["a bucket"], [443]],
    [["order"], ["dragonfly"], [6379]],
    [["dragonfly's operator", "dragonfly", "cache-certificate-reload"], ["dragonfly"], [9999]],
  ];

  test.each([
    ["with", names],
    ["without", withoutStrimzis],
  ])("allow each needed connection, %s Strimzi's own", (_, by) => {
    const all = policies(by);
    const isRefused = (from: string, to: string, port: number) =>
      endpoints(from).some((one) => endpoints(to).some((other) => !connects(all, one, other, port)));
    const refused = needed.flatMap(([froms, tos, ports]) =>
      froms.flatMap((from) =>
        tos.flatMap((to) =>
          ports.filter((port) => isRefused(from, to, port)).map((port) => `${from} to ${to}:${port}`),
        ),
      ),
    );
    expect(refused).toEqual([]);
  });

  /** The stores' declared ports that a caller reaches. */
  const reachedBy = (caller: string, by: OperatorName[]): string[] => {
    const all = policies(by);
    const [from = {}] = endpoints(caller);
    const open = pods.flatMap((pod) =>
      portsOf(pod).flatMap(([, port]) => (connects(all, from, pod, port) ? [`${pod.role}:${port}`] : [])),
    );
    return unique(open).sort();
  };

  test.each<[string, string[]]>([
    ["grafana", []],
    ["another application", []],
    ["stranger", []],
    ["keda", ["broker:9093"]],
    ["the other region", ["broker:9094"]],
    ["order", ["broker:9093", "dragonfly:6379", "vtgate:3306"]],
  ])("without Strimzi's own, %s reaches only %j", (caller, ports) => {
    expect(reachedBy(caller, withoutStrimzis)).toEqual(ports);
  });

  test("Strimzi's own open only its metrics and health checks to everybody", () => {
    expect(reachedBy("another application", names)).toEqual([
      ...["broker:9404", "controller:9404", "entity-operator:8080", "entity-operator:8081"],
      ...["kafka-exporter:9404", "kafka-mirror-maker-2:9404"],
    ]);
  });

  test("Prometheus reaches the ports that the PodMonitors name, and no others", () => {
    type Spec = { selector: Selector; namespaceSelector?: object; podMetricsEndpoints: { port: string }[] };
    const monitors = planned<Spec>("PodMonitor").filter((each) => ofStores(each) && !each.spec.namespaceSelector);
    const scraped = monitors.map(({ namespace, spec }) =>
      selected(namespace, spec.selector).flatMap((pod) =>
        portsOf(pod)
          .filter(([name]) => spec.podMetricsEndpoints.some(({ port }) => port === name))
          .map(([, port]) => `${pod.role}:${port}`),
      ),
    );
    expect(scraped.map((ports) => ports.length > 0)).toEqual(names.map(() => true));
    expect(reachedBy("prometheus", withoutStrimzis)).toEqual(unique(scraped.flat()).sort());
  });
});

describe("selectors", () => {
  type ServiceSpec = { selector: Labels; ports: { port: number; targetPort: number | string }[] };

  test("each of the platform's Services leads to a port of the operators' pods", () => {
    const services = planned<ServiceSpec>("Service").filter(ofStores);
    const broken = services.filter(({ namespace, spec }) => {
      const behind = selected(namespace, { matchLabels: spec.selector });
      const serves = (pod: Pod) => spec.ports.every(({ targetPort }) => portsOf(pod).flat().includes(targetPort));
      return behind.length === 0 || !behind.every(serves);
    });
    expect(services).not.toEqual([]);
    expect(broken).toEqual([]);
  });

  test("each store's host name in the plan is a Service", () => {
    const services = [...planned<ServiceSpec>("Service"), ...made<ServiceSpec>("services")];
    const pattern = new RegExp(`[\\w-]+\\.(${namespaces.join("|")})(?=\\.svc)`, "g");
    const hosts = unique(JSON.stringify(plan.resources.map(({ props }) => props)).match(pattern) ?? []);
    expect(hosts).toContain("omega-kafka-bootstrap.kafka");
    expect(services.map(({ name, namespace }) => `${name}.${namespace}`)).toEqual(expect.arrayContaining(hosts));
  });

  test("the alert about backups finds the scheduled Jobs", () => {
    const rules = JSON.stringify(planned("PrometheusRule").filter(({ namespace }) => namespace === "database"));
    const patterns = [...rules.matchAll(/job_name=~\\"([^"]*vbsc[^"]*)\\"/g)].map(
      ([, pattern]) => new RegExp(`^(${pattern})$`),
    );
    expect(patterns).not.toEqual([]);
    expect(recorded.vitess.jobs.filter((job) => patterns.some((pattern) => pattern.test(job)))).toEqual(
      recorded.vitess.jobs,
    );
    expect(recorded.vitess.jobs).not.toEqual([]);
  });

  /** The API server refuses to evict a pod that has two. */
  test("each budget has pods, no pod has two, and each server has one", () => {
    type Spec = { selector: Selector };
    const budgets = [...planned<Spec>("PodDisruptionBudget").filter(ofStores), ...made<Spec>("budgets")];
    const covered = budgets.map(({ namespace, spec }) => selected(namespace, spec.selector));
    expect(budgets.filter((_, index) => covered[index]?.length === 0)).toEqual([]);
    expect(covered.flat()).toHaveLength(unique(covered.flat()).length);
    const servers = ["broker", "controller", "etcd", "vtgate", "dragonfly"];
    expect(
      pods.filter((pod) => (servers.includes(pod.role) || isReplica(pod.labels)) && !covered.flat().includes(pod)),
    ).toEqual([]);
  });
});

describe("pods", () => {
  /** Vitess' operator has no setting for the priority of backups. */
  test("no service can evict one, but for Vitess' backups", () => {
    const low = pods.filter(({ priority }) => priority < podPriority(Bulkhead.Critical));
    expect(unique(low.map(({ role }) => role))).toEqual(["vtbackup"]);
  });

  test("Karpenter leaves possible primaries, vtctld and backups alone", () => {
    const long = pods.filter(({ role, labels }) => ["vtctld", "vtbackup"].includes(role) || isReplica(labels));
    expect(unique(long.map(({ annotations }) => annotations?.["karpenter.sh/do-not-disrupt"]))).toEqual(["true"]);
  });

  test.each(["broker", "controller", "etcd", "dragonfly"])(
    "a rule of the scheduler keeps each %s in its own zone",
    (role) => {
      const members = pods.filter((pod) => pod.role === role);
      expect(unique(members.map(({ zone }) => zone))).toHaveLength(3);
      for (const { namespace, zoneRules = [] } of members) {
        expect(zoneRules.map(({ selector }) => selected(namespace, selector))).toContainEqual(members);
      }
    },
  );

  test("brokers and controllers wait for three zones", () => {
    const members = pods.filter(({ role }) => ["broker", "controller"].includes(role));
    expect(unique(members.map(({ zoneRules }) => zoneRules?.[0]?.minDomains))).toEqual([3]);
  });

  test("each shard has a replica in each zone", () => {
    const tablets = pods.filter(({ labels }) => isReplica(labels));
    const shards = [...groupBy(tablets, ({ labels }) => labels["planetscale.com/shard"] ?? "").values()];
    expect(shards.map((all) => unique(all.map(({ zone }) => zone)).length)).toEqual([3, 3]);
  });

  /** An operator may overwrite a flag, or add its own value in another spelling. */
  test.each([
    ["vtgate", "cells[0].gateway.extraFlags"],
    ["vttablet", "keyspaces[0].partitionings[0].equal.shardTemplate.tabletPools[0].vttablet.extraFlags"],
    ["vtbackup", "keyspaces[0].partitionings[0].equal.shardTemplate.tabletPools[0].vttablet.vtbackupExtraFlags"],
    ["dragonfly", "args"],
  ])("each %s gets the platform's flags, and no other value for them", (role, path) => {
    const given = at(resourcesFor(role === "dragonfly" ? role : "vitess", plan)[0]?.props.spec, path);
    const flags = Array.isArray(given)
      ? given.map(String)
      : Object.entries(given as Labels)
          .filter(([name]) => name !== unrecordedFlag)
          .map(([name, value]) => `--${name}=${value}`);
    const nameOf = (flag: string) => flag.split("=")[0]?.replaceAll("_", "-");
    expect(flags).not.toEqual([]);
    const seen = pods.flatMap(({ containers }) => containers).filter(({ name, flags: own }) => name === role && own);
    expect(seen).not.toEqual([]);
    for (const { flags: got = [] } of seen) {
      const ours = got.filter((flag) => flags.map(nameOf).includes(nameOf(flag)));
      expect(withoutFlagValues(ours.sort())).toEqual(withoutFlagValues([...flags].sort()));
    }
  });
});

describe("assess", () => {
  const resourcesOf = (name: OperatorName) =>
    designOfPlan("operators", plan).resources.filter(({ urn }) =>
      resourcesFor(name, plan).some((each) => each.urn === urn),
    );
  const running = (name: OperatorName) => recorded[name].pods.filter(({ isTask }) => isTask !== true);

  test.each(names)("counts the CPU and memory that the pods of %s request", (name) => {
    // Only the pods of workloads depend on the load.
    const counted = resourcesOf(name).flatMap((resource) => podsOf(resource, {} as Situation));
    const requests = running(name).flatMap(({ containers }) => containers.map((each) => each.requests));
    expect(sum(counted.map(({ each }) => each.vcpu))).toBeCloseTo(
      sum(requests.map((each) => quantity(each?.cpu) ?? 0)),
    );
    expect(sum(counted.map(({ each }) => each.gibibytes))).toBeCloseTo(
      sum(requests.map((each) => gibibytes(each?.memory) ?? 0)),
    );
  });

  test.each(names)("counts the lasting volumes of %s", (name) => {
    const claims = recorded[name].claims.filter((claim) => !/vtbackup|vbsc/.test(claim.name));
    expect(sum(resourcesOf(name).map((resource) => claimedGigabytes({ spec: specOf(resource) })))).toBe(
      sum(claims.map(({ storage }) => gibibytes(storage) ?? 0)),
    );
  });
});

describe("Kafka", () => {
  test("the stack accepts the versions that Strimzi runs", () => {
    expect(supportedKafkaVersions).toEqual(recorded.strimzi.kafka?.versions);
  });

  test.each([
    ["applied", true],
    ["shrunk", false],
    ["notExpandable", false],
  ] as const)("after a change of volumes that Strimzi reports as %s, the update is done: %s", (report, isDone) => {
    const { urn = "", props = {} } = plan.resources.find(({ type }) => type.endsWith(":Kafka")) ?? {};
    const status = { observedGeneration: 2, conditions: recorded.strimzi.kafka?.conditions[report] };
    const live = { ...props, metadata: { ...recordAt(props, "metadata"), generation: 2 }, status };
    const [ready, path] = JSON.parse(String(recordAt(props, "metadata.annotations")["pulumi.com/waitFor"])) as string[];
    expect(ready).toBe("condition=Ready");
    expect(listAt(status, "conditions")).toContainEqual({ type: "Ready", status: "True" });
    expect(isMet(parseExpectation(String(path).replace("jsonpath=", "")), live)).toBe(isDone);
    // Only confirmed volumes limit the next update.
    expect(brokerVolumes(StoredState.of({ [urn]: live }), "events")).toEqual(
      isDone ? { namespace: "kafka", gibibytes: 20 } : undefined,
    );
  });
});
