/** Volumes of stores whose operators ignore some changes, as the last update left them in the state. */

import { z } from "zod";
import { poolsAnnotation, storageWarnings } from "../../components/events/strimzi/cluster";
import type { StoredResources } from "../../components/shared/stored-resources";

export interface StoreVolumes {
  namespace: string;
  gibibytes: number;
  storageClassName?: string;
}

export interface StoredVolumes {
  /** Missing until Strimzi has confirmed them. So a stack whose last change was ignored may go back to what it really has. */
  brokers?: StoreVolumes;
  /** Address of the bucket with the older events of event stores. */
  archive?: string;
  snapshots?: StoreVolumes;
}

const metadata = z.object({ namespace: z.string() });
const brokers = z.object({ gibibytes: z.number(), storageClassName: z.string().exactOptional() });

const confirmedKafka = z.object({
  kind: z.literal("Kafka"),
  metadata: metadata.extend({ generation: z.number() }),
  spec: z.object({
    kafka: z.object({
      template: z.object({
        persistentVolumeClaim: z.object({
          metadata: z.object({ annotations: z.object({ [poolsAnnotation]: z.string() }) }),
        }),
      }),
    }),
  }),
  status: z.object({
    observedGeneration: z.number(),
    conditions: z.array(z.object({ type: z.string(), reason: z.string().default("") })),
  }),
});

const tieredKafka = z.object({
  spec: z.object({
    kafka: z.object({
      tieredStorage: z.object({
        remoteStorageManager: z.object({
          config: z.object({ "storage.s3.bucket.name": z.string(), "storage.s3.endpoint.url": z.string().optional() }),
        }),
      }),
    }),
  }),
});

const savedDragonfly = z.object({
  kind: z.literal("Dragonfly"),
  metadata,
  spec: z.object({
    snapshot: z.object({
      persistentVolumeClaimSpec: z.object({
        storageClassName: z.string().optional(),
        resources: z.object({ requests: z.object({ storage: z.string().endsWith("Gi") }) }),
      }),
    }),
  }),
});

export const bucketAddress = (name: string, endpoint?: string): string =>
  endpoint === undefined ? name : `${name} at ${endpoint}`;

export function storedVolumes(resources: StoredResources): StoredVolumes {
  const named = (end: string) => Object.entries(resources).find(([urn]) => urn.endsWith(end))?.[1];
  const kafka = named(":Kafka::events-kafka");
  const bucket = tieredKafka.safeParse(kafka).data?.spec.kafka.tieredStorage.remoteStorageManager.config;
  return {
    brokers: brokerVolumes(kafka),
    archive: bucket && bucketAddress(bucket["storage.s3.bucket.name"], bucket["storage.s3.endpoint.url"]),
    snapshots: snapshotVolumes(named(":Dragonfly::cache-dragonfly")),
  };
}

function brokerVolumes(stored: unknown): StoreVolumes | undefined {
  const kafka = confirmedKafka.safeParse(stored).data;
  if (kafka === undefined || kafka.status.observedGeneration < kafka.metadata.generation) return undefined;
  const { conditions } = kafka.status;
  if (conditions.every(({ type }) => type !== "Ready")) return undefined;
  if (conditions.some(({ reason }) => storageWarnings.includes(reason))) return undefined;
  const said = kafka.spec.kafka.template.persistentVolumeClaim.metadata.annotations[poolsAnnotation];
  return { namespace: kafka.metadata.namespace, ...brokers.parse(JSON.parse(said)) };
}

function snapshotVolumes(stored: unknown): StoreVolumes | undefined {
  const dragonfly = savedDragonfly.safeParse(stored).data;
  if (dragonfly === undefined) return undefined;
  const { storageClassName, resources } = dragonfly.spec.snapshot.persistentVolumeClaimSpec;
  const gibibytes = Number.parseFloat(resources.requests.storage);
  return { namespace: dragonfly.metadata.namespace, gibibytes, storageClassName };
}

/** The end of an error about another StorageClass. Naming the default class counts as a change too. */
export const keepStorageClass = ({ storageClassName }: StoreVolumes): string =>
  storageClassName === undefined ? "leave it out" : `set it to ${storageClassName}`;
