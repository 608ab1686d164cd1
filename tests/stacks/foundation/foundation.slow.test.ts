import { readStackFile } from "../../../cli/plan/stack-file";
import { projectRoot } from "../../../cli/shared/paths";
import { planned } from "../planned";

const { config: prod } = readStackFile(projectRoot, "prod");
const regions = prod["omega:regions"] as Record<string, unknown>[];
const ids = (kind: string) => ["a", "b", "c"].map((digit) => `${kind}-${digit.repeat(8)}`);
const network = { vpcId: "vpc-0a1b2c3d", privateSubnetIds: ids("subnet"), dataSubnetIds: ids("subnet") };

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
