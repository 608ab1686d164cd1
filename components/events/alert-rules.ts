import { type Alert, alertGroup } from "../observability/alerts";
import { type RuleGroup, Severity } from "../observability/prometheus-operator";
import { kafkaJob } from "./monitoring";

/** A consumer group that has members only while events wait for it. */
export interface SleepingGroup {
  group: string;
  /** All that it reads, retry topics too. */
  topics: string[];
}

export interface EventAlertRulesArgs {
  /** Name of the bus's namespace. */
  namespace: string;
  minInSyncReplicas: number;
  /** Whether the brokers and their volumes are in the cluster. */
  hasOwnBrokers: boolean;
  /** Consumer groups that must always have a member. @default none */
  groups?: string[];
  /** Consumer groups of services that scale to zero. They must have a member while events wait. @default none */
  sleepingGroups?: SleepingGroup[];
  /** Retry topics in which events wait for so long that their lag is no sign of trouble. @default none */
  delayedTopics?: string[];
  /** Regions whose topics MirrorMaker replicates here. @default none */
  mirroredRegions?: string[];
  runbooksUrl: string;
}

const ticket = { severity: Severity.Ticket };
const page = { severity: Severity.Page };

/** A retry topic with a longer delay is one of `delayedTopics`. It is half of what ConsumerStalled allows. */
export const longestWatchedDelayMilliseconds = 300_000;

const anyTopicOf = (topics: readonly string[]): string => topics.map((topic) => topic.replaceAll(".", "[.]")).join("|");

/** Lag of a subscription's groups, over all partitions. A group that never committed reports -1, which counts as 0. */
function lagWithout(topics: readonly string[]): string {
  const others = topics.length === 0 ? "" : `{topic!~"${anyTopicOf(topics)}"}`;
  return `sum by (consumergroup, topic) (clamp_min(kafka_consumergroup_lag${others}, 0))`;
}

/** Whether a series is missing. The result of `absent` has no labels, so this adds them. */
const missing = (series: string, label: string, value: string): string =>
  `label_replace(absent(${series}), "${label}", "${value}", "", "")`;

const consumers = (groups: string[], sleeping: SleepingGroup[], lag: string): Alert[] => [
  ...(groups.length + sleeping.length === 0 ? [] : [consumerMissing(groups, sleeping)]),
  {
    alert: "ConsumerLagGrowing",
    expr:
      "sum by (consumergroup, topic) (delta(clamp_min(kafka_consumergroup_lag, 0)[15m:1m])) > 0 " + `and ${lag} > 100`,
    for: "15m",
    labels: ticket,
    summary: "{{ $labels.consumergroup }} falls behind on {{ $labels.topic }}",
    description:
      "{{ $labels.consumergroup }} is further behind on {{ $labels.topic }} than 15 minutes ago, by {{ $value | humanize }} " +
      "messages: more come than are handled.",
  },
  {
    alert: "ConsumerStalled",
    expr: `${lag} > 0 unless ` + "sum by (consumergroup, topic) (delta(kafka_consumergroup_current_offset[10m])) > 0",
    for: "10m",
    labels: page,
    summary: "{{ $labels.consumergroup }} handles nothing of {{ $labels.topic }}",
    description:
      "{{ $value | humanize }} messages of {{ $labels.topic }} wait, and {{ $labels.consumergroup }} has committed none for " +
      "ten minutes.",
  },
  {
    alert: "DeadLettersWaiting",
    expr:
      'sum by (topic) (kafka_topic_partition_current_offset{topic=~".+[.]dead-letter"} ' +
      "- kafka_topic_partition_oldest_offset) > 0",
    for: "1m",
    labels: ticket,
    summary: "{{ $labels.topic }} is not empty",
    description: "{{ $value | humanize }} messages in {{ $labels.topic }} failed in every attempt and need attention.",
  },
];

const memberless = (group: string): string =>
  missing(`kafka_consumergroup_members{consumergroup="${group}"} > 0`, "consumergroup", group);

/** Whether events wait for a group. In a partition for which it never committed, all of them do. */
function waitingFor({ group, topics }: SleepingGroup): string {
  const own = `topic=~"${anyTopicOf(topics)}"`;
  const byPartition = (series: string) => `max by (topic, partition) (${series})`;
  const committed = `kafka_consumergroup_current_offset{consumergroup="${group}"}`;
  const next = byPartition(`${committed} or kafka_topic_partition_oldest_offset{${own}}`);
  return `${byPartition(`kafka_topic_partition_current_offset{${own}}`)} > ${next}`;
}

/** A group that never committed has no lag, however many events wait for it. */
const consumerMissing = (groups: string[], sleeping: SleepingGroup[]): Alert => ({
  alert: "ConsumerMissing",
  // Without the exporter all groups seem to be missing. KafkaNotScraped reports that instead.
  expr: `(${[
    ...groups.map(memberless),
    ...sleeping.map((each) => `(${memberless(each.group)} and on () ${waitingFor(each)})`),
  ].join(" or ")}) and on () kafka_brokers`,
  for: "15m",
  labels: ticket,
  summary: "{{ $labels.consumergroup }} has no consumers",
  description: "For 15 minutes no consumer has been in the group {{ $labels.consumergroup }}: its messages wait.",
});

/**
 * Age in seconds of a service's oldest unpublished event, or 0 if there is none. Each replica reports it without labels: these
 * two come from scraping.
 */
const oldestInOutbox = "max by (namespace, service) (omega_outbox_oldest_event_seconds)";

/**
 * A service without pods reports nothing, so its last report counts for a day. That age no longer grows, so its threshold is
 * lower: just above the 10 seconds in which a relay takes over another's lease. The subquery's step is the scrape interval, because
 * a longer one could miss the last report.
 */
const outboxStalled: Alert = {
  alert: "OutboxStalled",
  expr: `${oldestInOutbox} > 60 or (last_over_time((${oldestInOutbox})[1d:15s]) > 15 unless ${oldestInOutbox})`,
  for: "5m",
  labels: page,
  summary: "{{ $labels.service }} has unpublished events",
  description:
    "The oldest event in the outbox of {{ $labels.service }} had waited {{ $value | humanizeDuration }} when it was last reported.",
};

const volumeSeries = (metric: string, namespace: string): string =>
  `kubelet_volume_stats_${metric}_bytes{namespace="${namespace}", persistentvolumeclaim=~"data-.+"}`;

function partitions({ namespace, minInSyncReplicas, hasOwnBrokers }: EventAlertRulesArgs): Alert[] {
  const volumesUnknown = hasOwnBrokers ? ` or absent(${volumeSeries("available", namespace)})` : "";
  return [
    {
      alert: "KafkaPartitionsUnderReplicated",
      expr: "sum by (topic) (kafka_topic_partition_under_replicated_partition) > 0",
      for: "15m",
      labels: ticket,
      summary: "{{ $labels.topic }} is under-replicated",
      description: "{{ $value }} partitions of {{ $labels.topic }} have been under-replicated for 15 minutes.",
    },
    {
      alert: "KafkaPartitionsNotWritable",
      expr: `count by (topic) (kafka_topic_partition_in_sync_replica < ${minInSyncReplicas}) > 0`,
      for: "1m",
      labels: page,
      summary: "{{ $labels.topic }} can't be written to",
      description:
        `{{ $value }} partitions of {{ $labels.topic }} have fewer than ${minInSyncReplicas} in-sync replicas: producers with ` +
        "acks=all are refused.",
    },
    {
      alert: "KafkaNotScraped",
      expr: `up{job="${kafkaJob}"} == 0 or absent(kafka_brokers)${volumesUnknown}`,
      for: "10m",
      labels: ticket,
      summary: "Kafka's metrics are missing",
      description: "Brokers, their volumes, exporter or mirrors aren't scraped: the alerts on them can't fire.",
    },
  ];
}

/**
 * Latency is measured on arriving messages, so without any there is no value. But the consumer polls its source about twice a
 * second, with or without messages.
 */
const mirrorStopped = (regions: string[]): Alert => ({
  alert: "MirrorStopped",
  expr: `max by (source) (${[
    ...regions.map((region) => {
      const reader = `client_id=~"${region}->.+[|]replication-consumer"`;
      return missing(`kafka_consumer_consumer_fetch_manager_metrics_fetch_rate{${reader}} > 0`, "source", region);
    }),
    // Failed tasks are restarted again and again, and run for a moment each time.
    "label_replace(max by (connector) (max_over_time(kafka_connect_connect_worker_metrics_connector_failed_task_count[5m])) > 0, " +
      '"source", "$1", "connector", "(.+)->.+")',
  ].join(" or ")})`,
  for: "10m",
  labels: ticket,
  summary: "Topics of {{ $labels.source }} aren't replicated",
  description: "For ten minutes MirrorMaker has not reached {{ $labels.source }}, or some of its tasks have failed.",
});

function ownBrokers({ namespace, mirroredRegions = [] }: EventAlertRulesArgs): Alert[] {
  const volume = (metric: string) => volumeSeries(metric, namespace);
  const free = `${volume("available")} / ${volume("capacity")}`;
  return [
    {
      alert: "KafkaPartitionsOffline",
      expr: "max(kafka_controller_kafkacontroller_offlinepartitionscount) > 0",
      for: "1m",
      labels: page,
      summary: "Partitions have no leader",
      description: "{{ $value }} partitions have no leader: nothing can be written to them or read from them.",
    },
    {
      alert: "KafkaNoController",
      // Without any controller the sum has no value.
      expr: "(sum(kafka_controller_kafkacontroller_activecontrollercount) or vector(0)) != 1",
      for: "2m",
      labels: page,
      summary: "Kafka has {{ $value }} active controllers",
      description: "{{ $value }} controllers are active, not one: no leader can be elected and nothing can be changed.",
    },
    {
      alert: "KafkaVolumeFilling",
      expr: `${free} < 0.4 and predict_linear(${volume("available")}[6h], 86400) < 0`,
      for: "30m",
      labels: ticket,
      summary: "{{ $labels.persistentvolumeclaim }} will be full within a day",
      description: "{{ $value | humanizePercentage }} of {{ $labels.persistentvolumeclaim }} are free, and shrinking.",
    },
    {
      alert: "KafkaVolumeNearlyFull",
      expr: `${free} < 0.1`,
      for: "5m",
      labels: page,
      summary: "{{ $labels.persistentvolumeclaim }} is nearly full",
      description:
        "{{ $value | humanizePercentage }} of {{ $labels.persistentvolumeclaim }} are free: a broker whose volume is full stops.",
    },
    {
      alert: "MirrorBehind",
      // Age of the messages when they arrived.
      expr: "max by (topic) (kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_max) > 60000",
      for: "10m",
      labels: ticket,
      summary: "Replication of {{ $labels.topic }} lags",
      description:
        "Messages of {{ $labels.topic }} arrive {{ $value | humanize }} ms after they were written in their own region.",
    },
    ...(mirroredRegions.length === 0 ? [] : [mirrorStopped(mirroredRegions)]),
  ];
}

export function eventAlertGroups(args: EventAlertRulesArgs): RuleGroup[] {
  const { hasOwnBrokers, groups = [], sleepingGroups = [], delayedTopics = [], runbooksUrl } = args;
  return [
    alertGroup("omega-events-consumers", consumers(groups, sleepingGroups, lagWithout(delayedTopics)), runbooksUrl),
    alertGroup("omega-events-brokers", [...partitions(args), ...(hasOwnBrokers ? ownBrokers(args) : [])], runbooksUrl),
    alertGroup("omega-events-outbox", [outboxStalled], runbooksUrl),
  ];
}
