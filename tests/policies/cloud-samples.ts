/** A sample of each kind of workload that version 0.5.0 added. */

import { one } from "./defects";
import type { Sample } from "./sample";

const forEach = (types: string[], sample: Omit<Sample, "type">): Sample[] => types.map((type) => ({ type, ...sample }));

const azure = (module: string, name: string): string =>
  `azure:${module}/${name[0]?.toLowerCase()}${name.slice(1)}:${name}`;

const onRequest = { replicas: "exempt", health: "exempt" } as const;
const withoutService = { replicas: "not checked", health: "not checked" } as const;
const healthCheck = { command: ["CMD", "check"] };
const container = { name: "app", image: "app:1", memory: 512, healthCheck };

const inAws: Sample[] = [
  {
    type: "awsx:ecs:FargateService",
    good: { desiredCount: 2, taskDefinitionArgs: { container } },
    replicas: ["desiredCount", undefined],
    health: ["taskDefinitionArgs.container.healthCheck", undefined],
    bulkhead: "passed",
  },
  {
    type: "awsx:ecs:EC2Service",
    good: { desiredCount: 2, taskDefinitionArgs: { containers: { app: container } } },
    replicas: ["desiredCount", 1],
    health: ["taskDefinitionArgs.containers.app.healthCheck", undefined],
    bulkhead: ["taskDefinitionArgs.containers.app.memory", undefined],
  },
  { type: "awsx:ecs:FargateTaskDefinition", good: { container }, ...withoutService, bulkhead: "passed" },
  {
    type: "awsx:ecs:EC2TaskDefinition",
    good: { container },
    ...withoutService,
    bulkhead: ["container.memory", undefined],
  },
  {
    type: "aws-native:ecs:TaskDefinition",
    good: { containerDefinitions: [container] },
    ...withoutService,
    bulkhead: ["containerDefinitions[0].memory", undefined],
  },
  {
    type: "aws-native:ecs:Service",
    good: { desiredCount: 2, taskDefinition: "app" },
    beside: [one("aws-native:ecs:TaskDefinition", "task", { family: "app", containerDefinitions: [container] })],
    replicas: ["desiredCount", 1],
    health: ["containerDefinitions[0].healthCheck", undefined, "TaskDefinition/task"],
    bulkhead: ["containerDefinitions[0].memory", undefined, "TaskDefinition/task"],
  },
  {
    type: "aws-native:lambda:Function",
    good: { reservedConcurrentExecutions: 20, vpcConfig: { subnetIds: ["a", "b"] } },
    replicas: ["vpcConfig.subnetIds", ["a"]],
    health: "exempt",
    bulkhead: ["reservedConcurrentExecutions", undefined],
  },
  {
    type: "aws-native:autoscaling:AutoScalingGroup",
    good: { minSize: "2", maxSize: "8", loadBalancerNames: ["web"], healthCheckType: "ELB" },
    replicas: ["minSize", "1"],
    health: ["healthCheckType", undefined],
    bulkhead: ["maxSize", "5000"],
  },
];

const functions: Sample[] = [
  {
    type: "gcp:cloudfunctions/function:Function",
    good: { runtime: "nodejs22", maxInstances: 10 },
    ...onRequest,
    bulkhead: ["maxInstances", undefined],
  },
  {
    type: "gcp:cloudfunctionsv2/function:Function",
    good: { serviceConfig: { maxInstanceCount: 10 } },
    ...onRequest,
    bulkhead: ["serviceConfig.maxInstanceCount", undefined],
  },
  ...forEach(
    ["worker:Worker", "workersScript:WorkersScript", "workerScript:WorkerScript"].map(
      (type) => `cloudflare:index/${type}`,
    ),
    { good: { accountId: "shop" }, replicas: "passed", health: "exempt", bulkhead: "passed" },
  ),
];

const machines = forEach(
  [
    "aws-native:ec2:Instance",
    "gcp:compute/instance:Instance",
    "azure-native:compute:VirtualMachine",
    azure("compute", "LinuxVirtualMachine"),
    azure("compute", "WindowsVirtualMachine"),
    "digitalocean:index/droplet:Droplet",
    "alicloud:ecs/instance:Instance",
    "civo:index/instance:Instance",
    "hcloud:index/server:Server",
    "linode:index/instance:Instance",
    "oci:Core/instance:Instance",
    "openstack:compute/instance:Instance",
    "proxmoxve:cloned/vm:Vm",
    "proxmoxve:cloned/vmLegacy:VmLegacy",
    "proxmoxve:index/vm:Vm",
    "proxmoxve:index/vm2Legacy:Vm2Legacy",
    "proxmoxve:index/vmLegacy:VmLegacy",
    "proxmoxve:VM/virtualMachine:VirtualMachine",
    "scaleway:index/instanceServer:InstanceServer",
    "scaleway:instance/server:Server",
    "upcloud:index/server:Server",
    "vsphere:index/virtualMachine:VirtualMachine",
    "vultr:index/instance:Instance",
  ],
  { good: { name: "app" }, isOutsideProduction: true, replicas: "exempt", health: "not checked", bulkhead: "passed" },
);

const groups: Sample[] = [
  {
    type: "gcp:compute/instanceGroupManager:InstanceGroupManager",
    good: { name: "app", targetSize: 2 },
    replicas: ["targetSize", 1],
    health: "passed",
    bulkhead: ["targetSize", 5000],
  },
  {
    type: "gcp:compute/regionInstanceGroupManager:RegionInstanceGroupManager",
    good: { id: "groups/app" },
    beside: [
      one("gcp:compute/regionAutoscaler:RegionAutoscaler", "scale", {
        target: "groups/app",
        autoscalingPolicy: { minReplicas: 2, maxReplicas: 8 },
      }),
    ],
    replicas: ["autoscalingPolicy.minReplicas", 1, "RegionAutoscaler/scale"],
    health: "passed",
    bulkhead: ["autoscalingPolicy.maxReplicas", 5000, "RegionAutoscaler/scale"],
  },
  {
    type: "azure-native:compute:VirtualMachineScaleSet",
    good: { sku: { capacity: 2 } },
    replicas: ["sku.capacity", 1],
    health: "passed",
    bulkhead: ["sku.capacity", 1000],
  },
  ...forEach(
    ["Linux", "Windows", "Orchestrated"].map((system) => azure("compute", `${system}VirtualMachineScaleSet`)),
    {
      good: { name: "app", instances: 2 },
      replicas: ["instances", 1],
      health: "passed",
      bulkhead: ["instances", 1000],
    },
  ),
];

const classicPlan = (skuName: string) =>
  one(azure("appservice", "ServicePlan"), "plan", { id: "plans/shop", skuName, workerCount: 2 });
const planIds = { servicePlanId: "plans/shop" };
const siteConfig = { healthCheckPath: "/health" };

const apps: Sample[] = [
  {
    type: "azure-native:web:WebApp",
    good: { serverFarmId: "plans/shop", siteConfig },
    beside: [one("azure-native:web:AppServicePlan", "plan", { id: "plans/shop", sku: { name: "P1v3", capacity: 2 } })],
    replicas: ["sku.capacity", undefined, "AppServicePlan/plan"],
    health: ["siteConfig.healthCheckPath", undefined],
    bulkhead: ["sku.capacity", 1000, "AppServicePlan/plan"],
  },
  ...forEach(
    ["AppService", "LinuxWebApp", "WindowsWebApp"].map((name) => azure("appservice", name)),
    {
      good: { ...planIds, siteConfig },
      beside: [classicPlan("S1")],
      replicas: ["workerCount", 1, "ServicePlan/plan"],
      health: ["siteConfig.healthCheckPath", undefined],
      bulkhead: "passed",
    },
  ),
  ...forEach(
    ["FunctionApp", "LinuxFunctionApp", "WindowsFunctionApp"].map((name) => azure("appservice", name)),
    {
      good: { ...planIds, siteConfig: { appScaleLimit: 10 } },
      beside: [classicPlan("Y1")],
      ...onRequest,
      bulkhead: ["siteConfig.appScaleLimit", undefined],
    },
  ),
  {
    type: azure("appservice", "AppFlexConsumption"),
    good: { ...planIds, maximumInstanceCount: 40 },
    beside: [classicPlan("FC1")],
    ...onRequest,
    bulkhead: ["maximumInstanceCount", 1000],
  },
  {
    type: "gcp:appengine/standardAppVersion:StandardAppVersion",
    good: { automaticScaling: { standardSchedulerSettings: { maxInstances: 10 } } },
    ...onRequest,
    bulkhead: ["automaticScaling.standardSchedulerSettings.maxInstances", 0],
  },
  {
    type: "gcp:appengine/flexibleAppVersion:FlexibleAppVersion",
    good: { automaticScaling: { coolDownPeriod: "120s" } },
    replicas: ["automaticScaling.minTotalInstances", 1],
    health: "passed",
    bulkhead: ["automaticScaling.maxTotalInstances", 5000],
  },
  {
    type: "digitalocean:index/app:App",
    good: {
      spec: {
        services: [{ instanceCount: 2, healthCheck: { httpPath: "/health" } }],
        workers: [{ autoscaling: { minInstanceCount: 2, maxInstanceCount: 4 }, livenessHealthCheck: { port: 8080 } }],
      },
    },
    replicas: ["spec.services[0].instanceCount", undefined],
    health: ["spec.workers[0].livenessHealthCheck", undefined],
    bulkhead: ["spec.workers[0].autoscaling.maxInstanceCount", 5000],
  },
];

const containers: Sample[] = [
  {
    type: "docker:index/container:Container",
    good: { image: "app:1", memory: 256, healthcheck: { tests: ["CMD", "check"] } },
    isOutsideProduction: true,
    replicas: "exempt",
    health: ["healthcheck.tests", ["NONE"]],
    bulkhead: ["memory", undefined],
  },
  ...forEach(["azure-native:containerinstance:ContainerGroup", azure("containerservice", "Group")], {
    good: { containers: [{ image: "app:1", livenessProbe: { periodSeconds: 5 } }] },
    isOutsideProduction: true,
    replicas: "exempt",
    health: ["containers[0].livenessProbe", undefined],
    bulkhead: "passed",
  }),
];

export const addedSamples: Sample[] = [...inAws, ...functions, ...machines, ...groups, ...apps, ...containers];
