import type * as pulumi from "@pulumi/pulumi";

/** Arguments of components with data. */
export interface ProtectionArgs {
  /**
   * Whether its data is protected from mistakes. Default true: an update that would delete or replace it is refused, and if it is
   * removed on purpose, it stays in the cloud.
   */
  protectData?: boolean;
}

/** Options of a resource with data. Without protection they are unset, so that those of a parent count. */
export function dataOptions({ protectData = true }: ProtectionArgs): pulumi.CustomResourceOptions {
  return protectData ? { protect: true, retainOnDelete: true } : {};
}

/** AWS deletes only empty buckets and vaults. With this input the provider empties them first. */
export const forceDestroy = ({ protectData = true }: ProtectionArgs): true | undefined =>
  protectData ? undefined : true;

/**
 * Annotation or tag of something that may be deleted, or of its namespace. In production the policy kept-data requires a reason.
 */
export function deletableAnnotations({ protectData = true }: ProtectionArgs): Record<string, string> {
  return protectData ? {} : { "omega-policies/deletable": "the configuration of its stack lets its data go" };
}

/** Annotation or tag with the reason for unlimited retention, which the policy bounded-stores requires. */
export function keptForEverAnnotations(reason: string | undefined): Record<string, string> {
  return reason === undefined ? {} : { "omega-policies/kept-for-ever": reason };
}
