import { ClusterSource, type PlatformSections } from "../schema";
import type { DataLayout } from "./previous";
import { vitessBucket } from "./vitess-bucket";

/** Tablets start from the bucket. Once a database exists, it has reached it. */
export function bucketWarnings(sections: PlatformSections, { shards }: DataLayout): string[] {
  const bucket = vitessBucket(sections);
  if (bucket === undefined || Object.keys(shards).length > 0) return [];
  const hasRole = sections.cluster.source === ClusterSource.Eks && bucket.endpoint === undefined;
  if (hasRole || bucket.credentials !== undefined || bucket.accessKeyId !== undefined) return [];
  return [
    `${bucket.path}: has no key, so tablets start only if their pods have a role for it: set accessKeyId and the secret databaseBackupKey`,
  ];
}
