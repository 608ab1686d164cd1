import { type StoredState, textAt, valueAt } from "../../components/shared/stored-state";

export const bucketAddress = (name: string, endpoint?: string): string =>
  endpoint === undefined ? name : `${name} at ${endpoint}`;

/** Address of the bucket that had the older events of event stores after the last update. */
export function storedArchive(state: StoredState): string | undefined {
  const kafka = state.outputsOf("Kafka", "events-kafka");
  const storage = valueAt(kafka, "spec", "kafka", "tieredStorage", "remoteStorageManager", "config");
  const bucket = textAt(storage, "storage.s3.bucket.name");
  return bucket && bucketAddress(bucket, textAt(storage, "storage.s3.endpoint.url"));
}
