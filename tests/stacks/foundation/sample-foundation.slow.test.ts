import { validate } from "../../../stacks/validation";
import { planned } from "../planned";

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
