import type * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { derived } from "../../shared/inputs";
import type { WithInputs } from "../engine";
import { runJob } from "../jobs";
import { ReshardStep, shardRanges } from "../shards";
import { databasesOf } from "../tenancy";
import { backupListing } from "./bucket";
import type { VitessEngineArgs } from "./engine-args";
import { controlAddress, topologyAddress, topologyRoot, vitessUserId } from "./objects";
import { reshardScript } from "./reshard-script";

/** Vitess goes on copying after that, and the next update waits again. */
const deadlineSeconds = 24 * 3600;

/**
 * A Job for each keyspace that is at one of these steps. All steps of a keyspace are one resource, so each ends the Job of the
 * step before, also after a failed update.
 */
export function reshardJobs(
  cluster: string,
  { keyspaces, tenants, namespace, image, backups }: WithInputs<VitessEngineArgs>,
  steps: readonly ReshardStep[],
  options: pulumi.CustomResourceOptions,
): kubernetes.batch.v1.Job[] {
  return keyspaces.flatMap((keyspace) => {
    const { shards, reshardTo, reshardStep } = keyspace;
    if (reshardTo === undefined || reshardStep === undefined || !steps.includes(reshardStep)) return [];
    const settings = {
      STEP: reshardStep,
      KEYSPACES: databasesOf(keyspace, tenants).join(" "),
      WORKFLOW: `reshard_${shards}_to_${reshardTo}`,
      OLD_SHARDS: shardRanges(shards).join(","),
      NEW_SHARDS: shardRanges(reshardTo).join(","),
      STREAMS: String(Math.max(shards, reshardTo)),
    };
    const variables = {
      ...settings,
      NAMESPACE: namespace,
      CONTROL: derived(namespace, controlAddress),
      TOPOLOGY: derived(namespace, topologyAddress),
      TOPOLOGY_ROOT: topologyRoot(cluster),
    };
    const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
    const listing = reshardStep === ReshardStep.Complete ? backupListing(cluster, backups, env) : {};
    const job = {
      ...listing,
      image,
      userId: vitessUserId,
      script: reshardScript,
      env,
      terminationMessagePolicy: "FallbackToLogsOnError" as const,
    };
    const run = {
      namespace,
      job,
      content: [settings, reshardScript],
      deadlineSeconds,
      retries: 0,
      isRestartable: true,
    };
    return [runJob(`${cluster}-reshard-${keyspace.name.replaceAll("_", "-")}`, run, options)];
  });
}
