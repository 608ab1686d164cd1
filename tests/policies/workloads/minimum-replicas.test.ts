import { check, type Report } from "../../../policies/check";
import { stackIn } from "../../../policies/pack/input";
import type { ResourceUnderTest } from "../../../policies/rules";
import { changed, fixesOf, places, type Stack, tables, unknown } from "../cases";
import { one } from "../defects";
import { mutant, resource, without } from "../fixture";
import { type Disconnected, testDisconnected, testWeakened } from "../reports";
import { stored } from "../stored";
import { changedStack, replicated } from "../workload-samples";

const deployment = replicated("apps/v1:Deployment");

function reportOf(content: object, enforceVersion = "latest"): Report {
  return check(stackIn(content), { all: "disabled", "minimum-replicas": "mandatory", pack: { enforceVersion } });
}

const withReplicas = (replicas: number | undefined): ResourceUnderTest[] =>
  changedStack(deployment, ["spec.replicas", replicas]);

/** The export of a Deployment with one number in its inputs, and another in its outputs. */
function exportOf(declared: number | undefined, running: number, ignoreChanges: string[] = []): object {
  const [outputs] = withReplicas(running).map((each) => stored(each).props);
  const resources = withReplicas(declared).map(({ props, ...rest }) => ({
    ...rest,
    inputs: props,
    outputs,
    ignoreChanges,
  }));
  return { deployment: { resources } };
}

test("a dropped spec.replicas fails while the outputs still have 2, and only advises before 0.5.0", () => {
  expect(reportOf(exportOf(undefined, 2))).toMatchObject({
    passed: false,
    workloads: [{ replicas: { status: "failed" } }],
    violations: [{ path: "spec.replicas", level: "mandatory" }],
  });
  expect(reportOf(exportOf(undefined, 2), "0.4.0")).toMatchObject({
    passed: true,
    violations: [{ level: "advisory" }],
  });
});

test.each([undefined, 1])("spec.replicas %s with one running pod is one violation, as since 0.1.0", (declared) => {
  expect(reportOf(exportOf(declared, 1), "0.1.0").violations).toMatchObject([{ level: "mandatory" }]);
});

test.each([
  [5, "not checked"],
  [1, "failed"],
])("an ignored spec.replicas with %i running pods is %s", (running, status) => {
  expect(reportOf(exportOf(1, running, ["spec.replicas"]))).toMatchObject({
    passed: status !== "failed",
    workloads: [{ replicas: { status } }],
  });
});

test("an autoscaler in one cluster doesn't excuse the same Deployment in another", () => {
  const autoscaler = resource("autoscaling/v2:HorizontalPodAutoscaler", "app", {
    scaleTargetRef: { name: "app" },
    minReplicas: 2,
  });
  const inCluster = (provider: string, objects: ResourceUnderTest[]): object[] =>
    objects.map((each) => ({ ...each, name: provider, urn: `${each.urn}-${provider}`, provider }));
  const stack = [
    ...inCluster("east", [...withReplicas(undefined), autoscaler]),
    ...inCluster("west", withReplicas(undefined)),
  ];
  expect(reportOf(stack)).toMatchObject({
    workloads: [
      { name: "west", replicas: { status: "failed" } },
      { name: "east", replicas: { status: "passed" } },
    ],
    violations: [{ resource: "west", since: "0.5.0" }],
  });
});

test("the fix for a scaling target names the service that can have the exception", () => {
  const service = one("aws:ecs/service:Service", "orders", { name: "orders", cluster: "shop", launchType: "FARGATE" });
  const target = one("aws:appautoscaling/target:Target", "scale", {
    serviceNamespace: "ecs",
    resourceId: "service/shop/orders",
    minCapacity: 1,
    maxCapacity: 4000,
  });
  const config = { all: "disabled", "minimum-replicas": "mandatory", "bulkhead-limits": "mandatory" } as const;
  expect(check(stackIn([service, target]), config).violations.map(({ fix }) => fix)).toEqual([
    expect.stringContaining("if something else limits it, say why in orders's tag omega-policies/unbounded"),
    expect.stringContaining("if it must not have more, say why in orders's tag omega-policies/single-replica"),
  ]);
});

const replicas = tables("minimum-replicas");

const ecsService = (more: object = {}): ResourceUnderTest =>
  one("aws:ecs/service:Service", "orders", { name: "orders", desiredCount: 1, taskDefinition: "orders", ...more });
const target = (resourceId: string, more: object = {}): ResourceUnderTest =>
  one("aws:appautoscaling/target:Target", "scaling", { resourceId, minCapacity: 5, maxCapacity: 4000, ...more });
const oneTask = "Service/orders desiredCount";
const blue = { cluster: "arn:aws:ecs:eu-west-1:111122223333:cluster/blue" };
const ofTable = [ecsService(), target("table/orders", { serviceNamespace: "dynamodb" })];

replicas.catches("one task beside the scaling target of a table with its name", ofTable, oneTask);
replicas.catches(
  "one task beside the target of a namesake in another cluster",
  [ecsService(), target("service/blue/orders")],
  oneTask,
);
replicas.catches(
  "one task beside the target of a namesake in another region",
  [ecsService({ region: "eu-west-1" }), target("service/default/orders", { region: "us-east-1" })],
  oneTask,
);
replicas.accepts("an ECS service with a target in the default cluster", [
  ecsService(),
  target("service/default/orders"),
]);
replicas.accepts("an ECS service with a target in its cluster", [ecsService(blue), target("service/blue/orders")]);
replicas.accepts("an ECS service whose target's id comes from it", [
  ecsService({ cluster: unknown }),
  { ...target(unknown), propertyDependencies: { resourceId: [ecsService().urn] } },
]);

test("the 4,000 units of a table aren't the instances of an ECS service with its name", () => {
  expect(places("bulkhead-limits", ofTable)).toEqual([]);
});

test("an ECS service in an unknown cluster isn't checked by a target that may be a namesake's", () => {
  const stack = [ecsService({ cluster: unknown }), target("service/blue/orders")];
  const resources = stack.map(({ props, ...rest }) => ({ ...rest, inputs: props, outputs: props }));
  expect(reportOf({ deployment: { resources } }).workloads).toMatchObject([{ replicas: { status: "not checked" } }]);
});

const scaledAs = (scaleTargetRef: object): Stack => [
  ...withReplicas(undefined),
  resource("autoscaling/v2:HorizontalPodAutoscaler", "app", {
    scaleTargetRef: { name: "app", ...scaleTargetRef },
    minReplicas: 2,
  }),
];
const ofRollout = scaledAs({ apiVersion: "argoproj.io/v1alpha1", kind: "Rollout" });
replicas.accepts("a Deployment whose Rollout is in another stack", ofRollout);
replicas.catches(
  "a Deployment beside the autoscaler of a Rollout with its name and other pods",
  [...ofRollout, resource("argoproj.io/v1alpha1:Rollout", "app", { template: {} })],
  "Deployment/app spec.replicas",
);
replicas.finds(
  "a Deployment beside the autoscaler of a custom kind with its name",
  scaledAs({ apiVersion: "example.com/v1", kind: "Deployment" }),
  "Deployment/app spec.replicas",
);

const settings = [
  { namespace: "aws:autoscaling:scheduledaction", name: "MinSize", value: "4" },
  { namespace: "aws:autoscaling:asg", name: "MinSize", value: "1" },
];
replicas.catches(
  "a Beanstalk environment with one instance, and four in a scheduled action",
  [one("aws:elasticbeanstalk/environment:Environment", "web", { settings })],
  "Environment/web settings[1].value",
);

const manual = (count: string): Stack => {
  const annotations = { "run.googleapis.com/scalingMode": "manual", "run.googleapis.com/manualInstanceCount": count };
  return [one("gcp:cloudrun/service:Service", "web", { metadata: { annotations } })];
};
const manualCount = 'Service/web metadata.annotations["run.googleapis.com/manualInstanceCount"]';
replicas.accepts("three manual instances in Cloud Run's first API", manual("3"));
replicas.catches("one manual instance in Cloud Run's first API", manual("1"), manualCount);

test("manual instances in Cloud Run's first API are a bulkhead up to maxInstances", () => {
  expect(places("bulkhead-limits", manual("3"))).toEqual([]);
  expect(places("bulkhead-limits", manual("501"))).toEqual([manualCount]);
});

const onRequest = (template: object): Stack => [one("gcp:cloudrunv2/service:Service", "web", { template })];
const fewestInstances = "Service/web template.scaling.minInstanceCount";
replicas.accepts("a Cloud Run service without a minimum", onRequest({ containers: [{}] }));
replicas.accepts("a Cloud Run service with a minimum of 0", onRequest({ scaling: { minInstanceCount: 0 } }));
replicas.catches(
  "a Cloud Run service with a minimum of 1",
  onRequest({ scaling: { minInstanceCount: 1 } }),
  fewestInstances,
);
replicas.catches(
  "a Cloud Run service that works between requests and has no minimum",
  onRequest({ containers: [{ resources: { cpuIdle: false } }] }),
  fewestInstances,
);
replicas.catches(
  "a service of Cloud Run's first API that works between requests and has no minimum",
  [
    one("gcp:cloudrun/service:Service", "web", {
      template: { metadata: { annotations: { "run.googleapis.com/cpu-throttling": "false" } } },
    }),
  ],
  'Service/web template.metadata.annotations["autoscaling.knative.dev/minScale"]',
);
replicas.catches(
  "a Cloud Run worker pool without a minimum",
  [one("gcp:cloudrunv2/workerPool:WorkerPool", "mailer", { scaling: { scalingMode: "AUTOMATIC" } })],
  "WorkerPool/mailer scaling.minInstanceCount",
);

function withTask(volume: object, readOnly = false): Stack {
  const containerDefinitions = JSON.stringify([
    { image: "git:1.2", mountPoints: [{ sourceVolume: "data", readOnly }] },
  ]);
  const volumes = [{ name: "data", ...volume }];
  return [
    ecsService(),
    one("aws:ecs/taskDefinition:TaskDefinition", "task", { family: "orders", containerDefinitions, volumes }),
  ];
}
const efs = { efsVolumeConfiguration: { fileSystemId: "fs-1" } };
const cloudRun = (volume: object): Stack => [
  one("gcp:cloudrunv2/service:Service", "web", { scaling: { minInstanceCount: 1 }, template: { volumes: [volume] } }),
];
const containerApp = (storageType: string): Stack => [
  one("azure-native:app:ContainerApp", "web", { template: { volumes: [{ storageType }] } }),
];
const withVolume = (volume: object): Stack =>
  changed([["Deployment/app", "spec.template.spec.volumes", [volume]]], withReplicas(1));

test.each([
  ["an ECS task that writes to EFS", withTask(efs)],
  ["an ECS task that writes to its instance", withTask({ hostPath: "/srv" })],
  ["an ECS task with an EBS volume", withTask({ configureAtLaunch: true })],
  ["a Cloud Run service with NFS", cloudRun({ nfs: { server: "10.0.0.2", path: "/data" } })],
  ["a Container App with Azure Files", containerApp("AzureFile")],
  ["a Deployment with a node's directory", withVolume({ hostPath: { path: "/srv" } })],
  [
    "a Knative Service with a claim",
    [
      one("kubernetes:serving.knative.dev/v1:Service", "web", {
        spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: "data" } }] } } },
      }),
    ],
  ],
])("the fix for %s warns of a second replica", (_, stack) => {
  expect(fixesOf("minimum-replicas", stack)).toEqual([expect.stringMatching(/^don't just add a replica/)]);
});

test.each([
  ["an ECS task that only reads EFS", withTask(efs, true)],
  ["an ECS task with a scratch volume", withTask({ hostPath: "", configureAtLaunch: false })],
  ["a Cloud Run service that only reads a bucket", cloudRun({ gcs: { bucket: "models", readOnly: true } })],
  ["a Container App with an empty directory", containerApp("EmptyDir")],
  ["a Deployment with a node's socket", withVolume({ hostPath: { path: "/var/run/docker.sock" } })],
])("the fix for %s asks for a second replica", (_, stack) => {
  expect(fixesOf("minimum-replicas", stack)).toEqual([expect.stringMatching(/^set .* to 2 or more/)]);
});

test("the fix for an ECS service whose task is in another stack names its data", () => {
  expect(fixesOf("minimum-replicas", [ecsService()])).toEqual([expect.stringMatching(/^unless its tasks hold data/)]);
});

testWeakened([
  ["minimum-replicas", "HorizontalPodAutoscaler/catalog", "spec.minReplicas", undefined, 1],
  ["minimum-replicas", "ScaledObject/worker", "spec.minReplicaCount", undefined, 0, 1],
  ["minimum-replicas", "StatefulSet/orders", "spec.replicas", undefined, 0, 1],
  // The autoscaler of the same stack is no excuse: each update would set the number back.
  ["minimum-replicas", "Deployment/catalog", "spec.replicas", 0, 1],
]);

testDisconnected([
  [
    "no autoscaler",
    "minimum-replicas",
    without("HorizontalPodAutoscaler/catalog"),
    ["Deployment/catalog", "spec.replicas"],
  ],
  ...(["spec.scaleTargetRef.name", "metadata.namespace", "spec.scaleTargetRef.kind"] as const).map(
    (path): Disconnected => [
      `an autoscaler with another ${path}`,
      "minimum-replicas",
      mutant("HorizontalPodAutoscaler/catalog", path, "other"),
      ["Deployment/catalog", "spec.replicas"],
    ],
  ),
]);

test("the fix for one ZooKeeper doesn't claim that a second would harm its data", () => {
  const template = { spec: { containers: [{ name: "main", image: "bitnami/zookeeper:3.7.1" }] } };
  const stack = [one("kubernetes:apps/v1:StatefulSet", "keeper", { spec: { replicas: 1, template } })];
  expect(fixesOf("minimum-replicas", stack)).toEqual([expect.stringContaining("safe only if the program replicates")]);
});
