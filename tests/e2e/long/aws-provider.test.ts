import { join } from "node:path";
import * as aws from "@pulumi/aws";
import { AccessLevel, Cluster, EventArchive, ImageRepositories, RdsPostgres } from "../../../components";
import { type PlannedResource, planProgram } from "../../../cli/plan/plan";
import { projectRoot } from "../../../cli/shared/paths";
import { mapFields, type Properties, withoutMarks } from "../../../cli/shared/properties";
import { readStackFile } from "../../../cli/plan/stack-file";
import { awsTable } from "../../../cli/plan/tables/aws";
import { mockResource } from "../../../cli/plan/tables/mocks";
import { checkResource, diffResource, typeOf } from "../../../cli/plan/tables/resource";
import { AwsProvider } from "../../harness/terraform/aws-provider";
import { planned, plannedFile } from "../../stacks/planned";
import { shardedPlan } from "../../stacks/sharded-production";
import { changed, leavesOf } from "../../upgrades/changed-inputs";
import { twoRegionsPlan } from "../../components/connected/two-regions";

// The real terraform-provider-aws validates and plans. It creates nothing.

jest.setTimeout(600_000);

const settings = { region: "us-east-1" };
let provider: AwsProvider;
let resources: (PlannedResource & { inputs: Properties })[];

/** With the name that Pulumi makes up, unless it has a prefix for one. */
function withInputs(resource: PlannedResource) {
  const { type: token, name } = resource;
  const news = mapFields(resource.props, withoutMarks);
  const request = { token, name, olds: undefined, news, settings, randomSeed: Buffer.from(name) };
  const { inputs } = checkResource(awsTable, request);
  if (inputs.namePrefix !== undefined) delete inputs.name;
  return { ...resource, inputs };
}

async function whatNoSampleHas() {
  const access = [{ principalArn: "arn:aws:iam::123456789012:role/a", level: AccessLevel.View, namespaces: ["a"] }];
  const privateSubnetIds = ["subnet-1", "subnet-2"];
  new Cluster("a", { ...settings, privateSubnetIds, access, apiSources: ["10.9.0.0/24"] });
  new EventArchive("b", {});
  new ImageRepositories("e", { prefix: "e", repositories: ["web"], pullAccounts: ["210987654321"], keepImages: 5 });
  const placement = { ...settings, cidrBlock: "10.0.0.0/16", vpcId: "vpc-1", subnetIds: privateSubnetIds };
  new RdsPostgres("d", { identifier: "d-postgres", placement, alarmTopicArn: "arn:aws:sns:us-east-1:123456789012:a" });
  new RdsPostgres("g", { identifier: "g-postgres", placement, gibibytes: 400, version: 18, minorVersion: 6 });
  const file = { contentType: "text/html", cacheControl: "no-cache", metadata: { uploader: "a" } };
  new aws.s3.BucketObjectv2("f", { bucket: "assets", key: "index.html", ...file });
  new aws.sqs.Queue("c", {
    delaySeconds: 1,
    messageRetentionSeconds: 600,
    visibilityTimeoutSeconds: 60,
    sqsManagedSseEnabled: true,
  });
}

beforeAll(async () => {
  const plans = [
    await planned("prod-us-east", {}, false),
    await planned("prod-eu-west", {}, false),
    await shardedPlan("prod-sharded-us-east"),
    await plannedFile("dev", readStackFile(join(projectRoot, "templates/region"), "dev"), false),
    await twoRegionsPlan("prod-us-east"),
    await twoRegionsPlan("prod-eu-west"),
    await planProgram(whatNoSampleHas, "test", { config: {}, secrets: [] }, false),
  ];
  resources = plans.flatMap((plan) => plan.resources.filter(({ type }) => type.startsWith("aws:")).map(withInputs));
  provider = await AwsProvider.start(settings.region);
});

afterAll(() => provider?.stop());

test("the stacks have every type of the tables", () => {
  const types = new Set(resources.map(({ type }) => type));
  // RDS makes this one itself.
  const missing = ["aws:rds/clusterSnapshot:ClusterSnapshot"];
  expect(Object.keys(awsTable.types).filter((type) => !types.has(type))).toEqual(missing);
});

test("the provider has no error and no warning for any resource", async () => {
  const found: string[] = [];
  for (const { type, name, inputs } of resources) {
    found.push(...(await provider.validate(type, inputs)).map((problem) => `${type} ${name}: ${problem}`));
  }
  expect(found).toEqual([]);
});

test("it refuses a wrong value and an input that it doesn't have", async () => {
  expect(await provider.validate("aws:ec2/vpc:Vpc", { cidrBlock: "10.0.0.1/16", colour: "red" })).toEqual([
    "there is no input colour",
    expect.stringContaining("10.0.0.1/16"),
  ]);
});

/** Keeps the form of ARNs, addresses and JSON, which the provider parses. */
function otherText(text: string): string {
  // The provider ignores unknown keys in ECR's lifecycle policy.
  const takesId = text.startsWith("{") && !text.includes("rulePriority");
  if (takesId) return JSON.stringify({ ...(JSON.parse(text) as object), Id: "other" });
  return /\d/.test(text) ? text.replace(/\d(?=\D*$)/, (digit) => String((Number(digit) + 1) % 10)) : `${text}x`;
}

/** The provider refuses a change of only one of these inputs. */
const fixed = [
  "eks/cluster computeConfig.enabled",
  "eks/cluster kubernetesNetworkConfig.elasticLoadBalancing.enabled",
  "eks/cluster storageConfig.blockStorage.enabled",
  "elasticache/serverlessCache cacheUsageLimits.dataStorage.unit",
  "kinesis/firehoseDeliveryStream destination",
  "s3/bucketLifecycleConfiguration rules.transitions.storageClass",
];

test("a change of an input replaces the resource if the tables say so, and only then", async () => {
  const [ours, theirs]: [Properties, Properties] = [{}, {}];
  const unsettled: string[] = [];
  for (const { type: token, name, inputs } of resources) {
    const { id, outputs } = mockResource(token, name, inputs);
    const state = await provider.stateOf(token, inputs, { ...mapFields(outputs, withoutMarks), id });
    if ((await provider.replaces(token, state, inputs)) !== undefined) unsettled.push(`${token} ${name}`);
    for (const path of leavesOf(inputs)) {
      const input = `${token.split(":")[1]} ${path.filter((step) => typeof step === "string").join(".")}`;
      if (input in ours || fixed.includes(input)) continue;
      const news = changed(inputs, path, otherText) as Properties;
      ours[input] = diffResource(typeOf(awsTable, token), name, inputs, news, []).replaces.length > 0;
      theirs[input] = await provider.replaces(token, state, news).catch((error: Error) => error.message);
    }
  }
  console.log(`${resources.length} resources, ${Object.keys(ours).length} inputs`);
  // Otherwise a difference needn't come from the change.
  expect(unsettled).toEqual([]);
  expect(ours).toEqual(theirs);
});

test.each([
  ["3.7.x", true],
  ["3.6.0", true],
  ["3.10.x", false],
])("Kafka %s after 3.8.x replaces the MSK cluster: %s", async (kafkaVersion, isReplaced) => {
  const { type: token, name, inputs } = resources.find(({ type }) => type === "aws:msk/cluster:Cluster")!;
  const [olds, news] = [
    { ...inputs, kafkaVersion: "3.8.x" },
    { ...inputs, kafkaVersion },
  ];
  const { id, outputs } = mockResource(token, name, olds);
  const state = await provider.stateOf(token, olds, { ...mapFields(outputs, withoutMarks), id });
  expect(await provider.replaces(token, state, news)).toBe(isReplaced);
  expect(diffResource(typeOf(awsTable, token), name, olds, news, []).replaces.length > 0).toBe(isReplaced);
});

test("an RDS instance stays as it is after autoscaling past 400 GiB, and if it was created with that size", async () => {
  const token = "aws:rds/instance:Instance";
  const running = { allocatedStorage: 440, iops: 12_000, storageThroughput: 500 };
  const inputsOf = (name: string) => resources.find((each) => each.name === name)!.inputs;
  const grown = { ...inputsOf("d-instance"), allocatedStorage: 200, maxAllocatedStorage: 800 };
  for (const inputs of [grown, inputsOf("g-instance")]) {
    const { id, outputs } = mockResource(token, "instance", inputs);
    const state = await provider.stateOf(token, { ...inputs, ...running }, { ...mapFields(outputs, withoutMarks), id });
    expect(await provider.replaces(token, state, inputs)).toBeUndefined();
  }
});
