import type * as pulumi from "@pulumi/pulumi";
import { type ArgumentProblem, wholeNumberProblems } from "../shared/arguments";

export interface SecretKeyReference {
  name: pulumi.Input<string>;
  key: string;
}

/** Backups outside the cluster, in a bucket that must exist. */
export interface BackupArgs {
  bucket: pulumi.Input<string>;
  /** Region of the bucket; `auto` for R2. */
  region: string;
  /** URL of an object store that speaks S3, e.g. R2's. Default: AWS. */
  endpoint?: string;
  /**
   * Secret in the database's namespace with an AWS credentials file. Default: the rights of the namespace's default
   * ServiceAccount.
   */
  credentials?: SecretKeyReference;
  /**
   * StorageClass of the volume on which each backup is made. It should delete released volumes, or each one stays and costs
   * money. Default: that of the replicas.
   */
  storageClassName?: pulumi.Input<string>;
  /** Hours between two backups. Must divide a day. More often loses less data, and costs more. From 1 to 12. */
  intervalHours: number;
  /** Days after which a backup is deleted. The newest two are always kept. From 7 to 365. */
  retentionDays: number;
}

export const backupRetentionBounds = [7, 365] as const;
const backupIntervals = [1, 2, 3, 4, 6, 8, 12];

export function backupProblems(path: string, { bucket, intervalHours, retentionDays }: BackupArgs): ArgumentProblem[] {
  const divides = backupIntervals.includes(intervalHours)
    ? []
    : [
        {
          path: `${path}.intervalHours`,
          reason: `is ${intervalHours}, must divide a day: ${backupIntervals.join(", ")}`,
        },
      ];
  return [
    ...(bucket === "" ? [{ path: `${path}.bucket`, reason: "is missing: backups need a bucket" }] : []),
    ...divides,
    ...wholeNumberProblems(`${path}.retentionDays`, retentionDays, ...backupRetentionBounds),
  ];
}
