import type * as pulumi from "@pulumi/pulumi";

/** Arguments of components with data. */
export interface ProtectionArgs {
  /**
   * Whether its data is protected from mistakes.
   * @default true: an update that would delete or replace it is refused, and if it is removed on purpose, it stays in the cloud
   */
  protectData?: boolean;
}

/** Options of a resource with data. Without protection they are unset, so that those of a parent count. */
export function dataOptions({ protectData = true }: ProtectionArgs): pulumi.CustomResourceOptions {
  return protectData ? { protect: true, retainOnDelete: true } : {};
}

/**
 * Options of a resource without data that ordinary updates replace or delete. It must not inherit `protect`, which would stop those
 * updates. That goes for components too, because Pulumi doesn't delete a protected one either.
 */
export const disposable = { protect: false } as const;

/** `disposable` for a component without data that comes and goes with a relation. A `protect` among its own options counts. */
export function disposableByDefault(options?: pulumi.ComponentResourceOptions): pulumi.ComponentResourceOptions {
  return options?.protect === undefined ? { ...options, ...disposable } : options;
}

/** Arguments of components with backups, archives or images. */
export interface ForceDestroyArgs extends ProtectionArgs {
  /**
   * Whether its backups, objects or images are deleted with it. It needs `protectData: false`.
   * @default false: AWS refuses to delete a bucket, vault or repository that isn't empty, and keeps a database's automated backups until they expire
   */
  forceDestroy?: boolean;
}

/** The input with which the provider empties a store before it deletes it. */
export const forceDestroy = (args: ForceDestroyArgs): true | undefined =>
  args.protectData === false && args.forceDestroy === true ? true : undefined;

/**
 * Annotation or tag of something that may be deleted, or of its namespace. In production the policy kept-data requires a reason.
 */
export function deletableAnnotations({ protectData = true }: ProtectionArgs): Record<string, string> {
  return protectData ? {} : { "omega-policies/deletable": "the configuration of its stack lets its data go" };
}

/** The same for a resource without other tags. It gets none while it is protected. */
export const deletableTags = (args: ProtectionArgs): Record<string, string> | undefined =>
  args.protectData === false ? deletableAnnotations(args) : undefined;

/** Annotation or tag with the reason for unlimited retention, which the policy bounded-stores requires. */
export function keptForEverAnnotations(reason: string | undefined): Record<string, string> {
  return reason === undefined ? {} : { "omega-policies/kept-for-ever": reason };
}
