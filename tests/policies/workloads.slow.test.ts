import { withBaseline } from "../../policies/baseline";
import { kindOf } from "../../policies/resources/kubernetes";
import {
  describeWorkloads,
  evaluate,
  judge,
  type PackConfig,
  type ResourceUnderTest,
  workloadsOf,
} from "../../policies/rules";
import { promises } from "../../policies/workload-kinds";
import * as kinds from "../../policies/workload-kinds/kinds";
import { addedSamples } from "./cloud-samples";
import { one } from "./defects";
import { mutant, resource } from "./fixture";
import {
  changedStack,
  container,
  goodStack,
  promiseNames,
  replicated,
  samples,
  workloadDefects,
} from "./workload-samples";

const unknown = "04da6b54-80e4-46f7-96ec-b56ff0331ba9";
const terms = { reason: "there before", expires: "2999-01-01" };

const only = (...policies: string[]): PackConfig => ({
  all: "disabled",
  pack: { enforceVersion: "0.6.0" },
  ...Object.fromEntries(policies.map((policy) => [policy, "mandatory" as const])),
});
const three = only(...promiseNames.map((promise) => promises[promise].policy));

const rowsOf = (stack: ResourceUnderTest[], config = three) => workloadsOf(stack, judge(stack, config), config);

const deployment = replicated("apps/v1:Deployment");
const pod = "spec.template.spec";

test("each kind of workload has a sample", () => {
  const types = Object.values(kinds).flatMap(({ titles }) => Object.keys(titles));
  expect(new Set(samples.map(kindOf))).toEqual(new Set(types.filter((type) => !type.startsWith("extensions:"))));
});

test.each(samples)("a good $type has one row, and no violation", (sample) => {
  const expected = promiseNames.map((promise) => (typeof sample[promise] === "string" ? sample[promise] : "passed"));
  expect(rowsOf(goodStack(sample)).map((row) => promiseNames.map((promise) => row[promise].status))).toEqual([
    expected,
  ]);
  expect(evaluate(goodStack(sample), three)).toEqual([]);
});

describe.each(workloadDefects)("$promise of $sample.type", ({ sample, promise, defect }) => {
  test("fails with one violation, which a baseline exempts", () => {
    const stack = changedStack(sample, defect);
    const found = evaluate(stack, three);
    expect(found).toMatchObject([{ policy: promises[promise].policy, level: "mandatory" }]);
    expect(rowsOf(stack)).toMatchObject([{ [promise]: { status: "failed" } }]);
    expect(rowsOf(stack, withBaseline(three, found, terms))).toMatchObject([{ [promise]: { status: "exempt" } }]);
  });

  test("is enforced from the version that added its kind", () => {
    const enforceVersion = sample.since === undefined ? "0.4.0" : "0.5.0";
    const found = evaluate(changedStack(sample, defect), { ...three, pack: { enforceVersion } });
    expect(found).toMatchObject([
      { level: sample.since !== undefined || addedSamples.includes(sample) ? "advisory" : "mandatory" },
    ]);
  });

  test("isn't checked while the value is unknown", () => {
    const [path, , target] = defect;
    const stack = changedStack(sample, [path, unknown, target]);
    expect(evaluate(stack, three)).toEqual([]);
    expect(rowsOf(stack)).toMatchObject([{ [promise]: { status: "not checked" } }]);
  });
});

test.each([
  one("kubernetes:core/v1:Pod", "app", { spec: { containers: [container] } }),
  one("aws:ec2/instance:Instance", "app", { ami: "ami-1" }),
  one("aws:lambda/function:Function", "app", { runtime: "nodejs22.x" }),
])("a plain $type fails, but only advises until enforceVersion is 0.4.0", (workload) => {
  expect(evaluate([workload], { ...three, pack: { enforceVersion: "0.4.0" } })).toMatchObject([{ level: "mandatory" }]);
  expect(evaluate([workload], { ...three, pack: { enforceVersion: "0.3.0" } })).toMatchObject([{ level: "advisory" }]);
});

test.each([
  ["aws:lambda/function:Function", "bulkhead", { tags: { "omega-policies/unbounded": "its queue limits it" } }],
  ["aws:autoscaling/group:Group", "replicas", { tags: [{ key: "omega-policies/single-replica", value: "a NAT" }] }],
  [
    "gcp:cloudfunctions/function:Function",
    "bulkhead",
    { labels: { "omega-policies_unbounded": "its-queue-limits-it" } },
  ],
  ["aws-native:lambda:Function", "bulkhead", { tags: [{ key: "omega-policies/unbounded", value: "rarely used" }] }],
  ["azure-native:app:ContainerApp", "replicas", { tags: { "omega-policies:single-replica": "rarely used" } }],
  [
    "gcp:cloudrunv2/service:Service",
    "replicas",
    { scaling: { minInstanceCount: 1 }, annotations: { "omega-policies/single-replica": "rarely used" } },
  ],
])("%s is exempt from %s with a reason", (type, promise, props) => {
  expect(rowsOf([one(type, "app", props)])).toMatchObject([{ [promise]: { status: "exempt" } }]);
});

test.each([
  "kubernetes:helm.sh/v3:Release",
  "kubernetes:helm.sh/v4:Chart",
  "kubernetes:argoproj.io/v1alpha1:Application",
  "eks:index:Cluster",
  "docker:index/service:Service",
  "azure-native:web/v20220901:WebApp",
])("%s is listed as not checked", (type) => {
  const unseen = { status: "not checked" };
  expect(rowsOf([one(type, "app", { name: "app" })])).toMatchObject([
    { replicas: unseen, health: unseen, bulkhead: unseen },
  ]);
});

test("a chart whose objects are known has no row of its own", () => {
  const chart = one("kubernetes:helm.sh/v4:Chart", "chart", {});
  const child = {
    ...one(deployment.type, "app", deployment.good),
    urn: chart.urn.replace("::chart", `$${deployment.type}::app`),
  };
  expect(rowsOf([chart, child]).map(({ name }) => name)).toEqual(["app"]);
});

test("a disabled policy passes nothing", () => {
  const [row] = rowsOf(goodStack(deployment), { "health-probes": "disabled" });
  expect(row?.health).toEqual({ status: "not checked", note: "disabled" });
});

test("an ECS service's task definition is found before its ARN is known", () => {
  const task = one("aws:ecs/taskDefinition:TaskDefinition", "task", { memory: "512", containerDefinitions: "[{}]" });
  const service = one("aws:ecs/service:Service", "app", { desiredCount: 2, taskDefinition: unknown });
  const stack = [task, { ...service, propertyDependencies: { taskDefinition: [task.urn] } }];
  expect(evaluate(stack, three)).toMatchObject([{ policy: "health-probes", resource: "app" }]);
});

test("the violations of an autoscaler and a DestinationRule are their workload's", () => {
  const stack = [
    ...goodStack(deployment),
    resource("autoscaling/v2:HorizontalPodAutoscaler", "app", { scaleTargetRef: { name: "app" }, minReplicas: 1 }),
    resource("core/v1:Service", "app", { selector: { app: "app" } }),
    resource("networking.istio.io/v1:DestinationRule", "app", { host: "app" }),
  ];
  expect(describeWorkloads(rowsOf(stack))).toEqual([
    "workload  kind        replicas  health check  bulkhead",
    "app       Deployment  failed    passed        failed",
  ]);
});

test("a long table begins with the failures, and counts the rest", () => {
  const good = ["a", "b"].map((name) => one(deployment.type, name, deployment.good));
  const lines = describeWorkloads(rowsOf([...good, ...changedStack(deployment, ["spec.replicas", 1])]), 1);
  expect(lines.slice(1)).toEqual([expect.stringMatching(/^app .* failed/), "and 2 more workloads: 2 passed"]);
});

describe("noise", () => {
  const bare = changedStack(deployment, [`${pod}.containers`, [{ name: "app", image: "app:1.0.0" }]]);
  const onDisk = mutant(
    "Deployment/app",
    `${pod}.volumes`,
    [{ name: "data", persistentVolumeClaim: { claimName: "data" } }],
    mutant("Deployment/app", "spec.strategy.type", "Recreate", changedStack(deployment, ["spec.replicas", 1])),
  );

  test.each(["hardened-containers", "health-probes"])("%s reports a container once", (policy) => {
    const found = evaluate(bare, only(policy));
    expect(found).toHaveLength(1);
    expect(found[0]?.message).not.toContain("liveness probe may kill");
    expect(evaluate(bare, withBaseline(only(policy), found, terms))).toEqual([]);
  });

  test("a baseline doesn't hide a further field of the same container", () => {
    const config = only("hardened-containers");
    const path = `${pod}.containers[0].securityContext.privileged`;
    const baseline = withBaseline(config, evaluate(bare, config), terms);
    expect(evaluate(mutant("Deployment/app", path, true, bare), baseline)).toMatchObject([{ path }]);
  });

  test.each([
    [
      "hardened-containers",
      bare,
      ["2ef373a050faa6fa", "b285805f1aa8f4f3", "ee54ade9baef56b4", "6dd520ff92068939", "17698e1c6f692184"],
    ],
    ["health-probes", bare, ["fb161c96dbbed182", "fb469c5e3b51761e"]],
    ["minimum-replicas", onDisk, ["d02fae4767a96ecf"]],
  ])("the fingerprints that 0.3.0 wrote for %s still match", (policy, stack, fingerprints) => {
    const exemptions = fingerprints.map((fingerprint) => ({ resource: "app", fingerprint, ...terms }));
    const { verdicts, exempt } = judge(stack, {
      all: "disabled",
      [policy]: { enforcementLevel: "mandatory", exemptions },
    });
    expect(verdicts).toEqual([]);
    expect(exempt).toHaveLength(fingerprints.length);
  });

  test("a database on one disk is told neither to add a replica nor to roll", () => {
    expect(evaluate(onDisk, only("minimum-replicas", "rolling-updates"))).toMatchObject([
      { fix: expect.stringMatching(/^don't just add a replica.*single-replica/) },
    ]);
  });

  test.each(["bulkhead-limits", "cpu-requests", "limited-volumes"])("%s reports a pod once", (policy) => {
    const containers = ["app", "helper"].map((name) => ({ name }));
    const volumes = ["cache", "work"].map((name) => ({ name, emptyDir: {} }));
    const stack = changedStack(deployment, [pod, { containers, volumes }]);
    const found = evaluate(stack, only(policy));
    expect(found).toMatchObject([{ path: pod, parts: [{}, {}] }]);
    expect(evaluate(stack, withBaseline(only(policy), found, terms))).toEqual([]);
  });

  test("an init container's missing memory limit doesn't repeat that of its pod's container", () => {
    const stack = mutant("Deployment/app", `${pod}.initContainers`, [{ name: "setup" }], bare);
    const found = evaluate(stack, { ...only("bulkhead-limits"), "limited-memory": "advisory" });
    expect(found).toMatchObject([{ policy: "bulkhead-limits" }]);
  });

  test.each([
    ["shop/suite:1", 3306, /^don't just add a replica/],
    ["jaegertracing/all-in-one:1", 8080, /^don't just add a replica/],
    ["shop/pgbouncer:1", 5432, /^set spec.replicas/],
  ])("one replica of %s with the port %i has the fix %s", (image, containerPort, fix) => {
    const single = changedStack(deployment, ["spec.replicas", 1]);
    const stack = mutant("Deployment/app", `${pod}.containers`, [{ image, ports: [{ containerPort }] }], single);
    expect(evaluate(stack, only("minimum-replicas"))).toMatchObject([{ fix: expect.stringMatching(fix) }]);
  });

  test("a missing memory limit is reported once, unless limited-memory is mandatory", () => {
    const policiesAt = (level: "advisory" | "mandatory"): string[] =>
      evaluate(bare, { ...only("bulkhead-limits"), "limited-memory": level }).map(({ policy }) => policy);
    expect(policiesAt("advisory")).toEqual(["bulkhead-limits"]);
    expect(policiesAt("mandatory")).toEqual(["bulkhead-limits", "limited-memory"]);
  });
});
