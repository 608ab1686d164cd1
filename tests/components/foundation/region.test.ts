import * as pulumi from "@pulumi/pulumi";
import * as fc from "fast-check";
import {
  AccessLevel,
  AccountGuards,
  AlarmTopic,
  Backups,
  Budget,
  Cluster,
  DataClass,
  DataKeys,
  EventArchive,
  Network,
  PodRole,
  VpcEndpoints,
} from "../../../components";
import { planProgram } from "../../../cli/plan/plan";

jest.setTimeout(120_000);

const planned = async (program: () => void, isPreview = false) =>
  (await planProgram(async () => program(), "test", { config: {}, secrets: [] }, isPreview)).resources;

const made = async (program: () => void) =>
  Object.fromEntries(
    (await planned(program)).map(({ type, name, props }) => [`${type.split(":").at(-1)} ${name}`, props]),
  );

const keyArn = "arn:aws:kms:us-east-1:123456789012:key/k";
const principal = "arn:aws:iam::123456789012:role/on-call";

test("each zone has its own way out, and data subnets have none", async () => {
  const resources = await made(() => new Network("us-east", { cidrBlock: "10.0.0.0/16", flowLogs: { keyArn } }));
  const namesOf = (type: string) =>
    Object.keys(resources).flatMap((name) => (name.startsWith(`${type} us-east-`) ? [name.split(" us-east-")[1]] : []));
  expect(namesOf("NatGateway").sort()).toEqual(["nat-0", "nat-1", "nat-2"]);
  expect(namesOf("Subnet").sort()).toEqual(
    ["data", "private", "public"].flatMap((kind) => [0, 1, 2].map((zone) => `${kind}-${zone}`)),
  );
  expect(namesOf("Route").sort()).toEqual([
    ...["private-0-default-route", "private-1-default-route", "private-2-default-route", "public-default-route"],
  ]);
  expect(resources["DefaultSecurityGroup us-east-default-security-group"]).toMatchObject({ ingress: [], egress: [] });
  expect(resources["FlowLog us-east-flow-logs-log"]).toMatchObject({ trafficType: "ALL" });
});

test("an account is watched: threats by GuardDuty, calls by a trail whose bucket is closed", async () => {
  const resources = await made(
    () => new AccountGuards("account", { guardDuty: true, trail: { trailName: "prod-account", keyArn } }),
  );
  expect(resources["Trail account-trail"]).toMatchObject({
    ...{ isMultiRegionTrail: true, enableLogFileValidation: true, kmsKeyId: keyArn },
  });
  expect(resources["BucketPublicAccessBlock account-trail-public-access"]).toMatchObject({ blockPublicPolicy: true });
  expect(Object.keys(resources).filter((name) => name.startsWith("DetectorFeature "))).toHaveLength(3);
});

test("backups are locked, and it is an alarm when none was made", async () => {
  const resources = await made(() => new Backups("backups", { vaultName: "prod", keyArn, tags: { stack: "prod" } }));
  expect(resources["Vault backups-vault"]).toMatchObject({ name: "prod", kmsKeyArn: keyArn });
  expect(resources).toHaveProperty(["VaultLockConfiguration backups-lock"]);
  expect(resources["MetricAlarm backups-missing"]).toMatchObject({ treatMissingData: "breaching" });
});

test.each([
  [{ protectData: false, forceDestroy: true }, true],
  [{ protectData: false }, false],
  [{ forceDestroy: true }, false],
])("with %j, whether backups, the trail and the archive are emptied first is %s", async (deletion, isEmptied) => {
  const resources = await planned(() => {
    new Backups("backups", { vaultName: "prod", keyArn, tags: { stack: "prod" }, ...deletion });
    new AccountGuards("account", { trail: { trailName: "prod-account", keyArn }, ...deletion });
    new EventArchive("archive", deletion);
  });
  const stores = resources.filter(({ type }) => /:(Bucket|Vault)$/.test(type));
  expect(stores.map(({ props }) => props.forceDestroy === true)).toEqual(Array(3).fill(isEmptied));
});

test("roles with long names fit into IAM's 64 characters, differ, and keep their former URNs", async () => {
  const names = ["one", "two"].map((end) => `${"payment-authorization-".repeat(3)}${end}`);
  const statements = [{ actions: ["s3:GetObject"], resources: ["*"] }];
  const resources = await planned(() => {
    for (const name of names) new PodRole(name, { clusterName: "a", namespace: "a", serviceAccount: name, statements });
  });
  const roles = resources.filter(({ type }) => type === "aws:iam/role:Role");
  expect([...new Set(roles.map(({ name }) => `test-${name}-1a2b3c4`))].map(({ length }) => length)).toEqual([64, 64]);
  const former = roles.flatMap(({ formerUrns }) => formerUrns.map((urn) => urn.split("::").at(-1)));
  expect(former.sort()).toEqual(names.map((name) => `${name}-role`));
});

test("the cluster's log group is there before it, under the name that EKS writes to, and the principal has its scope", async () => {
  const access = [
    { principalArn: principal, level: AccessLevel.View, namespaces: ["shop"] },
    { principalArn: "arn:aws:iam::123456789012:role/admin", level: AccessLevel.Admin },
    { principalArn: "arn:aws:iam::123456789012:role/drift", level: AccessLevel.ViewAll },
  ];
  const resources = await made(
    () =>
      new Cluster("eu-west", {
        region: "eu-west-1",
        privateSubnetIds: ["subnet-1", "subnet-2"],
        access,
        apiSources: ["sg-0a1b2c3d", "10.9.0.0/24"],
        logs: { keyArn },
      }),
  );
  expect(resources["LogGroup eu-west-logs"]).toMatchObject({
    ...{ name: "/aws/eks/eu-west/cluster", retentionInDays: 90, kmsKeyId: keyArn },
  });
  expect(resources["Cluster eu-west-cluster"]).toMatchObject({
    ...{ name: "eu-west", deletionProtection: true, zonalShiftConfig: { enabled: true } },
  });
  const rule = { ipProtocol: "tcp", fromPort: 443, toPort: 443 };
  expect(resources["SecurityGroupIngressRule eu-west-api-sg-0a1b2c3d"]).toMatchObject({
    ...{ ...rule, referencedSecurityGroupId: "sg-0a1b2c3d", securityGroupId: expect.stringMatching(/^sg-/) },
  });
  expect(resources["SecurityGroupIngressRule eu-west-api-10.9.0.0-24"]).toMatchObject({
    ...{ ...rule, cidrIpv4: "10.9.0.0/24" },
  });
  const scope = (role: string) => resources[`AccessPolicyAssociation eu-west-access-role-${role}`];
  expect(scope("on-call")).toMatchObject({ accessScope: { type: "namespace", namespaces: ["shop"] } });
  expect(scope("admin")).toMatchObject({
    ...{ policyArn: "arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy" },
    accessScope: { type: "cluster" },
  });
  // It alone of those that only read has Secrets, custom resources and what is in no namespace.
  expect(scope("drift")).toMatchObject({
    ...{ policyArn: "arn:aws:eks::aws:cluster-access-policy/AmazonEKSAdminViewPolicy" },
    accessScope: { type: "cluster" },
  });
});

test("only the internal key lets CloudWatch Logs in, for this account and region alone", async () => {
  const resources = await made(() => new DataKeys("keys", { aliasPrefix: "prod" }));
  const sids = (dataClass: string): unknown[] => {
    const { Statement } = JSON.parse(String(resources[`Key keys-${dataClass}`]?.policy)) as {
      Statement: { Sid: string }[];
    };
    return Statement.map(({ Sid }) => Sid);
  };
  expect(sids("internal")).toEqual(["AccountByIam", "LogGroups"]);
  expect(sids("confidential")).toEqual(["AccountByIam"]);
  expect(sids("payment")).toEqual(["AccountByIam"]);
  expect(String(resources["Key keys-internal"]?.policy)).toContain("arn:aws:logs:us-east-1:123456789012:log-group:*");
  expect(resources["Alias keys-payment-alias"]).toMatchObject({ name: "alias/prod/payment" });
});

test("a budget counts what has any of its tags", async () => {
  const resources = await made(
    () =>
      new Budget("budget", {
        ...{ budgetName: "prod", monthlyUsd: 100, emails: ["a@b.example"] },
        tags: { "user:stack": "prod", "aws:eks:cluster-name": "prod-us-east" },
      }),
  );
  expect(resources["Budget budget-budget"]).toMatchObject({
    metrics: "UnblendedCost",
    filterExpression: {
      ors: [
        { tags: { key: "user:stack", values: ["prod"] } },
        { tags: { key: "aws:eks:cluster-name", values: ["prod-us-east"] } },
      ],
    },
  });
});

test("EventBridge may tell the topic, and use its key, without a condition: with one its events would be lost", async () => {
  const resources = await made(() => new AlarmTopic("alarms", { topicName: "alarms", emails: ["a@b.example"] }));
  for (const place of ["Key alarms-key", "TopicPolicy alarms-policy"]) {
    const { Statement } = JSON.parse(String(resources[place]?.policy)) as { Statement: Record<string, unknown>[] };
    expect(Statement.find(({ Sid }) => Sid === "Events")).not.toHaveProperty("Condition");
    expect(Statement.find(({ Sid }) => Sid === "Alarms")).toMatchObject({
      Condition: { StringEquals: { "aws:SourceAccount": "123456789012" } },
    });
  }
});

test("without interfaces S3's gateway alone is left", async () => {
  const resources = await made(
    () =>
      new VpcEndpoints("few", {
        vpcId: "vpc-1",
        cidrBlock: "10.0.0.0/16",
        subnetIds: [],
        routeTableIds: ["rtb-1"],
        interfaces: [],
      }),
  );
  expect(Object.keys(resources).filter((name) => name.startsWith("VpcEndpoint "))).toEqual(["VpcEndpoint few-s3"]);
  expect(Object.keys(resources).filter((name) => name.startsWith("SecurityGroup"))).toEqual([]);
});

describe("all that is wrong is said together", () => {
  beforeAll(() =>
    pulumi.runtime.setMocks({ newResource: ({ name, inputs }) => ({ id: name, state: inputs }), call: () => ({}) }),
  );

  test.each<[string, () => unknown, RegExp]>([
    [
      "a cluster",
      () =>
        new Cluster("wrong", {
          ...{ region: "us-east-1", privateSubnetIds: [], clusterName: "a b", kubernetesVersion: "latest" },
          access: [
            { principalArn: "everybody", level: AccessLevel.Admin, namespaces: [] },
            { principalArn: principal, level: AccessLevel.View },
            { principalArn: principal, level: AccessLevel.Admin },
          ],
          apiSources: ["0.0.0.0/0", "10.9.0.0/24", "10.9.0.0/24"],
          logs: { retentionDays: 91 },
        }),
      /clusterName.*kubernetesVersion.*access\[0\]\.principalArn.*access\[0\]\.namespaces.*access\[2\]\.principalArn: is that of access\[1\].*apiSources\[0\].*apiSources\[2\].*logs\.retentionDays/,
    ],
    [
      "a network",
      () => new Network("wrong", { cidrBlock: "10.0.0.0/8", flowLogs: { retentionDays: 2 } }),
      /cidrBlock.*flowLogs\.retentionDays/,
    ],
    [
      "endpoints",
      () =>
        new VpcEndpoints("wrong", {
          vpcId: "v",
          cidrBlock: "c",
          subnetIds: [],
          routeTableIds: [],
          interfaces: ["s3", "A", "kms", "kms"],
        }),
      /interfaces\[0\].*interfaces\[1\].*interfaces\[3\].*subnetIds/,
    ],
    [
      "keys",
      () =>
        new DataKeys("wrong", {
          aliasPrefix: "aws",
          classes: [DataClass.Public, DataClass.Public],
          users: { payment: [] },
          rotationDays: 1,
        }),
      /classes.*users\.payment.*aliasPrefix.*rotationDays/,
    ],
    [
      "backups",
      () =>
        new Backups("wrong", {
          vaultName: "x",
          keyArn,
          tags: {},
          resources: [],
          retentionDays: 8,
          lockDays: 9,
          hour: 24,
          copy: { vaultArn: "", retentionDays: 1 },
        }),
      /vaultName.*tags.*resources.*lockDays.*from 1 to 8.*hour.*copy\.retentionDays/,
    ],
    [
      "a budget",
      () => new Budget("wrong", { budgetName: "a:b", monthlyUsd: 0.5, tags: { stack: "x" } }),
      /budgetName.*monthlyUsd.*tags\.stack.*emails/,
    ],
    ["a topic", () => new AlarmTopic("wrong", { topicName: "a b", emails: ["nobody"] }), /topicName.*emails\[0\]/],
    [
      "a trail",
      () => new AccountGuards("wrong", { trail: { trailName: "-", keyArn, retentionDays: 30 } }),
      /trail\.trailName.*trail\.retentionDays/,
    ],
  ])("%s", (_, make, reasons) => {
    expect(make).toThrow(reasons);
  });

  test("no lock is longer than what it locks, whatever the days", () => {
    const make = (retentionDays: number, lockDays: number) =>
      new Backups(`b-${retentionDays}-${lockDays}`, {
        vaultName: "daily",
        keyArn,
        tags: { a: "b" },
        retentionDays,
        lockDays,
      });
    fc.assert(
      fc.property(fc.integer({ min: 7, max: 3650 }), fc.integer({ min: 1, max: 4000 }), (retentionDays, lockDays) => {
        if (lockDays <= retentionDays) expect(() => make(retentionDays, lockDays)).not.toThrow();
        else expect(() => make(retentionDays, lockDays)).toThrow("lockDays");
      }),
      { numRuns: 20 },
    );
  });
});
