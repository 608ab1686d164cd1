/**
 * Keeps `once` jobs from running again on rows that outlive their Job.
 *
 * Usually the Job object shows that a job has run. A stack that restores a database has no such object, and a new cluster has lost it.
 * The update then creates the Job as complete, without a pod.
 */

import * as pulumi from "@pulumi/pulumi";
import { DatabaseEngine } from "../database/capabilities";
import { ExternalProtocol } from "../mesh/external-host";
import { onceRunName } from "../service/service-job";
import { disposable } from "../shared/protection";
import { listAt, textAt } from "../shared/stored-state";
import { ClusterAccess } from "../updates/cluster-access";
import { hasEngine } from "../updates/engine";
import type { History } from "./history/history";
import { JobOrder } from "./job-order";
import type { DatabaseModel, RegionModel, Workload } from "./model";
import { clusterProvider } from "./owners/owners";
import type { Placement } from "./placement";
import type { Reporter } from "./reporter";

/** `restored`: this update creates the database from backups. `kept`: its rows are older than this update. */
type RowOrigin = "restored" | "kept" | "empty";

interface Context {
  model: RegionModel;
  history: History;
  placement: Placement;
  reporter: Reporter;
}

interface SkippedJob {
  workload: Workload;
  /** Name of its Job in the stack. */
  run: string;
  /** False if an earlier update has already created its Job as complete. */
  isPending: boolean;
}

/**
 * Keeps the skipped runs in Pulumi's state. It depends on no resource, so it is stored even if the update ends after the restore and
 * before the jobs.
 */
class SkippedJobs extends pulumi.ComponentResource {
  constructor(name: string, runs: string[], options: pulumi.ComponentResourceOptions) {
    super("omega:index:SkippedJobs", name, {}, options);
    this.registerOutputs({ runs });
  }
}

/** Returns the model in which each `once` job is idle if this update must skip it. */
export function skipOnceJobs(context: Context): RegionModel {
  const { model } = context;
  const skippedJobs = decideSkippedJobs(context).finally(pulumi.runtime.rpcKeepAlive());
  const workloads = model.workloads.map((workload) => {
    const { job } = workload;
    if (job?.runs !== "once" || job.isIdle === true) return workload;
    const isIdle = skippedJobs.then((all) => all.some((skipped) => skipped.workload === workload));
    return { ...workload, job: { ...job, isIdle } };
  });
  return { ...model, workloads };
}

/** Finds the jobs to skip, records them, and warns of them. */
async function decideSkippedJobs(context: Context): Promise<SkippedJob[]> {
  const { model, history, placement } = context;
  const { name, options } = placement.of("defaults");
  const recordedRuns = listAt(history.stack.outputsOf("SkippedJobs", name), "runs");
  const onceJobs = model.workloads.filter(({ job }) => job?.runs === "once");
  const decisions = await Promise.all(onceJobs.map((workload) => findSkippedJob(workload, recordedRuns, context)));
  const skippedJobs = decisions.filter((decision) => decision !== undefined);
  const runs = skippedJobs.map(({ run }) => run);
  // An outdated record is emptied first, because Pulumi deletes it only after an update that succeeds.
  if (runs.length > 0 || recordedRuns.length > 0) new SkippedJobs(name, runs, { ...options, ...disposable });
  warnOfSkippedJobs(skippedJobs, context);
  return skippedJobs;
}

/** Returns undefined for a job that runs as usual. */
async function findSkippedJob(
  workload: Workload,
  recordedRuns: readonly unknown[],
  context: Context,
): Promise<SkippedJob | undefined> {
  const { history, placement } = context;
  const origins = await listRowOrigins(workload, context);
  if (origins.every((origin) => origin === "empty")) return undefined;
  const run = onceRunName(placement.ofWorkload(workload.name).name, workload.settings);
  if (origins.includes("restored") || (await wasLostWithNamespace(workload, context))) {
    return { workload, run, isPending: true };
  }
  if (!recordedRuns.includes(run)) return undefined;
  return { workload, run, isPending: history.workloads.outputsOf("Job", run) === undefined };
}

/** Returns the origin of each database that a job can write: itself, through the services that it calls, or by events. */
async function listRowOrigins(job: Workload, context: Context): Promise<RowOrigin[]> {
  const { model } = context;
  const callees = new JobOrder(model).servicesNeededBy(job.name);
  const callers = model.workloads.filter(({ name }) => name === job.name || callees.includes(name));
  const hasPublisher = callers.some(({ contract }) => contract.publishes.length > 0);
  const consumers = hasPublisher ? model.workloads.filter(({ contract }) => contract.consumes.length > 0) : [];
  const writers = [...callers, ...consumers];
  const writerNames = new Set(writers.map(({ name }) => name));
  const databases = model.databases.filter(({ users }) => users.some(({ name }) => writerNames.has(name)));
  if (databases.length > 0) return Promise.all(databases.map((database) => findRowOrigin(database, context)));
  return writers.some(usesOutsideDatabase) ? ["kept"] : [];
}

async function findRowOrigin(database: DatabaseModel, { history, placement }: Context): Promise<RowOrigin> {
  const { name, settings, rds } = database;
  const state = history.of(database);
  const isCloudNativePg = settings.engine === DatabaseEngine.Postgres && rds === undefined;
  // Vitess' new tablets restore their backups by themselves, and the other engines are outside the cluster.
  if (!isCloudNativePg) return state.outputsOf("ShardedDatabase", name) === undefined ? "empty" : "kept";
  const cluster = state.outputsOf("Cluster", `${name}-cluster`);
  const restore = settings.postgres?.restore;
  const deployedFolder = textAt(cluster, "spec", "externalClusters", 0, "plugin", "parameters", "serverName");
  if (typeof restore?.folder === "string" && restore.folder !== deployedFolder) return "restored";
  const isDeployed = cluster !== undefined && !(await isGone("clusters.postgresql.cnpg.io", cluster, placement));
  if (isDeployed) return "kept";
  return restore === undefined ? "empty" : "restored";
}

/** Whether it uses the database of a platform's stack, or a host that may be a database. This stack can't see what became of those. */
function usesOutsideDatabase({ foreignStores = [], contract: { externalHosts = [] } }: Workload): boolean {
  const usesPlatformDatabase = foreignStores.some(({ name }) => name === "database");
  return usesPlatformDatabase || externalHosts.some(({ protocol }) => protocol === ExternalProtocol.Tcp);
}

/**
 * Whether an earlier update reached the job, and its namespace or cluster has since been lost. The job's ServiceAccount shows that,
 * because deleting only the Job is the way to run it again.
 */
async function wasLostWithNamespace({ name, namespace }: Workload, { history, placement }: Context): Promise<boolean> {
  const { workloads } = history;
  const component = placement.ofWorkload(name).name;
  // A refresh leaves components in the state.
  if (workloads.outputsOf("ServiceJob", component) === undefined) return false;
  const account = workloads.outputsOf("ServiceAccount", `${component}-account`);
  if (account !== undefined) return isGone("serviceaccounts", account, placement);
  // An update that ended just before the ServiceAccount has left other objects.
  return workloads.resources.every(({ outputs }) => textAt(outputs, "metadata", "namespace") !== namespace);
}

/**
 * Whether the cluster lacks an object of the state. In `pulumi up --refresh` a program reads the state from before the refresh, so it
 * must ask. Returns false if the cluster can't be asked.
 */
async function isGone(resource: string, storedObject: unknown, placement: Placement): Promise<boolean> {
  const namespace = textAt(storedObject, "metadata", "namespace");
  const name = textAt(storedObject, "metadata", "name");
  const uid = textAt(storedObject, "metadata", "uid");
  if (!hasEngine() || uid === undefined) return false;
  try {
    const objects = await new ClusterAccess(clusterProvider(placement)).get(namespace, `${resource}/${name}`);
    // This update may already have created another one.
    return objects.every(({ metadata }) => metadata?.uid !== uid);
  } catch (error) {
    // A new cluster lacks the operator's kinds too.
    return String(error).includes("doesn't have a resource type");
  }
}

function warnOfSkippedJobs(skippedJobs: readonly SkippedJob[], { model, reporter }: Context): void {
  const problems = skippedJobs
    .filter(({ isPending }) => isPending)
    .map(({ workload }) => ({
      path: `workloads[${model.workloads.indexOf(workload)}].runs`,
      reason:
        `"${workload.name}" counts as done, because it could change rows that were restored or have outlived the cluster. ` +
        `If these rows need it, run its command afterwards: omega-platform run ${workload.name} -- <command>`,
    }));
  // A rehearsal shows an update's warning only if it has "This change". A plan has no state, so it can't tell whether the restore is over.
  const subject = hasEngine() ? "This change" : "The update that restores the database";
  if (problems.length > 0) reporter.warn(problems, `${subject} skips these jobs that run once:`);
}
