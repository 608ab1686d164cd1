import * as omega from "../../../components";
import { type Mark, ofDeletion, sample } from "./sample";

const tags = { owner: "shop" };
const keyArn = "arn:aws:kms:us-east-1:111122223333:key/0123abcd";
const roleArn = "arn:aws:iam::111122223333:role/team";
const vpcId = "vpc-0123456789abcdef0";
const subnetIds = ["subnet-0123456789abcdef0", "subnet-0123456789abcdef1", "subnet-0123456789abcdef2"];
const groupId = "sg-0123456789abcdef0";
export const alarmTopicArn = "arn:aws:sns:us-east-1:111122223333:alarms";
export const logs = (mark: Mark) => ({ retentionDays: mark(14), keyArn: mark(keyArn) });
export const placement = (mark: Mark) => ({
  region: mark("us-east-1"),
  cidrBlock: mark("10.0.0.0/16"),
  vpcId: mark(vpcId),
  subnetIds: mark(subnetIds),
  clusterName: mark("shop"),
});

export const awsSamples = [
  sample(omega.Network, (mark) => ({ cidrBlock: "10.0.0.0/16", flowLogs: logs(mark), tags }), {
    interfaceEndpoints: [],
  }),
  sample(omega.FlowLogs, () => ({ vpcId, tags, retentionDays: 14, keyArn }), {}),
  sample(
    omega.VpcEndpoints,
    () => ({ vpcId, cidrBlock: "10.0.0.0/16", subnetIds, routeTableIds: ["rtb-0123456789abcdef0"], tags }),
    { interfaces: [] },
  ),
  sample(
    omega.Cluster,
    (mark) => ({
      ...{ clusterName: "shop", region: "us-east-1", kubernetesVersion: "1.35", extendedSupport: true },
      ...{ privateSubnetIds: subnetIds, deletionProtection: false, logs: logs(mark), tags },
    }),
    {
      access: [{ principalArn: roleArn, level: omega.AccessLevel.Admin }],
      apiSources: [groupId],
      dedicated: { services: ["payment"], vpcId },
    },
  ),
  sample(
    omega.AutoModeDefaults,
    (mark) => ({ volumeTags: { owner: mark("shop") }, nodePools: [{ name: "arm", cpuLimit: mark(8) }] }),
    { nodePools: [] },
  ),
  sample(
    omega.DedicatedNodes,
    () => ({
      service: "payment",
      cpuLimit: 8,
      roleName: "nodes",
      subnetIds,
      clusterGroupId: groupId,
      ownGroupId: groupId,
    }),
    {},
  ),
  sample(
    omega.PodRole,
    (mark) => ({
      ...{ clusterName: "shop", namespace: "shop", serviceAccount: "api" },
      policyArns: ["arn:aws:iam::111122223333:policy/uploads"],
      hosts: [mark("sts.us-east-1.amazonaws.com")],
      statements: [
        mark({ actions: ["s3:GetObject"], resources: ["arn:aws:s3:::uploads/*"] }),
        { actions: [mark("sqs:SendMessage")], resources: mark(["arn:aws:sqs:us-east-1:111122223333:mails"]) },
      ],
    }),
    { statements: [], policyArns: [] },
  ),
  sample(
    omega.TeamSpace,
    (mark) => ({
      ...{ team: "ordering", namespace: "shop-ordering", labels: tags, hasDedicatedNodes: true, restricted: true },
      quota: { cpu: mark("20"), memory: "40Gi", pods: mark(100) },
      routes: [{ path: "/orders", hosts: [mark("api.example.com")], except: [] }],
      bulkheads: [omega.Bulkhead.Standard],
      canaries: true,
      retainOnDelete: true,
      access: { clusterName: mark("shop"), roleArn: mark(roleArn) },
      imageRegistry: { server: "registry.example.com", username: "shop", password: "pull" },
    }),
    { access: undefined, retainOnDelete: false },
  ),
  sample(
    omega.DataKeys,
    () => ({ aliasPrefix: "shop", users: { internal: [omega.KeyUser.Trail] }, rotationDays: 90, tags }),
    {
      classes: [omega.DataClass.Internal],
      protectData: false,
    },
  ),
  sample(
    omega.Backups,
    (mark) => ({
      ...{ vaultName: "shop", keyArn, tags, retentionDays: 14, lockDays: 3, hour: 1, alarmTopicArn },
      resources: [mark("arn:aws:rds:*:*:db:*")],
      copy: { vaultArn: mark("arn:aws:backup:eu-west-1:111122223333:backup-vault:shop"), retentionDays: mark(7) },
    }),
    { protectData: false, forceDestroy: ofDeletion },
  ),
  sample(
    omega.Budget,
    (mark) => ({
      budgetName: "shop",
      monthlyUsd: 100,
      tags: { "user:owner": mark("shop") },
      emails: [mark("costs@example.com")],
      topicArns: [alarmTopicArn],
    }),
    {},
  ),
  sample(
    omega.ImageRepositories,
    (mark) => ({ prefix: "shop", repositories: ["web"], pullAccounts: [mark("111122223333")], keepImages: 10 }),
    { repositories: ["worker"], pullAccounts: [], protectData: false, forceDestroy: ofDeletion },
  ),
  sample(omega.AlarmTopic, () => ({ topicName: "shop", emails: ["alarms@example.com"] }), {
    emails: ["other@example.com"],
  }),
  sample(
    omega.AccountGuards,
    (mark) => ({ trail: { trailName: mark("shop"), keyArn: mark(keyArn), retentionDays: mark(100) } }),
    {
      guardDuty: true,
      trail: undefined,
      protectData: false,
      forceDestroy: ofDeletion,
    },
  ),
  sample(
    omega.AuroraCluster,
    (mark) => ({
      ...{ clusterName: "shop", placement: placement(mark), globalName: "shop", isPrimary: true, alarmTopicArn },
      ...{ failoverOrder: ["eu-west"], size: omega.Size.Medium, retentionDays: 7, engineVersion: "16.8" },
      ...{ recovery: { pointSeconds: 300, timeSeconds: 3600 }, connectionBudget: 500, night: { place: 1 } },
      ...{ logs: logs(mark), clientGroupId: groupId, replicaRegions: ["eu-west-1"] },
    }),
    {
      isPrimary: false,
      ownsGlobal: false,
      writeForwarding: false,
      instances: 4,
      protectData: false,
      forceDestroy: ofDeletion,
    },
    () => ({ isPrimary: false, sourceRegion: "eu-west-1" }),
    () => ({ writeForwarding: false, instanceClass: "db.r8g.4xlarge" }),
    () => ({ isPrimary: false, writeForwarding: false, ownerClusterName: "shop-first" }),
  ),
  sample(
    omega.RdsPostgres,
    (mark) => ({
      ...{
        identifier: "shop",
        placement: placement(mark),
        size: omega.Size.Medium,
        instanceClass: "db.m7g.large",
        alarmTopicArn,
      },
      ...{
        gibibytes: 400,
        minorVersion: 10,
        night: { place: 1 },
        logs: logs(mark),
        highAvailability: true,
        version: 16,
        retentionDays: 7,
      },
    }),
    { protectData: false, forceDestroy: ofDeletion },
  ),
];
