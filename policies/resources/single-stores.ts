/** A second replica of a store may corrupt its disk, or answer with other data. The pack can't see whether it replicates, so no fix just asks for one. */

import { isDataVolume } from "./data-volumes";
import { kindOf } from "./kubernetes";
import { containersOf, podOf } from "./pods";
import { isSet, valuesAt } from "./requirements";
import type { Resource } from "./resource";
import { at, isMissing, list, textOf, unknown, type Value } from "./values";

const storeNames =
  /(^|[-_])(postgres(ql)?|postgis|pgvector|timescaledb|mysql|mariadb|mongo(db)?|redis|valkey|rabbitmq|elasticsearch|opensearch|clickhouse|cassandra|etcd|minio|db|database)(-server)?$/;

export function isStoreImage(image: Value): boolean {
  return typeof image === "string" && storeNames.test(image.replace(/^.*\//, "").replace(/[:@].*/, ""));
}

/** Kubernetes' volumes that outlive a pod. Inline `csi` volumes don't. */
const diskFields = [
  ...["persistentVolumeClaim", "hostPath", "nfs", "cephfs", "rbd", "iscsi", "fc", "glusterfs", "cinder"],
  ...["awsElasticBlockStore", "gcePersistentDisk", "azureDisk", "azureFile", "portworxVolume", "vsphereVolume"],
];

/** Cloud Run's. */
const networkFields = ["nfs", "gcs", "csi"];

/** Whether a volume has one of these sources, and may be written. A node's socket holds no data. */
const isWritable = (volume: Value, fields: readonly string[]): boolean =>
  fields
    .map((field) => at(volume, field))
    .some((disk) => !isMissing(disk) && at(disk, "readOnly") !== true && !textOf(at(disk, "path")).endsWith(".sock"));

/** Whether the spec of a pod, or of a Knative revision, has a disk that isn't only mounted for reading. */
function writesToDisk(spec: Value): boolean {
  const mounts = valuesAt(spec, "containers[].volumeMounts[]").map(({ value }) => value);
  const isOnlyRead = (volume: Value): boolean => {
    const own = mounts.filter((mount) => at(mount, "name") === at(volume, "name"));
    return own.length > 0 && own.every((mount) => at(mount, "readOnly") === true);
  };
  // A claim may have only one node, even for readers.
  const isClaim = (volume: Value): boolean => !isMissing(at(volume, "persistentVolumeClaim"));
  return list(at(spec, "volumes")).some(
    (volume) => isWritable(volume, diskFields) && (isClaim(volume) || !isOnlyRead(volume)),
  );
}

/** Further images that keep their data inside. */
const statefulNames = /(^|[-_/])(couchdb|influxdb|neo4j|qdrant|meilisearch|typesense|zookeeper|all-in-one|aio)([:@]|$)/;

/** The usual ports of MySQL, PostgreSQL, Redis, Elasticsearch and MongoDB. */
const storePorts: Value[] = [3306, 5432, 6379, 9200, 27017];

/** These listen on a store's port, and have no data. */
const proxyNames = /proxy|bouncer|pool|pgcat|router|envoy|nginx|socat|tunnel/;

/** An application's image may have its database inside. */
function hasStoreInside(container: Value): boolean {
  const image = textOf(at(container, "image"));
  const ports = ["ports", "portMappings"].flatMap((field) => list(at(container, field)));
  const hasPort = ports.some((port) => storePorts.includes(at(port, "containerPort")));
  return statefulNames.test(image) || (hasPort && !proxyNames.test(image));
}

export const runsStore = (containers: readonly Value[]): boolean =>
  containers.some((each) => isStoreImage(at(each, "image")) || hasStoreInside(each));

function runningContainers(workload: Resource): Value[] {
  const pod = podOf(workload);
  const running = pod === undefined ? [] : containersOf(pod).filter(({ runsOn }) => runsOn);
  return running.map(({ container }) => container);
}

export const isKnownStore = (workload: Resource): boolean => runsStore(runningContainers(workload));

/** Whether a workload of Kubernetes has a store's image, or writes to a disk that outlives its pods. */
export function surelyHoldsData(workload: Resource): boolean {
  const hasOwnClaims = list(at(workload.props, "spec", "volumeClaimTemplates")).length > 0;
  const hasStoreImage = runningContainers(workload).some((each) => isStoreImage(at(each, "image")));
  return hasOwnClaims || hasStoreImage || writesToDisk(podOf(workload)?.spec);
}

/** Also by a store's port, or a less known image. That is enough to choose a careful fix, but not to drop a finding. */
export const holdsData = (workload: Resource): boolean => surelyHoldsData(workload) || isKnownStore(workload);

export const isStatefulSet = (workload: Resource): boolean => kindOf(workload) === "apps:StatefulSet";

/** Whether each pod may have data of its own, although it has no disk. */
export const mayHoldData = (workload: Resource): boolean =>
  isStatefulSet(workload) || list(at(podOf(workload)?.spec, "volumes")).some(isDataVolume);

/** The same for a revision of Knative, Cloud Run or Container Apps: whatever has `containers` and `volumes`. */
export function revisionHoldsData(revision: Value): boolean {
  const isShared = (volume: Value): boolean =>
    isWritable(volume, networkFields) || /AzureFile$|^Smb$/.test(textOf(at(volume, "storageType")));
  const hasDisk = writesToDisk(revision) || list(at(revision, "volumes")).some(isShared);
  return hasDisk || runsStore(list(at(revision, "containers")));
}

/** A task's volume without one of these ends with the task. */
const taskVolumeFields = [
  "efsVolumeConfiguration",
  "fsxWindowsFileServerVolumeConfiguration",
  "dockerVolumeConfiguration",
  "hostPath",
  "configureAtLaunch",
];

/** The same for a task definition of ECS, with its parsed containers. */
export function taskHoldsData(props: Value, containers: readonly Value[]): boolean {
  const mounts = containers.flatMap((container) => list(at(container, "mountPoints")));
  const written = mounts.filter((mount) => at(mount, "readOnly") !== true).map((mount) => at(mount, "sourceVolume"));
  const isLasting = (volume: Value): boolean =>
    taskVolumeFields.some((field) => isSet(at(volume, field)) && at(volume, field) !== false);
  const mayBeWritten = (volume: Value): boolean => containers.includes(unknown) || written.includes(at(volume, "name"));
  return (
    runsStore(containers) || list(at(props, "volumes")).some((volume) => isLasting(volume) && mayBeWritten(volume))
  );
}

export const storeFix =
  "don't just add a replica, which is safe only if the program replicates its data or can share it: set that up first, or move the data to a managed store or an operator";
