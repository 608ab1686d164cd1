import {
  ArchiveDelivery,
  EventArchive,
  EventBusEngine,
  PodRole,
  type TopicDeclaration,
  TopicKind,
} from "../../components";
import type { RegionArchive } from "../../components/builder/events";
import { defaultExpiryDays } from "../../components/events/event-archive";
import { brokerAccount } from "../../components/events/strimzi/cluster";
import type { RegionCloud } from "../../components/foundation/region-cloud";
import type { ForceDestroyArgs } from "../../components/shared/protection";
import { runError } from "../../components/shared/run-error";
import type { ConfigurationError } from "../configuration/configuration-error";
import { ClusterSource, type EventArchiveSection, type EventsSection, type PlatformSections } from "../schema";
import { bucketAddress } from "./stored-archive";

const storesOf = ({ topics }: Pick<EventsSection, "topics">): string[] =>
  topics.filter(({ kind }) => kind === TopicKind.EventStore).map(({ name }) => name);

/** Rules of the archive, also together with the bus and the cluster. */
export function eventArchiveErrors({ eventArchive, events, cluster }: PlatformSections): ConfigurationError[] {
  if (eventArchive === undefined) return [];
  if (events === undefined) {
    return [{ path: "eventArchive", reason: "needs the section events, which is missing" }];
  }
  const { kafkaImage, bucket } = eventArchive;
  const errors: ConfigurationError[] = [];
  if (events.engine === EventBusEngine.Strimzi && storesOf(events).length === 0) {
    const reason = "needs a topic of kind event-store: with strimzi only those are archived";
    errors.push({ path: "eventArchive", reason });
  }
  if (events.engine === EventBusEngine.Msk) {
    for (const [key, value] of Object.entries({ kafkaImage, bucket })) {
      if (value === undefined) continue;
      errors.push({
        path: `eventArchive.${key}`,
        reason: "must be left out with msk: the platform creates a bucket",
      });
    }
    return errors;
  }
  if (kafkaImage === undefined) {
    const reason = "is missing: Strimzi's own image can't write to an object store";
    errors.push({ path: "eventArchive.kafkaImage", reason });
  }
  if (bucket === undefined && cluster.source !== ClusterSource.Eks) {
    errors.push({
      path: "eventArchive.bucket",
      reason: "is missing: the platform creates a bucket only if cluster.source is eks",
    });
  }
  return errors;
}

/**
 * Brokers keep a week of an archived event store, and only the bucket has the rest. It isn't an error, because the objects may have
 * been copied.
 *
 * @param stored the bucket at the last update
 */
export function eventArchiveWarnings({ eventArchive, events }: PlatformSections, stored: string | undefined): string[] {
  if (stored === undefined || events?.engine !== EventBusEngine.Strimzi) return [];
  const only = `only the bucket ${stored} has the events that are older than a week`;
  if (eventArchive === undefined) {
    return [
      `eventArchive: is missing, but ${only}, and brokers don't start while a topic uses it: put the section back`,
    ];
  }
  const { bucket } = eventArchive;
  if (bucket === undefined || bucketAddress(bucket.name, bucket.endpoint) === stored) return [];
  return [`eventArchive.bucket: has changed, but ${only}: copy its objects before this update, and again after it`];
}

/** Settings of the bus that the archive needs. */
export interface ArchivedBus extends Pick<EventsSection, "engine" | "namespace"> {
  /** All topics, including those of entities. */
  topics: Pick<TopicDeclaration, "retentionHours">[];
}

/** Days for events outside of event stores: at least as many as the longest retention of a topic. */
const expiryDays = ({ topics }: Pick<ArchivedBus, "topics">): number =>
  Math.max(defaultExpiryDays, ...topics.map(({ retentionHours = 0 }) => Math.ceil(retentionHours / 24)));

export function buildEventArchive(
  { kafkaImage, bucket, lockDays }: EventArchiveSection,
  events: ArchivedBus,
  cloud: RegionCloud | undefined,
  deletion: ForceDestroyArgs,
): RegionArchive {
  const nothingMore = { isArchived: false, dependsOn: [], deliver: () => undefined };
  if (bucket !== undefined) {
    const { name, credentials, credentialsSecretName = credentials?.secretName, ...place } = bucket;
    return {
      ...nothingMore,
      remoteStorage: { image: kafkaImage ?? "", bucket: name, credentialsSecretName, ...place },
    };
  }
  if (cloud === undefined) throw runError("eventArchive.bucket: is missing");
  if (events.engine === EventBusEngine.Msk) {
    // AWS doesn't say whether Firehose sends the checksums that a locked bucket requires. If it didn't, nothing would be
    // archived.
    const archive = new EventArchive(
      "event-archive",
      { lockDays, isLockedByPolicy: true, expiryDays: expiryDays(events), ...deletion },
      cloud.options,
    );
    return {
      isArchived: true,
      dependsOn: [archive],
      // MSK has no backups, so events that aren't archived are lost with the cluster.
      deliver: (bus, topics) => {
        new ArchiveDelivery("event-archive", { bus, archive, topics }, cloud.options);
      },
    };
  }
  const archive = new EventArchive("event-archive", { lockDays, ...deletion }, cloud.options);
  const role = new PodRole(
    "event-archive-brokers",
    {
      clusterName: cloud.clusterName,
      namespace: events.namespace,
      serviceAccount: brokerAccount,
      statements: archive.brokerStatements,
    },
    cloud.options,
  );
  const remoteStorage = { image: kafkaImage ?? "", bucket: archive.bucketName, region: cloud.region };
  return { ...nothingMore, remoteStorage, dependsOn: [archive, role] };
}
