import type { PodMonitorArgs, RuleGroup } from "../../observability/prometheus-operator";
import { type Alert, alertGroup, page, ticket } from "../alerts";
import { instanceLabels } from "./cluster-spec";
import { type CloudNativePgArgs, instancesOf } from "./settings";

const job = "postgres";

export const monitorSpec = (cluster: string): PodMonitorArgs["spec"] => ({
  selector: { matchLabels: instanceLabels(cluster) },
  sampleLimit: 10_000,
  podMetricsEndpoints: [
    { port: "metrics", path: "/metrics", interval: "15s", relabelings: [{ targetLabel: "job", replacement: job }] },
  ],
});

type AlertArgs = Pick<CloudNativePgArgs, "namespace" | "runbooksUrl" | "highAvailability" | "settings">;

/** Each has the label `namespace`, because a cluster may have the databases of several stacks. */
export function cloudNativePgAlerts(args: AlertArgs): RuleGroup[] {
  const { namespace } = args;
  const own = `{job="${job}", namespace="${namespace}"}`;
  const alerts: Alert[] = [
    {
      alert: "DatabasePrimaryMissing",
      expr: `absent(cnpg_pg_replication_in_recovery${own} == 0)`,
      for: "1m",
      labels: page,
      summary: `PostgreSQL in ${namespace} has no primary`,
      description: `Nothing can be written to the database in ${namespace}: no instance is its primary.`,
    },
    {
      alert: "DatabaseConnectionsNearBudget",
      expr:
        `sum by (pod) (cnpg_backends_total${own}) / ` +
        `max by (pod) (cnpg_pg_settings_setting${own.replace("}", ', name="max_connections"}')}) > 0.8`,
      for: "5m",
      labels: ticket,
      summary: "{{ $labels.pod }} has few connections left",
      description: "{{ $value | humanizePercentage }} of the connections that {{ $labels.pod }} accepts are open.",
    },
    ...(args.highAvailability ? replicaAlerts(own, args) : []),
    ...(args.settings.backups ? backupAlerts(own, args) : []),
  ];
  const labelled = alerts.map((alert) => ({ ...alert, labels: { ...alert.labels, namespace } }));
  return [alertGroup("omega-database", labelled, args.runbooksUrl)];
}

function replicaAlerts(own: string, args: AlertArgs): Alert[] {
  const replicas = instancesOf(args) - 1;
  const streaming = `max(cnpg_pg_replication_streaming_replicas${own})`;
  return [
    {
      alert: "DatabaseReplicaMissing",
      expr: `${streaming} < ${replicas}`,
      for: "15m",
      labels: ticket,
      summary: `PostgreSQL in ${args.namespace} lacks a replica`,
      description: `Only {{ $value }} of ${replicas} replicas follow the primary: the loss of another instance stops writes.`,
    },
    {
      alert: "DatabaseCommitsBlocked",
      expr: `${streaming} == 0`,
      for: "1m",
      labels: page,
      summary: `PostgreSQL in ${args.namespace} can't commit`,
      description: "No replica follows the primary, and each commit waits for one.",
    },
    {
      alert: "DatabaseReplicationLag",
      expr: `max by (pod) (cnpg_pg_replication_lag${own}) > 15`,
      for: "5m",
      labels: ticket,
      summary: "{{ $labels.pod }} lags behind its primary",
      description: "{{ $labels.pod }} is {{ $value }} s behind, and so are the reads that it answers.",
    },
  ];
}

function backupAlerts(own: string, { namespace }: AlertArgs): Alert[] {
  const newest = `max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp${own})`;
  const [failed, archived] = ["failed", "archived"].map((end) => `cnpg_pg_stat_archiver_last_${end}_time${own}`);
  return [
    {
      alert: "DatabaseArchiveFailing",
      expr: `${failed} > ${archived}`,
      for: "10m",
      labels: page,
      summary: "{{ $labels.pod }} can't archive its WAL",
      description: "For ten minutes no write has reached the bucket. The WAL fills the volume of {{ $labels.pod }}.",
    },
    {
      alert: "DatabaseBackupTooOld",
      expr: `absent(time() - ${newest} < ${2 * 86_400})`,
      for: "30m",
      labels: page,
      summary: `PostgreSQL in ${namespace} has no recent backup`,
      description: "No base backup has ended in the last two days: a restore takes longer, or is impossible.",
    },
  ];
}
