import type { ExistingResources } from "../../../plan/tables/table";
import type { Refusal } from "./refusal";

interface Statement {
  Effect: string;
  Principal: { Service?: string | string[] };
  Action: string | string[];
}

const key = "aws:kms/key:Key";
const bucketEncryption = "aws:s3/bucketServerSideEncryptionConfiguration:BucketServerSideEncryptionConfiguration";

const covers = (pattern: string, action: string): boolean =>
  pattern === action || (pattern.endsWith("*") && action.startsWith(pattern.slice(0, -1)));

/** The actions that a key's policy doesn't let a service do; none for a key that isn't in this cloud. */
function refusedActions(existing: ExistingResources, keyArn: unknown, service: string, actions: string[]): string[] {
  const found = existing(key).find(({ id }) => String(keyArn).endsWith(`:key/${id}`));
  if (found === undefined) return [];
  const { Statement: statements = [] } = JSON.parse(String(found.properties.policy ?? "{}")) as {
    Statement?: Statement[];
  };
  const allowed = statements
    .filter(({ Effect, Principal }) => Effect === "Allow" && [Principal.Service].flat().includes(service))
    .flatMap(({ Action }) => Action);
  return actions.filter((action) => !allowed.some((pattern) => covers(pattern, action)));
}

const hasBucketKey = (existing: ExistingResources, bucket: unknown): boolean =>
  existing(bucketEncryption).some(
    ({ properties }) =>
      properties.bucket === bucket &&
      (properties.rules as { bucketKeyEnabled?: boolean }[]).some(({ bucketKeyEnabled }) => bucketKeyEnabled),
  );

export const keyRefusals: readonly Refusal[] = [
  {
    type: "aws:cloudtrail/trail:Trail",
    source: "https://docs.aws.amazon.com/awscloudtrail/latest/userguide/create-kms-key-policy-for-cloudtrail.html",
    problem: ({ inputs: { kmsKeyId, s3BucketName } }, existing) => {
      const needed = ["kms:GenerateDataKey", "kms:DescribeKey"];
      if (hasBucketKey(existing, s3BucketName)) needed.push("kms:Decrypt");
      const refused = refusedActions(existing, kmsKeyId, "cloudtrail.amazonaws.com", needed);
      if (refused.length === 0) return undefined;
      return `InsufficientEncryptionPolicyException: the key's policy must let CloudTrail do ${refused.join(", ")}`;
    },
  },
  {
    type: "aws:cloudwatch/logGroup:LogGroup",
    source: "https://docs.aws.amazon.com/AmazonCloudWatch/latest/logs/encrypt-log-data-kms.html",
    problem: ({ inputs, settings }, existing) => {
      const service = `logs.${String(inputs.region ?? settings.region)}.amazonaws.com`;
      const needed = ["Encrypt", "Decrypt", "ReEncryptFrom", "GenerateDataKey", "DescribeKey"];
      const refused = refusedActions(
        existing,
        inputs.kmsKeyId,
        service,
        needed.map((action) => `kms:${action}`),
      );
      if (refused.length === 0) return undefined;
      return `AccessDeniedException: the key's policy must let ${service} do ${refused.join(", ")}`;
    },
  },
];
