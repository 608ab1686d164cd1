import { AccountGuards, DataClass, DataKeys, KeyUser, Network } from "../../../../../components";
import { planProgram, type PlannedResource } from "../../../../../cli/plan/plan";
import { refusalOf } from "../../../../../cli/rehearsal/providers/refusals";

const trail = "aws:cloudtrail/trail:Trail";
const logGroup = "aws:cloudwatch/logGroup:LogGroup";
let resources: PlannedResource[];

beforeAll(async () => {
  const program = () => {
    const keys = new DataKeys("keys", {
      aliasPrefix: "prod",
      classes: [DataClass.Internal, DataClass.Confidential],
      users: { [DataClass.Internal]: [KeyUser.Logs], [DataClass.Confidential]: [KeyUser.Trail] },
    });
    new Network("us-east", { cidrBlock: "10.0.0.0/16", flowLogs: { keyArn: keys.keyArn(DataClass.Internal) } });
    new AccountGuards("account", { trail: { trailName: "prod", keyArn: keys.keyArn(DataClass.Confidential) } });
    return Promise.resolve();
  };
  ({ resources } = await planProgram(program, "test", { config: {}, secrets: [] }, false));
});

/** What AWS would say to the one resource of a type, beside all others of the program, with the key's policy changed. */
function refusal(type: string, dataClass: DataClass, change: (policy: string) => string): string | undefined {
  const inputs = resources.find((one) => one.type === type)?.props ?? {};
  const policy = resources.find(({ name }) => name === `keys-${dataClass}`)?.props.policy;
  const key = { id: String(inputs.kmsKeyId).split("/").at(-1) ?? "", properties: { policy: change(String(policy)) } };
  return refusalOf(type, { inputs, settings: { region: "us-east-1" } }, (token) =>
    token === "aws:kms/key:Key"
      ? [key]
      : resources.filter((one) => one.type === token).map(({ name, props }) => ({ id: name, properties: props })),
  );
}

test("a trail is refused while its key doesn't let CloudTrail decrypt, for its bucket has a bucket key", () => {
  // As the first release had it.
  const former = (policy: string) => policy.replace('["kms:DescribeKey","kms:Decrypt"]', '"kms:DescribeKey"');
  expect(refusal(trail, DataClass.Confidential, former)).toMatch(
    /^InsufficientEncryptionPolicyException: .* do kms:Decrypt \(https:/,
  );
  expect(refusal(trail, DataClass.Confidential, (policy) => policy)).toBeUndefined();
});

test("a log group is refused while its key lets the logs of another region in", () => {
  const elsewhere = (policy: string) => policy.replace("logs.us-east-1.amazonaws.com", "logs.eu-west-1.amazonaws.com");
  expect(refusal(logGroup, DataClass.Internal, elsewhere)).toContain("logs.us-east-1.amazonaws.com do kms:Encrypt");
  expect(refusal(logGroup, DataClass.Internal, (policy) => policy)).toBeUndefined();
});
