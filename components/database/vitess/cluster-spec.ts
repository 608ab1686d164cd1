import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { textDigest } from "../../service/configuration-digest";
import { gracePeriodSeconds, terminationDrainSeconds, undisturbed } from "../../service/pod";
import { Size } from "../../service/size";
import { derived, type FieldInputs, text } from "../../shared/inputs";
import { type BackupArgs, needsPathStyle } from "../backups";
import { movingSteps, partitionings, type Partitions, shardRanges } from "../shards";
import { type KeyspaceIsolation, TenantIsolation } from "../tenancy";
import { transactionSeconds } from "../transactions";
import { accessFiles, accessFolder, type DatabaseAccessRules } from "./access";
import type { QueryRule } from "./query-rules";
import { memoryOptions, storeResources, vitessSize } from "./sizes";
import { cellName, type Durability, replicasPerShard, spreadOverZones } from "./topology";
import { gatewayModeFlags, tabletModeFlags, type TransactionMode } from "./transaction-mode";
import type { SecretSource, TabletPool, VitessCell, VitessClusterArgs, VitessKeyspace } from "./vitess-cluster";
import { revisionTag } from "./programs/names";

/** A keyspace, with the name that it has in Vitess. */
export interface VitessKeyspacePlan extends Partitions {
  access: DatabaseAccessRules;
  ownMigrations?: boolean;
  tenantIsolation?: KeyspaceIsolation;
  /** ConfigMap with the files of access rules. */
  accessConfigMapName: pulumi.Input<string>;
}

export interface ClusterSpecArgs {
  /** Labels of etcd's pods. */
  etcdLabels: Record<string, string>;
  etcdAcrossZones: boolean;
  /** Undefined: that of the operator's own Service. */
  etcdAddress?: string;
  zones: string[];
  keyspaces: VitessKeyspacePlan[];
  durability: Durability;
  transactionMode: TransactionMode;
  size: Size;
  /** Replicas of each shard for long reads. They never become primary. */
  batchReplicas: number;
  gatewayReplicas: number;
  gibibytes: number;
  storageClassName?: pulumi.Input<string>;
  image: pulumi.Input<string>;
  backups: BackupArgs;
  /** ServiceAccount of the pod that lists backups. */
  backupStorageAccount: pulumi.Input<string>;
  usersSecret: SecretSource;
  initScriptSecret: SecretSource;
  certificateSecretName: string;
  isProtected: boolean;
}

/**
 * Most seconds that a replica may lag behind its primary. Gateways ignore slower ones. This is the bound of bounded staleness.
 */
export const stalenessSeconds = 30;

/** How far back a tablet can be restored to a chosen second. Vitess' own `my.cnf` keeps binary logs for only 3 days. */
const binaryLogDays = 30;

/** A cluster over the zones. Each zone is a cell with its own gateways and its share of each shard's replicas. */
export function vitessClusterSpec(args: ClusterSpecArgs): FieldInputs<VitessClusterArgs["spec"]> {
  const { image, backups, zones, size } = args;
  const cells = zones.map(cellName);
  return {
    images: {
      vtctld: image,
      vtgate: image,
      vttablet: image,
      vtorc: image,
      vtbackup: image,
      mysqld: { mysql80Compatible: image },
    },
    backup: {
      engine: "builtin",
      locations: [
        {
          s3: {
            bucket: backups.bucket,
            keyPrefix: backups.folder,
            region: backups.region,
            endpoint: backups.endpoint,
            forcePathStyle: needsPathStyle(backups) ? true : undefined,
            authSecret: backups.credentials,
          },
        },
      ],
      schedules: [
        {
          name: "all-shards",
          schedule: `0 */${backups.intervalHours} * * *`,
          strategies: args.keyspaces.flatMap((keyspace) =>
            shardsOf(keyspace).map((shard) => ({
              name: `${keyspace.name}-${safeName(shard)}`.replaceAll("_", "-"),
              keyspace: keyspace.name,
              shard,
            })),
          ),
          // Each backup restores the one before, catches up, and uploads the result. So it also proves that the last one works.
          resources: storeResources(vitessSize(size).mysqld),
          concurrencyPolicy: "Forbid",
          jobTimeoutMinute: 60 * backups.intervalHours,
          // Without it the operator counts a new shard's missed runs from the schedule's creation, and gives up beyond 100.
          startingDeadlineSeconds: 3600 * backups.intervalHours,
          // The alert reads the time of the last one.
          successfulJobsHistoryLimit: 1,
          failedJobsHistoryLimit: 3,
          annotations: undisturbed,
        },
      ],
      subcontroller: { serviceAccountName: args.backupStorageAccount },
    },
    globalLockserver: {
      cellInfoAddress: args.etcdAddress,
      etcd: {
        createPDB: true,
        resources: storeResources({ cpu: "200m", memory: "512Mi" }),
        dataVolumeClaimTemplate: volumeClaim(args, 5),
        affinity: etcdAffinity(args),
      },
    },
    vitessDashboard: {
      cells,
      replicas: 2,
      resources: storeResources({ cpu: "100m", memory: "256Mi" }),
      // A vtctld that ends during a switch of shards leaves writes stopped. Its pod has 30 seconds to end.
      annotations: undisturbed,
      extraFlags: { "onterm-timeout": "25s" },
    },
    cells: zones.map((zone) => cell(zone, args)),
    keyspaces: args.keyspaces.map((keyspace) => vitessKeyspace(keyspace, args)),
    updateStrategy: { type: "Immediate" },
  };
}

/** Replaces the operator's own preference, which names zones by a deprecated label. A volume keeps a member in its first zone. */
function etcdAffinity({ etcdLabels, etcdAcrossZones }: ClusterSpecArgs): types.input.core.v1.Affinity {
  const apart = (topologyKey: string) => ({ labelSelector: { matchLabels: etcdLabels }, topologyKey });
  const zones = apart("topology.kubernetes.io/zone");
  const nodes = apart("kubernetes.io/hostname");
  return {
    podAntiAffinity: etcdAcrossZones
      ? { requiredDuringSchedulingIgnoredDuringExecution: [zones] }
      : {
          preferredDuringSchedulingIgnoredDuringExecution: [
            { weight: 100, podAffinityTerm: nodes },
            { weight: 50, podAffinityTerm: zones },
          ],
        },
  };
}

/**
 * Returns a digest of the settings that a keyspace's tablets read only at their start. It is in a flag, so the operator restarts
 * them when it changes, and an update waits for that.
 */
export function tabletRevision(
  {
    image,
    size,
    etcdAcrossZones,
    transactionMode,
    backups: { bucket, folder, endpoint },
  }: Pick<ClusterSpecArgs, "image" | "backups" | "etcdAcrossZones" | "transactionMode"> & {
    size: pulumi.Input<Size>;
  },
  queryRules: readonly QueryRule[],
): pulumi.Input<string> {
  // With it the tablets get another address of etcd.
  const ofEtcd = etcdAcrossZones ? ["nearest etcd"] : [];
  const ofMode = Object.values(tabletModeFlags(transactionMode));
  const files = [JSON.stringify(queryRules), derived(size, renderMySqlConfig)];
  const settings = [image, size, bucket, folder, endpoint, ...ofEtcd, ...ofMode, ...files];
  return derived(settings, (known) => textDigest(JSON.stringify(known)));
}

/** Returns the lines that the operator appends to Vitess' own `my.cnf`. */
function renderMySqlConfig(size: Size): string {
  const { mysqld, transactions, queries } = vitessSize(size);
  return [
    // Room for the connections of the operator's agents, replication and backups.
    `max_connections = ${transactions + queries + 200}`,
    ...memoryOptions({ mysqld }),
    // Vitess switches this log on, in a file beside the data that nobody reads and nothing truncates.
    "slow_query_log = OFF",
    `binlog_expire_logs_seconds = ${binaryLogDays * 24 * 3600}`,
    "",
  ].join("\n");
}

/** Tablets of all shards of one database. */
export const tabletsOf = (keyspace: Omit<Partitions, "name">, batchReplicas: number): number =>
  shardsOf(keyspace).length * (replicasPerShard + batchReplicas);

export const shardsOf = (keyspace: Omit<Partitions, "name">): string[] => [
  ...new Set(partitionings(keyspace).flatMap(shardRanges)),
];

/** Name of a shard in the operator's labels, with `x` for an open end. */
export const safeName = (shard: string): string => {
  const [start = "", end = ""] = shard.split("-");
  return `${start === "" ? "x" : start}-${end === "" ? "x" : end}`;
};

function cell(zone: string, args: ClusterSpecArgs): VitessCell {
  const certificate = (key: string) => ({ name: args.certificateSecretName, key });
  const isShared = args.keyspaces.some(({ tenantIsolation }) => tenantIsolation === TenantIsolation.SharedDatabase);
  const hasOwnMigrations = args.keyspaces.some(({ ownMigrations }) => ownMigrations === true);
  const isMoving = args.keyspaces.some(
    ({ reshardStep }) => reshardStep !== undefined && movingSteps.includes(reshardStep),
  );
  return {
    name: cellName(zone),
    zone,
    gateway: {
      replicas: args.gatewayReplicas,
      resources: storeResources(vitessSize(args.size).gateway),
      authentication: { static: { secret: args.usersSecret } },
      secureTransport: {
        required: true,
        tls: { certSecret: certificate("tls.crt"), keySecret: certificate("tls.key") },
      },
      extraFlags: {
        // Where it is on, the tablets' access rules still keep services from changing the tables of other keyspaces.
        "enable-direct-ddl": String(hasOwnMigrations),
        "enable-online-ddl": "false",
        // An update can restart gateways while they hold back statements until a shard has its new primary, for up to 10 seconds.
        "onterm-timeout": `${terminationDrainSeconds}s`,
        // A query to all shards doesn't name a tenant.
        ...(isShared ? { "no-scatter": "true" } : {}),
        // Vitess 24 repeats a buffered autocommit write on the new shard in a transaction that nobody ends, which keeps its row
        // locked. With an underscore, as the operator writes it.
        ...(isMoving ? { enable_buffer: "false" } : {}),
        ...gatewayModeFlags(args.transactionMode),
      },
      terminationGracePeriodSeconds: gracePeriodSeconds,
    },
  };
}

function vitessKeyspace(keyspace: VitessKeyspacePlan, args: ClusterSpecArgs): FieldInputs<VitessKeyspace> {
  return {
    name: keyspace.name,
    databaseName: keyspace.name,
    durabilityPolicy: args.durability,
    // A keyspace that was removed from the configuration stays until its tablets are gone.
    turndownPolicy: args.isProtected ? "RequireIdle" : "Immediate",
    vitessOrchestrator: { resources: storeResources({ cpu: "100m", memory: "256Mi" }) },
    partitionings: partitionings(keyspace).map((parts) => ({
      equal: {
        parts,
        shardTemplate: {
          databaseInitScriptSecret: args.initScriptSecret,
          tabletPools: tabletPools(keyspace, args),
        },
      },
    })),
  };
}

function tabletPools(keyspace: VitessKeyspacePlan, args: ClusterSpecArgs): FieldInputs<TabletPool>[] {
  const pools = (type: TabletPool["type"], zones: string[], replicas: number) =>
    spreadOverZones(zones, replicas).map((part) => ({
      cell: cellName(part.zone),
      type,
      replicas: part.replicas,
      // Any of them may be the primary, and Karpenter would evict it without a planned failover.
      annotations: type === "replica" ? undisturbed : undefined,
      ...tablet(keyspace, args),
    }));
  return [
    ...backupPool(keyspace, args),
    ...pools("replica", args.zones, replicasPerShard),
    // Starts at the last zone, where the other replicas are fewest.
    ...pools("rdonly", [...args.zones].reverse(), args.batchReplicas),
  ];
}

/**
 * A pool without tablets, only for the StorageClass of backups: the operator creates each backup's volume like those of the first
 * pool (`MakeVtbackupSpec`). A cell can have only one pool of each type, so this one has a type of its own.
 */
function backupPool(keyspace: VitessKeyspacePlan, args: ClusterSpecArgs): FieldInputs<TabletPool>[] {
  const { storageClassName } = args.backups;
  const [zone] = args.zones;
  if (storageClassName === undefined || zone === undefined) return [];
  return [
    { cell: cellName(zone), type: "externalrdonly", replicas: 0, ...tablet(keyspace, { ...args, storageClassName }) },
  ];
}

function tablet(
  { access, accessConfigMapName }: VitessKeyspacePlan,
  args: ClusterSpecArgs,
): FieldInputs<Omit<TabletPool, "cell" | "type" | "replicas">> {
  const { backups } = args;
  const { mysqld, vttablet, transactions, queries } = vitessSize(args.size);
  // R2 and similar stores encrypt by themselves, and don't know S3's headers for it.
  const encryption: Record<string, string> =
    backups.endpoint === undefined ? { "s3-backup-server-side-encryption": "AES256" } : {};
  const volume: types.input.core.v1.Volume = { name: "access", configMap: { name: accessConfigMapName } };
  return {
    dataVolumeClaimTemplate: volumeClaim(args, args.gibibytes),
    vttablet: {
      resources: storeResources(vttablet),
      extraFlags: {
        "init-tags": text`${revisionTag}:${tabletRevision(args, access.queryRules)}`,
        "queryserver-config-transaction-cap": String(transactions),
        "queryserver-config-pool-size": String(queries),
        "queryserver-config-transaction-timeout": `${transactionSeconds}s`,
        "queryserver-config-query-timeout": `${transactionSeconds}s`,
        "degraded-threshold": `${stalenessSeconds / 2}s`,
        "unhealthy-threshold": `${stalenessSeconds}s`,
        "enforce-tableacl-config": "true",
        "queryserver-config-strict-table-acl": "true",
        "table-acl-config": `${accessFolder}/${accessFiles.tables}`,
        "table-acl-config-reload-interval": "30s",
        // `filecustomrules-watch` wouldn't help: it waits for the file's name, and the kubelet swaps the link `..data`.
        filecustomrules: `${accessFolder}/${accessFiles.queryRules}`,
        ...encryption,
        ...tabletModeFlags(args.transactionMode),
      },
      // Such a backup can be restored by MySQL's next LTS release too.
      vtbackupExtraFlags: { "upgrade-safe": "true", ...encryption },
    },
    mysqld: {
      resources: storeResources(mysqld),
      configOverrides: renderMySqlConfig(args.size),
    },
    extraVolumes: [volume],
    extraVolumeMounts: [{ name: "access", mountPath: accessFolder, readOnly: true }],
  };
}

function volumeClaim({ storageClassName }: ClusterSpecArgs, gibibytes: number): TabletPool["dataVolumeClaimTemplate"] {
  return {
    accessModes: ["ReadWriteOnce"],
    resources: { requests: { storage: `${gibibytes}Gi` } },
    storageClassName,
  };
}
