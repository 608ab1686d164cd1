import { Obstacle, waitFor } from "../../programs/wait";
import { type Context, timeouts } from "./context";
import { type Backup, type Cluster, conditionOf } from "./objects";
import { backupSidecar, clusterObstacle } from "./ready";

/** A restart of the primary fails a backup, and the operator doesn't repeat it. */
const mostTries = 3;
/** The plug-in caches its bucket and key for 10 seconds. */
const settleSeconds = 12;

const phaseOf = (each: Backup): string => each.status?.phase ?? "";

/** Takes a base backup. PostgreSQL ends one only when its WAL is archived. */
export async function backup(context: Context, spec: object): Promise<void> {
  const { api, system } = context;
  const metadata = { generateName: `${context.name}-update-` };
  const wanted = { apiVersion: "postgresql.cnpg.io/v1", kind: "Backup", metadata, spec };
  for (let tries = 1; ; tries += 1) {
    await waitFor(system, async () => (await clusterObstacle(context)) ?? archiveObstacle(context), { settleSeconds });
    const created = await api.create<Backup>(context.operatorPath("backups"), wanted);
    const { name } = created.metadata;
    const ended = await waitFor(system, () => endedBackup(context, name));
    if (phaseOf(ended) === "completed") return system.log(`The Backup ${name} can be restored`);
    const reason = `the Backup ${name} has failed: ${ended.status?.error ?? "no reason is given"}`;
    if (tries === mostTries) throw new Error(`${reason}. ${backupFix(context, await context.cluster())}`);
    system.log(reason);
  }
}

async function endedBackup(context: Context, name: string): Promise<Backup | Obstacle> {
  const all = await context.api.list<Backup>(context.operatorPath("backups"));
  const own = all.find(({ metadata }) => metadata.name === name);
  if (own !== undefined && ["completed", "failed"].includes(phaseOf(own))) return own;
  const ofArchive = await archiveObstacle(context);
  if (ofArchive !== undefined) return ofArchive;
  // The Backup may wait for another one.
  const isAnyRunning = all.some((each) => ["started", "running", "finalizing"].includes(phaseOf(each)));
  if (isAnyRunning) return new Obstacle(`the Backup ${name} hasn't ended`, Infinity);
  return new Obstacle(`CloudNativePG hasn't started the Backup ${name}`, timeouts.infrastructure);
}

async function archiveObstacle(context: Context): Promise<Obstacle | undefined> {
  const cluster = await context.cluster();
  const archiving = conditionOf(cluster, "ContinuousArchiving");
  if (archiving?.status === "True") return undefined;
  const timeout = archiving === undefined ? timeouts.infrastructure : timeouts.operator;
  return new Obstacle("the WAL doesn't reach the bucket", timeout, { fix: backupFix(context, cluster) });
}

const backupFix = ({ namespace }: Context, { status }: Cluster): string =>
  "Check the bucket, the key, and that a new database's folder is unused. " +
  `See kubectl -n ${namespace} logs ${status?.currentPrimary ?? "<primary>"} -c ${backupSidecar}`;
