import type * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { derived } from "../../shared/inputs";
import { restoreSeconds } from "../drills";
import type { WithInputs } from "../engine";
import { runJob } from "../jobs";
import { databasesOf } from "../tenancy";
import { tabletRevision } from "./cluster-spec";
import type { VitessEngineArgs } from "./engine-args";
import type { ProgramJobs } from "./program-jobs";
import { selectQueryRules } from "./query-rules";

/**
 * A Job that ends when all tablets run with the new image, size, rules and bucket, and that bucket has a backup of each shard. The
 * VitessCluster's status wouldn't do: it is ready before the operator has restarted the first tablet.
 */
export function rolloutJob(
  cluster: string,
  args: WithInputs<VitessEngineArgs>,
  programs: ProgramJobs,
  options: pulumi.CustomResourceOptions,
): kubernetes.batch.v1.Job {
  const { keyspaces, tenants, namespace, backups } = args;
  const revisions = keyspaces.flatMap((keyspace) => {
    const revision = tabletRevision(args, selectQueryRules(keyspace));
    return databasesOf(keyspace, tenants).map(() => revision);
  });
  const settings = {
    KEYSPACES: keyspaces.flatMap((keyspace) => databasesOf(keyspace, tenants)).join(" "),
    RESTART_SECONDS: "3600",
    REVISIONS: derived(revisions, (known) => known.join(" ")),
    BACKUP_SECONDS: String(restoreSeconds),
    STALE_HOURS: String(2 * backups.intervalHours),
  };
  const run = {
    namespace,
    job: programs.withClient("rollout", settings),
    content: [settings],
    deadlineSeconds: 24 * 3600,
    retries: 0,
    isRestartable: true,
  };
  return runJob(`${cluster}-rollout`, run, options);
}
