import "omega-platform/policies/enforce";
import * as aws from "@pulumi/aws";
import * as pulumi from "@pulumi/pulumi";
import { type LinkContext, type Links, platform } from "omega-platform/stack";

function links({ providers }: LinkContext): Links {
  const options = { provider: providers.aws, protect: true };
  const { bucket, arn, bucketRegionalDomainName } = new aws.s3.Bucket("uploads", {}, options);
  const closed = { blockPublicAcls: true, blockPublicPolicy: true, ignorePublicAcls: true };
  new aws.s3.BucketPublicAccessBlock("uploads", { bucket, ...closed, restrictPublicBuckets: true }, options);
  new aws.s3.BucketVersioning("uploads", { bucket, versioningConfiguration: { status: "Enabled" } }, options);
  return {
    uploads: {
      variables: { UPLOADS_BUCKET: bucket },
      awsStatements: [{ actions: ["s3:GetObject", "s3:PutObject"], resources: [pulumi.interpolate`${arn}/*`] }],
      hosts: [{ host: bucketRegionalDomainName }],
    },
  };
}

export = () => platform(__dirname, { links });
