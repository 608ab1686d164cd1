import { definePolicy, type Finding, type Resource } from "../pack/policy";
import { aws, isPublicStatement, namedPrincipals, publicGrants, statementsIn } from "../resources/aws";
import { stores } from "../resources/data-stores";
import { ofKind } from "../resources/kubernetes";
import { asOne } from "../resources/one-cause";
import {
  checkRequirements,
  isLike,
  isOneOf,
  isTrue,
  type Requirement,
  type Requirements,
} from "../resources/requirements";
import { type Answer, at, equal, list, some, textOf, unknown } from "../resources/values";

export const privateBuckets = definePolicy<object>({
  name: "private-buckets",
  family: "aws",
  principle: "Ω6",
  severity: "critical",
  description: "Every S3 bucket has all four public access blocks, and keeps old versions of its files.",
  protects: "files that a wrong policy makes public, and files that are overwritten by mistake",
  fix: "add a BucketPublicAccessBlock with all four settings true, and a BucketVersioning with status Enabled",
  url: "https://docs.aws.amazon.com/AmazonS3/latest/userguide/access-control-block-public-access.html",
  settings: {},
  resource: (resource) => [
    ...asOne("settings", checkRequirements(resource, requirements)),
    ...ofKind([resource], aws.bucketPolicy)
      .filter((policy) => statementsIn(policy, "policy").some(isPublicStatement))
      .map((): Finding => ({
        resource,
        path: "policy",
        reason: "allows everybody",
        fix: namedPrincipals("policy"),
        evidence: publicGrants(resource, "policy"),
      })),
  ],
  stack: (resources) => {
    const blocks = ofKind(resources, aws.bucketPublicAccessBlock);
    const configurations = ofKind(resources, aws.bucketVersioning, aws.bucketVersioningV2);
    // A block for the account applies to all of its buckets.
    const isBlocked = ofKind(resources, aws.accountPublicAccessBlock).length > 0;
    return ofKind(resources, stores.bucket, stores.bucketV2).flatMap((bucket): Finding[] => [
      ...(isBlocked
        ? []
        : checkCompanion(
            bucket,
            blocks,
            "BucketPublicAccessBlock",
            unblockedReason,
            `${publicAccessBlocks.join(", ")}: true`,
          )),
      ...(keepsVersions(bucket) === false
        ? checkCompanion(
            bucket,
            configurations,
            "BucketVersioning",
            overwriteReason,
            "versioningConfiguration.status: Enabled",
          )
        : []),
    ]);
  },
});

/** AWS blocks public access to new buckets by default. */
const unblockedReason = "so only the defaults of AWS and of the account keep its files from becoming public";

const publicReason = "so a policy or an ACL can make files public";

const overwriteReason = "so overwritten files are lost";

const publicAccessBlocks = ["blockPublicAcls", "blockPublicPolicy", "ignorePublicAcls", "restrictPublicBuckets"];

const accessRequirements = publicAccessBlocks.map((path): Requirement => [path, isTrue, publicReason]);

const versioningRequirements: readonly Requirement[] = [
  ["versioningConfiguration.status", isOneOf("Enabled"), overwriteReason],
];

const aclRequirements: readonly Requirement[] = [
  [
    "acl",
    isLike("private", (value) => !/^(public-read(-write)?|authenticated-read)$/.test(textOf(value))),
    "so everybody can read its files",
  ],
];

const requirements: Requirements = {
  [aws.bucketPublicAccessBlock]: accessRequirements,
  [aws.accountPublicAccessBlock]: accessRequirements,
  [aws.bucketVersioning]: versioningRequirements,
  [aws.bucketVersioningV2]: versioningRequirements,
  [aws.bucketAcl]: aclRequirements,
  [aws.bucketAclV2]: aclRequirements,
  [stores.bucket]: aclRequirements,
  [stores.bucketV2]: aclRequirements,
};

function checkCompanion(
  bucket: Resource,
  others: readonly Resource[],
  name: string,
  why: string,
  how: string,
): Finding[] {
  const own = at(bucket.props, "bucket") ?? unknown;
  const has: Answer = some(others.map(({ props }) => equal(at(props, "bucket"), own)));
  const fix = `add a ${name} for this bucket, with ${how}`;
  const reason = `has no ${name}, ${why}`;
  const formerReason = reason.replace(unblockedReason, publicReason);
  return has === false ? [{ resource: bucket, path: "bucket", reason, formerReason, fix }] : [];
}

/** Whether the bucket's own properties turn versioning on. */
function keepsVersions({ props }: Resource): Answer {
  return some([
    equal(at(props, "versioning", "enabled"), true),
    ...list(at(props, "versionings")).map((versioning) => equal(at(versioning, "enabled"), true)),
  ]);
}
