import { testReworded } from "../reworded";

testReworded("private-buckets", {
  type: "aws:s3/bucket:Bucket",
  props: { bucket: "files", versioning: { enabled: true } },
  words: "only the defaults of AWS",
  fingerprint: "3d99201b7b307883",
});
