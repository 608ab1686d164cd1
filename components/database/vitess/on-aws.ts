import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { autoModeVolumes } from "../../foundation/auto-mode-defaults";
import { PodRole } from "../../foundation/pod-role";
import type { RegionCloud } from "../../foundation/region-cloud";
import { text } from "../../shared/inputs";
import type { BackupArgs } from "../backups";
import { backupStorageName } from "./objects";
import type { VitessSettings } from "./settings";

/** Creates what Vitess' backups need on EKS. Returns the settings with that. */
export function buildVitessOnAws(
  name: string,
  vitess: VitessSettings,
  namespace: { name: string; component: pulumi.ComponentResource },
  cloud: RegionCloud,
): VitessSettings {
  const { backups } = vitess;
  allowBackups(name, backups, namespace.name, cloud);
  const storageClassName = backups.storageClassName ?? createBackupVolumes(name, namespace.component);
  return { ...vitess, backups: { ...backups, storageClassName } };
}

/** StorageClass for the volumes on which Vitess makes backups. It deletes released volumes, which the default one keeps. */
function createBackupVolumes(database: string, parent: pulumi.ComponentResource): pulumi.Output<string> {
  const name = `${database}-backups`;
  const args = { metadata: { name }, ...autoModeVolumes(), reclaimPolicy: "Delete" };
  return new kubernetes.storage.v1.StorageClass(name, args, { parent }).metadata.name;
}

/** Without credentials, Vitess' pods use an IAM role for the backups' bucket. */
function allowBackups(database: string, backups: BackupArgs, namespace: string, cloud: RegionCloud): void {
  if ((backups.credentials ?? backups.endpoint) !== undefined) return;
  const bucket = text`arn:aws:s3:::${backups.bucket}`;
  const statements = [
    { actions: ["s3:ListBucket", "s3:GetBucketLocation"], resources: [bucket] },
    { actions: ["s3:GetObject", "s3:PutObject", "s3:DeleteObject"], resources: [text`${bucket}/*`] },
  ];
  // The operator gives its pods the default ServiceAccount, except the one that lists backups.
  const lister = backupStorageName(database);
  for (const [name, serviceAccount] of Object.entries({ [`${database}-backups`]: "default", [lister]: lister })) {
    new PodRole(name, { clusterName: cloud.clusterName, namespace, serviceAccount, statements }, cloud.options);
  }
}
