/** A second replica of a database would corrupt its disk, or answer with other data. So no fix may ask for one. */

import { containersOf, podOf } from "./pods";
import type { Resource } from "./resource";
import { at, isMissing, list, type Value } from "./values";

const storeNames =
  /(^|[-_])(postgres(ql)?|postgis|pgvector|timescaledb|mysql|mariadb|mongo(db)?|redis|valkey|rabbitmq|elasticsearch|opensearch|clickhouse|cassandra|etcd|minio|db|database)(-server)?$/;

export function isStoreImage(image: Value): boolean {
  return typeof image === "string" && storeNames.test(image.replace(/^.*\//, "").replace(/[:@].*/, ""));
}

const diskFields = ["persistentVolumeClaim", "awsElasticBlockStore", "gcePersistentDisk", "azureDisk"];

/** Whether its pods write to a disk that outlives them. */
export function hasDisk(workload: Resource): boolean {
  const volumes = list(at(podOf(workload)?.spec, "volumes"));
  const disks = volumes.flatMap((volume) => diskFields.map((name) => at(volume, name)));
  const hasOwnClaims = list(at(workload.props, "spec", "volumeClaimTemplates")).length > 0;
  return hasOwnClaims || disks.some((disk) => !isMissing(disk) && at(disk, "readOnly") !== true);
}

export function holdsData(workload: Resource): boolean {
  const pod = podOf(workload);
  const running = pod === undefined ? [] : containersOf(pod).filter(({ runsOn }) => runsOn);
  return hasDisk(workload) || running.some(({ container }) => isStoreImage(at(container, "image")));
}

export const storeFix =
  "don't just add a replica, which would corrupt or split its data: move the data to a managed store, or to an operator that replicates it";
