import * as kubernetes from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { vitessContent } from "./content";
import { drillName, drillSchedule, drillTimes, oneAfterAnother, restoreSeconds, rowsScript } from "../drills";
import { jobPod, withFinish } from "../jobs";
import { servingShards, shardRanges } from "../shards";
import { databasesOf } from "../tenancy";
import type { VitessEngineArgs } from "./engine-args";
import { controlAddress, vitessUserId } from "./objects";
import {
  scratchClaim,
  scratchFolders,
  scratchSidecars,
  scratchVolumes,
  targetEnvironment,
  targetScript,
} from "./scratch-tablet";
import { type WithInputs, withKnown } from "../engine";
import { derived } from "../../shared/inputs";

/**
 * Restores the newest backup of each shard every week, also of tenants' databases, and compares its tables and rows with a live
 * replica. The restored tablet takes no queries (`spare`) and is deleted afterwards. Each shard has its own pod, one after
 * another on the same volume, and a failed one doesn't stop the others.
 */
export function restoreDrills(
  cluster: string,
  args: WithInputs<VitessEngineArgs>,
  options: pulumi.CustomResourceOptions,
): void {
  args.keyspaces.forEach((keyspace, index) => {
    const name = drillName(cluster, keyspace.name);
    // Shards that a resharding is filling have no complete backup yet.
    const targets = { databases: databasesOf(keyspace, args.tenants), shards: shardRanges(servingShards(keyspace)) };
    const environment = targetEnvironment(name, targets, args.zones);
    // Tenants' databases have the same tables.
    const content = vitessContent(args.keyspaces, args.tenants).find((each) => each.keyspace === targets.databases[0]);
    const env = Object.entries({
      CONTROL: derived(args.namespace, controlAddress),
      VTDATAROOT: scratchFolders.data,
      TABLES: Object.keys(content?.vschema.tables ?? {}).join(" "),
    }).map(([variable, value]) => ({ name: variable, value }));
    const claim = new kubernetes.core.v1.PersistentVolumeClaim(
      name,
      {
        // The volume is bound only when the first drill uses it.
        metadata: { name, namespace: args.namespace, annotations: { "pulumi.com/skipAwait": "true" } },
        spec: withKnown(args, scratchClaim),
      },
      options,
    );
    new kubernetes.batch.v1.CronJob(
      name,
      {
        metadata: { name, namespace: args.namespace },
        spec: {
          ...drillTimes,
          schedule: drillSchedule(index),
          jobTemplate: {
            spec: {
              ...oneAfterAnother(targets.databases.length * targets.shards.length),
              template: withKnown(args, (known) =>
                jobPod({
                  name,
                  image: args.image,
                  userId: vitessUserId,
                  script: drillScript,
                  env: [...environment, ...env],
                  podDeadlineSeconds: restoreSeconds,
                  sidecars: scratchSidecars(cluster, environment, known),
                  volumes: scratchVolumes(cluster, claim.metadata.name, args),
                  volumeMounts: [
                    { name: "socket", mountPath: scratchFolders.socket },
                    { name: "data", mountPath: scratchFolders.data, readOnly: true },
                  ],
                }),
              ),
            },
          },
        },
      },
      options,
    );
  });
}

const work = `echo "Restoring the newest backup of $KEYSPACE/$SHARD"
# Without one the tablet would copy its primary, which proves nothing.
if [ -z "$(control GetBackups --limit 1 "$KEYSPACE/$SHARD")" ]; then echo "There is no backup"; exit 1; fi
# Vitess has this file until the restore has ended. Its topology wouldn't do: the operator deletes tablets that it didn't make.
until [ ! -e "$VTDATAROOT/$(printf 'vt_%010d' "$TABLET_ID")/restore_in_progress" ] && query "SELECT 1" > /dev/null 2>&1; do
  sleep 10
done
live="$(control GetTablets --keyspace "$KEYSPACE" --shard "$SHARD" --tablet-type replica | head -n 1 | cut -d ' ' -f 1)"
for table in $TABLES; do
  if ! query "CHECK TABLE \\\`$table\\\`" | grep -q 'OK$'; then echo "$table is damaged"; exit 1; fi
  restored="$(query "SELECT COUNT(*) FROM \\\`$table\\\`")"
  there="$(control ExecuteFetchAsDBA "$live" "SELECT COUNT(*) AS there FROM \\\`$table\\\`" | grep -Eo '[0-9]+' | tail -n 1)"
  if [ -z "$there" ]; then echo "$table can't be counted on a live replica"; exit 1; fi
  echo "$table: $restored rows restored, $there in use"
  # What was written since the backup isn't in it.
  if lacks_rows "$restored" "$there"; then echo "$table lacks rows"; exit 1; fi
done
if nothing_came_back; then echo "No table has any rows"; exit 1; fi
`;

const finish = `  control DeleteTablets "$TABLET" > /dev/null 2>&1 || true
  if [ "$code" != 0 ]; then echo "$KEYSPACE/$SHARD: the newest backup was not restored whole"; fi
`;

export const drillScript = `${targetScript}${rowsScript}control() { vtctldclient --server "$CONTROL" "$@"; }
query() { mysql --socket ${scratchFolders.socket}/mysql.sock --user vt_dba --batch --skip-column-names --execute "$1" "$KEYSPACE"; }
${withFinish(finish, work)}`;
