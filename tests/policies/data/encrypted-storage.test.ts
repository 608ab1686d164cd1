import { alone } from "../cases";
import { one } from "../defects";
import { evaluate } from "../evaluate";
import { testReworded } from "../reworded";

testReworded("encrypted-storage", {
  type: "aws:s3/bucket:Bucket",
  props: { bucket: "files" },
  words: "uses a key of AWS",
  fingerprint: "3c9c865f9396381f",
});

testReworded("encrypted-storage", {
  type: "aws:rds/cluster:Cluster",
  props: { storageEncrypted: true },
  words: "uses a key of AWS",
  fingerprint: "fd879d96ec50c02b",
});

describe.each([
  ["aws:elasticache/replicationGroup:ReplicationGroup", "atRestEncryptionEnabled"],
  ["aws:rds/cluster:Cluster", "storageEncrypted"],
])("an unencrypted %s", (type, path) => {
  test.each([true, false])("is one violation, whose fix names the key if that is required (%s)", (requireOwnKeys) => {
    const found = evaluate([one(type, "app", { [path]: false })], alone("encrypted-storage", { requireOwnKeys }));
    expect(found).toMatchObject([{ path }]);
    expect(found[0]?.fix.includes("set kmsKeyId")).toBe(requireOwnKeys);
  });
});

const fixesOf = (...stack: ReturnType<typeof one>[]) =>
  evaluate(stack, alone("encrypted-storage")).map(({ fix }) => fix);

test("the fix of a bucket with AES256 names the algorithm too, and the buckets that can't have a key", () => {
  const rules = [{ applyServerSideEncryptionByDefault: { sseAlgorithm: "AES256" } }];
  const type = "aws:s3/bucketServerSideEncryptionConfiguration:BucketServerSideEncryptionConfiguration";
  expect(fixesOf(one(type, "files", { bucket: "files", rules }))).toEqual([
    expect.stringMatching(/kmsMasterKeyId .* sseAlgorithm .* aws:kms; a bucket for public files.* access logs/),
  ]);
});

test("the fix of an unencrypted stream names the key, without which the provider refuses it", () => {
  expect(fixesOf(one("aws:kinesis/stream:Stream", "orders", { shardCount: 1 }))).toEqual([
    expect.stringMatching(/encryptionType: KMS, and kmsKeyId/),
  ]);
});

test.each(["aws:s3/bucketLogging:BucketLogging", "aws:s3/bucketLoggingV2:BucketLoggingV2"])(
  "the target of an %s needs no key, but the logged bucket does",
  (type) => {
    const buckets = ["files", "logs"].map((bucket) => one("aws:s3/bucket:Bucket", bucket, { bucket }));
    const logging = one(type, "files", { bucket: "files", targetBucket: "logs" });
    const key = one("aws:kms/key:Key", "files", {});
    const found = evaluate([...buckets, logging, key], alone("encrypted-storage"));
    expect(found.map(({ resource }) => resource)).toEqual(["files"]);
  },
);

describe("a bucket without a key", () => {
  const bucket = one("aws:s3/bucket:Bucket", "files", { bucket: "files" });

  function readBy(Principal: unknown, Effect = "Allow"): ReturnType<typeof one> {
    const policy = JSON.stringify({ Statement: [{ Effect, Principal, Action: "s3:GetObject" }] });
    return one("aws:s3/bucketPolicy:BucketPolicy", "readers", { bucket: "files", policy });
  }

  test.each([
    ["public files", readBy("*")],
    ["an origin access identity", readBy({ AWS: "arn:aws:iam::cloudfront:user/CloudFront Origin Access Identity E1" })],
    ["a balancer's logs", one("aws:alb/loadBalancer:LoadBalancer", "web", { accessLogs: { bucket: "files" } })],
  ])("needs none for %s", (_, use) => {
    expect(fixesOf(bucket, use)).toEqual([]);
  });

  test("is otherwise told first which buckets a key would break", () => {
    expect(fixesOf(bucket, readBy("*", "Deny"))).toEqual([
      expect.stringMatching(/^a bucket for public files.*aws:kms/),
    ]);
  });
});
