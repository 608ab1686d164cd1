import type * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { derived } from "../../shared/inputs";
import type { WithInputs } from "../engine";
import { runJob } from "../jobs";
import { databasesOf } from "../tenancy";
import { backupTimeScript } from "./bucket";
import { revisionTag, tabletRevision } from "./cluster-spec";
import { backupCommand, controlScript, withRetries } from "./control-script";
import type { VitessEngineArgs } from "./engine-args";
import { controlAddress, vitessUserId } from "./objects";

/**
 * The operator restarts all shards at once, so they share one timeout.
 *
 * A scheduled backup restores the one before it, and a new tablet does too. So an empty bucket would stay empty. vtctld can't
 * tell whether a backup is complete, but vtbackup starts one only after a successful restore, or for a new shard.
 */
const script = `${controlScript}${backupTimeScript}waited=0
await_restart() {
  while true; do
    tablets="$(ask control GetTablets --keyspace "$keyspace")"
    old="$(printf '%s\\n' "$tablets" | grep -E '^([^ ]+ ){3}(primary|replica|rdonly) ' | grep -v '${revisionTag}: "'"$REVISION"'"' | grep -Eo '^[^ ]+' || true)"
    if [ -z "$old" ]; then return; fi
    if [ "$waited" -ge "$RESTART_SECONDS" ]; then
      refuse "the operator hasn't restarted" $old "with the new settings: see kubectl describe vitessshards"
    fi
    if [ $((waited % 60)) = 0 ]; then say "waiting for the restart of" $old; fi
    waited=$((waited + 5))
    sleep 5
  done
}
need_backup() {
  backups="$(ask control GetBackups "$keyspace/$shard")"
  newest=""
  for backup in $backups; do case "$backup" in *.vtbackup-*) newest="$backup" ;; esac; done
  stale="$(date -u -d "-$STALE_HOURS hours" +%Y%m%d%H%M%S)"
  if [ "$(time_of "$newest")" -ge "$stale" ]; then return; fi
  # With two replicas stopped, none would acknowledge the primary's writes.
  busy="$(ask control GetTablets --keyspace "$keyspace" --shard="$shard" --tablet-type backup)"
  if [ -n "$busy" ]; then fail "shard $shard is taking a backup already: update again when it has ended"; fi
  say "taking a backup of shard $shard, because the bucket has no recent scheduled one"
  control ${backupCommand} "$keyspace/$shard" > /dev/null
}
# A backup stops its tablet, so only shards with a replica can take one.
need_backups() {
  replicas="$(ask control GetTablets --keyspace "$keyspace" --tablet-type replica)"
  seen=""
  while read -r _ _ shard _; do
    case " $seen " in *" $shard "*) continue ;; esac
    seen="$seen $shard"
    need_backup < /dev/null
  done << END
$replicas
END
}
roll_out() {
  for keyspace in $KEYSPACES; do await_restart; done
  for keyspace in $KEYSPACES; do need_backups; done
  echo "All tablets have the new settings"
}
${withRetries("roll_out")}`;

/**
 * A Job that ends when all tablets run with the new image, size and bucket, and that bucket has a backup of each shard. The
 * VitessCluster's status wouldn't do: it is ready before the operator has restarted the first tablet.
 */
export function rolloutJob(
  cluster: string,
  args: WithInputs<VitessEngineArgs>,
  options: pulumi.CustomResourceOptions,
): kubernetes.batch.v1.Job {
  const { keyspaces, tenants, namespace, image, backups } = args;
  const settings = {
    KEYSPACES: keyspaces.flatMap((keyspace) => databasesOf(keyspace, tenants)).join(" "),
    RESTART_SECONDS: "3600",
    REVISION: tabletRevision(args),
    STALE_HOURS: String(2 * backups.intervalHours),
  };
  const variables = { ...settings, CONTROL: derived(namespace, controlAddress) };
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  const job = { image, userId: vitessUserId, script, env, terminationMessagePolicy: "FallbackToLogsOnError" as const };
  const run = {
    namespace,
    job,
    content: [settings, script],
    deadlineSeconds: 24 * 3600,
    retries: 0,
    isRestartable: true,
  };
  return runJob(`${cluster}-rollout`, run, options);
}
