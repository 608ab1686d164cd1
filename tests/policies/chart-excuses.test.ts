/** What the user of somebody else's chart can't put right is excused, and listed. From 0.6.0 on no promise is: see presets.test.ts. */

import { stringify } from "yaml";
import { check } from "../../policies/check";
import { Outlines } from "../../policies/helm/outlines";
import { stackIn } from "../../policies/pack/input";
import { judge, type PackConfig, type ResourceUnderTest, sumUp } from "../../policies/rules";
import { alone } from "./cases";
import { agent, childOfChart, ofChart } from "./chart-objects";
import { object } from "./reliability-fixture";

/** The object from a template that prints exactly it. With `isSettable`, values may add to its spec. */
function foreign(
  own: ResourceUnderTest,
  { isOperator = false, isNetworkPlugin = false, isSettable = false } = {},
): ResourceUnderTest {
  const kind = own.type.replace(/.*:/, "");
  const props = { kind, ...own.props };
  const text = `${stringify(props)}${isSettable ? "{{ toYaml .Values.all }}" : ""}`;
  const outlines = new Outlines(new Map([["templates/all.yaml", text]])).of("blog/templates/all.yaml", kind);
  return { ...ofChart(own), props, foreignChart: { isOperator, isNetworkPlugin, outlines } };
}

function deployment(spec: object, container: object = {}): ResourceUnderTest {
  const pod = { containers: [{ name: "web", ...container }], volumes: [{ name: "work", emptyDir: {} }] };
  return object("apps/v1:Deployment", "web", { spec: { replicas: 1, template: { spec: pod }, ...spec } });
}

const labels = { app: "web" };

const withPod = (spec: object, replicas = 1): ResourceUnderTest =>
  deployment({ replicas, template: { metadata: { labels }, spec } });

const enforced = (policy: string): PackConfig => ({ ...alone(policy), pack: { enforceVersion: "0.5.0" } });

/** The excuses, and "reported" if a violation remains. */
function resultOf(policy: string, resource: ResourceUnderTest): unknown[] {
  const { verdicts, excused } = judge([resource], enforced(policy));
  return [...new Set([...excused.map(({ excuse }) => excuse), ...verdicts.map(() => "reported")])];
}

const rules = [{ apiGroups: ["*"], resources: ["*"], verbs: ["*"] }];
const role = object("rbac.authorization.k8s.io/v1:ClusterRole", "all", { rules });

test.each([
  ["minimum-replicas", deployment({})],
  ["health-probes", deployment({}, { ports: [{ name: "http" }] })],
  ["limited-volumes", deployment({})],
  ["limited-memory", deployment({})],
  ["hardened-containers", deployment({})],
  ["zone-spread", deployment({ replicas: 2 })],
  ["rolling-updates", deployment({ replicas: 2, strategy: { type: "Recreate" } })],
  ["cronjob-deadlines", object("batch/v1:CronJob", "nightly", { spec: { schedule: "@daily" } })],
  ["disruption-budget", object("policy/v1:PodDisruptionBudget", "web", { spec: { maxUnavailable: 1 } })],
  ["selected-pods", object("networking.k8s.io/v1:NetworkPolicy", "web", { spec: { ingress: [{ from: [] }] } })],
  ["bounded-roles", role],
  ["graceful-shutdown", withPod({ terminationGracePeriodSeconds: 0 })],
  ["sealed-bindings", deployment({}, { env: [{ name: "OPERATOR_SECRET", value: "operator" }] })],
])("%s leaves a field to a chart only if no value can set it, and the chart isn't the project's", (policy, own) => {
  expect(resultOf(policy, foreign(own))).toEqual(["fixed in its chart"]);
  expect(resultOf(policy, foreign(own, { isSettable: true }))).toEqual(["reported"]);
  expect(resultOf(policy, ofChart(own))).toEqual(["reported"]);
});

test.each([
  ["bulkhead-limits", deployment({}), /seem to have no value for this field.*LimitRange/],
  ["cpu-requests", deployment({}), /seem to have no value for this field.*LimitRange/],
  ["disruption-budget", deployment({ replicas: 2 }), /^in the program, or by the values/],
])("%s reports what an object of the program can put right", (policy, own, fix) => {
  expect(judge([foreign(own)], enforced(policy)).verdicts).toMatchObject([{ fix: expect.stringMatching(fix) }]);
});

const hardened = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  runAsNonRoot: true,
  capabilities: { drop: ["ALL"] },
  seccompProfile: { type: "RuntimeDefault" },
};

test.each([
  ["hardened-containers", deployment({}, { securityContext: { ...hardened, readOnlyRootFilesystem: false } })],
  ["hardened-containers", agent("/proc")],
  ["host-access", agent("/proc")],
  ["hardened-containers", withPod({ initContainers: [{ name: "chown", securityContext: { runAsUser: 0 } }] })],
  ["minimum-replicas", withPod({ volumes: [{ name: "files", persistentVolumeClaim: { claimName: "files" } }] })],
  ["minimum-replicas", deployment({ strategy: { type: "Recreate" } })],
  ["rolling-updates", deployment({ strategy: { type: "Recreate" } })],
])("%s accepts what somebody else's chart asks for", (policy, own) => {
  expect(resultOf(policy, foreign(own, { isSettable: true }))).toEqual(["needed by its chart"]);
  for (const each of [own, ofChart(own), childOfChart(own)]) expect(resultOf(policy, each)).toEqual(["reported"]);
});

test("the fix for a child of a Chart names its values and a transform", () => {
  const { verdicts } = judge([childOfChart(deployment({}))], enforced("limited-volumes"));
  expect(verdicts).toMatchObject([
    { fix: expect.stringMatching(/^by the values of its Chart, or else by a transform/) },
  ]);
});

test("the fix names the pod's securityContext if only that has a value", () => {
  const { runAsNonRoot: _user, seccompProfile: _profile, ...ofContainer } = hardened;
  const own = deployment({}, { securityContext: ofContainer });
  const text = stringify({ kind: "Deployment", ...own.props });
  const template = `${text}      securityContext:\n        {{- toYaml .Values.podSecurityContext | nindent 8 }}`;
  const outlines = new Outlines(new Map([["templates/all.yaml", template]])).of(
    "blog/templates/all.yaml",
    "Deployment",
  );
  const resource = { ...ofChart(own), foreignChart: { isOperator: false, isNetworkPlugin: false, outlines } };
  expect(judge([resource], enforced("hardened-containers")).verdicts).toMatchObject([
    { fix: expect.stringMatching(/^change the values .* the pod's own securityContext.* runAsNonRoot: true/) },
  ]);
});

test("a privileged service is reported although it is fixed", () => {
  const own = deployment({}, { securityContext: { ...hardened, privileged: true } });
  expect(resultOf("hardened-containers", foreign(own))).toEqual(["reported"]);
});

test("a driver without probes is only advisory", () => {
  const driver = agent("/var/lib/kubelet/device-plugins");
  expect(judge([ofChart(driver)], enforced("health-probes")).verdicts).toMatchObject([{ level: "advisory" }]);
  expect(resultOf("health-probes", driver)).toEqual(["reported"]);
});

test.each([
  [{ kind: "ServiceAccount", name: "operator" }, true, "needed by its chart"],
  [{ kind: "ServiceAccount", name: "dashboard" }, false, "reported"],
  [{ kind: "Group", name: "system:authenticated" }, true, "reported"],
])("cluster-admin for %j, in a chart with custom resources (%s), is %s", (subject, isOperator, result) => {
  const props = { roleRef: { name: "cluster-admin" }, subjects: [subject] };
  const binding = object("rbac.authorization.k8s.io/v1:ClusterRoleBinding", "admin", props);
  expect(resultOf("bounded-roles", foreign(binding, { isOperator }))).toEqual([result]);
});

test("the table and the summary say what is left to a chart, and the check passes", () => {
  const stack = [foreign(deployment({}))];
  const config = enforced("minimum-replicas");
  expect(check(stackIn(stack), config)).toMatchObject({
    passed: true,
    exempt: [],
    excused: [{ policy: "minimum-replicas", excuse: "fixed in its chart" }],
    workloads: [{ replicas: { status: "exempt", note: "fixed in its chart" } }],
  });
  expect(sumUp(stack, judge(stack, config))).toEqual([
    expect.stringMatching(/^1 violation left to charts: minimum-replicas \(1\)/),
  ]);
});

const listening = (name: string, more: object = {}): object => ({
  containers: [{ name: "web", ports: [{ name }], ...more }],
});
const metrics = listening("metrics");
const probed = (path: string): ResourceUnderTest => {
  const probe = { httpGet: { path, port: "http" } };
  return withPod(listening("http", { readinessProbe: probe, livenessProbe: probe }));
};
const started = (args: string[], ...ports: number[]): ResourceUnderTest =>
  deployment({}, { args, ports: ports.map((containerPort) => ({ name: "http", containerPort })) });
const asUser = (runAsUser: number | undefined): ResourceUnderTest =>
  deployment({}, { securityContext: { ...hardened, runAsNonRoot: undefined, runAsUser } });
const hook = (securityContext: object, pod: object = {}): ResourceUnderTest =>
  object("batch/v1:Job", "setup", {
    metadata: { name: "setup", annotations: { "helm.sh/hook": "pre-install" } },
    spec: { template: { spec: { containers: [{ name: "setup", securityContext }], ...pod } } },
  });
const apart = (when: string): ResourceUnderTest => {
  const rule = { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: labels } };
  const podAntiAffinity = { [`${when}DuringSchedulingIgnoredDuringExecution`]: [{ ...rule, podAffinityTerm: rule }] };
  return withPod({ affinity: { podAntiAffinity } }, 2);
};

test.each([
  ["minimum-replicas", withPod(metrics), withPod(listening("http"))],
  ["minimum-replicas", withPod(metrics), withPod(listening("metrics", { image: "postgres:17" }))],
  ["disruption-budget", withPod(metrics, 2), withPod(listening("http"), 2)],
  ["zone-spread", withPod(metrics, 2), withPod(listening("http"), 2)],
  ["zone-spread", apart("required"), apart("preferred")],
  ["health-probes", probed("/healthz"), probed("/ready")],
  ["health-probes", probed("/metrics"), probed("/ready")],
  ["health-probes", deployment({}), deployment({}, { readinessProbe: { exec: { command: ["check"] } } })],
  ["health-probes", deployment({}), withPod(listening("http"))],
  ["minimum-replicas", withPod(listening("health-check")), withPod(listening("webhook"))],
  ["minimum-replicas", started(["--leader-elect"]), started(["--leader-elect=false"])],
  ["minimum-replicas", started(["--health-probe-bind-address=:8081"], 8081), started(["--leader-elect"], 8081)],
  ["hardened-containers", hook({}), hook({ ...hardened, capabilities: { drop: ["ALL"], add: ["SYS_ADMIN"] } })],
  ["hardened-containers", asUser(101), asUser(undefined)],
])("%s accepts what is usual for a role, only in somebody else's chart (%#)", (policy, usual, other) => {
  expect(resultOf(policy, foreign(usual, { isSettable: true }))).toEqual(["usual for its role"]);
  expect(resultOf(policy, foreign(other, { isSettable: true }))).toEqual(["reported"]);
  expect(resultOf(policy, ofChart(usual))).toEqual(["reported"]);
});

test.each([
  ["host-access", "Deployment", "needed by its chart"],
  ["hardened-containers", "DaemonSet", "needed by its chart"],
  ["hardened-containers", "Deployment", "reported"],
])("for %s, a network plug-in's %s in its node's network is %s", (policy, kind, result) => {
  const spec = { hostNetwork: true, containers: [{ name: "part" }] };
  const part = object(`apps/v1:${kind}`, "part", { spec: { template: { spec } } });
  expect(resultOf(policy, foreign(part, { isNetworkPlugin: true, isSettable: true }))).toEqual([result]);
  expect(resultOf(policy, foreign(part, { isSettable: true }))).toEqual(["reported"]);
});

describe("selected-pods in somebody else's chart", () => {
  const service = (...ports: number[]): ResourceUnderTest =>
    object("core/v1:Service", "web", { spec: { selector: labels, ports: ports.map((port) => ({ port })) } });
  const ingressClass = object("networking.k8s.io/v1:IngressClass", "nginx", {});
  const web = withPod(listening("http"));

  test.each([
    ["a service", 1, [web, service(80, 443)]],
    ["an ingress controller's backend", 1, [web, service(80), ingressClass]],
    ["an ingress controller", 0, [web, service(80, 443), ingressClass]],
    ["a pod without a Service", 0, [web]],
    ["a controller", 0, [withPod(metrics), service(9090)]],
  ])("for %s has %i violations", (_, count, objects) => {
    const stack = objects.map((each) => foreign(each));
    expect(judge(stack, enforced("selected-pods")).verdicts).toHaveLength(count);
  });
});

test("the fix for a blocking budget that no value changes names the other values", () => {
  const spec = { minAvailable: 1, selector: { matchLabels: labels } };
  const stack = [foreign(withPod({})), foreign(object("policy/v1:PodDisruptionBudget", "web", { spec }))];
  expect(judge(stack, enforced("disruption-budget")).verdicts).toMatchObject([
    { fix: expect.stringMatching(/^change the values .*turn its budget off, or run more pods/) },
  ]);
});

test.each([
  object("apps/v1:StatefulSet", "web", { spec: { replicas: 1, template: { spec: {} } } }),
  withPod({ volumes: [{ name: "data", emptyDir: {} }] }),
])("the fix for one replica of a $type warns of local data", (own) => {
  expect(judge([own], enforced("minimum-replicas")).verdicts).toMatchObject([
    { fix: expect.stringMatching(/only if they replicate it or needn't share it/) },
  ]);
});

test("an emptyDir for data doesn't excuse one replica", () => {
  const own = withPod({ volumes: [{ name: "data", emptyDir: {} }] });
  expect(resultOf("minimum-replicas", foreign(own, { isSettable: true }))).toEqual(["reported"]);
});

test.each([
  ["hardened-containers", hook({ ...hardened, privileged: true })],
  ["host-access", hook(hardened, { volumes: [{ name: "node", hostPath: { path: "/proc" } }] })],
])("%s reports a hook that uses its node, unless no value changes that", (policy, own) => {
  expect(resultOf(policy, foreign(own))).toEqual(["fixed in its chart"]);
  expect(resultOf(policy, foreign(own, { isSettable: true }))).toEqual(["reported"]);
});

test.each([
  ["DaemonSet", "needed by its chart"],
  ["Deployment", "reported"],
])("a host process of Windows in a %s is %s", (kind, result) => {
  const securityContext = { windowsOptions: { hostProcess: true } };
  const spec = { os: { name: "windows" }, securityContext, containers: [{ name: "exporter" }] };
  const own = object(`apps/v1:${kind}`, "exporter", { spec: { template: { spec } } });
  expect(resultOf("hardened-containers", foreign(own, { isSettable: true }))).toEqual([result]);
});
