import type { ResourceUnderTest } from "../../policies/rules";
import type { PromiseName } from "../../policies/workload-kinds/kind";
import { addedSamples } from "./cloud-samples";
import { one } from "./defects";
import { mutant } from "./fixture";
import type { Defect, Sample } from "./sample";

const probe = (path: string) => ({ httpGet: { path, port: 8080 } });
const livenessProbe = probe("/live");

export const container = {
  name: "app",
  image: "app:1.0.0",
  resources: { limits: { memory: "256Mi" } },
  startupProbe: livenessProbe,
  readinessProbe: probe("/ready"),
  livenessProbe,
};
const metadata = { name: "app", namespace: "shop" };
const template = { metadata: { labels: { app: "app" } }, spec: { containers: [container] } };

const podDefects = (pod: string): Pick<Sample, "health" | "bulkhead"> => ({
  health: [`${pod}.containers[0].readinessProbe`, undefined],
  bulkhead: [`${pod}.containers[0].resources`, undefined],
});

export const replicated = (type: string): Sample => ({
  type: `kubernetes:${type}`,
  good: { metadata, spec: { replicas: 2, template } },
  replicas: ["spec.replicas", 1],
  ...podDefects("spec.template.spec"),
});

const operated = (type: string, replicas = "replicas"): Sample => ({
  type: `kubernetes:${type}`,
  since: "0.6.0",
  good: { metadata, spec: { [replicas]: 2, resources: container.resources } },
  replicas: [`spec.${replicas}`, 1],
  health: "passed",
  bulkhead: ["spec.resources", undefined],
});

const ending = { replicas: "exempt", health: "exempt" } as const;

function knativeLike(type: string, path: string, min: string, max: string): Sample {
  const annotations = { [`autoscaling.knative.dev/${min}`]: "2", [`autoscaling.knative.dev/${max}`]: "10" };
  const revision = { template: { metadata: { annotations }, spec: { containers: [{ livenessProbe }] } } };
  return {
    type,
    good: path === "template" ? revision : { metadata, spec: revision },
    replicas: [`${path}.metadata.annotations["autoscaling.knative.dev/${min}"]`, undefined],
    health: [`${path}.spec.containers[0].livenessProbe`, undefined],
    bulkhead: [`${path}.metadata.annotations["autoscaling.knative.dev/${max}"]`, "0"],
  };
}

const task = {
  family: "app",
  memory: "512",
  containerDefinitions: JSON.stringify([{ name: "app", healthCheck: { command: ["CMD", "check"] } }]),
};
const taskDefinition = one("aws:ecs/taskDefinition:TaskDefinition", "task", task);
const uncheckedTask: Defect = ["containerDefinitions", '[{ "name": "app" }]', "TaskDefinition/task"];

export const samples: Sample[] = [
  replicated("apps/v1:Deployment"),
  replicated("apps/v1:StatefulSet"),
  replicated("apps/v1:ReplicaSet"),
  replicated("core/v1:ReplicationController"),
  replicated("argoproj.io/v1alpha1:Rollout"),
  { ...replicated("apps/v1:DaemonSet"), good: { metadata, spec: { template } }, replicas: "exempt" },
  { ...replicated("batch/v1:Job"), good: { metadata, spec: { template } }, ...ending },
  {
    type: "kubernetes:batch/v1:CronJob",
    good: { metadata, spec: { jobTemplate: { spec: { template } } } },
    ...podDefects("spec.jobTemplate.spec.template.spec"),
    ...ending,
  },
  {
    type: "kubernetes:core/v1:Pod",
    good: { metadata: { annotations: { "omega-policies/single-replica": "a shell" } }, spec: template.spec },
    replicas: "exempt",
    ...podDefects("spec"),
  },
  knativeLike("kubernetes:serving.knative.dev/v1:Service", "spec.template", "min-scale", "max-scale"),
  knativeLike("kubernetes:serving.knative.dev/v1:Configuration", "spec.template", "minScale", "maxScale"),
  {
    ...knativeLike("gcp:cloudrun/service:Service", "template", "minScale", "maxScale"),
    replicas: ['template.metadata.annotations["autoscaling.knative.dev/minScale"]', "1"],
  },
  {
    type: "gcp:cloudrunv2/service:Service",
    good: {
      scaling: { minInstanceCount: 2 },
      template: { scaling: { minInstanceCount: 0, maxInstanceCount: 10 }, containers: [{ livenessProbe }] },
    },
    replicas: ["scaling.minInstanceCount", 1],
    health: ["template.containers[0].livenessProbe", undefined],
    bulkhead: ["template.scaling", undefined],
  },
  {
    type: "gcp:cloudrunv2/workerPool:WorkerPool",
    good: { scaling: { manualInstanceCount: 2 }, template: { containers: [{ livenessProbe }] } },
    replicas: ["scaling.manualInstanceCount", 1],
    health: ["template.containers[0].livenessProbe", undefined],
    bulkhead: ["scaling", { scalingMode: "AUTOMATIC", minInstanceCount: 2 }],
  },
  {
    type: "gcp:cloudrunv2/job:Job",
    good: { template: { taskCount: 5000, parallelism: 10 } },
    ...ending,
    bulkhead: ["template.parallelism", 0],
  },
  {
    type: "azure-native:app:ContainerApp",
    good: {
      template: { scale: { minReplicas: 2 }, containers: [{ probes: [{ type: "Liveness", ...livenessProbe }] }] },
    },
    replicas: ["template.scale", undefined],
    health: ["template.containers[0].probes[0].type", "Startup"],
    bulkhead: ["template.scale.maxReplicas", 1000],
  },
  {
    type: "azure:containerapp/app:App",
    good: { template: { minReplicas: 2, containers: [{ livenessProbes: [{ port: 8080, transport: "HTTP" }] }] } },
    replicas: ["template.minReplicas", 1],
    health: ["template.containers[0].livenessProbes", []],
    bulkhead: ["template.maxReplicas", 1000],
  },
  {
    type: "azure-native:app:Job",
    good: { configuration: { triggerType: "Event" } },
    ...ending,
    bulkhead: ["configuration.eventTriggerConfig.scale.maxExecutions", 1000],
  },
  {
    type: "azure:containerapp/job:Job",
    good: { eventTriggerConfig: { scales: [{ maxExecutions: 10 }] } },
    ...ending,
    bulkhead: ["eventTriggerConfig.scales[0].maxExecutions", 1000],
  },
  {
    type: "aws:lambda/function:Function",
    good: { reservedConcurrentExecutions: 20, vpcConfig: { subnetIds: ["a", "b"] } },
    replicas: ["vpcConfig.subnetIds", ["a"]],
    health: "exempt",
    bulkhead: ["reservedConcurrentExecutions", -1],
  },
  {
    type: "aws:ecs/service:Service",
    good: { desiredCount: 2, taskDefinition: "app" },
    beside: [taskDefinition],
    replicas: ["desiredCount", 1],
    health: uncheckedTask,
    bulkhead: ["memory", undefined, "TaskDefinition/task"],
  },
  {
    type: "aws:ecs/service:Service",
    good: { name: "app", cluster: "shop", taskDefinition: "app", loadBalancers: [{ containerPort: 8080 }] },
    beside: [
      taskDefinition,
      one("aws:appautoscaling/target:Target", "scale", {
        resourceId: "service/shop/app",
        minCapacity: 2,
        maxCapacity: 8,
      }),
    ],
    replicas: ["minCapacity", 1, "Target/scale"],
    health: "passed",
    bulkhead: ["maxCapacity", 5000, "Target/scale"],
  },
  {
    type: taskDefinition.type,
    good: task,
    replicas: "not checked",
    health: "not checked",
    bulkhead: ["memory", undefined],
  },
  {
    type: "aws:ecs/expressGatewayService:ExpressGatewayService",
    good: { cpu: "256", scalingTargets: [{ minTaskCount: 2, maxTaskCount: 8 }] },
    replicas: ["scalingTargets", undefined],
    health: "passed",
    bulkhead: ["scalingTargets[0].maxTaskCount", 5000],
  },
  {
    type: "aws:apprunner/service:Service",
    good: { autoScalingConfigurationArn: "arn:scale" },
    beside: [
      one("aws:apprunner/autoScalingConfigurationVersion:AutoScalingConfigurationVersion", "scale", {
        arn: "arn:scale",
        minSize: 2,
      }),
    ],
    replicas: ["minSize", undefined, "AutoScalingConfigurationVersion/scale"],
    health: "passed",
    bulkhead: ["maxSize", 1000, "AutoScalingConfigurationVersion/scale"],
  },
  {
    type: "aws:autoscaling/group:Group",
    good: { minSize: 2, maxSize: 8, targetGroupArns: ["arn:web"], healthCheckType: "ELB" },
    replicas: ["minSize", 1],
    health: ["healthCheckType", undefined],
    bulkhead: ["maxSize", 5000],
  },
  {
    type: "aws:eks/nodeGroup:NodeGroup",
    good: { scalingConfig: { minSize: 2, maxSize: 8 } },
    replicas: ["scalingConfig.minSize", 1],
    health: "passed",
    bulkhead: ["scalingConfig.maxSize", 5000],
  },
  {
    type: "aws:ec2/instance:Instance",
    good: { ami: "ami-1", tags: { "omega-policies/single-replica": "a bastion" } },
    replicas: "exempt",
    health: "not checked",
    bulkhead: "passed",
  },
  {
    type: "aws:elasticbeanstalk/environment:Environment",
    good: {
      settings: [
        { name: "MinSize", value: "2" },
        { name: "MaxSize", value: "8" },
        { name: "HealthCheckPath", value: "/health" },
      ],
    },
    replicas: ["settings[0].value", "1"],
    health: "passed",
    bulkhead: ["settings[1].value", "5000"],
  },
  {
    type: "aws:lightsail/containerService:ContainerService",
    good: { scale: 2 },
    replicas: ["scale", 1],
    health: "not checked",
    bulkhead: "passed",
  },
  { type: "aws:batch/jobDefinition:JobDefinition", good: { type: "container" }, ...ending, bulkhead: "passed" },
  ...addedSamples,
  operated("monitoring.coreos.com/v1:Alertmanager"),
  operated("monitoring.coreos.com/v1:Prometheus"),
  operated("monitoring.coreos.com/v1alpha1:PrometheusAgent"),
  operated("monitoring.coreos.com/v1:ThanosRuler"),
  operated("kafka.strimzi.io/v1:KafkaConnect"),
  operated("kafka.strimzi.io/v1:KafkaMirrorMaker2"),
  operated("dragonflydb.io/v1alpha1:Dragonfly"),
  operated("postgresql.cnpg.io/v1:Cluster", "instances"),
];

export function goodStack({ type, good, beside = [], isOutsideProduction }: Sample): ResourceUnderTest[] {
  const workload = one(type, "app", good);
  const urn = isOutsideProduction ? workload.urn.replace(":prod-shop::", ":dev::") : workload.urn;
  return [{ ...workload, urn }, ...beside];
}

export const changedStack = (sample: Sample, [path, value, target]: Defect): ResourceUnderTest[] =>
  mutant(target ?? `${sample.type.split(":").at(-1)}/app`, path, value, goodStack(sample));

export const promiseNames: PromiseName[] = ["replicas", "health", "bulkhead"];

export const workloadDefects = samples.flatMap((sample) =>
  promiseNames.flatMap((promise) => {
    const defect = sample[promise];
    return typeof defect === "string" ? [] : [{ sample, promise, defect }];
  }),
);
