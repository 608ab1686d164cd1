import { withBaseline } from "../../../policies/baseline";
import { check, type Report } from "../../../policies/check";
import { Charts } from "../../../policies/helm";
import { stackIn } from "../../../policies/pack/input";
import { evaluate, type PackConfig, type ResourceUnderTest } from "../../../policies/rules";
import { one } from "../defects";
import { testBroken } from "../reports";
import { changedStack, goodStack, replicated } from "../workload-samples";

const policy = "checked-workloads";
const release = one("kubernetes:helm.sh/v3:Release", "blog", { chart: "blog" });
const deployment = replicated("apps/v1:Deployment");
const terms = { reason: "its vendor tests it", expires: "2999-01-01" };

const mandatory = (settings: object = {}): PackConfig => ({
  all: "disabled",
  pack: { enforceVersion: "0.5.0" },
  "minimum-replicas": "advisory",
  "health-probes": "advisory",
  "bulkhead-limits": "advisory",
  [policy]: { enforcementLevel: "mandatory", ...settings },
});

const reportOf = (stack: ResourceUnderTest[], config: PackConfig): Report => check(stackIn(stack), config);

test.each<[config: PackConfig, level: string]>([
  [{ pack: { enforceVersion: "0.5.0" } }, "advisory"],
  [{ pack: { enforceVersion: "0.6.0" } }, "mandatory"],
  [{ all: "mandatory" }, "advisory"],
  [{ all: "mandatory", pack: { enforceVersion: "0.4.0" } }, "advisory"],
  [{ all: "mandatory", pack: { enforceVersion: "0.5.0" } }, "mandatory"],
])("with %j a release that isn't rendered is one %s violation", (config, level) => {
  expect(reportOf([release], config)).toMatchObject({ passed: level === "advisory", violations: [{ policy, level }] });
});

test.each(["docker:index/service:Service", "eks:index:Cluster", "kubernetes:helm.sh/v3:Chart"])(
  "%s, which the pack doesn't see into, fails",
  (type) => {
    expect(evaluate([one(type, "app", {})], mandatory())).toMatchObject([{ policy, path: "workload" }]);
  },
);

test.each(["kubernetes:helm.sh/v4:Chart", "eks:index:Cluster"])(
  "the fix for a %s without children is --policy-pack, and no exemption",
  (type) => {
    const [violation] = evaluate([one(type, "app", {})], mandatory());
    expect(violation?.fix).toMatch(/^run Pulumi with --policy-pack/);
  },
);

test("a workload with one cell that isn't checked fails for that cell, with its cause", () => {
  const service = one("aws:lightsail/containerService:ContainerService", "app", { scale: 2 });
  const { workloads, violations } = reportOf([service], mandatory());
  expect(violations).toMatchObject([
    { path: "health", message: expect.stringContaining(`(${workloads[0]?.health.note})`) },
  ]);
});

test("a checked workload and an opened release pass", () => {
  expect(evaluate([...goodStack(deployment), { ...release, isOpened: true }], mandatory())).toEqual([]);
});

test("a cell whose policy is disabled passes", () => {
  expect(evaluate(goodStack(deployment), { ...mandatory(), "health-probes": "disabled" })).toEqual([]);
});

test("an unknown spec fails only with unknownValues", () => {
  const stack = changedStack(deployment, ["spec", "04da6b54-80e4-46f7-96ec-b56ff0331ba9"]);
  expect(evaluate(stack, mandatory())).toEqual([]);
  expect(evaluate(stack, mandatory({ unknownValues: true }))).toMatchObject([{ policy, level: "mandatory" }]);
});

test.each(["04da6b54-80e4-46f7-96ec-b56ff0331ba9", "[secret]"])(
  "a release with the value %s fails only with unknownValues",
  (host) => {
    const charts = new Charts({ enforceVersion: "latest", helm: { render: true } }, () => []);
    const { inputs } = charts.addTo(stackIn([{ ...release, props: { chart: "blog", values: { host } } }]));
    expect(evaluate(inputs, mandatory())).toEqual([]);
    expect(evaluate(inputs, mandatory({ unknownValues: true }))).toMatchObject([{ policy, level: "mandatory" }]);
  },
);

test("a release of the platform's operators fails only with platform", () => {
  const operator = { ...release, urn: release.urn.replace(release.type, `omega:index:Operators$${release.type}`) };
  expect(evaluate([operator], mandatory())).toEqual([]);
  expect(evaluate([operator], mandatory({ platform: true }))).toMatchObject([{ policy }]);
});

test.each(["gcp:container/nodePool:NodePool", "aws:ec2/instance:Instance"])("%s fails only with machines", (type) => {
  const stack = [one(type, "app", { tags: { "omega-policies/single-replica": "a bastion" } })];
  expect(evaluate(stack, mandatory())).toEqual([]);
  expect(reportOf(stack, mandatory()).workloads).toMatchObject([{ health: { status: "not checked" } }]);
  expect(evaluate(stack, mandatory({ machines: true }))).toMatchObject([{ policy, level: "mandatory" }]);
});

test("an exemption lets a release pass until its last day, and its row still says not checked", () => {
  const exemptUntil = (expires: string): Report =>
    reportOf([release], mandatory({ exemptions: [{ resource: "blog", ...terms, expires }] }));
  expect(exemptUntil("2999-01-01")).toMatchObject({ passed: true, workloads: [{ health: { status: "not checked" } }] });
  expect(exemptUntil("2001-01-01").passed).toBe(false);
});

test("a baseline exempts a release whatever the cause, but no further release", () => {
  const baseline = withBaseline(mandatory(), evaluate([release], mandatory()), terms);
  const stack = [{ ...release, whyUnopened: "no such chart" }, one(release.type, "wiki", { chart: "wiki" })];
  expect(evaluate(stack, baseline)).toMatchObject([{ resource: "wiki" }]);
});

testBroken([
  [
    "checked-workloads",
    "a release that isn't rendered",
    [one("kubernetes:helm.sh/v3:Release", "blog", { chart: "blog" })],
  ],
]);

test.each([
  ["0.5.0", "advisory"],
  ["0.6.0", "mandatory"],
])("with enforceVersion %s an unread custom resource that runs pods is %s", (enforceVersion, level) => {
  const broker = one("kubernetes:rabbitmq.com/v1beta1:RabbitmqCluster", "broker", { spec: { replicas: 3 } });
  expect(reportOf([broker], { all: "mandatory", pack: { enforceVersion } }).violations).toMatchObject([
    { policy, level },
  ]);
});
