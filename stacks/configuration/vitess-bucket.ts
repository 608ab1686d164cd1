import { DatabaseEngine } from "../../components";
import { type DatabaseSection, type PlatformSections, Scope } from "../schema";

type Bucket = NonNullable<DatabaseSection["vitess"]>["backups"]["buckets"][string];

/** The bucket of this stack's Vitess, with its path in the stack file. */
export function vitessBucket({
  scope,
  region,
  regions,
  database,
}: Pick<PlatformSections, "scope" | "region" | "regions" | "database">): (Bucket & { path: string }) | undefined {
  if (scope === Scope.Global || database?.engine !== DatabaseEngine.Vitess) return undefined;
  const name = (scope === Scope.Region ? region : regions[0]?.name) ?? "";
  const bucket = database.vitess?.backups.buckets[name];
  return bucket && { ...bucket, path: `database.vitess.backups.buckets.${name}` };
}
