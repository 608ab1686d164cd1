import { stacksSetting } from "../pack/config";
import { definePolicy, type Finding, isInStacks, type Resource } from "../pack/policy";
import { aws, isPublicStatement, oneOrMore, statementsIn } from "../resources/aws";
import { stores } from "../resources/data-stores";
import { ofKind } from "../resources/kubernetes";
import { replacementWarning } from "../resources/replacements";
import {
  checkRequirements,
  expectation,
  isFilled,
  isKmsKey,
  isNotFalse,
  isSet,
  isTrue,
  type Requirements,
  valuesAt,
} from "../resources/requirements";
import { type Answer, at, equal, not, some, textOf, unknown, type Value } from "../resources/values";

interface StorageConfig {
  stacks: string[];
  requireOwnKeys: boolean;
}

export const encryptedStorage = definePolicy<StorageConfig>({
  name: "encrypted-storage",
  family: "data",
  principle: "Ω6",
  severity: "high",
  description:
    "Every data store in a cloud is encrypted at rest; database clusters, caches, brokers and buckets use your own key.",
  protects: "data that others can read from a disk, a snapshot or a bucket",
  fix: "turn on encryption at rest, with a KMS key",
  url: "https://docs.aws.amazon.com/wellarchitected/latest/security-pillar/protecting-data-at-rest.html",
  settings: {
    stacks: stacksSetting("Stacks whose buckets need their own key even if the stack creates none"),
    requireOwnKeys: {
      type: "boolean",
      default: true,
      description: "Whether your own KMS key is required, instead of the account's default key.",
    },
  },
  resource: (resource, { requireOwnKeys }) => [
    ...checkEncryption(resource, requireOwnKeys),
    // A read replica has the encryption of its source.
    ...ofKind([resource], stores.rdsInstance)
      .filter(({ props }) => isFilled(at(props, "replicateSourceDb")) === false)
      .flatMap((database) =>
        checkStore(database, { [stores.rdsInstance]: [["storageEncrypted", isTrue, unencryptedReason]] }),
      ),
    ...ofKind([resource], stores.storageClass).flatMap(checkClass),
  ],
  // S3 always encrypts, by default with its own key.
  stack: (resources, { requireOwnKeys, stacks }) => {
    const hasKeys = ofKind(resources, aws.kmsKey).length > 0;
    return [
      ...(some(
        ofKind(resources, aws.encryptionByDefault).map(({ props }) => equal(at(props, "enabled") ?? true, true)),
      ) === false
        ? resources.flatMap((resource) => checkStore(resource, diskRequirements))
        : []),
      ...(requireOwnKeys
        ? ofKind(resources, stores.bucket, stores.bucketV2)
            .filter((bucket) => hasKeys || isInStacks(bucket, stacks))
            .filter((bucket) => hasOwnKey(bucket, resources) === false && supportsOwnKey(bucket, resources) === true)
            .map((resource) => ({
              resource,
              path: "bucket",
              reason: `has no BucketServerSideEncryptionConfiguration, ${sharedKeyReason}`,
              formerReason: `has no BucketServerSideEncryptionConfiguration, ${formerKeyReason}`,
              fix: `${keylessBuckets}, so give such a bucket an exemption; for any other, let its readers and writers use a rotated key, and add a BucketServerSideEncryptionConfiguration with sseAlgorithm: aws:kms and that kmsMasterKeyId`,
            }))
        : []),
    ];
  },
});

/** Types whose encryption an update changes without replacing anything. */
const changedInPlace = /^aws:(s3|sqs|kinesis|redshift|ec2\/launchTemplate)/;

const checkStore = (store: Resource, wanted: Requirements): Finding[] =>
  checkRequirements(store, wanted, changedInPlace.test(store.type) ? undefined : replacementWarning);

/** A store without encryption uses no key. Its fix names the key too, because adding that later would replace the store again. */
function checkEncryption(store: Resource, requireOwnKeys: boolean): Finding[] {
  const keys = requireOwnKeys ? ownKeyRequirements : {};
  const unencrypted = checkStore(store, requirements);
  if (unencrypted.length === 0) return checkStore(store, keys);
  const [missingKey] = checkRequirements(store, keys);
  if (missingKey === undefined) return unencrypted;
  return checkRequirements(store, requirements, `${missingKey.fix}; ${replacementWarning}`);
}

const unencryptedReason = "so everybody with access to a disk or a snapshot can read the data";

const sharedKeyReason = "so it uses a key of AWS, which can't be revoked or monitored for only this store";

const formerKeyReason = "so it uses the account's default key, which can't be revoked or monitored for only this store";

/** The provider refuses this type of encryption without a key. */
const isEncryptedStream = expectation(
  (value) => value === "KMS",
  (path) => `set ${path}: KMS, and kmsKeyId to a KMS key or to alias/aws/kinesis`,
);

const keylessBuckets =
  "a bucket for public files, an origin access identity, access logs or a website can't use your key";

/** S3 refuses a key beside the algorithm AES256. */
const isBucketKey = expectation(
  isKmsKey,
  (path) =>
    `${isKmsKey.fix(path)}, and the sseAlgorithm beside it to aws:kms; ` +
    `${keylessBuckets}, so for that remove this resource: S3 then encrypts with its own key`,
);

const requirements: Requirements = {
  [stores.rdsCluster]: [["storageEncrypted", isTrue, unencryptedReason]],
  [stores.elasticacheGroup]: [["atRestEncryptionEnabled", isTrue, unencryptedReason]],
  [stores.docdbCluster]: [["storageEncrypted", isTrue, unencryptedReason]],
  [stores.neptuneCluster]: [["storageEncrypted", isTrue, unencryptedReason]],
  [stores.docdbGlobalCluster]: [["storageEncrypted", isTrue, unencryptedReason]],
  [stores.neptuneGlobalCluster]: [["storageEncrypted", isTrue, unencryptedReason]],
  [stores.redshiftCluster]: [["encrypted", isNotFalse, unencryptedReason]],
  [stores.daxCluster]: [["serverSideEncryption.enabled", isTrue, unencryptedReason]],
  [stores.opensearchDomain]: [["encryptAtRest.enabled", isTrue, unencryptedReason]],
  [stores.elasticsearchDomain]: [["encryptAtRest.enabled", isTrue, unencryptedReason]],
  [stores.efsFileSystem]: [["encrypted", isTrue, unencryptedReason]],
  [stores.kinesisStream]: [["encryptionType", isEncryptedStream, unencryptedReason]],
  [stores.sqsQueue]: [["sqsManagedSseEnabled", isNotFalse, unencryptedReason]],
};

/** Disks of instances. An account can also encrypt them by default. */
const diskRequirements: Requirements = {
  [stores.ebsVolume]: [["encrypted", isTrue, unencryptedReason]],
  [aws.ec2Instance]: [
    ["rootBlockDevice.encrypted", isTrue, unencryptedReason],
    ["ebsBlockDevices[].encrypted", isTrue, unencryptedReason],
  ],
  [aws.launchTemplate]: [["blockDeviceMappings[].ebs.encrypted", isTrue, unencryptedReason]],
};

const encryptionDefault = "applyServerSideEncryptionByDefault";

const ownKeyRequirements: Requirements = {
  [stores.rdsCluster]: [["kmsKeyId", isKmsKey, sharedKeyReason, formerKeyReason]],
  [stores.elasticacheGroup]: [["kmsKeyId", isKmsKey, sharedKeyReason, formerKeyReason]],
  [stores.elasticacheServerless]: [["kmsKeyId", isKmsKey, sharedKeyReason, formerKeyReason]],
  [stores.mskCluster]: [["encryptionInfo.encryptionAtRestKmsKeyArn", isKmsKey, sharedKeyReason, formerKeyReason]],
  [stores.bucketEncryption]: [
    [`rules[].${encryptionDefault}.kmsMasterKeyId`, isBucketKey, sharedKeyReason, formerKeyReason],
  ],
  [stores.bucketEncryptionV2]: [
    [`rules[].${encryptionDefault}.kmsMasterKeyId`, isBucketKey, sharedKeyReason, formerKeyReason],
  ],
};

/**
 * Whether a bucket can use your own key. Load balancers and S3 write access logs only to buckets with S3's own key, and neither anonymous
 * readers nor an origin access identity of CloudFront can get permission for another one.
 * https://docs.aws.amazon.com/elasticloadbalancing/latest/application/enable-access-logging.html
 * https://docs.aws.amazon.com/AmazonS3/latest/userguide/enable-server-access-logging.html
 */
function supportsOwnKey(bucket: Resource, resources: readonly Resource[]): Answer {
  const name = at(bucket.props, "bucket") ?? unknown;
  const uses: Value[] = [
    ...ofKind(resources, aws.loadBalancer, aws.albLoadBalancer, aws.classicLoadBalancer).flatMap(
      ({ props }): Value[] => [at(props, "accessLogs", "bucket"), at(props, "connectionLogs", "bucket")],
    ),
    ...ofKind(resources, aws.bucketLogging, aws.bucketLoggingV2).map(({ props }) => at(props, "targetBucket")),
    ...ofKind(resources, aws.bucketWebsite, aws.bucketWebsiteV2).map(({ props }) => at(props, "bucket")),
    ...ofKind(resources, aws.bucketPolicy)
      .filter(servesFiles)
      .map(({ props }) => at(props, "bucket")),
  ];
  if (servesFiles(bucket)) return false;
  const isWebsite = ["website", "websites"].map((field): Answer => isFilled(at(bucket.props, field)));
  return not(some([...isWebsite, ...uses.filter(isSet).map((use) => equal(use, name))]));
}

/** Whether a bucket's ACL or policy admits everybody, or an origin access identity. */
function servesFiles(resource: Resource): boolean {
  const admitsIdentity = (statement: Value): boolean =>
    oneOrMore(at(statement, "Principal", "AWS")).some((principal) => textOf(principal).includes(":cloudfront:user/"));
  const allowing = statementsIn(resource, "policy").filter((statement) => at(statement, "Effect") === "Allow");
  return (
    at(resource.props, "acl") === "public-read" || allowing.some(isPublicStatement) || allowing.some(admitsIdentity)
  );
}

function hasOwnKey(bucket: Resource, resources: readonly Resource[]): Answer {
  const name = at(bucket.props, "bucket") ?? unknown;
  const inlineKeys: Value[] = [
    at(bucket.props, "serverSideEncryptionConfiguration", "rule", encryptionDefault, "kmsMasterKeyId"),
    ...valuesAt(
      bucket.props,
      `serverSideEncryptionConfigurations[].rules[].${encryptionDefault}s[].kmsMasterKeyId`,
    ).map(({ value }) => value),
  ];
  return some([
    ...inlineKeys.map((key) => (key === unknown ? unknown : isSet(key))),
    ...ofKind(resources, stores.bucketEncryption, stores.bucketEncryptionV2).map((each) =>
      equal(at(each.props, "bucket"), name),
    ),
  ]);
}

/** Drivers of Amazon's disks, which encrypt only if configured. Other clouds always encrypt. */
const amazonDrivers: Value[] = ["ebs.csi.eks.amazonaws.com", "ebs.csi.aws.com", "kubernetes.io/aws-ebs"];

function checkClass(resource: Resource): Finding[] {
  const isAmazon = amazonDrivers.includes(at(resource.props, "provisioner"));
  return isAmazon
    ? checkRequirements(resource, { [stores.storageClass]: [["parameters.encrypted", isTrue, unencryptedReason]] })
    : [];
}
