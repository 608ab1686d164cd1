import { readStackFile } from "../../../plan/stack-file";
import { projectRoot } from "../../../plan/shared/paths";
import { validate } from "../../../stacks/validation";
import { planned } from "../planned";

const { config: prod } = readStackFile(projectRoot, "prod");
const regions = prod["omega:regions"] as Record<string, unknown>[];
const ids = (kind: string) => ["a", "b", "c"].map((digit) => `${kind}-${digit.repeat(8)}`);
const network = { vpcId: "vpc-0a1b2c3d", privateSubnetIds: ids("subnet"), dataSubnetIds: ids("subnet") };

const minimal = {
  scope: "region",
  environment: "prod",
  region: "us-east",
  cluster: { source: "eks" },
  regions: [
    { name: "us-east", aws: "us-east-1", cidrBlock: "10.0.0.0/16" },
    { name: "eu-west", aws: "eu-west-1", cidrBlock: "10.1.0.0/16" },
  ],
};
const errorsOf = (change: Record<string, unknown>) =>
  validate({ ...minimal, ...change }, []).errors.map(({ path, reason }) => `${path}: ${reason}`);

test("a region in a VPC that is there makes none, and its cluster and stores are in its subnets", async () => {
  const { resources } = await planned("prod-us-east", {
    "omega:regions": regions.map((region) => (region.name === "us-east" ? { ...region, network } : region)),
  });
  const ofType = (type: string) => resources.filter((resource) => resource.type === type);
  for (const type of ["aws:ec2/vpc:Vpc", "aws:ec2/subnet:Subnet", "aws:ec2/flowLog:FlowLog"]) {
    expect(ofType(type)).toEqual([]);
  }
  expect(ofType("aws:eks/cluster:Cluster")[0]?.props).toMatchObject({
    ...{ name: "prod-us-east", vpcConfig: { subnetIds: network.privateSubnetIds } },
  });
  expect(ofType("aws:elasticache/serverlessCache:ServerlessCache")[0]?.props.subnetIds).toEqual(network.dataSubnetIds);
});

test("the trail is made by one region's stack alone, and copies go where the configuration says", async () => {
  const [here, there] = [await planned("prod-us-east"), await planned("prod-eu-west")];
  const trails = ({ resources }: typeof here) => resources.filter(({ type }) => type === "aws:cloudtrail/trail:Trail");
  expect([trails(here).length, trails(there).length]).toEqual([1, 0]);
  const plan = here.resources.find(({ type }) => type === "aws:backup/plan:Plan");
  expect(JSON.stringify(plan?.props)).toContain("arn:aws:backup:eu-west-1:123456789012:backup-vault:prod-eu-west");
  const provider = here.resources.find(({ type }) => type === "pulumi:providers:aws");
  expect(JSON.stringify(provider?.props)).toContain("omega-platform:cost-center");
});

test("vaults take each daily backup and each copy, and after years hold no more than after two months", async () => {
  const [here, there] = [await planned("prod-us-east"), await planned("prod-eu-west")];
  const propsOf = ({ resources }: typeof here, type: string) => resources.find((one) => one.type === type)?.props;
  const shortest = (region: typeof here) =>
    Number(propsOf(region, "aws:backup/vaultLockConfiguration:VaultLockConfiguration")?.minRetentionDays);
  const [rule] = propsOf(here, "aws:backup/plan:Plan")?.rules as BackupRule[];
  const copies = (rule?.copyActions ?? []).map(({ lifecycle }) => lifecycle.deleteAfter);
  expect(copies).toHaveLength(1);
  expect(rule?.lifecycle.deleteAfter).toBeGreaterThanOrEqual(shortest(here));
  expect(Math.min(...copies)).toBeGreaterThanOrEqual(shortest(there));
  const heldOn = (day: number, days: number) =>
    Array.from({ length: day }, (_, made) => made + days).filter((end) => end > day).length;
  for (const days of [rule?.lifecycle.deleteAfter ?? 0, ...copies]) {
    expect(heldOn(3 * 365, days)).toBe(heldOn(60, days));
  }
});

interface BackupRule {
  lifecycle: { deleteAfter: number };
  copyActions?: { lifecycle: { deleteAfter: number } }[];
}

test("every bucket of a region ends old versions and broken uploads", async () => {
  const { resources } = await planned("prod-us-east");
  const ofType = (type: string) => resources.filter((one) => one.type === type);
  const lifecycles = ofType("aws:s3/bucketLifecycleConfiguration:BucketLifecycleConfiguration");
  expect(lifecycles).toHaveLength(ofType("aws:s3/bucket:Bucket").length);
  for (const { props } of lifecycles) {
    expect(props.rules).toContainEqual(
      expect.objectContaining({
        ...{ status: "Enabled", filter: {} },
        noncurrentVersionExpiration: { noncurrentDays: expect.any(Number) },
        abortIncompleteMultipartUpload: { daysAfterInitiation: expect.any(Number) },
      }),
    );
  }
});

test("every alarm of a region tells its topic, but those that have one of their own", async () => {
  const own = "arn:aws:sns:us-east-1:123456789012:databases";
  const database = prod["omega:database"] as { aurora: object };
  const { resources } = await planned(
    "prod-us-east",
    { "omega:database": { ...database, aurora: { ...database.aurora, alarmTopics: { "us-east": own } } } },
    false,
  );
  const alarms = resources.filter(({ type }) => type === "aws:cloudwatch/metricAlarm:MetricAlarm");
  const told = (namespace: string) =>
    new Set(alarms.filter(({ props }) => props.namespace === namespace).map(({ props }) => String(props.alarmActions)));
  expect(told("AWS/RDS")).toEqual(new Set([own]));
  expect(told("AWS/Firehose")).toEqual(new Set(["arn:aws:sns:us-east-1:123456789012:prod-us-east-alarms"]));
});

test("databases and brokers keep their logs as the configuration says, by a key; payment's database for a year and more", async () => {
  const { resources } = await planned("prod-us-east", {}, false);
  const groups = resources.filter(({ type }) => type === "aws:cloudwatch/logGroup:LogGroup");
  const days = Object.fromEntries(groups.map(({ name, props }) => [name, props.retentionInDays]));
  expect(days).toEqual({
    ...{ "us-east-logs": 90, "us-east-flow-logs-group": 30, "database-logs": 90, "payment-database-logs": 400 },
    ...{ "events-logs": 90, "event-archive-logs": 90 },
  });
  const keyOf = (group: string) => groups.find(({ name }) => name === group)?.props.kmsKeyId;
  expect(groups.filter(({ name }) => keyOf(name) === undefined)).toEqual([]);
  // Its statements may have cards in them.
  expect(keyOf("payment-database-logs")).not.toBe(keyOf("database-logs"));
});

test("volumes that claims make have the tag by which backups find them", async () => {
  const { resources } = await planned("prod-us-east", {}, false);
  const propsOf = (type: string) => resources.find((each) => each.type === type)?.props;
  const { conditions } = propsOf("aws:backup/selection:Selection") as {
    conditions: { stringEquals: { key: string; value: string }[] }[];
  };
  const wanted = conditions[0]?.stringEquals.map(({ key, value }) => `${key.replace("aws:ResourceTag/", "")}=${value}`);
  const { parameters } = propsOf("kubernetes:storage.k8s.io/v1:StorageClass") as { parameters: object };
  expect(wanted).toEqual(["omega-platform:stack=prod-us-east"]);
  expect(Object.values(parameters)).toEqual(expect.arrayContaining(wanted ?? []));
});

test.each<[string, Record<string, unknown>, string[]]>([
  [
    "without eks",
    { cluster: { source: "existing" }, foundation: {}, regions: [{ name: "us-east", network, clusterName: "one" }] },
    [
      "regions[0].network: must be left out: it is for cluster.source eks",
      "regions[0].clusterName: must be left out: it is for cluster.source eks",
      "foundation: must be left out: it is for cluster.source eks",
    ],
  ],
  [
    "parts that don't go together",
    {
      foundation: {
        dataKeys: ["internal"],
        backups: { retentionDays: 7, lockDays: 8, copies: { "us-east": "us-east", mars: "eu-west" } },
        trail: { region: "mars" },
      },
      cost: { owner: "platform", costCenter: "shop", monthlyBudgetUsd: 10 },
    },
    [
      "cost.notificationEmail: is missing: monthlyBudgetUsd needs an address for its mails",
      "foundation.dataKeys: must contain confidential, which encrypts backups, trail",
      "foundation.backups.lockDays: must be at most retentionDays, 7",
      "foundation.backups.copies.us-east: must be another region",
      "foundation.backups.copies.mars: must be one of the regions: us-east, eu-west",
      "foundation.trail.region: must be one of the regions: us-east, eu-west",
    ],
  ],
  [
    "two entries for one principal",
    {
      foundation: {
        access: ["admin", "view"].map((level) => ({ principalArn: "arn:aws:iam::123456789012:role/a", level })),
      },
    },
    ["foundation.access[1].principalArn: is that of foundation.access[0]"],
  ],
])("%s is refused, all of it together", (_, change, expected) => {
  expect(errorsOf(change)).toEqual(expected);
});
