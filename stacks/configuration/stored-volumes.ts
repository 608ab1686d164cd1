import { brokerVolumes, snapshotVolumes, type StoreVolumes } from "../../components/builder/history/volumes";
import type { StoredResources } from "../../components/shared/stored-resources";
import { StoredState, textAt, valueAt } from "../../components/shared/stored-state";

/** Volumes of the stack's stores, as the last update left them in the state. */
export interface StoredVolumes {
  brokers?: StoreVolumes;
  /** Address of the bucket with the older events of event stores. */
  archive?: string;
  snapshots?: StoreVolumes;
}

export const bucketAddress = (name: string, endpoint?: string): string =>
  endpoint === undefined ? name : `${name} at ${endpoint}`;

export function storedVolumes(resources: StoredResources): StoredVolumes {
  const state = StoredState.of(resources);
  const kafka = state.outputsOf("Kafka", "events-kafka");
  const storage = valueAt(kafka, "spec", "kafka", "tieredStorage", "remoteStorageManager", "config");
  const bucket = textAt(storage, "storage.s3.bucket.name");
  return {
    brokers: brokerVolumes(state, "events"),
    archive: bucket && bucketAddress(bucket, textAt(storage, "storage.s3.endpoint.url")),
    snapshots: snapshotVolumes(state, "cache"),
  };
}
