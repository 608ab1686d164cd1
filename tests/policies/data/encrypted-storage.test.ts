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
