import type * as pulumi from "@pulumi/pulumi";
import { httpsPorts } from "../data/data-namespace";
import { type ArgumentProblem, wholeNumberProblems } from "../shared/arguments";

export interface SecretKeyReference {
  name: pulumi.Input<string>;
  key: string;
}

/** Backups outside the cluster, in a bucket that must exist. */
export interface BackupArgs {
  /** Name of the bucket. */
  bucket: pulumi.Input<string>;
  /** Folder in the bucket. Databases of the same name that share a bucket need different ones, or each restores the other's backups. @default none */
  folder?: string;
  /** Region of the bucket; `auto` for R2. */
  region: string;
  /** URL of an object store that speaks S3, e.g. R2's. @default AWS */
  endpoint?: string;
  /** Secret in the database's namespace with an AWS credentials file. @default the rights of the namespace's default ServiceAccount */
  credentials?: SecretKeyReference;
  /**
   * StorageClass of the volume on which each backup is made. It should delete released volumes, or each one stays and costs money.
   * @default that of the replicas
   */
  storageClassName?: pulumi.Input<string>;
  /** Hours between two backups. Must divide a day. More often loses less data, and costs more. From 1 to 12. */
  intervalHours: number;
  /** Days after which a backup expires. The newest two complete ones of each shard never do. From 7 to 365. */
  retentionDays: number;
  /** Whether a daily job deletes expired backups, also those that have piled up. Otherwise all are kept. @default false */
  deleteExpired?: boolean;
}

/** The endpoint's port, unless the namespace of a database reaches it anyway. */
export function unusualPort({ endpoint }: Pick<BackupArgs, "endpoint">): number | undefined {
  if (endpoint === undefined || !URL.canParse(endpoint)) return undefined;
  const { port, protocol } = new URL(endpoint);
  if (port === "") return protocol === "http:" ? 80 : undefined;
  return httpsPorts.includes(Number(port)) ? undefined : Number(port);
}

/** A self-hosted store, such as MinIO, has no DNS name for each bucket. */
export const needsPathStyle = (backups: Pick<BackupArgs, "endpoint">): boolean => unusualPort(backups) !== undefined;

export const backupDefaults = { intervalHours: 6, retentionDays: 30 };
export const backupRetentionBounds = [7, 365] as const;
const backupIntervals = [1, 2, 3, 4, 6, 8, 12];

export function backupProblems(path: string, backups: BackupArgs): ArgumentProblem[] {
  const { bucket, folder, intervalHours, retentionDays } = backups;
  const divides = backupIntervals.includes(intervalHours)
    ? []
    : [
        {
          path: `${path}.intervalHours`,
          reason: `is ${intervalHours}, must give two or more backups a day, at fixed hours: ${backupIntervals.join(", ")}`,
        },
      ];
  return [
    ...(bucket === "" ? [{ path: `${path}.bucket`, reason: "is missing: backups need a bucket" }] : []),
    ...(folder === undefined || /^[A-Za-z0-9][\w.-]{0,127}$/.test(folder)
      ? []
      : [{ path: `${path}.folder`, reason: "must be a name of letters, digits, dots, dashes and underscores" }]),
    ...divides,
    ...wholeNumberProblems(`${path}.retentionDays`, retentionDays, ...backupRetentionBounds),
  ];
}

/** An access key of an object store that speaks S3. */
export interface BucketKey {
  /** Id of the key. */
  accessKeyId: pulumi.Input<string>;
  /** The state always encrypts it. */
  secretAccessKey: pulumi.Input<string>;
}
