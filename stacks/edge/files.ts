import * as aws from "@pulumi/aws";
import * as cloudflare from "@pulumi/cloudflare";
import * as pulumi from "@pulumi/pulumi";
import type { EdgeWorker } from "../../components";
import { uploadMark } from "../../components/edge/worker/assets";
import { fileKeys, type FileList } from "../../components/edge/worker/file-sweep";
import { textDigest } from "../../components/service/configuration-digest";
import type { StaticFile } from "../configuration/platform-config";
import { stages } from "./file-folder";

interface StaticFilesArgs {
  accountId: string;
  bucketName: pulumi.Input<string>;
  /** The tenants' store. */
  namespaceId: pulumi.Input<string>;
  files: readonly StaticFile[];
  /** It deletes the files of earlier versions. */
  worker: EdgeWorker;
}

/** Cloudflare's provider has no objects. R2 takes them by S3's API: https://developers.cloudflare.com/r2/examples/terraform-aws/ */
export const r2Provider = (accountId: string, accessKey: string, secretKey: pulumi.Input<string>): aws.Provider =>
  new aws.Provider("r2", {
    region: "us-east-1",
    endpoints: [{ s3: `https://${accountId}.r2.cloudflarestorage.com` }],
    s3UsePathStyle: true,
    accessKey,
    secretKey,
    skipCredentialsValidation: true,
    skipMetadataApiCheck: true,
    skipRegionValidation: true,
    skipRequestingAccountId: true,
  });

/** A folder's files in the bucket of static assets. */
export class StaticFiles extends pulumi.ComponentResource {
  constructor(name: string, args: StaticFilesArgs, options: pulumi.ComponentResourceOptions) {
    super("omega:index:StaticFiles", name, {}, options);
    const { accountId, bucketName: bucket, namespaceId, files, worker } = args;
    const digest = textDigest(JSON.stringify(files.map((file) => [file.key, file.digest])));
    const entry = (keyName: string, value: unknown, dependsOn: pulumi.Resource[]) =>
      new cloudflare.WorkersKv(
        `${name}-${keyName.replace(/.*:/, "")}`,
        { accountId, namespaceId, keyName, value: JSON.stringify(value) },
        { parent: this, dependsOn },
      );
    const upload = ({ key, source, contentType, cacheControl }: StaticFile, after: pulumi.Resource) =>
      new aws.s3.BucketObjectv2(
        // A resource's name can't have two colons.
        `${name}/${key.replaceAll(":", "%3A")}`,
        { bucket, key, source: new pulumi.asset.FileAsset(source), contentType, cacheControl, metadata: uploadMark },
        // Visitors may still have a page that names it.
        { parent: this, dependsOn: [after], retainOnDelete: true },
      );
    // An entry stands between two stages. Otherwise each file would depend on all files before it.
    let before: pulumi.Resource[] = [];
    for (const [index, stage] of stages.entries()) {
      const start = entry(index === 0 ? fileKeys.started : `files:before-${stage}`, digest, before);
      before = [start, ...files.filter((file) => file.stage === stage).map((file) => upload(file, start))];
    }
    entry(fileKeys.finished, { digest, keys: files.map(({ key }) => key) } satisfies FileList, before);
    new cloudflare.WorkersCronTrigger(
      `${name}-sweep`,
      { accountId, scriptName: worker.worker.name, schedules: [{ cron: "17 * * * *" }] },
      { parent: this, dependsOn: [worker.deployment] },
    );
    this.registerOutputs({});
  }
}
