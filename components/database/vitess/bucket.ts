import * as kubernetes from "@pulumi/kubernetes";
import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { images } from "../../shared/images";
import { ignoringDisruptions } from "../../shared/jobs";
import { disposable } from "../../shared/protection";
import { shellScript } from "../../shared/script-files";
import type { BackupArgs } from "../backups";
import { drillTimes } from "../drills";
import type { WithInputs } from "../engine";
import { type DatabaseJob, envOf, initContainer, jobPod } from "../jobs";
import { databasesOf } from "../tenancy";
import type { VitessEngineArgs } from "./engine-args";
import type { ProgramJobs } from "./program-jobs";

// Jobs read the bucket themselves, because vtctld lists unfinished backups like complete ones. Only the latter have a MANIFEST.

/** The operator's path in the bucket. Below it are `<keyspace>/<shard>/<backup>/`. */
export const backupRoot = (cluster: string, { folder }: Pick<BackupArgs, "folder">): string =>
  folder === undefined ? cluster : `${folder}/${cluster}`;

const credentialsFolder = "/credentials";

/** What the AWS CLI needs. Without credentials it has the rights of the default ServiceAccount, like the tablets. */
function bucketAccess(
  cluster: string,
  backups: BackupArgs,
): Required<Pick<DatabaseJob, "env" | "volumes" | "volumeMounts">> {
  const { bucket, region, endpoint, credentials } = backups;
  const variables = {
    BUCKET: bucket,
    ROOT: backupRoot(cluster, backups),
    AWS_DEFAULT_REGION: region,
    ...(endpoint === undefined ? {} : { AWS_ENDPOINT_URL: endpoint }),
    ...(credentials === undefined ? {} : { AWS_SHARED_CREDENTIALS_FILE: `${credentialsFolder}/${credentials.key}` }),
  };
  return {
    env: envOf(variables),
    volumes: credentials === undefined ? [] : [{ name: "credentials", secret: { secretName: credentials.name } }],
    volumeMounts:
      credentials === undefined ? [] : [{ name: "credentials", mountPath: credentialsFolder, readOnly: true }],
  };
}

/** An init container that lists backups for a program. @param keyspaces with spaces between them */
export function backupListing(
  cluster: string,
  backups: BackupArgs,
  keyspaces: string,
): { container: types.input.core.v1.Container; volumes: types.input.core.v1.Volume[] } {
  const { env, volumes, volumeMounts } = bucketAccess(cluster, backups);
  const container = initContainer({
    name: "list-backups",
    image: images.awsCli,
    script: shellScript("database/vitess/list-backups.sh"),
    env: [...env, { name: "KEYSPACES", value: keyspaces }],
    volumeMounts,
  });
  return { container, volumes };
}

/**
 * Deletes expired backups every day. vtbackup could, but the operator overrides its flags for that. Three containers list, choose
 * and delete, because the AWS CLI needs glibc, and Node's image has musl.
 */
export function backupPruning(
  cluster: string,
  { namespace, backups, keyspaces, tenants }: WithInputs<VitessEngineArgs>,
  programs: ProgramJobs,
  options: pulumi.CustomResourceOptions,
): void {
  if (backups.deleteExpired !== true) return;
  const name = `${cluster}-prune-backups`;
  const access = bucketAccess(cluster, backups);
  const databases = keyspaces.flatMap((keyspace) => databasesOf(keyspace, tenants));
  const listing = backupListing(cluster, backups, databases.join(" "));
  // The policy scheduled-backups reads this variable.
  const choice = programs.plain("pruning", { OMEGA_BACKUP_RETENTION_DAYS: String(backups.retentionDays) });
  const template = jobPod({
    ...access,
    name,
    image: images.awsCli,
    script: shellScript("database/vitess/delete-backups.sh"),
    sidecars: [listing.container, initContainer({ ...choice, name: "choose-expired" })],
    volumes: [...access.volumes, ...choice.volumes],
  });
  new kubernetes.batch.v1.CronJob(
    name,
    {
      metadata: { name, namespace },
      spec: {
        ...drillTimes,
        schedule: "45 4 * * *",
        jobTemplate: {
          spec: {
            ...ignoringDisruptions,
            backoffLimit: 2,
            // The next day's run goes on.
            activeDeadlineSeconds: 20 * 3600,
            template,
          },
        },
      },
    },
    { ...options, ...disposable },
  );
}
