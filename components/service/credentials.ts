import type * as pulumi from "@pulumi/pulumi";
import { derived } from "../shared/inputs";
import { createVersion, credentialsAnnotation } from "../shared/secret-version";
import type { StoreConnection } from "../shared/store-connection";

type Store = Pick<StoreConnection, "credentialsVersion">;

const versionsOf = (stores: Store[]): pulumi.Input<string>[] =>
  stores.flatMap(({ credentialsVersion }) => credentialsVersion ?? []);

/** Restarts a service's pods when a store has a new password. Jobs need none, because each run reads the current one. */
export function credentialsAnnotations(stores: Store[]): Record<string, pulumi.Input<string>> {
  const versions = versionsOf(stores);
  return versions.length === 0 ? {} : { [credentialsAnnotation]: derived(versions, (known) => known.join()) };
}

/**
 * The time of the last change of a store's password, by the cluster's clock. As a Rollout's `restartAt` it restarts the stable pods too,
 * which would otherwise have the old password during the canary, and after its rollback.
 */
export function credentialsChangedAt(
  name: string,
  stores: Store[],
  namespace: pulumi.Input<string>,
  child: pulumi.CustomResourceOptions,
): pulumi.Output<string> | undefined {
  const versions = versionsOf(stores);
  if (versions.length === 0) return undefined;
  return createVersion(`${name}-credentials`, versions, { namespace }, child).metadata.creationTimestamp;
}
