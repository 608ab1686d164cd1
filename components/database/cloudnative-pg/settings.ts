import type * as pulumi from "@pulumi/pulumi";
import type { ArgumentProblem } from "../../shared/arguments";
import { images } from "../../shared/images";
import type { RecoveryObjectives } from "../../data/recovery";
import type { EngineArgs } from "../engine";

/** A base backup each night, and the WAL all the time, in an S3-compatible bucket that must exist. */
export interface PostgresBackups {
  bucket: string;
  /** URL of the object store, e.g. R2's or MinIO's. Default: AWS S3. */
  endpoint?: string;
  /** Region of the bucket; `auto` for R2. Default us-east-1. */
  region?: string;
  /** Folder in the bucket. It must be empty for a new database, also for a restored one. Default: the database's namespace. */
  folder?: string;
  /**
   * Secret in the database's namespace with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. Default backup-credentials.
   */
  secretName?: string;
}

/** The backups from which a new database starts. A database that exists stays as it is. */
export interface PostgresRestore {
  /** Folder in the bucket of `backups` that has them. */
  folder: string;
  /** Point in time to return to, e.g. 2026-03-01T09:30:00Z. Default: the end of the archived WAL. */
  targetTime?: string;
}

/** Settings of PostgreSQL that only CloudNativePG has. */
export interface CloudNativePgSettings {
  /** CloudNativePG: backups to a bucket. Default: none, so the data is lost with its volumes. */
  backups?: PostgresBackups;
  /** CloudNativePG: starts a new database from backups. Default: it starts empty. */
  restore?: PostgresRestore;
  /** CloudNativePG: namespace of the operator, which the database accepts connections from. Default cnpg-system. */
  operatorNamespace?: string;
}

export interface CloudNativePgArgs extends EngineArgs {
  /** Three instances with quorum commit, instead of one. */
  highAvailability: boolean;
  /** Major version. */
  version: number;
  retentionDays: number;
  /** Of each instance. */
  capacity: { cpu: string; memoryGibibytes: number; maxConnections: number };
  /** The login that creates databases and other logins, with its Secret of the type basic-auth. */
  admin: { username: string; secretName: pulumi.Input<string> };
  /** Prometheus' operator is there. */
  isMonitored: boolean;
  settings: CloudNativePgSettings;
  recovery: RecoveryObjectives;
}

export const backupDefaults = { region: "us-east-1", secretName: "backup-credentials" };
export const defaultOperatorNamespace = "cnpg-system";

/** Keys of the backups' Secret. */
export const credentialKeys = { accessKeyId: "AWS_ACCESS_KEY_ID", secretAccessKey: "AWS_SECRET_ACCESS_KEY" };

export const imagesByVersion: Readonly<Record<number, string>> = {
  16: images.cloudNativePg16,
  17: images.cloudNativePg17,
  18: images.cloudNativePg18,
};

export const instancesOf = ({ highAvailability }: Pick<CloudNativePgArgs, "highAvailability">): number =>
  highAvailability ? 3 : 1;

const isFolder = (name: string): boolean => /^\w[\w.-]*$/.test(name);
const folderReason = "must be one folder's name, of letters, digits, dots, hyphens and underscores";

/** An object store's URL, without a login or a path. */
function isEndpoint(text: string): boolean {
  return /^https?:\/\/[^/@?#\s]+\/?$/.test(text) && URL.canParse(text);
}

/** With a time zone, because PostgreSQL would take its own. A day that the month lacks would become one of the next. */
function isTime(text: string): boolean {
  const [, day] = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d:\d\d(?:\.\d{1,6})?(?:Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  return day !== undefined && !Number.isNaN(Date.parse(text)) && new Date(day).toISOString().startsWith(day);
}

/** @param namespace the database's */
export function cloudNativePgProblems(
  { backups, restore }: CloudNativePgSettings,
  version: number,
  namespace: string,
): ArgumentProblem[] {
  const problems: ArgumentProblem[] = [];
  const unless = (isRight: boolean, path: string, reason: string): void => {
    if (!isRight) problems.push({ path, reason });
  };
  const versions = Object.keys(imagesByVersion).join(", ");
  unless(version in imagesByVersion, "version", `is ${version}, must on CloudNativePG be one of: ${versions}`);
  if (backups !== undefined) {
    const { bucket, endpoint, folder } = backups;
    const isBucket = /^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/.test(bucket);
    unless(isBucket, "backups.bucket", "must be a bucket's name, without s3:// and without a folder");
    const example = "must be a URL without a login and a path, e.g. https://s3.example.com";
    unless(endpoint === undefined || isEndpoint(endpoint), "backups.endpoint", example);
    unless(folder === undefined || isFolder(folder), "backups.folder", folderReason);
  }
  if (restore !== undefined) {
    const { folder, targetTime } = restore;
    unless(backups !== undefined, "backups", "is missing: restore reads from its bucket");
    unless(isFolder(folder), "restore.folder", folderReason);
    const isApart = backups === undefined || (backups.folder ?? namespace) !== folder;
    const another = `is ${folder}, which restore reads: name an empty folder for the restored database's backups`;
    unless(isApart, "backups.folder", another);
    const time = "must be a time with its zone, e.g. 2026-03-01T09:30:00Z";
    unless(targetTime === undefined || isTime(targetTime), "restore.targetTime", time);
  }
  return problems;
}
