import { always } from "../../observability/scraped";
import type { Scenario } from "../alert-scenarios";

export const cluster = {
  ...{ namespace: "database", runbooksUrl: "", highAvailability: true },
  settings: { backups: { bucket: "backups", folder: "prod" } },
};

const of = (metric: string, instance: number, further = "", namespace = "database") =>
  `${metric}{job="postgres", namespace="${namespace}", pod="database-${instance}"${further}}`;
const inRecovery = (instance: number, namespace?: string) =>
  of("cnpg_pg_replication_in_recovery", instance, "", namespace);
const streaming = (instance: number) => of("cnpg_pg_replication_streaming_replicas", instance);
const lag = of("cnpg_pg_replication_lag", 2);
const backends = (state: string) => of("cnpg_backends_total", 1, `, datname="app", usename="web", state="${state}"`);
const [archived, failed] = [
  of("cnpg_pg_stat_archiver_last_archived_time", 1),
  of("cnpg_pg_stat_archiver_last_failed_time", 1),
];
const backup = of("barman_cloud_cloudnative_pg_io_last_available_backup_timestamp", 1);

const hour = 3600;
/** One value for some minutes, then another. */
const until = (minute: number, before: number, after: number) => `${before}x${minute * 4 - 1} ${always(after)}`;

export const healthy: Record<string, string> = {
  ...{ [inRecovery(1)]: always(0), [inRecovery(2)]: always(1), [inRecovery(3)]: always(1) },
  ...{ [streaming(1)]: always(2), [streaming(2)]: always(0), [streaming(3)]: always(0) },
  [lag]: always(0),
  ...{ [backends("active")]: always(10), [backends("idle")]: always(30) },
  [of("cnpg_pg_settings_setting", 1, ', name="max_connections"')]: always(100),
  [of("cnpg_pg_settings_setting", 1, ', name="max_wal_senders"')]: always(10),
  ...{ [archived]: always(100), [failed]: always(-1) },
  [backup]: always(-12 * hour),
};

export const sources = { "instance manager": /^cnpg_/, "plug-in": /^barman_/ };

const firing = (name: string, changes: Scenario["changes"], minutes: number, ...fires: string[]): Scenario => ({
  ...{ name, changes, minutes, fires },
});
const quiet = (name: string, changes: Scenario["changes"], minutes: number, almost: string): Scenario => ({
  ...{ name, changes, minutes, fires: [], almost },
});

export const scenarios: Scenario[] = [
  firing(
    "no primary, while another stack has one",
    { [inRecovery(1)]: undefined, [inRecovery(1, "staging")]: always(0) },
    3,
    "DatabasePrimaryMissing",
  ),
  quiet(
    "a failover of a minute",
    { [inRecovery(1)]: "0x8 stale", [inRecovery(2)]: `1x12 ${always(0)}` },
    3,
    "DatabasePrimaryMissing",
  ),
  firing("81 of 100 connections", { [backends("idle")]: always(71) }, 6, "DatabaseConnectionsNearBudget"),
  quiet("80 of 100 connections", { [backends("idle")]: always(70) }, 6, "DatabaseConnectionsNearBudget"),
  firing("a replica stays away", { [streaming(1)]: always(1) }, 16, "DatabaseReplicaMissing"),
  quiet("a replica is away for 14 minutes", { [streaming(1)]: until(14, 1, 2) }, 16, "DatabaseReplicaMissing"),
  firing("both replicas are away", { [streaming(1)]: always(0) }, 2, "DatabaseCommitsBlocked"),
  quiet("one replica still follows", { [streaming(1)]: always(1) }, 10, "DatabaseCommitsBlocked"),
  firing("a replica is 16 s behind", { [lag]: always(16) }, 6, "DatabaseReplicationLag"),
  quiet("a replica is 15 s behind", { [lag]: always(15) }, 6, "DatabaseReplicationLag"),
  firing("the bucket refuses the WAL", { [failed]: "101+15x100" }, 11, "DatabaseArchiveFailing"),
  quiet(
    "the bucket accepts it again",
    { [failed]: always(200), [archived]: until(9, 100, 540) },
    11,
    "DatabaseArchiveFailing",
  ),
  firing("two nights without a backup", { [backup]: always(-49 * hour) }, 31, "DatabaseBackupTooOld"),
  quiet("one night without a backup", { [backup]: always(-47 * hour) }, 31, "DatabaseBackupTooOld"),
];
