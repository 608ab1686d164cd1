import { shellScript } from "../shared/script-files";
import { longestCronJob, shortened } from "../kubernetes/names";
import { ignoringDisruptions } from "../shared/jobs";
import { type Alert, ticket } from "./alerts";
import type { EngineArgs } from "./engine";

/** Name of a keyspace's restore drill. */
export const drillName = (database: string, keyspace: string): string =>
  shortened(`${database}-restore-drill-${keyspace.replaceAll("_", "-")}`, longestCronJob);

/** Once a week at night, for each keyspace on another day or hour. */
export const drillSchedule = (index: number): string => `30 ${1 + (Math.floor(index / 7) % 5)} * * ${index % 7}`;

export const drillTimes = {
  timeZone: "Etc/UTC",
  concurrencyPolicy: "Forbid",
  startingDeadlineSeconds: 3600,
  successfulJobsHistoryLimit: 2,
  failedJobsHistoryLimit: 3,
};

const daySeconds = 86_400;

/** Most seconds for one restore: the promised recovery time of a lost database, and half of it again. */
export const restoreSeconds = 6 * 3600;

/** One restore after another, each with a second try. A failed one doesn't stop the others, but the Job fails in the end. */
export const oneAfterAnother = (restores: number) => ({
  ...ignoringDisruptions,
  completionMode: "Indexed",
  completions: restores,
  parallelism: 1,
  // status.failedIndexes names the restores that failed.
  backoffLimitPerIndex: 1,
  // The restores share a volume, so the next one must not start while the last one is still ending.
  podReplacementPolicy: "Failed",
  // Time for one of them to be tried twice.
  activeDeadlineSeconds: (restores + 1) * restoreSeconds,
});

/** @param path of an engine's script, which defines the functions `work` and `finish` */
export const drillScriptOf = (path: string): string =>
  ["database/drill-rows.sh", path, "database/run-drill.sh"].map(shellScript).join("");

type DrillAlertArgs = Pick<EngineArgs, "keyspaces" | "namespace" | "drillDays">;

/**
 * Fires if a drill hasn't succeeded for too long, by the CronJob's own metric. A drill that never succeeded counts from its
 * creation, and a missing one as never run.
 */
export function drillAlert(database: string, { keyspaces, namespace, drillDays }: DrillAlertArgs): Alert {
  const start = `${database}-restore-drill-`;
  const cut = keyspaces.map(({ name }) => drillName(database, name)).filter((name) => !name.startsWith(start));
  const drills = `{namespace="${namespace}", cronjob=~"${[`${start}.+`, ...cut].join("|")}"}`;
  const isLate =
    `time() - (kube_cronjob_status_last_successful_time${drills} or kube_cronjob_created${drills}) ` +
    `> ${drillDays * daySeconds}`;
  const isGone = keyspaces.map(
    ({ name }) => `absent(kube_cronjob_created{namespace="${namespace}", cronjob="${drillName(database, name)}"})`,
  );
  return {
    alert: "DatabaseRestoreNotTried",
    expr: [isLate, ...isGone].join(" or "),
    for: "15m",
    labels: ticket,
    summary: "No backup was restored lately: {{ $labels.cronjob }}",
    description: `{{ $labels.cronjob }} has had no successful run for ${drillDays} days, or it isn't there.`,
  };
}
